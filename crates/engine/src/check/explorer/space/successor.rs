//! The state that an edge leads to, and its hash.

use super::{Action, Edge, Space};
use crate::check::explorer::query::{Network, Pruning};
use crate::check::explorer::state::Row;
use crate::check::explorer::table::NONE;
use crate::sim::erased::{Answers, Effects};
use crate::sim::hash::fold;
use crate::sim::{Error, NodeId};

impl Space {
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
        child.clear();
        child.extend_from_slice(row.get(..self.layout.messages()).unwrap_or(row));
        if let Some(kind) = edge.step.costs(self.budget.fires.is_some()) {
            self.layout.spend(child, kind);
        }
        if let Action::Command { client, position, .. } = edge.step {
            self.layout.put(child, self.layout.progress(usize::from(client)), position + 1);
        }
        if let Action::Rewire(topology, _) = edge.step {
            self.layout.put(child, self.layout.topology(), topology);
        }
        let outcome = self.outcome_of(edge).copied();
        if let (Some(outcome), Some(node)) = (outcome, edge.step.node(&self.parts)) {
            self.layout.put(child, node.index(), outcome.node_state);
            if outcome.replies || matches!(edge.step, Action::Command { .. }) {
                let history = self.history_after(row, edge, node)?;
                self.layout.put(child, self.layout.history(), history);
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
        let messages = self.layout.messages_of(row);
        match self.network {
            Network::Unordered => merge(messages, taken, added, false, child),
            Network::Growing => merge(messages, taken, added, true, child),
            Network::Fifo => self.queue(messages, taken, added, child),
        }
        // A ghost must first see all that the step sent, so `observe` does this where there is one.
        if !self.observes {
            self.forget_late(child);
        }
        self.layout.check()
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
        let (history, node_state) =
            (self.layout.at(row, self.layout.history()), self.layout.at(row, node.index()));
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
}

/// Merges the sorted lists `messages` and `added`, removing the first occurrence of `taken`. Drops
/// duplicates if `is_set`.
pub(super) fn merge(
    messages: &[u32],
    taken: Option<u32>,
    added: &[u32],
    is_set: bool,
    child: &mut Row,
) {
    let from = child.len();
    let out = taken.and_then(|taken| messages.iter().position(|number| *number == taken));
    let (before, after) = messages.split_at(out.unwrap_or(messages.len()));
    child.extend_from_slice(before);
    child.extend(after.iter().skip(1));
    for &new in added {
        let sorted = child.get(from..).unwrap_or(&[]);
        let place = sorted.partition_point(|number| *number < new);
        if !(is_set && sorted.get(place) == Some(&new)) {
            child.insert(from + place, new);
        }
    }
}
