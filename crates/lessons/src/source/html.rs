//! Reads HTML that the build wrote.
//!
//! It is no general parser. It relies on what the build's renderers have in common: `<` and `>`
//! always delimit tags.

/// Elements that don't interrupt a sentence.
const INLINE: [&str; 10] = ["a", "cite", "code", "dfn", "em", "span", "sub", "sup", "svg", "use"];

/// Each run of text, still escaped, with the tag that follows it. Either may be empty.
pub fn pieces(html: &str) -> impl Iterator<Item = (&str, &str)> {
    html.split_inclusive('>').map(|piece| piece.split_at(piece.find('<').unwrap_or(piece.len())))
}

/// The element's name in an opening or closing tag.
pub fn name(tag: &str) -> &str {
    tag.trim_start_matches(['<', '/']).split([' ', '>']).next().unwrap_or_default()
}

/// Whether a tag of [`pieces`] ends the word before it.
pub fn interrupts(tag: &str) -> bool {
    !tag.is_empty() && !INLINE.contains(&name(tag))
}
