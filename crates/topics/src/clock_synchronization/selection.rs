//! Which of several sources to believe. Pure functions.

use crate::common::quorum::majority;

/// From when to when, in microseconds, both included.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Interval {
    /// The earliest.
    pub low_us: i64,
    /// The latest.
    pub high_us: i64,
}

impl Interval {
    /// That far on either side.
    pub fn around(middle_us: i64, error_us: i64) -> Self {
        Interval { low_us: middle_us - error_us, high_us: middle_us + error_us }
    }
    /// Its middle.
    pub fn middle_us(self) -> i64 {
        self.low_us + (self.high_us - self.low_us) / 2
    }
    /// Whether a moment is in it.
    pub fn contains(self, at_us: i64) -> bool {
        (self.low_us..=self.high_us).contains(&at_us)
    }
    /// Whether the two have a moment in common.
    pub fn meets(self, other: Self) -> bool {
        self.low_us <= other.high_us && other.low_us <= self.high_us
    }
}

/// From the first to the last moment that at least this many intervals share.
pub fn shared_by(intervals: &[Interval], needed: usize) -> Option<Interval> {
    let is_shared = |at_us: &i64| {
        intervals.iter().filter(|interval| interval.contains(*at_us)).count() >= needed
    };
    // The first such moment begins an interval, and the last one ends one.
    let low_us = intervals.iter().map(|interval| interval.low_us).filter(is_shared).min()?;
    let high_us = intervals.iter().map(|interval| interval.high_us).filter(is_shared).max()?;
    Some(Interval { low_us, high_us })
}

/// The selection algorithm of NTP (RFC 5905, §11.2.1), a refinement of Marzullo's: as few sources as
/// possible are taken for *falsetickers*, and fewer than half of them. All others share the interval
/// that is returned, and no more midpoints are outside of it than there are falsetickers.
///
/// `sources` is how many there are; one that has not answered shares nothing.
///
/// ```
/// use topics::clock_synchronization::selection::{Interval, agreed};
///
/// let around = |middle| Interval::around(middle, 20);
/// assert_eq!(agreed(&[around(0), around(10), around(10_000)], 3), Some(Interval { low_us: -10, high_us: 20 }));
/// assert_eq!(agreed(&[around(0), around(10_000)], 2), None);
/// ```
pub fn agreed(intervals: &[Interval], sources: usize) -> Option<Interval> {
    (0..sources.div_ceil(2)).find_map(|falsetickers| {
        let shared = shared_by(intervals, sources - falsetickers)?;
        let outside = intervals.iter().filter(|interval| !shared.contains(interval.middle_us()));
        (outside.count() <= falsetickers).then_some(shared)
    })
}

/// Where the true time is for certain, if more than half of all sources are right.
pub fn certain(intervals: &[Interval], sources: usize) -> Option<Interval> {
    let sources = u16::try_from(sources).unwrap_or(u16::MAX);
    shared_by(intervals, majority(sources).into())
}

/// The mean of the largest set of clocks that differ by at most `apart_us` from each other: the
/// *fault-tolerant average* of Gusella and Zatti (1989).
pub fn fault_tolerant_mean_us(clocks_us: &[i64], apart_us: i64) -> Option<i64> {
    let mut sorted = clocks_us.to_vec();
    sorted.sort_unstable();
    let from = |at: usize| {
        let lowest = sorted.get(at).copied().unwrap_or(0);
        let count = sorted.iter().skip(at).take_while(|clock| **clock - lowest <= apart_us).count();
        (count, at)
    };
    // Of sets that are equally large the lowest counts.
    let (count, at) =
        (0..sorted.len()).map(from).max_by_key(|(count, at)| (*count, usize::MAX - at))?;
    let sum: i64 = sorted.iter().skip(at).take(count).sum();
    Some(sum / i64::try_from(count).unwrap_or(1).max(1))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn intervals(of: &[(i64, i64)]) -> Vec<Interval> {
        of.iter().map(|(low_us, high_us)| Interval { low_us: *low_us, high_us: *high_us }).collect()
    }

    #[test]
    fn a_majority_outvotes_the_rest() {
        let all = intervals(&[(8, 12), (11, 13), (10, 12)]);
        // All three share 11 to 12, where the midpoint of the first is not. So one of them is doubted.
        assert_eq!(agreed(&all, 3), Some(Interval { low_us: 10, high_us: 12 }));
        let one_is_wrong = intervals(&[(0, 12), (4, 14), (30, 40)]);
        assert!(agreed(&one_is_wrong, 3).is_some_and(|shared| !shared.meets(one_is_wrong[2])));
        assert_eq!(agreed(&intervals(&[(0, 1), (5, 6), (9, 10)]), 3), None);
    }

    #[test]
    fn two_sources_of_which_one_is_wrong_leave_nobody_to_believe() {
        assert_eq!(agreed(&intervals(&[(0, 1), (5, 6)]), 2), None);
        // Neither does one answer of three.
        assert_eq!(agreed(&intervals(&[(0, 1)]), 3), None);
        assert!(agreed(&intervals(&[(0, 1)]), 1).is_some());
    }

    #[test]
    fn the_truth_is_where_a_majority_is_whatever_the_others_say() {
        // The truth is 0, and the first two know it. No third answer can hide it.
        for liar in -30..30 {
            let all = intervals(&[(-1, 10), (-10, 1), (liar, liar + 9)]);
            assert!(certain(&all, 3).is_some_and(|certain| certain.contains(0)), "{liar}");
        }
    }

    #[test]
    fn a_clock_far_from_the_others_does_not_count_in_the_average() {
        assert_eq!(fault_tolerant_mean_us(&[0, 10, 20, 9_000], 50), Some(10));
        assert_eq!(fault_tolerant_mean_us(&[0, 9_000], 50), Some(0));
        assert_eq!(fault_tolerant_mean_us(&[], 50), None);
    }
}
