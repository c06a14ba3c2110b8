//! What replicas take for granted, and by when every update has reached all of them.

pub mod facts;
pub mod invariants;
pub mod past;

use super::Replicas;
use super::params::{ROUND, SPREAD, Way};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Liveness, NodeId, World};
use invariants::replicas;

const DELIVERY: &str = "eventual-delivery";

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks(
        "Shapiro et al. 2011, section 2; Almeida, Shoker and Baquero 2018, section 2",
    ),
    Assumption::fixed(
        [
            "one-way",
            "What is sent stays the same.",
            "what is sent changed, so earlier updates may be left behind",
        ],
        FIXED_SETTING,
        &[SPREAD.index()],
    )
    .only(&[DELIVERY]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    DELIVERY,
    "Every update reaches every replica.",
    // A round that was begun under another setting may last two seconds.
    |params, _| 4 * params.us(ROUND) + 3_000_000,
    |world| {
        let Some(past) = world.ghost::<Replicas>() else { return true };
        Way::in_use(world.params()).iter().all(|way| {
            let cluster = world.cluster();
            let mut all = replicas(&cluster, *way);
            let story = past.stories.get(way.index());
            story.is_none_or(|story| {
                all.all(|(_, replica)| {
                    story.is_all_in(&replica.seen) && story.shows_in(&replica.data)
                })
            })
        })
    },
)
.starved_when(|world| is_split(world).then_some("an update can't cross the partition"))];

/// Whether running replicas on different sides of a partition have seen different updates.
fn is_split(world: &World) -> bool {
    let cluster = world.cluster();
    let all: Vec<_> = replicas(&cluster, Way::shown(world.params())).collect();
    let side = |node: &NodeId| world.groups().get(node.index());
    all.iter().any(|(node, replica)| {
        all.iter().any(|(other, copy)| side(node) != side(other) && replica.seen != copy.seen)
    })
}
