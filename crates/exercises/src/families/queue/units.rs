//! Times and rates in words: in the exercise's units, and in those that the reader wrote.

use super::{TIMED, figure};
use crate::keyed::{Measure, Sheet};

const MINUTE_US: u64 = 60_000_000;

/// Each span in microseconds, with its name behind a time and behind “per”.
const SPANS: [(u64, &str, &str); 6] = [
    (1, "µs", "µs"),
    (1_000, "ms", "ms"),
    (1_000_000, "s", "second"),
    (MINUTE_US, "min", "minute"),
    (60 * MINUTE_US, "h", "hour"),
    (1_440 * MINUTE_US, "days", "day"),
];

/// The reader's units, where they differ from the exercise's.
#[derive(Clone, Copy)]
pub struct Units {
    time_us: Option<u64>,
    rate_us: Option<u64>,
}

impl Units {
    /// A problem that has only rates per hour gets its times in hours, and the other way around.
    pub fn of(sheet: &Sheet<'_>) -> Self {
        let time_us = TIMED.own_span_us(sheet, Measure::Time);
        let rate_us = TIMED.own_span_us(sheet, Measure::Rate);
        let long_us = time_us.or(rate_us).filter(|span_us| *span_us >= MINUTE_US);
        Units { time_us: time_us.or(long_us), rate_us: rate_us.or(long_us) }
    }

    /// “90000 ms (1.5 min)”
    pub fn time(self, ms: f64) -> String {
        let mut words = format!("{} ms", figure(ms));
        if let Some((span_us, name, _)) = SPANS.iter().find(|span| Some(span.0) == self.time_us) {
            words += &format!(" ({} {name})", figure(1e3 * ms / *span_us as f64));
        }
        words
    }

    /// “0.25 per second (15 per minute)”
    pub fn rate(self, per_second: f64) -> String {
        let mut words = format!("{} per second", figure(per_second));
        if let Some((span_us, _, name)) = SPANS.iter().find(|span| Some(span.0) == self.rate_us) {
            words += &format!(" ({} per {name})", figure(per_second * *span_us as f64 / 1e6));
        }
        words
    }
}
