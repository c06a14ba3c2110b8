//! Graphs of what must come before what.

use crate::History;
use crate::interner::{Interner, entry};

/// Sorts numbers below 2³² by a key below 2⁹⁶, and then by themselves. All sorting goes through
/// here, so that a program has one copy of the sort.
pub fn sort_by_key(numbers: &mut [usize], key: &dyn Fn(usize) -> u128) {
    if numbers.len() < 2 {
        return;
    }
    let mut keyed: Vec<u128> = numbers.iter().map(|n| key(*n) << 32 | *n as u128).collect();
    keyed.sort_unstable();
    for (number, keyed) in numbers.iter_mut().zip(keyed) {
        *number = keyed as u32 as usize;
    }
}

/// The call or the return of an operation.
#[derive(Clone, Copy)]
pub struct Event {
    /// A position in the list that was given to [`events`].
    pub node: usize,
    pub is_return: bool,
}

/// The calls and returns of these operations, in the order of [`History::precedes`]. The indices
/// must be ascending.
pub fn events(history: &History, operations: &[usize]) -> Vec<Event> {
    let decode = |code: usize| Event { node: code / 2, is_return: code % 2 == 1 };
    let operation = |code: usize| &history.operations[operations[code / 2]];
    let exists = |code: &usize| !decode(*code).is_return || operation(*code).returned().is_some();
    let mut codes: Vec<usize> = (0..2 * operations.len()).filter(exists).collect();
    sort_by_key(&mut codes, &|code| {
        let called = operation(code).called;
        let (time, tiebreak) = match operation(code).returned() {
            Some(returned) if returned <= called => (called, 1),
            Some(returned) if decode(code).is_return => (returned, 0),
            _ => (called, 2),
        };
        u128::from(time) << 2 | tiebreak
    });
    codes.into_iter().map(decode).collect()
}

/// Operations are ordered only within a group, such as a process, or a process and a key.
pub type Group = (usize, usize);

const NO_EDGE: u32 = u32::MAX;

/// A directed graph. Its first nodes are operations; the rest are barriers, which stand for points
/// in time. Edges are numbered in the order in which they were added.
pub struct Graph {
    /// The latest edge out of each node.
    latest: Vec<u32>,
    /// Each edge's target, and the previous edge out of the same node.
    edges: Vec<(u32, u32)>,
}

impl Graph {
    pub fn new(nodes: usize) -> Self {
        Graph { latest: vec![NO_EDGE; nodes], edges: Vec::new() }
    }

    pub fn node_count(&self) -> usize {
        self.latest.len()
    }

    pub fn edge_count(&self) -> usize {
        self.edges.len()
    }

    pub fn add_node(&mut self) -> usize {
        self.latest.push(NO_EDGE);
        self.node_count() - 1
    }

    pub fn add_edge(&mut self, from: usize, to: usize) {
        self.edges.push((to as u32, self.latest[from]));
        self.latest[from] = self.edges.len() as u32 - 1;
    }

    /// The number and the target of each edge out of a node, the latest first.
    pub fn edges_from(&self, node: usize) -> impl Iterator<Item = (usize, usize)> {
        let mut next = self.latest[node];
        std::iter::from_fn(move || {
            let (target, previous) = *self.edges.get(next as usize)?;
            Some((std::mem::replace(&mut next, previous) as usize, target as usize))
        })
    }

    /// Adds a path from each return to every later call of the same group. The paths share a chain
    /// of barriers, so the number of edges is linear rather than quadratic.
    pub fn add_time_order(&mut self, events: &[Event], group: &dyn Fn(Event) -> Option<Group>) {
        let mut groups = Interner::default();
        // Each group's latest barrier, and whether a call already waits for it.
        let mut barriers: Vec<Option<(usize, bool)>> = Vec::new();
        for event in events {
            let Some(group) = group(*event) else { continue };
            let latest = entry(&mut barriers, groups.intern(group));
            match (*latest, event.is_return) {
                (None, false) => {}
                (Some((barrier, _)), false) => {
                    self.add_edge(barrier, event.node);
                    *latest = Some((barrier, true));
                }
                (Some((barrier, false)), true) => self.add_edge(event.node, barrier),
                (previous, true) => {
                    let barrier = self.add_node();
                    self.add_edge(event.node, barrier);
                    if let Some((previous, _)) = previous {
                        self.add_edge(previous, barrier);
                    }
                    *latest = Some((barrier, false));
                }
            }
        }
    }

    /// How many of the first `edges` edges lead to each node.
    pub fn in_degrees(&self, edges: usize) -> Vec<usize> {
        let mut degrees = vec![0; self.node_count()];
        self.edges[..edges].iter().for_each(|(target, _)| degrees[*target as usize] += 1);
        degrees
    }

    /// An order of the nodes that respects the first `edges` edges, unless those form a cycle.
    pub fn topological_order(&self, edges: usize) -> Option<Vec<usize>> {
        let mut waiting = self.in_degrees(edges);
        let mut order: Vec<usize> = (0..waiting.len()).filter(|node| waiting[*node] == 0).collect();
        for position in 0..waiting.len() {
            let node = *order.get(position)?;
            for (_, target) in self.edges_from(node).filter(|(edge, _)| *edge < edges) {
                waiting[target] -= 1;
                if waiting[target] == 0 {
                    order.push(target);
                }
            }
        }
        Some(order)
    }
}
