//! Raft's safety properties (figure 3), checked as a run goes: only what a step may have changed is
//! looked at.

use crate::leader_election::raft::RunsRaft;
use crate::leader_election::raft::log::{Entry, Index, Log, Op, Term};
use crate::leader_election::raft::message::Message;
use crate::leader_election::raft::state::{Stable, Volatile};
use engine::sim::pages::Pages;
use engine::sim::{Broken, Choice, Cluster, Invariant, NodeId, Transition};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// Who led each term, in order of the terms.
    led: Vec<Led>,
    /// What was committed, from index 1 on.
    pub committed: Pages<Committed>,
    /// How far each node has applied, by node; 0 for those that are down.
    applied: Vec<Index>,
    /// The last vote that each node granted: the term, and to whom.
    votes: Vec<(Term, Option<NodeId>)>,
    pub breaches: Breaches,
}

/// The leader of a term, and where its log ended when it was last seen to lead; zeros once it no
/// longer does.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Led {
    term: Term,
    node: NodeId,
    last_index: Index,
    last_term: Term,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Committed {
    pub entry: Entry,
    /// The term of the leader that committed it.
    pub in_term: Term,
}

/// The first breach of each property, with what a sentence about it needs.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Breaches {
    election: Option<(Term, NodeId, NodeId)>,
    append_only: Option<(NodeId, Term, Index)>,
    matching: Option<(NodeId, NodeId, Index)>,
    completeness: Option<(NodeId, Term, Index, Term)>,
    machine: Option<(NodeId, Index, Term, Option<Term>)>,
    /// The first vote that was cast twice.
    pub voted_twice: Option<DoubleVote>,
    later_double_votes: Vec<DoubleVote>,
}

/// A node that voted for two candidates of one term: the node, the term, and whom.
type DoubleVote = (NodeId, Term, NodeId, NodeId);

impl Breaches {
    /// One for each node and term, the oldest first.
    pub(super) fn double_votes(&self) -> impl Iterator<Item = DoubleVote> {
        self.voted_twice.iter().chain(&self.later_double_votes).copied()
    }

    /// The two candidates for which a node voted in one term, if it did.
    pub fn double_vote(&self, node: NodeId, term: Term) -> Option<[NodeId; 2]> {
        let own = self.double_votes().find(|(voter, of, ..)| (*voter, *of) == (node, term));
        own.map(|(.., first, second)| [first, second])
    }

    fn note_double_vote(&mut self, vote: DoubleVote) {
        let (node, term, ..) = vote;
        if self.voted_twice.is_none() {
            self.voted_twice = Some(vote);
        } else if self.double_vote(node, term).is_none() {
            self.later_double_votes.push(vote);
        }
    }
}

/// The properties of figure 3, in its order.
pub const fn all<P: RunsRaft>() -> [Invariant<P>; 5] {
    [
        Invariant {
            name: "election-safety",
            sentence: "At most one leader can be elected in a given term.",
            check: |_, ghost| match ghost.breaches.election {
                None => Ok(()),
                Some((term, a, b)) => {
                    broken([a, b], format!("Node {a} and node {b} have both led term {term}."))
                }
            },
        },
        Invariant {
            name: "leader-append-only",
            sentence: "A leader never overwrites or deletes entries in its log; it only appends new entries.",
            check: |_, ghost| match ghost.breaches.append_only {
                None => Ok(()),
                Some((node, term, index)) => broken(
                    [node],
                    format!("Node {node} leads term {term} and has lost its entry {index}."),
                ),
            },
        },
        Invariant {
            name: "log-matching",
            sentence: "If two logs contain an entry with the same index and term, then the logs are identical in all entries up through the given index.",
            check: |_, ghost| match ghost.breaches.matching {
                None => Ok(()),
                Some((a, b, index)) => broken(
                    [a, b],
                    format!(
                        "The logs of node {a} and node {b} differ at entry {index}, yet a later entry has the same term in both."
                    ),
                ),
            },
        },
        Invariant {
            name: "leader-completeness",
            sentence: "If a log entry is committed in a given term, then that entry will be present in the logs of the leaders for all higher-numbered terms.",
            check: |_, ghost| match ghost.breaches.completeness {
                None => Ok(()),
                Some((node, term, index, in_term)) => broken(
                    [node],
                    format!(
                        "Node {node} leads term {term} without entry {index}, which was committed in term {in_term}."
                    ),
                ),
            },
        },
        Invariant {
            name: "state-machine-safety",
            sentence: "If a server has applied a log entry at a given index to its state machine, no other server will ever apply a different log entry for the same index.",
            check: |_, ghost| match ghost.breaches.machine {
                None => Ok(()),
                Some((node, index, first, Some(term))) => broken(
                    [node],
                    format!(
                        "Node {node} applied entry {index} of term {term}; an entry of term {first} had been applied at that index."
                    ),
                ),
                Some((node, index, _, None)) => broken(
                    [node],
                    format!(
                        "Node {node} installed a snapshot up to entry {index} that differs from what was applied before."
                    ),
                ),
            },
        },
    ]
}

fn broken<const N: usize>(nodes: [NodeId; N], says: String) -> Result<(), Broken> {
    Err(Broken { nodes: nodes.to_vec(), says })
}

impl Ghost {
    /// Takes a step in.
    pub(crate) fn observe<P: RunsRaft>(&mut self, seen: &Transition<'_, P>) {
        let Some(node) = seen.actor() else { return };
        let parts = seen.world().parts::<P>(node);
        let Some((disk, memory)) = parts.and_then(|it| Some((&it.stable, it.volatile.as_ref()?)))
        else {
            if let Some(applied) = place(&mut self.applied, node) {
                *applied = 0;
            }
            return self.note_no_leader(node);
        };
        self.note_vote(node, disk);
        self.note_applied(seen, node, disk, memory);
        if memory.is_leader() {
            self.note_leader(node, disk);
        } else {
            self.note_no_leader(node);
        }
        if let Some(kept) = log_kept_up_to(seen, &disk.log, memory.is_leader()) {
            self.check_log_matching(seen, node, &disk.log, kept);
        }
    }

    /// The latest term that has had a leader, and that leader.
    pub fn last_leader(&self) -> Option<(Term, NodeId)> {
        self.led.last().map(|led| (led.term, led.node))
    }

    fn note_vote(&mut self, node: NodeId, disk: &Stable) {
        let term = disk.current_term;
        let Some(last) = place(&mut self.votes, node) else { return };
        if last.0 < term {
            // Terms never go back, so votes of older ones no longer matter.
            *last = (0, None);
        }
        let Some(candidate) = disk.voted_for else { return };
        match *last {
            (seen, Some(first)) if seen == term && first != candidate => {
                self.breaches.note_double_vote((node, term, first, candidate));
            }
            _ => {}
        }
        *last = (term, Some(candidate));
    }

    fn note_no_leader(&mut self, node: NodeId) {
        if let Some(led) = self.led.iter_mut().rev().find(|led| led.node == node) {
            (led.last_index, led.last_term) = (0, 0);
        }
    }

    fn note_leader(&mut self, node: NodeId, disk: &Stable) {
        let (term, log) = (disk.current_term, &disk.log);
        let end = (log.last_index(), log.last_term());
        match self.led.binary_search_by_key(&term, |led| led.term) {
            Err(at) => {
                self.led.insert(at, Led { term, node, last_index: end.0, last_term: end.1 });
                self.check_completeness(node, term, log, 0);
            }
            Ok(at) => {
                let Some(led) = self.led.get_mut(at) else { return };
                if led.node != node {
                    let first = led.node;
                    self.breaches.election.get_or_insert((term, first, node));
                    return;
                }
                if !log.holds(led.last_index, led.last_term) {
                    self.breaches.append_only.get_or_insert((node, term, led.last_index));
                }
                (led.last_index, led.last_term) = end;
            }
        }
    }

    /// Whether the leader of `term` has all entries after `from` that were committed in earlier
    /// terms.
    fn check_completeness(&mut self, node: NodeId, term: Term, log: &Log, from: Index) {
        let missing =
            (from + 1..).zip(self.committed.iter_from(from as usize)).find(|(index, committed)| {
                committed.in_term < term && !log.holds(*index, committed.entry.term)
            });
        if let Some((index, committed)) = missing {
            self.breaches.completeness.get_or_insert((node, term, index, committed.in_term));
        }
    }

    /// Compares what the node has newly applied with what was applied there first. The first node to
    /// apply an entry has committed it.
    fn note_applied<P: RunsRaft>(
        &mut self,
        seen: &Transition<'_, P>,
        node: NodeId,
        disk: &Stable,
        memory: &Volatile,
    ) {
        let (log, now) = (&disk.log, memory.last_applied);
        let Some(applied) = place(&mut self.applied, node) else { return };
        let before = if seen.started().is_some() { now } else { *applied };
        *applied = now;
        if now <= before {
            return;
        }
        let known = self.committed.len() as Index;
        for index in before + 1..=now {
            let Some(entry) = log.entry(index) else { continue };
            match self.committed.get(index as usize - 1) {
                Some(first) if first.entry != *entry => {
                    let breach = (node, index, first.entry.term, Some(entry.term));
                    self.breaches.machine.get_or_insert(breach);
                }
                Some(_) => {}
                None if index as usize == self.committed.len() + 1 => {
                    self.committed.push(Committed { entry: *entry, in_term: disk.current_term });
                }
                None => {}
            }
        }
        // A snapshot took the place of entries: its state must be the one that they lead to.
        let snapshot = log.snapshot();
        if snapshot.last_index > before
            && snapshot.last_index <= now
            && !is_state_after(&self.committed, log)
        {
            self.breaches.machine.get_or_insert((node, snapshot.last_index, 0, None));
        }
        if self.committed.len() as Index > known {
            for (other, disk, memory) in seen.up() {
                if other != node && memory.is_leader() {
                    self.check_completeness(other, disk.current_term, &disk.log, known);
                }
            }
        }
    }

    fn check_log_matching<P: RunsRaft>(
        &mut self,
        cluster: &Cluster<'_, P>,
        node: NodeId,
        log: &Log,
        kept: Index,
    ) {
        if self.breaches.matching.is_some() {
            return;
        }
        for other in cluster.ids().filter(|other| *other != node) {
            let Some(theirs) = cluster.disk(other).map(|disk| &disk.log) else { continue };
            if let Some(index) = mismatch(log, theirs, kept) {
                self.breaches.matching = Some((node.min(other), node.max(other), index));
                return;
            }
        }
    }
}

/// The place of a node in a table by node, which grows as nodes show up.
fn place<T: Default + Clone>(table: &mut Vec<T>, node: NodeId) -> Option<&mut T> {
    if table.len() <= node.index() {
        table.resize(node.index() + 1, T::default());
    }
    table.get_mut(node.index())
}

/// Whether a log's snapshot is what the committed entries up to its end lead to.
fn is_state_after(committed: &Pages<Committed>, log: &Log) -> bool {
    let snapshot = log.snapshot();
    let count = snapshot.last_index as usize;
    if count > committed.len() {
        return true;
    }
    let mut prefix = committed.iter().take(count);
    let register = prefix.clone().rev().find_map(|committed| match committed.entry.op {
        Op::Write(value) => Some(value),
        Op::Read | Op::Noop => None,
    });
    prefix.next_back().is_none_or(|last| last.entry.term == snapshot.last_term)
        && register == snapshot.register
}

/// If the step may have changed the acting node's log: an index up to which it has not.
fn log_kept_up_to<P: RunsRaft>(seen: &Transition<'_, P>, log: &Log, leads: bool) -> Option<Index> {
    let appended_one = || log.last_index().saturating_sub(1);
    let delivered = seen.delivered().map(|(_, message)| P::raft_message(message));
    match (seen.step().choice, delivered) {
        (Choice::Command { .. } | Choice::Customer(_), _) => Some(appended_one()),
        (_, Some(Message::AppendEntries { prev_log_index, entries, .. })) => {
            (!entries.is_empty()).then_some(*prev_log_index)
        }
        // A new leader may append an empty entry.
        (_, Some(Message::Vote { .. })) => leads.then(appended_one),
        // A wiped node may start with a log of figure 7.
        (Choice::Restart(_), _) | (_, Some(Message::InstallSnapshot { .. })) => Some(0),
        _ => None,
    }
}

/// The highest index at which two logs differ below one at which their terms agree. Up to `kept`
/// they are known to match: there they are equal below any index at which their terms agree.
pub fn mismatch(a: &Log, b: &Log, kept: Index) -> Option<Index> {
    let first = a.snapshot().last_index.max(b.snapshot().last_index);
    let last = a.last_index().min(b.last_index());
    let lowest = first.max(kept).max(1);
    let mut agreed = false;
    let mut index = last;
    while index >= lowest {
        let (same_term, same) = match (a.entry(index), b.entry(index)) {
            (Some(a), Some(b)) => (a.term == b.term, a == b),
            // At the end of a snapshot only the term is known.
            _ => {
                let same_term = a.term_at(index) == b.term_at(index);
                (same_term, same_term)
            }
        };
        if (agreed || same_term) && !same {
            return Some(index);
        }
        agreed |= same;
        index -= 1;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(entries: &[(Term, u32)]) -> Log {
        Log::of(
            entries
                .iter()
                .map(|(term, value)| Entry { term: *term, op: Op::Write(*value) })
                .collect(),
        )
    }

    #[test]
    fn logs_may_differ_only_above_their_last_common_entry() {
        assert_eq!(
            mismatch(&log(&[(1, 1), (1, 2), (2, 3)]), &log(&[(1, 1), (1, 2), (3, 9)]), 0),
            None
        );
        assert_eq!(
            mismatch(&log(&[(1, 1), (2, 2), (4, 3)]), &log(&[(1, 1), (3, 2), (4, 3)]), 0),
            Some(2)
        );
        assert_eq!(mismatch(&log(&[(1, 1), (1, 2)]), &log(&[(1, 1), (1, 7)]), 0), Some(2));
        assert_eq!(mismatch(&log(&[]), &log(&[(1, 1)]), 0), None);
    }

    #[test]
    fn new_entries_are_compared_down_to_the_last_that_was_kept() {
        let (a, b) = (log(&[(1, 1), (2, 2), (4, 3)]), log(&[(1, 1), (3, 2), (4, 3)]));
        assert_eq!(mismatch(&a, &b, 2), Some(2));
    }

    #[test]
    fn a_snapshot_is_compared_by_its_last_term() {
        let mut compacted = log(&[(1, 1), (2, 2), (4, 3)]);
        compacted.compact(2, Some(2));
        assert_eq!(mismatch(&compacted, &log(&[(1, 1), (2, 2), (4, 3)]), 0), None);
        assert_eq!(mismatch(&compacted, &log(&[(1, 1), (3, 2), (4, 3)]), 0), Some(2));
    }
}
