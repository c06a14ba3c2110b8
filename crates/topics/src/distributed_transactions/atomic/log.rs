//! A write-ahead log: what a node writes down before it says it. Knows no protocol.

use super::Tx;

/// What a record says of its transfer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Record {
    /// The bank has voted yes.
    Yes,
    /// Everybody has voted yes.
    Precommit,
    Commit,
    Abort,
    /// The coordinator need not remember the commit any longer.
    End,
    /// The node has accepted votes as an acceptor. Says nothing of its own account.
    Accept,
}

impl Record {
    /// It in a word.
    pub fn words(self) -> &'static str {
        match self {
            Record::Yes => "yes",
            Record::Precommit => "pre-commit",
            Record::Commit => "commit",
            Record::Abort => "abort",
            Record::End => "end",
            Record::Accept => "accept",
        }
    }
}

/// A line of the log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    pub tx: Tx,
    pub record: Record,
    /// What the transfer adds to the node's account.
    pub change: i32,
    /// Whether the node waited until it was on disk. What it did not wait for gets there with the next
    /// entry that it does wait for.
    pub is_forced: bool,
}
