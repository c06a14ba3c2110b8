//! What has happened to the database on all nodes, as no node knows it: for the invariants, and to say
//! how far the latest news has come.

use super::entry::{Key, Version};
use super::params::{DELETED_STAYS, NEWER_STAYS, ONLY_WRITTEN};
use super::{Epidemic, Stable, Volatile};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Choice, NodeId, Transition};

/// What a node has had under a key.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Had {
    /// The last version.
    version: Version,
    /// Whether the node has dropped it since.
    is_gone: bool,
}

/// How a promise was broken, once it was.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Breach {
    invariant: &'static str,
    node: NodeId,
    key: Key,
}

/// The history of a run. Taking in a step costs as much as the node that acted has entries.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Story {
    had: SortedMap<NodeId, SortedMap<Key, Had>>,
    /// The highest number that was written at each node.
    written: SortedMap<NodeId, u32>,
    breaches: Vec<Breach>,
    /// What was written last, by its version.
    pub latest: Option<(Key, Version)>,
    /// The nodes that are up.
    pub up: SortedSet<NodeId>,
    /// Those of them that have the latest.
    pub know: SortedSet<NodeId>,
    /// Those of them that still spread it as a rumor.
    pub spread: SortedSet<NodeId>,
}

impl Story {
    /// Takes a step in.
    pub fn take_in(&mut self, seen: &Transition<'_, Epidemic>) {
        let Some((node, disk)) = seen.actor().and_then(|node| Some((node, seen.disk(node)?)))
        else {
            return;
        };
        match seen.step().choice {
            // Only a write makes a new version, and the first of all is there from the start.
            Choice::Command { .. } | Choice::Restart(_) => self.note_written(node, disk),
            Choice::Wipe(_) => _ = self.had.remove(&node),
            _ => {}
        }
        self.compare(node, disk);
        let newest = disk.database.iter().max_by_key(|(_, kept)| kept.entry.version);
        let newest = newest.map(|(key, kept)| (*key, kept.entry.version));
        if let Some((key, version)) = newest
            && self.latest.is_none_or(|(_, latest)| version > latest)
        {
            self.latest = Some((key, version));
            seen.ids().for_each(|id| self.count(id, seen.disk(id), seen.memory(id)));
        } else {
            self.count(node, Some(disk), seen.memory(node));
        }
    }

    fn note_written(&mut self, node: NodeId, disk: &Stable) {
        let own = disk.database.values().map(|kept| kept.entry.version);
        let own = own.filter(|version| version.node == node).map(|version| version.number);
        let highest = self.written.get_or_insert_with(node, || 0);
        *highest = own.fold(*highest, u32::max);
    }

    /// Compares what a node has with what it had.
    fn compare(&mut self, node: NodeId, disk: &Stable) {
        let Story { had, written, breaches, .. } = self;
        let had = had.get_or_insert_with(node, SortedMap::new);
        let mut breach = |invariant, key| {
            let breach = Breach { invariant, node, key };
            if !breaches.contains(&breach) {
                breaches.push(breach);
            }
        };
        for (key, kept) in &disk.database {
            let version = kept.entry.version;
            if written.get(&version.node).is_none_or(|highest| version.number > *highest) {
                breach(ONLY_WRITTEN, *key);
            }
            let before = had.get_or_insert_with(*key, || Had { version, is_gone: false });
            let is_back = before.is_gone && version <= before.version;
            if is_back && kept.entry.value.is_some() {
                breach(DELETED_STAYS, *key);
            } else if !is_back && version < before.version {
                breach(NEWER_STAYS, *key);
            }
            *before = Had { version, is_gone: false };
        }
        for (key, had) in had.iter_mut() {
            had.is_gone |= !disk.database.contains_key(key);
        }
    }

    /// Counts a node among those that it belongs to.
    fn count(&mut self, node: NodeId, disk: Option<&Stable>, memory: Option<&Volatile>) {
        let latest = self.latest;
        let knows = latest.is_some_and(|(key, version)| {
            let kept = disk.and_then(|disk| disk.database.get(&key));
            memory.is_some() && kept.is_some_and(|kept| kept.entry.version == version)
        });
        let spreads = latest.is_some_and(|(key, _)| {
            knows && memory.is_some_and(|memory| memory.hot.contains_key(&key))
        });
        for (all, is_one) in
            [(&mut self.up, memory.is_some()), (&mut self.know, knows), (&mut self.spread, spreads)]
        {
            if is_one {
                all.insert(node);
            } else {
                all.remove(&node);
            }
        }
    }

    /// Whether that promise was ever broken, and where.
    pub fn kept(&self, invariant: &str) -> Result<(), Broken> {
        let breach = self.breaches.iter().find(|breach| breach.invariant == invariant);
        let Some(Breach { node, key, .. }) = breach else { return Ok(()) };
        let says = match invariant {
            NEWER_STAYS => format!("Node {node} replaced {key} by an older version."),
            DELETED_STAYS => format!("{key} was deleted at node {node}, and an old copy is back."),
            _ => format!("Node {node} has a version of {key} that nobody wrote."),
        };
        Err(Broken { nodes: vec![*node], says })
    }
}
