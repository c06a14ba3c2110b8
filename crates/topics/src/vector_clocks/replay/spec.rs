//! What a replayed log promises: invariants, assumptions, and facts.

use super::{Replay, logged};
use crate::vector_clocks::clocks::params::VECTORS_EXACT;
use crate::vector_clocks::clocks::spec::past::{Name, Past};
use engine::sim::sorted::SortedMap;
use engine::sim::{Assumption, Bindings, Broken, Fact, Invariant, NodeId, Transition};

pub const INVARIANTS: &[Invariant<Replay>] = &[Invariant {
    name: VECTORS_EXACT,
    sentence: "An event's vector counts exactly the events that led to it.",
    check: |cluster, ghost| {
        let mut latest = cluster.ids().filter_map(|node| ghost.past.last(node));
        let Some((name, event)) = latest.find(|(_, event)| !event.is_exact()) else {
            return Ok(());
        };
        let says = format!("The vector {} miscounts what led to event {name}.", event.vector);
        Err(Broken { nodes: vec![name.node], says })
    },
}];

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Lamport 1978: a clock only grows (IR1), and no process fails")];

/// The events so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ghost {
    pub past: Past,
    pub texts: SortedMap<Name, String>,
    /// The events whose messages have reached a node since its last event.
    arrived: SortedMap<NodeId, Vec<Name>>,
}

pub const FACTS: &[Fact<Replay>] =
    &[Fact::detail("logged", "Node {node} logs its event {number}.", |seen| {
        let (node, number) = logged(seen)?;
        Some(Bindings::node(node).with("number", number))
    })];

pub fn observe(ghost: &mut Ghost, seen: &Transition<'_, Replay>) {
    let Some(node) = seen.actor() else { return };
    let Some(host) = seen.disk(node) else { return };
    if let Some((id, message)) = seen.delivered() {
        let sender = Name { node: id.from, k: message.event };
        ghost.arrived.get_or_insert_with(node, Vec::new).push(sender);
    } else if ghost.past.is_new(node, host.vector.get(node)) {
        let senders = ghost.arrived.remove(&node).unwrap_or_default();
        ghost.past.push(seen.nodes(), node, (host.lamport, &host.vector), senders);
        if let Some((name, _)) = ghost.past.last(node) {
            ghost.texts.insert(name, host.last.clone());
        }
    }
}
