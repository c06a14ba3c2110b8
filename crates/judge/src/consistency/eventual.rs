//! What a finite history can show of eventual consistency.

use super::explain;
use super::problem::Problem;
use crate::graph::sort_by_key;
use crate::interner::Interner;
use crate::{History, Model, Verdict, Violation, Witness};

/// Every value that was read must have been written. And once all writes to a key have returned,
/// the last reads of all processes should agree.
pub fn check(history: &History) -> Verdict {
    let mut lagging = None;
    for operations in super::partition(history, true) {
        let Ok(problem) = Problem::new(history, Model::Eventual, &operations) else { continue };
        let unwritten = problem.unwritten_reads();
        if let Some(violation) =
            unwritten.first().and_then(|read| explain::unwritten_value(&problem, *read))
        {
            return Verdict::Violated(violation);
        }
        lagging = lagging.or_else(|| disagreement(&problem));
    }
    let says = "Wherever writes have stopped, the last reads after them agree.".to_owned();
    lagging.map_or(Verdict::Satisfied(Witness { says, views: Vec::new() }), Verdict::NotYet)
}

fn disagreement(problem: &Problem<'_>) -> Option<Violation> {
    let action = |node: usize| &problem.operation(node).action;
    let writes = (0..problem.operations.len()).filter(|node| !action(*node).has_result());
    let last_write = writes.max_by_key(|node| problem.spans[*node].1)?;
    let mut reads = problem.completed();
    reads.retain(|read| problem.precedes(last_write, *read));
    sort_by_key(&mut reads, &|read| problem.spans[read].0 as u128);
    let mut processes = Interner::default();
    let mut last_reads = reads
        .into_iter()
        .rev()
        .filter(|read| processes.len() == processes.intern(problem.operation(*read).process));
    let one = last_reads.next()?;
    let other = last_reads.find(|read| action(*read) != action(one))?;
    let mut operations = [last_write, other, one].map(|node| problem.operations[node]).to_vec();
    sort_by_key(&mut operations, &|_| 0);
    let list = explain::list(problem.history, &operations);
    let says = format!("All writes had returned, and the last reads still differ: {list}.");
    Some(Violation { operations, says, ..Violation::default() })
}
