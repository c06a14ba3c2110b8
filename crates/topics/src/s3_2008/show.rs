//! Facts, roles, node views, and the table of requests.

use super::params::{ARRIVAL, Command, DAMAGE_BELIEVED, GOSSIP, USUAL_MS};
use super::promises::{self, Service, agree, gossip_share, running};
use super::report::{Parcel, Report};
use super::{Memory, StateGossip, Totals, Turn, scene, servers};
use crate::common::text::percent;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Bindings, Cast, Cell, Choice, Cluster, Commands, Exhibit, Fact, Figure,
    Invariant, Layout, Ledger, LedgerRow, Liveness, NodeId, NodeView, Observation, Observe, Params,
    Role, Tone, Trace, Transition, Tuning,
};

type Seen<'a> = Observation<'a, StateGossip>;

impl Observe for StateGossip {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = promises::INVARIANTS;
    const FACTS: &'static [Fact<Self>] = FACTS;
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;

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

const FACTS: &[Fact<StateGossip>] = &[
    Fact::detail("report-written", "Node {node} writes a new report.", |seen| {
        new_report(seen).and(author(seen)).map(Bindings::node)
    }),
    Fact::detail("report-lost", "Node {node} keeps a bad report instead of its new one.", |seen| {
        let node = author(seen).filter(|_| new_report(seen).is_none())?;
        infected(seen).any(|server| server == node).then(|| Bindings::node(node))
    }),
    Fact::detail("everyone-knows", "The latest report has reached every running server.", |seen| {
        new_report(seen).filter(|report| !is_bad(seen, *report))?;
        agree(seen).then(Bindings::default)
    }),
    Fact::milestone(
        DAMAGE_BELIEVED,
        "Node {node} believes a damaged report dated {date}.",
        |seen| {
            let (node, parcel) = damaged(seen)?;
            new_report(seen).map(|_| Bindings::node(node).with("date", parcel.report))
        },
    ),
    Fact::milestone("damage-rejected", "Node {node} does not take a damaged report.", |seen| {
        let (node, _) = damaged(seen)?;
        new_report(seen).is_none().then(|| Bindings::node(node))
    }),
    Fact::detail("infected", "Node {node} gets the bad report from node {other}.", |seen| {
        infection(seen).filter(|_| !is_relapse(seen))
    }),
    Fact::detail("reinfected", "Node {node} gets the bad report back from node {other}.", |seen| {
        infection(seen).filter(|_| is_relapse(seen))
    }),
    Fact::milestone("all-infected", "Every server that is up holds a bad report.", |seen| {
        let holders = infected(seen).count();
        (holders > 0 && holders == running(seen).count()).then(Bindings::default)
    }),
    Fact::detail("load-cut", "Only {share} of the usual requests arrive.", |seen| {
        let share = USUAL_MS as f64 / seen.params().value(ARRIVAL.index()) as f64;
        (share < 1.0).then(|| Bindings::default().with("share", percent(share)))
    }),
    Fact::detail("gossip-stopped", "The servers no longer talk to each other.", |seen| {
        (!seen.params().on(GOSSIP)).then(Bindings::default)
    }),
    Fact::detail("request-served", "Node {node} serves a request.", |seen| {
        seen.changed(|totals, _| totals.served).and(seen.actor()).map(Bindings::node)
    }),
    Fact::milestone("service-down", "Most of the last requests have failed.", |seen| {
        seen.ghost().is_down().then(Bindings::default)
    }),
    Fact::milestone("all-clear", "After an outage, no bad report is left anywhere.", |seen| {
        is_all_clear(seen).then(Bindings::default)
    }),
    Fact::milestone("service-back", "No bad report is left, and requests succeed again.", |seen| {
        (seen.ghost().failures() == 0 && is_all_clear(seen)).then(Bindings::default)
    }),
];

/// The report that a server took in this step.
fn new_report(seen: &Seen<'_>) -> Option<Report> {
    seen.changed(|_, memory| memory.report).flatten()
}

/// The node that was asked for a new report in this step.
fn author(seen: &Seen<'_>) -> Option<NodeId> {
    let Choice::Command { node, call, .. } = seen.step().choice else { return None };
    (Command::COMMANDS.get(usize::from(call.command))?.spec.name == "report").then_some(*node)
}

/// Who took a bad report in this step, and from whom, unless it was damaged on the way.
fn infection(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, _) = seen.delivered().filter(|_| damaged(seen).is_none())?;
    new_report(seen).filter(|report| is_bad(seen, *report))?;
    Some(Bindings::node(id.to).with("other", id.from))
}

/// Whether the acting server has lost the report that it had during an outage.
fn is_relapse(seen: &Seen<'_>) -> bool {
    let before = seen.acted().and_then(|acted| acted.before.volatile.as_ref());
    seen.ghost().has_been_down && before.is_some_and(|memory| memory.report.is_none())
}

/// The damaged parcel that arrived in this step, and where.
fn damaged(seen: &Seen<'_>) -> Option<(NodeId, Parcel)> {
    let (id, message) = seen.delivered()?;
    message.parcel().filter(|parcel| !parcel.is_intact()).map(|parcel| (id.to, parcel))
}

fn is_bad(cluster: &Cluster<'_, StateGossip>, report: Report) -> bool {
    report.is_bad(cluster.world().now_us())
}

/// The servers that hold a bad report.
pub fn infected(cluster: &Cluster<'_, StateGossip>) -> impl Iterator<Item = NodeId> {
    running(cluster)
        .filter(|(_, memory)| memory.report.is_some_and(|report| is_bad(cluster, report)))
        .map(|(node, _)| node)
}

fn is_all_clear(seen: &Seen<'_>) -> bool {
    let mut parcels = seen.messages().filter_map(|(_, message)| message.parcel());
    seen.ghost().has_been_down
        && infected(seen).next().is_none()
        && !parcels.any(|parcel| is_bad(seen, parcel.report))
}
