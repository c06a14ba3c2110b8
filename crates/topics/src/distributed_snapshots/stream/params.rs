//! What the reader may set.

use engine::sim::{Params, params};

/// The invariant that all rules protect.
pub const EXACTLY_ONCE: &str = "exactly-once";

params! {
    /// Aligned: the counter waits for both barriers before it records its state. Unaligned:
    /// barriers overtake queued records. It records at the first, and stores what is still in flight.
    BARRIERS = barriers("Barriers"): choice ["aligned", "unaligned"];

    /// How often each source sends a record.
    pub EVERY = every_ms("Time between records"): 10..=2_000 ms, step 10, default 100;

    /// How often the coordinator asks for a checkpoint. It skips one while the last is still under
    /// way.
    pub CHECKPOINT = checkpoint_ms("Time between checkpoints"):
        100..=20_000 ms, step 100, default 1_000;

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

/// Whether the counter records its state at the last barrier, and not at the first.
pub fn is_aligned(params: &Params) -> bool {
    params.choice(BARRIERS) == 0
}
