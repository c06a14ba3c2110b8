//! What three-phase commit promises: assumptions and facts.

use super::{ThreePhase, each_decides_alone, message};
use crate::common::sources::FIXED_SETTING;
use crate::distributed_transactions::atomic::{Atomic, State, params, spec};
use crate::joined;
use engine::sim::{Assumption, Fact, Status};

const PAPER: &str = "Skeen 1981: a reliable network that detects crashes";
const SAFETY: &[&str] = &[params::AGREEMENT];

/// All but the disks say the same: a node that stays silent until a timeout has crashed.
pub const ASSUMPTIONS: &[Assumption] = &[
    spec::DISKS,
    spec::TIMERS_FIT,
    Assumption::given(
        ["backup", "A backup takes over from a silent coordinator.", "each bank decides alone"],
        "Skeen 1981, the termination protocol",
        |params, _| !each_decides_alone(params),
    )
    .only(SAFETY),
    // A node may crash halfway through sending to all.
    Assumption::no_loss(PAPER)
        .except(|world, node| world.status(node) == Status::Down)
        .only(SAFETY),
    Assumption::delay_at_most(PAPER, |params, _| params.us(params::PATIENCE) / 2 - 1)
        .worded("A message takes less than half the timeout.", "a message took too long")
        .only(SAFETY),
    Assumption::no_pauses(PAPER).only(SAFETY),
    Assumption::right_timers(PAPER).only(SAFETY),
    Assumption::fixed(
        [
            "fixed-patience",
            "The timeout stays the same.",
            "the timeout changed, so silence may no longer mean a crash",
        ],
        FIXED_SETTING,
        &[params::PATIENCE.index()],
    )
    .only(SAFETY),
];

pub const FACTS: [Fact<Atomic<ThreePhase>>; 15] = joined(&[
    &spec::facts(),
    &[
        Fact::detail(
            "pre-committed",
            "Node {node} knows that all have voted yes on {tx}.",
            |seen| spec::came_to(seen, State::Precommitted),
        ),
        Fact::milestone(
            "backup-took-over",
            "Node {node} gives up on the coordinator, and takes over {tx}. It is {state}.",
            message::backup_took_over,
        ),
        Fact::milestone(
            "stepped-back",
            "Node {node} reverts from pre-committed to uncertain, like backup node {other}.",
            message::stepped_back,
        ),
    ],
]);
