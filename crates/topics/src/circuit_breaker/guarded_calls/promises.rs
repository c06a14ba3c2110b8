//! When breakers close again, and why they may rightly stay open.

use super::params::{self, Health, SLOW, SLOW_PERCENT, TIMEOUT, TRIALS, WAIT};
use super::show::callers;
use super::{Calls, SERVICE, Timer, Volatile};
use crate::circuit_breaker::breaker::State;
use crate::common::timing::TIMEOUT_TOO_SHORT;
use engine::sim::{Assumption, Liveness, NodeId, Status, Timers as _, World};

const CLOSE: &str = "breakers-close";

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
.behind_when(why_behind)];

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
        return Some("a client can't reach the service");
    }
    if params::health(world.params()) != Health::Healthy {
        return Some("the service is unhealthy");
    }

    let are_open = callers(&cluster).all(|(_, caller)| caller.breaker.state == State::Open);
    why_too_late(world).or(are_open.then_some("every breaker is still open"))
}
