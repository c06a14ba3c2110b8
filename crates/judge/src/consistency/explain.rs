//! Puts a conflict into words.

use super::cycle;
use super::machine::{Instruction, Machine, is_read_only};
use super::problem::{Problem, Solution};
use super::shrink::Conflict;
use crate::budget::Budget;
use crate::graph::sort_by_key;
use crate::interner::Interner;
use crate::{Action, DataType, History, Step, Value, Violation};
use english::thousands;

/// Of a larger conflict, only the end is shown.
pub const EXPLAINED_MAX: usize = 40;
/// The most operations that one sentence lists, and the most writes shown for one read.
const LISTED_MAX: usize = 8;

pub fn violation(problem: &Problem<'_>, conflict: &Conflict) -> Violation {
    let history = problem.history;
    if let [node] = conflict.nodes[..]
        && let Some(violation) = unwritten_value(problem, node)
    {
        return violation;
    }
    if conflict.nodes.len() > EXPLAINED_MAX {
        return end_of(problem, &conflict.nodes);
    }
    let nodes = with_sources(problem, &conflict.nodes);
    let operations: Vec<usize> = nodes.iter().map(|node| problem.operations[*node]).collect();
    let results = match conflict.viewer {
        Some(viewer) => format!("what {} read", history.process_name(viewer)),
        None => "these results".to_owned(),
    };
    let mut says = format!(
        "No order that {} explains {results}: {}.",
        problem.model.requirement(),
        list(history, &operations)
    );
    if !conflict.is_minimal {
        says += " Fewer operations may be enough to show it.";
    }
    let mut violation = Violation { operations, says, ..Violation::default() };
    if nodes.len() <= EXPLAINED_MAX {
        if history.data_type == DataType::Register {
            violation.cycle = cycle::find(problem, &nodes, conflict.viewer);
        }
        if violation.cycle.is_empty() && is_self_contained(problem, conflict, &violation.operations)
        {
            violation.steps = failed_attempt(problem, nodes, conflict.viewer);
        }
    }
    if violation.cycle.is_empty() && violation.steps.is_empty() {
        violation.steps = outline(problem, conflict);
    }
    violation
}

/// The last few operations of a conflict that is too large to show.
fn end_of(problem: &Problem<'_>, nodes: &[usize]) -> Violation {
    let last_few = &nodes[nodes.len() - LISTED_MAX..];
    let mut operations: Vec<usize> =
        last_few.iter().map(|node| problem.operations[*node]).collect();
    let says = format!(
        "No order that {} explains “{}” together with {} operations that returned before it. Only \
         the last few are shown.",
        problem.model.requirement(),
        problem.history.words(operations[LISTED_MAX - 1]),
        thousands(nodes.len() as u64 - 1)
    );
    sort_by_key(&mut operations, &|_| 0);
    Violation { operations, says, ..Violation::default() }
}

/// Whether the operations that are shown fail by themselves for the real reason, and not because
/// something that they depend on is not shown.
fn is_self_contained(problem: &Problem<'_>, conflict: &Conflict, shown: &[usize]) -> bool {
    let Ok(excerpt) = Problem::new(problem.history, problem.model, shown) else { return false };
    let excerpt = excerpt.with_own_order(problem.sequenced);
    let position = |node: &usize| shown.binary_search(&problem.operations[*node]).ok();
    let mut budget = Budget::new(100_000);
    excerpt.unwritten_reads().is_empty()
        && shown.len() > 1
        && conflict.nodes.iter().all(|left_out| {
            let rest: Vec<usize> = conflict
                .nodes
                .iter()
                .filter(|node| *node != left_out)
                .filter_map(position)
                .collect();
            matches!(excerpt.solve(&rest, &mut budget), Ok(Solution::Views(_)))
        })
}

/// Walks through a conflict without assuming anything about the other operations.
fn outline(problem: &Problem<'_>, conflict: &Conflict) -> Vec<Step> {
    let words = |node: usize| problem.history.words(problem.operations[node]);
    let step = |(position, &node): (usize, &usize)| {
        let mut earlier = conflict
            .nodes
            .iter()
            .copied()
            .filter(|other| problem.is_ordered(*other, node, conflict.viewer));
        let lost =
            earlier.clone().find_map(|other| Some((other, lost_element(problem, other, node)?)));
        let is_last = position + 1 == conflict.nodes.len();
        // An earlier read may lack a part of a string for a good reason: a write replaced it.
        let lost = lost.filter(|_| is_last || problem.history.data_type != DataType::KeyValue);
        let mut says = match (lost, earlier.next_back()) {
            (Some((other, lost)), _) => format!(
                "“{}” follows “{}”, but is missing {}.",
                words(node),
                words(other),
                lost.brief()
            ),
            (None, Some(other)) => format!("“{}” follows “{}”.", words(node), words(other)),
            (None, None) => format!("“{}” succeeded.", words(node)),
        };
        if is_last {
            says += " That is impossible, whichever other operations took effect.";
        }
        Step { operation: problem.operations[node], says }
    };
    conflict.nodes.iter().enumerate().map(step).collect()
}

/// An element of a set or list, or a part of a string, that one node added or saw, and that a later
/// read lacks.
fn lost_element(problem: &Problem<'_>, earlier: usize, read: usize) -> Option<Value> {
    let (earlier, read) = (problem.operation(earlier), problem.operation(read));
    let Action::Read(result) = &read.action else { return None };
    let (known, elements) = match (&earlier.action, result) {
        _ if earlier.key != read.key || problem.history.data_type.has_registers() => return None,
        (Action::Append(part), Value::Text(text)) => {
            return (!text.contains(part.text())).then(|| part.clone());
        }
        (Action::Read(longer), Value::Text(text)) => {
            let end = longer.text().strip_prefix(text.as_str())?;
            return (!end.is_empty()).then(|| Value::Text(end.to_owned()));
        }
        (Action::Add(element) | Action::Append(element), Value::List(elements)) => {
            (std::slice::from_ref(element), elements)
        }
        (Action::Read(list), Value::List(elements)) => (list.elements(), elements),
        _ => return None,
    };
    let mut seen = Interner::default();
    for element in elements {
        seen.intern(element);
    }
    known.iter().find(|element| seen.get(element).is_none()).cloned()
}

/// The nodes of a conflict and the writes that they may have seen, in ascending order.
pub fn with_sources(problem: &Problem<'_>, conflict: &[usize]) -> Vec<usize> {
    let mut nodes = conflict.to_vec();
    let is_small = nodes.len() <= EXPLAINED_MAX;
    for node in conflict.iter().filter(|_| is_small) {
        let code = problem.program.code(*node).iter().take(LISTED_MAX + 2);
        let writes: Vec<usize> =
            code.flat_map(|step| sources(problem, *node, step)).flatten().collect();
        if writes.len() <= LISTED_MAX {
            nodes.extend(writes);
        }
    }
    sort_by_key(&mut nodes, &|_| 0);
    nodes.dedup();
    nodes
}

pub fn list(history: &History, operations: &[usize]) -> String {
    let words: Vec<String> =
        operations.iter().take(LISTED_MAX).map(|index| history.words(*index)).collect();
    match operations.len() - words.len() {
        0 => words.join("; "),
        more => format!("{}; and {} more", words.join("; "), thousands(more as u64)),
    }
}

/// The nodes that may have provided what an instruction of `node` needs. `None` is the initial
/// value.
pub fn sources(problem: &Problem<'_>, node: usize, step: &Instruction) -> Vec<Option<usize>> {
    let Some(value) = step.needs() else { return Vec::new() };
    let provides = |other: &usize| {
        problem.program.code(*other).iter().any(|step| step.provides() == Some(value))
    };
    let mut writes: Vec<usize> = (0..problem.operations.len()).filter(provides).collect();
    let mut may_be_initial = problem.program.reads_initial(step);
    if problem.model.respects_real_time() && problem.history.data_type.has_registers() {
        sort_by_key(&mut writes, &|write| problem.spans[write].0 as u128);
        // Writes from the future are ruled out; if there is nothing else, the first one is shown.
        let in_time = writes.iter().take_while(|write| !problem.precedes(node, **write)).count();
        writes.truncate(in_time.max(usize::from(!may_be_initial)));
        if let Some(&latest) = writes.iter().rfind(|write| problem.precedes(**write, node)) {
            writes.retain(|write| !problem.precedes(*write, latest));
            may_be_initial = false;
        }
    }
    writes.into_iter().map(Some).chain(may_be_initial.then_some(None)).collect()
}

/// The violation of a node that sees a value that nothing provides, if it does.
pub fn unwritten_value(problem: &Problem<'_>, node: usize) -> Option<Violation> {
    if !problem.program.needs_unwritten(node) {
        return None;
    }
    let (history, index, read) =
        (problem.history, problem.operations[node], problem.operation(node));
    let seen = if let Action::Cas(old, _) = &read.action { Some(old) } else { read.action.value() };
    let failed = history.operations.iter().position(|write| {
        write.is_failed()
            && write.key == read.key
            && !write.action.has_result()
            && seen.is_some()
            && write.action.value() == seen
    });
    let words = history.words(index);
    let (operations, says) = match failed {
        Some(write) => (
            vec![write.min(index), write.max(index)],
            format!("“{words}” sees the value of “{}”, which failed.", history.words(write)),
        ),
        None => (vec![index], format!("“{words}” sees a value that nobody successfully wrote.")),
    };
    Some(Violation { operations, says, ..Violation::default() })
}

/// Follows one order of the nodes until it gets stuck, as every order does.
fn failed_attempt(problem: &Problem<'_>, mut left: Vec<usize>, viewer: Option<usize>) -> Vec<Step> {
    let history = problem.history;
    let words = |node: usize| history.words(problem.operations[node]);
    let step = |node: usize, says: String| Step { operation: problem.operations[node], says };
    let code = |node: usize| problem.code_in_view(node, viewer);
    sort_by_key(&mut left, &|node| {
        u128::from(!is_read_only(code(node))) << 32 | problem.spans[node].1 as u128
    });
    let mut machine = Machine::new(&problem.program);
    let (mut placed, mut steps) = (Vec::new(), Vec::new());
    loop {
        let is_ready =
            |node: &usize| !left.iter().any(|other| problem.is_ordered(*other, *node, viewer));
        let ready: Vec<usize> = left.iter().copied().filter(is_ready).collect();
        let Some(&next) = ready.iter().find(|node| machine.obstacle(code(**node)).is_none()) else {
            if ready.is_empty() {
                return Vec::new();
            }
            for node in ready {
                let reason = obstacle(problem, &placed, node);
                steps.push(step(node, format!("“{}” can't come next: {reason}.", words(node))));
            }
            return steps;
        };
        let says = match placed.iter().rfind(|other| problem.is_ordered(**other, next, viewer)) {
            Some(other) => {
                format!("Then “{}”, which must follow “{}”.", words(next), words(*other))
            }
            None if placed.is_empty() => format!("Try “{}” first.", words(next)),
            None => format!("Then try “{}”.", words(next)),
        };
        steps.push(step(next, says));
        machine.run(code(next));
        placed.push(next);
        left.retain(|node| *node != next);
    }
}

/// Why a node cannot follow the placed ones.
fn obstacle(problem: &Problem<'_>, placed: &[usize], node: usize) -> String {
    let (history, blocked) = (problem.history, problem.operation(node));
    let key = history.key_name(blocked.key);
    let mut contents: Vec<&Value> = Vec::new();
    for operation in
        placed.iter().map(|node| problem.operation(*node)).filter(|other| other.key == blocked.key)
    {
        match &operation.action {
            Action::Write(value) | Action::Cas(_, value) => contents = vec![value],
            Action::Add(value) | Action::Enqueue(value) | Action::Append(value) => {
                contents.push(value)
            }
            Action::Remove(value) => contents.retain(|other| *other != value),
            Action::Dequeue(value) => {
                if let Some(position) = contents.iter().position(|other| *other == value) {
                    contents.remove(position);
                }
            }
            _ => {}
        }
    }
    let state = match (history.data_type, &blocked.action) {
        (_, Action::Transaction(_)) => return "its reads don't match the writes so far".to_owned(),
        (DataType::Semaphore(_), Action::Acquire) => return format!("{key} has no permit left"),
        (_, Action::Acquire) => return format!("{key} is still held"),
        (DataType::ReentrantMutex, Action::Release) => {
            return format!("its process doesn't hold {key}");
        }
        (_, Action::Release) => return format!("nobody holds {key}"),
        (DataType::Register, _) => contents.pop().unwrap_or(&history.initial).clone(),
        (DataType::Counter, _) => {
            let number = |value: &Value| if let Value::Int(number) = value { *number } else { 0 };
            Value::Int(
                contents.into_iter().map(number).fold(number(&history.initial), i64::wrapping_add),
            )
        }
        (DataType::KeyValue, _) => Value::Text(contents.into_iter().map(Value::text).collect()),
        _ => Value::List(contents.into_iter().cloned().collect()),
    };
    format!("after these operations, {key} holds {}", state.brief())
}
