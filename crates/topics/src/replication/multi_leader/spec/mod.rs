//! What replication with several leaders promises: invariants, liveness, assumptions, and facts.

pub mod ghost;

use super::basket::Items;
use super::params::{CONVERGE, HANDLER, KEPT, REPEAT, VECTORS};
use super::{Message, MultiLeader, Replica};
use crate::common::versions::at_most;
use crate::replication::spec::steady;
use engine::sim::{
    Acted, Assumption, Bindings, Cluster, Fact, Invariant, Liveness, NodeId, capital, list,
};

const DYNAMO: &str = "DeCandia et al. 2007, section 4.4: merging carts loses no added item";
const SPREAD: &str = "changes-spread";

pub const INVARIANTS: &[Invariant<MultiLeader>] = &[
    Invariant {
        name: KEPT,
        sentence: "A write disappears only once a write that has seen it takes its place.",
        check: |cluster, ghost| ghost.kept(cluster),
    },
    Invariant {
        name: CONVERGE,
        sentence: "Nodes that have heard of the same writes show the same basket.",
        check: |cluster, ghost| ghost.agree(cluster),
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["union", "A client is shown the union of all versions.", "the merge may hide items"],
        DYNAMO,
        |params, _| params.choice(HANDLER) == 0,
    )
    .only(&[KEPT]),
    Assumption::durable_disks("Riak: a server that forgets its counter needs a new ID"),
    steady(&[REPEAT.index()]).only(&[SPREAD]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(
        SPREAD,
        "All nodes come to hold the same versions.",
        |params, _| 2 * params.us(REPEAT) + 1_000_000,
        |world| {
            let mut all = replicas(&world.cluster::<MultiLeader>());
            all.next()
                .is_none_or(|(_, first)| all.all(|(_, other)| other.versions == first.versions))
        },
    ),
    Liveness::answers(|_, _| 1_000_000).despite_down(|_, nodes| nodes - 1),
];

pub fn replicas<'a>(
    cluster: &Cluster<'a, MultiLeader>,
) -> impl Iterator<Item = (NodeId, &'a Replica)> + use<'a> {
    let cluster = *cluster;
    cluster.ids().filter_map(move |node| Some((node, cluster.disk(node)?)))
}

pub const FACTS: &[Fact<MultiLeader>] = &[
    Fact::milestone(
        "conflict",
        "Node {node} has {count} versions, and none has seen another: {versions}.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let all = after.stable.versions.all();
            let is_new = all.len() > 1 && before.stable.versions.all().len() < all.len();
            let mut others = replicas(seen).filter(|(other, _)| *other != node);
            let is_first = others.all(|(_, other)| other.versions.all().len() < 2);
            (is_new && is_first).then(|| {
                let versions = all.iter().map(|(basket, _)| words(&basket.items));
                Bindings::node(node).with("count", all.len()).with("versions", list(versions, ""))
            })
        },
    ),
    Fact::milestone(
        "write-discarded",
        "Node {node} discards {items}: its timestamp is lower.",
        |seen| {
            if seen.params().on(VECTORS) {
                return None;
            }
            let Acted { node, before, after } = seen.acted()?;
            let (_, Message(other)) = seen.delivered()?;
            if before.stable.heard == after.stable.heard {
                return None;
            }
            let has_seen = after.stable.versions.seen();
            let both = before.stable.versions.all().iter().chain(other.versions.all());
            let (lost, _) = both.into_iter().find(|(_, seen)| !at_most(seen, &has_seen))?;
            Some(Bindings::node(node).with("items", words(&lost.items)))
        },
    ),
    Fact::milestone(
        "own-write-ignored",
        "A client's change at node {node} has no effect: the basket there has a later timestamp.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let is_write = seen.delivered().is_none() && before.stable.heard != after.stable.heard;
            (is_write && before.stable.versions == after.stable.versions)
                .then(|| Bindings::node(node))
        },
    ),
    Fact::milestone(
        "item-returned",
        "{item} is back in the basket of node {node}, though it was removed.",
        |seen| {
            seen.delivered()?;
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) =
                (before.stable.shown(node, seen.params()), after.stable.shown(node, seen.params()));
            let item = seen
                .ghost()
                .removed
                .iter()
                .find(|item| is.contains(*item) && !was.contains(*item))?;
            Some(Bindings::node(node).with("item", capital(item)))
        },
    ),
    Fact::milestone(
        "item-lost",
        "{item} is gone from the basket of node {node}, and nobody removed it.",
        |seen| {
            seen.delivered()?;
            let Acted { node, before, after } = seen.acted()?;
            let (was, is) =
                (before.stable.shown(node, seen.params()), after.stable.shown(node, seen.params()));
            let item = was
                .iter()
                .find(|item| !is.contains(*item) && !seen.ghost().removed.contains(*item))?;
            Some(Bindings::node(node).with("item", capital(item)))
        },
    ),
    Fact::milestone(
        "conflict-resolved",
        "One change replaces all versions at node {node}: {items}.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let is_over =
                before.stable.versions.all().len() > 1 && after.stable.versions.all().len() == 1;
            is_over.then(|| {
                Bindings::node(node).with("items", words(&after.stable.shown(node, seen.params())))
            })
        },
    ),
    Fact::detail("all-agree", "All nodes have heard of every write, and show {items}.", |seen| {
        let (first, replica) = replicas(seen).next()?;
        let has_heard_all = replicas(seen).all(|(_, other)| other.heard == replica.heard);
        let was_written = replica.heard.iter().any(|count| *count > 0);
        let shown = (has_heard_all && was_written).then(|| replica.shown(first, seen.params()))?;
        let is_same = replicas(seen).all(|(node, other)| other.shown(node, seen.params()) == shown);
        is_same.then(|| Bindings::nodes(seen.ids()).with("items", words(&shown)))
    }),
];

/// "{eggs, milk}".
pub fn words(items: &Items) -> String {
    format!("{{{}}}", list(items.iter(), ""))
}
