//! Lamport's total order: by time, and where that is equal by node.

use engine::sim::NodeId;
use std::fmt;

/// The time of an event by its node's Lamport clock, and the node. "To break ties, we use any arbitrary
/// total ordering ≺ of the processes" (Lamport 1978).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Stamp {
    /// From 1.
    pub time: u32,
    /// Whose clock it is.
    pub node: NodeId,
}

/// "3.1": time 3 at node 1.
impl fmt::Display for Stamp {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.time, self.node)
    }
}
