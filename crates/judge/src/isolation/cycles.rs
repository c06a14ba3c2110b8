//! Finds a short cycle of each kind: strongly connected components first, then breadth-first
//! searches inside them (Kingsbury and Alvaro 2020, section 6).
//!
//! The searches walk over *states*: twice a node, plus one if the next edge must not be an rw edge.
//! That makes "no two rw edges in a row" a matter of plain reachability.

use super::dependencies::Dependencies;
use super::{Findings, name};
use crate::Dependency::{Process, ReadWrite, RealTime, WriteRead, WriteWrite};
use crate::budget::{Budget, Limit};
use crate::{Anomaly, Dependency, Edge, Violation};
use std::collections::VecDeque;

/// After this many steps, the search for one kind of cycle tries no further starting edge. No
/// verdict depends on it: the first try finds a cycle that the same levels forbid, except for
/// G-single, which the search for G-nonadjacent then covers.
const EFFORT_MAX: usize = 2_000_000;
const UNSEEN: usize = usize::MAX;

pub fn find(
    dependencies: &Dependencies<'_>,
    findings: &mut Findings,
    budget: &mut Budget<'_>,
) -> Result<(), Limit> {
    use Anomaly::{G0, G1c, G2Item, GNonadjacent, GSingle};
    for timing in [None, Some(Process), Some(RealTime)] {
        if dependencies.serial_order(timing).is_some() {
            continue;
        }
        for anomaly in [G0, G1c, GSingle, GNonadjacent, G2Item] {
            if findings.get(anomaly).is_none() {
                let edge_count = dependencies.edge_count(timing);
                budget.spend(edge_count)?;
                CycleSearch { dependencies, anomaly, edge_count }.run(findings);
            }
        }
    }
    Ok(())
}

struct CycleSearch<'a> {
    dependencies: &'a Dependencies<'a>,
    anomaly: Anomaly,
    edge_count: usize,
}

/// An edge, and the state at one of its ends.
type Hop = (usize, usize);

impl CycleSearch<'_> {
    /// The edges out of a state that this kind of cycle may use, and the states that they lead to.
    fn hops(&self, state: usize) -> impl Iterator<Item = Hop> {
        let edges = self.dependencies.graph.edges_from(state / 2);
        edges.filter(|(edge, _)| *edge < self.edge_count).filter_map(move |(edge, node)| {
            match (self.dependencies.kind(edge), self.anomaly) {
                (WriteRead, Anomaly::G0) | (ReadWrite, Anomaly::G0 | Anomaly::G1c) => None,
                (ReadWrite, Anomaly::GSingle | Anomaly::GNonadjacent) => {
                    state.is_multiple_of(2).then_some((edge, 2 * node + 1))
                }
                _ => Some((edge, 2 * node)),
            }
        })
    }

    fn run(&self, findings: &mut Findings) {
        let first_kind = match self.anomaly {
            Anomaly::G0 => WriteWrite,
            Anomaly::G1c => WriteRead,
            _ => ReadWrite,
        };
        let components = self.components();
        let mut parents = vec![(UNSEEN, UNSEEN); components.len()];
        let mut effort = 0;
        for start in (0..components.len()).step_by(2) {
            for (edge, next) in self.hops(start) {
                if self.dependencies.kind(edge) != first_kind
                    || components[next] != components[start]
                {
                    continue;
                }
                if let Some(walk) =
                    self.close(start, (edge, next), &components, &mut parents, &mut effort)
                {
                    effort += 100 * walk.len();
                    findings.add(self.violation(&walk));
                }
                if effort > EFFORT_MAX
                    || findings.get(self.anomaly).is_some_and(|best| best.cycle.len() == 2)
                {
                    return;
                }
            }
        }
    }

    /// Each state's strongly connected component, by Tarjan's algorithm with an explicit stack.
    fn components(&self) -> Vec<usize> {
        let count = 2 * self.dependencies.graph.node_count();
        let (mut components, mut low) = (vec![UNSEEN; count], vec![UNSEEN; count]);
        let (mut open, mut path) = (Vec::new(), Vec::new());
        for root in (0..count).step_by(2) {
            let mut entering = (low[root] == UNSEEN).then_some(root);
            loop {
                if let Some(state) = entering.take() {
                    low[state] = open.len();
                    path.push((state, open.len(), self.hops(state)));
                    open.push(state);
                }
                let Some((state, depth, hops)) = path.last_mut() else { break };
                let (state, depth) = (*state, *depth);
                match hops.next() {
                    Some((_, next)) if low[next] == UNSEEN => entering = Some(next),
                    Some((_, next)) if components[next] == UNSEEN => {
                        low[state] = low[state].min(low[next])
                    }
                    Some(_) => {}
                    None => {
                        path.pop();
                        if low[state] == depth {
                            open.drain(depth..).for_each(|member| components[member] = state);
                        } else if let Some((parent, ..)) = path.last() {
                            low[*parent] = low[*parent].min(low[state]);
                        }
                    }
                }
            }
        }
        components
    }

    /// The walk from `start` back to itself that begins with this hop and passes the fewest
    /// transactions: each transaction, after the edge that leads to it. `parents` is scratch space.
    fn close(
        &self,
        start: usize,
        (edge, first): Hop,
        components: &[usize],
        parents: &mut [Hop],
        effort: &mut usize,
    ) -> Option<Vec<Hop>> {
        parents[first] = (edge, start);
        let mut reached = vec![first];
        let mut queue = VecDeque::from([first]);
        while let Some(state) = queue.pop_front().filter(|_| parents[start].0 == UNSEEN) {
            for (edge, next) in self.hops(state) {
                *effort += 1;
                let is_second_rw = self.anomaly == Anomaly::GSingle && next % 2 == 1;
                if is_second_rw
                    || components[next] != components[start]
                    || parents[next].0 != UNSEEN
                {
                    continue;
                }
                parents[next] = (edge, state);
                reached.push(next);
                if self.dependencies.is_transaction(next / 2) {
                    queue.push_back(next);
                } else {
                    queue.push_front(next);
                }
            }
        }
        let walk = (parents[start].0 != UNSEEN).then(|| {
            let backward = std::iter::successors(Some(start), |state| {
                (*state != first).then(|| parents[*state].1)
            });
            let mut walk: Vec<Hop> = backward
                .filter(|state| self.dependencies.is_transaction(state / 2))
                .map(|state| (parents[state].0, state))
                .collect();
            walk.reverse();
            walk
        });
        reached.into_iter().for_each(|state| parents[state].0 = UNSEEN);
        walk
    }

    fn violation(&self, walk: &[Hop]) -> Violation {
        let walk = first_loop(walk);
        let earliest = (0..walk.len()).min_by_key(|position| walk[*position].1).unwrap_or_default();
        let hop = |position: usize| walk[(earliest + position) % walk.len()];
        let explain = |position: usize| {
            let ((_, from), (edge, to)) = (hop(position), hop(position + 1));
            self.dependencies.explain(from / 2, to / 2, edge)
        };
        let cycle: Vec<Edge> = (0..walk.len()).map(explain).collect();
        let operations: Vec<usize> = cycle.iter().map(|edge| edge.from).collect();
        let first = name(operations[0]);
        let says = match operations[1..] {
            [second] => format!("{first} and {} must each come before the other.", name(second)),
            _ => format!(
                "{first} must come before itself, through a cycle of {} transactions.",
                cycle.len()
            ),
        };
        Violation { operations, says, anomaly: Some(classify(&cycle)), cycle, steps: Vec::new() }
    }
}

/// A shortest walk can pass a transaction twice, once in each of its states. The loop between the
/// two visits is then a cycle without two rw edges in a row.
fn first_loop(walk: &[Hop]) -> &[Hop] {
    let mut transactions = crate::interner::Interner::default();
    for (position, (_, state)) in walk.iter().enumerate() {
        let first_visit = transactions.intern(state / 2);
        if first_visit < position {
            return &walk[first_visit + 1..=position];
        }
    }
    walk
}

fn classify(cycle: &[Edge]) -> Anomaly {
    let count = |kind: Dependency| cycle.iter().filter(|edge| edge.dependency == kind).count();
    let is_rw = |position: usize| cycle[position % cycle.len()].dependency == ReadWrite;
    match count(ReadWrite) {
        0 if count(WriteRead) == 0 => Anomaly::G0,
        0 => Anomaly::G1c,
        1 => Anomaly::GSingle,
        _ if (0..cycle.len()).any(|position| is_rw(position) && is_rw(position + 1)) => {
            Anomaly::G2Item
        }
        _ => Anomaly::GNonadjacent,
    }
}
