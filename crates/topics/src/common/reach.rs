//! Whether enough nodes could still work together. A cluster that is asked nothing has no open job, so
//! only this shows that it has lost its quorum.

use engine::sim::{NodeId, Status, World};
use std::ops::Range;

/// Those of these nodes that are neither down nor paused.
pub fn running(world: &World, nodes: Range<u16>) -> impl Iterator<Item = NodeId> {
    nodes.map(NodeId).filter(|node| world.status(*node) == Status::Up)
}

/// Whether one of the `askers` can exchange messages with this many of the `servers`.
pub fn can_ask(world: &World, askers: Range<u16>, servers: &Range<u16>, needed: u16) -> bool {
    running(world, askers).any(|asker| {
        let is_linked =
            |server: &NodeId| !world.is_cut(asker, *server) && !world.is_cut(*server, asker);
        running(world, servers.clone()).filter(is_linked).count() >= usize::from(needed)
    })
}

/// Why nobody can gather a quorum of `needed` among the first `servers` nodes, if that is so.
pub fn why_no_quorum(world: &World, servers: u16, needed: u16) -> Option<&'static str> {
    if running(world, 0..servers).count() < usize::from(needed) {
        return Some("too few nodes are running for a quorum");
    }
    (!can_ask(world, 0..world.nodes(), &(0..servers), needed)).then_some("no side has a quorum")
}

/// The reason to wait where each request passes through all nodes in turn, and its answer comes back.
pub fn why_line_is_cut(world: &World) -> Option<&'static str> {
    let mut links = (1..world.nodes()).map(|node| (NodeId(node - 1), NodeId(node)));
    links
        .any(|(one, next)| world.is_cut(one, next) || world.is_cut(next, one))
        .then_some("a link on the way is cut")
}

/// The reason to wait if a node has stopped, and none of those that run `coordinates`. Without a
/// fault, the first election is part of starting up.
pub fn why_no_coordinator(
    world: &World,
    coordinates: impl Fn(NodeId) -> bool,
) -> Option<&'static str> {
    let has_stopped = running(world, 0..world.nodes()).count() < usize::from(world.nodes());
    (has_stopped && !running(world, 0..world.nodes()).any(coordinates))
        .then_some("no running node is the coordinator")
}
