//! What has happened to the database on all nodes, as no node knows it: for the invariants, and to say
//! how far the latest news has come.

use super::repair::{self, Repair};
use crate::common::reach::running;
use crate::gossip::epidemic::entry::{Entry, Key, Version};
use crate::gossip::epidemic::params::{DELETED_STAYS, NEWER_STAYS, ONLY_WRITTEN, topology};
use crate::gossip::epidemic::rules::is_expired;
use crate::gossip::epidemic::topology::Topology;
use crate::gossip::epidemic::{Epidemic, Message, Stable, Volatile};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Choice, Cluster, NodeId, Status, Transition, World};

/// What a node has had under a key.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Had {
    /// The last version.
    version: Version,
    /// Whether the node has dropped it since.
    is_gone: bool,
    /// Whether it was a value, and no certificate.
    is_value: bool,
    /// Whether the node is among its holders.
    is_counted: bool,
}

/// How many nodes that are up hold each value that any of them holds.
type Holders = SortedMap<(Key, Version), usize>;

impl Had {
    fn uncount(&mut self, key: Key, holders: &mut Holders) {
        if std::mem::take(&mut self.is_counted)
            && let Some(count) = holders.get_mut(&(key, self.version))
        {
            *count -= 1;
            holders.retain(|_, count| *count > 0);
        }
    }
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
    /// All that was written.
    written: SortedSet<(Key, Version)>,
    holders: Holders,
    breaches: Vec<Breach>,
    /// Whether a node took a certificate for expired while it was still needed.
    pub has_expired_early: bool,
    /// What was written last, by its version.
    pub latest: Option<(Key, Version)>,
    /// Whether that was a value, and no certificate.
    is_latest_a_value: bool,
    /// The nodes that are up.
    pub up: SortedSet<NodeId>,
    /// Those of them that have the latest.
    pub know: SortedSet<NodeId>,
    /// Those of them that still spread it as a rumor.
    pub spread: SortedSet<NodeId>,
    pub repair: Option<Repair>,
}

impl Story {
    /// Takes a step in.
    pub fn take_in(&mut self, seen: &Transition<'_, Epidemic>) {
        let Some((node, disk)) = seen.actor().and_then(|node| Some((node, seen.disk(node)?)))
        else {
            return;
        };
        let choice = seen.step().choice;
        if let (Choice::Wipe(_), Some(had)) = (choice, self.had.get_mut(&node)) {
            // A value that is lost with the disk was not deleted. What was deleted must stay so.
            had.retain(|_, had| had.is_gone || !had.is_value);
            had.iter_mut().for_each(|(_, had)| had.is_gone = true);
        }
        self.has_expired_early |= self.drops_too_soon(node, disk, seen);
        // Only a client makes a new version, and the first of all is on a disk at the start.
        let writes =
            matches!(choice, Choice::Command { .. } | Choice::Restart(_) | Choice::Wipe(_));
        self.compare(node, disk, seen.memory(node).is_some(), writes);
        let newest = disk.database.iter().max_by_key(|(_, kept)| kept.entry.version);
        let newest = newest.map(|(key, kept)| (*key, kept.entry.version));
        if let Some((key, version)) = newest
            && self.latest.is_none_or(|(_, latest)| version > latest)
        {
            self.latest = Some((key, version));
            self.repair = None;
            self.is_latest_a_value =
                disk.database.get(&key).is_some_and(|kept| kept.entry.value.is_some());
            seen.ids().for_each(|id| self.count(id, seen.disk(id), seen.memory(id)));
        } else {
            self.count(node, Some(disk), seen.memory(node));
        }
        if self.begins_round(choice) {
            self.repair = repair::in_next_round(self, seen.params());
        }
    }

    /// Rounds are counted by the timer of the first node that is up.
    pub fn begins_round(&self, choice: &Choice) -> bool {
        matches!(choice, Choice::Fire(timer) if self.up.first() == Some(&timer.node))
    }

    /// Whether the node has just forgotten or refused a certificate that is still needed.
    fn drops_too_soon(&self, node: NodeId, disk: &Stable, seen: &Transition<'_, Epidemic>) -> bool {
        let held = self.had.get(&node).into_iter().flatten();
        let forgotten = held
            .filter(|(key, had)| !had.is_value && !had.is_gone && !disk.database.contains_key(key));
        let received = seen.delivered().map_or(&[][..], |(_, message)| entries(message));
        let refused = received
            .iter()
            .filter(|(_, entry)| is_expired(entry, seen.world().clock_us(node), seen.params()));
        let mut dropped = forgotten
            .map(|(key, had)| (*key, had.version))
            .chain(refused.map(|(key, entry)| (*key, entry.version)));
        dropped.any(|(key, version)| !is_spent(seen, key, version))
    }

    /// Compares what a node has with what it had. If `writes`, what is new there is newly written.
    fn compare(&mut self, node: NodeId, disk: &Stable, is_up: bool, writes: bool) {
        let Story { had, written, holders, breaches, .. } = self;
        let had = had.get_or_insert_with(node, SortedMap::new);
        let mut breach = |invariant, key| {
            let breach = Breach { invariant, node, key };
            if !breaches.contains(&breach) {
                breaches.push(breach);
            }
        };
        for (key, kept) in &disk.database {
            let (version, is_value) = (kept.entry.version, kept.entry.value.is_some());
            let now = Had { version, is_value, is_gone: false, is_counted: is_value && is_up };
            let before = had.insert(*key, now);
            if before == Some(now) {
                continue;
            }
            if writes && before.is_none_or(|before| before.is_gone || before.version != version) {
                written.insert((*key, version));
            }
            if !written.contains(&(*key, version)) {
                breach(ONLY_WRITTEN, *key);
            }
            if now.is_counted {
                *holders.get_or_insert_with((*key, version), || 0) += 1;
            }
            let Some(mut before) = before else { continue };
            before.uncount(*key, holders);
            let is_back = before.is_gone && version <= before.version;
            if is_back && is_value {
                breach(DELETED_STAYS, *key);
            } else if !is_back && version < before.version {
                breach(NEWER_STAYS, *key);
            }
        }
        for (key, had) in had.iter_mut().filter(|(key, _)| !disk.database.contains_key(key)) {
            had.is_gone = true;
            had.uncount(*key, holders);
        }
    }

    /// Whether all nodes that are up hold the same values.
    pub fn is_settled(&self) -> bool {
        self.holders.values().all(|count| *count == self.up.len())
    }

    /// Whether the nodes that are up lack the latest news, and no message brings it. They agree with
    /// each other then, so they count as [settled](Self::is_settled).
    pub fn is_news_gone(&self, cluster: &Cluster<'_, Epidemic>) -> bool {
        let Some((key, version)) = self.latest.filter(|_| self.know.is_empty()) else {
            return false;
        };
        // A certificate may be forgotten once no copy is left to delete.
        let is_needed = self.is_latest_a_value || self.holders.keys().any(|(held, _)| *held == key);
        let mut carried = cluster.messages().flat_map(|(_, message)| entries(message));
        is_needed && !carried.any(|(other, entry)| (*other, entry.version) == (key, version))
    }

    /// The running nodes on those sides of a partition where nobody has the latest news.
    pub fn stranded(&self, world: &World) -> Vec<NodeId> {
        if world.groups().is_empty() || self.know.is_empty() {
            return Vec::new();
        }
        let side = |node: &NodeId| world.groups().get(node.index()).copied();
        let informed: SortedSet<_> = self.know.iter().map(side).collect();
        self.up.iter().copied().filter(|node| !informed.contains(&side(node))).collect()
    }

    /// Why nodes that have stopped keep the latest news from some node that is up.
    pub(super) fn why_held_up(&self, world: &World) -> Option<&'static str> {
        let nodes = world.nodes();
        let is_running = |node: &NodeId| world.status(*node) == Status::Up;
        let mut reached: SortedSet<NodeId> = self.know.iter().copied().filter(is_running).collect();
        if reached.is_empty() || self.know.len() == self.up.len() {
            return None;
        }
        if self.up.iter().any(|node| !is_running(node) && !self.know.contains(node)) {
            return Some("a paused node can't hear the news");
        }
        let topology = topology(world.params());
        if topology == Topology::Everyone || running(world, 0..nodes).count() == usize::from(nodes)
        {
            return None;
        }

        let mut tellers: Vec<NodeId> = reached.iter().copied().collect();
        while let Some(node) = tellers.pop() {
            for nth in 0..topology.partners(nodes, node) {
                let partner = topology.partner(nodes, node, nth);
                if is_running(&partner) && reached.insert(partner) {
                    tellers.push(partner);
                }
            }
        }
        let is_out_of_reach = running(world, 0..nodes).any(|node| !reached.contains(&node));
        is_out_of_reach.then_some("the news can't get past a node that has stopped")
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

    /// The node at which a deleted key came back, and the key.
    pub fn revived(&self) -> Option<(NodeId, Key)> {
        let breach = self.breaches.iter().find(|breach| breach.invariant == DELETED_STAYS)?;
        Some((breach.node, breach.key))
    }
    /// Whether a node had a tombstone, and has dropped it.
    pub fn has_dropped_tombstone(&self, node: NodeId) -> bool {
        self.had.get(&node).is_some_and(|had| had.values().any(|had| had.is_gone && !had.is_value))
    }
    /// Whether a client wrote this version. If not, it is the work of a flipped bit.
    pub fn was_written(&self, key: Key, version: Version) -> bool {
        self.written.contains(&(key, version))
    }
    /// Whether that promise was ever broken, and where.
    pub fn kept(&self, invariant: &str) -> Result<(), Broken> {
        let breach = self.breaches.iter().find(|breach| breach.invariant == invariant);
        let Some(Breach { node, key, .. }) = breach else { return Ok(()) };
        let says = match invariant {
            NEWER_STAYS => format!("Node {node} replaced {key} by an older version."),
            DELETED_STAYS => format!("{key} was deleted, and an old copy is back at node {node}."),
            _ => format!("Node {node} has a version of {key} that nobody wrote."),
        };
        Err(Broken { nodes: vec![*node], says })
    }
}

fn entries(message: &Message) -> &[(Key, Entry)] {
    match message {
        Message::Push { parcel, .. } | Message::Answer(parcel) if parcel.is_intact() => {
            &parcel.entries
        }
        _ => &[],
    }
}

/// Whether no value older than a certificate is on a disk or in flight, and no node could still write
/// one.
fn is_spent(cluster: &Cluster<'_, Epidemic>, key: Key, certificate: Version) -> bool {
    let is_old = |entry: &Entry| entry.value.is_some() && entry.version < certificate;
    let mut disks = cluster.ids().filter_map(|node| cluster.disk(node));
    let flights = cluster.world().in_flight_unordered();
    let messages = flights.filter_map(|flight| flight.payload.downcast_ref());
    disks.all(|disk| {
        disk.highest >= certificate.number
            && !disk.database.get(&key).is_some_and(|kept| is_old(&kept.entry))
    }) && !messages.flat_map(entries).any(|(other, entry)| *other == key && is_old(entry))
}
