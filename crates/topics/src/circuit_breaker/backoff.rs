//! How long a caller waits before it tries again. Source: Brooker, "Exponential Backoff and Jitter",
//! AWS Architecture Blog, 2015. Knows no run.

/// A way to choose the pause before a retry.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Backoff {
    /// No pause.
    None,
    /// Twice as long each time.
    Exponential,
    /// Anything up to the exponential pause.
    FullJitter,
    /// Half of the exponential pause, and anything up to the other half.
    EqualJitter,
    /// Between the first pause and three times the last one.
    Decorrelated,
}

/// In the order of the param's values. Append only.
pub const BACKOFFS: [Backoff; 5] = [
    Backoff::None,
    Backoff::Exponential,
    Backoff::FullJitter,
    Backoff::EqualJitter,
    Backoff::Decorrelated,
];

/// The longest pause, as a multiple of the first.
const LONGEST: u64 = 100;

/// The pause before retry number `retry`, from 0, in microseconds. `first_us` is the base of the
/// formulas, `last_us` the pause before (0 if there was none), and `draw` spreads evenly over all
/// numbers.
pub fn pause_us(backoff: Backoff, first_us: u64, retry: u32, last_us: u64, draw: u32) -> u64 {
    let longest_us = first_us * LONGEST;
    let exponential_us = (first_us << retry.min(16)).min(longest_us);
    let between = |low_us: u64, high_us: u64| {
        low_us + ((high_us.saturating_sub(low_us) * u64::from(draw)) >> 32)
    };
    match backoff {
        Backoff::None => 0,
        Backoff::Exponential => exponential_us,
        Backoff::FullJitter => between(0, exponential_us),
        Backoff::EqualJitter => between(exponential_us / 2, exponential_us),
        Backoff::Decorrelated => between(first_us, last_us.max(first_us) * 3).min(longest_us),
    }
}
