//! What a command's form offers. What it writes is new to the run, so that rival writes differ.

use crate::gather::gather;
use engine::sim::{ArgumentKind, CommandSpec, World};
use std::collections::BTreeSet;

/// The names of the arguments that hold what a command writes. Others, such as a key or an item, say
/// what it is about, and rival requests have to agree on those.
const WRITTEN: [&str; 3] = ["value", "letter", "text"];
const LETTERS: usize = 26;

/// The arguments that a command's form opens with.
pub fn suggestions(spec: &CommandSpec, world: &World) -> Vec<String> {
    let suggest = |(name, kind): &(&str, ArgumentKind)| unused(name, *kind, default(*kind), world);
    spec.arguments.iter().map(suggest).collect()
}

/// What the algorithm suggests for an argument.
pub(super) fn default(kind: ArgumentKind) -> String {
    match kind {
        ArgumentKind::Number { default, .. } => default.to_string(),
        ArgumentKind::Text { default } => default.to_owned(),
    }
}

/// The value for an argument: `wanted`, unless a request has written that and another is left.
pub(super) fn unused(name: &str, kind: ArgumentKind, wanted: String, world: &World) -> String {
    if !WRITTEN.contains(&name) {
        return wanted;
    }

    let used = written(name, world);
    let mut candidates = (0..=used.len()).map(|index| successor(&wanted, kind, index));
    candidates.find(|value| !used.contains(value)).unwrap_or(wanted)
}

/// What the run's requests have given for arguments of this name.
fn written(name: &str, world: &World) -> BTreeSet<String> {
    let commands = world.algorithm().commands();
    let values = world.operations().iter().filter_map(|operation| {
        let spec = commands.get(usize::from(operation.call.command))?;
        let place = spec.arguments.iter().position(|(other, _)| *other == name)?;
        Some(operation.call.arguments.get(place)?.to_string())
    });
    gather(values)
}

/// The value that comes `index` places after `first`: 8 after 7, Y after X, "def" after "abc", and
/// "red2" after "red". A sentence has no successor.
fn successor(first: &str, kind: ArgumentKind, index: usize) -> String {
    if let (ArgumentKind::Number { min, max, .. }, Ok(number)) = (kind, first.parse::<i64>()) {
        return (min + (number - min + index as i64) % (max - min + 1)).to_string();
    }
    let bytes = first.as_bytes();
    if index == 0 || !bytes.iter().all(u8::is_ascii_alphabetic) {
        return first.to_owned();
    }
    if bytes.windows(2).any(|pair| pair[0] + 1 != pair[1]) {
        return format!("{first}{}", index + 1);
    }

    let shifted = |letter: &u8| {
        let start = if letter.is_ascii_uppercase() { b'A' } else { b'a' };
        let place = (usize::from(letter - start) + index * bytes.len()) % LETTERS;
        char::from(start + place as u8)
    };
    bytes.iter().map(shifted).collect()
}
