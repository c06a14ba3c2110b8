//! What sagas assume, and their promise to end.

use super::message::Message;
use super::params::PATIENCE;
use super::{Phase, STARTER, Saga, StepState};
use crate::common::timing::{TIMEOUT_TOO_SHORT, TIMERS_FIT, latency_us};
use crate::distributed_transactions::atomic::promises::lacks_a_node;
use engine::sim::{Assumption, Liveness, World};

/// The allowed time covers a trip to the last bank and back with messages of up to this long.
const SLOW_US: u64 = 80_000;
const SPENT: &str = "the money that a compensation must take back is spent";

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Garcia-Molina and Salem 1987: steps and the saga's log are durable")
        .only(&[super::params::ALL_OR_NOTHING, PROGRESS.name]),
    TIMERS_FIT.only(&[PROGRESS.name]),
];

pub const PROGRESS: Liveness = Liveness::new(
    "sagas-end",
    "Every saga ends, done or undone.",
    |params, _| 6 * params.us(PATIENCE) + 2_000_000,
    |world| {
        let begun = world.cluster::<Saga>().disk(STARTER).map_or(0, |disk| disk.last.0);
        world.ghost::<Saga>().is_none_or(|past| past.ended.len() >= begun as usize)
    },
)
.moves_with(&["saga-done", "saga-undone"])
.holding_up_work()
.behind_when(|world| {
    if lacks_a_node(world) {
        return Some("a saga needs every node");
    }
    if cannot_undo(world) {
        return Some(SPENT);
    }
    has_lost_its_event(world).then_some("an event was lost, and nobody resends it")
})
.in_vain_when(&["saga-undone"], &["saga-done"], |world, tries| {
    let is_too_short = world.params().us(PATIENCE) <= tries.slowest_trip_us;
    (tries.count > 0 && is_too_short).then_some(TIMEOUT_TOO_SHORT)
})
.stuck_when(|world| {
    if is_spent(world) {
        return Some(SPENT);
    }
    (latency_us(world, 0) > SLOW_US).then_some("messages are slow, and steps run one at a time")
});

/// Whether the latest saga waits for an event that is neither in flight nor in an outbox.
fn has_lost_its_event(world: &World) -> bool {
    let cluster = world.cluster::<Saga>();
    let latest = cluster.disk(STARTER).and_then(|disk| disk.sagas.get(&disk.last));
    latest.is_some_and(|saga| saga.phase == Phase::Passed)
        && cluster.up().all(|(_, disk, _)| disk.outbox.is_empty())
        && cluster.messages().all(|(_, message)| matches!(message, Message::Ack(_)))
}

/// Whether a bank has less than an unfinished saga gave it.
fn is_spent(world: &World) -> bool {
    let is_open = |id| world.ghost::<Saga>().is_some_and(|past| !past.ended.contains_key(id));
    world.cluster::<Saga>().up().any(|(_, disk, _)| {
        let mut done = disk.steps.iter().filter(|(_, step)| step.state == StepState::Done);
        done.any(|(id, step)| step.net > disk.balance && is_open(id))
    })
}

/// Whether a bank is being told to undo a step, and lacks the money for it.
fn cannot_undo(world: &World) -> bool {
    let cluster = world.cluster::<Saga>();
    let lacks_money = |bank, saga| {
        cluster.disk(bank).is_some_and(|disk| {
            let step = disk.steps.get(saga);
            step.is_some_and(|step| step.state == StepState::Done && step.net > disk.balance)
        })
    };
    cluster.up().any(|(_, disk, _)| {
        let is_ordered = disk.sagas.iter().any(|(saga, progress)| {
            matches!(progress.phase, Phase::Back(bank) if lacks_money(bank, saga))
        });
        let is_passed_back = disk.outbox.iter().any(|(saga, (bank, event))| {
            matches!(event, Message::Back(_)) && lacks_money(*bank, saga)
        });
        is_ordered || is_passed_back
    })
}
