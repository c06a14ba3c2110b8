//! What a fault does to the textbooks' Bully: another coordinator, two of them, or no election.

use crate::common::absence::{absent, lost_anyway};
use crate::leader_election::textbook_bully::params::HEARTBEAT;
use crate::leader_election::textbook_bully::{Message, Phase, TextbookBully};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, TextbookBully>;
type Nodes<'a> = Cluster<'a, TextbookBully>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some(
            "Every node is down. The first to restart will get no OK, and win.".to_owned(),
        );
    }
    lost_anyway(after).or_else(|| left_out(after)).or_else(|| outcome(after))
}

/// The coordinator's heartbeats never end.
pub fn next_work(_: &Nodes<'_>, _: &()) -> Work {
    Work::Ongoing
}

/// Whether `leader` thinks it is the coordinator, and its announcements reach `node`.
fn hears(cluster: &Nodes<'_>, node: NodeId, leader: NodeId) -> bool {
    let leads = cluster.memory(leader).is_some_and(|memory| memory.is_coordinator());
    leads && leader >= node && !cluster.world().is_cut(leader, node)
}

/// The highest coordinator that a node hears, which may be the node itself.
fn highest_heard(cluster: &Nodes<'_>, node: NodeId) -> Option<NodeId> {
    cluster.ids().filter(|leader| hears(cluster, node, *leader)).max()
}

/// The lowest and the highest coordinator, once every node follows the highest that it hears.
fn settled(cluster: &Nodes<'_>) -> Option<(NodeId, NodeId)> {
    // An Election on its way will start another one.
    if cluster.messages().any(|(_, message)| *message == Message::Election) {
        return None;
    }

    let mut followed = Vec::new();
    for (node, _, memory) in cluster.up() {
        let coordinator = highest_heard(cluster, node)?;
        if memory.phase != Phase::Idle || memory.coordinator != Some(coordinator) {
            return None;
        }
        followed.push(coordinator);
    }
    Some((*followed.iter().min()?, *followed.iter().max()?))
}

fn outcome(after: &After<'_>) -> Option<String> {
    let (low, high) = settled(after)?;
    let is_unchanged = settled(&after.at_fault()) == Some((low, high))
        && after.fired_since("election-started").is_none();
    // It takes a round of heartbeats to show that nothing follows.
    if is_unchanged && after.elapsed_us() < after.params().us(HEARTBEAT) {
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
    let both = format!("nodes {low} and {high} are both coordinators");
    match after.fault() {
        Fault::Cut => format!("Bully takes a cut for a crash, and needs no majority: {both}."),
        Fault::Crash(node) => format!("Node {node} is down, and the network is still cut: {both}."),
        Fault::Restart(node) => {
            format!("Node {node} is back, but the network is still cut: {both}.")
        }
        _ => format!("Node {low} still can't hear node {high}, so {both}."),
    }
}

fn undisturbed(after: &After<'_>, coordinator: NodeId) -> Option<String> {
    match after.fault() {
        Fault::Drop(_) => {
            let (lost, Message::Heartbeat) = after.dropped()? else {
                return despite_drop(after, coordinator);
            };
            let (next, _) = after.delivered()?;
            (next.to == lost.to).then(|| {
                format!(
                    "One lost heartbeat starts no election: node {} hears from its coordinator \
                     again before it times out.",
                    lost.to
                )
            })
        }
        Fault::Crash(node) => Some(format!(
            "Node {node} is down, but no election follows: coordinator {coordinator} is still \
             running, and needs no majority."
        )),
        _ => Some(format!(
            "Every running node hears coordinator {coordinator}, so nobody starts an election."
        )),
    }
}

fn elected(after: &After<'_>, winner: NodeId) -> Option<String> {
    let above = absent(after.world(), winner, after.ids().filter(|node| *node > winner));

    Some(match (after.fault(), above) {
        (Fault::Drop(_), _) => despite_drop(after, winner)?,
        (Fault::Restart(node), _) if node == winner => format!(
            "Node {node} is back and outranks every running node, so it takes over: hence the \
             name Bully."
        ),
        (Fault::Restart(node), _) => {
            format!("Node {node} is back, but outranked: it follows node {winner}.")
        }
        (Fault::Crash(node), Some(above)) if node > winner => {
            format!("{above}, so node {winner} gets no OK, and is the coordinator.")
        }
        (Fault::Crash(node), _) => format!(
            "Node {node} is down, and the election ends without it: node {winner} is the highest \
             running node."
        ),
        _ => format!(
            "Every running node hears node {winner}, which outranks them all, so it is the only \
             coordinator."
        ),
    })
}

fn despite_drop(after: &After<'_>, winner: NodeId) -> Option<String> {
    let label = after.dropped()?.1.label();
    Some(if after.fired_since("two-leaders").is_some() {
        format!(
            "After the dropped “{label}”, two nodes were coordinators for a moment. Now all follow \
             node {winner}."
        )
    } else {
        format!(
            "Despite the dropped “{label}”, every running node follows the highest, node {winner}."
        )
    })
}

/// A node gives way to a higher one, whose coordinator it can't hear.
fn left_out(after: &After<'_>) -> Option<String> {
    after.fired("gave-way")?;
    let (id, _) = after.delivered()?;
    let node = id.to;
    let higher = id.from;
    let coordinator = highest_heard(after, higher)?;

    highest_heard(after, node).is_none().then(|| {
        format!(
            "Node {node} is left without a coordinator: it can't hear node {coordinator}, and \
             can't win while node {higher} answers OK."
        )
    })
}
