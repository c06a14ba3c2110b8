//! Looks for a topological order of a graph in which certain intervals do not overlap.
//!
//! It starts with any topological order. Where two intervals overlap, it adds an edge that puts one
//! before the other, and repairs the order (Marchetti-Spaccamela, Nanni, and Rohnert, 1996). If
//! either edge would close a cycle, it reverses the latest choice on those cycles, and keeps all
//! that do not depend on it (Ginsberg, "Dynamic Backtracking", 1993). So a wrong choice costs only
//! the work near it, however long the history is.

use crate::budget::{Budget, Limit};
use crate::graph::{Graph, sort_by_key};
use std::collections::VecDeque;

/// The most added edges and their reasons, including those taken back: about 200 MB.
const SIZE_MAX: usize = 1 << 23;

/// A first and a last node. The graph must have a path from one to the other.
pub type Interval = (usize, usize);
/// From and to.
type Arc = (usize, usize);
/// Positions in `Solver::added` of free choices, in ascending order.
type Choices = Vec<usize>;

/// An edge that puts one interval before another.
struct Added {
    arc: Arc,
    /// The edge for the opposite order.
    opposite: Arc,
    /// The choices that force this edge. A free choice has only itself.
    reasons: Choices,
    /// The edges that have this one among their reasons.
    dependents: Vec<usize>,
}

struct Solver<'a> {
    graph: &'a Graph,
    order: Vec<usize>,
    positions: Vec<usize>,
    added: Vec<Added>,
    /// For each node, the added edges out of it that were not taken back.
    outgoing: Vec<Vec<usize>>,
    /// During a search, each reached node's parent, and the added edge from there, if it is one.
    parents: Vec<Option<(u32, Option<u32>)>>,
    size: usize,
    work: usize,
}

/// An order in which the intervals of each group are disjoint, if there is one. `order` must be a
/// topological order, and no two intervals of a group may share a node.
pub fn separate(
    graph: &Graph,
    order: Vec<usize>,
    groups: &[Vec<Interval>],
    budget: &mut Budget<'_>,
) -> Result<Option<Vec<usize>>, Limit> {
    let mut positions = vec![0; order.len()];
    order.iter().enumerate().for_each(|(position, node)| positions[*node] = position);
    let (outgoing, parents) = (vec![Vec::new(); order.len()], vec![None; order.len()]);
    let mut solver =
        Solver { graph, order, positions, added: Vec::new(), outgoing, parents, size: 0, work: 0 };
    loop {
        let added_before = solver.added.len();
        for intervals in groups {
            budget.spend(intervals.len())?;
            let mut sorted: Vec<usize> = (0..intervals.len()).collect();
            sort_by_key(&mut sorted, &|index| solver.positions[intervals[index].0] as u128);
            for pair in sorted.windows(2) {
                while solver.overlap(intervals[pair[0]], intervals[pair[1]]) {
                    if !solver.resolve(intervals[pair[0]], intervals[pair[1]]) {
                        return Ok(None);
                    }
                    budget.spend(std::mem::take(&mut solver.work))?;
                    if solver.size > SIZE_MAX {
                        return Err(Limit::Memory);
                    }
                }
            }
        }
        if solver.added.len() == added_before {
            return Ok(Some(solver.order));
        }
    }
}

impl Solver<'_> {
    /// How far an edge points backward in the current order.
    fn strain(&self, (from, to): Arc) -> usize {
        self.positions[from].saturating_sub(self.positions[to])
    }

    fn overlap(&self, a: Interval, b: Interval) -> bool {
        self.strain((a.1, b.0)) > 0 && self.strain((b.1, a.0)) > 0
    }

    /// Orders two intervals, or reverses a choice that keeps them from having any order. Returns
    /// false if no choice is to blame.
    fn resolve(&mut self, a: Interval, b: Interval) -> bool {
        let (mut arc, mut opposite) = ((a.1, b.0), (b.1, a.0));
        if self.strain(opposite) < self.strain(arc) {
            (arc, opposite) = (opposite, arc);
        }
        let Err(mut blamed) = self.make_room(arc) else {
            self.add(arc, opposite, vec![self.added.len()]);
            return true;
        };
        // `blamed` rules out `arc`, and so forces `opposite`.
        while let Err(more) = self.make_room(opposite) {
            blamed.extend(more);
            sort_by_key(&mut blamed, &|_| 0);
            blamed.dedup();
            let Some(latest) = blamed.pop() else { return false };
            for edge in std::mem::take(&mut self.added[latest].dependents) {
                self.outgoing[self.added[edge].arc.0].retain(|other| *other != edge);
            }
            (arc, opposite) = (self.added[latest].arc, self.added[latest].opposite);
        }
        self.add(opposite, arc, blamed);
        true
    }

    fn add(&mut self, arc: Arc, opposite: Arc, reasons: Choices) {
        let edge = self.added.len();
        self.size += 8 + reasons.len();
        self.work += 8 + reasons.len();
        self.outgoing[arc.0].push(edge);
        self.added.push(Added { arc, opposite, reasons: Vec::new(), dependents: Vec::new() });
        reasons.iter().for_each(|choice| self.added[*choice].dependents.push(edge));
        self.added[edge].reasons = reasons;
    }

    /// Changes the order so that an edge points forward. If the edge would close a cycle, returns
    /// the choices that the cycle rests on.
    fn make_room(&mut self, (from, to): Arc) -> Result<(), Choices> {
        let (start, end) = (self.positions[to], self.positions[from]);
        if end < start {
            return Ok(());
        }
        let reached = self.explore(to, from);
        let mut result = Ok(());
        if self.parents[from].is_some() {
            let (mut choices, mut node) = (Vec::new(), from);
            while let Some((parent, edge)) = self.parents[node].filter(|_| node != to) {
                choices.extend(edge.map_or(&[][..], |edge| &self.added[edge as usize].reasons));
                node = parent as usize;
            }
            self.work += choices.len();
            sort_by_key(&mut choices, &|_| 0);
            choices.dedup();
            result = Err(choices);
        } else {
            let (later, earlier): (Vec<usize>, Vec<usize>) =
                self.order[start..=end].iter().partition(|node| self.parents[**node].is_some());
            for (position, node) in (start..).zip(earlier.into_iter().chain(later)) {
                (self.order[position], self.positions[node]) = (node, position);
            }
            self.work += (end - start) / 4;
        }
        reached.into_iter().for_each(|node| self.parents[node] = None);
        result
    }

    /// Gives a parent to each node that `source` reaches before the position of `target`, and
    /// returns those nodes. It stops at `target`, by a path with as few choices as possible.
    fn explore(&mut self, source: usize, target: usize) -> Vec<usize> {
        let mut reached = Vec::new();
        let mut queue = VecDeque::from([(source, (source as u32, None))]);
        while let Some((node, parent)) =
            queue.pop_front().filter(|_| self.parents[target].is_none())
        {
            self.work += 1;
            if self.parents[node].is_some() || self.positions[node] > self.positions[target] {
                continue;
            }
            self.parents[node] = Some(parent);
            reached.push(node);
            for (_, next) in self.graph.edges_from(node) {
                queue.push_front((next, (node as u32, None)));
            }
            for &edge in &self.outgoing[node] {
                let hop = (self.added[edge].arc.1, (node as u32, Some(edge as u32)));
                if self.added[edge].reasons.is_empty() {
                    queue.push_front(hop);
                } else {
                    queue.push_back(hop);
                }
            }
        }
        reached
    }
}
