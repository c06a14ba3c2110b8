//! What the DNS server promises: invariants, liveness, and facts.

use super::rules::{QUERIES_AT_ONCE, QUERIES_EVERY_US};
use super::{
    Message, SERVER, Server, Timing, Upstream, UpstreamTiming, VISITOR, Visitor, Volatile,
};
use crate::common::absence::absent;
use crate::common::timing::latency_us;
use engine::sim::{
    Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation, Transition,
};

pub const NO_QUERY_FAILS: &str = "no-query-fails";
pub const NOT_OVERSTATED: &str = "timings-not-overstated";

/// What rounding may add to a timing.
const ROUNDING_US: i64 = 1_000;

type Seen<'a> = Observation<'a, UpstreamTiming>;

/// Five rounds of queries: they span more than the second that a leap repeats.
const LASTING_FAILURES: u32 = 5 * QUERIES_AT_ONCE;

/// What really happened. Its times are all 0 in a search, where clocks stand still.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Truth {
    /// The query of each open lookup, and the true time at which that began.
    began_us: Vec<(u32, u64)>,
    /// The first lookup that was timed at more than twice its duration.
    overstated: Option<Overstated>,
    has_failed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Overstated {
    resolver: NodeId,
    timed_us: i64,
    really_us: i64,
}

impl Truth {
    pub fn observe(&mut self, seen: &Transition<'_, UpstreamTiming>) {
        self.has_failed |= visitor(seen).is_some_and(|visitor| visitor.failed > 0);
        for (_, message) in seen.sent() {
            if let Message::Lookup { query } = *message {
                self.began_us.retain(|(open, _)| *open != query);
                self.began_us.push((query, seen.time_us()));
            }
        }
        self.overstated = self.overstated.or_else(|| self.overstated_now(seen));
        let pending = server(seen).map_or(&[][..], |server| &server.pending);
        self.began_us.retain(|(query, _)| pending.iter().any(|lookup| lookup.query == *query));
    }

    /// A clock drifts by at most 50%, so only a jump can more than double a timing.
    fn overstated_now(&self, seen: &Transition<'_, UpstreamTiming>) -> Option<Overstated> {
        let (id, Message::Found { query }) = seen.delivered()? else { return None };
        let server = server(seen)?;
        let is_open = server.pending.iter().any(|lookup| lookup.query == *query);
        let timed_us = server.last.filter(|_| !is_open)?.took_us();
        let (_, began_us) = self.began_us.iter().find(|(open, _)| open == query)?;
        let really_us = (seen.time_us() - began_us).cast_signed();
        let found = Overstated { resolver: id.from, timed_us, really_us };
        (timed_us > 2 * really_us + ROUNDING_US).then_some(found)
    }
}

pub const INVARIANTS: &[Invariant<UpstreamTiming>] = &[
    Invariant {
        name: NO_QUERY_FAILS,
        sentence: "No query ends in an error.",
        check: |_, truth| {
            if !truth.has_failed {
                return Ok(());
            }
            let says = format!("Node {SERVER} failed a query without asking any resolver.");
            Err(Broken { nodes: vec![SERVER, VISITOR], says })
        },
    },
    Invariant {
        name: NOT_OVERSTATED,
        sentence: "No lookup is timed at more than twice what it really took.",
        check: |_, truth| {
            let Some(Overstated { resolver, timed_us, really_us }) = truth.overstated else {
                return Ok(());
            };
            let says = format!(
                "Node {resolver} answered in {}, and was timed at {}.",
                duration(really_us),
                duration(timed_us)
            );
            Err(Broken { nodes: vec![SERVER, resolver], says })
        },
    },
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "queries-end",
    "The visitor has had a reply to one of its last five rounds of queries.",
    |_, _| 10 * QUERIES_EVERY_US,
    |world| {
        visitor(&world.cluster()).is_none_or(|visitor| {
            let newest = visitor.ended.iter().max().copied().unwrap_or(0);
            visitor.asked.saturating_sub(newest) < 5 * QUERIES_AT_ONCE
        })
    },
)
.behind_when(|world| {
    absent(world, VISITOR, [SERVER]).map(|_| "the visitor has lost touch with the DNS server")
})
.stuck_when(|world| {
    // A query takes four messages, and so four rounds at this latency.
    (latency_us(world, 0) >= QUERIES_EVERY_US).then_some("replies lag far behind the queries")
})];

pub fn visitor<'a>(cluster: &Cluster<'a, UpstreamTiming>) -> Option<&'a Visitor> {
    if let Volatile::Visitor(visitor) = cluster.memory(VISITOR)? { Some(visitor) } else { None }
}

pub fn server<'a>(cluster: &Cluster<'a, UpstreamTiming>) -> Option<&'a Server> {
    if let Volatile::Server(server) = cluster.memory(SERVER)? { Some(server) } else { None }
}

/// Rounded away from zero, so that a negative time never reads as 0.
pub fn rounded_ms(us: i64) -> i64 {
    us.signum() * us.unsigned_abs().div_ceil(1_000).cast_signed()
}

/// "80 ms", "−920 ms", "10.1 s".
pub fn duration(us: i64) -> String {
    let sign = if us < 0 { "−" } else { "" };
    match rounded_ms(us).abs() {
        ms @ ..2_000 => format!("{sign}{ms} ms"),
        ms => format!("{sign}{:.1} s", ms as f64 / 1_000.0),
    }
}

pub const FACTS: &[Fact<UpstreamTiming>] = &[
    Fact::detail(
        "lookup-timed",
        "Node {node} times node {other} at {took}, for an average of {average}.",
        |seen| timed(seen, |_, _| true),
    ),
    Fact::milestone(
        "timed-negative",
        "Node {node} times node {other} at {took}, less than nothing. The average is {average}.",
        |seen| timed(seen, |timing, _| timing.took_us() < 0),
    ),
    Fact::milestone(
        "average-negative",
        "Node {node}'s average for node {other} is below zero: {average}.",
        |seen| timed(seen, |_, upstream| is_negative(upstream)),
    ),
    Fact::milestone(
        "average-forgotten",
        "Node {node} times node {other} at {took}, and forgets its average.",
        |seen| timed(seen, |_, upstream| upstream.average_us.is_none()),
    ),
    Fact::milestone(
        "jump-ignored",
        "The wall clock jumped during a lookup, and node {node} still times node {other} at {took}.",
        |seen| timed(seen, |timing, _| timing.ignores_a_jump()),
    ),
    Fact::detail("query-failed", "A query of node {node} ends in an error.", |seen| {
        visitor_step(seen, |before, after| after.failed > before.failed)
    }),
    Fact::milestone("still-failing", "Node {node} has had 15 errors in a row.", |seen| {
        visitor_step(seen, |before, after| {
            before.failed < after.failed && after.failed_in_a_row == LASTING_FAILURES
        })
    }),
    Fact::milestone("answered-again", "Node {node} gets an address after errors.", |seen| {
        visitor_step(seen, |before, after| before.failed_in_a_row > after.failed_in_a_row)
    }),
];

pub fn average(upstream: &Upstream) -> String {
    upstream.average_us.map_or("unknown".to_owned(), duration)
}

pub fn is_negative(upstream: &Upstream) -> bool {
    upstream.average_us.is_some_and(|us| us < 0)
}

/// The timing that this step took, if it is as wanted.
fn timed(seen: &Seen<'_>, is_wanted: fn(Timing, &Upstream) -> bool) -> Option<Bindings> {
    let (id, Message::Found { .. }) = seen.delivered()? else { return None };
    let Some(Volatile::Server(before)) = &seen.acted()?.before.volatile else { return None };
    let after = server(seen).filter(|after| after.pending.len() < before.pending.len())?;
    let timing = after.last?;
    let upstream = after.upstreams.iter().find(|upstream| upstream.resolver == id.from)?;
    is_wanted(timing, upstream).then(|| {
        Bindings::nodes([SERVER, id.from])
            .with("node", SERVER)
            .with("other", id.from)
            .with("took", duration(timing.took_us()))
            .with("average", average(upstream))
    })
}

/// Whether the visitor was as wanted before this step of its own, and after it.
fn visitor_step(seen: &Seen<'_>, is_wanted: fn(&Visitor, &Visitor) -> bool) -> Option<Bindings> {
    seen.delivered()?;
    let Some(Volatile::Visitor(before)) = &seen.acted()?.before.volatile else { return None };
    is_wanted(before, visitor(seen)?).then(|| Bindings::node(VISITOR))
}
