//! The promises of the store, and the history that they need.

use super::message::{Ask, Command, Message};
use super::state::{Disk, Membership, Record, Stable, Version, View};
use super::storage::NO_SUCH_KEY;
use super::{MEMBERSHIP, Store};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{
    Broken, Choice, Cluster, CommandId, Commands, Invariant, NodeId, Outcome, Transition,
};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// Keys that were there at the start, or whose write a client was told of: the version that
    /// must not be lost.
    pub acknowledged: SortedMap<u16, Version>,
    /// The view that `arrived` is of.
    view: u32,
    /// Keys that have come to a node in this view that did not have them.
    pub arrived: SortedSet<(NodeId, u16)>,
    /// Operations whose answers have been looked at.
    answered: SortedSet<CommandId>,
    /// The first key that moved although the change concerned neither node: the key, and where it
    /// went.
    needless: Option<(u16, NodeId)>,
    /// The first read that found no key although there was one: who answered, and which key.
    pub missed: Option<(NodeId, u16)>,
    /// Nodes whose disk was wiped while they were members.
    wiped: SortedSet<NodeId>,
}

/// The membership's disk.
pub fn membership<'a>(cluster: &Cluster<'a, Store>) -> Option<&'a Membership> {
    match cluster.disk(MEMBERSHIP)? {
        Stable::Membership(membership) => Some(membership),
        Stable::Disk(_) => None,
    }
}

/// A storage node's disk.
pub fn disk<'a>(cluster: &Cluster<'a, Store>, node: NodeId) -> Option<&'a Disk> {
    match cluster.disk(node)? {
        Stable::Disk(disk) => Some(disk),
        Stable::Membership(_) => None,
    }
}

/// The disks of all storage nodes, those that are down included.
pub fn disks<'a>(cluster: &Cluster<'a, Store>) -> impl Iterator<Item = (NodeId, &'a Disk)> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |node| Some((node, disk(&cluster, node)?)))
}

fn record<'a>(cluster: &Cluster<'a, Store>, node: NodeId, key: u16) -> Option<&'a Record> {
    disk(cluster, node)?.records.get(&key)
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Store>) {
        let Some(view) = membership(seen).and_then(|membership| membership.view.as_ref()) else {
            return;
        };
        if view.version > self.view {
            self.view = view.version;
            self.arrived.clear();
            self.wiped.retain(|node| view.now.has(*node));
        }
        if let Choice::Wipe(node) = seen.step().choice {
            self.wiped.insert(*node);
        }
        match seen.delivered() {
            Some((id, Message::Welcome { view, .. })) if view.version == 1 => {
                let records = disk(seen, id.to).map(|disk| &disk.records);
                // A view that arrives twice also finds writes that no client has been told of.
                for (key, record) in
                    records.into_iter().flatten().filter(|(_, record)| record.version.view == 0)
                {
                    self.acknowledged.get_or_insert_with(*key, || record.version);
                }
            }
            Some((id, Message::HandOff { view, records })) => {
                for (key, _) in records {
                    self.note_arrival(view, *key, id.to, disk(seen, id.to));
                }
            }
            _ => {}
        }
        self.read_answers(seen);
    }

    fn note_arrival(&mut self, view: &View, key: u16, to: NodeId, disk: Option<&Disk>) {
        if view.version != self.view || !disk.is_some_and(|disk| disk.records.contains_key(&key)) {
            return;
        }
        self.arrived.insert((to, key));
        let same_rules = view.now.rules() == view.was.rules();
        let is_needed = view.joined() == Some(to)
            || view.left().is_some_and(|left| view.was.preference(key).contains(&left));
        if same_rules && view.now.rules().method.is_monotone() && !is_needed {
            self.needless.get_or_insert((key, to));
        }
    }

    fn read_answers(&mut self, seen: &Transition<'_, Store>) {
        let Some(actor) = seen.actor() else { return };
        for operation in seen.operations() {
            let Some((_, outcome)) = &operation.done else { continue };
            // An answer is looked at in the step that gave it, so the acting node gave it.
            if !self.answered.insert(operation.id) {
                continue;
            }
            let Ok(Command::Client { key, ask }) = Command::parse(&operation.call) else {
                continue;
            };
            match (ask, outcome) {
                // All of the key's nodes have it then, so what they all have must not be lost.
                (Ask::Write(_), Outcome::Done(_)) => {
                    let view = disk(seen, actor).and_then(|disk| disk.view.as_ref());
                    let owners = view.map(|view| view.now.preference(key)).unwrap_or_default();
                    let versions = owners.iter().filter_map(|node| record(seen, *node, key));
                    if let Some(common) = versions.map(|record| record.version).min() {
                        let version = self.acknowledged.get_or_insert_with(key, || common);
                        *version = common.max(*version);
                    }
                }
                (Ask::Read, Outcome::Refused(why))
                    if *why == NO_SUCH_KEY && self.acknowledged.contains_key(&key) =>
                {
                    self.missed.get_or_insert((actor, key));
                }
                _ => {}
            }
        }
    }

    /// A key whose acknowledged version is on no disk and in no message.
    pub fn lost(&self, cluster: &Cluster<'_, Store>) -> Option<u16> {
        let is_on_disk = |key: u16, version: Version| {
            disks(cluster).any(|(_, disk)| {
                disk.records.get(&key).is_some_and(|record| record.version >= version)
            })
        };
        let is_on_its_way = |key: u16, version: Version| {
            cluster.messages().any(|(_, message)| match message {
                Message::HandOff { records, .. } => {
                    records.iter().any(|(other, record)| *other == key && record.version >= version)
                }
                _ => false,
            })
        };
        let is_gone = |(key, version): &(&u16, &Version)| {
            !is_on_disk(**key, **version) && !is_on_its_way(**key, **version)
        };
        self.acknowledged.iter().find(is_gone).map(|(key, _)| *key)
    }

    /// Once all have reported: a node that has a key of others, or lacks one of its own, with
    /// whether it has it.
    fn misplaced(&self, cluster: &Cluster<'_, Store>) -> Option<(NodeId, u16, bool)> {
        let membership = membership(cluster)?;
        let view = membership.view.as_ref().filter(|_| membership.is_settled())?;
        for key in self.acknowledged.keys() {
            let owners = view.now.preference(*key);
            for (node, disk) in disks(cluster)
                .filter(|(node, _)| !self.wiped.contains(node) && view.takes_part(*node))
            {
                let (has, should) = (disk.records.contains_key(key), owners.contains(&node));
                if has != should {
                    return Some((node, *key, has));
                }
            }
        }
        None
    }
}

pub const INVARIANTS: &[Invariant<Store>] = &[
    Invariant {
        name: "no-lost-key",
        sentence: "Every key from the start, and every write that a client was told of, is on some disk. That holds as long as not all disks \
                   with copies of a key are wiped or declared dead at once.",
        check: |cluster, ghost| match ghost.lost(cluster) {
            None => Ok(()),
            Some(key) => Err(Broken {
                nodes: Vec::new(),
                says: format!("Key {key} is no longer on any disk, nor in any message."),
            }),
        },
    },
    Invariant {
        name: "in-place",
        sentence: "Once all nodes have reported, each key is on exactly those nodes that the view names, unless every node that had it was declared dead.",
        check: |cluster, ghost| match ghost.misplaced(cluster) {
            None => Ok(()),
            Some((node, key, has)) => {
                let state = if has { "still has" } else { "does not have" };
                broken(node, format!("All nodes have reported, but node {node} {state} key {key}."))
            }
        },
    },
    Invariant {
        name: "reads-find-keys",
        sentence: "A read is never told that there is no such key when there is one.",
        check: |_, ghost| match ghost.missed {
            None => Ok(()),
            Some((node, key)) => broken(
                node,
                format!("Node {node} told a client that there is no key {key}, but there is."),
            ),
        },
    },
    Invariant {
        name: "monotone",
        sentence: "On the ring and in rendezvous hashing, keys move only to the node that joins, or only from the node that leaves.",
        check: |_, ghost| match ghost.needless {
            None => Ok(()),
            Some((key, node)) => broken(
                node,
                format!("Key {key} moved to node {node}, although the change did not concern it."),
            ),
        },
    },
];

fn broken(node: NodeId, says: String) -> Result<(), Broken> {
    Err(Broken { nodes: vec![node], says })
}
