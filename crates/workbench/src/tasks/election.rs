//! One leader for each term.

use super::{outside, task};
use crate::history::{Exchange, both_told, conflict};
use crate::task::{Ask, Due, Invariant, Request, Task, budget};

pub const TASK: Task = Task {
    requests: &[Request::new(
        "campaign",
        "Campaign",
        Due::IfLatest,
        "Win an election, and answer with its term, a number from 1.",
    )],
    invariants: &[
        Invariant::new("one-leader-per-term", "No term is won twice.", won_once),
        Invariant::new(
            "terms-rise",
            "A campaign that begins after another has won gets a higher term.",
            rise,
        ),
    ],
    needs_only_majority: true,
    example: &[(20, Ask(0, 0, &[])), (200, Ask(1, 0, &[])), (210, Ask(2, 0, &[]))],
    clients: &[&[Ask(0, 0, &[])], &[Ask(1, 0, &[])]],
    hunt: budget(1, 1, 2),
    search: budget(1, 1, 1),
    ..task!("election", "Election", &[8, 13])
};

/// One win may answer all the requests that wait at the winner.
fn won_once(history: &[Exchange<'_>]) -> Option<String> {
    let [first, second] =
        conflict(history, |a, b| a.answer == b.answer && (a.node != b.node || a.precedes(b)))?;
    Some(match first.node == second.node {
        true => format!(
            "{}, and later a new campaign() with the same term. A campaign that begins after a win needs a higher term",
            first.told()
        ),
        false => both_told([first, second]),
    })
}

fn rise(history: &[Exchange<'_>]) -> Option<String> {
    if let Some(one) = outside(history, i64::MAX) {
        return Some(format!("{}, which is not a term", one.told()));
    }
    let [earlier, later] = conflict(history, |a, b| a.precedes(b) && b.answer < a.answer)?;
    Some(format!("{}, after {}", later.told(), earlier.told()))
}
