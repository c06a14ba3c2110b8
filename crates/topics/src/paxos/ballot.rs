//! Ballots: the numbers that order proposals.

use engine::sim::NodeId;
use std::fmt;

/// The number of a proposal. Ballots are compared by number first and then by node, so two proposers
/// never share one ("Paxos Made Simple", §2.5). `Ballot::default()` is lower than any.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Ballot {
    /// From 1.
    pub number: u32,
    /// Whose it is.
    pub node: NodeId,
}

/// "2.1": the second ballot, started by node 1.
impl fmt::Display for Ballot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.number, self.node)
    }
}

impl Ballot {
    /// It in words, or that there is none.
    pub fn or_none(self) -> String {
        if self.number == 0 { "none".to_owned() } else { self.to_string() }
    }
}
