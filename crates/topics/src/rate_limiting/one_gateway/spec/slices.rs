//! A client's requests, counted in slices of time, so that any rate takes the same memory.

use std::collections::VecDeque;

const SLICES_PER_WINDOW: i64 = 100;
/// How many slices the history reaches back.
const HISTORY: i64 = 6 * SLICES_PER_WINDOW;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Counts {
    pub arrived: u32,
    pub passed: u32,
    pub refused: u32,
}

/// The slices in which something happened, in order, by their number since the clock read 0.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Slices(VecDeque<(i64, Counts)>);

fn slice_us(window_us: i64) -> i64 {
    (window_us / SLICES_PER_WINDOW).max(1)
}

impl Slices {
    /// The counts of the present slice. Time must not go back.
    pub fn at(&mut self, now_us: i64, window_us: i64) -> &mut Counts {
        let present = now_us.div_euclid(slice_us(window_us));
        if self.0.back().is_none_or(|(last, _)| *last < present) {
            let outdated = self.count_before(present - HISTORY - SLICES_PER_WINDOW);
            self.0.drain(..outdated);
            self.0.push_back((present, Counts::default()));
        }
        let last = self.0.len() - 1;
        &mut self.0[last].1
    }

    /// The counts of the latest window of whole slices. In the first window, they are all so far.
    pub fn last_window(&self, now_us: i64, window_us: i64) -> Counts {
        let present = now_us.div_euclid(slice_us(window_us));
        let is_first = self.count_before(present + 1 - SLICES_PER_WINDOW) == 0;
        self.window_before(present + i64::from(is_first))
    }

    /// The counts of each recent window, with its end in microseconds.
    pub fn history(&self, now_us: i64, window_us: i64) -> Vec<(i64, Counts)> {
        let slice_us = slice_us(window_us);
        let present = now_us.div_euclid(slice_us);
        let first = self.0.front().map_or(present, |(first, _)| *first).max(present - HISTORY);
        (first..=present).map(|end| (end * slice_us, self.window_before(end))).collect()
    }

    fn count_before(&self, end: i64) -> usize {
        self.0.partition_point(|(number, _)| *number < end)
    }

    fn window_before(&self, end: i64) -> Counts {
        let within = self.count_before(end - SLICES_PER_WINDOW)..self.count_before(end);
        self.0.range(within).fold(Counts::default(), |sum, (_, counts)| Counts {
            arrived: sum.arrived + counts.arrived,
            passed: sum.passed + counts.passed,
            refused: sum.refused + counts.refused,
        })
    }
}
