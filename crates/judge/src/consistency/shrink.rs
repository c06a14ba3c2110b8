//! Narrows a violation down to a few operations.
//!
//! Deleting operations would be unsound: without its write, any read looks wrong. So an operation
//! that is left out stays in the problem, free to take effect or not ([`Problem::solve`]). What
//! remains is a contradiction in the real history, whatever the other operations did.

use super::explain;
use super::problem::{Problem, Solution};
use crate::budget::{Budget, Limit};
use crate::graph::sort_by_key;

/// After this many attempts have run out of steps, a conflict is reported as it is.
const UNDECIDED_MAX: usize = 12;

/// Nodes that cannot all have taken effect.
pub struct Conflict {
    /// In the order of their returns.
    pub nodes: Vec<usize>,
    pub viewer: Option<usize>,
    /// Whether each node was shown to be necessary.
    pub is_minimal: bool,
}

/// Tests whether these nodes conflict, with a small part of the budget.
pub fn attempt(
    problem: &Problem<'_>,
    nodes: Vec<usize>,
    budget: &mut Budget<'_>,
) -> Result<Option<Conflict>, Limit> {
    budget.allot(3, 200_000 + 200 * problem.program.size() as u64);
    Ok(match problem.solve(&nodes, budget)? {
        Solution::Impossible(viewer) => Some(Conflict { nodes, viewer, is_minimal: false }),
        Solution::Views(_) => None,
    })
}

/// Looks for a conflict around the place where the latest search got stuck.
pub fn near_frontier(problem: &Problem<'_>, budget: &mut Budget<'_>) -> Option<Conflict> {
    let nodes = problem.completed();
    let center = nodes.iter().position(|node| *node == problem.frontier.get())?;
    [8, 64, 512].into_iter().filter(|radius| 2 * radius < nodes.len()).find_map(|radius| {
        let window = &nodes[center.saturating_sub(radius)..nodes.len().min(center + radius)];
        attempt(problem, window.to_vec(), budget).ok()?
    })
}

/// Narrows a conflict down until each of its nodes is necessary, as far as the budget allows.
pub fn minimize(problem: &Problem<'_>, conflict: Conflict, budget: &mut Budget<'_>) -> Conflict {
    let conflict = shortest_prefix(problem, conflict, budget);
    let conflict = remove_runs(problem, conflict, usize::MAX, budget);
    if !conflict.is_minimal {
        return conflict;
    }
    // A read may have stayed only as proof that its write took effect. The write alone is clearer.
    let mut nodes = explain::with_sources(problem, &conflict.nodes);
    nodes.retain(|node| problem.operation(*node).is_ok());
    sort_by_key(&mut nodes, &|node| problem.spans[node].1 as u128);
    if nodes == conflict.nodes {
        return conflict;
    }
    let clearer =
        remove_runs(problem, Conflict { nodes, is_minimal: false, ..conflict }, 1, budget);
    if clearer.is_minimal { clearer } else { conflict }
}

/// Ends a conflict with the first operation to return that no order explains.
fn shortest_prefix(
    problem: &Problem<'_>,
    mut conflict: Conflict,
    budget: &mut Budget<'_>,
) -> Conflict {
    let mut too_short: usize = 0;
    while too_short + 1 < conflict.nodes.len() {
        let length = too_short.midpoint(conflict.nodes.len());
        match attempt(problem, conflict.nodes[..length].to_vec(), budget) {
            Ok(Some(shorter)) => conflict = shorter,
            _ => too_short = length,
        }
    }
    conflict
}

/// Leaves out ever smaller runs of nodes, the latest first, as long as the rest still conflict.
fn remove_runs(
    problem: &Problem<'_>,
    mut conflict: Conflict,
    mut size: usize,
    budget: &mut Budget<'_>,
) -> Conflict {
    let mut undecided = 0;
    loop {
        size = size.min(conflict.nodes.len()).div_ceil(2);
        let undecided_before = undecided;
        let mut end = conflict.nodes.len();
        while end > 0 {
            let start = end.saturating_sub(size);
            let rest = [&conflict.nodes[..start], &conflict.nodes[end..]].concat();
            match attempt(problem, rest, budget) {
                Ok(Some(smaller)) => conflict = smaller,
                Ok(None) => {}
                Err(_) if undecided == UNDECIDED_MAX => return conflict,
                Err(_) => undecided += 1,
            }
            end = start;
        }
        if size <= 1 {
            return Conflict { is_minimal: undecided == undecided_before, ..conflict };
        }
    }
}
