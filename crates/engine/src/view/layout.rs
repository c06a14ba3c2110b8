//! How the page arranges a cluster and what it calls its nodes: plain data that an algorithm
//! declares. Knows no place on a screen.
//!
//! ```
//! use engine::sim::{Layout, Names, NodeId};
//!
//! // Two clients, a dispatcher and three servers, from left to right.
//! let layout = Layout::columns([0..2, 2..3, 3..6]);
//! assert!(layout.links(NodeId(0), NodeId(2)) && !layout.links(NodeId(0), NodeId(3)));
//! assert_eq!(Names::new(0..2).within("Node 1 asks node 2."), "Client B asks node 2.");
//! ```

use crate::sim::NodeId;
use std::ops::Range;

/// How the stage arranges the nodes of a cluster, and which of them have a link.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Layout {
    /// Where nodes stand.
    pub shape: Shape,
    /// The pairs that talk to each other, in either direction; `None` if all do.
    pub linked: Option<Vec<(NodeId, NodeId)>>,
}

/// Where nodes stand at rest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Shape {
    /// Clockwise around a ring from the top, in this order. Nodes that are not named stand in its
    /// middle.
    Ring(Vec<NodeId>),
    /// In columns from left to right, each from the top.
    Columns(Vec<Vec<NodeId>>),
}

fn ids(range: Range<u16>) -> Vec<NodeId> {
    range.map(NodeId).collect()
}

impl Layout {
    /// Whether this many nodes are too many to show one by one. A crowd has no links, and of its
    /// shape only columns count: each is a group of its own.
    pub const fn is_crowd(nodes: u16) -> bool {
        nodes > 32
    }

    /// A fully connected cluster, drawn as a ring.
    pub fn ring(nodes: u16) -> Self {
        Layout { shape: Shape::Ring(ids(0..nodes)), linked: None }
    }
    /// A central hub linked to every other node, with no other links.
    pub fn star(hub: NodeId, nodes: u16) -> Self {
        let others: Vec<NodeId> = (0..nodes).map(NodeId).filter(|node| *node != hub).collect();
        let linked = Some(others.iter().map(|node| (hub, *node)).collect());
        Layout { shape: Shape::Ring(others), linked }
    }
    /// Columns from left to right; each node talks to those of the columns beside its own.
    pub fn columns<const N: usize>(columns: [Range<u16>; N]) -> Self {
        let columns: Vec<Vec<NodeId>> = columns.into_iter().map(ids).collect();
        let beside = columns.windows(2).flat_map(|pair| {
            let [left, right] = pair else { return Vec::new() };
            left.iter().flat_map(|a| right.iter().map(|b| (*a, *b))).collect()
        });
        let linked = Some(beside.collect());
        Layout { shape: Shape::Columns(columns), linked }
    }
    /// Also links every pair of these nodes.
    pub fn with_talk_among(mut self, nodes: Range<u16>) -> Self {
        if let Some(linked) = &mut self.linked {
            let pair = |a: u16| (a + 1..nodes.end).map(move |b| (NodeId(a), NodeId(b)));
            linked.extend(nodes.clone().flat_map(pair));
        }
        self
    }
    /// Whether two nodes talk to each other.
    pub fn links(&self, a: NodeId, b: NodeId) -> bool {
        self.linked
            .as_ref()
            .is_none_or(|linked| linked.iter().any(|pair| *pair == (a, b) || *pair == (b, a)))
    }
}

/// What the page calls the nodes of a cluster: clients by letters, all others by their numbers.
///
/// Algorithms call every node "node 3" and so on. [`within`](Names::within) substitutes the display
/// names in their output.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Names {
    first_client: u16,
    clients_end: u16,
}

impl Names {
    /// With these nodes as clients: A, B, C and so on.
    pub const fn new(clients: Range<u16>) -> Self {
        Names { first_client: clients.start, clients_end: clients.end }
    }
    fn letter(self, node: u16) -> Option<char> {
        let place = node.checked_sub(self.first_client).filter(|_| node < self.clients_end)?;
        u8::try_from(place).ok().filter(|place| *place < 26).map(|place| char::from(b'A' + place))
    }
    /// Whether a node is a client.
    pub fn is_client(self, node: NodeId) -> bool {
        self.letter(node.0).is_some()
    }
    /// As on its disc: "A", "3".
    pub fn short(self, node: NodeId) -> String {
        self.letter(node.0).map_or_else(|| node.to_string(), String::from)
    }
    /// As in a sentence: "client A", "node 3".
    pub fn full(self, node: NodeId) -> String {
        let kind = if self.is_client(node) { "client " } else { "node " };
        kind.to_owned() + &self.short(node)
    }
    /// A directed link: "A→3".
    pub fn way(self, from: NodeId, to: NodeId) -> String {
        self.short(from) + "\u{2192}" + &self.short(to)
    }
    /// Replaces each mention like "node 3" with that node's display name.
    pub fn within(self, text: &str) -> String {
        const NODE: &str = "node ";
        let mut named = String::with_capacity(text.len() + 8);
        let mut before = "";
        for word in text.split_inclusive(' ') {
            let digits = word.bytes().take_while(u8::is_ascii_digit).count();
            let (number, rest) = word.split_at(digits);
            let is_node = before.eq_ignore_ascii_case(NODE);
            match number.parse().ok().filter(|_| is_node).and_then(|node| self.letter(node)) {
                Some(letter) => {
                    named.truncate(named.len() - NODE.len());
                    named.push_str(if before.starts_with('N') { "Client " } else { "client " });
                    named.push(letter);
                }
                None => named.push_str(number),
            }
            named.push_str(rest);
            before = word.trim_start_matches(|c: char| !c.is_ascii_alphabetic());
        }
        named
    }
    /// Puts the names into a text in place.
    pub fn put(self, text: &mut String) {
        if self.first_client < self.clients_end && !text.is_empty() {
            *text = self.within(text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_are_named_wherever_they_are_spoken_of() {
        let names = Names::new(2..4);
        let check = |text: &str, expect: &str| assert_eq!(names.within(text), expect);
        check("Node 2 has the lock, so node 3 waits.", "Client A has the lock, so client B waits.");
        check("Node 2's lease; node 20, znode 3", "Client A's lease; node 20, znode 3");
        check("(node 3)", "(client B)");
        check("3 of 4 nodes, node x, é 2", "3 of 4 nodes, node x, é 2");
        assert_eq!([names.short(NodeId(3)), names.full(NodeId(1))], ["B", "node 1"]);
    }

    #[test]
    fn neighboring_columns_talk_and_others_do_not() {
        let layout = Layout::columns([0..2, 2..3, 3..5]).with_talk_among(3..5);
        let pairs = layout.linked.clone().unwrap();
        assert_eq!(pairs.len(), 2 + 2 + 1);
        assert!(layout.links(NodeId(4), NodeId(3)) && !layout.links(NodeId(0), NodeId(1)));
    }
}
