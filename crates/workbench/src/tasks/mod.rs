//! The ladder of tasks, and what several of them promise.

mod broadcast;
mod causal_chat;
mod charge_once;
mod counter;
mod election;
mod lock;
mod paxos;
mod primary_backup;
mod register;
mod snapshot;
mod two_phase_commit;
mod unique_ids;

use crate::history::{Exchange, answered, both_told, conflict, named, shown};
use crate::limits::NODES_MAX;
use crate::task::{DURABLE_DISKS, Task, budget};
use python::Value;

/// Every task, from the easiest, and then the blank page.
pub static TASKS: [Task; 13] = [
    unique_ids::TASK,
    charge_once::TASK,
    broadcast::TASK,
    counter::TASK,
    causal_chat::TASK,
    snapshot::TASK,
    primary_backup::TASK,
    register::TASK,
    two_phase_commit::TASK,
    lock::TASK,
    election::TASK,
    paxos::TASK,
    BLANK,
];

/// The blank page. The other tasks say how they differ from it.
pub const BLANK: Task = Task {
    id: "blank",
    title: "A blank page",
    lessons: &[],
    starter: include_str!("../../tasks/blank/starter.py"),
    solution: "",
    nodes: (3, 3, NODES_MAX),
    file: None,
    cast: &[],
    requests: &[],
    invariants: &[],
    progress: None,
    assumptions: &[DURABLE_DISKS],
    needs_only_majority: false,
    requests_max: 24,
    has_medals: false,
    example: &[],
    clients: &[],
    hunt: budget(0, 0, 0),
    search: budget(0, 0, 0),
    clock: None,
    workload: None,
};

/// A task with the scripts in the folder of its name, and nothing else yet.
macro_rules! task {
    ($id:literal, $title:literal, $lessons:expr) => {
        Task {
            id: $id,
            title: $title,
            lessons: $lessons,
            starter: include_str!(concat!("../../tasks/", $id, "/starter.py")),
            solution: include_str!(concat!("../../tasks/", $id, "/solution.py")),
            requests_max: 400,
            ..super::BLANK
        }
    };
}
use task;

/// No answer is given twice.
fn all_differ(history: &[Exchange<'_>]) -> Option<String> {
    conflict(history, |a, b| a.answer == b.answer).map(both_told)
}

/// All answers are the same.
fn all_agree(history: &[Exchange<'_>]) -> Option<String> {
    conflict(history, |a, b| a.answer != b.answer).map(both_told)
}

/// The first answer that is not a number from 1 to `most`.
fn outside<'h, 'a>(history: &'h [Exchange<'a>], most: i64) -> Option<&'h Exchange<'a>> {
    let is_outside =
        |answer: &Value| !answer.as_int().is_some_and(|number| (1..=most).contains(&number));
    answered(history).find(|(_, answer)| is_outside(answer)).map(|(one, _)| one)
}

/// Each `read` answers with a collection of values that clients gave to the request `adds`.
fn reads_only_what_was_given(history: &[Exchange<'_>], adds: &'static str) -> Option<String> {
    named(history, "read").find_map(|read| {
        let Some(items) = read.answer.as_ref()?.items() else {
            return Some(format!("{}, which is neither a list nor a set", read.told()));
        };
        let given = named(&history[..read.place], adds).map(|one| Value::Int(one.argument(0)));
        let invented = items.iter().find(|item| given.clone().all(|value| value != **item))?;
        Some(format!("{}, but nobody asked for {adds}({})", read.told(), shown(invented)))
    })
}

fn has(collection: &Value, item: &Value) -> bool {
    // What is asked for is an integer or a string, and among those a set is in their own order.
    match collection {
        Value::Set(items) if items.binary_search(item).is_ok() => true,
        _ => collection.items().is_some_and(|items| items.contains(item)),
    }
}
