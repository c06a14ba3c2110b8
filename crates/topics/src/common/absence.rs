//! Whom a node can't reach, and why, in the words of an answer to a fault.

use super::text::several;
use engine::sim::free_play::{Aftermath, Fault};
use engine::sim::{Messages, NodeId, Protocol, Status, World, list};
use english::plural;
use std::ops::Range;

/// A sentence counts nodes beyond this many, and doesn't name them.
const NAMED_MAX: usize = 3;

/// "bank A", "nodes 1 and 2", "5 nodes". The nodes are of one kind.
pub fn named(world: &World, nodes: &[NodeId]) -> String {
    let names = world.names();
    let Some((last, others)) = nodes.split_last() else { return "nobody".to_owned() };
    if others.is_empty() {
        return names.full(*last);
    }
    if nodes.len() > NAMED_MAX {
        return several(nodes.len(), names.noun(*last));
    }

    let noun = plural(nodes.len() as u64, names.noun(*last));
    let comma = if others.len() > 1 { "," } else { "" };
    let others = list(others.iter().map(|node| names.short(*node)), "");
    format!("{noun} {others}{comma} and {}", names.short(*last))
}

fn answers(world: &World, asker: NodeId, node: NodeId) -> bool {
    world.status(node) == Status::Up && !world.is_cut(asker, node) && !world.is_cut(node, asker)
}

/// How many of these nodes could answer `asker`, which counts too if it is among them.
pub fn present(world: &World, asker: NodeId, nodes: Range<u16>) -> u16 {
    nodes.map(|node| u16::from(answers(world, asker, NodeId(node)))).sum()
}

/// Those of these nodes that can't answer `asker`, as a clause: "nodes 1 and 2 are down".
pub fn absent(
    world: &World,
    asker: NodeId,
    nodes: impl IntoIterator<Item = NodeId>,
) -> Option<String> {
    let nodes = Vec::from_iter(nodes.into_iter().filter(|node| !answers(world, asker, *node)));
    let status = world.status(*nodes.first()?);
    let are_alike = nodes.iter().all(|node| world.status(*node) == status);
    let state = match status {
        Status::Down if are_alike => "down",
        Status::Up if are_alike => "across the cut",
        _ => "out of reach",
    };
    let verb = if nodes.len() == 1 { "is" } else { "are" };
    Some(format!("{} {verb} {state}", named(world, &nodes)))
}

/// [`absent`] for one node, with a lead-in if the latest move is not why it can't answer.
pub fn out_of_reach<P: Protocol>(
    after: &Aftermath<'_, P>,
    asker: NodeId,
    node: NodeId,
) -> Option<String> {
    let absent = absent(after.world(), asker, [node])?;
    let lead = match after.fault() {
        fault if fault.is_repair() => "despite the repair, ",
        Fault::Cut if after.is_down(node) => "cut or not, ",
        Fault::Crash(other) if other != node => "besides this crash, ",
        _ => "",
    };
    Some(format!("{lead}{absent}"))
}

/// The answer to dropping a message that an earlier fault was about to lose.
pub fn lost_anyway<P: Protocol>(after: &Aftermath<'_, P>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let why = if after.is_down(id.to) {
        "down"
    } else if after.world().is_cut(id.from, id.to) {
        "across the cut"
    } else {
        return None;
    };
    Some(format!("“{}” would have been lost anyway: node {} is {why}.", message.label(), id.to))
}

/// "node 1 is back, but ", with this conjunction. Empty unless the latest move was a repair.
pub(crate) fn repaired<P: Protocol>(after: &Aftermath<'_, P>, conjunction: &str) -> String {
    match after.fault() {
        Fault::Heal => format!("the link is back, {conjunction} "),
        Fault::Restart(node) => format!("node {node} is back, {conjunction} "),
        _ => String::new(),
    }
}
