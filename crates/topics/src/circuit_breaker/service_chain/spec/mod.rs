//! What a chain of services promises: invariants, liveness, and facts.

pub mod audit;

use super::meter::{Health, SECONDS, UP_PERCENT};
use super::params::{LAST_PERCENT, REQUESTS_PER_S};
use super::{Chain, Stable, USERS, Volatile};
use crate::circuit_breaker::breaker::{State, changed};
use engine::sim::{
    Bindings, Cluster, Fact, Invariant, Liveness, NodeId, Observation, Status, World,
};

/// A queue that has grown long.
const LONG_QUEUE: usize = 100;
/// An outage that has become permanent, in seconds.
const LONG_OUTAGE_S: i64 = 30;
/// Longer than any caller waits that gives up after its timeout, in microseconds.
const TOO_LONG_US: i64 = 10_000_000;
/// The longest timeout that can be set, in microseconds.
const TIMEOUT_US_MAX: i64 = 5_000_000;
/// So many calls to the last service for each request are a multiplication.
const MANY_CALLS: u32 = 100;
/// With fewer calls in a second there is no storm.
const STORM_FROM: u32 = 40;

type Seen<'a> = Observation<'a, Chain>;

pub const INVARIANTS: &[Invariant<Chain>] = &[Invariant {
    name: "every-request-ends-once",
    sentence: "Each of the users' requests is under way, or has succeeded, or has failed.",
    check: |cluster, audit| {
        let Some(users) = cluster.memory(USERS) else { return Ok(()) };
        audit.check(users.meter.total.ended(), users.waiting())
    },
}];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "calls-end",
    "A call that has waited for five seconds ends, and frees its thread.",
    |_, _| 1_000_000,
    |world| {
        world.cluster::<Chain>().up().all(|(id, _, memory)| {
            let first = memory.calls.first();
            first.is_none_or(|call| world.monotonic_us(id) - call.sent_us <= TIMEOUT_US_MAX)
        })
    },
)
.behind_when(why_broken)];

/// Calls between the other services still get through, so the traffic alone does not show a broken link.
fn why_broken(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Chain>();
    let users = cluster.memory(USERS)?;
    let has_requests = cluster.params().count(REQUESTS_PER_S) > 0 || users.waiting() > 0;
    let skips_last = cluster.nodes() > 2 && cluster.params().count(LAST_PERCENT) == 0;

    let mut needed = (1..cluster.nodes() - u16::from(skips_last)).map(NodeId);
    let is_failing = needed
        .clone()
        .filter_map(|service| cluster.disk(service))
        .any(|disk| disk.percent == Some(0));
    let is_broken = needed.any(|service| {
        let caller = NodeId(service.0 - 1);
        world.status(service) == Status::Down
            || world.is_cut(caller, service)
            || world.is_cut(service, caller)
    });
    (has_requests && is_broken)
        .then_some("a service in the chain can't answer its caller")
        .or(is_failing.then_some("a service in the chain answers only with errors"))
}

pub const FACTS: &[Fact<Chain>] = &[
    Fact::milestone("down", "Hardly any request has succeeded for five seconds.", |seen| {
        matches!(health(seen)?, Health::Down(_)).then(|| Bindings::node(USERS))
    }),
    Fact::milestone("down-30-s", "After 30 seconds, the system still hasn't recovered.", long_down),
    Fact::milestone("recovered", "Most requests succeed again.", |seen| {
        (health(seen)? == Health::Recovered).then(|| Bindings::node(USERS))
    }),
    Fact::milestone("speed-set", "Node {node} works at {percent}% of its usual speed.", |seen| {
        let acted = seen.acted()?;
        let percent = acted.after.stable.percent?;
        let is_set = acted.before.stable.percent != Some(percent) && percent > 0;
        is_set.then(|| Bindings::node(acted.node).with("percent", percent))
    }),
    Fact::milestone("broken", "Node {node} answers every call with an error.", |seen| {
        let is_broken = |(_, disk, _): &(NodeId, &Stable, &Volatile)| disk.percent == Some(0);
        Some(Bindings::node(seen.up().find(is_broken)?.0))
    }),
    Fact::milestone("queue-of-100", "A hundred requests wait at node {node}.", |seen| {
        let long = services(seen).find(|(_, memory)| memory.queue.len() >= LONG_QUEUE);
        Some(Bindings::node(long?.0))
    }),
    Fact::milestone("retry-storm", "At least half of node {node}'s calls are retries.", |seen| {
        let is_storm = |memory: &Volatile| {
            let last = memory.meter.last();
            last.called >= STORM_FROM && 2 * last.retried >= last.called
        };
        let (node, ..) = seen.up().find(|(_, _, memory)| is_storm(memory))?;
        Some(Bindings::node(node))
    }),
    Fact::milestone(
        "calls-multiplied",
        "Each request has become more than a hundred calls to node {node}.",
        |seen| {
            let total = seen.memory(USERS)?.meter.total;
            // A crash resets the users' meter, but not that of the last service.
            let forgotten = seen.disk(USERS)?.made.saturating_sub(total.called);
            let requests = total.came.saturating_add(forgotten);
            let last = NodeId(seen.nodes() - 1);
            let calls = seen.memory(last)?.meter.total.came;
            let is_many = requests > 0 && calls / MANY_CALLS >= requests;
            is_many.then(|| Bindings::node(last))
        },
    ),
    Fact::milestone("breaker-opened", "The breaker of node {node} opens.", |seen| {
        came_to(seen, State::Open)
    }),
    Fact::milestone("breaker-closed", "The breaker of node {node} closes.", |seen| {
        came_to(seen, State::Closed)
    }),
    Fact::milestone(
        "waited-10-s",
        "Node {node} has waited for a response for more than ten seconds.",
        |seen| {
            let is_waiting = |(id, _, memory): &(NodeId, &Stable, &Volatile)| {
                let since_us = memory.calls.first().map(|call| call.sent_us);
                let now_us = seen.world().monotonic_us(*id);
                // A frozen node can't give up.
                seen.status(*id) == Status::Up
                    && since_us.is_some_and(|since_us| now_us - since_us > TOO_LONG_US)
            };
            let (node, ..) = seen.up().find(is_waiting)?;
            Some(Bindings::node(node))
        },
    ),
    Fact::milestone(
        "worked-for-nobody",
        "Node {node} works on a request whose caller has given up.",
        |seen| {
            let (node, _) = services(seen).find(|(_, memory)| memory.wasted > 0)?;
            Some(Bindings::node(node))
        },
    ),
    Fact::detail(
        "stays-down",
        "All services run at full speed, but after 30 seconds the system hasn't recovered.",
        |seen| {
            let is_well = |id| {
                seen.status(id) == Status::Up
                    && seen.disk(id).is_some_and(|disk| disk.percent.is_none_or(|it| it == 100))
            };
            let is_behind = |(id, memory): (NodeId, &Volatile)| {
                let now_us = seen.world().monotonic_us(id);
                memory.queue.first().is_some_and(|request| request.until_us <= now_us)
            };
            long_down(seen).filter(|_| seen.ids().all(is_well) && services(seen).any(is_behind))
        },
    ),
    Fact::detail("goodput-back", "After an outage, {rate} requests a second succeed.", |seen| {
        let meter = &seen.memory(USERS)?.meter;
        (meter.health == Health::Recovered)
            .then(|| Bindings::node(USERS).with("rate", meter.recent().good as usize / SECONDS))
    }),
    Fact::detail(
        "outage-measured",
        "{percent}% of requests succeed. Node {node} gets {calls} calls a second, and has {queued} in its queue.",
        outage_measured,
    ),
];

/// The services that are up.
pub fn services<'a>(cluster: &Cluster<'a, Chain>) -> impl Iterator<Item = (NodeId, &'a Volatile)> {
    let up = cluster.up().map(|(id, _, memory)| (id, memory));
    up.filter(|(id, _)| *id != USERS)
}

fn health(seen: &Seen<'_>) -> Option<Health> {
    Some(seen.memory(USERS)?.meter.health)
}

fn long_down(seen: &Seen<'_>) -> Option<Bindings> {
    let Health::Down(since) = health(seen)? else { return None };
    let meter = &seen.memory(USERS)?.meter;
    // With few requests or none, the meter keeps its last verdict.
    let recent = meter.recent();
    let still_fails = recent.good_percent().map_or(recent.came > 0, |good| good < UP_PERCENT);
    (still_fails && meter.second - since >= LONG_OUTAGE_S).then(|| Bindings::node(USERS))
}

/// How things stand at the first service, after each second of an outage.
fn outage_measured(seen: &Seen<'_>) -> Option<Bindings> {
    let acted = seen.acted().filter(|acted| acted.node == USERS)?;
    let before = &acted.before.volatile.as_ref()?.meter;
    let meter = &acted.after.volatile.as_ref()?.meter;
    if meter.second == before.second || !matches!(meter.health, Health::Down(_)) {
        return None;
    }

    let first = NodeId(USERS.0 + 1);
    let service = seen.memory(first).filter(|_| seen.status(first) == Status::Up)?;
    Some(
        Bindings::node(first)
            .with("percent", meter.recent().good_percent()?)
            .with("calls", service.meter.recent().came as usize / SECONDS)
            .with("queued", service.queue.len()),
    )
}

/// In this step a breaker changed to that state.
fn came_to(seen: &Seen<'_>, state: State) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    (changed(&before.breaker, &after.breaker) == Some(state)).then(|| Bindings::node(acted.node))
}
