//! What can happen next in a state.

use super::Space;
use crate::check::explorer::parts::Parts;
use crate::check::explorer::query::{Network, Timers};
use crate::check::explorer::state::Spending;
use crate::sim::{CommandId, NodeId, Status};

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
    pub(super) fn node(self, parts: &Parts) -> Option<NodeId> {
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
    pub(super) fn input(self) -> u64 {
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
    pub(super) fn costs(self, counts_fires: bool) -> Option<Spending> {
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

impl Space {
    /// Lists the enabled actions.
    pub fn actions(&mut self, row: &[u32], actions: &mut Vec<Action>) {
        self.possible(row, actions);
        if self.timers == Timers::AfterMessages && self.is_awaited(row, actions) {
            actions.retain(|step| !matches!(step, Action::Fire(..)));
        }
    }

    /// Whether a message has yet to be lost at a node that is down, or to arrive.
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
        let layout = &self.layout;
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
        let (may_crash, may_pause, may_jump) = (
            left(Spending::Crash, self.budget.crashes),
            left(Spending::Pause, self.budget.pauses),
            left(Spending::Jump, self.budget.jumps),
        );
        for node_state in node_states.clone() {
            match node_state.status {
                Status::Up | Status::Paused if may_crash => {
                    actions.push(Action::Crash(node_state.node))
                }
                Status::Down => actions.push(Action::Restart(node_state.node)),
                _ => {}
            }
            match node_state.status {
                Status::Up if may_pause => actions.push(Action::Pause(node_state.node)),
                Status::Paused => actions.push(Action::Resume(node_state.node)),
                _ => {}
            }
            if may_jump {
                actions.push(Action::Jump(node_state.node));
            }
        }
        let here = layout.at(row, layout.topology());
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
        let distinct = || messages.chunk_by(|a, b| a == b).filter_map(|equal| equal.first());
        // What a node sent before it crashed may not have left it, and nothing arrives there later.
        let is_down = |node| self.status(row, node) == Status::Down;
        let ends_at_crash = |number: &u32| {
            self.timers == Timers::AfterMessages && {
                let (from, to) = self.link(*number);
                is_down(from) || is_down(to)
            }
        };
        let may_drop = left(Spending::Drop, self.budget.drops);
        if may_drop || self.timers == Timers::AfterMessages {
            let drops = distinct().map(|number| Action::Drop(*number, !ends_at_crash(number)));
            actions.extend(drops.filter(|drop| may_drop || matches!(drop, Action::Drop(_, false))));
        }
        if self.network != Network::Growing && left(Spending::Duplicate, self.budget.duplicates) {
            actions.extend(distinct().map(|number| Action::Duplicate(*number)));
        }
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
}
