//! Why no value is chosen: too few acceptors, or a duel of proposers.

use crate::common::absence::present;
use crate::common::quorum::quorum;
use crate::paxos::spec::DUEL;
use crate::paxos::synod::Synod;
use crate::paxos::synod::params::{BACK_OFF, PHASE_1, PHASE_2};
use engine::sim::{Cluster, NodeId};

pub type Nodes<'a> = Cluster<'a, Synod>;

/// After this many rounds without an end, rival proposers are in a duel.
pub const DUEL_ROUNDS: u32 = 6;

/// Why no proposer is getting anywhere, as a clause.
pub fn why_stalled(cluster: &Nodes<'_>) -> Option<&'static str> {
    let proposers = proposers(cluster);
    let lacks_quorum =
        |node: &NodeId| present(cluster.world(), *node, 0..cluster.nodes()) < needed(cluster);
    if proposers.is_empty() {
        let is_open = cluster.world().ghost::<Synod>()?.chosen().next().is_none();
        return (is_open && last_round(cluster) > 0).then_some("no proposer is running");
    }
    if is_duel(cluster) {
        return Some(DUEL);
    }
    let is_known = cluster.up().any(|(_, disk, _)| disk.learned.is_some());
    (!is_known && proposers.iter().all(lacks_quorum)).then_some("no proposer reaches a quorum")
}

/// Whether proposers that never wait have been spoiling each other's ballots for a while.
pub fn is_duel(cluster: &Nodes<'_>) -> bool {
    !cluster.params().on(BACK_OFF)
        && last_round(cluster) >= DUEL_ROUNDS
        && proposers(cluster).len() > 1
}

pub fn proposers(cluster: &Nodes<'_>) -> Vec<NodeId> {
    cluster.up().filter(|(.., memory)| memory.proposer.is_some()).map(|(node, ..)| node).collect()
}

pub fn last_round(cluster: &Nodes<'_>) -> u32 {
    cluster.ids().filter_map(|node| Some(cluster.disk(node)?.highest)).max().unwrap_or(0)
}

/// How many acceptors a ballot needs for both of its phases.
pub fn needed(cluster: &Nodes<'_>) -> u16 {
    let size = |phase| quorum(cluster.params(), phase, cluster.nodes());
    size(PHASE_1).max(size(PHASE_2))
}
