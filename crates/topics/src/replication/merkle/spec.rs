//! What anti-entropy with a tree promises: invariants, liveness, assumptions, and facts.

use super::params::{self, COMPARE, KEPT, TREE, Write};
use super::{Copy, Merkle, Message};
use crate::common::absence::absent;
use crate::common::sources::FIXED_SETTING;
use crate::replication::spec::{slower_than, steady};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Step,
    Transition, World,
};

const CONVERGE: &str = "copies-converge";
/// The time for one comparison, which takes up to 13 messages, one after the other.
const DESCENT_US: u64 = 1_300_000;

pub const INVARIANTS: &[Invariant<Merkle>] = &[Invariant {
    name: KEPT,
    sentence: "Some node always has the newest version of each key that was written.",
    check: kept,
}];

/// The latest version of each key that was ever written.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Latest(pub SortedMap<u32, u64>);

impl Latest {
    pub fn observe(&mut self, seen: &Transition<'_, Merkle>) {
        if let Some(disk) = seen.started().and_then(|node| seen.disk(node)) {
            // The run opens with writes that only node 0 has.
            for key in (0..disk.versions.len()).filter(|key| disk.versions.get(*key) > 1) {
                self.note(key, disk);
            }
        }

        let engine::sim::Choice::Command { node, call, .. } = seen.step().choice else { return };
        let Some(disk) = seen.disk(*node) else { return };
        let Some(Write(key)) = params::written(call) else { return };
        self.note(key % disk.versions.len().max(1), disk);
    }

    pub fn note(&mut self, key: u32, disk: &Copy) {
        let latest = self.0.get_or_insert_with(key, || 0);
        *latest = (*latest).max(disk.versions.get(key));
    }
}

pub fn copies<'a>(cluster: &Cluster<'a, Merkle>) -> impl Iterator<Item = (NodeId, &'a Copy)> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |node| Some((node, cluster.disk(node)?)))
}

fn kept(cluster: &Cluster<'_, Merkle>, latest: &Latest) -> Result<(), Broken> {
    for (key, version) in &latest.0 {
        if copies(cluster).all(|(_, copy)| copy.versions.get(*key) < *version) {
            let says =
                format!("Version {version} of key {key} is gone: every node has an older one.");
            return Err(Broken { nodes: cluster.ids().collect(), says });
        }
    }
    Ok(())
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("DeCandia et al. 2007, section 4.7: repair copies from a replica")
        .only(&["newest-kept"]),
    Assumption::custom(
        [
            "same-keys",
            "All copies have the same number of keys.",
            "the number of keys changed, and a wiped node started with the new one",
        ],
        FIXED_SETTING,
        have_the_same_keys,
    )
    .only(&[CONVERGE]),
    steady(&[COMPARE.index()]).only(&[CONVERGE]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    CONVERGE,
    "All copies become the same.",
    |params, nodes| u64::from(nodes) * (2 * params.us(COMPARE) + DESCENT_US),
    are_same,
)
.moves_with(&["key-repaired"])
.over_when(are_same)
.stuck_when(|world| slower_than(world, DESCENT_US / 13))
.starved_when(why_behind)];

fn are_same(world: &World) -> bool {
    let cluster = world.cluster::<Merkle>();
    cluster.ids().skip(1).all(|node| cluster.disk(node) == cluster.disk(NodeId(0)))
}

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Merkle>();
    let is_held_up = |node: NodeId| {
        let next = NodeId((node.0 + 1) % world.nodes());
        absent(world, node, [node, next]).is_some() && cluster.disk(node) != cluster.disk(next)
    };
    cluster.ids().any(is_held_up).then_some("two copies differ, and can't be compared")
}

fn have_the_same_keys(world: &World, step: &Step<'_>) -> bool {
    let Choice::Wipe(wiped) = *step.choice else { return true };
    let cluster = world.cluster::<Merkle>();
    let keys = |node| cluster.disk(node).map(|copy| copy.versions.len());
    cluster.ids().all(|other| keys(other) == keys(wiped))
}

pub const FACTS: &[Fact<Merkle>] = &[
    Fact::detail(
        "comparison-begun",
        "Node {node} compares its copy with node {other}'s.",
        |seen| {
            let node = seen.actor()?;
            let is_root = |message: &Message| match message {
                Message::Hashes(hashes) => hashes.first().is_some_and(|(place, _)| *place == 1),
                Message::Keys(keys) => !seen.params().on(TREE) && keys.len() > 1,
            };
            let (id, _) = seen.sent().find(|(_, message)| is_root(message))?;
            Some(Bindings::nodes([node, id.to]).with("node", node).with("other", id.to))
        },
    ),
    Fact::milestone(
        "key-repaired",
        "Node {node} had an old version of key {key}, and has the new one now.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let (_, Message::Keys(keys)) = seen.delivered()? else { return None };
            let is_new =
                |key: &u32| after.stable.versions.get(*key) > before.stable.versions.get(*key);
            let key = keys.iter().map(|(key, _)| *key).find(is_new)?;
            Some(Bindings::node(node).with("key", key))
        },
    ),
    Fact::milestone(
        "fifty-hashes",
        "{hashes} hashes were sent, and the copies still differ.",
        |seen| {
            let (_, first) = copies(seen).next()?;
            let (hashes, _) = sent(seen);
            let differ = copies(seen).any(|(_, copy)| copy != first);
            (hashes > 50 && differ).then(|| Bindings::nodes(seen.ids()).with("hashes", hashes))
        },
    ),
    Fact::milestone(
        "copies-agree",
        "All copies are the same. Hashes sent: {hashes}. Keys sent: {keys}.",
        |seen| {
            let (_, first) = copies(seen).next()?;
            let is_same = copies(seen).all(|(_, copy)| copy == first);
            let (hashes, keys) = sent(seen);
            let is_news =
                seen.acted().is_some_and(|acted| acted.before.stable != acted.after.stable);
            (is_same && is_news)
                .then(|| Bindings::nodes(seen.ids()).with("hashes", hashes).with("keys", keys))
        },
    ),
];

/// Sent so far by all nodes that are up: hashes and keys.
pub(super) fn sent(cluster: &Cluster<'_, Merkle>) -> (u32, u32) {
    cluster
        .up()
        .fold((0, 0), |(hashes, keys), (_, _, sent)| (hashes + sent.hashes, keys + sent.keys))
}
