//! What the stream promises: invariants, liveness, assumptions, and facts.

pub mod taken;

use super::params::{CHECKPOINT, EXACTLY_ONCE};
use super::{
    COORDINATOR, COUNTER, Checkpoint, Counter, Memory, Message, Part, SOURCES, State, Stream,
    TIMEOUT_US,
};
use crate::common::absence::present;
use engine::sim::{
    Assumption, Bindings, Broken, Fact, Invariant, Liveness, Observation, Status, World,
};

pub type Seen<'a> = Observation<'a, Stream>;

pub const INVARIANTS: &[Invariant<Stream>] = &[Invariant {
    name: EXACTLY_ONCE,
    sentence: "Each record counts exactly once in the state.",
    check: |_, taken| match taken.wrong() {
        Some((source, counted, next)) => Err(Broken {
            nodes: vec![COUNTER, source],
            says: format!("Node {source}'s first {next} records were counted as {counted}."),
        }),
        None => Ok(()),
    },
}];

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

pub const FACTS: &[Fact<Stream>] = &[
    Fact::detail(
        "first-barrier",
        "One barrier has reached node {node}, ahead of node {other}'s.",
        |seen| {
            let (before, after) = counters(seen)?;
            let is_first = !before.is_between() && after.is_between();
            let missing = (0..SOURCES.len()).find(|source| !after.is_ahead(*source))?;
            is_first.then(|| {
                Bindings::node(COUNTER)
                    .with("other", SOURCES.get(missing).copied().unwrap_or_default())
            })
        },
    ),
    Fact::detail(
        "state-recorded",
        "Node {node} records its state for checkpoint {number}. It held back {held} records, and stored {stored}.",
        |seen| {
            let (number, state) = recorded(seen)?;
            let (before, _) = counters(seen)?;
            Some(
                Bindings::node(COUNTER)
                    .with("number", number)
                    .with("held", before.held.iter().sum::<u32>())
                    .with("stored", state.under_way.iter().sum::<u32>()),
            )
        },
    ),
    Fact::milestone("checkpoint-complete", "Checkpoint {number} is complete.", |seen| {
        let acted = seen.acted()?;
        let Checkpoint { number, .. } = acted.after.stable.complete;
        (number > acted.before.stable.complete.number)
            .then(|| Bindings::node(acted.node).with("number", number))
    }),
    Fact::milestone("counter-crashed", "Node {node} crashes, and its counts are gone.", |seen| {
        (seen.crashed()? == COUNTER).then(|| Bindings::node(COUNTER))
    }),
    Fact::milestone(
        "state-restored",
        "Node {node} goes back to {counted} counted records.",
        |seen| {
            let (before, after) = counters(seen)?;
            (after.attempt > before.attempt)
                .then(|| Bindings::node(COUNTER).with("counted", after.counted.iter().sum::<u32>()))
        },
    ),
    Fact::detail(
        "checkpoint-after-crash",
        "Checkpoint {number} is complete, and after the rollback each record still counts once.",
        |seen| {
            let acted = seen.acted()?;
            let (before, after) = (&acted.before.stable, &acted.after.stable);
            let is_right = seen.ghost().wrong().is_none();
            let is_new = after.complete.number > before.complete.number;
            (is_new && is_right && after.attempt > 1)
                .then(|| Bindings::node(COUNTER).with("number", after.complete.number))
        },
    ),
    Fact::milestone("counted-twice", "{count} records of node {other} count twice.", |seen| {
        off_by(seen, |counted, next| counted.checked_sub(next))
    }),
    Fact::milestone(
        "records-lost",
        "{count} records of node {other} are lost: sent, and never counted.",
        |seen| off_by(seen, |counted, next| next.checked_sub(counted)),
    ),
];

pub fn counter(memory: Option<&Memory>) -> Option<&Counter> {
    if let Some(Memory::Counter(counter)) = memory { Some(counter) } else { None }
}

/// The counter before and after its step.
fn counters<'a>(seen: &Seen<'a>) -> Option<(&'a Counter, &'a Counter)> {
    let acted = seen.acted()?;
    Some((counter(acted.before.volatile.as_ref())?, counter(acted.after.volatile.as_ref())?))
}

/// The counter's part of a checkpoint that this step has sent.
fn recorded(seen: &Seen<'_>) -> Option<(u32, State)> {
    seen.sent().find_map(|(_, message)| match message {
        Message::Ack { number, part: Part::State(state) } => Some((*number, *state)),
        _ => None,
    })
}

fn off_by(seen: &Seen<'_>, by: fn(u32, u32) -> Option<u32>) -> Option<Bindings> {
    let (source, counted, next) = seen.ghost().wrong()?;
    let count = by(counted, next)?;
    Some(
        Bindings::nodes([COUNTER, source])
            .with("node", COUNTER)
            .with("other", source)
            .with("count", count),
    )
}
