//! What nodes say to each other, in types and in words.

use crate::distributed_transactions::atomic::{self, Tx};
use engine::sim::Messages;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Phase 1: can you commit your part?
    #[request("P", Candidate)]
    #[says(atomic::prepare_words(*tx, *change))]
    #[label(if *change < 0 => "Prepare −{}", -change)]
    #[label("Prepare +{change}")]
    Prepare { tx: Tx, change: i32 },
    /// The bank can, and will do as the coordinator decides.
    #[reply("YES", Pending)]
    #[says((tx) => "Yes to {tx}")]
    #[label("Vote yes")]
    Yes(Tx),
    /// The bank can't. That settles it.
    #[reply("NO", Bad)]
    #[says((tx) => "No to {tx}")]
    #[label("Vote no")]
    No(Tx),
    /// Phase 2: all have voted yes. Do it.
    #[request("C", Good)]
    #[says((tx) => "Commit {tx}")]
    Commit(Tx),
    /// The transfer doesn't happen. Forget it.
    #[request("A", Bad)]
    #[says((tx) => "Abort {tx}")]
    Abort(Tx),
    /// The commit is on the bank's disk. Once all have said so, the coordinator may forget it.
    #[reply("ACK", Neutral)]
    #[says((tx) => "{tx} is committed here")]
    #[label("Committed")]
    Ack(Tx),
    /// An uncertain bank wants to know the outcome.
    #[request("ASK", Pending)]
    #[says((tx) => "What became of {tx}?")]
    #[label("Outcome?")]
    Ask(Tx),
    /// The bank that was asked doesn't know either.
    #[reply("?", Pending)]
    #[says((tx) => "I don't know either what became of {tx}")]
    #[label("Don't know")]
    Unsure(Tx),
}
