//! The faults that last in a world: whom they cut off, and what the page calls them.

use crate::sim::{NodeId, Status, World};

fn ids(world: &World) -> impl Iterator<Item = NodeId> + use<> {
    (0..world.nodes()).map(NodeId)
}

pub(super) fn having(world: &World, status: Status) -> impl Iterator<Item = NodeId> {
    ids(world).filter(move |node| world.status(*node) == status)
}

fn is_split(world: &World) -> bool {
    world.groups().iter().any(|group| Some(group) != world.groups().first())
}

pub(super) fn has_cut(world: &World) -> bool {
    is_split(world) || !world.links_handle().cuts.is_empty()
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
    if !has_cut(world) {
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

/// A fault that lasts, as a clause: "the only server is down".
pub(super) fn lasting(world: &World) -> Option<String> {
    for (status, word) in [(Status::Down, "down"), (Status::Paused, "paused")] {
        let mut nodes = having(world, status);
        match (nodes.next(), nodes.count()) {
            (None, _) => {}
            (Some(node), 0) => return stopped(world, node),
            (Some(_), more) => return Some(format!("{} nodes are {word}", more + 1)),
        }
    }
    let is_held = || world.in_flight_unordered().any(|flight| flight.ends_us == u64::MAX);
    let says = if is_split(world) {
        "the network is split"
    } else if has_cut(world) {
        "a link is cut"
    } else {
        is_held().then_some("a message is held back")?
    };
    Some(says.to_owned())
}

/// The same where a majority is needed, if the faults leave none.
pub(super) fn no_majority(world: &World) -> Option<String> {
    let is_few = |count: usize| 2 * count <= usize::from(world.nodes());
    let says = if is_few(having(world, Status::Up).count()) {
        "no majority is running"
    } else {
        is_few(largest_side(world)?.len()).then_some("no side has a majority")?
    };
    Some(says.to_owned())
}

/// The lasting fault, if it leaves nobody but clients running.
pub(super) fn nobody_serves(world: &World) -> Option<String> {
    let names = world.names();
    let mut servers = ids(world).filter(|node| !names.is_client(*node));
    let first = stopped(world, servers.next()?)?;

    let others: Vec<NodeId> = servers.collect();
    if others.is_empty() {
        return Some(first);
    }
    let has_clients = having(world, Status::Up).next().is_some();
    let says = if has_clients { "only clients are running" } else { "no node is running" };
    others.iter().all(|node| world.status(*node) != Status::Up).then(|| says.to_owned())
}

/// Why a node does not run without which the algorithm does no work.
pub(super) fn vital_node_stopped(world: &World) -> Option<String> {
    let vital = |node: &NodeId| world.algorithm().is_vital(world, *node);
    let mut reasons = ids(world).filter(vital).filter_map(|node| stopped(world, node));
    let first = reasons.next()?;
    if reasons.next().is_some() { lasting(world) } else { Some(first) }
}

/// Why a node does not run, if it doesn't.
pub(super) fn stopped(world: &World, node: NodeId) -> Option<String> {
    let word = match world.status(node) {
        Status::Up => return None,
        Status::Paused => "paused",
        Status::Down => "down",
    };
    let names = world.names();
    let (noun, name) = (names.noun(node), names.full(node));
    let is_alone = ids(world).all(|other| other == node || names.noun(other) != noun);
    Some(match is_alone && !name.starts_with("the ") {
        true => format!("the only {noun} is {word}"),
        false => format!("{name} is {word}"),
    })
}

/// Whether faults of more than one kind last: a node is down, one is paused, or a link is cut.
pub(super) fn are_mixed(world: &World) -> bool {
    let has = |status| having(world, status).next().is_some();
    u8::from(has(Status::Down)) + u8::from(has(Status::Paused)) + u8::from(has_cut(world)) > 1
}

/// Whether the faults also keep `from` from another node of the same kind as `to`.
pub(super) fn hides_others_like(world: &World, from: NodeId, to: NodeId) -> bool {
    let names = world.names();
    let mut others = ids(world).filter(|node| ![from, to].contains(node));
    others.any(|node| {
        names.noun(node) == names.noun(to)
            && (world.status(node) != Status::Up || world.is_cut(from, node))
    })
}
