//! Who is who in a cluster, and what the page calls each node.
//!
//! ```
//! use engine::sim::{Actor, Cast, Figure, Names, NodeId};
//!
//! const CAST: &[Actor] =
//!     &[Actor::the("coordinator", Figure::Coordinator), Actor::lettered("bank", Figure::Money)];
//! let names = Names::default().with_cast(Cast::new(CAST), 3);
//! assert_eq!(names.title(NodeId(0)), "Coordinator");
//! assert_eq!(names.within("Node 2 asks node 0."), "Bank B asks the coordinator.");
//! ```

use super::words::leading;
use super::{DisplayNames, capital};
use crate::sim::NodeId;
use std::ops::Range;

/// The small picture of a node's kind.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Figure {
    /// A machine like any other.
    #[default]
    Server,
    /// Somebody who asks: a client, a customer, an author.
    Person,
    /// A shop.
    Shop,
    /// A database, or other storage.
    Database,
    /// A bank, or a payment service.
    Money,
    /// It tells the others what to do: a coordinator, a master, a dispatcher.
    Coordinator,
    /// A log or a queue of records.
    Log,
    /// Requests pass through it: a gateway, a proxy, a load balancer.
    Gateway,
    /// A general.
    General,
    /// A source of time.
    Clock,
    /// A lock service.
    Lock,
    /// It sends mail or parcels.
    Mail,
    /// A miner of blocks.
    Miner,
    /// A person's own device.
    Phone,
}

impl Figure {
    /// Every figure.
    pub const ALL: &'static [Figure] = &[
        Figure::Server,
        Figure::Person,
        Figure::Shop,
        Figure::Database,
        Figure::Money,
        Figure::Coordinator,
        Figure::Log,
        Figure::Gateway,
        Figure::General,
        Figure::Clock,
        Figure::Lock,
        Figure::Mail,
        Figure::Miner,
        Figure::Phone,
    ];
}

/// How the nodes that play one [`Actor`] are told apart.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Style {
    The,
    Lettered,
    Numbered,
}

/// A kind of node: its noun and its picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Actor {
    noun: &'static str,
    /// Stands for the noun in headings, unless it is empty.
    title: &'static str,
    figure: Figure,
    style: Style,
}

impl Actor {
    /// "node 3": what a node is unless a cast says otherwise.
    pub const NODE: Actor = Actor::numbered("node", Figure::Server);
    /// "client A": what a client is unless a cast says otherwise.
    pub const CLIENT: Actor = Actor::lettered("client", Figure::Person);

    /// "the shop", or "shop A" and "shop B" if there are several.
    pub const fn the(noun: &'static str, figure: Figure) -> Self {
        Actor { noun, title: "", figure, style: Style::The }
    }
    /// "bank A", "bank B".
    pub const fn lettered(noun: &'static str, figure: Figure) -> Self {
        Actor { noun, title: "", figure, style: Style::Lettered }
    }
    /// With its node's number: "server 2".
    pub const fn numbered(noun: &'static str, figure: Figure) -> Self {
        Actor { noun, title: "", figure, style: Style::Numbered }
    }
    /// Gives it a shorter name for headings: "Payments" for "the payment service".
    pub const fn titled(self, title: &'static str) -> Self {
        Actor { title, ..self }
    }
    fn title(self) -> String {
        capital(if self.title.is_empty() { self.noun } else { self.title })
    }
}

/// Which nodes play which [`Actor`], from node 0 on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Cast {
    actors: &'static [Actor],
    /// How many nodes play each of the first actors.
    counts: [u16; 4],
}

impl Cast {
    /// One node for each actor. The last actor gets all nodes that are left.
    pub const fn new(actors: &'static [Actor]) -> Self {
        Cast { actors, counts: [1; 4] }
    }
    /// Gives `count` nodes to the actor at `index`, which is one of the first four.
    pub fn times(mut self, index: usize, count: u16) -> Self {
        debug_assert!(index < self.counts.len(), "only the first four actors have a count");
        if let Some(slot) = self.counts.get_mut(index) {
            *slot = count;
        }
        self
    }
    /// The actor that `node` plays, and all nodes that play it.
    fn part(self, node: u16, nodes: u16) -> Option<(Actor, Range<u16>)> {
        let mut start = 0u16;
        for (index, actor) in self.actors.iter().enumerate() {
            let count = self.counts.get(index).copied().unwrap_or(1);
            let is_last = index + 1 == self.actors.len();
            let end = if is_last { nodes } else { start.saturating_add(count).min(nodes) };
            if node < end {
                return Some((*actor, start..end));
            }
            start = end;
        }
        None
    }
}

/// What the page calls the nodes of a cluster: what their [`Cast`] says. Without one, clients go by
/// letters and all others by their numbers. A run's [`DisplayNames`] come before both.
///
/// Algorithms call every node "node 3" and so on. [`within`](Names::within) substitutes the display
/// names in their output.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Names {
    first_client: u16,
    clients_end: u16,
    nodes: u16,
    cast: Cast,
    display: DisplayNames,
}

impl Names {
    /// With these nodes as clients: A, B, C and so on.
    pub const fn new(clients: Range<u16>) -> Self {
        let cast = Cast { actors: &[], counts: [0; 4] };
        let display = DisplayNames::NONE;
        Names { first_client: clients.start, clients_end: clients.end, nodes: 0, cast, display }
    }
    /// With this cast, in a cluster of this many nodes.
    pub const fn with_cast(self, cast: Cast, nodes: u16) -> Self {
        Names { cast, nodes, ..self }
    }
    /// With these display names in place of any that it had.
    pub const fn with_display(self, display: DisplayNames) -> Self {
        Names { display, ..self }
    }
    /// A node's actor, and what tells it from the others of its kind; nothing if there are none.
    fn part(self, node: NodeId) -> (Actor, String) {
        let (actor, all) = self.cast.part(node.0, self.nodes).unwrap_or_else(|| {
            let actor = if self.is_client(node) { Actor::CLIENT } else { Actor::NODE };
            (actor, self.first_client..self.clients_end)
        });
        let tag = match actor.style {
            Style::The if all.len() == 1 => String::new(),
            Style::Numbered => node.to_string(),
            _ => letter(node.0 - all.start).map_or_else(|| node.to_string(), String::from),
        };
        (actor, tag)
    }
    /// Whether a node is a client.
    pub fn is_client(self, node: NodeId) -> bool {
        node.0 < self.clients_end
            && node.0.checked_sub(self.first_client).and_then(letter).is_some()
    }
    /// What nodes of its kind are called: "server".
    pub fn noun(self, node: NodeId) -> &'static str {
        let plain = if self.is_client(node) { Actor::CLIENT } else { Actor::NODE };
        self.cast.part(node.0, self.nodes).map_or(plain, |(actor, _)| actor).noun
    }
    /// The picture of its kind.
    pub fn figure(self, node: NodeId) -> Figure {
        self.part(node).0.figure
    }
    /// As a heading, or under its picture: "Shop", "Bank A", "Node 3".
    pub fn title(self, node: NodeId) -> String {
        self.display_title(node).unwrap_or_else(|| {
            let (actor, tag) = self.part(node);
            if tag.is_empty() { actor.title() } else { actor.title() + " " + &tag }
        })
    }
    /// Where there is little room: "Shop", "A", "3".
    pub fn short(self, node: NodeId) -> String {
        self.display_title(node).unwrap_or_else(|| {
            let (actor, tag) = self.part(node);
            if tag.is_empty() { actor.title() } else { tag }
        })
    }
    /// As in a sentence: "the shop", "bank A", "node 3".
    pub fn full(self, node: NodeId) -> String {
        let usual = self.usual(node);
        self.display.of(&usual).map_or(usual, str::to_owned)
    }
    /// A node's display name as a heading: "Ann", or "Depot" for "the depot".
    fn display_title(self, node: NodeId) -> Option<String> {
        if self.display.is_empty() {
            return None;
        }
        let name = self.display.of(&self.usual(node))?;
        Some(name.strip_prefix("the ").map_or_else(|| leading(name), capital))
    }
    /// What a sentence calls a node that has no display name.
    fn usual(self, node: NodeId) -> String {
        let (Actor { noun, .. }, tag) = self.part(node);
        if tag.is_empty() { ["the ", noun].concat() } else { [noun, " ", &tag].concat() }
    }
    /// A directed link: "A→3".
    pub fn way(self, from: NodeId, to: NodeId) -> String {
        self.short(from) + "\u{2192}" + &self.short(to)
    }
    /// Replaces each mention like "node 3" with that node's name, and each value that has a display name.
    pub fn within(self, text: &str) -> String {
        const NODE: &str = "node ";
        let mut named = String::with_capacity(text.len() + 8);
        let mut before = "";
        for word in text.split_inclusive(' ') {
            let digits = word.bytes().take_while(u8::is_ascii_digit).count();
            let (number, rest) = word.split_at(digits);
            match number.parse().ok().filter(|_| before.eq_ignore_ascii_case(NODE)) {
                Some(node) => {
                    named.truncate(named.len() - NODE.len());
                    let name = self.usual(NodeId(node));
                    named.push_str(&if before.starts_with('N') { capital(&name) } else { name });
                }
                None => named.push_str(number),
            }
            named.push_str(rest);
            before = word.trim_start_matches(|c: char| !c.is_ascii_alphabetic());
        }
        if self.display.is_empty() { named } else { self.display.within(&self.spelled_out(&named)) }
    }
    /// Turns "nodes 0 and 1" into "node 0 and node 1", if one of them has a display name.
    fn spelled_out(self, text: &str) -> String {
        let mut spelled = String::with_capacity(text.len());
        let mut rest = text;
        while let Some((word, after)) = rest.split_once(' ') {
            let (nodes, after_list) = listed(after);
            let is_plural = |node| {
                let singular = word.strip_suffix('s').unwrap_or_default();
                ["node", self.noun(node)].iter().any(|noun| noun.eq_ignore_ascii_case(singular))
            };
            let is_named = |(_, node): &(&str, NodeId)| {
                is_plural(*node) && self.display_title(*node).is_some()
            };
            if nodes.len() < 2 || !nodes.iter().any(is_named) {
                spelled.extend([word, " "]);
                rest = after;
                continue;
            }

            for (joint, node) in nodes {
                let name = self.usual(node);
                let is_capital = joint.is_empty() && word.starts_with(char::is_uppercase);
                spelled.extend([joint, &if is_capital { capital(&name) } else { name }]);
            }
            rest = after_list;
        }
        spelled + rest
    }
    /// Puts the names into a text in place.
    pub fn put(self, text: &mut String) {
        let has_names = self.first_client < self.clients_end || !self.cast.actors.is_empty();
        if (has_names && text.contains("ode ")) || !self.display.is_empty() {
            *text = self.within(text);
        }
    }
    /// The same for a heading. One that is only "node 3" becomes that node's [title](Names::title).
    pub fn put_heading(self, text: &mut String) {
        match text.strip_prefix("node ").and_then(|number| number.parse().ok()) {
            Some(node) => *text = self.title(NodeId(node)),
            None => self.put(text),
        }
    }
}

/// The numbers that a text begins with, as in "1, 2, and 3", each with what joins it to the one before;
/// and the text after them.
fn listed(text: &str) -> (Vec<(&'static str, NodeId)>, &str) {
    let mut nodes = Vec::new();
    let mut rest = text;
    loop {
        let joints: &[&str] = if nodes.is_empty() { &[""] } else { &[", and ", ", ", " and "] };
        let next = joints.iter().find_map(|joint| {
            let number = rest.strip_prefix(joint)?;
            let digits = number.bytes().take_while(u8::is_ascii_digit).count();
            Some((*joint, number[..digits].parse().ok()?, &number[digits..]))
        });
        let Some((joint, node, after)) = next else { return (nodes, rest) };
        nodes.push((joint, NodeId(node)));
        rest = after;
    }
}

fn letter(place: u16) -> Option<char> {
    u8::try_from(place).ok().filter(|place| *place < 26).map(|place| char::from(b'A' + place))
}

#[cfg(test)]
mod tests {
    use super::*;

    const CAST: &[Actor] = &[
        Actor::numbered("server", Figure::Server),
        Actor::the("payment service", Figure::Money).titled("Payments"),
        Actor::the("shop", Figure::Shop),
    ];

    fn names(nodes: u16) -> Names {
        Names::new(3..nodes).with_cast(Cast::new(CAST).times(0, 2), nodes)
    }

    #[test]
    fn clients_are_named_wherever_they_are_spoken_of() {
        let names = Names::new(2..4);
        let check = |text: &str, expect: &str| assert_eq!(names.within(text), expect);
        check("Node 2 has the lock, so node 3 waits.", "Client A has the lock, so client B waits.");
        check("Node 2's lease; node 20, znode 3", "Client A's lease; node 20, znode 3");
        check("(node 3)", "(client B)");
        check("3 of 4 nodes, node x, é 2", "3 of 4 nodes, node x, é 2");
        assert_eq!([names.short(NodeId(3)), names.full(NodeId(1))], ["B", "node 1"]);
        assert_eq!([1, 2].map(|n| names.figure(NodeId(n))), [Figure::Server, Figure::Person]);
    }

    #[test]
    fn a_cast_names_each_node_in_three_lengths() {
        let all = |name: fn(Names, NodeId) -> String| [1, 2, 3].map(|n| name(names(4), NodeId(n)));
        assert_eq!(all(Names::title), ["Server 1", "Payments", "Shop"]);
        assert_eq!(all(Names::full), ["server 1", "the payment service", "the shop"]);
        assert_eq!(all(Names::short), ["1", "Payments", "Shop"]);
        assert_eq!(names(4).figure(NodeId(2)), Figure::Money);
    }

    #[test]
    fn names_fit_their_sentence() {
        let text = "Node 3 has node 2's word, and node 0 tells node 3. Node 9 and znode 3 stay.";
        let named = "The shop has the payment service's word, and server 0 tells the shop.";
        assert_eq!(names(4).within(text), named.to_owned() + " Node 9 and znode 3 stay.");
        assert_eq!(names(5).within("Node 3, node 4"), "Shop A, shop B");
    }
}
