//! What the comparison of copies assumes, and how soon it makes them equal.

use super::Merkle;
use super::params::COMPARE;
use crate::common::absence::absent;
use crate::common::sources::FIXED_SETTING;
use crate::replication::pace::{slower_than, steady};
use engine::sim::{Assumption, Choice, Liveness, NodeId, Step, World};

const CONVERGE: &str = "copies-converge";
/// The time for one comparison, which takes up to 13 messages, one after the other.
const DESCENT_US: u64 = 1_300_000;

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
.behind_when(why_behind)];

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
