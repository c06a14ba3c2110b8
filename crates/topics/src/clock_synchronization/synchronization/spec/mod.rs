//! What synchronized clocks promise: liveness and assumptions.

pub mod facts;
pub mod invariants;
pub mod past;
pub mod truth;

use super::params::{
    self, DRIFT, ERROR_BOUNDED, METHOD, MONOTONIC, Method, POLL, SECONDARIES, SERVERS,
    TRUE_TIME_INSIDE,
};
use super::{Synchronization, Volatile};
use crate::clock_synchronization::discipline::Correction;
use crate::clock_synchronization::has_timer_above;
use crate::clock_synchronization::readings::{Reading, Readings, signed};
use crate::common::absence::present;
use crate::common::reach::{can_ask, running};
use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, Choice, Liveness, NodeId, Step, Transition, World};
use facts::WRONG_US;
use invariants::Nodes;
use std::ops::Range;
use truth::{Mistake, Truth, measured};

const TOLERANCE: &str = "RFC 5905, section 7.2: the frequency tolerance";
const SELECTION: &str = "RFC 5905, section 11.2.1";
const LATE: &str = "answers take longer than the poll interval";
const UNSTEADY: &str = "an oscillator jumped, or drifted more than assumed";

/// A clock that is to change by less than this is corrected,
const RIGHT_US: i64 = 1_000;
/// and stays so until it is to change by as much as this.
const MOVED_US: i64 = 50_000;

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::fixed(
        [
            "fixed-roles",
            "Servers and clients keep their roles.",
            "the roles changed, so earlier measurements no longer apply",
        ],
        FIXED_SETTING,
        &[METHOD.index(), SERVERS.index(), SECONDARIES.index()],
    ),
    Assumption::fixed(
        [
            "fixed-drift",
            "The assumed drift stays the same.",
            "the assumed drift changed, and earlier error bounds used the old one",
        ],
        FIXED_SETTING,
        &[DRIFT.index()],
    )
    .only(&[ERROR_BOUNDED, TRUE_TIME_INSIDE]),
    Assumption::custom(
        ["steady-oscillators", "No oscillator jumps, or drifts more than assumed.", UNSTEADY],
        TOLERANCE,
        |world, step| unsteady(world, step).is_none(),
    )
    .only(&[ERROR_BOUNDED]),
    Assumption::custom(
        ["steady-clients", "No client's oscillator jumps, or drifts more than assumed.", UNSTEADY],
        TOLERANCE,
        |world, step| unsteady(world, step).is_none_or(|node| is_server(world, node)),
    )
    .only(&[TRUE_TIME_INSIDE]),
    Assumption::custom(
        [
            "most-servers-right",
            "Most of the time servers that a client can reach are right.",
            "too many time servers were wrong",
        ],
        SELECTION,
        |world, _| are_most_right(world),
    )
    .only(&[TRUE_TIME_INSIDE]),
    Assumption::custom(
        ["no-outside-step", "Nothing else sets a clock back.", "a clock was set back from outside"],
        "chrony.conf(5), leapsecmode",
        |world, step| {
            !matches!(step.choice, Choice::ClockJump { by_us: ..0, .. }) || !has_begun(world)
        },
    )
    .only(&[MONOTONIC]),
    Assumption::no_restarts("chrony.conf(5), makestep: a clock may be stepped at boot")
        .worded("No client restarts.", "a client restarted without its correction")
        .except(is_server)
        .only(&[MONOTONIC]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "clocks-corrected",
    "Every client learns how to correct its clock.",
    |params, _| 5 * params.us(POLL) + 1_000_000,
    |world| {
        let is_berkeley = params::method(world.params()) == Method::Berkeley;
        let knows = |memory: &Volatile| {
            let is_adjusted = is_berkeley && memory.correction != Correction::default();
            memory.is_reference || memory.claim.is_some() || is_adjusted
        };
        world.cluster::<Synchronization>().up().all(|(_, (), memory)| knows(memory))
            || has_timer_above(world, world.params().us(POLL))
    },
)
.behind_when(|world| {
    let clients = || running(world, 0..world.nodes()).filter(|node| !is_server(world, *node));
    if clients().next().is_none() {
        return Some("no client is running");
    }
    if params::method(world.params()) == Method::Berkeley {
        if !can_ask(world, 0..1, &(1..world.nodes()), 1) {
            return Some("no clocks are being averaged");
        }
        let late = &world.ghost::<Synchronization>()?.late;
        return running(world, 1..world.nodes()).all(|node| late.contains(&node)).then_some(LATE);
    }

    let servers = |node| params::upstream(world.params(), world.nodes(), node);
    clients()
        .any(|node| present(world, node, servers(node)) == 0)
        .then_some("a client has lost touch with all servers")
        .or_else(|| {
            let late = &world.ghost::<Synchronization>()?.late;
            let are_late = |node| servers(node).all(|server| late.contains(&NodeId(server)));
            clients().any(are_late).then_some(LATE)
        })
})
.stuck_when(|world| {
    let cluster = world.cluster::<Synchronization>();
    if cluster.ids().any(|node| is_confused(&cluster, node)) {
        return Some("a client's own measurements contradict each other");
    }
    if cluster.up().any(|(_, (), memory)| memory.is_undecided) {
        return Some("no majority of the servers agrees");
    }
    let is_late = !world.ghost::<Synchronization>()?.late.is_empty();
    is_late.then_some(LATE)
})];

fn is_server(world: &World, node: NodeId) -> bool {
    node.0 < params::servers(world.params(), world.nodes())
}

fn has_begun(world: &World) -> bool {
    world.ghost::<Synchronization>().is_some_and(|truth| truth.has_begun)
}

/// The node whose oscillator this step makes do what no node expects.
fn unsteady(world: &World, step: &Step<'_>) -> Option<NodeId> {
    match *step.choice {
        Choice::ClockJump { node, .. } if has_begun(world) => Some(node),
        Choice::ClockDrift { node, ppm } if !params::is_as_assumed(world.params(), ppm) => {
            Some(node)
        }
        _ => None,
    }
}

fn are_most_right(world: &World) -> bool {
    let Some(truth) = world.ghost::<Synchronization>().filter(|truth| !truth.wrong.is_empty())
    else {
        return true;
    };
    world.cluster::<Synchronization>().up().all(|(node, (), memory)| {
        let upstream = params::upstream(world.params(), world.nodes(), node).map(NodeId);
        let voters = upstream.filter(|server| memory.can_reach(*server));
        let wrong = voters.clone().filter(|server| truth.wrong.contains(server)).count();
        wrong == 0 || 2 * wrong < voters.count()
    })
}

/// A node that is up: what its clock shows, and what it says of its error.
pub(super) fn reading(cluster: &Nodes<'_>, node: NodeId) -> Option<Reading> {
    let memory = cluster.memory(node)?;
    let now_us = cluster.world().clock_us(node);
    let ahead_us = memory.correction.read(now_us) - signed(cluster.world().now_us());
    Some(Reading { ahead_us, claim_us: memory.error_us(cluster.params(), now_us) })
}

/// Whether all nodes but the time servers have corrected their clocks, but for so much.
fn is_corrected(cluster: &Nodes<'_>, to_us: i64) -> bool {
    let is_done = |(node, (), memory): (NodeId, &(), &Volatile)| {
        let pending_us = memory.correction.pending_us(cluster.world().clock_us(node));
        // With Berkeley, no node knows how wrong its clock can be.
        let has_begun = memory.claim.is_some() || memory.correction != Correction::default();
        has_begun && pending_us.abs() < to_us
    };
    // Before the run begins, no node is up.
    let mut clients =
        cluster.up().filter(|(node, ..)| !invariants::is_server(cluster, *node)).peekable();
    clients.peek().is_some() && clients.all(is_done)
}

/// The furthest that a running clock is from the true time, leaving out the time servers.
fn worst_error_us(cluster: &Nodes<'_>) -> i64 {
    let clients = cluster.ids().filter(|node| !invariants::is_server(cluster, *node));
    let readings = clients.filter_map(|node| reading(cluster, node));
    readings.map(|reading| reading.ahead_us.abs()).max().unwrap_or(0)
}

pub(super) fn readings(cluster: &Nodes<'_>) -> Readings {
    cluster.ids().map(|node| reading(cluster, node)).collect()
}

/// A correction that a jump or a new drift has outdated is not the node's mistake.
fn note_upsets(truth: &mut Truth, seen: &Transition<'_, Synchronization>) {
    if let Choice::ClockJump { node, .. } | Choice::ClockDrift { node, .. } = *seen.step().choice
        && truth.has_begun
    {
        truth.upset.insert(node);
    }
    if let Some((_, Mistake { client, .. })) = measured(seen)
        && reading(seen, client).is_some_and(|clock| clock.ahead_us.abs() < RIGHT_US)
    {
        truth.upset.remove(&client);
    }
}

/// The clocks that a node compares: its servers', or all of them with Berkeley.
fn compared(cluster: &Nodes<'_>, node: NodeId) -> Range<u16> {
    match params::method(cluster.params()) {
        Method::Berkeley => 0..cluster.nodes(),
        _ => params::upstream(cluster.params(), cluster.nodes(), node),
    }
}

/// Whether `other` truly shows the same time as most of the clocks that `node` compares.
fn is_with_majority(cluster: &Nodes<'_>, node: NodeId, other: NodeId) -> bool {
    let Some(own) = reading(cluster, other) else { return false };
    let all = compared(cluster, node);
    let clocks = all.clone().filter_map(|source| reading(cluster, NodeId(source)));
    let agreeing = clocks.filter(|clock| (clock.ahead_us - own.ahead_us).abs() < WRONG_US);
    2 * agreeing.count() > all.len()
}

/// Whether a node finds no majority although there is one: its own measurements are at fault.
fn is_confused(cluster: &Nodes<'_>, node: NodeId) -> bool {
    cluster.memory(node).is_some_and(|memory| memory.is_undecided)
        && compared(cluster, node).all(|other| is_with_majority(cluster, node, NodeId(other)))
}

pub fn observe(truth: &mut Truth, seen: &Transition<'_, Synchronization>) {
    truth.observe(seen);
    // Each answer moves a clock a little, which is no news.
    let was_in_sync = truth.is_in_sync;
    truth.is_in_sync = is_corrected(seen, if was_in_sync { MOVED_US } else { RIGHT_US });
    if truth.is_in_sync && !was_in_sync {
        truth.error_in_sync_us = worst_error_us(seen);
    }
    note_upsets(truth, seen);
    truth.record.take(seen.world(), || readings(seen));
}
