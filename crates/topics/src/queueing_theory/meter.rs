//! What the dispatcher measures: waits, services, how many are inside. Knows no theory.

use crate::common::samples::Samples;
use engine::check::statistics::Batches;

/// Samples of the queue's length that are kept.
const SAMPLES_MAX: usize = 240;
/// Distance of the first samples, in milliseconds.
const SAMPLES_APART_MS: u32 = 20;

/// A measurement under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Meter {
    /// The settings that it is valid for.
    pub settings: [Vec<i64>; 2],
    /// When it began.
    pub since_us: i64,
    /// Customers who arrived.
    pub arrived: u64,
    /// Customers who were turned away.
    pub refused: u64,
    /// Customers who got an error.
    pub failed: u64,
    /// Customers who were served.
    pub served: u64,
    /// Waits before service, in microseconds.
    pub waits: Batches,
    /// Waits and services together, in microseconds.
    pub(super) responses: Batches,
    /// Whether customers were turned away because the playground holds no more.
    pub(super) has_overflowed: bool,
    /// Time that served and failed customers spent inside, messages included, in microseconds.
    pub inside_us: u64,
    /// Time in service, in microseconds.
    pub busy_us: u64,
    /// Customers inside now.
    pub inside: u32,
    /// ∫ inside dt, in microseconds, up to `changed_us`.
    pub area_us: u64,
    changed_us: i64,
    /// For each server, how long it has had customers without a word, in microseconds.
    pub(super) silent_us: Vec<u64>,
    /// How many customers were inside.
    pub samples: Samples<u32, SAMPLES_MAX>,
}

/// A customer who is done.
#[derive(Clone, Copy, Debug)]
pub struct Visit {
    /// When it came, by the dispatcher's clock.
    pub came_us: i64,
    /// Before service.
    pub waited_us: u64,
    /// In service.
    pub served_us: u64,
}

impl Meter {
    /// A measurement that begins now.
    pub fn begin(settings: [&[i64]; 2], inside: u32, now_us: i64) -> Self {
        Meter {
            settings: settings.map(<[i64]>::to_vec),
            since_us: now_us,
            changed_us: now_us,
            inside,
            samples: Samples::every(SAMPLES_APART_MS),
            ..Meter::default()
        }
    }

    /// A customer arrives.
    pub fn came(&mut self, now_us: i64) {
        self.arrived += 1;
        self.change(now_us, 1);
    }

    /// Customers leave without service.
    pub fn gone(&mut self, count: u32, now_us: i64) {
        self.change(now_us, -i64::from(count));
    }

    /// A customer is done. Those who came before the measurement began do not count.
    pub fn done(&mut self, visit: Visit, now_us: i64) {
        self.change(now_us, -1);
        if visit.came_us < self.since_us {
            return;
        }
        self.served += 1;
        self.waits.record(visit.waited_us);
        self.responses.record(visit.waited_us + visit.served_us);
        self.busy_us += visit.served_us;
        self.inside_us += u64::try_from(now_us - visit.came_us).unwrap_or(0);
    }

    /// A customer got an error.
    pub fn fail(&mut self, came_us: i64, now_us: i64) {
        self.change(now_us, -1);
        self.failed += 1;
        self.inside_us += u64::try_from(now_us - came_us).unwrap_or(0);
    }

    fn change(&mut self, now_us: i64, by: i64) {
        let elapsed_us = u64::try_from(now_us - self.changed_us).unwrap_or(0);
        self.area_us += elapsed_us * u64::from(self.inside);
        self.changed_us = now_us;
        self.inside = u32::try_from(i64::from(self.inside) + by).unwrap_or(0);
        if self.samples.is_due(now_us) {
            self.samples.take(now_us, self.inside);
        }
    }

    /// The share of the arrivals who were turned away, to the nearest percent.
    pub fn refused_percent(&self) -> u64 {
        (100 * self.refused + self.arrived / 2) / self.arrived.max(1)
    }
    /// How long it has gone on, in seconds, up to the last change.
    pub fn elapsed_s(&self) -> f64 {
        (self.changed_us - self.since_us).max(1) as f64 / 1e6
    }
    /// L, customers inside on average.
    pub fn inside_mean(&self) -> f64 {
        self.area_us as f64 / 1e6 / self.elapsed_s()
    }
    /// Mean time inside, messages included, in seconds; `None` if nobody has been served.
    pub fn inside_s(&self) -> Option<f64> {
        (self.served > 0).then(|| self.inside_us as f64 / 1e6 / (self.served + self.failed) as f64)
    }
}
