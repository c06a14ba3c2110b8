//! What the moving service shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{CLIENT, Directory, REGISTRY, Stable, Timer, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Liveness, NodeId,
    NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning, yes_no,
};
use std::ops::Range;

impl Observe for Directory {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..2, 2..nodes]).with_talk_among(0..2)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("client", Figure::Person),
            Actor::the("registry", Figure::Coordinator),
            Actor::numbered("host", Figure::Server),
        ];
        Cast::new(CAST)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        spec::observe(totals, seen);
    }
    fn role(disk: &Stable, node: &Volatile) -> Role {
        match node {
            Volatile::Client(_) => Role::client("asking", "C", Tone::Follower),
            Volatile::Registry(_) => Role::member("ready", "R", Tone::Candidate),
            Volatile::Host if disk.serves => Role::member("runs the service", "S", Tone::Leader),
            Volatile::Host => Role::member("idle", "H", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(id) else { return NodeView::default() };
        match (id, cluster.memory(id)) {
            (_, Some(Volatile::Client(client))) => {
                let address = format!("node {}", client.address);
                NodeView::new(format!("asks {address}"))
                    .memory("address", address, "Where it thinks the service is.")
                    .memory("request", client.number, "The number of its last request.")
                    .countdown(Timer::Answer)
                    .points_at(client.address)
            }
            (CLIENT, _) => NodeView::default(),
            (REGISTRY, _) => {
                let home = format!("node {}", disk.home);
                NodeView::new(format!("says {home}"))
                    .disk("service", home, "Where the service is.")
                    .countdown(Timer::Move)
            }
            _ => NodeView::default().disk("service", yes_no(disk.serves), "Whether it runs here."),
        }
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("requests", totals.asked, "of the client"),
            figure("answered", totals.answered, "by whichever host ran the service"),
            trouble("given up", totals.given_up.count, "because the service did not answer"),
            figure("looked up", totals.look_ups, "how often the client asked the registry"),
            figure("moves", totals.moves, "of the service"),
        ])
    }
}
