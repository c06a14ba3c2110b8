//! What gossip takes for granted, and by when all nodes hold the same.

use super::Epidemic;
use super::params::{BACKUP_ROUNDS, DELETED_STAYS, INTERVAL, spreads_rumors, topology};
use super::story::Story;
use super::topology::Topology;
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Liveness, Params};

const CONVERGES: &str = "nodes-converge";

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::custom(
        [
            "certificates-last",
            "No tombstone expires, by any node's clock, before it has replaced every old copy.",
            "a tombstone expired too soon",
        ],
        "Demers et al. 1987, section 2; Cassandra's gc_grace_seconds",
        |world, _| world.ghost::<Epidemic>().is_none_or(|story| !story.has_expired_early),
    )
    .only(&[DELETED_STAYS, CONVERGES]),
    Assumption::durable_disks("Demers et al. 1987, section 2: nodes hold on to death certificates")
        .only(&[DELETED_STAYS]),
    Assumption::fixed(
        [
            "fixed-rounds",
            "The length of a round stays the same.",
            "the length of a round changed, but running timers did not",
        ],
        FIXED_SETTING,
        &[INTERVAL.index()],
    )
    .only(&[CONVERGES]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    CONVERGES,
    "All nodes that are up come to hold the same values, unless luck is very bad.",
    within_us,
    |world| world.ghost::<Epidemic>().is_none_or(Story::is_settled),
)
.moves_with(&["news-heard"])
.despite_down(|params, nodes| if topology(params) == Topology::Everyone { nodes / 3 } else { 0 })
.stuck_when(|world| {
    let params = world.params();
    (spreads_rumors(params) && params.count(BACKUP_ROUNDS) == 0)
        .then_some("nothing backs up a rumor that misses a node")
})
.behind_when(|world| {
    let stranded = world.ghost::<Epidemic>()?.stranded(world);
    (!stranded.is_empty()).then_some("the news can't cross the cut")
})];

/// News takes a few rounds for each node of a ring, and waits for a bridge to be picked.
fn within_us(params: &Params, nodes: u16) -> u64 {
    let rounds =
        if topology(params) == Topology::Everyone { 50 } else { 50 + 10 * u64::from(nodes) };
    let apart = if spreads_rumors(params) { params.count(BACKUP_ROUNDS).max(1) } else { 1 };
    rounds * u64::from(apart) * params.us(INTERVAL)
}
