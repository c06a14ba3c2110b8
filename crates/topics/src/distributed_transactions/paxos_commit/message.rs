//! What nodes say to each other, in types and in words, and what comes true in this protocol alone.

use super::{Ballot, PaxosCommit};
use crate::distributed_transactions::atomic::{Atomic, Tx, show};
use engine::sim::sorted::SortedMap;
use engine::sim::{Bindings, MessageKind, Messages, NodeId, Observation, Tone};

type Seen<'a> = Observation<'a, Atomic<PaxosCommit>>;

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// "This is your part of the transfer. Can you commit it?"
    Prepare {
        tx: Tx,
        change: i32,
    },
    /// Phase 2a of ballot 0, from the bank itself.
    Yes(Tx),
    No(Tx),
    /// Phase 2b: "I have accepted a vote of every bank in this ballot."
    Accepted(Tx, Ballot),
    /// Phase 1a.
    NewBallot(Tx, Ballot),
    /// Phase 1b, with the votes that the acceptor has accepted, each with its ballot.
    Promise(Tx, Ballot, SortedMap<NodeId, (Ballot, bool)>),
    /// Phase 2a: a vote for each bank.
    Propose(Tx, Ballot, SortedMap<NodeId, bool>),
    Commit(Tx),
    Abort(Tx),
}

const PREPARE: MessageKind =
    MessageKind::request("Prepare", "P", Tone::Candidate, "Can you commit your part?");
const YES: MessageKind = MessageKind::request(
    "Yes",
    "YES",
    Tone::Pending,
    "The bank can. It says so to all acceptors, not only to the coordinator.",
);
const NO: MessageKind =
    MessageKind::reply("No", "NO", Tone::Bad, "The bank can't. That settles it.");
const ACCEPTED: MessageKind = MessageKind::reply(
    "Accepted",
    "AD",
    Tone::Leader,
    "The acceptor has every bank's vote on its disk.",
);
const NEW_BALLOT: MessageKind = MessageKind::request(
    "NewBallot",
    "NB",
    Tone::Candidate,
    "A node wants to finish the transfer. Which votes does the acceptor have?",
);
const PROMISE: MessageKind = MessageKind::reply(
    "Promise",
    "OK",
    Tone::Candidate,
    "These votes, and the acceptor takes part in no lower ballot.",
);
const PROPOSE: MessageKind = MessageKind::request(
    "Propose",
    "PR",
    Tone::Leader,
    "Please accept these votes. Where none was found, it is a no.",
);
const COMMIT: MessageKind = MessageKind::request(
    "Commit",
    "C",
    Tone::Good,
    "All votes are chosen, and all are yes. Do it.",
);
const ABORT: MessageKind =
    MessageKind::request("Abort", "A", Tone::Bad, "The transfer doesn't happen.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[PREPARE, YES, NO, ACCEPTED, NEW_BALLOT, PROMISE, PROPOSE, COMMIT, ABORT];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Prepare { .. } => &PREPARE,
            Message::Yes(_) => &YES,
            Message::No(_) => &NO,
            Message::Accepted(..) => &ACCEPTED,
            Message::NewBallot(..) => &NEW_BALLOT,
            Message::Promise(..) => &PROMISE,
            Message::Propose(..) => &PROPOSE,
            Message::Commit(_) => &COMMIT,
            Message::Abort(_) => &ABORT,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Prepare { tx, change } => show::prepare_words(*tx, *change),
            Message::Yes(tx) => format!("Yes to {tx}"),
            Message::No(tx) => format!("No to {tx}"),
            Message::Accepted(tx, ballot) => {
                format!("All votes on {tx} accepted in ballot {ballot}")
            }
            Message::NewBallot(tx, ballot) => {
                format!("Ballot {ballot} for {tx}: which votes do you have?")
            }
            Message::Promise(tx, ballot, votes) => {
                let count = votes.values().filter(|(_, yes)| *yes).count();
                format!("Promise for ballot {ballot}: I have {count} yes votes on {tx}")
            }
            Message::Propose(tx, ballot, votes) => {
                let outcome =
                    if votes.values().all(|yes| *yes) { "all yes" } else { "not all yes" };
                format!("Accept these votes on {tx} in ballot {ballot}: {outcome}")
            }
            Message::Commit(tx) => format!("Commit {tx}"),
            Message::Abort(tx) => format!("Abort {tx}"),
        }
    }
}

/// In this step a node began a ballot of its own.
pub fn ballot_started(seen: &Seen<'_>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref(), acted.after.volatile.as_ref()?);
    let ballot_before =
        |tx: &Tx| before.and_then(|memory| memory.own.leading.get(tx)).map(|one| one.ballot);
    let (tx, leading) =
        after.own.leading.iter().find(|(tx, leading)| {
            leading.ballot > 0 && ballot_before(tx) != Some(leading.ballot)
        })?;
    Some(Bindings::node(acted.node).with("tx", tx).with("ballot", leading.ballot))
}

/// In this step a new leader proposed votes, all of them yes or not.
pub fn proposed(seen: &Seen<'_>, all_yes: bool) -> Option<Bindings> {
    let (id, tx, votes) = seen.sent().find_map(|(id, message)| match message {
        Message::Propose(tx, _, votes) => Some((id, tx, votes)),
        _ => None,
    })?;
    let missing = votes.iter().find(|(_, yes)| !**yes).map(|(bank, _)| *bank);
    let about = Bindings::node(id.from).with("tx", tx);
    match missing {
        None => all_yes.then_some(about),
        Some(bank) => (!all_yes).then(|| about.with("other", bank)),
    }
}
