//! Orders the operations on a set that only grows, without a search.
//!
//! Each read must contain every smaller one, and each add belongs just before the smallest read
//! that has its element. That leaves only the order within each of those *levels* open, and there
//! the order of the calls is as good as any.

use super::Shortcut;
use crate::graph::sort_by_key;
use crate::interner::Interner;
use crate::workloads::Log;
use crate::{Action, Budget, Value};

/// The level of an add that no read saw.
const UNSEEN: usize = usize::MAX;

/// Gives up if an element is removed, or added twice.
pub fn sort(log: &Log<'_>, budget: &mut Budget<'_>) -> Option<Shortcut> {
    let count = log.operations.len();
    let elements =
        |read: usize| log.operation(read).action.value().map_or(&[][..], Value::elements);
    let (mut ids, mut adds, mut reads) = (Interner::default(), Vec::new(), Vec::new());
    for node in 0..count {
        match &log.operation(node).action {
            Action::Add(element) if ids.intern(element) == adds.len() => adds.push(node),
            Action::Read(_) => reads.extend(log.has_result(node).then_some(node)),
            _ => return None,
        }
    }
    let suspects = |nodes: &[usize]| {
        let mut operations: Vec<usize> = nodes.iter().map(|node| log.operations[*node]).collect();
        sort_by_key(&mut operations, &|_| 0);
        Some(Shortcut::Suspects(operations))
    };

    sort_by_key(&mut reads, &|read| elements(read).len() as u128);
    let mut levels = vec![UNSEEN; count];
    // For each add, the first and the latest read in `reads` that has its element.
    let (mut first_reader, mut latest_reader) = (vec![UNSEEN; count], vec![UNSEEN; count]);
    let (mut size, mut previous) = (0, 0);
    for &read in &reads {
        budget.spend(1 + elements(read).len() / 8).ok()?;
        for element in elements(read) {
            let add = adds[ids.get(element)?];
            match std::mem::replace(&mut latest_reader[add], read) {
                UNSEEN => (levels[add], first_reader[add]) = (2 * elements(read).len(), read),
                reader if reader == read => return None,
                _ => continue,
            }
            size += 1;
        }
        if size != elements(read).len() {
            return suspects(&[previous, read]);
        }
        (levels[read], previous) = (2 * size + 1, read);
    }

    // The node of the highest level among those that have returned.
    let mut highest: Option<usize> = None;
    let mut ranks = vec![0; count];
    for (rank, event) in log.events.iter().enumerate() {
        let higher = highest.filter(|other| levels[*other] > levels[event.node]);
        match (event.is_return, higher) {
            (true, None) => highest = Some(event.node),
            (true, Some(_)) => {}
            (false, None) => ranks[event.node] = rank,
            (false, Some(other)) => {
                let mut nodes = vec![other, event.node, first_reader[event.node]];
                nodes.retain(|node| *node != UNSEEN);
                return suspects(&nodes);
            }
        }
    }
    let mut order: Vec<usize> = (0..count).collect();
    order.retain(|node| levels[*node] != UNSEEN || log.operation(*node).is_ok());
    sort_by_key(&mut order, &|node| (levels[node] as u128) << 32 | ranks[node] as u128);
    Some(Shortcut::Order(order.into_iter().map(|node| log.operations[node]).collect()))
}
