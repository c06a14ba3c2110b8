//! Vectors of counts, and what they say of two events. Pure functions, which anybody can check against
//! published examples.

use crate::common::versions::{at_most, join};
use engine::sim::NodeId;
use std::fmt;

/// How many events of each node something knows of: a vector clock (Fidge, "Timestamps in
/// Message-Passing Systems That Preserve the Partial Ordering", 1988; Mattern, "Virtual Time and
/// Global States of Distributed Systems", 1989). A version vector is the same, and counts updates
/// (Parker et al., "Detection of Mutual Inconsistency in Distributed Systems", 1983).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Vector(Vec<u32>);

/// How two events are related: by "happened before" (Lamport 1978), which is all that a system can
/// know of its own order.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Relation {
    /// Both are one.
    Same,
    /// The first happened before the second.
    Before,
    /// The second happened before the first.
    After,
    /// Neither happened before the other.
    Concurrent,
}

impl Vector {
    /// One that knows of nothing, for this many nodes.
    pub fn zero(nodes: u16) -> Self {
        Vector(vec![0; usize::from(nodes)])
    }
    /// The count of a node.
    pub fn get(&self, node: NodeId) -> u32 {
        self.0.get(node.index()).copied().unwrap_or(0)
    }
    /// Counts one more for a node, and says how many that makes.
    pub fn count(&mut self, node: NodeId) -> u32 {
        let next = self.get(node) + 1;
        self.raise(node, next);
        next
    }
    /// Raises the count of a node to at least this.
    pub fn raise(&mut self, node: NodeId, least: u32) {
        if let Some(count) = self.0.get_mut(node.index()) {
            *count = (*count).max(least);
        }
    }
    /// Takes the larger count of each node.
    pub fn merge(&mut self, other: &Vector) {
        join(&mut self.0, &other.0);
    }
    /// Whether no count of the other is larger.
    pub fn covers(&self, other: &Vector) -> bool {
        at_most(&other.0, &self.0)
    }
    /// Compares the events, or the versions, that have these vectors.
    ///
    /// ```
    /// use topics::vector_clocks::{Relation, Vector};
    ///
    /// let [a, b, c] = [[1, 0], [2, 1], [0, 2]].map(Vector::from);
    /// assert_eq!(a.compare(&b), Relation::Before);
    /// assert_eq!(b.compare(&c), Relation::Concurrent);
    /// ```
    pub fn compare(&self, other: &Vector) -> Relation {
        match (self.covers(other), other.covers(self)) {
            (true, true) => Relation::Same,
            (false, true) => Relation::Before,
            (true, false) => Relation::After,
            (false, false) => Relation::Concurrent,
        }
    }
}

impl<const N: usize> From<[u32; N]> for Vector {
    fn from(counts: [u32; N]) -> Self {
        Vector(counts.to_vec())
    }
}

/// "[2, 1, 0]"
impl fmt::Display for Vector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let counts: Vec<String> = self.0.iter().map(u32::to_string).collect();
        write!(f, "[{}]", counts.join(", "))
    }
}
