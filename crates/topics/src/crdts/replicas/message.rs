//! What replicas send each other, in types and in words.

use super::data::{Data, Delta, Effect, Update};
use super::params::Way;
use super::seen::{Seen, Stamp};
use super::text::Dot;
use crate::common::text::vector;
use engine::sim::{Messages, list};
use std::rc::Rc;

/// How much of a text fits a message's label, and how much a caption quotes.
const LABEL_LETTERS_MAX: usize = 17;
const QUOTED_LETTERS_MAX: usize = 20;

/// An operation on its way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Operation {
    /// Its name.
    pub stamp: Stamp,
    /// What its origin had seen: it must be delivered after all that.
    pub after: Vec<u32>,
    /// The highest count that its origin had used in a name.
    pub clock: u32,
    /// What it does.
    pub effect: Effect,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// All that a replica holds, to be merged.
    #[request("ST", Leader)]
    #[says(
        "State: text “{}”, counter {}, updates {}",
        data.text.shown(),
        data.small.pn_counter.value(),
        vector(seen.counts())
    )]
    #[label("{}", state_label(data))]
    State {
        /// What it holds.
        data: Rc<Data>,
        /// The updates that are in it.
        seen: Seen,
        /// The highest count used in a name.
        clock: u32,
    },
    /// That state has been merged.
    #[reply("ok", Leader)]
    #[says("StateAck: merged")]
    #[label("Merged")]
    StateAck {
        /// A hash of that state.
        digest: u64,
    },
    /// Updates, to be applied here too.
    ///
    /// They are in the order of their origin.
    #[request("OP", Candidate)]
    #[says((operations) => "Operations: {}", operations_in_words(operations))]
    #[label((operations) if operations.len() == 1 => "{}", operation_label(operations))]
    #[label((operations) => "{} operations", operations.len())]
    Operations(Vec<Operation>),
    /// Your operations up to that one have arrived.
    #[reply("ok", Candidate)]
    #[says("OperationAck: up to your {number}")]
    #[label("Got it")]
    OperationAck {
        /// The last of them.
        number: u32,
    },
    /// The part of a state that is new, to be merged.
    #[request("Δ", Follower)]
    #[says(
        "Delta up to my {until}: {} pieces of text, {} letters removed, counter {}",
        delta.text.pieces.len(),
        delta.text.removed.len(),
        delta.small.pn_counter.value()
    )]
    Delta {
        /// What it says.
        delta: Rc<Delta>,
        /// The updates that are in its sender's state.
        seen: Seen,
        /// The highest count used in a name.
        clock: u32,
        /// The sender's count of deltas when it was sent.
        until: u32,
    },
    /// Your deltas up to that one have been merged.
    #[reply("ok", Follower)]
    #[says("DeltaAck: up to your {until}")]
    #[label("Merged")]
    DeltaAck {
        /// The sender's count that came with it.
        until: u32,
    },
}

/// A state goes by its text, if it has one.
fn state_label(data: &Data) -> String {
    let text = data.text.shown().replace('\n', " ");
    if text.trim().is_empty() { "Whole state".to_owned() } else { ending(&text, LABEL_LETTERS_MAX) }
}

/// What a single operation does to a set. A long element is cut off.
fn operation_label(operations: &[Operation]) -> String {
    match operations.first().map(|operation| &operation.effect) {
        Some(Effect::Add { element, .. }) => format!("Add {element:.10}"),
        Some(Effect::Remove { element, .. }) => format!("Remove {element:.10}"),
        _ => "Operation".to_owned(),
    }
}

fn operations_in_words(operations: &[Operation]) -> String {
    let words = |one: &Operation| format!("{} {}", one.stamp.number, effect(&one.effect));
    operations.iter().map(words).collect::<Vec<_>>().join("; ")
}

impl Message {
    /// Whether it brings that update.
    pub fn brings(&self, stamp: Stamp) -> bool {
        match self {
            Message::State { seen, .. } | Message::Delta { seen, .. } => seen.contains(stamp),
            Message::Operations(operations) => {
                operations.iter().any(|operation| operation.stamp == stamp)
            }
            Message::StateAck { .. } | Message::OperationAck { .. } | Message::DeltaAck { .. } => {
                false
            }
        }
    }

    /// The way of spreading that it belongs to.
    pub fn way(&self) -> Way {
        match self {
            Message::State { .. } | Message::StateAck { .. } => Way::States,
            Message::Operations(_) | Message::OperationAck { .. } => Way::Operations,
            Message::Delta { .. } | Message::DeltaAck { .. } => Way::Deltas,
        }
    }
}

/// What an operation does, in words.
fn effect(effect: &Effect) -> String {
    let name = |dot: &Dot| format!("{}.{}", dot.counter, dot.replica);
    match effect {
        Effect::Count { is_up: true, amount } => format!("increment {amount}"),
        Effect::Count { amount, .. } => format!("decrement {amount}"),
        Effect::Add { element, tag, .. } => {
            format!("add {element}, tag {}", name(tag))
        }
        Effect::Remove { element, tags, .. } => {
            format!("remove {element}, tags {}", list(tags.iter().map(name), "none"))
        }
        Effect::Assign { value, version, .. } => {
            format!("set {value}, version {}", vector(version))
        }
        Effect::Insert(piece) => {
            format!("insert “{}” at {}", piece.letters, name(&piece.place.parent))
        }
        Effect::Delete(dots) => format!("delete {} letters", dots.len()),
    }
}

/// A text in quotation marks, for a caption.
pub fn quoted(text: &str) -> String {
    format!("“{}”", ending(text, QUOTED_LETTERS_MAX))
}

/// A text, without its beginning if it is long.
fn ending(text: &str, letters_max: usize) -> String {
    let skipped = text.chars().count().saturating_sub(letters_max);
    let end: String = text.chars().skip(skipped).collect();
    // A caption's "node 1" becomes that node's name, which must not happen to a reader's words.
    let end = end.replace("node ", "node\u{a0}").replace("Node ", "Node\u{a0}");
    if skipped == 0 {
        return end;
    }

    let whole_words = end.split_once(' ').map(|(_, rest)| rest).filter(|rest| !rest.is_empty());
    format!("…{}", whole_words.unwrap_or(&end))
}

/// An update in words.
pub fn update_words(update: &Update) -> String {
    match update {
        Update::Increment(amount) => format!("+{amount}"),
        Update::Decrement(amount) => format!("−{amount}"),
        Update::Add(element) => format!("add {element}"),
        Update::Remove(element) => format!("remove {element}"),
        Update::Assign(value) => format!("set {value}"),
        Update::Insert { letters, .. } => format!("“{letters}”"),
        Update::Delete { count, .. } => format!("delete {count}"),
    }
}
