//! What captions and goals may refer to.

use super::ghost::{disks, membership};
use crate::consistent_hashing::placement::circle::capacity;
use crate::consistent_hashing::placement::{Method, theory};
use crate::consistent_hashing::sharding::Store;
use crate::consistent_hashing::sharding::message::Message;
use crate::consistent_hashing::sharding::state::{Disk, Stable, View};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Bindings, Choice, Fact, NodeId, Observation};
use std::cmp::Reverse;

/// A leaving node's keys fall to a single other node if that one gets this share of them.
const NEARLY_ALL_PERCENT: usize = 80;
/// Who takes over is only told of a node that had this many keys.
const KEYS_TELLING: usize = 5;
/// A node is overfull if it holds this share of the average.
const OVERFULL_PERCENT: u64 = 150;

type Seen<'a> = Observation<'a, Store>;

pub const FACTS: &[Fact<Store>] = &[
    Fact::milestone("node-joins", "Node {node} becomes a member, in view {version}.", |seen| {
        let view = new_view(seen)?;
        Some(Bindings::node(view.joined()?).with("version", view.version))
    }),
    Fact::detail(
        "heavy-node-joins",
        "Node {node} becomes a member with weight {weight}.",
        |seen| {
            let view = new_view(seen)?;
            let mut members = view.now.members().iter();
            let member = members.find(|member| !view.was.has(member.node) && member.weight > 1)?;
            Some(Bindings::node(member.node).with("weight", member.weight))
        },
    ),
    Fact::milestone(
        "node-leaves",
        "Node {node} is no longer a member, from view {version} on.",
        |seen| {
            let view = new_view(seen)?;
            Some(Bindings::node(view.left()?).with("version", view.version))
        },
    ),
    Fact::detail("key-arrived", "Key {key} arrives at node {node}, from node {other}.", |seen| {
        let (id, Message::HandOff { records, .. }) = seen.delivered()? else { return None };
        let Stable::Disk(before) = &seen.acted()?.before.stable else { return None };
        let (key, _) = records.first()?;
        let is_new =
            !before.records.contains_key(key) && seen.ghost().arrived.contains(&(id.to, *key));
        is_new.then(|| about(id.to, id.from).with("key", key))
    }),
    Fact::milestone("move-finished", "The move is over; {moved} of {keys} keys moved.", |seen| {
        finished(seen).map(counts)
    }),
    Fact::detail(
        "most-keys-moved",
        "The move is over; at least half of the keys moved: {moved}.",
        |seen| finished(seen).filter(|(moved, keys)| 2 * moved >= *keys).map(counts),
    ),
    Fact::detail(
        "few-keys-moved",
        "The move is over; fewer than half of the keys moved: {moved}.",
        |seen| finished(seen).filter(|(moved, keys)| 2 * moved < *keys).map(counts),
    ),
    Fact::milestone(
        "key-fetched",
        "Node {node} is asked for key {key} before it has arrived, and fetches it from node {other}.",
        |seen| {
            // A retry fetches again what was fetched before.
            if matches!(seen.step().choice, Choice::Fire(_)) {
                return None;
            }
            seen.sent().find_map(|(id, message)| match message {
                Message::Fetch { key, .. } => Some(about(id.from, id.to).with("key", key)),
                _ => None,
            })
        },
    ),
    Fact::milestone("read-missed", "Node {node} says that there is no key {key}.", |seen| {
        seen.ghost().missed.map(|(node, key)| Bindings::node(node).with("key", key))
    }),
    Fact::milestone("key-lost", "Key {key} is no longer on any living node's disk.", |seen| {
        seen.ghost().lost(seen).map(|key| Bindings::default().with("key", key))
    }),
    Fact::milestone("crashed-in-mid-move", "Node {node} crashes while keys move.", |seen| {
        let node = seen.crashed()?;
        let membership = membership(seen)?;
        let is_change = membership.view.as_ref().is_some_and(|view| view.version > 1);
        (is_change && !membership.is_settled()).then(|| Bindings::node(node))
    }),
    Fact::milestone(
        "neighbour-takes-all",
        "Node {node} leaves. It owned {keys} keys, and node {other} now owns {taken} of them.",
        |seen| {
            let (leaver, heirs) = heirs(seen)?;
            let keys: usize = heirs.iter().map(|(keys, _)| keys).sum();
            let (taken, heir) = *heirs.first()?;
            let is_so = 100 * taken >= NEARLY_ALL_PERCENT * keys && seen.nodes() > 3;
            is_so.then(|| about(leaver, heir).with("taken", taken).with("keys", keys))
        },
    ),
    Fact::milestone(
        "many-take-over",
        "Node {node} leaves, and {count} others now own the keys that it owned.",
        |seen| {
            let (leaver, heirs) = heirs(seen)?;
            (heirs.len() > 2).then(|| Bindings::node(leaver).with("count", heirs.len()))
        },
    ),
    Fact::detail("overfull", "Node {node} holds {percent}% of the average.", |seen| {
        let membership = membership(seen).filter(|membership| membership.is_settled())?;
        let members = membership.view.as_ref()?.now.members().len() as u64;
        let held = |(node, disk): (NodeId, &Disk)| (disk.records.len() as u64, node);
        let (most, node) = disks(seen).map(held).max()?;
        let total: u64 = disks(seen).map(|(_, disk)| disk.records.len() as u64).sum();
        let percent = (100 * most * members).checked_div(total)?;
        (percent >= OVERFULL_PERCENT && !seen.ghost().acknowledged.is_empty())
            .then(|| Bindings::node(node).with("percent", percent))
    }),
    Fact::milestone("within-bound", "No node owns more than {bound} keys.", |seen| {
        finished(seen)?;
        let view = membership(seen)?.view.as_ref()?;
        let rules = view.now.rules();
        let bound = capacity(rules.epsilon_percent, rules.keys, view.now.members().len());
        let owned = theory::owned(&view.now, u16::try_from(rules.keys).unwrap_or(u16::MAX));
        let most = owned.into_iter().max()?;
        (rules.method == Method::Bounded && most <= bound)
            .then(|| Bindings::default().with("bound", bound))
    }),
    Fact::detail("copies-together", "All copies of key {key} are on node {node}.", |seen| {
        let now = &membership(seen)?.view.as_ref()?.now;
        if now.rules().distinct || now.rules().replicas < 2 || now.members().len() < 2 {
            return None;
        }
        let mut keys = seen.ghost().acknowledged.iter();
        let key = keys.find(|key| now.preference(**key).len() == 1)?;
        Some(Bindings::node(now.owner(*key)?).with("key", key))
    }),
    Fact::milestone(
        "repair-begins",
        "View {version} repairs what a failure left behind.",
        |seen| {
            let view = new_view(seen).filter(|view| view.is_repair())?;
            Some(Bindings::default().with("version", view.version))
        },
    ),
];

fn about(node: NodeId, other: NodeId) -> Bindings {
    Bindings::nodes([node, other]).with("node", node).with("other", other)
}

fn counts((moved, keys): (usize, usize)) -> Bindings {
    Bindings::default().with("moved", moved).with("keys", keys)
}

/// The view that this step made, if it made one.
fn new_view<'a>(seen: &Seen<'a>) -> Option<&'a View> {
    let Stable::Membership(before) = &seen.acted()?.before.stable else { return None };
    let view = membership(seen)?.view.as_deref()?;
    (before.view.as_ref()?.version < view.version).then_some(view)
}

/// Keys that moved and keys that there are, in the step after which all are in place.
fn finished(seen: &Seen<'_>) -> Option<(usize, usize)> {
    let (_, Message::Moved(version)) = seen.delivered()? else { return None };
    let Stable::Membership(before) = &seen.acted()?.before.stable else { return None };
    let is_new = *version > 1 && !before.is_settled() && membership(seen)?.is_settled();
    is_new.then(|| (seen.ghost().arrived.len(), seen.ghost().acknowledged.len()))
}

/// The node that leaves, and how many keys each other takes over from it: the most first.
fn heirs(seen: &Seen<'_>) -> Option<(NodeId, Vec<(usize, NodeId)>)> {
    let view = new_view(seen)?;
    let leaver = view.left()?;
    let mut heirs: Vec<(usize, NodeId)> = view.now.nodes().map(|node| (0, node)).collect();
    for key in seen.ghost().acknowledged.iter() {
        let owner = view.now.owner(*key).filter(|_| view.was.owner(*key) == Some(leaver));
        if let Some(heir) = heirs.iter_mut().find(|(_, node)| Some(*node) == owner) {
            heir.0 += 1;
        }
    }
    heirs.retain(|(keys, _)| *keys > 0);
    sort_by_key(&mut heirs, |heir| Reverse(*heir));
    (heirs.iter().map(|(keys, _)| keys).sum::<usize>() >= KEYS_TELLING).then_some((leaver, heirs))
}
