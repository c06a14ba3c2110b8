//! How the nodes appear: their places, names, roles, and views, and the table of the record.

mod scene;

use super::spec::{self, facts};
use super::{CLIENT, DnsPlans, PLANNER, Plan, ROUTE_53, Stable, Step, Timer, Volatile};
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Tuning, list,
};
use std::ops::Range;

impl Observe for DnsPlans {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn layout(_: u16, _: &Params) -> Layout {
        // Four columns would leave no room for messages, so the client shares that of Route 53.
        let shape = Layout::columns([0..1, 1..3, 3..5]).shape;
        Layout { shape, ..Layout::columns([0..1, 1..3, 3..4, 4..5]) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("Planner", Figure::Coordinator),
            Actor::lettered("Enactor", Figure::Server),
            Actor::the("DNS service", Figure::Database).titled("Route 53"),
            Actor::the("client", Figure::Person),
        ];
        Cast::new(CAST).times(1, 2)
    }
    fn clients(nodes: u16) -> Range<u16> {
        CLIENT.0..nodes
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node == PLANNER || node == ROUTE_53
    }
    fn role(disk: &Stable, memory: &Volatile) -> Role {
        match memory {
            Volatile::Planner => Role::member("ready", "P", Tone::Neutral),
            Volatile::Enactor(step) => enactor_role(*step),
            Volatile::Route53 if disk.record.resolve().is_none() => {
                Role::member("empty record", "!", Tone::Bad)
            }
            Volatile::Route53 => Role::member("serving", "R", Tone::Neutral),
            Volatile::Client(Some(None)) => Role::client("locked out", "!", Tone::Bad),
            Volatile::Client(_) => Role::client("asking", "C", Tone::Follower),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(Stable { newest, record }) = cluster.disk(node) else {
            return NodeView::default();
        };
        match (node, cluster.memory(node)) {
            (PLANNER, _) => NodeView::new(format!("plan {newest}"))
                .disk("newest", newest, "The last plan that it made.")
                .countdown(Timer::Plan),
            (ROUTE_53, _) => NodeView::new(format!("plan {}", record.live))
                .disk("live", record.live, "The plan that the name points to.")
                .disk("stored", list(record.stored.iter(), "none"), "The plans that it has."),
            (_, Some(Volatile::Enactor(step))) => {
                holding(step.plan(), "The plan that it is working on.")
            }
            (_, Some(Volatile::Client(last))) => {
                holding(last.flatten(), "The plan whose addresses were in its last answer.")
                    .countdown(Timer::Lookup)
            }
            _ => NodeView::default(),
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, (): &(), trace: &Trace, _: u64) -> Scene {
        scene::scene(cluster, trace).unwrap_or_default()
    }
    fn exhibits(cluster: &Cluster<'_, Self>, (): &(), _: &Trace) -> Vec<Exhibit> {
        Vec::from_iter(plans(cluster).map(Exhibit::from))
    }
}

fn holding(plan: Option<Plan>, help: &'static str) -> NodeView {
    let badge = plan.map_or("no plan".to_owned(), |plan| format!("plan {plan}"));
    NodeView::new(badge).memory("plan", list(plan, "none"), help)
}

fn enactor_role(step: Step) -> Role {
    match step {
        Step::Idle => Role::member("idle", "I", Tone::Neutral),
        Step::Fetching => Role::member("fetching", "F", Tone::Neutral),
        Step::Checking(_) | Step::CheckingAgain(_) => Role::member("checking", "?", Tone::Pending),
        Step::Working(_) => Role::member("working", "W", Tone::Candidate),
        Step::Writing(_) => Role::member("writing", "W", Tone::Candidate),
        Step::Cleaning(_) => Role::member("cleaning", "C", Tone::Follower),
        Step::Failed(_) => Role::member("write failed", "!", Tone::Bad),
    }
}

fn plans(cluster: &Cluster<'_, DnsPlans>) -> Option<Ledger> {
    let record = &cluster.disk(ROUTE_53)?.record;
    let tone = if record.resolve().is_some() { Tone::Good } else { Tone::Bad };
    let rows = [
        LedgerRow::new("newest plan").cell(Cell::new(cluster.disk(PLANNER)?.newest)),
        LedgerRow::new("live plan").cell(Cell::new(record.live).tone(tone)),
        LedgerRow::new("plans stored").cell(Cell::new(record.stored.len())),
    ];
    let caption = "What the Planner has made, and what Route 53 has.";
    Some(Ledger::new("Plans", caption).columns(["now"]).rows(rows))
}
