//! Gives a table's operations whole-numbered times under which [`History::precedes`] says what the
//! table meant.
//!
//! A clock can give one reading twice, so a return and a call of different processes at the same
//! time overlap, while a process's own operations stay in order. Intervals cannot express both if
//! two processes each return and call again at one time. Then one of them keeps its order, and the
//! operations of the others overlap, as all do in Porcupine.

use super::times::{ONE, Time};
use crate::budget::with_commas;
use crate::format::Ties;
use crate::format::jepsen::TICK;
use crate::{Action, History, Operation, Outcome};
use std::collections::BTreeMap;

/// A call or a return. The order of the fields puts a process's events at one time in its own order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Event {
    time: Time,
    process: usize,
    span: [Time; 2],
    operation: usize,
    is_return: bool,
}

/// Whether the rule for ties makes a difference to this history.
pub fn exist(history: &History) -> bool {
    // The process that returns at each time, or `None` if several do.
    let mut returning: BTreeMap<u64, Option<usize>> = BTreeMap::new();
    for operation in &history.operations {
        if let Some(time) = operation.returned() {
            let known = returning.entry(time).or_insert(Some(operation.process));
            *known = known.filter(|process| *process == operation.process);
        }
    }
    let is_tied =
        |one: &Operation| returning.get(&one.called).is_some_and(|by| *by != Some(one.process));
    history.operations.iter().any(is_tied)
}

/// Keeps the table's own times where they will do. Returns a note if ties were resolved.
pub fn assign_times(
    operations: &mut [Operation],
    spans: &[[Time; 2]],
    rule: Ties,
) -> Option<String> {
    let mut events = Vec::with_capacity(2 * spans.len());
    for (index, (operation, &span)) in operations.iter().zip(spans).enumerate() {
        let process = operation.process;
        let call = Event { time: span[0], process, span, operation: index, is_return: false };
        events.push(call);
        events.extend(operation.returned().map(|_| Event {
            time: span[1],
            is_return: true,
            ..call
        }));
    }
    events.sort_unstable();
    let overlaps = |moment: &[Event]| {
        rule == Ties::Overlap
            && moment.first().map(|one| one.process) != moment.last().map(|one| one.process)
            && moment.iter().any(|one| one.is_return)
            && moment.iter().any(|one| !one.is_return)
    };
    let moments = || events.chunk_by(|a, b| a.time == b.time);
    let whole = |time: Time| u64::try_from(time / ONE).ok().filter(|_| time % ONE == 0);
    let ties = moments().filter(|moment| overlaps(moment)).count();
    let keeps_times = ties == 0 && events.iter().all(|event| whole(event.time).is_some());
    let (mut now, mut unordered) = (0, 0);
    for moment in moments() {
        if !overlaps(moment) {
            let time = whole(moment[0].time).filter(|_| keeps_times).unwrap_or(now);
            moment.iter().for_each(|event| set_time(operations, event, time));
            now += TICK;
            continue;
        }
        let by_process = || moment.chunk_by(|a, b| a.process == b.process);
        let kept = by_process().rev().max_by_key(|own| importance(operations, own));
        let kept = kept.unwrap_or_default();
        unordered += by_process().filter(|own| importance(operations, own) > 0).count().max(1) - 1;
        let others = |is_return: bool| {
            moment
                .iter()
                .filter(move |one| one.is_return == is_return && one.process != kept[0].process)
        };
        for event in others(false).chain(kept).chain(others(true)) {
            set_time(operations, event, now);
            now += TICK;
        }
    }
    (ties > 0).then(|| note(ties, unordered))
}

/// How much may depend on the order of one process's events at one time. 0 if it does not return
/// and then call again.
fn importance(operations: &[Operation], own: &[Event]) -> u8 {
    let of_pair = |pair: &[Event]| {
        let [first, second] = [0, 1].map(|index| &operations[pair[index].operation]);
        match &second.action {
            _ if !pair[0].is_return || pair[1].is_return => 0,
            _ if first.key != second.key => 1,
            Action::Read(value) if first.action.value() != Some(value) => 3,
            _ => 2,
        }
    };
    own.windows(2).map(of_pair).max().unwrap_or(0)
}

fn set_time(operations: &mut [Operation], event: &Event, time: u64) {
    let operation = &mut operations[event.operation];
    match &mut operation.outcome {
        Outcome::Ok(returned) | Outcome::Failed(returned) if event.is_return => *returned = time,
        _ => operation.called = time,
    }
}

fn note(ties: usize, unordered: usize) -> String {
    let own = match unordered {
        0 => String::new(),
        _ => format!(
            " Where several processes return and call again at one time, some overlap with \
             themselves too ({} in all).",
            with_commas(unordered as u64)
        ),
    };
    format!(
        "Times at which one process returns and another calls: {}. Those operations count as \
         concurrent, as in Porcupine.{own} If the return always came first, add the first line \
         “# ties: ordered” (--ties ordered).",
        with_commas(ties as u64)
    )
}
