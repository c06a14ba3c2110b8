//! What nodes say to each other, in types and in words.

use super::{Ballot, PaxosCommit};
use crate::distributed_transactions::atomic::{self, Atomic, Tx};
use engine::sim::sorted::SortedMap;
use engine::sim::{Bindings, Messages, NodeId, Observation};

type Seen<'a> = Observation<'a, Atomic<PaxosCommit>>;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Can you commit your part?
    #[request("P", Candidate)]
    #[says(atomic::prepare_words(*tx, *change))]
    #[label(if *change < 0 => "Prepare −{}", -change)]
    #[label("Prepare +{change}")]
    Prepare { tx: Tx, change: i32 },
    /// The bank can. It says so to all acceptors, not only to the coordinator.
    ///
    /// Phase 2a of ballot 0, from the bank itself.
    #[request("YES", Pending)]
    #[says((tx) => "Yes to {tx}")]
    #[label("Vote yes")]
    Yes(Tx),
    /// The bank can't. That settles it.
    #[reply("NO", Bad)]
    #[says((tx) => "No to {tx}")]
    #[label("Vote no")]
    No(Tx),
    /// The acceptor has every bank's vote on its disk.
    ///
    /// Phase 2b.
    #[reply("AD", Leader)]
    #[says((tx, ballot) => "All votes on {tx} accepted in ballot {ballot}")]
    #[label("Votes accepted")]
    Accepted(Tx, Ballot),
    /// A node wants to finish the transfer. Which votes does the acceptor have?
    ///
    /// Phase 1a.
    #[request("NB", Candidate)]
    #[says((tx, ballot) => "Ballot {ballot} for {tx}: which votes do you have?")]
    #[label((_, ballot) => "New ballot {ballot}")]
    NewBallot(Tx, Ballot),
    /// These votes, and the acceptor takes part in no lower ballot.
    ///
    /// Phase 1b. Each vote comes with its ballot.
    #[reply("OK", Candidate)]
    #[says(
        (tx, ballot, votes) => "Promise for ballot {ballot}: I have {} yes votes on {tx}",
        votes.values().filter(|(_, yes)| *yes).count()
    )]
    #[label((_, ballot, _) => "Promise {ballot}")]
    Promise(Tx, Ballot, SortedMap<NodeId, (Ballot, bool)>),
    /// Please accept these votes. Where none was found, it is a no.
    ///
    /// Phase 2a: a vote for each bank.
    #[request("PR", Leader)]
    #[says(
        (tx, ballot, votes) => "Accept these votes on {tx} in ballot {ballot}: {}",
        if votes.values().all(|yes| *yes) { "all yes" } else { "not all yes" }
    )]
    #[label("Accept votes")]
    Propose(Tx, Ballot, SortedMap<NodeId, bool>),
    /// All votes are chosen, and all are yes. Do it.
    #[request("C", Good)]
    #[says((tx) => "Commit {tx}")]
    Commit(Tx),
    /// The transfer doesn't happen.
    #[request("A", Bad)]
    #[says((tx) => "Abort {tx}")]
    Abort(Tx),
    /// The acceptor has promised a far higher ballot. The next one has to beat that.
    #[reply("HI", Bad)]
    #[says((tx, ballot) => "Too low: ballot {ballot} is promised for {tx}")]
    #[label("Too low")]
    TooLow(Tx, Ballot),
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
