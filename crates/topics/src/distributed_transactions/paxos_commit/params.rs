//! The settings of Paxos Commit.

use crate::common::fit::keep_majority_correct;
use crate::distributed_transactions::atomic::params;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Tuning, params};

params! {
    ..params::PARAMS;

    /// There are 2F + 1 acceptors, each on a node of its own. With 0 this is two-phase commit.
    pub FAILURES = failures("Failures to survive (F)"): 0..=2, default 1;

    /// A vote counts once a majority has accepted it. Without this rule one acceptor is enough.
    pub MAJORITY = majority("Wait for a majority of the acceptors"):
        rule protects params::AGREEMENT;

    /// A vote that was accepted may have been counted already. Without this rule a new leader
    /// treats it as missing, and aborts.
    pub ADOPT = adopt("A new leader adopts accepted votes"): rule protects params::AGREEMENT;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "failures", "refuses", "patience_ms"])
    .counting("participant", "participants", 1)
    .with_live(&["patience_ms"])
    .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_majority_correct(settings, changed, FAILURES.index());
    params::fit(settings, changed)
}
