//! All commit, or none does.

use super::{all_agree, task};
use crate::history::{Exchange, answered};
use crate::task::{
    Ask, DURABLE_DISKS, Due, Invariant, NO_CRASHES, NO_LOSS, Owed, Progress, Reads, Request, Task,
    budget, number,
};
use engine::sim::{Actor, Assumption, Figure};

const NODES: u16 = 3;
const COMMITS: &[&str] = &["commits-if-all-is-well"];
/// How far apart votes, and how long messages, may be in a run in which all is well.
const PROMPT_US: u64 = 100_000;

pub const TASK: Task = Task {
    nodes: (NODES, NODES, NODES),
    cast: &[Actor::numbered("coordinator", Figure::Coordinator), Actor::numbered("node", Figure::Database)],
    requests: &[Request::new("vote", "Vote", Due::Eventually, "Vote yes (1) or no (0), and answer with \"commit\" or \"abort\". Only a node's first vote counts.")
        .taking(&[("yes", number(0, 1, 1))])],
    invariants: &[
        Invariant::new("all-or-nothing", "All nodes answer the same.", all_agree),
        Invariant::new("commit-needs-every-yes", "The answer is \"abort\", or it is \"commit\" and every node voted yes.", is_backed),
    ],
    progress: Some(Progress {
        name: COMMITS[0],
        sentence: "If all vote yes within 100 ms of each other and nothing fails, they commit.",
        owed: Owed::Task(owed),
    }),
    assumptions: &[
        DURABLE_DISKS,
        NO_CRASHES.only(COMMITS),
        NO_LOSS.only(COMMITS),
        Assumption::no_pauses("the task").only(COMMITS),
        Assumption::right_clocks("the task").only(COMMITS),
        Assumption::delay_at_most("the task", |_, _| PROMPT_US).only(COMMITS),
    ],
    example: &[(20, Ask(1, 0, &[1])), (50, Ask(0, 0, &[1])), (80, Ask(2, 0, &[1]))],
    clients: &[&[Ask(0, 0, &[1])], &[Ask(1, 0, &[1])], &[Ask(2, 0, &[1])]],
    hunt: budget(1, 1, 3),
    search: budget(1, 0, 1),
    ..task!("two-phase-commit", "Two-phase commit", &[6])
};

fn first_votes<'h, 'a>(
    history: &'h [Exchange<'a>],
) -> impl Iterator<Item = Option<&'h Exchange<'a>>> {
    (0..NODES).map(|node| history.iter().find(|one| one.node == node))
}

fn is_backed(history: &[Exchange<'_>]) -> Option<String> {
    answered(history).find_map(|(one, answer)| match answer.as_text() {
        Some("abort") => None,
        Some("commit") => {
            let node = first_votes(&history[..one.ended?])
                .position(|vote| vote.is_none_or(|vote| vote.argument(0) == 0))?;
            Some(format!("{}, but node {node} has not voted yes", one.told()))
        }
        _ => Some(format!("{}, which is neither 'commit' nor 'abort'", one.told())),
    })
}

fn owed(history: &[Exchange<'_>], _: &Reads) -> Option<String> {
    let is_prompt_yes = |vote: &Exchange<'_>| {
        vote.argument(0) == 1 && vote.asked_us <= history[0].asked_us + PROMPT_US
    };
    let (aborted, _) = answered(history).find(|(_, answer)| answer.as_text() == Some("abort"))?;
    let is_well = first_votes(history).all(|vote| vote.is_some_and(is_prompt_yes));
    is_well.then(|| format!("{}, although all voted yes and nothing failed", aborted.told()))
}
