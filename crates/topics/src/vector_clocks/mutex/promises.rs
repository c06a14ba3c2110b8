//! What Lamport's mutual exclusion assumes, and when a request must be granted.

use super::Mutex;
use engine::sim::{Assumption, Liveness, Status, World};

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
