//! What the fleet shows: its cast, roles, views, and the count of answers.

mod scene;

use super::params::PAUSED;
use super::spec::{self, Answers, is_resizing, servers_out};
use super::{METADATA, Renewal, Stable, Timer, Volatile, work_us};
use crate::common::text::whole_ms;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning,
};

impl Observe for Renewal {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

    fn observe(answers: &mut Answers, seen: &Transition<'_, Self>) {
        spec::observe(answers, seen);
    }
    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::star(METADATA, nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("metadata service", Figure::Coordinator).titled("Metadata"),
            Actor::lettered("server", Figure::Database),
        ];
        Cast::new(CAST)
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node == METADATA
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        match memory {
            _ if is_resizing(disk, memory) => Role::member("growing", "+", Tone::Pending),
            Volatile { is_metadata: true, line, .. } if line.is_empty() => {
                Role::member("idle", "M", Tone::Neutral)
            }
            _ if disk.order.is_some() => Role::member("too busy", "M", Tone::Candidate),
            Volatile { is_metadata: true, .. } => Role::member("working", "M", Tone::Candidate),
            Volatile { is_serving: true, .. } => Role::member("serving", "S", Tone::Good),
            _ => Role::member("out of service", "!", Tone::Bad),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let (Some(disk), Some(memory)) = (cluster.disk(node), cluster.memory(node)) else {
            return NodeView::default();
        };
        if node == METADATA {
            let work = whole_ms(work_us(disk, cluster.params()));
            return NodeView::new(format!("{work} each"))
                .disk("work", work, "How long it works on one answer.")
                .memory("line", memory.line.len(), "The requests that it holds.");
        }
        let badge = match (memory.is_serving, memory.is_waiting) {
            (_, true) if cluster.params().on(PAUSED) => "held back",
            (true, true) => "asking",
            (true, false) => "confirmed",
            (false, true) => "asking again",
            (false, false) => "backing off",
        };
        NodeView::new(badge)
            .disk("request", disk.request, "The number of its latest request.")
            .countdown(Timer::Timeout)
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Answers, _: &Trace, _: u64) -> Scene {
        scene::scene(cluster)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, answers: &Answers, _: &Trace) -> Vec<Exhibit> {
        let rows = [
            LedgerRow::new("answers in time").cell(Cell::new(answers.in_time)),
            LedgerRow::new("late answers").cell(Cell::new(answers.late)),
            LedgerRow::new("servers out of service").cell(Cell::new(servers_out(cluster))),
        ];
        let caption =
            "A late answer takes as much work as any other, and its server throws it away.";
        vec![Ledger::new("Answers", caption).columns(["count"]).rows(rows).into()]
    }
}
