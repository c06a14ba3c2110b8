//! Paths in the small graphs of histories and schedules.

use std::collections::VecDeque;

/// A shortest path of at least one edge, with both its ends.
pub fn path(edges: &[(usize, usize)], from: usize, to: usize) -> Option<Vec<usize>> {
    let mut reached = Vec::new();
    let mut paths = VecDeque::from([vec![from]]);
    while let Some(path) = paths.pop_front() {
        for (_, next) in edges.iter().filter(|(start, _)| path.last() == Some(start)) {
            let longer = [&path[..], &[*next]].concat();
            if *next == to {
                return Some(longer);
            }
            if !reached.contains(next) {
                reached.push(*next);
                paths.push_back(longer);
            }
        }
    }
    None
}
