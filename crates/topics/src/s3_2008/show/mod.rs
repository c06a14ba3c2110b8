//! Roles, node views, and the table of requests.

mod scene;

use super::spec::{self, Service, gossip_share, infected};
use super::{Memory, StateGossip, Totals, Turn, servers};
use crate::common::text::percent;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning,
};

impl Observe for StateGossip {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::ring(nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] =
            &[Actor::the("operator", Figure::Person), Actor::numbered("server", Figure::Server)];
        Cast::new(CAST)
    }
    fn observe(service: &mut Service, seen: &Transition<'_, Self>) {
        service.take_in(seen);
    }
    fn role(_: &Totals, memory: &Memory) -> Role {
        if memory.is_operator {
            Role::member("on call", "O", Tone::Neutral)
        } else if memory.turns.ends_with(&[Turn::Gossip; 2]) {
            Role::member("gossiping", "G", Tone::Candidate)
        } else {
            Role::member("serving", "S", Tone::Good)
        }
    }
    fn trouble(cluster: &Cluster<'_, Self>, node: NodeId) -> Option<&'static str> {
        infected(cluster).any(|server| server == node).then_some("infected")
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(memory) = cluster.memory(node).filter(|memory| !memory.is_operator) else {
            return NodeView::default();
        };
        let date = memory.report.map(|report| format!("dated {report}"));
        let date = date.unwrap_or_else(|| "no report".to_owned());
        NodeView::new(&date)
            .memory("report", date, "The report with the latest date that it has seen.")
            .memory("waiting", memory.deadlines_us.len(), "Requests that wait for a turn.")
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, service: &Service, _: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, service, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Service, _: &Trace) -> Vec<Exhibit> {
        let row = |label: &str, count: fn(&Totals) -> u32| {
            let totals = servers(cluster.nodes()).filter_map(|server| cluster.disk(server));
            LedgerRow::new(label).cell(Cell::new(totals.map(count).sum::<u32>()))
        };
        let rows = [
            row("served", |totals| totals.served),
            row("failed", |totals| totals.failed),
            LedgerRow::new("time on gossip")
                .note("in the last turns")
                .cell(Cell::new(percent(gossip_share(cluster)))),
        ];
        vec![Ledger::new("Requests so far", "At all servers together.").rows(rows).into()]
    }
}
