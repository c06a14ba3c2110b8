//! What clients write where it doesn't matter what: letters.

use std::fmt;

/// A letter from A to Z.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Letter(u8);

impl Letter {
    /// The letter at that place of the alphabet; 0 is A, and after Z comes A.
    pub fn nth(place: u32) -> Self {
        Letter(u8::try_from(place % 26).unwrap_or(0))
    }
    /// Its place in the alphabet.
    pub fn place(self) -> u8 {
        self.0
    }
    /// The letter that a client typed; the error is a sentence.
    pub fn typed(text: &str) -> Result<Self, String> {
        match text.as_bytes() {
            [letter] if letter.is_ascii_alphabetic() => {
                Ok(Letter(letter.to_ascii_uppercase() - b'A'))
            }
            _ => Err("Type one letter, from A to Z.".to_owned()),
        }
    }
}

impl fmt::Display for Letter {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", char::from(b'A' + self.0))
    }
}

/// In a history, A is 1, since some checkers accept only numbers.
impl From<Letter> for judge::Value {
    fn from(letter: Letter) -> Self {
        judge::Value::Int(i64::from(letter.0) + 1)
    }
}
