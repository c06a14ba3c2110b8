//! Who has ever voted yes, committed, and aborted. No node knows this, and a crash takes none of it.

use super::IN_LINE_MAX;
use crate::distributed_transactions::atomic::{Atomic, Commit, State, Tx, banks};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, NodeId, Transition};

/// What became of each transfer, by node.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Past {
    transfers: SortedMap<Tx, Decisions>,
    /// When a node last ended a transfer, once there are more than the promised time allows for.
    pub moved_us: Option<u64>,
}

/// Sets of nodes, a bit for each.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Decisions {
    yes: u16,
    committed: u16,
    aborted: u16,
}

fn bit(node: NodeId) -> u16 {
    1u16.checked_shl(node.0.into()).unwrap_or(0)
}

fn nodes(set: u16) -> impl Iterator<Item = NodeId> {
    (0..16).map(NodeId).filter(move |node| set & bit(*node) != 0)
}

impl Past {
    /// Takes a step in.
    pub fn observe<C: Commit>(&mut self, seen: &Transition<'_, Atomic<C>>) {
        let Some((node, memory)) = seen.actor().and_then(|node| Some((node, seen.memory(node)?)))
        else {
            return;
        };
        if seen.started().is_some() {
            // A node that has no record of its vote treats the transfer as aborted.
            // One that is wiped after its commit has lost its account, and aborted nothing.
            let is_wiped = seen.disk(node).is_some_and(|disk| disk.is_replacement);
            for (tx, decisions) in self.transfers.iter_mut() {
                if is_wiped && decisions.committed & bit(node) != 0 {
                    continue;
                }
                if decisions.yes & bit(node) != 0 && memory.state(*tx).is_none() {
                    decisions.aborted |= bit(node);
                }
            }
        }
        let are_many = self.transfers.len() > IN_LINE_MAX;
        for (tx, transfer) in &memory.transfers {
            let decisions = self.transfers.get_or_insert_with(*tx, Decisions::default);
            let is_news = (decisions.committed | decisions.aborted) & bit(node) == 0;
            if are_many && is_news && transfer.state.is_decided() {
                self.moved_us = Some(seen.time_us());
            }
            match transfer.state {
                State::Working | State::Precommitted => {}
                State::Uncertain => decisions.yes |= bit(node),
                State::Committed => decisions.committed |= bit(node),
                State::Aborted => decisions.aborted |= bit(node),
            }
        }
    }

    /// Those who have ever committed a transfer.
    pub fn committed(&self, tx: Tx) -> impl Iterator<Item = NodeId> {
        nodes(self.transfers.get(&tx).map_or(0, |decisions| decisions.committed))
    }
    /// Those who have ever aborted it.
    pub fn aborted(&self, tx: Tx) -> impl Iterator<Item = NodeId> {
        nodes(self.transfers.get(&tx).map_or(0, |decisions| decisions.aborted))
    }
    /// The first transfer that was committed and aborted.
    pub fn conflict(&self) -> Option<Tx> {
        let mut all = self.transfers.iter();
        all.find(|(_, one)| one.committed != 0 && one.aborted != 0).map(|(tx, _)| *tx)
    }

    /// "All processes that reach a decision reach the same one", and "a process cannot reverse its
    /// decision after it has reached one" (Bernstein, Hadzilacos & Goodman, 1987, §7.3, AC1 and AC2).
    pub fn agreement(&self) -> Result<(), Broken> {
        let Some(tx) = self.conflict() else { return Ok(()) };
        let (Some(one), Some(other)) = (self.committed(tx).next(), self.aborted(tx).next()) else {
            return Ok(());
        };
        let says = if one == other {
            format!("Node {one} has committed {tx}, and has aborted it too.")
        } else {
            format!("Node {one} has committed {tx}, and node {other} has aborted it.")
        };
        Err(Broken { nodes: vec![one, other], says })
    }

    /// "The Commit decision can only be reached if all processes voted Yes" (the same, AC3).
    pub fn all_voted_yes(&self, cluster: u16) -> Result<(), Broken> {
        for (tx, decisions) in &self.transfers {
            let Some(node) = nodes(decisions.committed).next() else { continue };
            let missing = banks(cluster).find(|bank| decisions.yes & bit(*bank) == 0);
            if let Some(bank) = missing {
                let says =
                    format!("Node {node} has committed {tx}, and node {bank} has never voted yes.");
                return Err(Broken { nodes: vec![node, bank], says });
            }
        }
        Ok(())
    }
}
