//! Both sides of a TTL, counted over the reads after a stale set: old prices shown, and queries.

use crate::caching::cache_aside::params::TRAFFIC;
use crate::caching::cache_aside::{CacheAside, Message, cache, true_price};
use engine::sim::Transition;
use engine::sim::scene::Gauge;

/// How many reads are counted.
pub const READS: u32 = 20;

#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
pub struct Cost {
    pub reads: u32,
    /// Reads that missed a confirmed change.
    pub stale: u32,
    pub queries: u32,
    is_counting: bool,
}

impl Cost {
    /// Starts over at a stale set, if there are other customers, and counts the queries after it.
    pub fn observe(&mut self, seen: &Transition<'_, CacheAside>) {
        match seen.delivered() {
            Some((_, Message::Set { price, .. })) => {
                let is_stored = cache(seen).is_some_and(|cache| cache.price == Some(*price));
                if is_stored && *price < true_price(seen) && seen.params().count(TRAFFIC) > 0 {
                    *self = Cost { is_counting: true, ..Cost::default() };
                }
            }
            Some((_, Message::Query { .. })) if self.is_counting => self.queries += 1,
            _ => {}
        }
    }

    /// Both counts, and how far the counting has come.
    pub fn gauges(self) -> Vec<Gauge> {
        let gauge = |key, label, count: u32| {
            Gauge::new("reads-counted", key, label).value(f64::from(count))
        };
        vec![
            gauge("stale", "old prices", self.stale),
            gauge("queries", "queries", self.queries),
            gauge("reads", "reads", self.reads).needs(f64::from(READS)),
        ]
    }

    pub fn count_read(&mut self, is_stale: bool) {
        if self.is_counting {
            self.reads += 1;
            self.stale += u32::from(is_stale);
            self.is_counting = self.reads < READS;
        }
    }
}
