//! What an algorithm supplies so that customers can use it, and so that its answers can be judged.

use crate::sim::{CommandCall, NodeId, World};

/// An algorithm that stores a value: see [`Observe::STORE`](crate::sim::Observe::STORE). Its
/// [`on_customer`](crate::sim::Protocol::on_customer) takes the requests.
///
/// The observer tells writes apart by their *names*. A customer's write is named by its value. Any
/// other may be too, but if two writes share a name, fewer of their stale reads are noticed.
#[derive(Clone, Copy)]
pub struct Store {
    /// How many nodes take requests, from node 0 on, in a cluster of so many.
    pub servers: fn(u16) -> u16,
    /// The node to which this one sends a customer whose write (`true`) or read it has just refused.
    pub instead: fn(&World, NodeId, bool) -> Option<NodeId>,
    /// What a command does, right after this node has taken it.
    pub uses: fn(&World, NodeId, &CommandCall) -> Use,
    /// The name of the write that a read has seen, right after this node has answered it with this
    /// number. `None` if it has seen that nothing is written.
    pub seen: fn(&World, NodeId, i64) -> Option<u64>,
    /// Where an acknowledged write has to stay.
    pub keeping: Keeping,
    /// The facts that a run with customers records. The record keeps each, so none may be about a single
    /// request.
    pub facts: &'static [&'static str],
    /// The params that have no effect while customers are on, such as those of its own steady clients.
    pub replaced: &'static [&'static str],
    /// What the model leaves out that a design review should know, in whole sentences.
    pub simplifications: &'static str,
}

impl Store {
    /// Whether a node leads it.
    pub fn has_leaders(&self) -> bool {
        matches!(self.keeping, Keeping::Log { .. })
    }

    /// The node that leads at present, in a store that has leaders.
    pub fn leader(&self, world: &World) -> Option<Leader> {
        match self.keeping {
            Keeping::Log { leader, .. } => leader(world),
            Keeping::Latest { .. } => None,
        }
    }
}

/// What a request does.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Use {
    /// Which of the store's values it is about. Customers use the first.
    pub key: u8,
    /// The name of the write; `None` in a read.
    pub writes: Option<u64>,
}

/// A node in its time of office.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Leader {
    /// The node.
    pub node: NodeId,
    /// Its term or epoch.
    pub epoch: u32,
}

/// A test of a copy, by the name of the write that it holds.
type CopyTest<'a> = &'a dyn Fn(u64) -> bool;

/// Where an acknowledged write has to stay.
#[derive(Clone, Copy)]
pub enum Keeping {
    /// In the log of every later leader.
    Log {
        /// The running leader, unless a later one has left a trace.
        leader: fn(&World) -> Option<Leader>,
        /// Whether a node's log has the write of this name, which was answered with this number.
        holds: fn(&World, NodeId, u64, i64) -> bool,
    },
    /// In some copy, until a write that is not older replaces it.
    Latest {
        /// Whether any copy passes the test, at a node or in a message.
        any_copy: fn(&World, CopyTest<'_>) -> bool,
    },
}
