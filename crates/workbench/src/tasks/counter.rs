//! A counter that every node adds to, and on which all agree eventually.

use super::task;
use crate::history::{Exchange, named, shown};
use crate::task::{
    Ask, Due, Invariant, NO_CRASHES, Owed, Progress, Reads, Request, Task, budget, number,
};

pub const TASK: Task = Task {
    requests: &[
        Request::new(
            "add",
            "Add",
            Due::AtOnce,
            "Add to the counter, and answer at once with anything.",
        )
        .taking(&[("delta", number(1, 9, 1))]),
        Request::new(
            "read",
            "Read",
            Due::AtOnce,
            "Answer at once with the counter, as far as this node knows it.",
        ),
    ],
    invariants: &[
        Invariant::new(
            "nothing-counted-twice",
            "A read is never more than all adds together.",
            at_most_all,
        ),
        Invariant::new(
            "nothing-forgotten",
            "A read is at least that node's last read, plus its adds since.",
            never_back,
        ),
    ],
    progress: Some(Progress {
        name: "all-converge",
        sentence: "Every node reads the sum of all adds.",
        owed: Owed::Task(owed),
    }),
    assumptions: &[NO_CRASHES],
    example: &[
        (20, Ask(0, 0, &[3])),
        (60, Ask(1, 0, &[4])),
        (400, Ask(2, 1, &[])),
        (440, Ask(0, 1, &[])),
    ],
    clients: &[
        &[Ask(0, 0, &[3]), Ask(0, 0, &[4])],
        &[Ask(1, 0, &[2]), Ask(1, 1, &[]), Ask(1, 1, &[])],
    ],
    hunt: budget(0, 1, 4),
    search: budget(0, 1, 2),
    ..task!("counter", "Counter", &[16])
};

fn sum(history: &[Exchange<'_>]) -> i64 {
    named(history, "add").map(|add| add.argument(0)).sum()
}

fn at_most_all(history: &[Exchange<'_>]) -> Option<String> {
    named(history, "read").find_map(|read| {
        let sum = sum(&history[..read.place]);
        let fits = read.answer.as_ref()?.as_int().is_some_and(|number| number <= sum);
        (!fits).then(|| format!("{}, but all adds make {sum}", read.told()))
    })
}

fn never_back(history: &[Exchange<'_>]) -> Option<String> {
    let mut least = [0i64; u8::MAX as usize];
    history.iter().find_map(|one| {
        let least = least.get_mut(usize::from(one.node))?;
        match one.answer.as_ref()?.as_int() {
            _ if one.name == "add" => *least = least.saturating_add(one.argument(0)),
            Some(read) if read < *least => {
                return Some(format!("{}, after it had reached {least}", one.told()));
            }
            read => *least = read?,
        }
        None
    })
}

fn owed(history: &[Exchange<'_>], reads: &Reads) -> Option<String> {
    let sum = sum(history);
    let (node, read) = reads.iter().find(|(_, read)| read.as_int() != Some(sum))?;
    Some(format!("node {node} would answer read() with {}, but all adds make {sum}", shown(read)))
}
