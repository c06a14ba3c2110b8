//! What the textbooks' Bully promises: invariants, liveness, assumptions, and facts.

use super::params::{ANSWER, HEARTBEAT, ONE_COORDINATOR, SILENCE};
use super::{Phase, TextbookBully};
use crate::common::reach::why_no_coordinator;
use crate::common::roles;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::{PROMPT, is_prompt};
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Observation, Params,
};

const PAPER: &str = "Garcia-Molina 1982, assumptions 8 and 9: silence means a crash";
const NO_HALTING: &str = "Garcia-Molina 1982, without the step that halts the old coordinator";
const SAFETY: &[&str] = &[ONE_COORDINATOR];
const HIGHEST_LEADS: &str = "highest-leads";

pub const INVARIANTS: &[Invariant<TextbookBully>] = &[Invariant {
    name: ONE_COORDINATOR,
    sentence: "At most one running node thinks it is the coordinator.",
    check: |cluster, _| one_coordinator(cluster),
}];

fn one_coordinator(cluster: &Cluster<'_, TextbookBully>) -> Result<(), Broken> {
    let mut coordinators = cluster.up().filter(|(_, _, node)| node.is_coordinator());
    let Some((first, ..)) = coordinators.next() else { return Ok(()) };
    let Some((second, ..)) = coordinators.next() else { return Ok(()) };
    Err(Broken {
        nodes: vec![first, second],
        says: format!("Node {first} and node {second} both think they are the coordinator."),
    })
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(PAPER).only(SAFETY),
    Assumption::no_pauses(PAPER).only(SAFETY),
    Assumption::delay_at_most(PAPER, |params, _| one_way_us(params))
        .worded("Every message takes less than half of T.", "a message took half of T or longer")
        .only(SAFETY),
    Assumption::right_timers(PAPER).only(SAFETY),
    // A higher node that returns leads before the old coordinator has heard of it.
    Assumption::no_restarts(NO_HALTING).only(SAFETY),
    Assumption::fixed(
        [
            "fixed-times",
            "The time limits stay the same.",
            "a time limit changed, so silence may no longer mean a crash",
        ],
        FIXED_SETTING,
        &[ANSWER.index(), HEARTBEAT.index(), SILENCE.index()],
    ),
    Assumption::custom(PROMPT, PAPER, |world, step| {
        is_prompt(world, step, one_way_us(world.params()))
    })
    .only(&[HIGHEST_LEADS]),
    Assumption::given(
        [
            "frequent-heartbeats",
            "The coordinator timeout is longer than a heartbeat interval plus T.",
            "heartbeats are too rare for the coordinator timeout",
        ],
        PLAYGROUND_LIMIT,
        |params, _| params.us(SILENCE) > params.us(HEARTBEAT) + params.us(ANSWER),
    )
    .only(&[HIGHEST_LEADS]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    HIGHEST_LEADS,
    "All running nodes follow the highest of them.",
    |params, _| 3 * (params.us(SILENCE) + params.us(HEARTBEAT) + 2 * params.us(ANSWER)),
    |world| {
        let cluster = world.cluster::<TextbookBully>();
        let highest = cluster.up().last().map(|(id, ..)| id);
        cluster.up().all(|(_, _, node)| node.coordinator == highest)
    },
)
.moves_with(&["leader-elected"])
.holding_up_work()
.behind_when(|world| {
    why_no_coordinator(world, |node| {
        let memory = world.cluster::<TextbookBully>().memory(node);
        memory.is_some_and(|memory| memory.coordinator == Some(node))
    })
})
.despite_down(|_, nodes| nodes - 1)];

/// An Election and its OK must fit into T.
fn one_way_us(params: &Params) -> u64 {
    params.us(ANSWER) / 2 - 1
}

pub const FACTS: &[Fact<TextbookBully>] = &[
    Fact::milestone("leader-elected", "Node {node} becomes coordinator.", roles::leader_elected),
    Fact::holds_for(
        2,
        "two-leaders",
        "Nodes {node} and {other} both think they are the coordinator.",
        roles::leads::<TextbookBully>,
    ),
    Fact::detail(
        "election-started",
        "Node {node} starts an election. Node {highest} has the highest rank.",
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
    Fact::detail("gave-way", "Node {node} gets an OK from node {other}.", gave_way),
];

/// In this step an OK ended a node's own election.
fn gave_way(seen: &Observation<'_, TextbookBully>) -> Option<Bindings> {
    let (id, _) = seen.delivered()?;
    let before = seen.acted()?.before.volatile.as_ref()?;
    let has_lost = before.phase == Phase::Asking && seen.memory(id.to)?.phase == Phase::Waiting;
    has_lost.then(|| Bindings::node(id.to).with("other", id.from))
}
