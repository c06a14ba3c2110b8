//! The level of suspicion φ (Hayashibara, Défago, Yared & Katayama, "The φ Accrual Failure
//! Detector", SRDS 2004), and the ways in which real systems work it out. Knows no node.
//!
//! φ = −log10 of the chance that a heartbeat is still to come after this much silence. The three
//! formulas differ in how they take the gaps between heartbeats to be distributed, so the same φ
//! means something else in each.

/// How the gaps between heartbeats are taken to be distributed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Gaps {
    /// Normally, as in the paper.
    Normal,
    /// Normally too, by a logistic approximation that is far off in the tail: Akka and Pekko.
    Logistic,
    /// Exponentially: Cassandra (CASSANDRA-2597). Their spread plays no role.
    Exponential,
}

/// φ after this much silence, with the mean and the standard deviation of the gaps so far. All three
/// are in the same unit, whichever that is. Infinite once the chance is too small for a float.
pub fn phi(gaps: Gaps, silence: f64, mean: f64, deviation: f64) -> f64 {
    match gaps {
        Gaps::Exponential => silence / mean * std::f64::consts::LOG10_E,
        Gaps::Normal | Gaps::Logistic => standard(gaps, (silence - mean) / deviation),
    }
}

/// φ at this many standard deviations beyond the mean.
fn standard(gaps: Gaps, deviations: f64) -> f64 {
    if gaps == Gaps::Logistic {
        // 1 / (1 + e^…) is the chance that Akka's `PhiAccrualFailureDetector` works out.
        let exponent = deviations * (1.5976 + 0.070566 * deviations * deviations);
        return libm::log10(1.0 + libm::exp(exponent));
    }
    -libm::log10(0.5 * libm::erfc(deviations * std::f64::consts::FRAC_1_SQRT_2))
}

/// Halvings of the range in which a number of deviations is sought: enough for all digits of it.
const HALVINGS: u32 = 50;
/// Beyond this many deviations φ is over 300 whatever the formula.
const DEVIATIONS_MAX: f64 = 40.0;

/// The silence after which φ reaches a threshold; the inverse of [`phi`], in the unit of the mean.
pub fn silence(gaps: Gaps, threshold: f64, mean: f64, deviation: f64) -> f64 {
    if gaps == Gaps::Exponential {
        return threshold * std::f64::consts::LN_10 * mean;
    }
    let (mut low, mut high) = (-DEVIATIONS_MAX, DEVIATIONS_MAX);
    for _ in 0..HALVINGS {
        let middle = f64::midpoint(low, high);
        if standard(gaps, middle) < threshold {
            low = middle;
        } else {
            high = middle;
        }
    }
    mean + high * deviation
}
