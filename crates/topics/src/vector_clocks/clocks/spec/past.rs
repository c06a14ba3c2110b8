//! What really happened before what. No node knows this: both clocks are checked against it.

use crate::vector_clocks::clocks::{Clocks, Stable};
use crate::vector_clocks::vector::{Relation, Vector};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, NodeId, Transition};
use std::fmt;

/// An event: the k-th of its node, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Name {
    pub node: NodeId,
    pub k: u32,
}

/// "0.2": the second event of node 0.
impl fmt::Display for Name {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.node, self.k)
    }
}

/// An event with its stamps, and with what led to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Happened {
    pub lamport: u32,
    pub vector: Vector,
    /// The events whose messages it received.
    senders: Vec<Name>,
    /// How many events of each node happened before it, itself included. Worked out from who received
    /// which message, whatever the clocks say.
    past: Vector,
}

/// All events of a run, by node.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past {
    events: Vec<Vec<Happened>>,
    /// How many events each node counted when it was last seen. A wipe takes that back to 0.
    counted: SortedMap<NodeId, u32>,
}

impl Past {
    /// Notes the event of a step, if there was one.
    pub fn observe(&mut self, seen: &Transition<'_, Clocks>) {
        let Some(node) = seen.actor() else { return };
        let Some(Stable { lamport, vector, events, .. }) = seen.disk(node) else { return };
        if !self.is_new(node, *events) {
            return;
        }
        let sender = seen.delivered().map(|(id, message)| Name { node: id.from, k: message.event });
        self.push(seen.nodes(), node, (*lamport, vector), sender.into_iter().collect());
    }

    /// Notes how many events a node has counted, and says whether that is one more than before.
    pub fn is_new(&mut self, node: NodeId, events: u32) -> bool {
        events > self.counted.insert(node, events).unwrap_or(0)
    }

    /// Adds the next event of a node, with its stamps and the events whose messages it received.
    pub fn push(
        &mut self,
        nodes: u16,
        node: NodeId,
        (lamport, vector): (u32, &Vector),
        senders: Vec<Name>,
    ) {
        self.events.resize(usize::from(nodes), Vec::new());
        let last = self.of(node).last().map(|last| last.past.clone());
        let mut past = last.unwrap_or_else(|| Vector::zero(nodes));
        for sender in senders.iter().filter_map(|sender| self.get(*sender)) {
            past.merge(&sender.past);
        }
        past.count(node);
        let event = Happened { lamport, vector: vector.clone(), senders, past };
        if let Some(events) = self.events.get_mut(node.index()) {
            events.push(event);
        }
    }

    fn of(&self, node: NodeId) -> &[Happened] {
        self.events.get(node.index()).map_or(&[], Vec::as_slice)
    }
    /// An event.
    pub fn get(&self, Name { node, k }: Name) -> Option<&Happened> {
        self.of(node).get(usize::try_from(k.checked_sub(1)?).ok()?)
    }
    /// All events, by node.
    pub fn events(&self) -> impl Iterator<Item = (Name, &Happened)> {
        (0..).map(NodeId).zip(&self.events).flat_map(|(node, events)| {
            (1..).zip(events).map(move |(k, event)| (Name { node, k }, event))
        })
    }
    /// The last event of a node.
    pub fn last(&self, node: NodeId) -> Option<(Name, &Happened)> {
        let events = self.of(node);
        Some((Name { node, k: u32::try_from(events.len()).ok()? }, events.last()?))
    }

    /// All events with those whose messages they received. Each comes after its causes.
    pub fn in_causal_order(&self, nodes: u16) -> Vec<(Name, &Happened, &[Name])> {
        let mut events = Vec::from_iter(
            self.events().map(|(name, event)| (name, event, event.senders.as_slice())),
        );
        events.sort_by_key(|(_, event, _)| {
            (0..nodes).map(|node| event.past.get(NodeId(node))).sum::<u32>()
        });
        events
    }
    /// The messages that led from one event to a later one, each by its sending and its receipt. Between
    /// them time passes on one node.
    pub fn messages(&self, from: Name, to: Name) -> Vec<(Name, Name)> {
        let knows =
            |name: &Name| self.get(*name).is_some_and(|event| event.past.get(from.node) >= from.k);
        let (mut messages, mut at) = (Vec::new(), to);
        while at.node != from.node && at.k > 0 {
            match self.get(at).and_then(|event| event.senders.iter().copied().find(knows)) {
                Some(sending) => {
                    messages.push((sending, at));
                    at = sending;
                }
                None => at.k -= 1,
            }
        }
        messages.reverse();
        messages
    }

    /// The first pair with the last event of some node that is as this says. What happened earlier was
    /// asked about when it was the last.
    fn find(&self, is_wrong: fn(Relation, &Happened, &Happened) -> bool) -> Option<(Name, Name)> {
        let lasts = (0..).map(NodeId).zip(&self.events).filter_map(|(node, _)| self.last(node));
        lasts.flat_map(|last| self.events().map(move |other| (other, last))).find_map(
            |((a, earlier), (b, last))| {
                is_wrong(earlier.relation(last), earlier, last).then_some((a, b))
            },
        )
    }

    /// "For any events a, b: if a → b then C(a) < C(b)" (the Clock Condition).
    pub fn clock_condition(&self) -> Result<(), Broken> {
        let wrong = self.find(|relation, a, b| match relation {
            Relation::Before => a.lamport >= b.lamport,
            Relation::After => a.lamport <= b.lamport,
            Relation::Same | Relation::Concurrent => false,
        });
        self.report(wrong, |event| event.lamport.to_string())
    }
    /// The vectors say exactly what happened before what (Mattern 1989).
    pub fn vectors_exact(&self) -> Result<(), Broken> {
        let wrong = self.find(|relation, a, b| a.vector.compare(&b.vector) != relation);
        self.report(wrong, |event| event.vector.to_string())
    }
    fn report(
        &self,
        wrong: Option<(Name, Name)>,
        stamp: fn(&Happened) -> String,
    ) -> Result<(), Broken> {
        let Some((a, b)) = wrong else { return Ok(()) };
        let Some((one, other)) = self.get(a).zip(self.get(b)) else { return Ok(()) };
        let truth = in_words(one.relation(other));
        let stamps = format!("{} and {}", stamp(one), stamp(other));
        let says = format!("Event {a} {truth} event {b}, and their stamps are {stamps}.");
        Err(Broken { nodes: vec![a.node, b.node], says })
    }

    /// Two events that Lamport's stamps put in an order, though neither happened before the other; the
    /// one with the lower stamp in front.
    pub fn ordered_anyway(&self) -> Option<(Name, Name)> {
        self.events().find_map(|(a, one)| {
            let (b, other) = self.events().find(|(b, other)| {
                b.node > a.node
                    && one.lamport != other.lamport
                    && one.relation(other) == Relation::Concurrent
            })?;
            Some(if one.lamport < other.lamport { (a, b) } else { (b, a) })
        })
    }

    /// How many pairs of events on different nodes there are, and how many of them are concurrent.
    pub fn pairs(&self) -> (u32, u32) {
        let mut counts = (0, 0);
        for (a, one) in self.events() {
            for (_, other) in self.events().filter(|(b, _)| b.node > a.node) {
                counts.0 += 1;
                counts.1 += u32::from(one.relation(other) == Relation::Concurrent);
            }
        }
        counts
    }
}

impl Happened {
    /// Whether its vector counts exactly the events that led to it.
    pub fn is_exact(&self) -> bool {
        self.vector == self.past
    }
    /// How the two are really related.
    pub fn relation(&self, other: &Happened) -> Relation {
        self.past.compare(&other.past)
    }
}

/// "happened before".
pub fn in_words(relation: Relation) -> &'static str {
    match relation {
        Relation::Same => "is",
        Relation::Before => "happened before",
        Relation::After => "happened after",
        Relation::Concurrent => "is concurrent with",
    }
}
