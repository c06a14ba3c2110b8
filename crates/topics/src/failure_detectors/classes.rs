//! What a run says of the classes of failure detectors (Chandra & Toueg 1996, section 2.3). Knows
//! who suspects whom, and not why.

use crate::common::reach::running;
use engine::sim::sorted::SortedSet;
use engine::sim::{Cluster, NodeId, Observation, Observe, Status, Transition, World};

/// Nodes that were suspected while they were up, ever.
pub type Wronged = SortedSet<NodeId>;

/// A protocol whose nodes suspect each other.
pub trait Suspects: Observe {
    /// Whether a node with this memory suspects the other.
    fn suspects(memory: &Self::Volatile, other: NodeId) -> bool;
}

/// Whether a node runs: frozen ones do, since they will go on.
pub fn is_alive<P: Observe>(cluster: &Cluster<'_, P>, node: NodeId) -> bool {
    cluster.status(node) != Status::Down
}

/// The nodes that one with this memory suspects, of so many.
pub fn suspected<P: Suspects>(memory: &P::Volatile, nodes: u16) -> impl Iterator<Item = NodeId> {
    (0..nodes).map(NodeId).filter(move |other| P::suspects(memory, *other))
}

/// Whether a node is up, and suspects the other.
pub fn suspects<P: Suspects>(cluster: &Cluster<'_, P>, node: NodeId, other: NodeId) -> bool {
    cluster.memory(node).is_some_and(|memory| P::suspects(memory, other))
}

/// The nodes that are neither down nor frozen.
pub fn watchers<P: Suspects>(cluster: &Cluster<'_, P>) -> impl Iterator<Item = NodeId> {
    running(cluster.world(), 0..cluster.nodes())
}

/// Each running node with each other one.
pub fn pairs<P: Suspects>(cluster: &Cluster<'_, P>) -> impl Iterator<Item = (NodeId, NodeId)> {
    let all = watchers(cluster).flat_map(|node| watchers(cluster).map(move |other| (node, other)));
    all.filter(|(node, other)| node != other)
}

/// Takes in whom the node that acted suspects while that one is up.
pub fn observe<P: Suspects>(wronged: &mut Wronged, seen: &Transition<'_, P>) {
    let Some(memory) = seen.actor().and_then(|node| seen.memory(node)) else { return };
    wronged.extend(suspected::<P>(memory, seen.nodes()).filter(|other| is_alive(seen, *other)));
}

/// Whether each of two nodes that are up suspects the other; the first such two.
pub fn each_other<P: Suspects>(seen: &Observation<'_, P>) -> Option<(NodeId, NodeId)> {
    seen.up().find_map(|(one, _, memory)| {
        let is_returned =
            |other: &NodeId| seen.memory(*other).is_some_and(|memory| P::suspects(memory, one));
        Some((one, suspected::<P>(memory, seen.nodes()).find(is_returned)?))
    })
}

/// Whether some node has crashed and every node that is up suspects all that have; how many they are.
/// A single observer is nobody's "every".
pub fn all_noticed<P: Suspects>(seen: &Observation<'_, P>) -> Option<usize> {
    let down = || seen.ids().filter(move |node| !is_alive(seen, *node));
    let (crashed, observers) = (down().count(), seen.up().count());
    let is_noticed = crashed > 0 && observers > 1;
    (is_noticed && down().all(|node| accusers(seen, node) == observers)).then_some(crashed)
}

/// Strong completeness, at this moment: every node that is up suspects all that are down.
pub fn is_complete<P: Suspects>(world: &World) -> bool {
    let cluster = world.cluster::<P>();
    let mut down = cluster.ids().filter(|node| !is_alive(&cluster, *node));
    down.all(|node| cluster.up().all(|(_, _, memory)| P::suspects(memory, node)))
}

/// A node that suspects all the others, of which there are several, although all of them are up.
pub fn suspects_all<P: Suspects>(seen: &Observation<'_, P>) -> Option<NodeId> {
    let others = usize::from(seen.nodes()).saturating_sub(1);
    if others < 2 || seen.up().count() <= others {
        return None;
    }
    let is_one = |memory: &P::Volatile| suspected::<P>(memory, seen.nodes()).count() == others;
    seen.up().find(|(_, _, memory)| is_one(memory)).map(|(node, ..)| node)
}

/// All who are up and suspect that node.
pub fn accusers<P: Suspects>(cluster: &Cluster<'_, P>, node: NodeId) -> usize {
    cluster.up().filter(|(_, _, memory)| P::suspects(memory, node)).count()
}
