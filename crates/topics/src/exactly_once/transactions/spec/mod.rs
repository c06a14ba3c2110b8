//! What transactions on a log promise: liveness and assumptions.

pub mod facts;
pub mod invariants;

use super::params::{BATCH, READ_COMMITTED, SESSION, TRANSFERS, WORK};
use super::{BROKER, Item, Transactions};
use crate::common::reach::can_ask;
use crate::common::sources::FIXED_SETTING;
use crate::exactly_once::spec::Pace;
use engine::sim::{Assumption, Choice, Liveness, Observation, Status, Transition, World};

const PROGRESS: &str = "transfers-seen";
/// Allows for the longest session timeout of two workers, and as much work after them.
const WITHIN_US: u64 = 35_000_000;

pub type Seen<'a> = Observation<'a, Transactions>;

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("KIP-98: the log is persistent and replicated")
        .except(|_, node| node != BROKER),
    Assumption::fixed(
        [
            "fixed-input",
            "The number of transfers stays the same.",
            "the input changed, and a job that has ended doesn't start again",
        ],
        FIXED_SETTING,
        &[TRANSFERS.index()],
    )
    .only(&[PROGRESS]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    PROGRESS,
    "While transfers are left, readers get to see another.",
    |_, _| WITHIN_US,
    |world| {
        let has_moved = world.ghost::<Transactions>().is_some_and(|pace| pace.has_moved);
        (is_finished(world) || has_moved) && !is_blocked(world)
    },
)
.holding_up_work()
.despite_down(|_, _| 1)
.succeeds_with(&["committed"])
.starved_when(|world| is_blocked(world).then_some("an abandoned transaction holds readers up"))
.behind_when(|world| {
    if is_finished(world) {
        return None;
    }
    why_no_commit(world)
})
.stuck_when(|world| {
    if is_blocked(world) {
        return Some("an abandoned transaction holds readers up until it times out");
    }
    why_no_commit(world)
})];

fn why_no_commit(world: &World) -> Option<&'static str> {
    if world.status(BROKER) == Status::Down {
        return Some("the broker is down");
    }
    if !has_worker(world) {
        return Some("no worker is in touch with the broker");
    }

    let (params, pace) = (world.params(), world.ghost::<Transactions>()?);
    let offset = world.cluster::<Transactions>().disk(BROKER)?.offset;
    let batch = params.count(BATCH).min(params.count(TRANSFERS).saturating_sub(offset));
    let silent_us = params.us(WORK) * u64::from(batch) + 2 * pace.slowest_us;
    (silent_us >= params.us(SESSION)).then_some("sessions time out before a worker can write")
}

/// Whether every transfer counts as read.
pub fn is_finished(world: &World) -> bool {
    let broker = world.cluster::<Transactions>().disk(BROKER);
    broker.is_none_or(|broker| broker.offset >= world.params().count(TRANSFERS))
}

/// Whether the broker runs, and can exchange messages with a running worker.
pub fn has_worker(world: &World) -> bool {
    can_ask(world, 0..1, &(1..world.nodes()), 1)
}

pub fn is_blocked(world: &World) -> bool {
    let broker = world.cluster::<Transactions>().disk(BROKER);
    world.params().on(READ_COMMITTED)
        && broker.is_some_and(|broker| broker.topic.contains(&Item::Abandoned))
}

/// Takes a step in.
pub fn observe(pace: &mut Pace, seen: &Transition<'_, Transactions>) {
    pace.note(seen.disk(BROKER).map_or(0, |broker| broker.offset as usize));
    if matches!(seen.step().choice, Choice::Resume(_)) {
        pace.resumed_us = seen.time_us();
    }

    // An older message may have waited at the paused node, which is no delay of the network.
    let flight = seen.step().message.filter(|flight| flight.sent_us >= pace.resumed_us);
    let took_us = flight.map_or(0, |flight| seen.time_us() - flight.sent_us);
    // A slower one is a fault, and says nothing of the usual delay.
    if took_us <= WITHIN_US / 10 {
        pace.slowest_us = pace.slowest_us.max(took_us);
    }
}

/// "3 to 5", "3", "none"
pub fn span(first: u32, last: u32) -> String {
    match last - first {
        0 => "none".to_owned(),
        1 => last.to_string(),
        _ => format!("{} to {last}", first + 1),
    }
}
