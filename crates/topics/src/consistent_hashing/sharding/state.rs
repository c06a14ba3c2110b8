//! What the membership and the storage nodes hold, and what they wait for.

use super::message::{Command, Op};
use super::retry::Awaited;
use crate::consistent_hashing::placement::Placement;
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{CommandId, NodeId, Timers, list};
use std::rc::Rc;

/// Who keeps keys, and who did before: enough to tell for each key where it is and where it has to
/// go.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct View {
    /// From 1, one more with each change.
    pub version: u32,
    /// Where keys belong.
    pub now: Placement,
    /// Where they belonged before.
    pub was: Placement,
    /// The nodes that were declared dead since all keys were last in place.
    pub dead: Vec<NodeId>,
    /// Not empty in a repair, when a failure has left it unknown where keys are. Each of these nodes
    /// sends every key that it has to all of the key's nodes, and clients wait for the next view.
    pub repairers: Vec<NodeId>,
}

impl View {
    /// Which node sends `to` a key in this view: the old owner whose place it takes, or the first
    /// that has the key. `None` if it has the key already.
    pub fn source(&self, key: u16, to: NodeId) -> Option<NodeId> {
        let old = self.was.preference(key);
        if old.contains(&to) {
            return None;
        }
        let old: Vec<NodeId> = old.into_iter().filter(|node| !self.dead.contains(node)).collect();
        let new = self.now.preference(key);
        let place = new.iter().filter(|node| !old.contains(node)).position(|node| *node == to)?;
        let leaver = old.iter().filter(|node| !new.contains(node)).nth(place);
        leaver.or(old.first()).copied()
    }

    /// The member that this change added.
    pub fn joined(&self) -> Option<NodeId> {
        self.now.nodes().find(|node| !self.was.has(*node))
    }
    /// The member that this change removed.
    pub fn left(&self) -> Option<NodeId> {
        self.was.nodes().find(|node| !self.now.has(*node))
    }

    /// The member whose virtual node went elsewhere in this view, if one did.
    pub fn moved(&self) -> Option<NodeId> {
        let mut chosen = self.now.chosen().iter();
        chosen.find(|spot| !self.was.chosen().contains(spot)).map(|spot| spot.node)
    }
    pub fn is_repair(&self) -> bool {
        !self.repairers.is_empty()
    }

    /// Whether the next change waits for this node's keys to move: it is or was a member, and is
    /// not dead.
    pub fn takes_part(&self, node: NodeId) -> bool {
        (self.now.has(node) || self.was.has(node) || self.repairers.contains(&node))
            && !self.dead.contains(&node)
    }
    /// All nodes that take part.
    pub fn participants(&self) -> impl Iterator<Item = NodeId> + '_ {
        let others = self.repairers.iter().copied().filter(|node| !self.now.has(*node));
        let leaver = self.left().filter(|_| !self.is_repair());
        self.now.nodes().chain(leaver).chain(others).filter(|node| !self.dead.contains(node))
    }

    /// "view 3: nodes 1, 2, 4".
    pub fn in_words(&self) -> String {
        format!("view {}: nodes {}", self.version, list(self.now.nodes(), "none"))
    }
}

/// When a record was written: the view, and a count in it. A new owner's are later than those of
/// any before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Version {
    /// The view in which it was written; 0 at the start.
    pub view: u32,
    /// From 1 in each view.
    pub count: u32,
}

/// What a key holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Record {
    /// When it was written.
    pub version: Version,
    pub value: u16,
    /// The writes that led to it. They travel with the key, so that none is carried out twice.
    pub writes: Vec<CommandId>,
}

/// Tells a node's disks apart: its clock when it first started on this one.
pub type DiskId = i64;

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Stable {
    Membership(Membership),
    Disk(Disk),
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// Nothing: all that the membership knows is on disk.
    Membership,
    Memory(Memory),
}

/// The membership's disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Membership {
    pub view: Option<Rc<View>>,
    /// The view that the run began with.
    pub first: Option<Rc<View>>,
    /// The disk that each node last named, and whether it is the node's first.
    pub disks: SortedMap<NodeId, (DiskId, bool)>,
    /// The changes that clients have asked for, so that none is made twice.
    pub asked: SortedSet<CommandId>,
    /// Nodes that have handed off what they had to in the latest view.
    pub moved: SortedSet<NodeId>,
    /// A change that was asked for while the nodes were still starting.
    pub early: Option<(CommandId, Command)>,
}

impl Membership {
    /// Whether all keys are where the latest view wants them.
    pub fn is_settled(&self) -> bool {
        self.view.as_ref().is_some_and(|view| self.missing(view).next().is_none())
    }
    /// The nodes that may have keys. A node that has left has none once the move is over.
    pub fn holders<'a>(&self, view: &'a View) -> impl Iterator<Item = NodeId> + use<'a> {
        let is_moving = !self.is_settled();
        view.participants().filter(move |node| is_moving || view.now.has(*node))
    }
    /// Nodes that have not yet handed off what they have to.
    pub fn missing<'a>(&'a self, view: &'a View) -> impl Iterator<Item = NodeId> + 'a {
        view.participants().filter(|node| !self.moved.contains(node))
    }
}

/// A storage node's disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The latest view that it has heard of; `None` on a blank disk.
    pub view: Option<Rc<View>>,
    /// Keys with what they hold.
    pub records: SortedMap<u16, Record>,
    /// Keys to hand off, each with its new owner.
    pub outgoing: SortedSet<(NodeId, u16)>,
    /// `None` until the node has started on it.
    pub id: Option<DiskId>,
}

/// A storage node's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    /// Operations whose copies are not all confirmed yet.
    pub open: SortedMap<CommandId, Open>,
    /// Operations that wait for a key still on its way, or for the end of a repair.
    pub waiting: SortedMap<u16, Vec<Op>>,
    /// When it asks again for each answer, by the monotonic clock.
    pub due_us: SortedMap<Awaited, i64>,
}

/// An operation under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Open {
    pub op: Op,
    /// What all of the key's nodes must have; `None` if there is no such key.
    pub record: Option<Record>,
    /// Nodes that have not stored their copy.
    pub missing: SortedSet<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Something has not been answered.
    #[timer("retry", "try again now")]
    Retry,
}
