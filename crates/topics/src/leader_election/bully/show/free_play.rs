//! What a fault does to Bully: another coordinator, two of them, or no election at all.

use crate::common::absence::{absent, lost_anyway};
use crate::leader_election::bully::params::CHECK;
use crate::leader_election::bully::{Bully, Call, Message, Procedure, Status, is_coordinator};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, Bully>;
type Nodes<'a> = Cluster<'a, Bully>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some(
            "Every node is down. The first to restart will find nobody above it.".to_owned(),
        );
    }
    lost_anyway(after).or_else(|| left_out(after)).or_else(|| outcome(after))
}

/// The coordinator's checks never end.
pub fn next_work(_: &Nodes<'_>, _: &()) -> Work {
    Work::Ongoing
}

/// The coordinator under which a node is at work, as long as the node can hear it.
fn followed(cluster: &Nodes<'_>, node: NodeId) -> Option<NodeId> {
    let memory = cluster.memory(node)?;
    let coordinator = memory.c?;
    let is_at_work = memory.s == Status::Normal && !memory.procedure.is_election();
    let is_heard =
        cluster.memory(coordinator).is_some() && !cluster.world().is_cut(coordinator, node);
    (is_at_work && is_heard).then_some(coordinator)
}

/// The lowest and the highest coordinator, once no node has a reason for an election.
fn settled(cluster: &Nodes<'_>) -> Option<(NodeId, NodeId)> {
    let all: Vec<NodeId> =
        cluster.up().map(|(node, ..)| followed(cluster, node)).collect::<Option<_>>()?;
    Some((*all.iter().min()?, *all.iter().max()?))
}

fn outcome(after: &After<'_>) -> Option<String> {
    let (low, high) = settled(after)?;
    let is_unchanged = settled(&after.at_fault()) == Some((low, high));
    // It takes a check to show that nothing follows.
    if is_unchanged && after.elapsed_us() < after.params().us(CHECK) {
        return None;
    }

    if low != high {
        Some(split(after, low, high))
    } else if is_unchanged {
        undisturbed(after, high)
    } else {
        elected(after, high)
    }
}

fn split(after: &After<'_>, low: NodeId, high: NodeId) -> String {
    let both = format!("nodes {low} and {high}");
    match after.fault() {
        Fault::Cut if !after.can_talk(low, high) => format!(
            "Bully can't tell a cut from a crash, and needs no majority: {both} each coordinate a side."
        ),
        Fault::Heal if after.can_talk(low, high) => format!(
            "Healing leaves the cluster split between {both}: checks ask whether a node works, but not for whom."
        ),
        Fault::Crash(node) => {
            format!("Node {node} is down, and the others are split: {both} both coordinate.")
        }
        Fault::Restart(node) => format!(
            "Node {node} is back at work, but the cluster is split: {both} both coordinate."
        ),
        _ => format!("Bully takes silence for a crash, so {both} both coordinate."),
    }
}

fn undisturbed(after: &After<'_>, coordinator: NodeId) -> Option<String> {
    Some(match after.fault() {
        Fault::Drop(_) => format!(
            "One lost “{}” starts no election: coordinator {coordinator} checks again before any follower gives up on it.",
            after.dropped()?.1.label()
        ),
        Fault::Crash(node) => format!(
            "Node {node} is down, but no election follows: the others have coordinator {coordinator}, which needs no majority."
        ),
        _ => format!(
            "Every running node hears coordinator {coordinator}, so nobody starts an election."
        ),
    })
}

fn elected(after: &After<'_>, winner: NodeId) -> Option<String> {
    let above = absent(after.world(), winner, after.ids().filter(|node| *node > winner));

    if after.up().any(|(node, ..)| node > winner) {
        return None;
    }

    Some(match (after.fault(), above) {
        (Fault::Drop(_), _) => elected_despite_drop(after, winner)?,
        (Fault::Restart(node), _) if node == winner => format!(
            "Node {node} is back and outranks every running node, so it takes over: hence the name Bully."
        ),
        (Fault::Restart(node), _) => format!(
            "Node {node} is back, but outranked. It gets work again through an election, which node {winner} wins."
        ),
        (Fault::Crash(node), Some(above)) if node > winner => format!(
            "{above}, so nobody above node {winner} answers, and it takes over as the coordinator."
        ),
        (Fault::Crash(node), _) => format!(
            "Node {node} is down, so the election ends without it: node {winner} is the highest running node, and coordinates."
        ),
        _ => format!(
            "Node {winner} reaches every running node and outranks them all, so it is the only coordinator."
        ),
    })
}

fn elected_despite_drop(after: &After<'_>, winner: NodeId) -> Option<String> {
    let (id, dropped) = after.dropped()?;
    let label = dropped.label();
    let node = id.to;
    let is_step_of_winner = id.from == winner
        && matches!(
            dropped,
            Message::Call { call: Call::Halt | Call::NewCoordinator | Call::Ready(_), .. }
        );

    Some(if is_step_of_winner && after.memory(winner)?.up.contains(&node) {
        format!(
            "Node {node} missed “{label}”, so node {winner} needed a second election to get every running node to work."
        )
    } else {
        format!(
            "Despite the dropped “{label}”, every running node ends up working for the highest, node {winner}."
        )
    })
}

/// A node defers to a higher one, whose coordinator will hold no election for it.
fn left_out(after: &After<'_>) -> Option<String> {
    let (id, Message::Answer { .. }) = after.delivered()? else { return None };
    let node = id.to;
    let higher = id.from;
    let before = after.actor_before()?.volatile.as_ref()?;
    let coordinator = followed(after, higher)?;

    let defers =
        before.procedure == Procedure::AskHigher && higher > node && !is_coordinator(before);
    let is_overlooked = before.s == Status::Normal || !after.can_talk(node, coordinator);
    (defers && is_overlooked && followed(after, node).is_none()).then(|| format!("Node {node} is left without a coordinator: it defers to node {higher}, which is at work and sees no need for an election."))
}
