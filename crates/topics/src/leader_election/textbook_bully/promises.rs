//! What the textbooks' Bully assumes, and the progress that it promises.

use super::{ANSWER, HEARTBEAT, ONE_COORDINATOR, SILENCE, TextbookBully};
use crate::common::reach::why_no_coordinator;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::timing::{PROMPT, is_prompt};
use engine::sim::{Assumption, Liveness, Params};

const PAPER: &str = "Garcia-Molina 1982, assumptions 8 and 9: silence means a crash";
const NO_HALTING: &str = "Garcia-Molina 1982, without the step that halts the old coordinator";
const SAFETY: &[&str] = &[ONE_COORDINATOR];
const HIGHEST_LEADS: &str = "highest-leads";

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
