//! The faults that last in a world: whom they stop, and whom they cut off.

use crate::sim::{NodeId, Status, World};

pub(super) fn ids(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.nodes()).map(NodeId)
}

pub(super) fn having(world: &World, status: Status) -> impl Iterator<Item = NodeId> {
    ids(world).filter(move |node| world.status(*node) == status)
}

pub(super) fn holds_message(world: &World) -> bool {
    world.in_flight_unordered().any(|flight| flight.ends_us == u64::MAX)
}

/// Whether a node, a link, or a message is stopped.
pub(super) fn is_any(world: &World) -> bool {
    ids(world).any(|node| world.status(node) != Status::Up)
        || world.has_cuts()
        || holds_message(world)
}

/// The largest group of running nodes that all hear each other and nobody else. `None` if there is
/// no clean line around it, as with a link that is cut in one direction.
pub(super) fn largest_side(world: &World) -> Option<Vec<NodeId>> {
    let running: Vec<NodeId> = having(world, Status::Up).collect();
    // The page asks in every frame, and a thousand nodes make a million pairs. Only cuts need them.
    if world.links_handle().cuts.is_empty() {
        let group = |node: &NodeId| world.groups().get(node.index()).copied().unwrap_or(0);
        let mut sizes = [0_usize; 256];
        running.iter().for_each(|node| sizes[usize::from(group(node))] += 1);
        let largest = running.iter().map(group).max_by_key(|of| sizes[usize::from(*of)])?;
        return Some(running.iter().copied().filter(|node| group(node) == largest).collect());
    }
    let side = running.iter().map(|node| near(world, &running, *node)).max_by_key(Vec::len)?;
    is_clean(world, &running, &side).then_some(side)
}

/// Every group of running nodes that all hear each other and nobody else.
pub(super) fn sides(world: &World) -> Vec<Vec<NodeId>> {
    let running: Vec<NodeId> = having(world, Status::Up).collect();
    if !world.has_cuts() {
        return vec![running];
    }

    let mut sides: Vec<Vec<NodeId>> = Vec::new();
    for node in &running {
        if sides.iter().all(|side| side.binary_search(node).is_err()) {
            sides.push(near(world, &running, *node));
        }
    }
    // A partition alone always draws clean lines.
    if !world.links_handle().cuts.is_empty() {
        sides.retain(|side| is_clean(world, &running, side));
    }
    sides
}

/// In how many directions messages pass between two nodes.
fn ways(world: &World, one: NodeId, other: NodeId) -> u8 {
    let is_open = |from, to| from == to || !world.is_cut(from, to);
    u8::from(is_open(one, other)) + u8::from(is_open(other, one))
}

fn near(world: &World, running: &[NodeId], node: NodeId) -> Vec<NodeId> {
    running.iter().copied().filter(|other| ways(world, node, *other) > 0).collect()
}

fn is_clean(world: &World, running: &[NodeId], side: &[NodeId]) -> bool {
    let wanted = |other: &NodeId| 2 * u8::from(side.binary_search(other).is_ok());
    side.iter().all(|node| running.iter().all(|other| ways(world, *node, *other) == wanted(other)))
}
