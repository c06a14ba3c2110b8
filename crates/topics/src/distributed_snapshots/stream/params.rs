//! What the reader may set.

use engine::sim::{Choices, Duration, ParamSpec, Params, Protects, Switch};

/// The invariant that all rules protect.
pub const EXACTLY_ONCE: &str = "exactly-once";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "barriers",
        "Barriers",
        &["aligned", "unaligned"],
        "Aligned: the counter waits for both barriers before it records its state. Unaligned: it records at the first, and stores what is still in flight.",
    ),
    ParamSpec::number(
        "every_ms",
        "Time between records",
        10..=2_000,
        "ms",
        "How often each source sends a record.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "checkpoint_ms",
        "Time between checkpoints",
        100..=20_000,
        "ms",
        "How often the coordinator asks for a checkpoint. It skips one while the last is still under way.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::rule(
        "align",
        "Hold back records behind a barrier",
        Protects::Invariant(EXACTLY_ONCE),
        "With aligned barriers. Without this rule, records behind the first barrier get into the checkpoint, and are counted again after a crash.",
    ),
    ParamSpec::rule(
        "store_under_way",
        "Store records in flight",
        Protects::Invariant(EXACTLY_ONCE),
        "With unaligned barriers. Without this rule, records ahead of the second barrier are in no part of the checkpoint, and a crash loses them.",
    ),
    ParamSpec::rule(
        "complete_only",
        "Return to a complete checkpoint",
        Protects::Invariant(EXACTLY_ONCE),
        "Without this rule each node goes back to the latest part it stored, and the parts may be from different checkpoints.",
    ),
];

const BARRIERS: Choices = Choices::named(PARAMS, "barriers");
pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
pub const CHECKPOINT: Duration = Duration::named(PARAMS, "checkpoint_ms");
pub const ALIGN: Switch = Switch::named(PARAMS, "align");
pub const STORE_UNDER_WAY: Switch = Switch::named(PARAMS, "store_under_way");
pub const COMPLETE_ONLY: Switch = Switch::named(PARAMS, "complete_only");

/// Whether the counter records its state at the last barrier, and not at the first.
pub fn is_aligned(params: &Params) -> bool {
    params.choice(BARRIERS) == 0
}
