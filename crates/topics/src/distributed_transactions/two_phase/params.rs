//! The settings of two-phase commit.

use crate::distributed_transactions::atomic::params;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    ..params::PARAMS;

    /// A bank that has voted yes keeps the account locked until it knows the outcome. Without this
    /// rule it aborts when it loses patience.
    pub WAIT_FOR_OUTCOME = wait_for_outcome("After a yes, wait for the outcome"):
        rule protects params::AGREEMENT;

    /// The coordinator presumes a transfer aborted if it has no record of it. Without this rule it
    /// forgets commits at once, and then denies them.
    pub REMEMBER = remember("Remember a commit until all have acknowledged it"):
        rule protects params::AGREEMENT;

    /// A bank that waits for the outcome asks the other banks too, not only the coordinator.
    pub ASK_BANKS = ask_banks("Banks ask each other"): toggle, default on;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "refuses", "patience_ms"])
    .counting("participant", "participants", 1)
    .with_live(&["patience_ms", "ask_banks"])
    .with_fit(params::fit);
