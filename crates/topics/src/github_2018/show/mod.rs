//! What the page shows of the four nodes.

mod scene;

use super::spec::{self, Ghost, facts, took_us};
use super::{APP, Copying, Failover, ORCHESTRATOR, Stable, Volatile};
use crate::common::text::{several, whole_ms};
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning,
};

impl Observe for Failover {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn observe(ghost: &mut Ghost, seen: &Transition<'_, Self>) {
        ghost.observe(seen);
    }
    fn layout(_: u16, _: &Params) -> Layout {
        // As on a map, the west coast is on the left.
        Layout { linked: None, ..Layout::columns([2..4, 0..2]) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("application", Figure::Server).titled("App"),
            Actor::the("east database", Figure::Database).titled("East"),
            Actor::the("west database", Figure::Database).titled("West"),
            Actor::the("orchestrator", Figure::Coordinator),
        ];
        Cast::new(CAST)
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node == APP
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        let is_primary = disk.epoch.primary() == memory.node;
        match (memory.node, memory.copying) {
            (APP, _) => Role::member("writing", "A", Tone::Neutral),
            (ORCHESTRATOR, _) => Role::member("watching", "O", Tone::Neutral),
            _ if is_primary && memory.has_resigned => Role::member("resigned", "R", Tone::Pending),
            _ if is_primary => Role::leader("primary", "P"),
            (_, Copying::InStep) => Role::member("replica", "R", Tone::Follower),
            (_, Copying::Behind) => Role::member("catching up", "R", Tone::Pending),
            (_, Copying::Diverged) => Role::member("can't copy", "R", Tone::Bad),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let view = match node {
            APP => NodeView::new(format!("to the {}", disk.epoch.coast())),
            ORCHESTRATOR => NodeView::new(format!("chose {}", disk.epoch.coast())),
            _ => NodeView::new(several(disk.log.count(), "write"))
                .disk("log", &disk.log, "The writes that it serves.")
                .disk("saved", &disk.saved, "Writes in a file that a rebuild leaves alone."),
        };
        view.disk("primary", disk.epoch.coast(), "Where it thinks that the primary is.")
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Outside(320, 54)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, ghost: &Ghost, _: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, ghost, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, ghost: &Ghost, _: &Trace) -> Vec<Exhibit> {
        vec![writes(cluster, ghost).into()]
    }
}

fn writes(cluster: &Cluster<'_, Failover>, ghost: &Ghost) -> Ledger {
    let row = |label: &str, note: &str, value: &dyn ToString| {
        LedgerRow::new(label).note(note).cell(Cell::new(value.to_string()))
    };
    let unanswered = cluster.memory(APP).map_or(0, |app| app.unanswered);
    let took = took_us(cluster).map_or("–".to_owned(), whole_ms);
    Ledger::new("Writes", "What has become of the application's writes.").columns(["now"]).rows([
        row("stranded", "confirmed, and only the replica has them", &ghost.stranded(cluster).len()),
        row("lost", "confirmed, and no copy is left", &ghost.lost(cluster)),
        row("unanswered", "sent since the last confirmation", &unanswered),
        row("time", "of the last confirmed write", &took),
    ])
}
