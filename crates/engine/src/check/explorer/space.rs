//! The state space and its transitions.
//!
//! A step's effects depend only on the node's state, the input, and the answers to the handler's
//! questions. Each step is therefore computed once, by [`World::apply`], and memoized. Observers
//! see the whole world, so their results are never memoized.

mod actions;
mod observers;
mod outcomes;
mod pruning;
mod script;
mod successor;

pub use actions::Action;

use super::parts::{Parts, armed_at_start, progress_hash, spent_hash};
use super::query::{Budget, Client, Network, Pruning, Query, Timers};
use super::scene::Scene;
use super::state::{Layout, Row};
use super::table::Numbers;
use crate::sim::erased::Part;
use crate::sim::hash::{finish, fold};
use crate::sim::world::exchange::Links;
use crate::sim::{Error, NodeId, Status, World};
use std::rc::Rc;

/// What a step does to its node, and what it sends. One for each way of answering the handler's
/// questions.
#[derive(Clone, Copy)]
struct Outcome {
    /// The node's part afterwards.
    node_state: u32,
    /// The new part's hash minus the old part's.
    shift: u64,
    /// What it sends: a range of [`Space::sends`], in order of sending, and the sum of their
    /// hashes.
    sends: (u32, u32),
    sends_hash: u64,
    /// The answers: a range of [`Space::answers`].
    answers: (u32, u32),
    /// Whether it answers clients.
    replies: bool,
    /// Whether the node is as before and nothing was sent or answered.
    unchanged: bool,
    /// Whether the handler asked for nothing at all.
    idle: bool,
    /// Whether this is the step's last outcome.
    last: bool,
}

/// A transition between two states.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Edge {
    pub step: Action,
    /// Which way of answering the handler's questions; [`NONE`] for a step that runs no node.
    outcome: u32,
}

/// The states and steps of one search.
pub struct Space {
    start: World,
    pub parts: Parts,
    pub layout: Layout,
    network: Network,
    timers: Timers,
    pruning: Pruning,
    /// Whether a message that would change nothing may stay in flight instead of arriving.
    postpones: bool,
    budget: Budget,
    clients: Vec<Client>,
    clients_wait: bool,
    /// Number of the first request of each client.
    first_k: Vec<u32>,
    /// The partitions, with and without the initial link cuts.
    partitions: [Vec<u32>; 2],
    healed: u32,
    outcomes: Vec<Outcome>,
    /// First outcome of a part and an input.
    known: Numbers,
    /// Memoizes the history that results from a request or a reply.
    known_histories: Numbers,
    /// Whether a message comes too late, by the states of its sender and its addressee.
    known_late: Numbers,
    sends: Vec<u32>,
    answers: Vec<u32>,
    scene: Scene,
    observes: bool,
    /// A ghost to work on.
    draft: Option<Box<dyn Part>>,
    /// Why some step could not be taken, if one could not.
    pub refused: Option<Error>,
    actions: Vec<Action>,
}

impl Space {
    /// The space that begins with `start`, and its first state.
    pub fn new(start: &World, query: &Query) -> Result<(Self, Row), Error> {
        let nodes = usize::from(start.nodes());
        let layout = Layout::new(nodes, query.clients.len());
        for request in query.clients.iter().flat_map(|client| &client.requests) {
            start.algorithm().parse(&request.call).map_err(Error::Command)?;
            if let Some(node) = request.node.filter(|node| node.0 >= start.nodes()) {
                return Err(Error::NoNode(node));
            }
        }
        let too_few = query.partitions.iter().find(|groups| groups.len() != nodes);
        if let Some(groups) = too_few {
            return Err(Error::Groups { nodes: start.nodes(), groups: groups.len() });
        }
        let mut parts = Parts::new(start.algorithm());
        let mut row: Row = Vec::new();
        for node in (0..start.nodes()).map(NodeId) {
            let slot = start.shared_slot(node).ok_or(Error::NoNode(node))?;
            let armed = armed_at_start(&slot, query.timers);
            row.push(parts.node_state(node, &slot, armed));
        }
        let observes = start.ghost_handle().is_some_and(|ghost| size_of_val(&**ghost) > 0);
        row.push(parts.ghost_state(start.ghost_handle()));
        row.push(parts.history(&start.operations_handle()));
        let links = start.links_handle();
        row.push(parts.topology(&links, nodes));
        row.extend([0, 0]);
        row.extend(query.clients.iter().map(|_| 0));
        let mut messages: Vec<u32> = start
            .in_flight()
            .map(|flight| parts.message(flight.id.from, flight.id.to, &flight.payload))
            .collect();
        match query.network {
            Network::Unordered => messages.sort_unstable(),
            Network::Growing => {
                messages.sort_unstable();
                messages.dedup();
            }
            // In flight they are by link, and on a link in order of sending.
            Network::Fifo => {}
        }
        row.extend(messages);

        let divisions = if query.partitions.is_empty() {
            divisions_in_two(nodes)
        } else {
            query.partitions.clone()
        };
        let divisions = if query.budget.partitions == 0 { Vec::new() } else { divisions };
        let partitions = [Rc::clone(&links.cuts), Rc::default()].map(|cuts| {
            let divide = |groups: &Vec<u8>| {
                parts.topology(
                    &Links { cuts: Rc::clone(&cuts), groups: Rc::new(groups.clone()) },
                    nodes,
                )
            };
            divisions.iter().map(divide).collect()
        });
        let healed = parts.topology(&Links::default(), nodes);
        let space = Space {
            scene: Scene::new(start, layout.clone(), query.network),
            start: start.clone(),
            layout,
            network: query.network,
            timers: query.timers,
            pruning: query.pruning_in(start),
            postpones: query.postpones(),
            budget: query.budget,
            first_k: query.clients.iter().map(|client| start.next_command(client.id).k).collect(),
            clients: query.clients.clone(),
            clients_wait: query.clients_wait,
            partitions,
            healed,
            outcomes: Vec::new(),
            known: Numbers::new(),
            known_histories: Numbers::new(),
            known_late: Numbers::new(),
            sends: Vec::new(),
            answers: Vec::new(),
            observes,
            draft: None,
            parts,
            refused: None,
            actions: Vec::new(),
        };
        Ok((space, row))
    }

    /// Whether a ghost watches the steps.
    pub fn observes(&self) -> bool {
        self.observes
    }

    /// A state as a world.
    pub fn show(&mut self, row: &[u32]) -> &World {
        self.scene.show(row, &self.parts, true)
    }

    /// Memory use of the tables, in bytes.
    pub fn bytes(&self) -> usize {
        self.parts.bytes()
            + self.known.bytes()
            + self.known_histories.bytes()
            + self.outcomes.capacity() * size_of::<Outcome>()
            + (self.sends.capacity() + self.answers.capacity()) * size_of::<u32>()
    }

    /// Number of parts and messages told apart by a 64-bit hash, for the odds that two of them
    /// share one.
    pub fn hashed(&self) -> usize {
        self.parts.node_states.len()
            + self.parts.messages.len()
            + self.parts.ghosts.len()
            + self.parts.histories.len()
    }

    /// The sum of the hashes of a state.
    pub fn sum(&self, row: &[u32]) -> u64 {
        let layout = &self.layout;
        let node_state = |number: &u32| {
            self.parts.node_states.get(*number as usize).map_or(0, |node_state| node_state.hash)
        };
        let message = |number: &u32| {
            self.parts.messages.get(*number as usize).map_or(0, |message| message.hash)
        };
        let mut sum: u64 = layout.nodes_of(row).iter().map(node_state).fold(0, u64::wrapping_add);
        for hash in [
            self.parts.ghosts.get(layout.ghost_of(row)).map_or(0, |ghost_state| ghost_state.hash),
            self.parts.histories.get(layout.history_of(row)).map_or(0, |history| history.hash),
            self.parts.topologies.get(layout.topology_of(row)).map_or(0, |topology| topology.hash),
            spent_hash(layout.spent_of(row)),
        ] {
            sum = sum.wrapping_add(hash);
        }
        for client in 0..layout.clients() {
            sum = sum.wrapping_add(progress_hash(client, layout.at(row, layout.progress(client))));
        }
        let messages = layout.messages_of(row);
        match self.network {
            Network::Unordered | Network::Growing => {
                messages.iter().map(message).fold(sum, u64::wrapping_add)
            }
            Network::Fifo => {
                // Order matters within a link, but not between links.
                let mut rest = messages;
                while let Some(first) = rest.first() {
                    let link = self.link(*first);
                    let length = rest.iter().take_while(|other| self.link(**other) == link).count();
                    let (queue, after) = rest.split_at(length);
                    sum = sum.wrapping_add(finish(
                        queue.iter().fold(0, |hash, number| fold(hash, message(number))),
                    ));
                    rest = after;
                }
                sum
            }
        }
    }

    fn link(&self, message: u32) -> (NodeId, NodeId) {
        self.parts
            .messages
            .get(message as usize)
            .map_or_else(Default::default, |message| (message.from, message.to))
    }

    fn status(&self, row: &[u32], node: NodeId) -> Status {
        let number = self.layout.at(self.layout.nodes_of(row), node.index());
        self.parts
            .node_states
            .get(number as usize)
            .map_or(Status::Down, |node_state| node_state.status)
    }
}

/// Every division of the nodes into two groups; beyond [`DIVIDED_NODES_MAX`] nodes only those that
/// cut one node off.
fn divisions_in_two(nodes: usize) -> Vec<Vec<u8>> {
    if nodes < 2 {
        return Vec::new();
    }
    if nodes > DIVIDED_NODES_MAX {
        return (0..nodes)
            .map(|alone| (0..nodes).map(|node| u8::from(node == alone)).collect())
            .collect();
    }
    // Node 0 is in group 0: the groups have no order.
    (1u32..1 << (nodes - 1))
        .map(|members| (0..nodes).map(|node| u8::from((members << 1) >> node & 1 == 1)).collect())
        .collect()
}

/// The largest cluster for which every two-way split is tried (15 splits).
const DIVIDED_NODES_MAX: usize = 5;
