//! How good a failure detector is, by the formulas of the papers. Knows no node.

/// How often a detector is wrong and for how long (Chen, Toueg & Aguilera, "On the Quality of Service
/// of Failure Detectors", IEEE Transactions on Computers 51(5), 2002). In the unit of its arguments.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Quality {
    /// From one mistake to the next on average, E(T_MR). Infinite if there is none.
    pub between: f64,
    /// Until a mistake is corrected on average, E(T_M).
    pub lasts: f64,
}

/// Pieces into which the time between two heartbeats is cut to add up the chance of being wrong.
const PIECES: u32 = 2_000;

/// The quality of a detector that trusts a node from the i-th freshness point to the next only if it
/// has heartbeat i or a later one by then.
///
/// Heartbeats are sent `interval` apart, and the freshness point of each is `shift` after its
/// sending. `loss` is the share of messages lost, and `later(x)` the chance that a message which
/// arrives takes longer than x, which may be negative. A crash is noticed within `interval + shift`.
pub fn freshness(interval: f64, shift: f64, loss: f64, later: impl Fn(f64) -> f64) -> Quality {
    let arrives = 1.0 - loss;
    let last = libm::ceil(shift / interval) as u32;
    // The chance that at x after a freshness point none of the heartbeats that count is there.
    let none = |x: f64| -> f64 {
        let missing = |j: u32| loss + arrives * later(shift + x - f64::from(j) * interval);
        (0..=last).map(missing).product()
    };
    // A mistake begins at a freshness point if the heartbeat before it was there in time.
    let begins = arrives * (1.0 - later(shift + interval)) * none(0.0);
    let piece = interval / f64::from(PIECES);
    let wrong: f64 = (0..PIECES).map(|at| none((f64::from(at) + 0.5) * piece) * piece).sum();
    Quality { between: interval / begins, lasts: wrong / begins }
}

/// The chance that a probe of a healthy member fails, if a message arrives with this chance and so
/// many members help: neither the two messages of the direct way nor the four of any other all
/// arrive (Das, Gupta & Motivala, "SWIM", DSN 2002, section 3.1).
pub fn false_alarm(arrives: f64, helpers: u32) -> f64 {
    let (direct, indirect) = (libm::pow(arrives, 2.0), libm::pow(arrives, 4.0));
    (1.0 - direct) * libm::pow(1.0 - indirect, f64::from(helpers))
}

/// Periods from a crash until some member probes the crashed one, on average, if each picks one of
/// the others at random in every period (the same, section 3.1). It comes to e / (e − 1) in a large
/// group.
pub fn first_probe(members: u32) -> f64 {
    let others = f64::from(members.saturating_sub(1).max(1));
    1.0 / (1.0 - libm::pow(1.0 - 1.0 / others, others))
}
