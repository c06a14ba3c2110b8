//! What the reader may set.

use engine::sim::{Duration, Number, ParamSpec, Protects, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "period_ms",
        "Period",
        50..=5_000,
        "ms",
        "In each period a node probes one of the others. A probe without an answer has failed when its period ends.",
    )
    .with_step(10)
    .with_default(300),
    ParamSpec::number(
        "patience_ms",
        "Time for a direct answer",
        10..=2_500,
        "ms",
        "After this long without an answer, a node asks others for help.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "helpers",
        "Helpers (k)",
        0..=5,
        "",
        "How many other nodes are asked to ping the one that doesn't answer.",
    )
    .with_default(3),
    ParamSpec::rule(
        "own_period",
        "An answer counts in its own period only",
        Protects::Invariant("answers-fresh"),
        "Without this rule, a late answer to an earlier Ping passes for an answer to the present one, and a dead node looks alive.",
    ),
    ParamSpec::rule(
        "round_robin",
        "Probe everybody in turn",
        Protects::Invariant("probed-in-time"),
        "A node goes through a shuffled list of the others, and shuffles it again at the end. \
         Without this rule it picks one at random each time, and may skip a node for a long time.",
    ),
];

pub const PERIOD: Duration = Duration::named(PARAMS, "period_ms");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const HELPERS: Number = Number::named(PARAMS, "helpers");
pub const OWN_PERIOD: Switch = Switch::named(PARAMS, "own_period");
pub const ROUND_ROBIN: Switch = Switch::named(PARAMS, "round_robin");
