//! Lines that can be read, but probably not as they were meant. A newly typed text is refused for
//! them. A link must keep opening, so its exercise says how it reads them.

use crate::{Family, Result, notation};

pub struct Ambiguity {
    /// The error for a newly typed text.
    pub refusal: String,
    /// The sentence for a link.
    pub assumption: String,
}

/// Finds none in a text that can't be read at all.
pub fn all(family: &Family, text: &str) -> Vec<Ambiguity> {
    family.notation.as_ref().map_or_else(Vec::new, |notation| (notation.ambiguities)(text))
}

/// Whether this line is written as `f = 2`, while another of the `rows` has a colon. Both are given
/// by their numbers.
pub fn is_equation_among(line: usize, rows: &[usize], text: &str) -> bool {
    let has = |wanted: usize, sign: char| {
        notation::lines(text).any(|(number, words)| number == wanted && words.contains(sign))
    };
    has(line, '=') && !has(line, ':') && rows.iter().any(|row| has(*row, ':'))
}

pub fn refuse(family: &Family, text: &str) -> Result {
    match all(family, text).into_iter().next() {
        Some(first) => Err(first.refusal),
        None => Ok(()),
    }
}
