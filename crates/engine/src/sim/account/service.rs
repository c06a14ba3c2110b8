//! How one customer fares: its latest answer, and its outages.
//!
//! An outage lasts from a request that fails to the next one of its kind that is answered, by the times
//! at which they began. Reads and writes have their own, since a store may serve only one kind.

use super::{Ending, Grade};
use std::collections::VecDeque;

/// How long a wrong answer decides how a customer is doing, in microseconds: long enough to be read.
const WRONGED_US: u64 = 2_000_000;

/// Requests of one kind that have all failed, up to the latest whose end is known.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Outage {
    /// When the first began, in virtual microseconds.
    pub since_us: u64,
    /// How many they are.
    pub failed: u32,
    /// What came of the latest.
    pub grade: Grade,
}

/// Which of a customer's requests are failing.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Failing {
    /// Only its reads.
    Reads,
    /// Only its writes.
    Writes,
    /// None has been answered since the first failure.
    All,
}

/// How a customer is doing at present.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fare {
    /// None of its requests is over yet.
    New,
    /// It is being served. This is its last answer.
    Served(Ending),
    /// Its requests fail.
    Failing(Outage, Failing),
    /// It has just got this wrong answer.
    Wronged(Ending),
}

/// What the customer of one place has got.
#[derive(Clone, Debug, Default)]
pub struct Service {
    /// Its last right answer.
    answered: Option<Ending>,
    /// Its last wrong answer, and when that showed, in virtual microseconds.
    pub(super) wronged: Option<(Ending, u64)>,
    /// Its requests from the oldest open one on, each with its beginning. A timeout comes late, so they
    /// wait here to be taken in order.
    unsettled: VecDeque<(u64, Option<Ending>)>,
    settled: u32,
    /// When the latest settled request began that was answered.
    answered_us: u64,
    /// The outages that last, of reads and of writes.
    outages: [Option<Outage>; 2],
    longest_us: u64,
}

impl Service {
    /// How it is doing at this time.
    pub fn fare(&self, now_us: u64) -> Fare {
        match (self.wronged, self.outage()) {
            (Some((ending, since_us)), _) if now_us < since_us + WRONGED_US => {
                Fare::Wronged(ending)
            }
            (_, Some((outage, failing))) => Fare::Failing(outage, failing),
            _ => self.answered.map_or(Fare::New, Fare::Served),
        }
    }

    /// The outage that has lasted longest of those that still last.
    pub fn outage(&self) -> Option<(Outage, Failing)> {
        Some(match self.outages {
            [None, None] => return None,
            [Some(reads), Some(writes)] => {
                let since_us = reads.since_us.min(writes.since_us);
                (Outage { since_us, failed: reads.failed + writes.failed, ..writes }, Failing::All)
            }
            [Some(only), None] | [None, Some(only)] if self.answered_us < only.since_us => {
                (only, Failing::All)
            }
            [Some(reads), None] => (reads, Failing::Reads),
            [None, Some(writes)] => (writes, Failing::Writes),
        })
    }

    /// The length of its longest outage up to this time, in microseconds.
    pub fn longest_outage_us(&self, now_us: u64) -> u64 {
        let lasting_us = self.outage().map_or(0, |(outage, _)| now_us - outage.since_us);
        self.longest_us.max(lasting_us)
    }

    pub(super) fn forget_outages(&mut self) {
        self.outages = [None; 2];
        self.longest_us = 0;
    }

    pub(super) fn begin(&mut self, now_us: u64) {
        self.unsettled.push_back((now_us, None));
    }

    /// Ends its request number `k`. Requests from before `from_us` are part of no outage.
    pub(super) fn end(&mut self, k: u32, ending: Ending, now_us: u64, from_us: u64) {
        match ending.grade {
            Grade::Served | Grade::Slow => self.answered = Some(ending),
            Grade::Wrong => self.wronged = Some((ending, now_us)),
            Grade::Refused | Grade::Unanswered => {}
        }

        if let Some((_, own)) = self.unsettled.get_mut((k - self.settled) as usize) {
            *own = Some(ending);
        }
        while let Some(&(began_us, Some(ending))) = self.unsettled.front() {
            self.unsettled.pop_front();
            self.settled += 1;
            if began_us >= from_us {
                self.settle(began_us, ending);
            }
        }
    }

    fn settle(&mut self, began_us: u64, Ending { grade, is_write, .. }: Ending) {
        let outage = &mut self.outages[usize::from(is_write)];
        if grade.is_failure() {
            let earlier = outage.unwrap_or(Outage { since_us: began_us, failed: 0, grade });
            *outage = Some(Outage { failed: earlier.failed + 1, grade, ..earlier });
            return;
        }
        self.answered_us = began_us;
        if let Some(over) = outage.take() {
            self.longest_us = self.longest_us.max(began_us - over.since_us);
        }
    }
}
