//! What the stream assumes, and when a checkpoint must be complete.

use super::params::CHECKPOINT;
use super::{COORDINATOR, COUNTER, Memory, Stream, TIMEOUT_US};
use crate::common::absence::present;
use engine::sim::{Assumption, Liveness, Status, World};

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Flink's documentation, Checkpointing: Prerequisites")];

/// A recovery may fail unnoticed, so it can take two checkpoints and a timeout to get one through.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "checkpoints-complete",
    "Another checkpoint becomes complete.",
    |params, _| 3 * params.us(CHECKPOINT) + 2 * TIMEOUT_US,
    |world| is_saved(world) || has_older_timer(world),
)
.holding_up_work()
.behind_when(why_behind)];

fn why_behind(world: &World) -> Option<&'static str> {
    if !is_connected(world) {
        return Some("a checkpoint needs every node");
    }

    let cluster = world.cluster::<Stream>();
    let Memory::Coordinator(coordinator) = cluster.memory(COORDINATOR)? else { return None };
    coordinator.is_restoring.then_some("the job is going back to its last checkpoint")
}

/// Whether all nodes run, and every link that a checkpoint uses is whole.
pub fn is_connected(world: &World) -> bool {
    let all = 0..world.nodes();
    [COUNTER, COORDINATOR].into_iter().all(|hub| present(world, hub, all.clone()) == world.nodes())
}

fn is_saved(world: &World) -> bool {
    let cluster = world.cluster::<Stream>();
    let Some(Memory::Coordinator(coordinator)) = cluster.memory(COORDINATOR) else { return false };
    // A paused coordinator begins no checkpoint.
    world.status(COORDINATOR) == Status::Up
        && !coordinator.is_restoring
        && cluster.disk(COORDINATOR).is_some_and(|disk| disk.complete.number == disk.number)
}

/// Whether the coordinator still waits out an interval that has been shortened since.
fn has_older_timer(world: &World) -> bool {
    let most_us = world.params().us(CHECKPOINT).max(TIMEOUT_US);
    let mut timers = world.slot(COORDINATOR).into_iter().flat_map(|slot| slot.timers());
    timers.any(|timer| timer.between_us.1 > most_us)
}
