//! What clients write where it doesn't matter what: letters.

use engine::sim::customers::FIRST_VALUE;
use engine::sim::hash::hash_narrowed;
use std::fmt;
use std::hash::{Hash, Hasher};

/// How many of the latest numbers are spelled out.
const NUMBERS_MAX: usize = 4;

/// A letter from A to Z. Customers write too many values for the alphabet, so each of theirs is a number.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Letter(u32);

impl Letter {
    /// The letter at that place of the alphabet; 0 is A, and after Z comes A.
    pub fn nth(place: u32) -> Self {
        Letter(place % 26)
    }
    /// The value of a customer's write.
    pub fn of_customer(value: u32) -> Self {
        Letter(value)
    }
    /// That value, if it is one.
    pub fn number(self) -> Option<u32> {
        (self.0 >= FIRST_VALUE).then_some(self.0)
    }
    /// Its place in the alphabet. A number has that of its [`nth`](Self::nth) letter.
    pub fn place(self) -> u8 {
        (self.0 % 26) as u8
    }
    /// What a client is told of it: 1 for A, 2 for B, or a customer's value.
    pub fn answer(self) -> u32 {
        self.number().unwrap_or(self.0 + 1)
    }
    /// The letter that a client typed; the error is a sentence.
    pub fn typed(text: &str) -> Result<Self, String> {
        match text.as_bytes() {
            [letter] if letter.is_ascii_alphabetic() => {
                Ok(Letter((letter.to_ascii_uppercase() - b'A').into()))
            }
            _ => Err("Type one letter, from A to Z.".to_owned()),
        }
    }
}

impl fmt::Display for Letter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.number() {
            Some(number) => write!(f, "{number}"),
            None => write!(f, "{}", char::from(b'A' + self.place())),
        }
    }
}

/// A letter takes one byte on the wire.
impl Hash for Letter {
    fn hash<H: Hasher>(&self, state: &mut H) {
        hash_narrowed::<u8>(self.0, state);
    }
}

/// "ABC", or "nothing". Of a log that ends with numbers, only the latest: "… 1017 1018 1020 1021".
pub fn spelled(log: impl DoubleEndedIterator<Item = Letter> + ExactSizeIterator + Clone) -> String {
    let latest = Vec::from_iter(log.clone().rev().take(NUMBERS_MAX));
    if latest.is_empty() {
        return "nothing".to_owned();
    }
    if latest.iter().all(|letter| letter.number().is_none()) {
        return log.map(|letter| letter.to_string()).collect();
    }
    let more = (log.len() > latest.len()).then(|| "…".to_owned());
    Vec::from_iter(more.into_iter().chain(latest.iter().rev().map(Letter::to_string))).join(" ")
}

/// In a history, A is 1, since some checkers accept only numbers.
impl From<Letter> for judge::Value {
    fn from(letter: Letter) -> Self {
        judge::Value::Int(letter.answer().into())
    }
}
