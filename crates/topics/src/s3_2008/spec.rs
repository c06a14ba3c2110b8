//! What the gossip of state promises: invariants, liveness, assumptions, and facts.

use super::params::{
    ARRIVAL, Command, DAMAGE_BELIEVED, GOSSIP, REQUESTS_GET_TURNS, TURN, USUAL_MS,
};
use super::report::{Parcel, Report};
use super::{Memory, StateGossip, TURNS_KEPT, Totals, Turn, servers};
use crate::common::text::percent;
use crate::common::timing::TIMERS_FIT;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Commands, Fact, Invariant, Liveness, NodeId,
    Observation, Params, Status, Transition, World,
};
use std::iter::repeat_n;

/// How many of the last requests the service is judged by.
pub const REQUESTS_KEPT: usize = 10;
const NEWS_SPREADS: &str = "news-spreads";

type Seen<'a> = Observation<'a, StateGossip>;

/// The service as its customers see it.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Service {
    /// Whether each of the last requests was served. The latest is last.
    pub outcomes: Vec<bool>,
    pub has_been_down: bool,
    /// Each node's totals after its last step.
    counted: SortedMap<NodeId, Totals>,
}

impl Service {
    pub fn take_in(&mut self, seen: &Transition<'_, StateGossip>) {
        let Some(node) = seen.actor() else { return };
        let Some(after) = seen.disk(node) else { return };
        let before = self.counted.insert(node, after.clone()).unwrap_or_default();
        self.outcomes.extend(repeat_n(false, after.failed.saturating_sub(before.failed) as usize));
        self.outcomes.extend(repeat_n(true, after.served.saturating_sub(before.served) as usize));
        self.outcomes.drain(..self.outcomes.len().saturating_sub(REQUESTS_KEPT));
        self.has_been_down |= self.is_down();
    }
    pub fn failures(&self) -> usize {
        self.outcomes.iter().filter(|is_served| !**is_served).count()
    }
    pub fn is_down(&self) -> bool {
        2 * self.failures() > REQUESTS_KEPT
    }
}

/// The servers that are up.
pub fn running<'a>(
    cluster: &Cluster<'a, StateGossip>,
) -> impl Iterator<Item = (NodeId, &'a Memory)> {
    cluster.up().filter(|(.., memory)| !memory.is_operator).map(|(node, _, memory)| (node, memory))
}

/// Whether all servers that are up hold the same report.
fn agree(cluster: &Cluster<'_, StateGossip>) -> bool {
    let mut reports = running(cluster).map(|(_, memory)| memory.report);
    reports.next().is_none_or(|first| reports.all(|report| report == first))
}

/// The share of the servers' last two turns that went to gossip alone, from 0 to 1.
pub fn gossip_share(cluster: &Cluster<'_, StateGossip>) -> f64 {
    let turns = || running(cluster).flat_map(|(_, memory)| memory.turns.iter().rev().take(2));
    let gossip = turns().filter(|turn| **turn == Turn::Gossip).count();
    gossip as f64 / turns().count().max(1) as f64
}

pub const INVARIANTS: &[Invariant<StateGossip>] = &[Invariant {
    name: REQUESTS_GET_TURNS,
    sentence: "No server spends 8 turns in a row on gossip alone.",
    check: |cluster, _| {
        if running(cluster).any(|(_, memory)| memory.only_gossips()) {
            // The first server to get there is no more at fault than the others, so none is marked.
            let says = format!("A server spent {TURNS_KEPT} turns in a row on gossip.");
            return Err(Broken { nodes: Vec::new(), says });
        }
        Ok(())
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[TIMERS_FIT.only(&[NEWS_SPREADS])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    NEWS_SPREADS,
    "All servers that are up come to hold the same report.",
    within_us,
    |world| agree(&world.cluster()),
)
.moves_with(&["everyone-knows"])
.stuck_when(|world| (!world.params().on(GOSSIP)).then_some("gossip is stopped"))
.behind_when(why_idle)];

/// Each request takes a server's report to the next partner. This allows for going round twice.
fn within_us(params: &Params, nodes: u16) -> u64 {
    2 * u64::from(nodes) * (params.us(ARRIVAL) + params.us(TURN))
}

fn why_idle(world: &World) -> Option<&'static str> {
    let working = servers(world.nodes()).filter(|server| world.status(*server) == Status::Up);
    (working.count() < 2).then_some("no two servers are running")
}

pub const FACTS: &[Fact<StateGossip>] = &[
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
