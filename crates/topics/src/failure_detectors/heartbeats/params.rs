//! What the reader may set.

use crate::failure_detectors::accrual::Gaps;
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "detector",
        "Failure detector",
        &["timeout", "Chen et al.", "φ, normal", "φ, logistic", "φ, exponential"],
        "How a node decides that another has been silent for too long. Akka uses the logistic formula for φ, Cassandra the exponential one.",
    ),
    ParamSpec::number(
        "interval_ms",
        "Heartbeat every",
        10..=2_000,
        "ms",
        "How often a node tells all others that it is alive.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "timeout_ms",
        "Timeout",
        10..=5_000,
        "ms",
        "For the “timeout” detector: how long a node may be silent.",
    )
    .with_step(10)
    .with_default(250),
    ParamSpec::number(
        "step_ms",
        "More patience after a mistake",
        10..=1_000,
        "ms",
        "For the “timeout” detector: how much a mistake adds to the timeout for that node.",
    )
    .with_step(10)
    .with_default(50),
    ParamSpec::number(
        "margin_ms",
        "Safety margin (α)",
        10..=2_000,
        "ms",
        "For the “Chen et al.” detector: how late a heartbeat may be.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "threshold",
        "Threshold (Φ)",
        1..=16,
        "",
        "For the φ detectors: a node is suspected once φ is this high.",
    )
    .with_default(8),
    ParamSpec::number(
        "deviation_ms",
        "Least standard deviation",
        10..=500,
        "ms",
        "For the φ detectors: if the gaps between heartbeats vary less than this, they are assumed to vary this much.",
    )
    .with_step(10)
    .with_default(20),
    ParamSpec::number(
        "window",
        "Heartbeats remembered",
        10..=1_000,
        "",
        "Means and deviations are taken over this many heartbeats.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::rule(
        "grow",
        "Learn from mistakes",
        Protects::Against("mistakes-10"),
        "For the “timeout” detector: a node that was suspected by mistake gets more time from \
         then on. Without this rule the same mistake is made again and again.",
    ),
    ParamSpec::rule(
        "fresh",
        "Ignore stale heartbeats",
        Protects::Invariant("stale-ignored"),
        "For the “Chen et al.” detector: a heartbeat proves nothing once the next one is overdue. \
         Without this rule, a late message can bring a dead node back.",
    ),
    ParamSpec::rule(
        "skip_outages",
        "Leave outages out of the statistics",
        Protects::Against("slow-to-notice"),
        "For the φ detectors: the gap that led to a suspicion doesn't count. Without this rule, \
         one long outage makes a node patient for a long time.",
    ),
];

const DETECTOR: Choices = Choices::named(PARAMS, "detector");
pub const INTERVAL: Duration = Duration::named(PARAMS, "interval_ms");
pub const TIMEOUT: Duration = Duration::named(PARAMS, "timeout_ms");
pub const STEP: Duration = Duration::named(PARAMS, "step_ms");
pub const MARGIN: Duration = Duration::named(PARAMS, "margin_ms");
pub const THRESHOLD: Number = Number::named(PARAMS, "threshold");
pub const DEVIATION: Duration = Duration::named(PARAMS, "deviation_ms");
pub const WINDOW: Number = Number::named(PARAMS, "window");
pub const GROW: Switch = Switch::named(PARAMS, "grow");
pub const FRESH: Switch = Switch::named(PARAMS, "fresh");
pub const SKIP_OUTAGES: Switch = Switch::named(PARAMS, "skip_outages");

/// How a node decides that another has been silent for too long.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Detector {
    /// After a fixed time, or one that grows with each mistake.
    Timeout,
    /// When the next heartbeat is overdue by more than a margin.
    Chen,
    /// When φ reaches a threshold.
    Phi(Gaps),
}

/// What the reader has chosen.
pub fn detector(params: &Params) -> Detector {
    match params.choice(DETECTOR) {
        0 => Detector::Timeout,
        1 => Detector::Chen,
        2 => Detector::Phi(Gaps::Normal),
        3 => Detector::Phi(Gaps::Logistic),
        _ => Detector::Phi(Gaps::Exponential),
    }
}
