//! What nodes say to each other, in types and in words, and what comes true in this protocol alone.

use super::ThreePhase;
use crate::distributed_transactions::atomic::{Atomic, State, Tx, show};
use engine::sim::{Bindings, MessageKind, Messages, Observation, Tone};

type Seen<'a> = Observation<'a, Atomic<ThreePhase>>;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// "This is your part of the transfer. Can you commit it?"
    Prepare {
        tx: Tx,
        change: i32,
    },
    Yes(Tx),
    No(Tx),
    /// "All have voted yes."
    PreCommit(Tx),
    /// "Be uncertain again, as I am."
    StepBack(Tx),
    /// "I am where you want me."
    Ack(Tx),
    Commit(Tx),
    Abort(Tx),
    /// "The node that led has crashed. You are next."
    TakeOver(Tx),
    /// "I was down. What became of it?"
    Ask(Tx),
}

const PREPARE: MessageKind =
    MessageKind::request("Prepare", "P", Tone::Candidate, "Phase 1: can you commit your part?");
const YES: MessageKind =
    MessageKind::reply("Yes", "YES", Tone::Pending, "The bank can, and no longer decides alone.");
const NO: MessageKind =
    MessageKind::reply("No", "NO", Tone::Bad, "The bank can't. That settles it.");
const PRE_COMMIT: MessageKind =
    MessageKind::request("PreCommit", "PC", Tone::Leader, "Phase 2: all have voted yes.");
const STEP_BACK: MessageKind = MessageKind::request(
    "StepBack",
    "SB",
    Tone::Pending,
    "The backup coordinator is uncertain, so all must be too.",
);
const ACK: MessageKind =
    MessageKind::reply("Ack", "ACK", Tone::Neutral, "The bank is in the state that was asked for.");
const COMMIT: MessageKind = MessageKind::request(
    "Commit",
    "C",
    Tone::Good,
    "Phase 3: all know that all have voted yes. Do it.",
);
const ABORT: MessageKind =
    MessageKind::request("Abort", "A", Tone::Bad, "The transfer doesn't happen.");
const TAKE_OVER: MessageKind = MessageKind::request(
    "TakeOver",
    "TO",
    Tone::Leader,
    "The leader is silent. The next bank has to take over.",
);
const ASK: MessageKind = MessageKind::request(
    "Ask",
    "ASK",
    Tone::Pending,
    "A node that was down wants to know the outcome.",
);

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[PREPARE, YES, NO, PRE_COMMIT, STEP_BACK, ACK, COMMIT, ABORT, TAKE_OVER, ASK];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Prepare { .. } => &PREPARE,
            Message::Yes(_) => &YES,
            Message::No(_) => &NO,
            Message::PreCommit(_) => &PRE_COMMIT,
            Message::StepBack(_) => &STEP_BACK,
            Message::Ack(_) => &ACK,
            Message::Commit(_) => &COMMIT,
            Message::Abort(_) => &ABORT,
            Message::TakeOver(_) => &TAKE_OVER,
            Message::Ask(_) => &ASK,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Prepare { tx, change } => show::prepare_words(*tx, *change),
            Message::Yes(tx) => format!("Yes to {tx}"),
            Message::No(tx) => format!("No to {tx}"),
            Message::PreCommit(tx) => format!("All have voted yes on {tx}"),
            Message::StepBack(tx) => format!("Be uncertain about {tx} again"),
            Message::Ack(tx) => format!("Done as you said, for {tx}"),
            Message::Commit(tx) => format!("Commit {tx}"),
            Message::Abort(tx) => format!("Abort {tx}"),
            Message::TakeOver(tx) => format!("Take over {tx}"),
            Message::Ask(tx) => format!("What became of {tx}?"),
        }
    }
}

/// In this step a bank took over.
pub fn backup_took_over(seen: &Seen<'_>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let leads = |round: &super::Round| round.leader == acted.node;
    let (tx, _) = is.own.rounds.iter().find(|(tx, round)| {
        leads(round) && was.own.rounds.get(tx).is_none_or(|before| !leads(before))
    })?;
    let state = was.state(*tx)?;
    (acted.node != super::super::atomic::COORDINATOR)
        .then(|| Bindings::node(acted.node).with("tx", tx).with("state", state.words()))
}

/// In this step a bank that was pre-committed became uncertain again.
pub fn stepped_back(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::StepBack(tx)) = seen.delivered()? else { return None };
    let before = seen.acted()?.before.volatile.as_ref()?.state(*tx)?;
    (before == State::Precommitted && seen.memory(id.to)?.state(*tx) == Some(State::Uncertain))
        .then(|| {
            Bindings::nodes([id.to, id.from])
                .with("node", id.to)
                .with("other", id.from)
                .with("tx", tx)
        })
}
