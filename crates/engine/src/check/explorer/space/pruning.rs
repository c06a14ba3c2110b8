//! Steps and messages that a search may leave out.

use super::successor::merge;
use super::{Action, Edge, Space};
use crate::check::explorer::query::Pruning;
use crate::check::explorer::state::Row;
use crate::check::explorer::table::NONE;
use crate::sim::Status;
use crate::sim::hash::fold;

impl Space {
    /// Whether a step may be left out, if the ghost is as before too.
    pub fn may_be_pruned(&self, edge: Edge) -> bool {
        let Some(outcome) = self.outcome_of(edge) else { return false };
        let may_wait = match edge.step {
            Action::Deliver(_) => self.postpones,
            Action::Fire(..) => true,
            _ => false,
        };
        outcome.unchanged
            && may_wait
            && match self.pruning {
                Pruning::Nothing => false,
                Pruning::Idle => outcome.idle,
                Pruning::Unchanged | Pruning::Late => true,
            }
    }

    /// Removes stale messages, if the search discards them.
    pub(super) fn forget_late(&mut self, row: &mut Row) {
        if self.pruning != Pruning::Late {
            return;
        }
        let mut position = self.layout.messages();
        while let Some(number) = row.get(position).copied() {
            if self.is_late(row, number) {
                row.remove(position);
            } else {
                position += 1;
            }
        }
    }

    /// Whether a message is stale: neither it nor its reply would change anything, now or later.
    pub(super) fn is_late(&mut self, row: &[u32], number: u32) -> bool {
        let (from, to) = self.link(number);
        let (asker, asked) = (self.layout.at(row, from.index()), self.layout.at(row, to.index()));
        let key = fold(u64::from(number), (u64::from(asker) << 32) | u64::from(asked));
        let known = self.known_late.get(key);
        if known != NONE {
            return known == 1;
        }
        let is_late = self.changes_nothing(row, number, true);
        self.known_late.insert(key, u32::from(is_late));
        is_late
    }

    fn may_matter_later(&self, row: &[u32], number: u32) -> bool {
        let (from, _) = self.link(number);
        let sender = self.parts.node_states.get(self.layout.at(row, from.index()) as usize);
        self.parts.messages.get(number as usize).zip(sender).is_none_or(|(message, sender)| {
            let (algorithm, params) = (self.start.algorithm(), self.start.params());
            algorithm.may_matter_later(&*message.payload, sender.slot.part(), params)
        })
    }

    fn changes_nothing(&mut self, row: &[u32], number: u32, may_answer: bool) -> bool {
        let (from, to) = self.link(number);
        if self.status(row, to) != Status::Up || self.may_matter_later(row, number) {
            return false;
        }
        let mut edges = Vec::new();
        self.edges_of(row, Action::Deliver(number), &mut edges);
        edges.iter().all(|edge| {
            let Some(outcome) = self.outcome_of(*edge).copied() else { return false };
            let sends = self.sends_of(&outcome).to_vec();
            let answers_only = sends.iter().all(|sent| self.link(*sent) == (to, from));
            if outcome.node_state != self.layout.at(row, to.index())
                || outcome.replies
                || !answers_only
            {
                return false;
            }
            let mut after = Row::new();
            after.extend_from_slice(row.get(..self.layout.messages()).unwrap_or(row));
            merge(self.layout.messages_of(row), Some(number), &sends, false, &mut after);
            sends.iter().all(|sent| may_answer && self.changes_nothing(&after, *sent, false))
        })
    }
}
