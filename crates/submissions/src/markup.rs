//! The text of an HTML page or an XML shortcut, such as a course system saves for an answer that was typed in.

use html_escape::decode_html_entities;

/// Elements that end a line.
const BREAKS: [&str; 6] = ["br", "/p", "/div", "/pre", "/li", "/tr"];

pub fn is_markup(text: &str) -> bool {
    text.trim_start().starts_with('<') && text.trim_end().ends_with('>')
}

/// With its tags, whose attributes may hold links.
pub fn unescaped(markup: &str) -> String {
    decode_html_entities(markup).into_owned()
}

/// What a reader sees, line by line. An editor indents with no-break spaces.
pub fn text(markup: &str) -> String {
    let (mut text, mut is_hidden) = (String::new(), false);
    for piece in markup.split_inclusive('>') {
        let (before, tag) = piece.split_once('<').unwrap_or((piece, ""));
        let name = tag.split([' ', '>', '\n']).next().unwrap_or_default().to_ascii_lowercase();
        if !is_hidden {
            text.push_str(before);
        }
        match name.trim_end_matches('/') {
            "head" => is_hidden = true,
            "/head" => is_hidden = false,
            name if BREAKS.contains(&name) => text.push('\n'),
            _ => {}
        }
    }
    unescaped(&text).replace('\u{a0}', " ")
}
