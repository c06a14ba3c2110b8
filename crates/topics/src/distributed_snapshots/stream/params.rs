//! What the reader may set.

use engine::sim::{Params, Tuning, params};

/// The invariant that all rules protect.
pub const EXACTLY_ONCE: &str = "exactly-once";

params! {
    /// Aligned: the counter waits for both barriers before it records its state. Unaligned:
    /// barriers overtake queued records. It records at the first, and stores what is still in flight.
    BARRIERS = barriers("Barriers"): choice ["aligned", "unaligned"];

    /// How often each source sends a record.
    pub EVERY = every_ms("Time between records"): 10..=2_000 ms, default 100;

    /// How often the coordinator asks for a checkpoint. It skips one while the last is still under
    /// way.
    pub CHECKPOINT = checkpoint_ms("Checkpoint interval"):
        100..=60_000 ms, default 1_000;

    /// With aligned barriers. Without this rule, records behind the first barrier get into the
    /// checkpoint, and are counted again after a crash.
    pub ALIGN = align("Hold back records behind a barrier"): rule protects EXACTLY_ONCE;

    /// With unaligned barriers. Without this rule, records sent before their barrier and not yet counted
    /// are in no part of the checkpoint, and a crash loses them.
    pub STORE_UNDER_WAY = store_under_way("Store records in flight"): rule protects EXACTLY_ONCE;

    /// Without this rule each node goes back to the latest part it stored, and the parts may be
    /// from different checkpoints.
    pub COMPLETE_ONLY = complete_only("Return to a complete checkpoint"):
        rule protects EXACTLY_ONCE;
}

pub(super) const TUNING: Tuning = Tuning::new(&["every_ms", "checkpoint_ms", "barriers"])
    .with_live(&["every_ms", "checkpoint_ms"]);

/// Whether the counter records its state at the last barrier, and not at the first.
pub fn is_aligned(params: &Params) -> bool {
    params.choice(BARRIERS) == 0
}
