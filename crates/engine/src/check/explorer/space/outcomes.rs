//! The edges out of a state. Each step is computed once, by [`World::apply`], and memoized.

use super::{Action, Edge, Outcome, Space};
use crate::check::explorer::parts::armed_after;
use crate::check::explorer::query::Network;
use crate::check::explorer::table::NONE;
use crate::sim::erased::{Answers, Effects};
use crate::sim::{Choice, CommandId, Error, NodeId, TimerId, World};

impl Space {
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
    #[inline(always)]
    pub fn edges_of(&mut self, row: &[u32], step: Action, edges: &mut Vec<Edge>) {
        let Some(node) = step.node(&self.parts) else {
            edges.push(Edge { step, outcome: NONE });
            return;
        };
        let node_state = self.layout.at(self.layout.nodes_of(row), node.index());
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
                let node_state =
                    self.parts.node_states.get(self.layout.at(row, node.index()) as usize)?;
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
    pub(super) fn plain_choice(&self, step: Action) -> Option<Choice> {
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
    #[cold]
    #[inline(never)]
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
        let node_state = self.layout.at(self.layout.nodes_of(row), node.index());
        edge.outcome
            .saturating_sub(self.known.get((u64::from(node_state) << 36) | edge.step.input()))
    }

    pub(super) fn outcome_of(&self, edge: Edge) -> Option<&Outcome> {
        self.outcomes.get(edge.outcome as usize)
    }

    pub(super) fn sends_of(&self, outcome: &Outcome) -> &[u32] {
        self.sends.get(outcome.sends.0 as usize..outcome.sends.1 as usize).unwrap_or(&[])
    }

    pub(super) fn answers_of(&self, edge: Edge) -> Vec<u32> {
        let range = self.outcome_of(edge).map_or((0, 0), |outcome| outcome.answers);
        self.answers.get(range.0 as usize..range.1 as usize).unwrap_or(&[]).to_vec()
    }
}

/// Parts are numbered below this, so that a part and an input make one key.
const LOCALS_MAX: u32 = 1 << 28;

/// The maximum number of answer combinations for one handler call.
const OUTCOMES_OF_A_STEP_MAX: u32 = 4_096;
