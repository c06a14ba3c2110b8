//! The text of an HTML page or an XML shortcut, such as a course system saves for an answer that was typed in.

use html_escape::decode_html_entities;

/// Elements that end a line.
const BREAKS: [&str; 6] = ["br", "/p", "/div", "/pre", "/li", "/tr"];
/// Elements that stand on lines of their own.
const BLOCKS: [&str; 8] = ["p", "div", "pre", "h2", "h3", "h4", "h5", "h6"];

/// Elements that are no part of an answer. Canvas heads each with the title and the student's name.
const LEFT_OUT: [&str; 4] = ["head", "h1", "style", "script"];

pub fn is_markup(text: &str) -> bool {
    text.trim_start().starts_with('<') && text.trim_end().ends_with('>')
}

/// With its tags, whose attributes may hold links.
pub fn unescaped(markup: &str) -> String {
    decode_html_entities(markup).into_owned()
}

/// What a reader sees, line by line. An editor indents with no-break spaces.
pub fn text(markup: &str) -> String {
    let mut text = String::new();
    let mut hidden: usize = 0;
    let mut is_preformatted = false;
    for piece in markup.split_inclusive('>') {
        let (before, tag) = piece.split_once('<').unwrap_or((piece, ""));
        let name = tag.split([' ', '>', '\n']).next().unwrap_or_default().to_ascii_lowercase();
        let is_layout = !is_preformatted
            && before.contains('\n')
            && before.trim_ascii().is_empty()
            && text.ends_with('\n');
        is_preformatted = name == "pre" || (is_preformatted && name != "/pre");
        if hidden == 0 && !is_layout {
            text.push_str(before);
        }
        match name.trim_end_matches('/') {
            name if LEFT_OUT.contains(&name) => hidden += 1,
            name if LEFT_OUT.contains(&name.trim_start_matches('/')) => {
                hidden = hidden.saturating_sub(1)
            }
            name if BREAKS.contains(&name) => text.push('\n'),
            name if BLOCKS.contains(&name.trim_start_matches('/')) && !text.ends_with('\n') => {
                text.push('\n')
            }
            _ => {}
        }
    }
    unescaped(text.trim_ascii_start()).replace('\u{a0}', " ")
}
