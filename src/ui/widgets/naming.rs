//! The spoken name of a drawn control. Someone who steers by voice says the words that they see, so
//! the name must contain those (WCAG 2.5.3).

use yew::virtual_dom::VNode;

/// The `words` for a control, followed by the text of its `face` unless they have that already.
pub fn name(words: &str, face: &[VNode]) -> String {
    let mut shown = String::new();
    for part in face {
        read(part, &mut shown);
    }
    with_shown(words, &shown)
}

/// The same, given the text that is `shown`. A face hides that if its parts are components, as pieces are.
pub fn with_shown(words: &str, shown: &str) -> String {
    if plain(words).contains(&plain(shown)) {
        return words.to_owned();
    }
    format!("{words}, shown as “{}”", shown.trim_end())
}

/// Appends the text that is drawn, with a space after each line.
fn read(part: &VNode, shown: &mut String) {
    match part {
        VNode::VText(text) => shown.push_str(&text.text),
        VNode::VList(list) => list.iter().for_each(|part| read(part, shown)),
        VNode::VTag(tag) if tag.tag() != "title" => {
            if let Some(children) = tag.children() {
                read(children, shown);
            }
            if tag.tag() == "text" && !shown.is_empty() && !shown.ends_with(' ') {
                shown.push(' ');
            }
        }
        _ => {}
    }
}

/// The words of a text in lower case, each between spaces.
fn plain(text: &str) -> String {
    let mut plain = String::from(" ");
    for word in text.split(|sign: char| !sign.is_alphanumeric()).filter(|word| !word.is_empty()) {
        plain.extend(word.chars().map(|letter| letter.to_ascii_lowercase()));
        plain.push(' ');
    }
    plain
}
