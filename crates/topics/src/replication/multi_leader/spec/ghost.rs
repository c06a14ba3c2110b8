//! What clients changed, and which changes have reached which node. It ignores the nodes' version
//! vectors, and takes a stamp only as the name of a version.

use super::{replicas, words};
use crate::replication::multi_leader::basket::{Basket, Items, Stamp};
use crate::replication::multi_leader::params::Change;
use crate::replication::multi_leader::{Message, MultiLeader};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Choice, Cluster, Commands, NodeId, Transition};

type Changes = SortedSet<Stamp>;

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// Items that some client removed and nobody has added since.
    pub removed: Items,
    /// The items that each node shows. Removing any other there takes nothing out.
    shown: Vec<(NodeId, Items)>,
    /// For each version, what had reached its node by then, itself included.
    pasts: SortedMap<Stamp, Changes>,
    /// What has reached each node.
    reached: SortedMap<NodeId, Changes>,
    /// Versions that no later change was based on.
    standing: SortedSet<Basket>,
    /// A node that confirmed a change and made no version of it.
    ignored: Option<NodeId>,
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, MultiLeader>) {
        if let Some((id, Message(sent))) = seen.delivered() {
            let pasts = sent.versions.values().filter_map(|basket| self.pasts.get(&basket.stamp));
            for change in pasts.flat_map(Changes::iter) {
                self.reached.get_or_insert_with(id.to, Changes::new).insert(*change);
            }
        }
        match seen.step().choice {
            Choice::Wipe(node) => drop(self.reached.remove(node)),
            Choice::Command { node, call, .. } => {
                let Ok(change) = Change::parse(call) else { return };
                let mut held = seen.disk(*node).into_iter().flat_map(|disk| disk.versions.values());
                let new = held.find(|basket| !self.pasts.contains_key(&basket.stamp));
                self.change(*node, &change, new);
            }
            _ => {}
        }

        let shown =
            replicas(seen).map(|(node, replica)| (node, replica.shown(node, seen.params())));
        self.shown = shown.filter(|(_, items)| !items.is_empty()).collect();
    }

    /// A change is based on a version that has reached its node if it keeps all other items of it.
    fn change(&mut self, node: NodeId, change: &Change, new: Option<&Basket>) {
        let (Change::Add(item) | Change::Remove(item)) = change;
        let was_shown = self.shown.iter().any(|(at, items)| *at == node && items.contains(item));
        match change {
            Change::Add(_) => self.removed.remove(item),
            Change::Remove(_) => was_shown && self.removed.insert(item.clone()),
        };
        let Some(new) = new else {
            self.ignored = Some(node);
            return;
        };
        let reached = self.reached.get_or_insert_with(node, Changes::new);
        self.standing.retain(|old| {
            let is_kept = |other: &String| other == item || new.items.contains(other);
            !(reached.contains(&old.stamp) && old.items.iter().all(is_kept))
        });
        reached.insert(new.stamp);
        self.pasts.insert(new.stamp, reached.clone());
        self.standing.insert(new.clone());
    }

    /// Some node has each version that no later change was based on.
    pub fn kept(&self, cluster: &Cluster<'_, MultiLeader>) -> Result<(), Broken> {
        let held = || replicas(cluster).flat_map(|(_, replica)| replica.versions.values());
        let gone = self.standing.iter().find(|basket| held().all(|other| other != *basket));
        let Some(node) = self.ignored.or(gone.map(|basket| NodeId(basket.stamp.1))) else {
            return Ok(());
        };
        let says = format!(
            "Node {node} confirmed a change. No node has it now, and no later change was based on it."
        );
        Err(Broken { nodes: vec![node], says })
    }

    /// Nodes that the same changes have reached show the same.
    pub fn agree(&self, cluster: &Cluster<'_, MultiLeader>) -> Result<(), Broken> {
        for (one, replica) in replicas(cluster) {
            for (other, others) in replicas(cluster).skip(one.index() + 1) {
                if self.reached.get(&one) != self.reached.get(&other) {
                    continue;
                }
                let params = cluster.params();
                let (mine, theirs) = (replica.shown(one, params), others.shown(other, params));
                if mine != theirs {
                    let says = format!(
                        "Nodes {one} and {other} have heard of the same writes, but node {one} shows {} and node {other} shows {}.",
                        words(&mine),
                        words(&theirs)
                    );
                    return Err(Broken { nodes: vec![one, other], says });
                }
            }
        }
        Ok(())
    }
}
