//! What an observer keeps of the store: what clients were told, which keys moved, and which nodes
//! failed.

use crate::consistent_hashing::sharding::message::{Ask, Command, Message};
use crate::consistent_hashing::sharding::rules::storage::NO_SUCH_KEY;
use crate::consistent_hashing::sharding::state::{Disk, Membership, Stable, View};
use crate::consistent_hashing::sharding::{MEMBERSHIP, Store};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Choice, Cluster, CommandId, Commands, NodeId, Outcome, Transition};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// Keys that were there at the start, or whose write a client was told of.
    pub acknowledged: SortedSet<u16>,
    /// For each key that a client has asked about, what it may hold.
    values: SortedMap<u16, Vec<Written>>,
    /// The unanswered operations on keys, each with what its key might hold when it was asked. A
    /// read also gets all later writes.
    open: SortedMap<CommandId, (u16, Ask, Vec<Written>)>,
    /// The view that `arrived` is of.
    view: u32,
    /// Keys that have come to a node in this view that did not have them.
    pub arrived: SortedSet<(NodeId, u16)>,
    /// In a repair, the keys that each node had when it began.
    had: SortedSet<(NodeId, u16)>,
    /// The first key that moved although the change concerned neither node: the key, and where it
    /// went.
    pub needless: Option<(u16, NodeId)>,
    /// The first read that found no key although there was one: who answered, and which key.
    pub missed: Option<(NodeId, u16)>,
    /// The first read of a value that had been replaced: who answered, the key, and the value.
    pub stale: Option<(NodeId, u16, i64)>,
    /// Members that were wiped or declared dead, and whose keys have not been copied again.
    pub failed: SortedSet<NodeId>,
    /// How many copies every key had before those failures.
    copies: usize,
}

/// A value of a key, until a write that began after this one was answered is answered too.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Written {
    /// `None` for the value at the start.
    by: Option<CommandId>,
    /// `None` if there is no such key.
    value: Option<u16>,
    is_answered: bool,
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

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Store>) {
        let Some(membership) = membership(seen) else { return };
        let Some(view) = &membership.view else { return };
        self.note_failures(seen, membership, view);
        if view.version > self.view {
            self.view = view.version;
            // The view that ends a repair moves nothing, and shows what the repair moved.
            if view.now != view.was || view.is_repair() {
                self.arrived.clear();
            }
            let repaired = disks(seen).filter(|_| view.is_repair());
            self.had = repaired
                .flat_map(|(node, disk)| disk.records.keys().map(move |key| (node, *key)))
                .collect();
        }
        match seen.delivered() {
            Some((id, Message::Welcome { first: Some(_), .. })) => {
                let records = disk(seen, id.to).into_iter().flat_map(|disk| &disk.records);
                // A view that arrives twice also finds writes that no client has been told of.
                let first = records.filter(|(_, record)| record.writes.is_empty());
                self.acknowledged.extend(first.map(|(key, _)| *key));
            }
            Some((id, Message::HandOff { view, records })) => {
                for (key, _) in records {
                    self.note_arrival(view, *key, id.to, disk(seen, id.to));
                }
            }
            _ => {}
        }
        if let Choice::Command { id, call, .. } = seen.step().choice
            && let Ok(Command::Client { key, ask }) = Command::parse(call)
        {
            self.note_request(*id, key, ask, u32::from(key) < view.now.rules().keys);
        }
        self.read_answers(seen);
    }

    fn note_failures(
        &mut self,
        seen: &Transition<'_, Store>,
        membership: &Membership,
        view: &View,
    ) {
        if view.version > self.view {
            self.failed.extend(view.dead.iter().copied());
        }
        if let Choice::Wipe(node) = seen.step().choice
            && view.takes_part(*node)
        {
            self.failed.insert(*node);
        }
        let is_settled = membership.is_settled();
        if is_settled {
            let is_unnoticed = |node: &NodeId| {
                membership.disks.get(node).map(|(id, _)| *id)
                    != disk(seen, *node).and_then(|disk| disk.id)
            };
            self.failed.retain(|node| view.now.has(*node) && is_unnoticed(node));
        }
        let gone = self.failed.iter().filter(|node| view.dead.contains(node)).count();
        let most = if is_settled || self.view == 0 {
            view.now.rules().replicas as usize
        } else {
            self.copies
        };
        self.copies = most.min(view.now.members().len() + gone);
    }

    /// Whether fewer nodes have failed than a key has copies.
    pub fn has_copy_left(&self) -> bool {
        self.failed.is_empty() || self.failed.len() < self.copies
    }

    fn note_arrival(&mut self, view: &View, key: u16, to: NodeId, disk: Option<&Disk>) {
        if view.version != self.view || !disk.is_some_and(|disk| disk.records.contains_key(&key)) {
            return;
        }
        if view.is_repair() {
            return self.arrived.extend(Some((to, key)).filter(|new| !self.had.contains(new)));
        }
        self.arrived.insert((to, key));
        let same_rules = view.now.rules() == view.was.rules();
        let is_needed = view.joined().or(view.moved()) == Some(to)
            || view
                .left()
                .or(view.moved())
                .is_some_and(|left| view.was.preference(key).contains(&left));
        if same_rules && !is_needed {
            self.needless.get_or_insert((key, to));
        }
    }

    fn note_request(&mut self, id: CommandId, key: u16, ask: Ask, is_preloaded: bool) {
        let first = Written { by: None, value: is_preloaded.then_some(key), is_answered: true };
        let values = self.values.get_or_insert_with(key, || vec![first]);
        self.open.insert(id, (key, ask, values.clone()));
        let Ask::Write(value) = ask else { return };
        let written = Written { by: Some(id), value: Some(value), is_answered: false };
        values.push(written);
        for (other, ask, allowed) in self.open.values_mut() {
            if (*other, *ask) == (key, Ask::Read) {
                allowed.push(written);
            }
        }
    }

    fn read_answers(&mut self, seen: &Transition<'_, Store>) {
        let Some(actor) = seen.actor().filter(|_| !self.open.is_empty()) else { return };
        for operation in seen.operations() {
            let Some((_, outcome)) = &operation.done else { continue };
            // An answer is looked at in the step that gave it, so the acting node gave it.
            let Some((key, ask, before)) = self.open.remove(&operation.id) else { continue };
            let may_hold = |value| before.iter().any(|one| one.value.map(i64::from) == value);
            match (ask, outcome) {
                (Ask::Write(_), Outcome::Done(_)) => {
                    self.acknowledged.insert(key);
                    let values = self.values.get_or_insert_with(key, Vec::new);
                    values.retain(|one| !(one.is_answered && before.contains(one)));
                    for one in values {
                        one.is_answered |= one.by == Some(operation.id);
                    }
                }
                (Ask::Read, Outcome::Done(value)) if !may_hold(Some(*value)) => {
                    self.stale.get_or_insert((actor, key, *value));
                }
                (Ask::Read, Outcome::Refused(why)) if *why == NO_SUCH_KEY && !may_hold(None) => {
                    self.missed.get_or_insert((actor, key));
                }
                _ => {}
            }
        }
    }

    /// A key whose latest value is in no message, and on no disk but those of dead nodes. A node
    /// that has yet to begin with its first keys counts as having them.
    pub fn lost(&self, cluster: &Cluster<'_, Store>) -> Option<u16> {
        let view = membership(cluster).and_then(|membership| membership.view.as_ref());
        let living =
            disks(cluster).filter(|(node, _)| view.is_none_or(|view| view.takes_part(*node)));
        let living: Vec<&Disk> = living.map(|(_, disk)| disk).collect();
        let is_latest = |key: &u16, value: u16| {
            self.values.get(key).is_none_or(|all| all.iter().any(|one| one.value == Some(value)))
        };
        let is_on_disk = |key: &u16| {
            let mut records = living.iter().filter_map(|disk| disk.records.get(key));
            records.any(|record| is_latest(key, record.value))
        };
        let is_on_its_way = |key: &u16| {
            cluster.messages().any(|(_, message)| match message {
                Message::HandOff { records, .. } => records
                    .iter()
                    .any(|(other, record)| other == key && is_latest(key, record.value)),
                _ => false,
            })
        };
        let is_to_come = |key: &u16| {
            let first = membership(cluster).and_then(|membership| membership.first.as_ref());
            first.into_iter().flat_map(|first| first.now.preference(*key)).any(|node| {
                disk(cluster, node).is_some_and(|disk| disk.view.is_none())
                    && !self.failed.contains(&node)
                    && view.is_some_and(|view| view.takes_part(node))
            })
        };
        let mut keys = self.acknowledged.iter().copied();
        keys.find(|key| !is_on_disk(key) && !is_on_its_way(key) && !is_to_come(key))
    }

    /// Once all have reported from their present disks: a node that has a key of others, or lacks
    /// one of its own, with whether it has it.
    pub fn misplaced(&self, cluster: &Cluster<'_, Store>) -> Option<(NodeId, u16, bool)> {
        let membership = membership(cluster).filter(|_| self.failed.is_empty())?;
        let view = membership.view.as_ref().filter(|_| membership.is_settled())?;
        let disks: Vec<_> = disks(cluster).filter(|(node, _)| view.takes_part(*node)).collect();
        for key in &self.acknowledged {
            let owners = view.now.preference(*key);
            for (node, disk) in &disks {
                let has = disk.records.contains_key(key);
                if has != owners.contains(node) {
                    return Some((*node, *key, has));
                }
            }
        }
        None
    }
}
