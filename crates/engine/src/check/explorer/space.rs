//! The state space and its transitions.
//!
//! A step's effects depend only on the node's state, the input, and the answers to the handler's
//! questions. Each step is therefore computed once, by [`World::apply`], and memoized. Observers
//! see the whole world, so their results are never memoized.

use super::parts::{Parts, armed_after, armed_at_start, progress_hash, spent_hash};
use super::query::{Budget, Client, Network, Pruning, Query, Timers};
use super::scene::Scene;
use super::state::{Layout, Row, Spending, at, put};
use super::table::{NONE, Numbers};
use crate::sim::erased::{Answers, Effects, Part};
use crate::sim::hash::{finish, fold};
use crate::sim::script::Recorded;
use crate::sim::world::exchange::Links;
use crate::sim::{
    Choice, CommandId, Error, Flight, MessageId, NodeId, Status, Step, TimerId, World,
};
use std::rc::Rc;

/// One thing that can happen next in a state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Action {
    Deliver(u32),
    Fire(NodeId, u32),
    /// A client's next request, to a node.
    Command {
        client: u16,
        position: u32,
        node: NodeId,
    },
    Crash(NodeId),
    Restart(NodeId),
    Pause(NodeId),
    Resume(NodeId),
    Jump(NodeId),
    /// `bool`: whether that counts as a fault.
    Drop(u32, bool),
    Duplicate(u32),
    /// Switches to this link state; `bool`: whether that counts as a fault.
    Rewire(u32, bool),
}

impl Action {
    /// The node whose part it changes.
    fn node(self, parts: &Parts) -> Option<NodeId> {
        match self {
            Action::Deliver(message) => {
                parts.messages.get(message as usize).map(|message| message.to)
            }
            Action::Fire(node, _) | Action::Command { node, .. } => Some(node),
            Action::Crash(node)
            | Action::Restart(node)
            | Action::Pause(node)
            | Action::Resume(node)
            | Action::Jump(node) => Some(node),
            Action::Drop(..) | Action::Duplicate(_) | Action::Rewire(..) => None,
        }
    }

    /// A number for the input that its node gets, different for different inputs: 4 bits of kind
    /// and 32 of content.
    fn input(self) -> u64 {
        let (kind, content) = match self {
            Action::Deliver(message) => (0, message),
            Action::Fire(_, code) => (1, code),
            Action::Command { client, position, .. } => (2, (u32::from(client) << 16) | position),
            Action::Crash(_) => (3, 0),
            Action::Restart(_) => (4, 0),
            Action::Pause(_) => (5, 0),
            Action::Resume(_) => (6, 0),
            Action::Jump(_) => (7, 0),
            Action::Drop(message, _) => (8, message),
            Action::Duplicate(message) => (9, message),
            Action::Rewire(topology, _) => (10, topology),
        };
        (kind << 32) | u64::from(content)
    }

    /// What it takes from the budget.
    fn costs(self, counts_fires: bool) -> Option<Spending> {
        match self {
            Action::Crash(_) => Some(Spending::Crash),
            Action::Pause(_) => Some(Spending::Pause),
            Action::Jump(_) => Some(Spending::Jump),
            Action::Drop(_, true) => Some(Spending::Drop),
            Action::Duplicate(_) => Some(Spending::Duplicate),
            Action::Rewire(_, true) => Some(Spending::Partition),
            Action::Fire(..) if counts_fires => Some(Spending::Fire),
            _ => None,
        }
    }

    /// Whether it is a fault, or the repair of one.
    pub fn is_fault(self) -> bool {
        !matches!(self, Action::Deliver(_) | Action::Fire(..) | Action::Command { .. })
    }
}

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

/// Parts are numbered below this, so that a part and an input make one key.
const LOCALS_MAX: u32 = 1 << 28;
/// The maximum number of answer combinations for one handler call.
const OUTCOMES_OF_A_STEP_MAX: u32 = 4_096;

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
        let mut parts = Parts::new();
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
            scene: Scene::new(start, layout, query.network),
            start: start.clone(),
            layout,
            network: query.network,
            timers: query.timers,
            pruning: match query.pruning {
                Pruning::Unchanged if start.algorithm().late_is_gone(start.params()) => {
                    Pruning::Late
                }
                pruning => pruning,
            },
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
        let layout = self.layout;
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
            sum = sum.wrapping_add(progress_hash(client, at(row, layout.progress(client))));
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
        let number = at(self.layout.nodes_of(row), node.index());
        self.parts
            .node_states
            .get(number as usize)
            .map_or(Status::Down, |node_state| node_state.status)
    }

    /// Lists the enabled actions.
    pub fn actions(&mut self, row: &[u32], actions: &mut Vec<Action>) {
        self.possible(row, actions);
        if self.timers == Timers::AfterMessages && self.is_awaited(row, actions) {
            actions.retain(|step| !matches!(step, Action::Fire(..)));
        }
    }

    /// Whether a message has yet to be lost at a node that is down, or to arrive and change something.
    fn is_awaited(&mut self, row: &[u32], actions: &[Action]) -> bool {
        let is_at_its_end = |step: &Action| match step {
            Action::Drop(number, false) => self.status(row, self.link(*number).1) == Status::Down,
            _ => false,
        };
        if actions.iter().any(is_at_its_end) {
            return true;
        }
        let mut edges = Vec::new();
        for step in actions.iter().filter(|step| matches!(step, Action::Deliver(_))) {
            self.edges_of(row, *step, &mut edges);
        }
        edges.iter().any(|edge| !self.may_be_pruned(*edge))
    }

    /// Lists the possible actions, before timers are held back for pending messages.
    fn possible(&self, row: &[u32], actions: &mut Vec<Action>) {
        actions.clear();
        let layout = self.layout;
        let Some(topology) = self.parts.topologies.get(layout.topology_of(row)) else { return };
        let messages = layout.messages_of(row);
        for (position, number) in messages.iter().enumerate() {
            let before = position.checked_sub(1).and_then(|before| messages.get(before));
            let Some(message) = self.parts.messages.get(*number as usize) else { continue };
            let waits = match self.network {
                // Equal messages are interchangeable.
                Network::Unordered | Network::Growing => before == Some(number),
                Network::Fifo => {
                    before.is_some_and(|before| self.link(*before) == (message.from, message.to))
                }
            };
            if !waits
                && self.status(row, message.to) == Status::Up
                && topology.is_open(message.from, message.to)
            {
                actions.push(Action::Deliver(*number));
            }
        }
        let left = |kind: Spending, allowed: u8| self.layout.count(row, kind) < allowed;
        let node_states = layout
            .nodes_of(row)
            .iter()
            .filter_map(|number| self.parts.node_states.get(*number as usize));
        if self.budget.fires.is_none_or(|allowed| left(Spending::Fire, allowed)) {
            for node_state in
                node_states.clone().filter(|node_state| node_state.status == Status::Up)
            {
                actions
                    .extend(node_state.may_fire().map(|code| Action::Fire(node_state.node, code)));
            }
        }
        for (client, asked) in
            (0u16..).zip(row.get(layout.progress(0)..layout.messages()).unwrap_or(&[]))
        {
            let request = self
                .clients
                .get(usize::from(client))
                .and_then(|client| client.requests.get(*asked as usize));
            let Some(request) = request else { continue };
            if self.clients_wait && self.awaits_answer(row, client, *asked) {
                continue;
            }
            for node_state in node_states.clone().filter(|node_state| {
                node_state.status == Status::Up
                    && request.node.is_none_or(|node| node == node_state.node)
            }) {
                actions.push(Action::Command { client, position: *asked, node: node_state.node });
            }
        }
        for node_state in node_states.clone() {
            match node_state.status {
                Status::Up | Status::Paused if left(Spending::Crash, self.budget.crashes) => {
                    actions.push(Action::Crash(node_state.node))
                }
                Status::Down => actions.push(Action::Restart(node_state.node)),
                _ => {}
            }
            match node_state.status {
                Status::Up if left(Spending::Pause, self.budget.pauses) => {
                    actions.push(Action::Pause(node_state.node))
                }
                Status::Paused => actions.push(Action::Resume(node_state.node)),
                _ => {}
            }
            if left(Spending::Jump, self.budget.jumps) {
                actions.push(Action::Jump(node_state.node));
            }
        }
        let here = at(row, layout.topology());
        if left(Spending::Partition, self.budget.partitions) {
            let [with_cuts, without] = &self.partitions;
            let partitions = if topology.links.cuts.is_empty() { without } else { with_cuts };
            actions.extend(
                partitions
                    .iter()
                    .filter(|topology| **topology != here)
                    .map(|topology| Action::Rewire(*topology, true)),
            );
        }
        if !topology.is_whole() {
            actions.push(Action::Rewire(self.healed, false));
        }
        let each = |allowed: bool| {
            messages.iter().enumerate().filter(move |(position, number)| {
                allowed && (*position == 0 || messages.get(position - 1) != Some(number))
            })
        };
        // What a node sent before it crashed may not have left it, and nothing arrives there later.
        let is_down = |node| self.status(row, node) == Status::Down;
        let ends_at_crash = |number: &u32| {
            self.timers == Timers::AfterMessages && {
                let (from, to) = self.link(*number);
                is_down(from) || is_down(to)
            }
        };
        let may_drop = left(Spending::Drop, self.budget.drops);
        let drops = each(true).map(|(_, number)| Action::Drop(*number, !ends_at_crash(number)));
        actions.extend(drops.filter(|drop| may_drop || matches!(drop, Action::Drop(_, false))));
        let may_copy =
            self.network != Network::Growing && left(Spending::Duplicate, self.budget.duplicates);
        actions.extend(each(may_copy).map(|(_, number)| Action::Duplicate(*number)));
    }

    /// Whether a client that has asked for this many things still waits for the last answer.
    fn awaits_answer(&self, row: &[u32], client: u16, asked: u32) -> bool {
        let id = |k: u32| {
            let client = usize::from(client);
            let first_k = self.first_k.get(client)?;
            Some(CommandId { client: self.clients.get(client)?.id, k: first_k + k })
        };
        let Some(last) = asked.checked_sub(1).and_then(id) else { return false };
        let history = self.parts.histories.get(self.layout.history_of(row));
        let operations = history.map_or(&[][..], |history| &history.operations);
        operations.iter().any(|operation| operation.id == last && operation.done.is_none())
    }

    /// Lists all outgoing edges, in an order that depends only on the state.
    pub fn edges(&mut self, row: &[u32], edges: &mut Vec<Edge>) {
        edges.clear();
        let mut actions = std::mem::take(&mut self.actions);
        self.actions(row, &mut actions);
        for step in &actions {
            self.edges_of(row, *step, edges);
        }
        self.actions = actions;
    }

    /// Appends one edge to `edges` for each outcome of `step`.
    pub fn edges_of(&mut self, row: &[u32], step: Action, edges: &mut Vec<Edge>) {
        let Some(node) = step.node(&self.parts) else {
            edges.push(Edge { step, outcome: NONE });
            return;
        };
        let node_state = at(self.layout.nodes_of(row), node.index());
        let key = (u64::from(node_state) << 36) | step.input();
        let mut outcome = self.known.get(key);
        if outcome == NONE {
            outcome = match self.learn(row, step, node, node_state) {
                Ok(first) => first,
                Err(error) => {
                    self.refused.get_or_insert(error);
                    return;
                }
            };
            self.known.insert(key, outcome);
        }
        while let Some(found) = self.outcomes.get(outcome as usize) {
            edges.push(Edge { step, outcome });
            if found.last {
                break;
            }
            outcome += 1;
        }
    }

    /// The step as a choice in the scene that shows `row`.
    pub fn choice(&self, row: &[u32], step: Action) -> Option<Choice> {
        let name = |number: u32| {
            let position =
                self.layout.messages_of(row).iter().position(|other| *other == number)?;
            self.scene.message_id(row, position, &self.parts)
        };
        Some(match step {
            Action::Deliver(number) => Choice::Deliver(name(number)?),
            Action::Drop(number, _) => Choice::Drop(name(number)?),
            Action::Duplicate(number) => Choice::Duplicate(name(number)?),
            Action::Fire(node, code) => {
                let node_state = self.parts.node_states.get(at(row, node.index()) as usize)?;
                let timer = node_state.slot.timers().find(|timer| timer.code == code)?;
                Choice::Fire(TimerId { node, code, generation: timer.generation })
            }
            Action::Command { .. }
            | Action::Crash(_)
            | Action::Restart(_)
            | Action::Pause(_)
            | Action::Resume(_)
            | Action::Jump(_)
            | Action::Rewire(..) => self.plain_choice(step)?,
        })
    }

    /// A step whose choice is the same in every world.
    fn plain_choice(&self, step: Action) -> Option<Choice> {
        Some(match step {
            Action::Command { client, position, node } => {
                let (asks, first_k) = (
                    self.clients.get(usize::from(client))?,
                    self.first_k.get(usize::from(client))?,
                );
                let request = asks.requests.get(position as usize)?;
                Choice::Command {
                    id: CommandId { client: asks.id, k: first_k + position },
                    node,
                    call: request.call.clone(),
                }
            }
            Action::Crash(node) => Choice::Crash(node),
            Action::Restart(node) => Choice::Restart(node),
            Action::Pause(node) => Choice::Pause(node),
            Action::Resume(node) => Choice::Resume(node),
            Action::Jump(node) => Choice::ClockJump { node, by_us: self.budget.jump_us },
            Action::Rewire(topology, true) => Choice::Partition(
                self.parts.topologies.get(topology as usize)?.links.groups.to_vec(),
            ),
            Action::Rewire(_, false) => Choice::Heal,
            Action::Deliver(_) | Action::Drop(..) | Action::Duplicate(_) | Action::Fire(..) => {
                return None;
            }
        })
    }

    /// Computes all outcomes of a step and returns the index of the first.
    fn learn(
        &mut self,
        row: &[u32],
        step: Action,
        node: NodeId,
        node_state: u32,
    ) -> Result<u32, Error> {
        let first = u32::try_from(self.outcomes.len()).unwrap_or(NONE);
        if node_state >= LOCALS_MAX {
            return Err(Error::Limit { what: "states of a node", max: u64::from(LOCALS_MAX) });
        }
        let choice = self.choice(row, step).ok_or(Error::NoNode(node))?;
        self.scene.show(row, &self.parts, false);
        let mut answers: Vec<u32> = Vec::new();
        for _ in 0..OUTCOMES_OF_A_STEP_MAX {
            let mut effects = Effects::answering(Answers::Given(answers.clone()));
            let mut world = self.scene.world().clone();
            world.apply(&choice, &mut effects)?;
            let outcome = self.outcome(&world, &effects, node, node_state)?;
            self.outcomes.push(outcome);
            // The next combination of answers: raise the last that can be raised, and reset those after it.
            let asked = effects.asked();
            let Some(raised) = asked.iter().rposition(|(range, answer)| answer + 1 < *range) else {
                if let Some(outcome) = self.outcomes.last_mut() {
                    outcome.last = true;
                }
                return Ok(first);
            };
            answers = asked.iter().take(raised + 1).map(|(_, answer)| *answer).collect();
            if let Some(answer) = answers.last_mut() {
                *answer += 1;
            }
        }
        self.outcomes.truncate(first as usize);
        Err(Error::Limit {
            what: "ways in which one step may go",
            max: u64::from(OUTCOMES_OF_A_STEP_MAX),
        })
    }

    fn outcome(
        &mut self,
        world: &World,
        effects: &Effects,
        node: NodeId,
        before: u32,
    ) -> Result<Outcome, Error> {
        let slot = world.shared_slot(node).ok_or(Error::NoNode(node))?;
        let set: Vec<u32> = effects.armed().iter().map(|(id, _)| id.code).collect();
        let armed_before = self
            .parts
            .node_states
            .get(before as usize)
            .map_or(&[][..], |node_state| &node_state.armed);
        let armed = armed_after(&slot, armed_before, &set, self.timers);
        let node_state = self.parts.node_state(node, &slot, armed);
        let hash = |number: u32| {
            self.parts.node_states.get(number as usize).map_or(0, |node_state| node_state.hash)
        };
        let shift = hash(node_state).wrapping_sub(hash(before));
        let (start, mut sends_hash) = (self.sends.len(), 0u64);
        for id in effects.sent() {
            let Some(flight) = world.flight(*id) else { continue };
            let number = self.parts.message(id.from, id.to, &flight.payload);
            sends_hash = sends_hash.wrapping_add(
                self.parts.messages.get(number as usize).map_or(0, |message| message.hash),
            );
            self.sends.push(number);
        }
        if self.network != Network::Fifo {
            self.sends.get_mut(start..).unwrap_or(&mut []).sort_unstable();
        }
        let answers_start = self.answers.len();
        self.answers.extend(effects.asked().iter().map(|(_, answer)| *answer));
        let range = |start: usize, end: usize| {
            (u32::try_from(start).unwrap_or(NONE), u32::try_from(end).unwrap_or(NONE))
        };
        let requested = effects.requested();
        Ok(Outcome {
            node_state,
            shift,
            sends: range(start, self.sends.len()),
            sends_hash,
            answers: range(answers_start, self.answers.len()),
            replies: requested.replies,
            unchanged: node_state == before && !requested.messages && !requested.replies,
            idle: !requested.messages && !requested.timers && !requested.replies,
            last: false,
        })
    }

    /// The edge's index among the outcomes of its step.
    pub fn way(&self, row: &[u32], edge: Edge) -> u32 {
        let Some(node) = edge.step.node(&self.parts) else { return 0 };
        let node_state = at(self.layout.nodes_of(row), node.index());
        edge.outcome
            .saturating_sub(self.known.get((u64::from(node_state) << 36) | edge.step.input()))
    }

    fn outcome_of(&self, edge: Edge) -> Option<&Outcome> {
        self.outcomes.get(edge.outcome as usize)
    }

    fn sends_of(&self, outcome: &Outcome) -> &[u32] {
        self.sends.get(outcome.sends.0 as usize..outcome.sends.1 as usize).unwrap_or(&[])
    }

    /// Whether a step may be left out, if the ghost is as before too.
    pub fn may_be_pruned(&self, edge: Edge) -> bool {
        let Some(outcome) = self.outcome_of(edge) else { return false };
        let repeats =
            outcome.unchanged && matches!(edge.step, Action::Deliver(_) | Action::Fire(..));
        repeats
            && match self.pruning {
                Pruning::Nothing => false,
                Pruning::Idle => outcome.idle,
                Pruning::Unchanged | Pruning::Late => true,
            }
    }

    /// Computes the successor's hash sum incrementally from `sum`, assuming an unchanged ghost.
    /// Returns `None` if the step is too complex for this shortcut.
    pub fn sum_after(&self, row: &[u32], sum: u64, edge: Edge) -> Option<u64> {
        let outcome = self.outcome_of(edge)?;
        let is_simple = match edge.step {
            Action::Deliver(_) => true,
            Action::Fire(..) => self.budget.fires.is_none(),
            _ => false,
        };
        let is_rebuilt = self.network == Network::Fifo || self.pruning == Pruning::Late;
        if !is_simple || outcome.replies || is_rebuilt {
            return None;
        }
        let mut sum = sum.wrapping_add(outcome.shift);
        match self.network {
            Network::Growing => {
                let messages = self.layout.messages_of(row);
                for number in self.sends_of(outcome) {
                    if messages.binary_search(number).is_err() {
                        sum = sum.wrapping_add(
                            self.parts
                                .messages
                                .get(*number as usize)
                                .map_or(0, |message| message.hash),
                        );
                    }
                }
            }
            Network::Unordered | Network::Fifo => {
                sum = sum.wrapping_add(outcome.sends_hash);
                if let Action::Deliver(number) = edge.step {
                    sum = sum.wrapping_sub(
                        self.parts.messages.get(number as usize).map_or(0, |message| message.hash),
                    );
                }
            }
        }
        Some(sum)
    }

    /// What a change of the ghost adds to the sum.
    pub fn ghost_shift(&self, row: &[u32], child: &[u32]) -> u64 {
        let hash = |row: &[u32]| {
            self.parts
                .ghosts
                .get(self.layout.ghost_of(row))
                .map_or(0, |ghost_state| ghost_state.hash)
        };
        hash(child).wrapping_sub(hash(row))
    }

    /// Writes the state that an edge leads to into `child`, all but its ghost: that is still the
    /// one of `row`.
    pub fn build(&mut self, row: &[u32], edge: Edge, child: &mut Row) -> Result<(), Error> {
        let layout = self.layout;
        child.clear();
        child.extend_from_slice(row.get(..layout.messages()).unwrap_or(row));
        if let Some(kind) = edge.step.costs(self.budget.fires.is_some()) {
            layout.spend(child, kind);
        }
        if let Action::Command { client, position, .. } = edge.step {
            put(child, layout.progress(usize::from(client)), position + 1);
        }
        if let Action::Rewire(topology, _) = edge.step {
            put(child, layout.topology(), topology);
        }
        let outcome = self.outcome_of(edge).copied();
        if let (Some(outcome), Some(node)) = (outcome, edge.step.node(&self.parts)) {
            put(child, node.index(), outcome.node_state);
            if outcome.replies || matches!(edge.step, Action::Command { .. }) {
                let history = self.history_after(row, edge, node)?;
                put(child, layout.history(), history);
            }
        }
        let copied;
        let (taken, added): (Option<u32>, &[u32]) = match edge.step {
            Action::Deliver(number) if self.network != Network::Growing => {
                (Some(number), outcome.as_ref().map_or(&[], |o| self.sends_of(o)))
            }
            Action::Drop(number, _) => (Some(number), &[]),
            Action::Duplicate(number) => {
                copied = [number];
                (None, &copied)
            }
            _ => (None, outcome.as_ref().map_or(&[], |o| self.sends_of(o))),
        };
        let messages = layout.messages_of(row);
        match self.network {
            Network::Unordered => merge(messages, taken, added, false, child),
            Network::Growing => merge(messages, taken, added, true, child),
            Network::Fifo => self.queue(messages, taken, added, child),
        }
        if self.pruning == Pruning::Late {
            self.forget_late(child);
        }
        Ok(())
    }

    /// Removes stale messages.
    fn forget_late(&mut self, row: &mut Row) {
        let mut position = self.layout.messages();
        while let Some(number) = row.get(position).copied() {
            if self.is_late(row, number) {
                row.remove(position);
            } else {
                position += 1;
            }
        }
    }

    /// Whether a message is stale: neither it nor its reply would change anything.
    fn is_late(&mut self, row: &[u32], number: u32) -> bool {
        let (from, to) = self.link(number);
        let (asker, asked) = (at(row, from.index()), at(row, to.index()));
        let key = fold(u64::from(number), (u64::from(asker) << 32) | u64::from(asked));
        let known = self.known_late.get(key);
        if known != NONE {
            return known == 1;
        }
        let is_late = self.changes_nothing(row, number, true);
        self.known_late.insert(key, u32::from(is_late));
        is_late
    }

    fn changes_nothing(&mut self, row: &[u32], number: u32, may_answer: bool) -> bool {
        let (from, to) = self.link(number);
        if self.status(row, to) != Status::Up {
            return false;
        }
        let mut edges = Vec::new();
        self.edges_of(row, Action::Deliver(number), &mut edges);
        edges.iter().all(|edge| {
            let Some(outcome) = self.outcome_of(*edge).copied() else { return false };
            let sends = self.sends_of(&outcome).to_vec();
            let answers_only = sends.iter().all(|sent| self.link(*sent) == (to, from));
            if outcome.node_state != at(row, to.index()) || outcome.replies || !answers_only {
                return false;
            }
            let mut after = Row::new();
            after.extend_from_slice(row.get(..self.layout.messages()).unwrap_or(row));
            merge(self.layout.messages_of(row), Some(number), &sends, false, &mut after);
            sends.iter().all(|sent| may_answer && self.changes_nothing(&after, *sent, false))
        })
    }

    /// Updates the per-link FIFO queues: removes the first occurrence of `taken`, and appends each
    /// of `added` to its link.
    fn queue(&self, messages: &[u32], taken: Option<u32>, added: &[u32], child: &mut Row) {
        let from = child.len();
        let out = taken.and_then(|taken| messages.iter().position(|number| *number == taken));
        child.extend(
            messages
                .iter()
                .enumerate()
                .filter(|(position, _)| Some(*position) != out)
                .map(|(_, number)| *number),
        );
        for number in added {
            let link = self.link(*number);
            let after =
                child.get(from..).unwrap_or(&[]).partition_point(|other| self.link(*other) <= link);
            child.insert(from + after, *number);
        }
    }

    /// The client history after a step that issues or answers a request.
    fn history_after(&mut self, row: &[u32], edge: Edge, node: NodeId) -> Result<u32, Error> {
        let (history, node_state) = (at(row, self.layout.history()), at(row, node.index()));
        let key = fold(
            fold(u64::from(history), u64::from(node_state)),
            fold(edge.step.input(), u64::from(edge.outcome)),
        );
        let known = self.known_histories.get(key);
        if known != NONE {
            return Ok(known);
        }
        let choice = self.choice(row, edge.step).ok_or(Error::NoNode(node))?;
        let mut effects = Effects::answering(Answers::Given(self.answers_of(edge)));
        self.scene.show(row, &self.parts, false);
        let mut world = self.scene.world().clone();
        world.apply(&choice, &mut effects)?;
        let history = self.parts.history(&world.operations_handle());
        self.known_histories.insert(key, history);
        Ok(history)
    }

    fn answers_of(&self, edge: Edge) -> Vec<u32> {
        let range = self.outcome_of(edge).map_or((0, 0), |outcome| outcome.answers);
        self.answers.get(range.0 as usize..range.1 as usize).unwrap_or(&[]).to_vec()
    }

    /// Updates the ghost for a step and stores the result in `child`.
    pub fn observe(&mut self, row: &[u32], edge: Edge, child: &mut Row) {
        let Some(before) = self
            .parts
            .ghosts
            .get(self.layout.ghost_of(row))
            .and_then(|ghost_state| ghost_state.ghost.clone())
        else {
            return;
        };
        let mut ghost = self.draft.take().unwrap_or_else(|| (*before).clone());
        ghost.copy_from(&**before);
        self.scene.show(child, &self.parts, false);
        self.with_step(row, edge, child, |world, step| {
            world.algorithm().observe(&mut *ghost, world, step)
        });
        // Most steps leave the ghost unchanged, and comparing is faster than hashing.
        if !ghost.equals(&**before) {
            let ghost_state = self.parts.ghost_state_like(&*ghost);
            put(child, self.layout.ghost_state(), ghost_state);
        }
        self.draft = Some(ghost);
    }

    /// Whether the algorithm's fact of that index is true with a step.
    pub fn fact(&mut self, fact: u16, row: &[u32], edge: Edge, child: &[u32]) -> bool {
        self.tell(row, edge, child, |world, step| {
            world.algorithm().fact(usize::from(fact), world, step, None).is_some()
        })
        .unwrap_or(false)
    }

    /// Calls the callback with a step and the resulting world.
    pub fn tell<R>(
        &mut self,
        row: &[u32],
        edge: Edge,
        child: &[u32],
        tell: impl FnOnce(&World, &Step<'_>) -> R,
    ) -> Option<R> {
        self.scene.show(child, &self.parts, true);
        self.with_step(row, edge, child, tell)
    }

    /// Calls the callback with the step that led from `row` to the scene's current state.
    fn with_step<R>(
        &self,
        row: &[u32],
        edge: Edge,
        child: &[u32],
        tell: impl FnOnce(&World, &Step<'_>) -> R,
    ) -> Option<R> {
        let choice = self.choice(row, edge.step)?;
        let message: Option<Flight> = match (edge.step, &choice) {
            (
                Action::Deliver(number) | Action::Drop(number, _) | Action::Duplicate(number),
                Choice::Deliver(id) | Choice::Drop(id) | Choice::Duplicate(id),
            ) => self
                .parts
                .messages
                .get(number as usize)
                .map(|message| Flight { id: *id, ..message.flight(0, 0) }),
            _ => None,
        };
        let sends = self.outcome_of(edge).map_or(&[][..], |outcome| self.sends_of(outcome));
        // Among equal messages, treat the last ones as newly sent.
        let name = |(index, number): (usize, &u32)| {
            let later = sends.iter().skip(index + 1).filter(|other| *other == number).count();
            let messages = self.layout.messages_of(child).iter().enumerate().rev();
            let (position, _) = messages.filter(|(_, other)| *other == number).nth(later)?;
            self.scene.message_id(child, position, &self.parts)
        };
        let sent: Vec<_> = sends.iter().enumerate().filter_map(name).collect();
        let before = edge
            .step
            .node(&self.parts)
            .and_then(|node| self.parts.node_states.get(at(row, node.index()) as usize));
        let world = self.scene.world();
        let step = Step {
            number: world.steps(),
            time_us: world.now_us(),
            choice: &choice,
            message: message.as_ref(),
            sent: &sent,
            before: before.map(|node_state| &*node_state.slot),
        };
        Some(tell(world, &step))
    }

    /// The run along `edges` as a script for the world that the search began with.
    pub fn script(&self, edges: &[Edge]) -> Result<Vec<Recorded>, Error> {
        let mut writer = Writer { world: self.start.clone(), script: Vec::new() };
        for (index, edge) in edges.iter().enumerate() {
            let choice = match edge.step {
                Action::Deliver(number) => {
                    // If a later step needs the last remaining copy too, duplicate it first.
                    let needed_later =
                        edges.iter().skip(index + 1).any(|later| later.step == edge.step);
                    let found = self.find(&writer.world, number);
                    let first = *found.first().ok_or(Error::Range(LOST.to_owned()))?;
                    if self.network == Network::Growing && needed_later && found.len() == 1 {
                        writer.take(Choice::Duplicate(first), Vec::new())?;
                    }
                    Choice::Deliver(first)
                }
                Action::Drop(number, _) => Choice::Drop(
                    *self
                        .find(&writer.world, number)
                        .first()
                        .ok_or(Error::Range(LOST.to_owned()))?,
                ),
                Action::Duplicate(number) => Choice::Duplicate(
                    *self
                        .find(&writer.world, number)
                        .first()
                        .ok_or(Error::Range(LOST.to_owned()))?,
                ),
                Action::Fire(node, code) => {
                    let timer = writer
                        .world
                        .slot(node)
                        .and_then(|slot| slot.timers().find(|timer| timer.code == code));
                    Choice::Fire(TimerId {
                        node,
                        code,
                        generation: timer.ok_or(Error::NoTimer(node))?.generation,
                    })
                }
                other => self.plain_choice(other).ok_or(Error::Range(LOST.to_owned()))?,
            };
            writer.take(choice, self.answers_of(*edge))?;
        }
        Ok(writer.script)
    }

    /// The in-flight messages with this content in a real world, oldest first.
    fn find(&self, world: &World, number: u32) -> Vec<MessageId> {
        let Some(message) = self.parts.messages.get(number as usize) else { return Vec::new() };
        let content = message.payload.fingerprint();
        let is_it = |flight: &&Flight| {
            (flight.id.from, flight.id.to) == (message.from, message.to)
                && flight.payload.fingerprint() == content
        };
        world.in_flight().filter(is_it).map(|flight| flight.id).collect()
    }
}

/// A path of a search that a world does not follow: some handler looks at more than its node, its
/// input and its answers.
const LOST: &str = "The run that was found cannot be played. This is a bug in the algorithm's code: please report it.";

/// Writes a script while it is played.
struct Writer {
    world: World,
    script: Vec<Recorded>,
}

impl Writer {
    fn take(&mut self, choice: Choice, answers: Vec<u32>) -> Result<(), Error> {
        let mut effects = Effects::answering(Answers::Given(answers.clone()));
        self.world.apply(&choice, &mut effects)?;
        self.script.push(Recorded { choice, answers });
        Ok(())
    }
}

/// Merges the sorted lists `messages` and `added`, removing the first occurrence of `taken`. Drops
/// duplicates if `is_set`.
fn merge(messages: &[u32], taken: Option<u32>, added: &[u32], is_set: bool, child: &mut Row) {
    let from = child.len();
    let mut added = added.iter().copied().peekable();
    let mut taken = taken;
    let mut push = |number: u32| {
        if !(is_set && child.len() > from && child.last() == Some(&number)) {
            child.push(number);
        }
    };
    for number in messages {
        if taken == Some(*number) {
            taken = None;
            continue;
        }
        while let Some(new) = added.next_if(|new| new < number) {
            push(new);
        }
        push(*number);
    }
    added.for_each(push);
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
