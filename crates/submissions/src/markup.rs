//! The text of an HTML page or an XML shortcut, such as a course system saves for an answer that was typed in.

use html_escape::decode_html_entities;
use html5gum::{DefaultEmitter, Token, Tokenizer};

/// Elements whose end ends a line, even an empty one.
const LINES: [&str; 5] = ["p", "div", "pre", "li", "tr"];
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
    let mut emitter = DefaultEmitter::default();
    // A `<` in a script or a style sheet opens no tag.
    emitter.naively_switch_states(true);

    let mut page = Page::default();
    for Ok(token) in Tokenizer::new_with_emitter(markup, emitter) {
        match token {
            Token::StartTag(tag) => page.open(&String::from_utf8_lossy(&tag.name)),
            Token::EndTag(tag) => page.close(&String::from_utf8_lossy(&tag.name)),
            Token::String(words) => page.write(&String::from_utf8_lossy(&words)),
            _ => {}
        }
    }
    page.text.trim_ascii_start().replace('\u{a0}', " ")
}

#[derive(Default)]
struct Page {
    text: String,
    /// How many of the open elements are left out.
    hidden: usize,
    is_preformatted: bool,
}

impl Page {
    fn open(&mut self, element: &str) {
        self.is_preformatted |= element == "pre";
        if LEFT_OUT.contains(&element) {
            self.hidden += 1;
        } else if element == "br" || self.needs_new_line(element) {
            self.text.push('\n');
        }
    }

    fn close(&mut self, element: &str) {
        self.is_preformatted &= element != "pre";
        if LEFT_OUT.contains(&element) {
            self.hidden = self.hidden.saturating_sub(1);
        } else if LINES.contains(&element) || self.needs_new_line(element) {
            self.text.push('\n');
        }
    }

    fn needs_new_line(&self, element: &str) -> bool {
        BLOCKS.contains(&element) && !self.text.ends_with('\n')
    }

    fn write(&mut self, words: &str) {
        let is_layout = !self.is_preformatted
            && words.contains('\n')
            && words.trim_ascii().is_empty()
            && self.text.ends_with('\n');
        if self.hidden == 0 && !is_layout {
            self.text.push_str(words);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::text;

    #[test]
    fn a_less_than_sign_that_opens_no_tag_is_text() {
        let page = "<pre title='a > b'>if a < b:\n    c = d > 1</pre><!-- e > f -->";
        assert_eq!(text(page), "if a < b:\n    c = d > 1\n");
    }
}
