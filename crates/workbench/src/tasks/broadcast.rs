//! Every message reaches every node.

use super::{has, reads_only_what_was_given, task};
use crate::history::{Exchange, named, shown};
use crate::task::{
    Ask, Due, Invariant, NO_CRASHES, Owed, Progress, Reads, Request, Task, budget, number,
};
use python::Value;

pub const TASK: Task = Task {
    nodes: (2, 4, crate::limits::NODES_MAX),
    requests: &[
        Request::new(
            "broadcast",
            "Broadcast",
            Due::Eventually,
            "Take the message, a number, and answer with anything.",
        )
        .taking(&[("message", number(1, 999, 7))]),
        Request::new(
            "read",
            "Read",
            Due::AtOnce,
            "Answer at once with a list or a set of the messages that this node has.",
        ),
    ],
    invariants: &[Invariant::new(
        "nothing-invented",
        "A read shows only messages that were broadcast.",
        |history| reads_only_what_was_given(history, "broadcast"),
    )],
    progress: Some(Progress {
        name: "everyone-hears",
        sentence: "Every node gets every message.",
        owed: Owed::Task(owed),
    }),
    assumptions: &[NO_CRASHES],
    example: &[
        (20, Ask(0, 0, &[7])),
        (120, Ask(2, 0, &[8])),
        (300, Ask(1, 1, &[])),
        (340, Ask(3, 1, &[])),
    ],
    clients: &[&[Ask(0, 0, &[7]), Ask(1, 1, &[])], &[Ask(1, 0, &[8]), Ask(2, 1, &[])]],
    requests_max: 200,
    has_medals: true,
    hunt: budget(0, 1, 2),
    ..task!("broadcast", "Broadcast", &[14])
};

fn owed(history: &[Exchange<'_>], reads: &Reads) -> Option<String> {
    named(history, "broadcast").find_map(|sent| {
        let (node, read) =
            reads.iter().find(|(_, read)| !has(read, &Value::Int(sent.argument(0))))?;
        Some(format!(
            "node {node} would answer read() with {}, long after {}",
            shown(read),
            sent.question()
        ))
    })
}
