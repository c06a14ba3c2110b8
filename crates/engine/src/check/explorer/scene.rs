//! A reusable world that search states are loaded into, for handlers, observers, and predicates.

use super::parts::Parts;
use super::query::Network;
use super::state::{Layout, Row};
use crate::sim::{MessageId, NodeId, World};

/// The world, and the state that it shows.
pub struct Scene {
    world: World,
    layout: Layout,
    network: Network,
    shown: Row,
}

impl Scene {
    /// Creates a scene with no state loaded, dropping the messages that `start` has in flight.
    pub fn new(start: &World, layout: Layout, network: Network) -> Self {
        let mut world = start.clone();
        world.clear_flights();
        Scene { world, layout, network, shown: Vec::new() }
    }

    pub fn world(&self) -> &World {
        &self.world
    }

    /// Loads a state. The ghost is left out while it is being updated.
    pub fn show(&mut self, row: &[u32], parts: &Parts, with_ghost: bool) -> &World {
        for (node, number) in (0u16..)
            .zip(self.layout.nodes_of(row))
            .filter(|(node, number)| self.shown.get(usize::from(*node)) != Some(number))
        {
            if let Some(node_state) = parts.node_states.get(*number as usize) {
                self.world.put_slot(NodeId(node), &node_state.slot);
            }
        }
        let changed = |field: usize| self.shown.get(field) != row.get(field);
        if let Some(history) = parts
            .histories
            .get(self.layout.history_of(row))
            .filter(|_| changed(self.layout.history()))
        {
            self.world.put_operations(&history.operations);
        }
        if let Some(topology) = parts
            .topologies
            .get(self.layout.topology_of(row))
            .filter(|_| changed(self.layout.topology()))
        {
            self.world.put_links(&topology.links);
        }
        let ghost = if with_ghost {
            parts
                .ghosts
                .get(self.layout.ghost_of(row))
                .and_then(|ghost_state| ghost_state.ghost.clone())
        } else {
            None
        };
        self.world.put_ghost(ghost);
        self.show_messages(row, parts);
        self.shown.clear();
        self.shown.extend_from_slice(row);
        &self.world
    }

    fn show_messages(&mut self, row: &[u32], parts: &Parts) {
        let from = self.layout.messages();
        let (old, new) = (self.shown.get(from..).unwrap_or(&[]), row.get(from..).unwrap_or(&[]));
        if self.network == Network::Fifo {
            if old != new {
                self.world.clear_flights();
                for (position, message) in (0u32..).zip(new) {
                    if let Some(message) = parts.messages.get(*message as usize) {
                        self.world.put_flight(message.flight(position, 0));
                    }
                }
            }
            return;
        }
        // Both lists are sorted, so one pass finds the messages to add and remove.
        let (mut i, mut j) = (0, 0);
        loop {
            let (a, b) = (old.get(i).copied(), new.get(j).copied());
            match (a, b) {
                (None, None) => return,
                (Some(a), Some(b)) if a == b => (i, j) = (i + 1, j + 1),
                (Some(a), b) if b.is_none_or(|b| a < b) => {
                    if let Some(message) = parts.messages.get(a as usize) {
                        self.world.take_flight(message.flight(a, same_before(old, i)).id);
                    }
                    i += 1;
                }
                (_, Some(b)) => {
                    if let Some(message) = parts.messages.get(b as usize) {
                        self.world.put_flight(message.flight(b, same_before(new, j)));
                    }
                    j += 1;
                }
                (Some(_), None) => return,
            }
        }
    }

    /// The scene's id for the message at `position` among a row's messages.
    pub fn message_id(&self, row: &[u32], position: usize, parts: &Parts) -> Option<MessageId> {
        let messages = row.get(self.layout.messages()..)?;
        let number = *messages.get(position)?;
        let message = parts.messages.get(number as usize)?;
        Some(match self.network {
            Network::Fifo => message.flight(u32::try_from(position).ok()?, 0).id,
            Network::Unordered | Network::Growing => {
                message.flight(number, same_before(messages, position)).id
            }
        })
    }
}

/// How many equal messages stand before a position.
fn same_before(messages: &[u32], position: usize) -> u32 {
    let number = messages.get(position);
    let same = messages
        .get(..position)
        .unwrap_or(&[])
        .iter()
        .rev()
        .take_while(|other| Some(*other) == number)
        .count();
    u32::try_from(same).unwrap_or(0)
}
