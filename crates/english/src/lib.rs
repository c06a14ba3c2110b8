//! Numbers and plurals in English. Knows no irregular noun.

// The wasm tests are in the root package.
#![cfg(not(all(test, target_arch = "wasm32")))]

/// `3,120`.
pub fn thousands(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", thousands(number / 1_000), number % 1_000),
    }
}

/// The form of a noun that goes with this number: `node`, `crashes`, `entries`.
pub fn plural(number: u64, noun: &str) -> String {
    match noun.strip_suffix('y') {
        _ if number == 1 => noun.to_owned(),
        Some(stem) if !stem.ends_with(['a', 'e', 'o', 'u']) => format!("{stem}ies"),
        _ if noun.ends_with("sh") => format!("{noun}es"),
        _ => format!("{noun}s"),
    }
}

/// `1 node`, `5,000 nodes`.
pub fn count(number: u64, noun: &str) -> String {
    format!("{} {}", thousands(number), plural(number, noun))
}

#[cfg(test)]
mod tests {
    use super::count;

    #[test]
    fn a_count_has_commas_and_the_form_of_its_noun() {
        assert_eq!(count(1, "entry"), "1 entry");
        assert_eq!(count(0, "entry"), "0 entries");
        assert_eq!(count(999, "key"), "999 keys");
        assert_eq!(count(1_002_030, "crash"), "1,002,030 crashes");
    }
}
