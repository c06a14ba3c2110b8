//! Lists, in English and in the notations.

use std::fmt::Display;

/// "A", "A and B", or "A, B, and C".
pub fn and<T: Display>(things: impl IntoIterator<Item = T>) -> String {
    let things: Vec<T> = things.into_iter().collect();
    match things.as_slice() {
        [first @ .., last] if first.len() > 1 => format!("{}, and {last}", joined(first, ", ")),
        few => joined(few, " and "),
    }
}

pub fn joined<T: Display>(things: impl IntoIterator<Item = T>, between: &str) -> String {
    let texts: Vec<String> = things.into_iter().map(|thing| thing.to_string()).collect();
    texts.join(between)
}
