//! The settings of the ring.

use crate::common::fit::refuse_if;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Tuning, params};

/// 12! − 1: a number for each arrangement of the largest ring.
const PERMUTATION_MAX: i64 = 479_001_599;

params! {
    /// The order of the processes' numbers, in the direction that messages travel. The order
    /// decides how many messages an election takes.
    pub ARRANGEMENT = arrangement("Numbers along the ring"):
        choice ["rising (best case)", "falling (worst case)", "shuffled"], default "shuffled";

    /// Which of the n! arrangements to use, if the numbers are shuffled.
    pub PERMUTATION = permutation("Shuffle"): 0..=PERMUTATION_MAX, default 1_979;

    /// The processes that start an election on their own. You can tell any of them to start at any
    /// time.
    pub INITIATORS = initiators("Who starts"): choice ["all at once", "node 0", "nobody"];

    /// How long an initiator waits after booting before it starts an election.
    pub BEGIN = begin_ms("Start after"): 0..=5_000 ms, step 50, default 200;

    /// A candidate's number stops at the first process with a larger one. Without this rule every
    /// number comes home, and every candidate thinks it is the leader.
    pub SWALLOW = swallow("Swallow smaller numbers"): rule protects "largest-elected";

    /// Not in the paper, whose ring never breaks: a message that gets no acknowledgement is sent to
    /// the node after next. A slow or unreachable node is skipped like a dead one, so a partition
    /// elects two leaders. The number of a candidate that crashed may circle forever.
    pub SKIP_DEAD = skip_dead("Skip dead successors"): toggle;

    /// How long to wait for an acknowledgement, if dead successors are skipped.
    pub ACK_LIMIT = ack_limit_ms("Patience with a successor"): 20..=1_000 ms, step 10, default 100;
}

/// The place of this option of [`ARRANGEMENT`].
const SHUFFLED: usize = 2;

pub const TUNING: Tuning = Tuning::new(&[SIZE, "arrangement", "initiators"]).with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let params = &settings.params;
    refuse_if(
        changed == Changed::Param(PERMUTATION.index()) && params.choice(ARRANGEMENT) != SHUFFLED,
        "The numbers are in order. Choose “shuffled” first.",
    )?;
    refuse_if(
        changed == Changed::Param(ACK_LIMIT.index()) && !params.on(SKIP_DEAD),
        "Nobody waits for a successor. Turn on “Skip dead successors” first.",
    )
}
