//! Small pieces of text that views are made of.

/// "yes" or "no".
pub fn yes_no(is: bool) -> &'static str {
    if is { "yes" } else { "no" }
}

/// Joins `things` with commas, or returns `nothing` if there are none.
pub fn list<T: ToString>(things: impl IntoIterator<Item = T>, nothing: &str) -> String {
    joined(strings(things), nothing)
}

fn joined(things: Vec<String>, nothing: &str) -> String {
    if things.is_empty() { nothing.to_owned() } else { things.join(", ") }
}

/// Capitalizes the first letter. Phrases are stored in lowercase, since they may appear
/// mid-sentence. A first word that is spelled like an identifier stays as it is: "us-east-1", "iPhone".
pub fn capital(words: &str) -> String {
    let is_of_identifier =
        |sign: u8| sign.is_ascii_digit() || sign.is_ascii_uppercase() || sign == b'_';
    let is_identifier = words.bytes().take_while(|sign| *sign != b' ').any(is_of_identifier);

    let mut words = words.to_owned();
    if let Some(first) = words.get_mut(..1).filter(|_| !is_identifier) {
        first.make_ascii_uppercase();
    }
    words
}

/// A display name at the start of a sentence or on a card. A single word keeps its spelling.
pub(super) fn leading(name: &str) -> String {
    if name.contains(' ') { capital(name) } else { name.to_owned() }
}

/// Like `extend`, which compiles to much more code for each type of iterator.
pub(super) fn push_all<T>(list: &mut Vec<T>, things: impl IntoIterator<Item = T>) {
    for thing in things {
        list.push(thing);
    }
}

pub(super) fn strings<T: ToString>(things: impl IntoIterator<Item = T>) -> Vec<String> {
    let mut strings = Vec::new();
    push_all(&mut strings, things.into_iter().map(|thing| thing.to_string()));
    strings
}
