//! Whom a customer asks, and how its messages get there. [`POLICY`](super::POLICY) says the same in
//! words.

use crate::sim::network::Network;
use crate::sim::{Conditions, Latency, NodeId, Status, World};

/// How long a customer avoids a silent node at least, in microseconds.
const SHUN_US: u64 = 2_000_000;
/// A customer and the node beside it need no network.
const BESIDE: Conditions = Conditions::faultless(Latency::Fixed(0));

/// Where a customer is.
pub(super) struct Home {
    /// The nodes of its place.
    nodes: Vec<NodeId>,
    /// The nodes that take requests, the nearest first.
    pub servers: Vec<NodeId>,
}

/// The direction of a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Way {
    To(NodeId),
    From(NodeId),
}

impl Home {
    pub fn new(nodes: Vec<NodeId>, servers: u16) -> Self {
        // Each place begins with its own nodes, so that no two prefer the same far one.
        let first = nodes.first().map_or(0, |node| node.0);
        let servers = (0..servers).map(|step| NodeId((first + step) % servers)).collect();
        Home { nodes, servers }
    }

    /// The link that a message takes: that of a node here which is not cut off from the other end.
    fn link(&self, world: &World, way: Way) -> Option<(NodeId, NodeId)> {
        let (Way::To(node) | Way::From(node)) = way;
        if self.nodes.contains(&node) {
            return Some((node, node));
        }
        let link = |gate: &NodeId| if way == Way::To(node) { (*gate, node) } else { (node, *gate) };
        self.nodes.iter().map(link).find(|(from, to)| !world.is_cut(*from, *to))
    }

    pub fn is_cut(&self, world: &World, way: Way) -> bool {
        self.link(world, way).is_none()
    }

    /// How a message fares at present; `None` if a cut loses it.
    pub fn conditions(&self, world: &World, network: &Network, way: Way) -> Option<Conditions> {
        let (from, to) = self.link(world, way)?;
        let is_beside = from == to && world.params().regions().is_none();
        Some(if is_beside { BESIDE } else { *network.conditions(from, to) })
    }

    /// What a health check would find.
    fn reaches(&self, world: &World, node: NodeId) -> bool {
        world.status(node) == Status::Up
            && !self.is_cut(world, Way::To(node))
            && !self.is_cut(world, Way::From(node))
    }
}

/// What a customer has learned about whom to ask for one kind of request.
#[derive(Clone, Default)]
pub(super) struct Route {
    /// The node to which it was last sent on, such as the leader.
    named: Option<NodeId>,
    /// The nodes that were silent, each with the time of its last timeout, the oldest first.
    silent: Vec<(NodeId, u64)>,
}

impl Route {
    /// Whom to ask first.
    pub fn first(&mut self, home: &Home, world: &World) -> NodeId {
        self.silent.retain(|(node, since_us)| {
            world.now_us() < since_us + SHUN_US || !home.reaches(world, *node)
        });
        let nearest = home.servers.iter().copied().find(|node| !self.was_silent(*node));
        let longest_ago = self.silent.first().map(|(node, _)| *node);
        self.named.or(nearest).or(longest_ago).unwrap_or_default()
    }

    /// Takes in that a node has refused, and has `named` another or none. Returns that other node if it is
    /// worth asking.
    pub fn follow(&mut self, home: &Home, world: &World, named: Option<NodeId>) -> Option<NodeId> {
        self.named = named.filter(|node| !self.was_silent(*node) || home.reaches(world, *node));
        self.named
    }

    /// The next node to try after this one.
    pub fn after(&self, home: &Home, refuser: NodeId) -> NodeId {
        let later = home.servers.iter().copied().skip_while(|node| *node != refuser).skip(1);
        let mut in_turn = later.chain(home.servers.iter().copied());
        in_turn.find(|node| !self.was_silent(*node)).unwrap_or(refuser)
    }

    /// Takes in that a request to this node has timed out.
    pub fn time_out(&mut self, node: NodeId, now_us: u64) {
        self.named.take_if(|named| *named == node);
        self.silent.retain(|(other, _)| *other != node);
        self.silent.push((node, now_us));
    }

    fn was_silent(&self, node: NodeId) -> bool {
        self.silent.iter().any(|(other, _)| *other == node)
    }
}
