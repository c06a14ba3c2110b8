//! What callers promise: invariants, liveness, assumptions, and facts.

pub mod watch;

use super::params::{self, Health, SLOW, SLOW_PERCENT, TIMEOUT, TRIALS, WAIT};
use super::{Caller, Calls, SERVICE, Timer, Volatile};
use crate::circuit_breaker::breaker::{Breaker, Results, State, changed};
use crate::common::timing::TIMEOUT_TOO_SHORT;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation, Status,
    Timers as _, World,
};
use watch::{Breach, Watch};

const CLOSE: &str = "breakers-close";

type Seen<'a> = Observation<'a, Calls>;

pub const INVARIANTS: &[Invariant<Calls>] = &[
    Invariant {
        name: "silent-while-open",
        sentence: "An open breaker sends nothing.",
        check: |_, watch| {
            unbroken(watch, |id, breach| match breach {
                Breach::SentWhileOpen => {
                    Some(format!("The breaker of node {id} is open, and let a call through."))
                }
                _ => None,
            })
        },
    },
    Invariant {
        name: "few-trials",
        sentence: "A half-open breaker lets no more calls through than it has permits.",
        check: |_, watch| {
            unbroken(watch, |id, breach| match breach {
                Breach::Crowd(calls) => Some(format!(
                    "The half-open breaker of node {id} has let {calls} calls through."
                )),
                _ => None,
            })
        },
    },
    Invariant {
        name: "enough-calls",
        sentence: "A closed breaker opens only once it has seen enough calls.",
        check: |_, watch| {
            unbroken(watch, |id, breach| match breach {
                Breach::Hasty(calls) => Some(format!(
                    "The breaker of node {id} has opened. Calls that it had seen: {calls}."
                )),
                _ => None,
            })
        },
    },
    Invariant {
        name: "own-results",
        sentence: "A result counts only in the state in which its call was sent.",
        check: |_, watch| {
            unbroken(watch, |id, breach| match breach {
                Breach::Stray => Some(format!(
                    "The breaker of node {id} counts a call that it let through in an earlier state."
                )),
                _ => None,
            })
        },
    },
    Invariant {
        name: "permits-return",
        sentence: "A half-open breaker has a permit left, or a trial call under way.",
        check: |cluster, watch| match stuck(cluster, watch) {
            None => Ok(()),
            Some(id) => Err(Broken {
                nodes: vec![id],
                says: "A half-open breaker has no permit left, and no call to wait for.".into(),
            }),
        },
    },
];

/// The callers that are up.
pub(super) fn callers<'a>(
    cluster: &Cluster<'a, Calls>,
) -> impl Iterator<Item = (NodeId, &'a Caller)> {
    cluster.up().filter_map(|(id, _, memory)| match memory {
        Volatile::Caller(caller) => Some((id, caller)),
        Volatile::Service(_) => None,
    })
}

/// Says how a breaker has broken a rule, if `says` has words for what it did.
fn unbroken(watch: &Watch, says: fn(NodeId, Breach) -> Option<String>) -> Result<(), Broken> {
    let broken = watch
        .breach
        .and_then(|(id, breach)| Some(Broken { nodes: vec![id], says: says(id, breach)? }));
    broken.map_or(Ok(()), Err)
}

/// A caller whose permits are all taken, although no trial call is under way.
fn stuck(cluster: &Cluster<'_, Calls>, watch: &Watch) -> Option<NodeId> {
    callers(cluster).find_map(|(id, Caller { breaker, .. })| {
        let is_out = breaker.state == State::HalfOpen && breaker.taken >= breaker.permits;
        (is_out && !watch.awaits_own_call(id)).then_some(id)
    })
}

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::fixed(
    [
        "same-waits",
        "The number of trial calls stays the same.",
        "the number of trial calls changed, but half-open breakers keep the old one",
    ],
    "resilience4j: a breaker's configuration is immutable",
    &[TRIALS.index()],
)
.only(&[CLOSE])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    CLOSE,
    "Once the service is healthy, the breaker of each caller that keeps calling closes.",
    // Old trial calls may fail first. Calls are at most 1.5 s apart.
    |params, _| {
        let trials_us = u64::from(params.count(TRIALS)) * 1_500_000;
        2 * (params.us(WAIT) + params.us(TIMEOUT) + trials_us)
    },
    |world| world.ghost::<Calls>().is_none_or(|watch| watch.round == 0) || has_older_timer(world),
)
.moves_with(&["breaker-closed"])
.stuck_when(why_too_late)
.starved_when(why_behind)];

/// Whether a caller still sits out a wait or a timeout that has been shortened since.
fn has_older_timer(world: &World) -> bool {
    let slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
    slots.flat_map(|slot| slot.timers()).any(|timer| {
        [(Timer::Wait, WAIT), (Timer::Timeout, TIMEOUT)].into_iter().any(|(kind, setting)| {
            timer.code == kind.code() && timer.between_us.1 > world.params().us(setting)
        })
    })
}

/// The callers whose breakers are open or half-open.
fn tripped(world: &World) -> impl Iterator<Item = NodeId> {
    let cluster = world.cluster::<Calls>();
    (0..world.nodes()).map(NodeId).filter(move |node| {
        let memory = cluster.memory(*node);
        matches!(memory, Some(Volatile::Caller(caller)) if caller.breaker.state != State::Closed)
    })
}

/// Says so if the network alone makes a healthy call count against the service.
fn why_too_late(world: &World) -> Option<&'static str> {
    let params = world.params();
    let watch = world.ghost::<Calls>()?;
    let own_trip_us = |node| Some(world.slot(node)?.clock.local_us(watch.round_trip_us(node)));
    let trip_us = tripped(world).filter_map(own_trip_us).max()?;

    if trip_us >= params.us(TIMEOUT) {
        return Some(TIMEOUT_TOO_SHORT);
    }
    let is_slow = trip_us >= params.us(SLOW) && params.count(SLOW_PERCENT) <= 100;
    is_slow.then_some("a round trip takes so long that healthy answers count as slow")
}

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Calls>();
    if callers(&cluster).next().is_none() {
        return Some("no client is running");
    }
    // The picture names a service that has stopped by itself.
    if world.status(SERVICE) != Status::Up {
        return None;
    }
    if tripped(world).any(|node| world.is_cut(node, SERVICE) || world.is_cut(SERVICE, node)) {
        return Some("a client has lost touch with the service");
    }
    if params::health(world.params()) != Health::Healthy {
        return Some("the service is unhealthy");
    }

    let are_open = callers(&cluster).all(|(_, caller)| caller.breaker.state == State::Open);
    why_too_late(world)
        .or(are_open.then_some("every breaker is still open"))
        .or(has_hung_trial(&cluster)
            .then_some("a half-open breaker waits for a trial call that hangs"))
}

/// Whether a breaker has given out all its permits, and no answer to them is on its way.
fn has_hung_trial(cluster: &Cluster<'_, Calls>) -> bool {
    let slot = cluster.world().slot(SERVICE);
    let is_at_work = slot.is_some_and(|slot| slot.timers().next().is_some());
    callers(cluster).any(|(node, Caller { breaker, .. })| {
        let is_out = breaker.state == State::HalfOpen && breaker.taken >= breaker.permits;
        is_out && !is_at_work && cluster.messages().all(|(id, _)| id.from != node && id.to != node)
    })
}

pub const FACTS: &[Fact<Calls>] = &[
    Fact::milestone(
        "breaker-opened",
        "The breaker of node {node} opens: {failed} of {calls} calls failed, with {slow} slow.",
        |seen| came_to(seen, State::Closed, State::Open),
    ),
    Fact::milestone(
        "breaker-half-open",
        "The breaker of node {node} has waited, and tries a few calls.",
        |seen| came_to(seen, State::Open, State::HalfOpen),
    ),
    Fact::milestone(
        "breaker-closed",
        "The breaker of node {node} closes: {failed} of {calls} trial calls failed.",
        |seen| came_to(seen, State::HalfOpen, State::Closed),
    ),
    Fact::milestone(
        "breaker-reopened",
        "The breaker of node {node} opens again: {failed} of {calls} trial calls failed, with {slow} slow.",
        |seen| came_to(seen, State::HalfOpen, State::Open),
    ),
    Fact::milestone(
        "opened-3-times",
        "The breaker of node {node} has opened three times.",
        |seen| {
            let mut flapping = callers(seen).filter(|(_, caller)| caller.breaker.opened >= 3);
            Some(Bindings::node(flapping.next()?.0))
        },
    ),
    Fact::milestone(
        "all-open",
        "The breakers of all {callers} running callers are open.",
        |seen| {
            let is_open = callers(seen).all(|(_, caller)| caller.breaker.state == State::Open);
            let count = callers(seen).count();
            (is_open && count > 0).then(|| Bindings::default().with("callers", count))
        },
    ),
    Fact::detail("call-refused", "The breaker of node {node} refuses a call.", |seen| {
        let (node, before, after) = breakers(seen)?;
        (before.refused != after.refused).then(|| Bindings::node(node))
    }),
    Fact::milestone(
        "stuck-half-open",
        "The breaker of node {node} waits for trial calls that have ended already.",
        |seen| stuck(seen, seen.ghost()).map(Bindings::node),
    ),
];

/// The acting caller's breaker before and after its step.
fn breakers<'a>(seen: &Seen<'a>) -> Option<(NodeId, &'a Breaker, &'a Breaker)> {
    let acted = seen.acted()?;
    match (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?) {
        (Volatile::Caller(before), Volatile::Caller(after)) => {
            Some((acted.node, &before.breaker, &after.breaker))
        }
        _ => None,
    }
}

/// In this step a breaker changed from one state to the other.
fn came_to(seen: &Seen<'_>, from: State, to: State) -> Option<Bindings> {
    let (node, before, after) = breakers(seen)?;
    let is_it = before.state == from && changed(before, after) == Some(to);
    is_it.then(|| {
        let Results { calls, failed, slow } = after.reason;
        Bindings::node(node).with("calls", calls).with("failed", failed).with("slow", slow)
    })
}
