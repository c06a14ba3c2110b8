//! What is shown of the DNS server: facts, roles, node views, and a table.

use super::promises::{self, Truth};
use super::rules::QUERIES_AT_ONCE;
use super::{
    FIRST_RESOLVER, Message, SERVER, Server, Timer, Timing, Upstream, UpstreamTiming, VISITOR,
    Visitor, Volatile, free_play, scene,
};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Bindings, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observation, Observe, Params, Role, Tone, Trace,
    Transition, Tuning, list,
};
use std::ops::Range;

type Seen<'a> = Observation<'a, UpstreamTiming>;

/// Five rounds of queries: they span more than the second that a leap repeats.
const LASTING_FAILURES: u32 = 5 * QUERIES_AT_ONCE;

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

impl Observe for UpstreamTiming {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = promises::INVARIANTS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = &[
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

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([VISITOR.0..SERVER.0, SERVER.0..FIRST_RESOLVER, FIRST_RESOLVER..nodes])
    }
    fn clients(_: u16) -> Range<u16> {
        VISITOR.0..SERVER.0
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("visitor", Figure::Person),
            Actor::the("DNS server", Figure::Gateway),
            Actor::lettered("resolver", Figure::Server),
        ];
        Cast::new(CAST)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Truth, _: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, now_us)
    }
    fn observe(truth: &mut Truth, seen: &Transition<'_, Self>) {
        truth.observe(seen);
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node == SERVER || node == VISITOR
    }
    fn role((): &(), memory: &Volatile) -> Role {
        match memory {
            Volatile::Visitor(visitor) if visitor.failed_in_a_row > 0 => {
                Role::client("gets errors", "!", Tone::Bad)
            }
            Volatile::Visitor(visitor) if visitor.answered > 0 => {
                Role::client("gets answers", "A", Tone::Good)
            }
            Volatile::Visitor(_) => Role::client("asking", "?", Tone::Neutral),
            Volatile::Server(server) if server.upstreams.iter().any(is_negative) => {
                Role::member("average < 0", "!", Tone::Bad)
            }
            Volatile::Server(_) => Role::member("running", "S", Tone::Follower),
            Volatile::Resolver => Role::member("healthy", "R", Tone::Follower),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let view = NodeView::new("");
        match cluster.memory(node) {
            Some(Volatile::Visitor(visitor)) => view
                .memory("answered", visitor.answered, "Queries that got an address.")
                .memory("failed", visitor.failed, "Queries that ended in an error.")
                .countdown(Timer::Ask),
            Some(Volatile::Server(server)) => view
                .memory(
                    "averages",
                    list(server.upstreams.iter().map(average), "none"),
                    "The smoothed time that each resolver takes to answer.",
                )
                .memory("pending", server.pending.len(), "Lookups that are under way."),
            Some(Volatile::Resolver) | None => view,
        }
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Truth, _: &Trace) -> Vec<Exhibit> {
        let counts = visitor(cluster).into_iter().flat_map(|visitor| {
            [("answered", visitor.answered), ("failed", visitor.failed)]
                .map(|(label, count)| LedgerRow::new(label).cell(Cell::new(count)))
        });
        let upstreams = server(cluster).into_iter().flat_map(|server| &server.upstreams);
        let averages = upstreams.map(|upstream| {
            let tone = if is_negative(upstream) { Tone::Bad } else { Tone::Neutral };
            LedgerRow::node(upstream.resolver).cell(Cell::new(average(upstream)).tone(tone))
        });
        let caption =
            "How the visitor's queries ended, and the DNS server's average for each resolver.";
        vec![
            Ledger::new("Queries", caption).columns(["so far"]).rows(counts.chain(averages)).into(),
        ]
    }
}
