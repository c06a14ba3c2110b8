//! The settings of three-phase commit.

use crate::distributed_transactions::atomic::params;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    ..params::PARAMS;

    /// A backup is Skeen's termination protocol. The other way is what many descriptions say: after
    /// a yes, abort; after a pre-commit, commit.
    pub TERMINATION = termination("If the coordinator is silent"):
        choice ["a backup takes over", "each bank decides by its own timer"];

    /// Only when all are uncertain, or all pre-committed, does a backup decide. Without this rule
    /// the next backup may decide otherwise.
    pub ALIGN = align("A backup first brings all to its own state"):
        rule protects params::AGREEMENT;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "refuses", "patience_ms"])
    .counting("participant", "participants", 1)
    .with_fit(params::fit);
