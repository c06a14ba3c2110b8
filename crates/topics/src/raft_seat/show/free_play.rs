//! What a fault does to the sale: claims are still decided, or nobody can decide them.

use crate::common::absence::lost_anyway;
use crate::common::reach::running;
use crate::raft_seat::claim::{Answer, Buyer};
use crate::raft_seat::spec::{Owners, leader, why_too_few};
use crate::raft_seat::{SeatSale, params};
use engine::sim::free_play::{Aftermath, Ask, Work};
use engine::sim::{Cluster, Outcome};

/// Between two claims.
const PAUSE_MS: u32 = 300;

type After<'a> = Aftermath<'a, SeatSale>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    lost_anyway(after)
        .or_else(|| decided(after))
        .or_else(|| too_few(after))
        .or_else(|| stall(after))
}

/// A buyer without the seat tries again.
pub fn next_work(cluster: &Cluster<'_, SeatSale>, owners: &Owners) -> Work {
    let any = || running(cluster.world(), 0..cluster.nodes()).last();
    let Some(node) = leader(cluster).or_else(any) else { return Work::Ongoing };
    let buyer = if owners.has(Buyer::Ann) { Buyer::Bob } else { Buyer::Ann };
    Work::Requests(vec![Ask::new(PAUSE_MS, node, "claim").text(buyer.name())])
}

/// A claim was granted or refused in this step.
fn decided(after: &After<'_>) -> Option<String> {
    let now_us = after.event().time_us;
    let node = after.event().actor?;
    let (claim, outcome) = after.operations().iter().rev().find_map(|claim| match &claim.done {
        Some((at_us, outcome @ Outcome::Done(_))) if *at_us == now_us && claim.node == node => {
            Some((claim, outcome))
        }
        _ => None,
    })?;

    let buyer = claim.call.arguments.first()?;
    Some(if *outcome == Answer::Refused.outcome() {
        format!("Node {node} can answer, and refuses {buyer}: the seat is taken.")
    } else if after.ghost().are_two() {
        format!("Node {node} reaches a quorum, and gives {buyer} a seat that has two owners.")
    } else {
        format!("Node {node} reaches a quorum, and gives {buyer} the seat.")
    })
}

fn too_few(after: &After<'_>) -> Option<String> {
    why_too_few(after.world())?;
    let nodes = after.nodes();
    let needed = params::needed(after.params(), nodes);
    Some(format!(
        "A new claim needs {needed} of the {nodes} nodes, and no node can reach that many."
    ))
}

/// With quorums, nothing is sent twice.
fn stall(after: &After<'_>) -> Option<String> {
    let (node, sale) =
        after.up().find_map(|(node, _, memory)| Some((node, memory.sales.last()?)))?;
    let buyer = sale.buyer.name();
    after
        .is_silent()
        .then(|| format!("{buyer} waits: node {node} lacks answers, and doesn't ask again."))
}
