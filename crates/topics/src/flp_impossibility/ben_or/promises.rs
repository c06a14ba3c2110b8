//! What Ben-Or's protocol assumes, and when it promises a decision.

use super::free_play::is_blocked;
use super::rules::tolerated;
use super::{BenOr, TOLERATED};
use crate::common::timing::{down, latency_us};
use crate::flp_impossibility::consensus::{self, TERMINATION};
use crate::joined;
use engine::sim::{Assumption, Liveness};

const PAPER: &str = "Ben-Or 1983, the model of protocol A";
/// The coin promises no time. This is enough for 100 rounds with messages of up to [`SLOW_US`], and the
/// coins of the worst cluster here agree in one round of eight.
const WITHIN_US: u64 = 20_000_000;
const SLOW_US: u64 = 100_000;

pub const ASSUMPTIONS: [Assumption; 3] = joined(&[
    &consensus::model(PAPER),
    &[Assumption::fixed(
        [
            "fixed-t",
            "The number t stays the same.",
            "the number t changed, so nodes may count votes differently",
        ],
        PAPER,
        &[TOLERATED.index()],
    )
    .only(&["agreement", TERMINATION])],
]);

pub const PROGRESS: Liveness = consensus::termination::<BenOr>(|_, _| WITHIN_US)
    .despite_down(tolerated)
    .behind_when(|world| is_blocked(&world.cluster()).then_some("a node lacks the votes to go on"))
    .stuck_when(|world| {
        if down(world, world.nodes()) > tolerated(world.params(), world.nodes()) {
            return Some("more than t nodes are down");
        }
        (latency_us(world, 0) > SLOW_US)
            .then_some("messages are slow, and the coins need more rounds")
    });
