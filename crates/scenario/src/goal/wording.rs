//! Conditions in words, for challenges and checklists.

use super::condition::{Condition, Relation, Term};
use super::subject::{self, Key};
use crate::deed::Deed;
use crate::{export, words};
use engine::sim::{Algorithm, capital};

/// What stands for the values that a condition leaves open, in order.
const LETTERS: [&str; 8] = ["N", "M", "K", "P", "Q", "R", "U", "V"];

/// Nouns that need no letter after them: "term {term}" becomes "a term".
const NOUNS: [&str; 4] = ["node", "replica", "term", "round"];

/// A condition's short label and optional explanation. In the explanation, what the subject leaves
/// open is "a node" or a letter: "A node has N votes."
pub fn in_words(condition: &str, algorithm: &dyn Algorithm) -> (String, String) {
    let condition = Condition::of(condition);
    let (label, sentence) = label_and_sentence(condition.name(), algorithm);
    let is_filled_in = |term: &Term<'_>| {
        only_value(*term).is_some() && sentence.contains(&format!("{{{}}}", term.key))
    };
    let keys = subject::keys(condition.name(), algorithm);
    let demand = |term: Term<'_>| {
        let key = keys.iter().find(|(name, _)| *name == term.key);
        term_in_words(term, key.map_or(Key::Value, |(_, key)| *key), algorithm)
    };
    let demands: Vec<String> =
        condition.terms().filter(|term| !is_filled_in(term)).map(demand).collect();
    let mut meaning = filled(&sentence, condition);
    if !demands.is_empty() {
        meaning = format!("{meaning} It counts only if {}.", demands.join(", and "));
    }
    (label, meaning.trim_start().to_owned())
}

/// A condition as one or more whole sentences, which need no label.
pub fn sentence(condition: &str, algorithm: &dyn Algorithm) -> String {
    let (label, meaning) = in_words(condition, algorithm);
    let text = match Condition::of(condition).name().split_once(':') {
        Some(("broken", _)) => format!("This promise is broken: {meaning}"),
        Some(("stuck", _)) => format!("This fails to happen in time: {meaning}"),
        None if !meaning.is_empty() => meaning,
        _ => format!("{label}. {meaning}"),
    };
    capital(text.trim_end())
}

fn label_and_sentence(name: &str, algorithm: &dyn Algorithm) -> (String, String) {
    if let Some(name) = name.strip_prefix("do:") {
        let words = Deed::named(name).map_or(name, |deed| deed.words);
        return (format!("You {words}"), String::new());
    }
    if let Some(name) = name.strip_prefix("broken:") {
        let info = algorithm.invariants().into_iter().find(|info| info.name == name);
        return (
            format!("{} is broken", words::title(name)),
            info.map_or(String::new(), |info| info.sentence.to_owned()),
        );
    }
    if let Some(name) = name.strip_prefix("not-promised:") {
        let needed = algorithm.assumptions().iter().filter(|assumption| assumption.is_for(name));
        let sentences: Vec<&str> = needed.map(|assumption| assumption.sentence).collect();
        let label = format!("{} is no longer promised", words::title(name));
        return (label, format!("It assumes: {}", sentences.join(" ")));
    }
    if let Some(name) = name.strip_prefix("stuck:") {
        let liveness = algorithm.liveness().iter().find(|liveness| liveness.name == name);
        return (
            format!("{} is stuck", words::title(name)),
            liveness.map_or(String::new(), |liveness| liveness.sentence.to_owned()),
        );
    }
    let info = algorithm.facts().into_iter().find(|info| info.name == name);
    (words::title(name), info.map_or(String::new(), |info| info.sentence.to_owned()))
}

fn only_value(term: Term<'_>) -> Option<&str> {
    term.values().next().filter(|_| term.relation == Relation::Is && term.values().count() == 1)
}

/// The sentence with the subject's values in its braces.
fn filled(sentence: &str, condition: Condition<'_>) -> String {
    let mut parts = sentence.split('{');
    let mut text = parts.next().unwrap_or_default().to_owned();
    let mut open: Vec<&str> = Vec::new();
    let mut named = [false; NOUNS.len()];
    for (name, after) in parts.filter_map(|part| part.split_once('}')) {
        let given = condition.terms().filter(|term| term.key == name).find_map(only_value);
        let noun = match text.rsplitn(4, ' ').collect::<Vec<_>>()[..] {
            ["", _, "its", ..] => None,
            ["", last, ..] => NOUNS.iter().position(|noun| noun.eq_ignore_ascii_case(last)),
            _ => None,
        };
        let is_once = sentence.matches(&format!("{{{name}}}")).count() == 1;
        if let Some(value) = given {
            text.push_str(value);
        } else if let Some(index) = noun.filter(|_| is_once) {
            let written = text.split_off(text.len() - NOUNS[index].len() - 1);
            let words = format!("{} {}", if named[index] { "another" } else { "a" }, NOUNS[index]);
            text.push_str(&if written.starts_with(NOUNS[index]) { words } else { capital(&words) });
        } else {
            if !open.contains(&name) {
                open.push(name);
            }
            let letter = open.iter().zip(LETTERS).find(|(open, _)| **open == name);
            text.push_str(letter.map_or("W", |(_, letter)| letter));
        }
        noun.into_iter().for_each(|index| named[index] = true);
        text.push_str(after);
    }
    text
}

/// "it is about node 2 or node 3".
fn term_in_words(term: Term<'_>, key: Key, algorithm: &dyn Algorithm) -> String {
    let value = |value: &str| match key {
        Key::Node => format!("node {value}"),
        Key::Side => format!("node {}", value.replace('+', " with node ")),
        Key::Command => {
            let spec = algorithm.commands().into_iter().find(|spec| spec.name == value);
            format!("\u{201c}{}\u{201d}", spec.map_or(value, |spec| spec.label))
        }
        Key::Setting(spec) => export::value_in_words(Some(spec), value.parse().unwrap_or_default()),
        Key::Value => value.to_owned(),
    };
    let (what, verb) = match (key, term.key) {
        (Key::Node, "node") => ("it".to_owned(), " about"),
        (Key::Node, "from") => ("it".to_owned(), " from"),
        (Key::Node, _) => ("it".to_owned(), " to"),
        (Key::Side, _) => ("one side".to_owned(), ""),
        (Key::Command, _) => ("the command".to_owned(), ""),
        (Key::Setting(spec), _) => (format!("\u{201c}{}\u{201d}", spec.label), " set to"),
        (Key::Value, name) => (format!("its \u{201c}{name}\u{201d}"), ""),
    };
    let values = term.values().map(value).collect::<Vec<_>>().join(" or ");
    match term.relation {
        Relation::Any => format!("{what} is set"),
        Relation::Is => format!("{what} is{verb} {values}"),
        Relation::IsNot => format!("{what} is not{verb} {values}"),
        Relation::AtLeast => format!("{what} is{verb} at least {values}"),
        Relation::AtMost => format!("{what} is{verb} at most {values}"),
    }
}
