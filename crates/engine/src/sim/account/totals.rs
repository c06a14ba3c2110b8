//! How many requests came to what, and how long the answers took.

use super::{Ending, Grade};
use crate::sim::sorted::SortedMap;

/// The counts of an account.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    /// The requests that have begun, the open ones included.
    pub asked: u32,
    /// The reads that were answered. In an algorithm that is no store, all answered requests.
    pub reads: u32,
    /// The stale ones among them.
    pub stale: u32,
    /// The greatest age of a stale read.
    pub oldest_ms: u32,
    /// The acknowledged writes that were lost.
    pub lost: u32,
    by_grade: [u32; Grade::ALL.len()],
    /// How many answers took each time, in microseconds with three significant digits.
    waits: SortedMap<u64, u32>,
}

impl Totals {
    /// How many requests came to this.
    pub fn of(&self, grade: Grade) -> u32 {
        self.by_grade[grade as usize]
    }

    /// The requests that are over.
    pub fn ended(&self) -> u32 {
        self.by_grade.iter().sum()
    }

    /// Those that were refused or unanswered.
    pub fn failed(&self) -> u32 {
        self.of(Grade::Refused) + self.of(Grade::Unanswered)
    }

    /// Those that got an answer, right or wrong.
    pub fn answered(&self) -> u32 {
        self.ended() - self.failed()
    }

    /// The time within which this percentage of the answers came, by nearest rank, in microseconds.
    pub fn wait_us(&self, percent: u8) -> Option<u64> {
        let count: u64 = self.waits.values().map(|count| u64::from(*count)).sum();
        let rank = (count * u64::from(percent)).div_ceil(100);
        let mut passed = 0;
        for (wait_us, count) in &self.waits {
            passed += u64::from(*count);
            if passed >= rank {
                return Some(*wait_us);
            }
        }
        None
    }

    pub(super) fn count(&mut self, ending: Ending, waited_us: u64) {
        self.by_grade[ending.grade as usize] += 1;
        if ending.grade.is_failure() {
            return;
        }
        *self.waits.get_or_insert_with(rounded(waited_us), || 0) += 1;
        self.reads += u32::from(!ending.is_write);
        self.stale += u32::from(ending.grade == Grade::Wrong);
        self.oldest_ms = self.oldest_ms.max(ending.age_ms);
    }

    /// Counts a lost write, which was `counted` with this grade, or not at all.
    pub(super) fn lose(&mut self, counted: Option<Grade>) {
        if let Some(grade) = counted {
            self.by_grade[grade as usize] -= 1;
        }
        self.by_grade[Grade::Wrong as usize] += 1;
        self.lost += 1;
    }
}

/// Rounds to three significant digits, but no finer than 0.1 ms. That bounds the number of distinct waits.
fn rounded(time_us: u64) -> u64 {
    let mut unit = 100;
    while time_us >= 1_000 * unit {
        unit *= 10;
    }
    (time_us + unit / 2) / unit * unit
}
