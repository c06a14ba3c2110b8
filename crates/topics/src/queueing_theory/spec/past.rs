//! How long the queues were in the course of the run.

use crate::common::outages::Outages;
use crate::common::samples::Samples;
use crate::queueing_theory::Queueing;
use engine::sim::Transition;

const SAMPLES_MAX: usize = 240;
const SAMPLES_APART_MS: u32 = 100;

/// What the lines were in the course of the run. Unlike the dispatcher's measurement, it never starts over.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Past {
    /// How many waited in all lines together, and how many had been lost by then.
    pub samples: Samples<(u32, u32), SAMPLES_MAX>,
    pub lost: u32,
    /// The most that have waited in one line.
    pub longest: usize,
    pub outages: Outages,
}

impl Default for Past {
    fn default() -> Self {
        let samples = Samples::every(SAMPLES_APART_MS);
        Past { samples, lost: 0, longest: 0, outages: Outages::default() }
    }
}

impl Past {
    /// Takes in a step that lost so many customers, and left lines of these lengths.
    pub fn observe(
        &mut self,
        seen: &Transition<'_, Queueing>,
        lost: u64,
        lengths: impl Iterator<Item = usize> + Clone,
    ) {
        self.outages.observe(seen);
        let now_us = seen.world().now_us().cast_signed();
        // In a search no time passes, and its states must not differ by their past.
        if now_us == 0 {
            return;
        }

        self.lost += lost as u32;
        self.longest = lengths.clone().fold(self.longest, usize::max);
        let counts = (lengths.sum::<usize>() as u32, self.lost);
        let is_news = self.samples.taken.last().is_none_or(|(_, last)| *last != counts);
        if is_news && self.samples.is_due(now_us) {
            self.samples.take(now_us, counts);
        }
    }
}
