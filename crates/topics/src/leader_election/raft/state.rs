//! What a node holds: on disk, and in memory (figure 2, "State").

use super::log::{Index, Log, Term};
use crate::common::long_queue::LongQueue;
use crate::common::quorum::majority;
use engine::sim::{CommandId, NodeId};

/// On disk: updated before the node answers any message.
#[derive(PartialEq, Hash, Debug, Default)]
pub struct Stable {
    /// The latest term that the node has seen; 0 at the start.
    pub current_term: Term,
    /// Who has its vote in that term.
    pub voted_for: Option<NodeId>,
    pub log: Log,
}

impl Clone for Stable {
    fn clone(&self) -> Self {
        Stable { log: self.log.clone(), ..*self }
    }
    fn clone_from(&mut self, other: &Self) {
        let Stable { current_term, voted_for, log } = other;
        (self.current_term, self.voted_for) = (*current_term, *voted_for);
        self.log.copy_from(log);
    }
}

/// In memory.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// The highest entry known to be committed.
    pub commit_index: Index,
    /// The highest entry applied to the state machine.
    pub last_applied: Index,
    /// The state machine: `x`, unless it was never written.
    pub register: Option<u32>,
    pub standing: Standing,
    /// The leader of this term, once the node has heard from it.
    pub leader: Option<NodeId>,
    /// Whether it heard from a leader within the shortest election timeout. Kept only with
    /// pre-vote. In `raft_log`: whether a leader is repairing its log.
    pub leader_alive: bool,
}

/// What a node is at present, with what it keeps only as such.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub enum Standing {
    #[default]
    Follower,
    /// It asks whether it could win an election. Who said yes, itself included, in order.
    PreCandidate(Vec<NodeId>),
    /// It stands for election. Who voted for it, itself included, in order.
    Candidate(Vec<NodeId>),
    Leader(Leadership),
}

/// What a leader keeps; new after each election.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Leadership {
    /// What it knows of each member, by node; its own place is unused.
    pub progress: Vec<Progress>,
    /// Clients that wait for the entry at an index, in order of the index.
    pub waiting: LongQueue<(Index, CommandId)>,
    /// Whether the quorum check is armed.
    pub checks_quorum: bool,
}

impl Leadership {
    /// Each nextIndex starts after the leader's last entry, and each matchIndex at 0.
    pub(crate) fn new(log: &Log, nodes: u16) -> Self {
        let fresh = Progress { next_index: log.last_index() + 1, match_index: 0, heard: false };
        Leadership { progress: vec![fresh; usize::from(nodes)], ..Leadership::default() }
    }
}

/// What a leader knows of one follower.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Progress {
    /// The next entry to send.
    pub next_index: Index,
    /// The highest entry known to be in its log.
    pub match_index: Index,
    /// Whether it answered since the last quorum check. Kept only by a leader that checks.
    pub heard: bool,
}

impl Volatile {
    pub fn leadership(&self) -> Option<&Leadership> {
        match &self.standing {
            Standing::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }
    /// Whether the node thinks that it leads its term.
    pub fn is_leader(&self) -> bool {
        matches!(self.standing, Standing::Leader(_))
    }
    pub fn is_candidate(&self) -> bool {
        matches!(self.standing, Standing::Candidate(_))
    }
}

/// A majority of the members, whether they can be reached or not.
pub fn quorum(nodes: u16) -> usize {
    usize::from(majority(nodes))
}
