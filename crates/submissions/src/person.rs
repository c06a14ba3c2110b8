//! Whether two spellings name one person, in any script.

use unicode_normalization::UnicodeNormalization as _;

/// Without accents and case. Upper case joins ß with SS, and ı with i.
fn words(name: &str) -> Vec<String> {
    let letters = |word: &str| -> String {
        word.nfd().flat_map(char::to_uppercase).filter(|sign| sign.is_alphanumeric()).collect()
    };
    let words = name.split(|sign: char| sign.is_whitespace() || matches!(sign, ',' | '-' | '.'));
    words.map(letters).filter(|word| !word.is_empty()).collect()
}

/// The words of `name` that `other` has, however that is spaced, and what is then left of `other`.
fn take_out(name: &str, other: &str) -> (Vec<String>, String) {
    let mut rest = words(other).concat();
    let mut wanted = words(name);
    wanted.sort_by_key(|word| std::cmp::Reverse(word.len()));

    let mut found = Vec::new();
    for word in wanted {
        if rest.contains(&word) {
            rest = rest.replacen(&word, " ", 1);
            found.push(word);
        }
    }
    (found, rest)
}

/// Whether they differ only in case, accents, punctuation, spaces, and the order of their words.
pub fn is_same(one: &str, other: &str) -> bool {
    [(one, other), (other, one)].into_iter().any(|(name, other)| {
        let (found, rest) = take_out(name, other);
        !found.is_empty() && found.len() == words(name).len() && rest.trim().is_empty()
    })
}

/// Like [`is_same`], but one may lack a part of the other, such as a middle name.
pub fn is_alike(one: &str, other: &str) -> bool {
    [(one, other), (other, one)].into_iter().any(|(name, other)| {
        let (found, rest) = take_out(name, other);
        let has_more_than_initials = found.iter().any(|word| word.len() > 1);
        has_more_than_initials && (found.len() == words(name).len() || rest.trim().is_empty())
    })
}
