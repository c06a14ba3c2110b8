//! What a node knows of another: when it was heard, and how that went so far. Knows no rule.

use super::Heartbeat;
use engine::check::statistics::Histogram;
use std::collections::VecDeque;

/// The last measurements of something, in microseconds.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Window(VecDeque<i64>);

impl Window {
    /// Adds one. The oldest goes when there are more than `most`.
    pub fn push(&mut self, us: i64, most: u32) {
        self.0.push_back(us);
        while self.0.len() > most as usize {
            self.0.pop_front();
        }
    }
    /// Their mean; 0 of nothing.
    pub fn mean_us(&self) -> f64 {
        self.0.iter().sum::<i64>() as f64 / self.0.len().max(1) as f64
    }
    /// The longest of them; 0 of nothing.
    pub fn longest_us(&self) -> i64 {
        self.0.iter().copied().max().unwrap_or(0)
    }
    /// Their standard deviation.
    pub fn deviation_us(&self) -> f64 {
        let mean_us = self.mean_us();
        let squares = self.0.iter().map(|us| (*us as f64 - mean_us) * (*us as f64 - mean_us));
        libm::sqrt(squares.sum::<f64>() / self.0.len().max(1) as f64)
    }
}

/// An arrival, with what was expected from then on: what φ has to be worked out later.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Heard {
    /// When, by the clock of the node that listens.
    pub at_us: i64,
    /// The same moment by its monotonic clock, which measures the gaps.
    pub monotonic_us: i64,
    /// When the next heartbeat was expected.
    pub due_us: i64,
    /// Mean of the gaps.
    pub mean_us: u32,
    /// Standard deviation of the gaps.
    pub deviation_us: u32,
}

/// Arrivals that are kept for the picture.
const HEARD_MAX: usize = 20;

/// What a node knows of another. Silences and suspicions are timed by its monotonic clock.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Watch {
    /// Since when it listens.
    pub since_us: i64,
    /// The latest heartbeat.
    pub latest: Option<Heartbeat>,
    /// The last arrivals.
    pub heard: VecDeque<Heard>,
    /// Times between arrivals.
    pub gaps: Window,
    /// Times from sending to arrival, by two clocks: their difference is part of it.
    pub delays: Window,
    /// How long the other may be silent from its last heartbeat on.
    pub allowed_us: u64,
    /// Whether the next heartbeat was overdue when the last one arrived.
    pub is_stale: bool,
    /// Since when the other is suspected, if it is.
    pub suspected_us: Option<i64>,
    /// How often it was suspected and turned out to have been alive.
    pub mistakes: u32,
    /// How long that lasted altogether.
    pub wrong_us: u64,
    /// Heartbeats in a row without a suspicion.
    pub in_a_row: u32,
    /// All gaps of the run, in milliseconds.
    pub all_gaps: Histogram,
}

impl Watch {
    /// Nothing has been heard yet. Akka begins in the same way, with two gaps that are a quarter off what
    /// it expects.
    pub fn new(now_us: i64, interval_us: u64) -> Self {
        let mut watch = Watch { since_us: now_us, ..Watch::default() };
        let interval_us = i64::try_from(interval_us).unwrap_or(i64::MAX / 8);
        for gap_us in [interval_us * 3 / 4, interval_us * 5 / 4] {
            watch.gaps.push(gap_us, 2);
        }
        watch
    }
    /// How long the other has been silent.
    pub fn silence_us(&self, now_us: i64) -> u64 {
        let last_us = self.heard.back().map_or(self.since_us, |heard| heard.monotonic_us);
        u64::try_from(now_us - last_us).unwrap_or(0)
    }
    /// Notes an arrival for the picture.
    pub fn note(&mut self, heard: Heard) {
        if self.heard.len() == HEARD_MAX {
            self.heard.pop_front();
        }
        self.heard.push_back(heard);
    }
}
