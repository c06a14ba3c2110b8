//! What the idle connection shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{APPLICATION, Administrators, Timer, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Liveness, NodeId,
    NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning, yes_no,
};
use std::ops::Range;

impl Observe for Administrators {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..1, 1..2, 2..nodes])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("application", Figure::Server),
            Actor::the("gateway", Figure::Gateway),
            Actor::the("database", Figure::Database),
        ];
        Cast::new(CAST)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        spec::observe(totals, seen);
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node != APPLICATION
    }
    fn role((): &(), node: &Volatile) -> Role {
        match node {
            Volatile::Application(_) => Role::client("running", "A", Tone::Follower),
            Volatile::Gateway { is_open: true, .. } => Role::member("open", "G", Tone::Leader),
            Volatile::Gateway { .. } => Role::member("shut", "G", Tone::Pending),
            Volatile::Database => Role::member("ready", "D", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        match cluster.memory(id) {
            Some(Volatile::Application(application)) => {
                let ping_ms = application.ping_us(cluster.params()) / 1_000;
                NodeView::new(format!("pings every {ping_ms} ms"))
                    .memory(
                        "open",
                        yes_no(application.is_open),
                        "Whether it thinks that its connection is open.",
                    )
                    .memory("query", application.number, "The number of its last query.")
                    .countdown(Timer::Ping)
            }
            Some(Volatile::Gateway { is_open, limit_us, .. }) => {
                NodeView::new(format!("limit {} ms", limit_us / 1_000))
                    .memory("open", yes_no(*is_open), "Whether it knows the connection.")
                    .countdown(Timer::Idle)
            }
            Some(Volatile::Database) | None => NodeView::default(),
        }
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("queries", totals.asked, "that reached the gateway"),
            figure("answered", totals.answered, "by the database"),
            trouble(
                "lost",
                totals.lost.count,
                "dropped by the gateway, which had forgotten the connection",
            ),
            figure("pings", totals.pings, "that kept the connection alive, or tried to"),
        ])
    }
}
