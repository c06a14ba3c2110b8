//! What mutual exclusion promises: invariants, liveness, assumptions, and facts.

pub mod grants;

use super::params::MUTUAL_EXCLUSION;
use super::{Mutex, Stable};
use crate::vector_clocks::stamp::Stamp;
use engine::sim::{
    Acted, Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Status, World,
};

pub const INVARIANTS: &[Invariant<Mutex>] = &[
    Invariant {
        name: MUTUAL_EXCLUSION,
        sentence: "At most one node has the resource.",
        check: |cluster, _| mutual_exclusion(cluster),
    },
    Invariant {
        name: "granted-in-order",
        sentence: "Requests are granted in the order of their stamps.",
        check: |_, grants| grants.in_order(),
    },
];

fn mutual_exclusion(cluster: &Cluster<'_, Mutex>) -> Result<(), Broken> {
    let is_inside = |id: &NodeId| cluster.disk(*id).is_some_and(|disk| disk.is_inside);
    let nodes: Vec<NodeId> = cluster.ids().filter(is_inside).collect();
    match nodes.as_slice() {
        [one, other, ..] => {
            let says = format!("Nodes {one} and {other} both have the resource.");
            Err(Broken { nodes, says })
        }
        _ => Ok(()),
    }
}

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Lamport 1978, Ordering the Events Totally: no process fails")];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "resource-granted",
    "While a node waits and the resource is free, some node gets it.",
    |_, _| 2_000_000,
    is_served,
)
.moves_with(&["entered"])
.behind_when(|world| why_stuck(world).filter(|_| is_stalled(world)))
.stuck_when(why_stuck)];

/// Whether a node waits, although no running node has the resource and no message is on its way.
pub fn is_stalled(world: &World) -> bool {
    !is_served(world) && world.in_flight_unordered().next().is_none()
}

fn is_served(world: &World) -> bool {
    let cluster = world.cluster::<Mutex>();
    cluster.up().any(|(_, disk, _)| disk.is_inside)
        || cluster.up().all(|(node, disk, _)| disk.request(node).is_none())
}

fn why_stuck(world: &World) -> Option<&'static str> {
    let mut nodes = world.cluster::<Mutex>().ids();
    if nodes.any(|node| world.status(node) == Status::Down) {
        return Some("a node is down, and every node must answer");
    }
    world.ghost::<Mutex>()?.has_lost.then_some("a message was lost, and nobody sends it again")
}

pub const FACTS: &[Fact<Mutex>] = &[
    Fact::detail("requested", "Node {node} asks for the resource, with stamp {stamp}.", |seen| {
        let Acted { node, before, after } = seen.acted()?;
        let stamp = after.stable.request(node)?;
        let is_new = before.stable.request(node) != Some(stamp);
        is_new.then(|| Bindings::node(node).with("stamp", stamp))
    }),
    Fact::holds_for(
        2,
        "two-inside",
        "Nodes {node} and {other} both have the resource.",
        |disk: &Stable, _| disk.is_inside,
    ),
    Fact::milestone(
        "entered",
        "Node {node} takes the resource: request {stamp} is first.",
        |seen| {
            let Acted { node, before, after } = seen.acted()?;
            let has_entered = after.stable.is_inside && !before.stable.is_inside;
            let stamp = after.stable.request(node).filter(|_| has_entered)?;
            Some(Bindings::node(node).with("stamp", stamp))
        },
    ),
    Fact::milestone(
        "waits-in-vain",
        "Node {node} waits for node {other}, which is down.",
        |seen| {
            seen.ids().find_map(|node| {
                let disk = seen.disk(node).filter(|_| seen.status(node) == Status::Up)?;
                let is_down = |other: &NodeId| seen.status(*other) == Status::Down;
                let other = awaited(seen, node, disk).into_iter().find(is_down)?;
                Some(Bindings::nodes([node, other]).with("node", node).with("other", other))
            })
        },
    ),
];

/// The nodes that keep a node's request waiting: the first in line, and those it has yet to hear from.
pub fn awaited(cluster: &Cluster<'_, Mutex>, node: NodeId, disk: &Stable) -> Vec<NodeId> {
    let Some(own) = disk.request(node).filter(|_| !disk.is_inside) else { return Vec::new() };
    let blocks = |other: &NodeId| {
        let heard = Stamp { time: disk.heard.get(*other), node: *other };
        let is_first = disk.queue.first().is_some_and(|first| first.node == *other);
        *other != node && (heard < own || is_first)
    };
    cluster.ids().filter(blocks).collect()
}
