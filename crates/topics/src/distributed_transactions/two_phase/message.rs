//! What nodes say to each other, in types and in words, and what comes true in this protocol alone.

use super::TwoPhase;
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, State, Tx, banks, show};
use engine::sim::{Bindings, MessageKind, Messages, NodeId, Observation, Status, Tone};

type Seen<'a> = Observation<'a, Atomic<TwoPhase>>;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// "This is your part of the transfer. Can you commit it?"
    Prepare {
        tx: Tx,
        change: i32,
    },
    /// "I can, and I will if all others can."
    Yes(Tx),
    /// "I can't."
    No(Tx),
    Commit(Tx),
    Abort(Tx),
    /// "It is committed, and on my disk."
    Ack(Tx),
    /// "What became of it?"
    Ask(Tx),
    /// "I don't know either."
    Unsure(Tx),
}

const PREPARE: MessageKind =
    MessageKind::request("Prepare", "P", Tone::Candidate, "Phase 1: can you commit your part?");
const YES: MessageKind = MessageKind::reply(
    "Yes",
    "YES",
    Tone::Pending,
    "The bank can, and will do as the coordinator decides.",
);
const NO: MessageKind =
    MessageKind::reply("No", "NO", Tone::Bad, "The bank can't. That settles it.");
const COMMIT: MessageKind =
    MessageKind::request("Commit", "C", Tone::Good, "Phase 2: all have voted yes. Do it.");
const ABORT: MessageKind =
    MessageKind::request("Abort", "A", Tone::Bad, "The transfer doesn't happen. Forget it.");
const ACK: MessageKind = MessageKind::reply(
    "Ack",
    "ACK",
    Tone::Neutral,
    "The commit is on the bank's disk. Once all have said so, the coordinator may forget it.",
);
const ASK: MessageKind = MessageKind::request(
    "Ask",
    "ASK",
    Tone::Pending,
    "An uncertain bank wants to know the outcome.",
);
const UNSURE: MessageKind = MessageKind::reply(
    "Unsure",
    "?",
    Tone::Pending,
    "The bank that was asked doesn't know either.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[PREPARE, YES, NO, COMMIT, ABORT, ACK, ASK, UNSURE];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Prepare { .. } => &PREPARE,
            Message::Yes(_) => &YES,
            Message::No(_) => &NO,
            Message::Commit(_) => &COMMIT,
            Message::Abort(_) => &ABORT,
            Message::Ack(_) => &ACK,
            Message::Ask(_) => &ASK,
            Message::Unsure(_) => &UNSURE,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Prepare { tx, change } => show::prepare_words(*tx, *change),
            Message::Yes(tx) => format!("Yes to {tx}"),
            Message::No(tx) => format!("No to {tx}"),
            Message::Commit(tx) => format!("Commit {tx}"),
            Message::Abort(tx) => format!("Abort {tx}"),
            Message::Ack(tx) => format!("{tx} is committed here"),
            Message::Ask(tx) => format!("What became of {tx}?"),
            Message::Unsure(tx) => format!("I don't know either what became of {tx}"),
        }
    }
}

/// A bank asked about a transfer in this step.
pub fn asked(seen: &Seen<'_>) -> Option<Bindings> {
    seen.sent().find_map(|(id, message)| match message {
        Message::Ask(tx) => Some(Bindings::node(id.from).with("tx", tx)),
        _ => None,
    })
}

/// A bank was told in this step that the one it had asked is uncertain too.
pub fn told_nothing(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::Unsure(tx)) = seen.delivered()? else { return None };
    let about = Bindings::nodes([id.to, id.from]).with("node", id.to).with("other", id.from);
    Some(about.with("tx", tx))
}

/// A bank learned the outcome from another bank in this step.
pub fn told_by_a_bank(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::Commit(tx) | Message::Abort(tx)) = seen.delivered()? else { return None };
    let (node, changed) = show::decided(seen)?;
    (id.from != COORDINATOR && changed == *tx).then(|| {
        Bindings::nodes([node, id.from]).with("node", node).with("other", id.from).with("tx", tx)
    })
}

/// Every bank that is up is uncertain about a transfer, the coordinator is out of reach, and no message
/// on its way will tell.
pub fn blocked(seen: &Seen<'_>) -> Option<Bindings> {
    let up = || seen.up().filter(|(bank, ..)| *bank != COORDINATOR);
    let (_, _, first) = up().next()?;
    let tx = first.transfers.iter().find(|(_, transfer)| transfer.state == State::Uncertain)?.0;
    let is_uncertain = up().all(|(_, _, memory)| memory.state(*tx) == Some(State::Uncertain));
    let is_reached = |bank: NodeId| {
        seen.status(COORDINATOR) == Status::Up && show::hears(seen, COORDINATOR, bank)
    };
    let tells =
        |message: &Message| matches!(message, Message::Commit(of) | Message::Abort(of) if of == tx);
    let is_told =
        seen.messages().any(|(id, message)| tells(message) && show::hears(seen, id.from, id.to));
    let is_blocked = is_uncertain && !is_told && !banks(seen.nodes()).any(is_reached);
    is_blocked.then(|| {
        Bindings::nodes(up().map(|(bank, ..)| bank)).with("tx", tx).with("locked", up().count())
    })
}
