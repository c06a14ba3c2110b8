//! What is shown of the DNS server: roles, node views, and a table.

mod free_play;
mod scene;

use super::spec::{self, Truth, average, is_negative, server, visitor};
use super::{FIRST_RESOLVER, SERVER, Timer, UpstreamTiming, VISITOR, Volatile};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger, LedgerRow,
    Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning, list,
};
use std::ops::Range;

impl Observe for UpstreamTiming {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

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
