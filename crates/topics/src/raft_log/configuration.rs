//! Who the members are, as a log tells it (thesis §4.1).
//!
//! Raft's rules copy an entry without reading it, so a change travels as the number of a write.

use super::params::SPARES;
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::{Index, Log, Op};
use engine::sim::{NodeId, Params};
use std::fmt;

/// Numbers below these are clients' writes. The node is added to them.
const ADD: u16 = 100;
const REMOVE: u16 = 200;

/// One server more, or one fewer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Change {
    Add(NodeId),
    Remove(NodeId),
}

impl Change {
    pub fn encode(self) -> u16 {
        match self {
            Change::Add(node) => ADD + node.0,
            Change::Remove(node) => REMOVE + node.0,
        }
    }

    pub fn decode(op: Op) -> Option<Self> {
        let Op::Write(number) = op else { return None };
        match u16::try_from(number).ok()? {
            number @ REMOVE.. => Some(Change::Remove(NodeId(number - REMOVE))),
            number @ ADD.. => Some(Change::Add(NodeId(number - ADD))),
            _ => None,
        }
    }

    pub fn applied_to(self, members: Members) -> Members {
        match self {
            Change::Add(node) => members.with(node),
            Change::Remove(node) => members.without(node),
        }
    }
}

/// "+4", "−1".
impl fmt::Display for Change {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Change::Add(node) => write!(f, "+{node}"),
            Change::Remove(node) => write!(f, "−{node}"),
        }
    }
}

/// The members after all changes in a log, committed or not.
#[derive(Clone, Copy)]
pub struct Configuration {
    pub members: Members,
    /// The index of the last change; 0 if there is none.
    pub index: Index,
}

impl Configuration {
    /// It is read from the log each time, so a change that is overwritten is undone.
    pub fn of(log: &Log, nodes: u16, params: &Params) -> Self {
        let spares = (1..nodes).rev().take(params.count(SPARES) as usize).map(NodeId);
        let members = spares.fold(Members::all(nodes), Members::without);

        let mut latest = Configuration { members, index: 0 };
        for (index, entry) in log.entries() {
            if let Some(change) = Change::decode(entry.op) {
                latest = Configuration { members: change.applied_to(latest.members), index };
            }
        }
        latest
    }

    /// Whether a node that has committed up to this index knows that it is out for good.
    pub fn excludes(self, node: NodeId, commit_index: Index) -> bool {
        !self.members.contains(node) && self.index <= commit_index
    }
}

/// "0 1 2".
pub fn in_words(members: Members) -> String {
    Vec::from_iter(members.iter().map(|node| node.to_string())).join(" ")
}
