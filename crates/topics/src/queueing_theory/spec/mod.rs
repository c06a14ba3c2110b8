//! What a queueing system promises: invariants, liveness, assumptions, and facts.

pub mod past;
pub mod target;
pub mod watch;

use super::Queueing;
use super::params::COUNT_ERRORS;
use super::rules::desk::{customers_at, timeout_us};
use super::state::{CLIENTS, DISPATCHER, Desk, FIRST_SERVER, Message, Station, Volatile, server};
use crate::common::sources::PLAYGROUND_LIMIT;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
};
use target::{JUDGED, is_blind, judged, met_by_comparing, met_by_shedding, why_behind};
use watch::Breach;

/// A herd is this many customers in a row who go where another server has fewer.
const HERD: u32 = 5;
/// A queue that crowds beside an idle server.
const CROWD: usize = 10;

type Seen<'a> = Observation<'a, Queueing>;

const MEASURED: &str =
    "{customers} requests measured: mean wait {mean}, median {median}, p99 {p99}.";
const WAITING: &str = "{count} requests wait at node {node}.";

/// The promises that rest on the dispatcher's counts.
const COUNTS: &[&str] = &["shortest-queue", "room-kept"];
const MODEL: &str = "Mitzenmacher 2001: each request sees the true queue lengths and is served";

pub const INVARIANTS: &[Invariant<Queueing>] = &[
    Invariant {
        name: "shortest-queue",
        sentence: "A load balancer that compares servers sends each request to the one with the fewest.",
        check: |_, watch| match watch.breach {
            Some(Breach::Longer(number, (to, had), (best, least))) => {
                let says = format!(
                    "Request {number} goes to node {to}, which has {had}, although node {best} has {least}."
                );
                Err(Broken { nodes: vec![to, best], says })
            }
            _ => Ok(()),
        },
    },
    Invariant {
        name: "first-come-first-served",
        sentence: "No request is served before an earlier one in the same queue.",
        check: |_, watch| match watch.breach {
            Some(Breach::Overtook(node, number, other)) => Err(Broken {
                nodes: vec![node],
                says: format!(
                    "At node {node}, request {number} is served before request {other}, which came earlier."
                ),
            }),
            _ => Ok(()),
        },
    },
    Invariant {
        name: "room-kept",
        sentence: "Where there is room for K requests, no more are let in.",
        check: |_, watch| match watch.breach {
            Some(Breach::NoRoom(node, number)) => Err(Broken {
                nodes: vec![node],
                says: format!("Node {node} lets request {number} in, although there is no room."),
            }),
            _ => Ok(()),
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(MODEL).except(|_, node| node == CLIENTS).only(COUNTS),
    Assumption::no_duplicates(MODEL).except(|_, node| node == CLIENTS).only(COUNTS),
    Assumption::no_crashes(MODEL).except(|_, node| node == CLIENTS).only(COUNTS),
    Assumption::custom(
        [
            "no-timeouts",
            "No server with requests is silent for 300 mean service times.",
            "the load balancer gave up on a silent server, so its counts may be wrong",
        ],
        PLAYGROUND_LIMIT,
        |world, _| {
            let timeout_us = timeout_us(world.params());
            desk(&world.cluster())
                .is_none_or(|desk| desk.meter.silent_us.iter().all(|us| *us < timeout_us))
        },
    )
    .only(COUNTS),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "servers-work",
    "No healthy server stays idle while requests wait in the shared queue.",
    // The dispatcher looks for silent servers at least every 5 s.
    |params, _| timeout_us(params) + 16_000_000,
    |world| world.ghost::<Queueing>().is_none_or(|watch| watch.round == 0),
)
.behind_when(why_behind)];

/// The dispatcher's memory, while it is up.
pub fn desk<'a>(cluster: &Cluster<'a, Queueing>) -> Option<&'a Desk> {
    match cluster.memory(DISPATCHER)? {
        Volatile::Dispatcher(desk) => Some(desk),
        _ => None,
    }
}

pub const FACTS: &[Fact<Queueing>] = &[
    Fact::detail("measured-100", MEASURED, measured::<100>),
    Fact::milestone("measured-1000", MEASURED, measured::<1_000>),
    Fact::milestone("measured-10000", MEASURED, measured::<10_000>),
    Fact::milestone("measured-100000", MEASURED, measured::<100_000>),
    Fact::milestone(
        "target-met",
        "{share} of the wait is {wait} after {customers} requests: within the target of {target}.",
        |seen| judged(seen, true),
    ),
    Fact::milestone(
        "target-missed",
        "{share} of the wait is {wait} after {customers} requests: beyond the target of {target}.",
        |seen| judged(seen, false),
    ),
    Fact::detail("queue-of-10", WAITING, queue_of::<10>),
    Fact::milestone("queue-of-50", WAITING, queue_of::<50>),
    Fact::milestone("first-refusal", "Request {number} is the first to be turned away.", |seen| {
        let (_, Message::Full { number } | Message::Arrival { number }) = seen.delivered()? else {
            return None;
        };
        let is_first = desk_before(seen)?.meter.refused == 0 && desk(seen)?.meter.refused == 1;
        is_first.then(|| Bindings::nodes([DISPATCHER]).with("number", number))
    }),
    Fact::milestone("speed-set", "Node {node} works at {percent}% of the usual speed.", |seen| {
        let acted = seen.acted()?;
        let percent = acted.after.stable.percent;
        (acted.before.stable.percent != percent)
            .then(|| Bindings::node(acted.node).with("percent", percent))
    }),
    Fact::milestone(
        "herd",
        "{count} requests in a row went to node {node}, although others had fewer.",
        |seen| {
            let decision = desk(seen)?.decision.filter(|decision| decision.herd >= HERD)?;
            Some(Bindings::node(server(decision.to as usize)).with("count", HERD))
        },
    ),
    Fact::detail(
        "idle-beside-a-queue",
        "Node {node} has nothing to do while ten or more requests wait at node {other}.",
        |seen| {
            let (crowded, _) = stations(seen).find(|(_, station)| station.queue.len() >= CROWD)?;
            let (idle, _) = stations(seen).find(|(_, station)| station.present() == 0)?;
            Some(Bindings::nodes([idle, crowded]).with("node", idle).with("other", crowded))
        },
    ),
    Fact::milestone(
        "customers-lost",
        "Node {node} is back, and {count} requests are lost.",
        |seen| {
            let (id, Message::Ready) = seen.delivered()? else { return None };
            let count = customers_at(desk_before(seen)?, id.from);
            (count > 0).then(|| Bindings::node(id.from).with("count", count))
        },
    ),
    Fact::milestone(
        "sinkhole",
        "Node {node} fails fast and attracts requests: {percent}% get an error.",
        |seen| error_rate(seen, |shares| shares > 1.5),
    ),
    Fact::milestone(
        "errors-avoided",
        "The load balancer avoids node {node}: only {percent}% get an error.",
        |seen| error_rate(seen, |shares| shares < 0.5).filter(|_| seen.params().on(COUNT_ERRORS)),
    ),
    Fact::detail(
        "idle-passed-over",
        "A request goes to node {node}, which has {count}, although node {other} has none.",
        |seen| {
            let desk = desk(seen)?;
            let made = desk.decision.filter(|made| made.had > 1)?;
            desk_before(seen).filter(|before| before.decision != desk.decision)?;
            let to = server(made.to as usize);
            let idle = server(desk.sent.iter().position(|count| *count == 0)?);
            let about = Bindings::nodes([to, idle]).with("node", to).with("other", idle);
            Some(about.with("count", made.had))
        },
    ),
    Fact::detail(
        "met-by-shedding",
        "{share} of the wait is {wait}, within the target, and {percent}% of the requests were turned away.",
        met_by_shedding,
    ),
    Fact::detail(
        "met-by-comparing",
        "{share} of the wait is {wait}, within the target, with {compared} servers compared for each request.",
        met_by_comparing,
    ),
];

/// The servers that are up.
pub fn stations<'a>(
    cluster: &Cluster<'a, Queueing>,
) -> impl Iterator<Item = (NodeId, &'a Station)> {
    cluster.up().filter_map(|(id, _, volatile)| match volatile {
        Volatile::Server(station) => Some((id, station)),
        _ => None,
    })
}

/// The dispatcher's memory before this step, if the step was its own.
fn desk_before<'a>(seen: &Seen<'a>) -> Option<&'a Desk> {
    match &seen.acted()?.before.volatile {
        Some(Volatile::Dispatcher(desk)) => Some(desk),
        _ => None,
    }
}

/// The dispatcher's memory, if this step told it of a customer who was served.
fn served<'a>(seen: &Seen<'a>) -> Option<&'a Desk> {
    let (_, Message::Done { .. }) = seen.delivered()? else { return None };
    desk(seen)
}

/// `measured-…`: this step ended the N-th customer's visit.
fn measured<const CUSTOMERS: u64>(seen: &Seen<'_>) -> Option<Bindings> {
    let desk = served(seen).filter(|desk| desk.meter.served == CUSTOMERS)?;
    let settled = desk.meter.waits.settled();
    let ms = |us: f64| format!("{} ms", (us / 1e3 + 0.5) as u64);
    Some(
        Bindings::nodes([DISPATCHER])
            .with("customers", desk.meter.served)
            .with("mean", ms(settled.mean()?.value))
            .with("median", ms(settled.quantile(0.5)?.value))
            .with("p99", ms(settled.quantile(0.99)?.value)),
    )
}

/// `sinkhole` and `errors-avoided`, after a round number of arrivals. `holds` is given the traffic of
/// the failing servers as a multiple of their fair share.
fn error_rate(seen: &Seen<'_>, holds: fn(f64) -> bool) -> Option<Bindings> {
    let (_, Message::Arrival { .. }) = seen.delivered()? else { return None };
    let meter = &desk(seen).filter(|desk| desk.meter.arrived.is_multiple_of(JUDGED))?.meter;
    let failing = || seen.up().filter(|(_, disk, _)| disk.is_failing);
    let (node, ..) = failing().next()?;
    let fair = failing().count() as f64 / f64::from(seen.nodes() - FIRST_SERVER);
    let rate = meter.failed as f64 / meter.arrived as f64;
    // After a repair, the rate strays from the fair share whatever the dispatcher does.
    (meter.failed > 0 && !is_blind(seen.params()) && holds(rate / fair))
        .then(|| Bindings::node(node).with("percent", (100.0 * rate + 0.5) as u64))
}

/// `queue-of-…`: this many customers wait at one place.
fn queue_of<const WAITING: usize>(seen: &Seen<'_>) -> Option<Bindings> {
    let at_desk = desk(seen).map(|desk| (DISPATCHER, desk.queue.len()));
    let (node, length) = stations(seen)
        .map(|(id, station)| (id, station.queue.len()))
        .chain(at_desk)
        .max_by_key(|(id, length)| (*length, std::cmp::Reverse(*id)))?;
    (length >= WAITING).then(|| Bindings::node(node).with("count", WAITING))
}
