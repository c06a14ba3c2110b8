//! What the reader may set.

use crate::common::fit::{is_among, refuse_if};
use crate::failure_detectors::accrual::Gaps;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Params, Tuning, params};

params! {
    /// How a node decides that another has been silent for too long. Akka uses the logistic formula
    /// for φ, Cassandra the exponential one.
    DETECTOR = detector("Failure detector"):
        choice ["timeout", "Chen et al.", "φ, normal", "φ, logistic", "φ, exponential"];

    /// How often a node tells all others that it is alive.
    pub INTERVAL = interval_ms("Heartbeat every"): 10..=10_000 ms, default 100;

    /// For the “timeout” detector: how long a node may be silent.
    pub TIMEOUT = timeout_ms("Timeout"): 10..=60_000 ms, step 10, default 250;

    /// For the “timeout” detector: how much a mistake adds to the timeout for that node.
    pub STEP = step_ms("Longer timeout after a mistake"): 10..=1_000 ms, step 10, default 50;

    /// For the “Chen et al.” detector: how late a heartbeat may be.
    pub MARGIN = margin_ms("Safety margin (α)"): 10..=2_000 ms, step 10, default 100;

    /// For the φ detectors: a node is suspected once φ is this high.
    pub THRESHOLD = threshold("Threshold (Φ)"): 1..=16, default 8;

    /// For the φ detectors: if the gaps between heartbeats vary less than this, they are assumed to
    /// vary this much.
    pub DEVIATION = deviation_ms("Least standard deviation"): 10..=500 ms, default 20;

    /// Means and deviations are taken over this many heartbeats.
    pub WINDOW = window("Heartbeats remembered"): 10..=1_000, step 10, default 100;

    /// For the “timeout” detector: a node that was suspected by mistake gets more time from then
    /// on. Without this rule the same mistake is made again and again.
    pub GROW = grow("Learn from mistakes"): rule against "mistakes-10";

    /// For the “Chen et al.” detector: a heartbeat proves nothing once the next one is overdue.
    /// Without this rule, a late message can bring a dead node back.
    pub FRESH = fresh("Ignore stale heartbeats"): rule protects "stale-ignored";

    /// For the φ detectors: the gap that led to a suspicion doesn't count. Without this rule, one
    /// long outage makes a node slow to suspect for a long time.
    pub SKIP_OUTAGES = skip_outages("Leave outages out of the statistics"):
        rule against "slow-to-notice";
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "interval_ms", "timeout_ms"])
    .with_live(&[
        "detector",
        "interval_ms",
        "timeout_ms",
        "step_ms",
        "margin_ms",
        "threshold",
        "deviation_ms",
    ])
    .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let detector = detector(&settings.params);
    refuse_if(
        is_among(changed, &[TIMEOUT.index(), STEP.index()])
            && !matches!(detector, Detector::Timeout),
        "This detector has no fixed timeout. Choose the “timeout” detector first.",
    )?;
    refuse_if(
        changed == Changed::Param(MARGIN.index()) && !matches!(detector, Detector::Chen),
        "This detector has no safety margin. Choose “Chen et al.” first.",
    )?;
    refuse_if(
        is_among(changed, &[THRESHOLD.index(), DEVIATION.index()])
            && !matches!(detector, Detector::Phi(_)),
        "This detector computes no φ. Choose a φ detector first.",
    )
}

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
