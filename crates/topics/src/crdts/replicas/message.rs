//! What replicas send each other, in types and in words.

use super::data::{Data, Delta, Effect, Update};
use super::params::Way;
use super::seen::{Seen, Stamp};
use super::text::Dot;
use engine::sim::{MessageKind, Messages, Tone, list};
use std::rc::Rc;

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
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// All that a replica holds.
    State {
        /// What it holds.
        data: Rc<Data>,
        /// The updates that are in it.
        seen: Seen,
        /// The highest count used in a name.
        clock: u32,
    },
    /// A state was merged.
    StateAck {
        /// A hash of that state.
        digest: u64,
    },
    /// Operations, in the order of their origin.
    Operations(Vec<Operation>),
    /// The sender has all operations of the recipient up to this one.
    OperationAck {
        /// The last of them.
        number: u32,
    },
    /// A group of deltas.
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
    /// A group of deltas was merged.
    DeltaAck {
        /// The sender's count that came with it.
        until: u32,
    },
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

const STATE: MessageKind =
    MessageKind::request("State", "ST", Tone::Leader, "All that a replica holds, to be merged.");
const STATE_ACK: MessageKind =
    MessageKind::reply("StateAck", "ok", Tone::Leader, "That state has been merged.");
const OPERATIONS: MessageKind =
    MessageKind::request("Operations", "OP", Tone::Candidate, "Updates, to be applied here too.");
const OPERATION_ACK: MessageKind = MessageKind::reply(
    "OperationAck",
    "ok",
    Tone::Candidate,
    "Your operations up to that one have arrived.",
);
const DELTA: MessageKind = MessageKind::request(
    "Delta",
    "Δ",
    Tone::Follower,
    "The part of a state that is new, to be merged.",
);
const DELTA_ACK: MessageKind = MessageKind::reply(
    "DeltaAck",
    "ok",
    Tone::Follower,
    "Your deltas up to that one have been merged.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[STATE, STATE_ACK, OPERATIONS, OPERATION_ACK, DELTA, DELTA_ACK];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::State { .. } => &STATE,
            Message::StateAck { .. } => &STATE_ACK,
            Message::Operations(_) => &OPERATIONS,
            Message::OperationAck { .. } => &OPERATION_ACK,
            Message::Delta { .. } => &DELTA,
            Message::DeltaAck { .. } => &DELTA_ACK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::State { data, seen, .. } => {
                format!(
                    "State: text “{}”, counter {}, updates {}",
                    data.text.shown(),
                    data.small.pn_counter.value(),
                    vector(seen.counts())
                )
            }
            Message::StateAck { .. } => "StateAck: merged".to_owned(),
            Message::Operations(operations) => {
                let words = |operation: &Operation| {
                    format!("{} {}", operation.stamp.number, effect(&operation.effect))
                };
                let words: Vec<String> = operations.iter().map(words).collect();
                format!("Operations: {}", words.join("; "))
            }
            Message::OperationAck { number } => format!("OperationAck: up to your {number}"),
            Message::Delta { delta, until, .. } => {
                let (pieces, removed) = (delta.text.pieces.len(), delta.text.removed.len());
                format!(
                    "Delta up to my {until}: {pieces} pieces of text, {removed} letters removed, counter {}",
                    delta.small.pn_counter.value()
                )
            }
            Message::DeltaAck { until } => format!("DeltaAck: up to your {until}"),
        }
    }
}

/// A version vector in words.
pub fn vector(counts: &[u32]) -> String {
    format!("({})", list(counts, ""))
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
