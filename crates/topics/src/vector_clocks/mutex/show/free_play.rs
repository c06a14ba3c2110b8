//! Who waits for whom after a fault. The algorithm needs every node and every message.

use crate::common::absence::{absent, lost_anyway};
use crate::common::reach::running;
use crate::vector_clocks::mutex::Mutex;
use crate::vector_clocks::mutex::params::{ASKS, HEAR_FROM_ALL};
use crate::vector_clocks::mutex::spec::grants::Grants;
use crate::vector_clocks::mutex::spec::{awaited, is_stalled};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, Messages, NodeId};

type After<'a> = Aftermath<'a, Mutex>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if after.up().next().is_none() {
        return Some(
            "Every node is down, so nobody asks for the resource. The queues stay on disk."
                .to_owned(),
        );
    }
    if let Some(entered) = after.fired("entered").filter(|_| !after.params().on(HEAR_FROM_ALL)) {
        let node = entered.nodes.first()?;
        return Some(format!(
            "Node {node} takes the resource without waiting to hear from every node."
        ));
    }
    match after.fault() {
        Fault::Crash(node) => crashed(after, node),
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Cut => cut(after),
        _ => repaired(after),
    }
}

pub fn next_work(cluster: &Cluster<'_, Mutex>, _: &Grants) -> Work {
    if cluster.params().on(ASKS) {
        return Work::Ongoing;
    }
    let nodes = running(cluster.world(), 0..cluster.nodes());
    Work::Requests(nodes.map(|node| Ask::new(50, node, "enter")).collect())
}

fn crashed(after: &After<'_>, node: NodeId) -> Option<String> {
    if after.disk(node)?.is_inside {
        return Some(format!(
            "Node {node} crashed with the resource. Only its own Release frees that: there is no lease that could expire."
        ));
    }

    let (waiter, other) = stall(after, |_, other| other == node)?;
    Some(if other == node {
        format!(
            "Node {waiter} can't take the resource without word from node {node}, which is down: one crash halts everybody."
        )
    } else {
        format!(
            "Node {waiter} is already stuck waiting for node {other}, and now node {node} can't answer requests either."
        )
    })
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let (waiter, other) = stall(after, |waiter, other| waiter == id.to && other == id.from)?;
    Some(format!(
        "Nobody resends node {}'s “{}”, and the turns stop: node {waiter} waits for word from node {other}.",
        id.from,
        message.label()
    ))
}

fn cut(after: &After<'_>) -> Option<String> {
    let (waiter, other) = stall(after, |waiter, other| !after.can_talk(waiter, other))?;
    Some(match absent(after.world(), waiter, [other]) {
        Some(absence) => format!(
            "Node {waiter} can't take the resource: {absence}, and a majority isn't enough here."
        ),
        None => format!(
            "Node {waiter} is stuck behind node {other}, and no Request or Release can cross the cut."
        ),
    })
}

fn repaired(after: &After<'_>) -> Option<String> {
    if let Some(entered) = after.fired("entered").filter(|_| !after.ghost().has_lost) {
        let node = entered.nodes.first()?;
        return Some(format!(
            "No message was lost in the meantime, so the queues still agree, and node {node} takes its turn."
        ));
    }

    let (waiter, other) = stall(after, |waiter, other| !after.can_talk(waiter, other))?;
    Some(match absent(after.world(), waiter, [other]) {
        Some(absence) => {
            format!("This repair isn't enough for node {waiter} to take the resource: {absence}.")
        }
        None => format!(
            "Node {waiter} can reach node {other}, but still waits for it: the repair brings back no lost message."
        ),
    })
}

/// Once the turns have stopped: a node and one that it waits for, a `preferred` pair if there is one.
fn stall(
    after: &After<'_>,
    preferred: impl Fn(NodeId, NodeId) -> bool,
) -> Option<(NodeId, NodeId)> {
    if !is_stalled(after.world()) {
        return None;
    }
    let waits = after.up().flat_map(|(node, disk, _)| {
        awaited(after, node, disk).into_iter().map(move |other| (node, other))
    });
    waits.min_by_key(|(waiter, other)| {
        (!preferred(*waiter, *other), after.disk(*waiter).and_then(|disk| disk.request(*waiter)))
    })
}
