//! A linearizable register on a majority.

use super::task;
use crate::file::explain;
use crate::history::{Exchange, named};
use crate::script::records;
use crate::task::{
    ANSWERED, Ask, DURABLE_DISKS, Due, Invariant, Judge, NO_LOSS, Request, Task, budget, number,
};
use engine::sim::Assumption;
use judge::{Action, DataType, Model, Operation, Outcome, Value};

/// Requests that a sentence lists at most.
const LISTED_MAX: usize = 4;

pub const TASK: Task = Task {
    requests: &[
        Request::new(
            "write",
            "Write",
            Due::Eventually,
            "Set the register, and answer with anything.",
        )
        .taking(&[("value", number(1, 99, 7))]),
        Request::new(
            "read",
            "Read",
            Due::Eventually,
            "Answer with the register's value. It is 0 at first.",
        ),
    ],
    invariants: &[Invariant {
        name: "linearizable",
        sentence: "Each request seems to take effect at one moment between its asking and its answer.",
        judge: Judge::Proven(linearizable, |history| explain(records(history, true).items()?)),
    }],
    assumptions: &[
        DURABLE_DISKS,
        NO_LOSS.only(&[ANSWERED]),
        Assumption::crashes_at_most("the task", |_, nodes| (nodes - 1) / 2)
            .worded("Only a minority of the nodes ever crash.", "a majority has crashed")
            .only(&[ANSWERED]),
    ],
    needs_only_majority: true,
    example: &[
        (20, Ask(0, 0, &[7])),
        (250, Ask(1, 1, &[])),
        (500, Ask(2, 0, &[8])),
        (750, Ask(0, 1, &[])),
    ],
    clients: &[&[Ask(0, 0, &[7])], &[Ask(1, 1, &[]), Ask(2, 1, &[])]],
    requests_max: 200,
    hunt: budget(1, 3, 1),
    ..task!("register", "Quorum register", &[1, 2])
};

fn is_linearizable(history: &[Exchange<'_>]) -> bool {
    let operation = |one: &Exchange<'_>| Operation {
        process: one.place,
        key: 0,
        action: match &one.answer {
            _ if one.name == "write" => Action::Write(Value::Int(one.argument(0))),
            Some(answer) => {
                Action::Read(answer.as_int().map_or_else(|| Value::Text(String::new()), Value::Int))
            }
            None => Action::Read(Value::Nil),
        },
        called: 2 * one.place as u64,
        outcome: one.ended.map_or(Outcome::Unknown, |ended| Outcome::Ok(2 * ended as u64 - 1)),
    };
    let history = judge::History {
        data_type: DataType::Register,
        initial: Value::Int(0),
        processes: vec![String::new(); history.len()],
        keys: vec![String::new()],
        operations: history.iter().map(operation).collect(),
    };
    judge::consistency::allows(&history, Model::Linearizable) != Some(false)
}

/// Nobody reads this sentence, but the fingerprints of runs cover it, so it must not change.
fn linearizable(history: &[Exchange<'_>]) -> Option<String> {
    if is_linearizable(history) {
        return None;
    }
    let last = named(history, "read")
        .filter(|read| read.answer.is_some())
        .max_by_key(|read| read.ended)?;
    let earlier: Vec<&Exchange<'_>> = history.iter().filter(|one| one.precedes(last)).collect();
    let words = |one: &&Exchange<'_>| match one.name {
        "write" => format!("{} was acknowledged", one.question()),
        _ => one.told(),
    };
    let listed: Vec<String> =
        earlier[earlier.len().saturating_sub(LISTED_MAX)..].iter().map(words).collect();
    let after =
        if listed.is_empty() { String::new() } else { format!(", after {}", listed.join(" and ")) };
    Some(format!("{}{after}. No order of the requests explains that", last.told()))
}
