//! What Chord promises while nodes only join, and the ring as an observer sees it.

pub mod facts;

use super::circle::{Peer, successor_among};
use super::params::{SPARE_MAX, STABILIZE};
use super::{Chord, Lookup, Message, Purpose};
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use engine::sim::sorted::SortedSet;
use engine::sim::{
    Assumption, Broken, Cluster, Exchange, Invariant, Liveness, NodeId, Params, Transition, World,
};
use std::iter::successors;

pub const STAYS_LINKED: &str = "stays-linked";
const RING_FORMS: &str = "ring-forms";
/// The time that the promises allow for one message.
const MESSAGE_US: u64 = 100_000;

pub const INVARIANTS: &[Invariant<Chord>] = &[Invariant {
    name: STAYS_LINKED,
    sentence: "A node that is on the cycle of successors stays on it.",
    check: |_, linked| {
        let Some(node) = linked.dropped else { return Ok(()) };
        let says = format!("Node {node} is no longer on the cycle of successors.");
        Err(Broken { nodes: vec![node], says })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_crashes(PLAYGROUND_LIMIT)
        .worded(
            "No member crashes: these nodes have no successor lists to repair the ring with.",
            "a node crashed, and nothing here repairs the ring",
        )
        .except(is_spare),
    Assumption::given(
        ["stabilizes", "Nodes stabilize by themselves.", "nodes stabilize only on request"],
        "Stoica et al. 2003, Theorem IV.3",
        |params, _| params.us(STABILIZE) > 0,
    )
    .only(&[RING_FORMS]),
    Assumption::fixed(
        [
            "fixed-period",
            "The time between stabilizations stays the same.",
            "the time between stabilizations changed, but running timers keep the old one",
        ],
        FIXED_SETTING,
        &[STABILIZE.index()],
    )
    .only(&[RING_FORMS]),
];

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(
        RING_FORMS,
        "Every node that has joined gets its right successor.",
        forming_us,
        |world| are_successors_right(&world.cluster()),
    )
    .as_long_as(has_all_members),
    // Without fingers, a lookup may visit every node.
    Liveness::answers(|_, nodes| (10 + u64::from(nodes)) * MESSAGE_US).as_long_as(has_all_members),
];

/// Only the lookups of other clients count. The reader's are requests.
pub fn exchange(message: &Message) -> Option<Exchange> {
    match message {
        Message::FindSuccessor(Lookup { purpose: Purpose::Traffic, route, .. }) => {
            (route.len() == 1).then_some(Exchange::Asks)
        }
        Message::Found(Lookup { purpose: Purpose::Traffic, .. }, _) => Some(Exchange::Serves),
        _ => None,
    }
}

fn is_spare(world: &World, node: NodeId) -> bool {
    world.cluster::<Chord>().disk(node).is_none_or(|routing| routing.successor().is_none())
}

fn has_all_members(world: &World, running: &[NodeId]) -> bool {
    members(&world.cluster()).iter().all(|member| running.binary_search(&member.node).is_ok())
}

/// If all newcomers join between the same two nodes, each round sorts in only one of them.
fn forming_us(params: &Params, nodes: u16) -> u64 {
    let round_us = 2 * params.us(STABILIZE) + 3 * MESSAGE_US;
    (u64::from(nodes.min(SPARE_MAX)) + 2) * round_us
}

/// The ghost.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Linked {
    /// The nodes that have been on the cycle of successors.
    ever: SortedSet<NodeId>,
    /// One of them that is no longer on it.
    pub dropped: Option<NodeId>,
}

impl Linked {
    /// Only stabilization changes the cycle, so this looks before and after each of its checks.
    pub fn observe(&mut self, seen: &Transition<'_, Chord>) {
        if let Some((_, Message::GetPredecessor | Message::Predecessor(_))) = seen.delivered() {
            let cycle = cycle(seen);
            self.dropped = self.ever.iter().copied().find(|node| !cycle.contains(node));
            self.ever.extend(cycle.iter().copied());
        }
    }
}

/// The cycle that the successors lead into, from a node that was on the ring at the start.
fn cycle(cluster: &Cluster<'_, Chord>) -> SortedSet<NodeId> {
    let founder = cluster.disk(NodeId(0)).map(|routing| routing.contact);
    let walk = successors(founder, |node| Some(cluster.disk(*node)?.successor()?.node));

    // After a step for each node, the walk has left behind all nodes that only lead into the cycle.
    let nodes = usize::from(cluster.nodes());
    let mut cycle = SortedSet::new();
    cycle.extend(walk.skip(nodes).take(nodes));
    cycle
}

/// The nodes that have joined, in the order of their identifiers.
pub fn members(cluster: &Cluster<'_, Chord>) -> Vec<Peer> {
    let all = cluster.ids().filter_map(|node| cluster.disk(node));
    all.filter(|routing| routing.successor().is_some()).map(|routing| routing.me).collect()
}

fn are_successors_right(cluster: &Cluster<'_, Chord>) -> bool {
    let members = members(cluster);
    members.iter().all(|member| {
        let successor = cluster.disk(member.node).and_then(|routing| routing.successor());
        successor == successor_among(&members, member.id + 1)
    })
}
