//! Who may talk to whom.

use engine::sim::{Layout, NodeId, Shape};

/// An arrangement of the nodes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topology {
    /// Each node may pick any other.
    Everyone,
    /// Each node may pick the next and the one before it.
    Ring,
    /// Two groups in which each node may pick any other; the last node of the first group and the
    /// first of the second know each other too.
    Bridge,
}

impl Topology {
    /// In the order of the param's options.
    pub const ALL: [Topology; 3] = [Topology::Everyone, Topology::Ring, Topology::Bridge];

    /// How many partners a node may pick.
    pub fn partners(self, nodes: u16, node: NodeId) -> u16 {
        let half = nodes / 2;
        match self {
            Topology::Ring => nodes.saturating_sub(1).min(2),
            Topology::Bridge if half > 0 => {
                let group = if node.0 < half { half } else { nodes - half };
                group - 1 + u16::from(bridge(half, node).is_some())
            }
            _ => nodes.saturating_sub(1),
        }
    }
    /// One of them, from 0.
    pub fn partner(self, nodes: u16, node: NodeId, nth: u16) -> NodeId {
        let half = nodes / 2;
        match self {
            Topology::Ring if nth == 0 => NodeId((node.0 + 1) % nodes.max(1)),
            Topology::Ring => NodeId((node.0 + nodes.saturating_sub(1)) % nodes.max(1)),
            Topology::Bridge if half > 0 => match bridge(half, node) {
                Some(other) if nth + 1 == self.partners(nodes, node) => other,
                _ => other_of(if node.0 < half { 0 } else { half }, node, nth),
            },
            _ => other_of(0, node, nth),
        }
    }
    /// How the stage shows it.
    pub fn layout(self, nodes: u16) -> Layout {
        if self == Topology::Bridge && Layout::is_crowd(nodes) {
            let halves = [0..nodes / 2, nodes / 2..nodes].map(|half| half.map(NodeId).collect());
            return Layout { shape: Shape::Columns(halves.into()), linked: None };
        }
        if self == Topology::Everyone || Layout::is_crowd(nodes) {
            return Layout::ring(nodes);
        }
        let all = (0..nodes).map(NodeId);
        let of = |node| (0..self.partners(nodes, node)).map(move |nth| (node, nth));
        let pairs =
            all.clone().flat_map(of).map(|(node, nth)| (node, self.partner(nodes, node, nth)));
        let linked = pairs.filter(|(node, other)| node < other).collect();
        Layout { shape: Shape::Ring(all.collect()), linked: Some(linked) }
    }
}

/// The node at the other end of the bridge, if this one is at an end.
fn bridge(half: u16, node: NodeId) -> Option<NodeId> {
    match node.0 {
        node if node == half => Some(NodeId(half - 1)),
        node if node + 1 == half => Some(NodeId(half)),
        _ => None,
    }
}

/// The nth of a group that begins at `first`, without the node itself.
fn other_of(first: u16, node: NodeId, nth: u16) -> NodeId {
    let place = first + nth;
    NodeId(place + u16::from(place >= node.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partners_are_others_each_named_once_and_know_each_other() {
        for topology in Topology::ALL {
            for nodes in 2..=9 {
                let of = |node| {
                    let all = 0..topology.partners(nodes, node);
                    let mut all: Vec<NodeId> =
                        all.map(|nth| topology.partner(nodes, node, nth)).collect();
                    all.sort_unstable();
                    all
                };
                for node in (0..nodes).map(NodeId) {
                    let partners = of(node);
                    let mut distinct = partners.clone();
                    distinct.dedup();
                    assert_eq!(partners, distinct, "{topology:?} {nodes} {node}");
                    assert!(!partners.is_empty() && !partners.contains(&node));
                    assert!(partners.iter().all(|other| of(*other).contains(&node)));
                }
            }
        }
    }

    #[test]
    fn one_link_joins_the_two_groups() {
        let layout = Topology::Bridge.layout(16);
        let linked = layout.linked.unwrap();
        let across = linked.iter().filter(|(a, b)| a.0 < 8 && b.0 >= 8);
        assert_eq!(across.collect::<Vec<_>>(), [&(NodeId(7), NodeId(8))]);
        assert_eq!(linked.len(), 28 + 28 + 1);
    }
}
