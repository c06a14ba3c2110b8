//! What the servers promise, and how their customers have fared.

use super::params::{ARRIVAL, GOSSIP, REQUESTS_GET_TURNS, TURN};
use super::{Memory, StateGossip, TURNS_KEPT, Totals, Turn, servers};
use crate::common::timing::TIMERS_FIT;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Assumption, Broken, Cluster, Invariant, Liveness, NodeId, Params, Status, Transition, World,
};
use std::iter::repeat_n;

/// How many of the last requests the service is judged by.
pub const REQUESTS_KEPT: usize = 10;
const NEWS_SPREADS: &str = "news-spreads";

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
pub fn agree(cluster: &Cluster<'_, StateGossip>) -> bool {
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
