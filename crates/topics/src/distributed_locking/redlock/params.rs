//! The settings of Redlock.

use super::CLIENTS;
use crate::distributed_locking::job;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    ..job::PARAMS;

    /// A master that has not answered for this long counts as down. Keep it small compared to the
    /// time to live.
    pub ANSWERS = answers_ms("Master timeout"): 50..=3_000 ms, step 10, default 200;

    /// How much of the time to live a client gives up because clocks may not run equally fast. The
    /// specification's code uses 1%, plus 2 ms.
    pub DRIFT_PERCENT = drift_percent("Allowance for drift"): 0..=20 "%", default 1;

    /// A master still has its key after a crash, as with appendfsync always.
    pub PERSISTED = persisted("Masters write to disk first"): toggle;

    /// More than half of the masters must have set the key. Without this rule one master is enough.
    pub MAJORITY = majority("A majority of the masters"): rule protects "no-lost-update";

    /// A key's time to live starts when a master sets the key. Without this rule a client counts
    /// from when it has all answers, so it thinks it has the lock for too long.
    pub SUBTRACT_ELAPSED = subtract_elapsed("Subtract what the locking took"):
        rule protects "no-lost-update";

    /// Without this rule a client trusts that no master's clock runs faster than its own.
    pub SUBTRACT_DRIFT = subtract_drift("Subtract the allowance for drift"):
        rule protects "no-lost-update";

    /// A master compares before it deletes the key. Without this rule a late client deletes someone
    /// else's key.
    pub OWNER_CHECK = owner_check("Only the key's own value unlocks it"):
        rule protects "no-lost-update";

    /// A master that lost its key in a crash answers nobody for a time to live. Without this rule
    /// it can be part of two majorities.
    pub DELAYED_RESTART = delayed_restart("Stay silent after a crash"): rule protects "no-lost-update";
}

pub const TUNING: Tuning =
    Tuning::new(&[SIZE, "ttl_ms", "work_min_ms", "work_max_ms", "drift_percent"])
        .counting("master", "masters", CLIENTS + 1)
        .with_live(&["work_min_ms", "work_max_ms", "repeat"])
        .with_range("Time to work", job::WORK_MIN, job::WORK_MAX)
        .with_fit(job::fit);
