//! Keys as the reader types and reads them. Every key is a `u64`: a number, an absent key of the
//! client's stream, or a word packed into the upper half of the range.

use super::ABSENT;

/// Keys from here on are words.
const WORDS: u64 = 1 << 63;
/// A word is a number in this base: 1 to 36 stand for digits and letters, and 0 ends it.
const BASE: u64 = 37;
/// The longest word: 37^12 is below 2^63.
const WORD_LEN_MAX: usize = 12;

/// The key that the reader typed, ignoring case. The error is a sentence.
pub fn parse(typed: &str) -> Result<u64, String> {
    let typed = typed.trim();
    let digits: Option<Vec<u32>> = typed.chars().map(|sign| sign.to_digit(36)).collect();
    let Some(digits) = digits.filter(|digits| (1..=WORD_LEN_MAX).contains(&digits.len())) else {
        return Err(format!(
            "Type a word or a number: 1 to {WORD_LEN_MAX} letters (a to z) or digits."
        ));
    };
    let word = digits.iter().rev().fold(0, |word, digit| word * BASE + u64::from(digit + 1));
    // A number of 12 digits is below `ABSENT`.
    Ok(typed.parse().unwrap_or(WORDS + word))
}

/// Whether it is one of the keys that the client uses to measure false positives.
pub fn is_absent(key: u64) -> bool {
    (ABSENT..WORDS).contains(&key)
}

/// `7` or `“milk”`.
pub fn label(key: u64) -> String {
    let Some(word) = key.checked_sub(WORDS) else { return key.to_string() };
    let sign = |rest: u64| char::from_digit(u32::try_from(rest % BASE).ok()?.checked_sub(1)?, 36);
    let rests = std::iter::successors(Some(word), |rest| Some(rest / BASE));
    format!("“{}”", rests.map_while(sign).collect::<String>())
}

/// `key 7`, `key “milk”`, or `an absent key`, whose number is random and would tell a reader nothing.
pub fn name(key: u64) -> String {
    if is_absent(key) { "an absent key".to_owned() } else { format!("key {}", label(key)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_key_reads_as_it_was_typed() {
        for (typed, shown) in [
            ("999999999999", "key 999999999999"),
            (" Milk ", "key “milk”"),
            ("0a0", "key “0a0”"),
            ("zzzzzzzzzzzz", "key “zzzzzzzzzzzz”"),
        ] {
            assert_eq!(name(parse(typed).unwrap()), shown);
        }
        for typed in ["", "-1", "two words", "café", "thirteenchars"] {
            assert!(parse(typed).is_err(), "{typed}");
        }
    }
}
