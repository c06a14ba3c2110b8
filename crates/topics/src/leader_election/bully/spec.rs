//! What the Bully algorithm promises: invariants, liveness, assumptions, and facts.

use super::params::{CALL_LIMIT, CHECK, ONE_COORDINATOR, SILENCE};
use super::{Bully, Status, Task, Volatile};
use crate::common::reach::why_no_coordinator;
use crate::common::roles;
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use engine::sim::{Assumption, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Params, World};

const PAPER: &str = "Garcia-Molina 1982, assumptions 4, 8 and 9";
const ASSERTION_1: &[&str] = &[ONE_COORDINATOR, "same-task"];
const ALL_WORK: &str = "all-work";

/// The paper's assertion 1, in its two parts.
pub const INVARIANTS: &[Invariant<Bully>] = &[
    Invariant {
        name: ONE_COORDINATOR,
        sentence: "Any two nodes that are up and past the election have the same coordinator.",
        check: |cluster, _| {
            disagree(cluster, "follows coordinator", |node| {
                node.c.filter(|_| node.s != Status::Election)
            })
        },
    },
    Invariant {
        name: "same-task",
        sentence: "Any two nodes that are at work (status Normal) work on the same task.",
        check: |cluster, _| {
            disagree(cluster, "works on task", |node| {
                node.d.filter(|_| node.s == Status::Normal).map(task)
            })
        },
    },
];

/// Breaks if two nodes that are up say different things.
fn disagree<T: PartialEq + ToString>(
    cluster: &Cluster<'_, Bully>,
    verb: &str,
    says: impl Fn(&Volatile) -> Option<T>,
) -> Result<(), Broken> {
    let mut all = cluster.up().filter_map(|(id, _, node)| Some((id, says(node)?)));
    let Some((first, agreed)) = all.next() else { return Ok(()) };
    let Some((other, value)) = all.find(|(_, value)| *value != agreed) else { return Ok(()) };
    let (agreed, value) = (agreed.to_string(), value.to_string());
    Err(Broken {
        nodes: vec![first, other],
        says: format!("Node {first} {verb} {agreed}, and node {other} {verb} {value}."),
    })
}

pub fn task((by, number): Task) -> String {
    format!("{number} of {by}")
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(PAPER).only(ASSERTION_1),
    Assumption::no_pauses(PAPER).only(ASSERTION_1),
    Assumption::delay_at_most(PAPER, |params, _| one_way_us(params))
        .worded("Every message takes less than half of T.", "a message took half of T or longer")
        .only(ASSERTION_1),
    Assumption::right_timers(PAPER).only(ASSERTION_1),
    Assumption::durable_disks(PAPER).only(ASSERTION_1),
    // Otherwise a Ready from before its sender's restart can pass for the new one.
    Assumption::fifo_links("Garcia-Molina 1982").only(&["same-task"]),
    Assumption::fixed(
        [
            "fixed-times",
            "The time limits stay the same.",
            "a time limit changed, so silence may no longer mean a crash",
        ],
        FIXED_SETTING,
        &[CALL_LIMIT.index(), CHECK.index(), SILENCE.index()],
    ),
    Assumption::custom(PROMPT, PAPER, |world, step| {
        is_prompt(world, step, one_way_us(world.params()))
    })
    .only(&[ALL_WORK]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    ALL_WORK,
    "All nodes that are up work under the highest of them.",
    |params, nodes| {
        let election_us = (u64::from(nodes) + 4) * params.us(CALL_LIMIT);
        2 * (params.us(SILENCE) + params.us(CHECK) + election_us)
    },
    |world| {
        let cluster = world.cluster::<Bully>();
        let highest = cluster.up().last().map(|(id, ..)| id);
        cluster.up().all(|(_, _, node)| node.s == Status::Normal && node.c == highest)
    },
)
.moves_with(&["leader-elected"])
.holding_up_work()
.behind_when(|world| {
    why_no_coordinator(world, |node| {
        world.cluster::<Bully>().memory(node).is_some_and(|memory| memory.c == Some(node))
    })
})
.despite_down(|_, nodes| nodes - 1)
.stuck_when(split)];

/// A call and its answer must fit into T.
fn one_way_us(params: &Params) -> u64 {
    params.us(CALL_LIMIT) / 2 - 1
}

/// CHECK asks whether a node is working, and not under whom. So a node that works under a dead
/// coordinator defers to a higher one, which sees no need for an election.
fn split(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Bully>();
    let working = cluster.up().filter(|(_, _, node)| node.s == Status::Normal);
    let mut followed = working.filter_map(|(_, _, node)| node.c);
    let first = followed.next()?;
    followed
        .any(|other| other != first)
        .then_some("nodes work under different coordinators, and no check asks under whom")
}

pub const FACTS: &[Fact<Bully>] = &[
    Fact::milestone("leader-elected", "Node {node} becomes coordinator.", roles::leader_elected),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they are the coordinator.",
        roles::leads::<Bully>,
    ),
    Fact::detail(
        "election-started",
        "Node {node} runs ELECTION. Node {highest} has the highest rank.",
        |seen| {
            let started = roles::election_started(seen)?;
            Some(started.with("highest", NodeId(seen.nodes() - 1)))
        },
    ),
    Fact::milestone("leader-crashed", "Coordinator {node} crashes.", roles::leader_crashed),
    Fact::milestone(
        "one-leader-again",
        "Only node {node} still thinks it is the coordinator.",
        roles::one_leader_again,
    ),
];
