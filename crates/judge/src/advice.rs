//! The mistake in recording a history that may be behind a violation: a timeout, marked as a failure.

use crate::{Action, DataType, History, Operation, Value, Violation};

/// Each read costs a pass over the history.
const READS_MAX: usize = 40;

impl Violation {
    /// What to check in the history's file, if one of these operations reads a write that failed.
    pub fn advice(&self, history: &History) -> Option<String> {
        let blamed =
            || self.operations.iter().filter_map(|at| Some((*at, history.operations.get(*at)?)));
        let named = blamed().find(|(_, one)| one.is_failed()).map(|(at, _)| at);
        let reads = || blamed().rev().take(READS_MAX);
        let failed =
            named.or_else(|| reads().find_map(|(_, read)| failed_source(history, read)))?;

        Some(format!(
            "“{}” is marked as failed, which means that it certainly had no effect. If it only timed \
             out, mark its outcome as unknown: :info instead of :fail in Jepsen's formats, info in \
             a table, or ? as its end in Faultline's format.",
            history.words(failed)
        ))
    }
}

/// The last failed update that the read may have seen.
fn failed_source(history: &History, read: &Operation) -> Option<usize> {
    let (Action::Read(seen) | Action::Dequeue(seen) | Action::Cas(seen, _)) = &read.action else {
        return None;
    };
    let returned = read.returned()?;
    let is_in_time = |update: &Operation| update.key == read.key && update.called <= returned;

    let is_counter = history.data_type == DataType::Counter;
    let counted = history.operations.iter().filter(|one| is_in_time(one) && !one.is_failed());
    let excess = number(seen) - number(&history.initial) - counted.map(added).sum::<i128>();

    let is_seen = |update: &Operation| match (&update.action, seen) {
        _ if is_counter => excess != 0 && added(update).signum() == excess.signum(),
        (Action::Append(Value::Text(part)), Value::Text(whole)) => whole.contains(part),
        (Action::Write(value), _) => value == seen,
        (Action::Add(value) | Action::Append(value) | Action::Enqueue(value), _) => {
            value == seen || seen.elements().contains(value)
        }
        // A compare-and-set fails all the time, without any timeout.
        _ => false,
    };
    history.operations.iter().rposition(|one| one.is_failed() && is_in_time(one) && is_seen(one))
}

fn added(operation: &Operation) -> i128 {
    if let Action::Add(amount) = &operation.action { number(amount) } else { 0 }
}

fn number(value: &Value) -> i128 {
    if let Value::Int(number) = value { i128::from(*number) } else { 0 }
}
