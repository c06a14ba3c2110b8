//! Decides a long history of register transactions by choosing only the order of its writes.
//!
//! A *chain* is a run of versions of one key, each written by a transaction that read the one
//! before. It lasts from its first write to the last read of its last version. The history is
//! serializable exactly if the transactions have an order in which no two chains of a key overlap.
//!
//! For snapshot isolation, a transaction is two nodes: it reads at its start, and writes at its
//! commit. Two chains of a key must then also be disjoint from the start of their first writers to
//! the commit of their last, since writers of one key may not overlap.

use super::dependencies::state;
use super::intervals::{Interval, separate};
use super::versions::Versions;
use super::{name, snapshots};
use crate::budget::{Budget, Limit};
use crate::graph::{Event, Graph, events, sort_by_key};
use crate::{Dependency, Model, Step, Verdict, View, Violation, consistency};

const ABSENT: usize = usize::MAX;
/// Of a larger conflict, only this many transactions get a sentence.
const SHOWN_MAX: usize = 40;
/// After this many attempts have run out of steps, a conflict is reported as it is.
const UNDECIDED_MAX: usize = 12;

/// The history must have unique values, and no anomaly that the level forbids.
pub fn check(versions: &Versions<'_>, level: Model, budget: &mut Budget<'_>) -> Verdict {
    let mut committed: Vec<usize> = (0..versions.is_committed.len()).collect();
    committed.retain(|transaction| versions.is_committed[*transaction]);
    budget.start(level, versions.is_committed.len());
    let is_serial = level.implies(Model::RepeatableRead);
    match solve(versions, level, &committed, budget) {
        Err(limit) => budget.undecided(limit),
        Ok(Some(_)) if !is_serial => snapshots::satisfied(),
        Ok(Some(order)) => {
            consistency::satisfied(level, vec![View { process: None, key: None, order }])
        }
        Ok(None) => {
            budget.refute();
            let (operations, is_minimal) = narrow(versions, level, committed, budget);
            let mut says = if is_serial {
                format!("No order that {} explains these transactions.", level.requirement())
            } else {
                snapshots::VIOLATED.to_owned()
            };
            if !is_minimal {
                says += " Fewer operations may be enough to show it.";
            }
            let steps = operations.iter().take(SHOWN_MAX).map(|&operation| Step {
                operation,
                says: format!("{} is “{}”.", name(operation), versions.history.words(operation)),
            });
            Verdict::Violated(Violation {
                steps: steps.collect(),
                operations,
                says,
                ..Violation::default()
            })
        }
    }
}

/// Leaves out ever smaller runs of transactions, as long as the rest have no order. Also returns
/// whether each one that remains was shown to be necessary.
fn narrow(
    versions: &Versions<'_>,
    level: Model,
    mut conflict: Vec<usize>,
    budget: &mut Budget<'_>,
) -> (Vec<usize>, bool) {
    let (mut size, mut undecided) = (conflict.len(), 0);
    let work = versions.reads.len() + versions.writes.len();
    loop {
        size = size.min(conflict.len()).div_ceil(2);
        let (mut end, undecided_before) = (conflict.len(), undecided);
        while end > 0 {
            let start = end.saturating_sub(size);
            let rest = [&conflict[..start], &conflict[end..]].concat();
            budget.allot(3, 200_000 + 100 * work as u64);
            if undecided > UNDECIDED_MAX || budget.spend(work).is_err() {
                return (conflict, false);
            }
            match solve(versions, level, &rest, budget) {
                Ok(None) => conflict = rest,
                Ok(Some(_)) => {}
                Err(_) => undecided += 1,
            }
            end = start;
        }
        if size <= 1 {
            return (conflict, undecided == undecided_before);
        }
    }
}

/// The order in which these transactions commit, if they have one. Reads of what other transactions
/// wrote are ignored, so if there is none, the whole history has none either.
fn solve(
    versions: &Versions<'_>,
    level: Model,
    transactions: &[usize],
    budget: &mut Budget<'_>,
) -> Result<Option<Vec<usize>>, Limit> {
    let mut positions = vec![ABSENT; versions.is_committed.len()];
    transactions.iter().enumerate().for_each(|(position, index)| positions[*index] = position);
    let width = if level.implies(Model::RepeatableRead) { 1 } else { 2 };
    let mut plan =
        Plan { versions, positions, width, graph: Graph::new(width * transactions.len()) };
    let mut events = events(versions.history, transactions);
    // Each transaction is first tried halfway between its call and its return.
    let mut times = vec![0; transactions.len()];
    for (rank, event) in events.iter_mut().enumerate() {
        let time = &mut times[event.node];
        *time = if event.is_return { usize::midpoint(*time, rank) } else { rank };
        event.node = width * event.node + if event.is_return { width - 1 } else { 0 };
    }
    let process =
        |event: Event| versions.history.operations[transactions[event.node / width]].process;
    if let Some(timing) = level.timing() {
        let is_global = timing == Dependency::RealTime;
        plan.graph.add_time_order(&events, &|event| {
            Some((if is_global { 0 } else { process(event) }, 0))
        });
    }
    for start in (0..transactions.len()).filter(|_| width == 2).map(|position| 2 * position) {
        plan.graph.add_edge(start, start + 1);
    }
    let groups = plan.add_chains();
    budget.spend(plan.graph.edge_count())?;
    let mut wished: Vec<usize> = (0..width * transactions.len()).collect();
    sort_by_key(&mut wished, &|node| times[node / width] as u128);
    let Some(order) = closest_order(&plan.graph, &wished) else { return Ok(None) };
    let order = separate(&plan.graph, order, &groups, budget)?;
    let commit = |node: usize| transactions.get(node / width).filter(|_| node % width == width - 1);
    Ok(order.map(|order| order.into_iter().filter_map(commit).copied().collect()))
}

/// A topological order in which the first nodes come as `wished` unless they have to wait, and the
/// other nodes as early as they can. `None` if there is a cycle.
fn closest_order(graph: &Graph, wished: &[usize]) -> Option<Vec<usize>> {
    let mut waiting = graph.in_degrees(graph.edge_count());
    // A wished node also waits for its turn.
    wished.iter().for_each(|node| waiting[*node] += 1);
    let mut order = Vec::new();
    for &turn in wished {
        let mut released = vec![turn];
        while let Some(node) = released.pop() {
            waiting[node] -= 1;
            if waiting[node] == 0 {
                order.push(node);
                released.extend(graph.edges_from(node).map(|(_, next)| next));
            }
        }
    }
    (order.len() == waiting.len()).then_some(order)
}

struct Plan<'a> {
    versions: &'a Versions<'a>,
    /// Each transaction's position among those that take part.
    positions: Vec<usize>,
    /// The nodes of one transaction.
    width: usize,
    graph: Graph,
}

impl Plan<'_> {
    /// The start and the commit of a transaction, if it takes part.
    fn nodes(&self, transaction: usize) -> Option<Interval> {
        let position = self.positions[transaction];
        (position != ABSENT).then(|| (self.width * position, self.width * (position + 1) - 1))
    }

    /// The nodes of a state's writer. An initial state has none.
    fn writer(&self, state: usize) -> Option<Interval> {
        self.nodes(self.versions.writes.get(state)?.transaction)
    }

    /// Adds the edges that the reads show, and returns the groups of intervals to keep apart.
    fn add_chains(&mut self) -> Vec<Vec<Interval>> {
        let Versions { writes, reads, keys, .. } = self.versions;
        let reads: Vec<_> = (reads.iter())
            .filter(|read| read.version.is_none_or(|version| self.writer(version).is_some()))
            .filter_map(|read| {
                Some((read, state(self.versions, read), self.nodes(read.transaction)?))
            })
            .collect();
        let mut next = vec![None; writes.len() + keys.len()];
        let mut is_first: Vec<bool> = writes.iter().map(|write| write.is_final).collect();
        for (read, state, _) in &reads {
            if let Some(update) = read.update {
                (next[*state], is_first[update]) = (Some(update), false);
            }
        }
        // For the last state of a chain, a node that follows its readers.
        let mut ends = vec![None; next.len()];
        for &(_, state, (start, commit)) in &reads {
            if let Some((_, written)) = self.writer(state) {
                self.graph.add_edge(written, start);
            }
            match next[state].and_then(|update| self.writer(update)) {
                Some((_, overwritten)) if overwritten == commit => {}
                Some((_, overwritten)) => self.graph.add_edge(start, overwritten),
                None => {
                    let end = *ends[state].get_or_insert_with(|| self.graph.add_node());
                    self.graph.add_edge(start, end);
                }
            }
        }
        let last = |mut state: usize| {
            while let Some(update) = next[state] {
                state = update;
            }
            state
        };
        let initial_lasts: Vec<usize> = (writes.len()..next.len()).map(last).collect();
        let mut groups = vec![Vec::new(); self.width * keys.len()];
        for first in (0..writes.len()).filter(|version| is_first[*version]) {
            let Some((start, commit)) = self.writer(first) else { continue };
            let (key, last) = (writes[first].key, last(first));
            let (_, last_commit) = self.writer(last).unwrap_or((start, commit));
            groups[self.width * key].push((commit, ends[last].unwrap_or(last_commit)));
            if self.width == 2 {
                groups[2 * key + 1].push((start, last_commit));
            }
            // The chain of the initial state comes before all others.
            if let Some(end) = ends[initial_lasts[key]] {
                self.graph.add_edge(end, commit);
            }
            if let Some((_, written)) = self.writer(initial_lasts[key]) {
                self.graph.add_edge(written, start);
            }
        }
        groups
    }
}
