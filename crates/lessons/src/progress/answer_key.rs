//! The right answers of all lessons. Progress holds only what the reader chose, so a page that loads
//! progress needs them to tell which of two answers to keep.

use super::Progress;
use std::fmt;

/// As text, it is words such as `01-cap-theorem/converged=2`, with spaces between them. A bet is the
/// question `<experiment>:bet`, and a question may have several right options.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct AnswerKey {
    words: Vec<String>,
}

impl AnswerKey {
    /// Reads the text that it displays as.
    pub fn read(text: &str) -> Self {
        AnswerKey { words: text.split_whitespace().map(str::to_owned).collect() }
    }

    /// Notes a right option, by its written position.
    pub fn add(&mut self, slug: &str, question: &str, option: u8) {
        self.words.push(word(slug, question, option));
    }

    /// Like [`Progress::absorb`] for the lesson in this folder, but a right answer beats a wrong one.
    pub fn merge(&self, slug: &str, here: &mut Progress, there: &Progress) -> usize {
        here.merge(there, &|question, option| self.words.contains(&word(slug, question, option)))
    }
}

impl fmt::Display for AnswerKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.words.join(" "))
    }
}

fn word(slug: &str, question: &str, option: u8) -> String {
    format!("{slug}/{question}={option}")
}
