//! How much real time each part of a run gets.

use super::traffic::Trip;
use std::ops::Range;

/// How long a message that matters takes to cross, in real milliseconds.
pub const CROSSING_MS: f64 = 1_000.0;
/// The same for routine traffic, and for the rest of the way of a message that has set out earlier.
const BRISK_MS: f64 = 700.0;
/// How long a timer that decides the story takes, at least, in real milliseconds.
const TIMER_MS: f64 = 2_000.0;
/// The longest wait for the next event while nothing moves, in real milliseconds.
const IDLE_MS_MAX: f64 = 450.0;
/// How much faster than messages move such a wait passes, at least.
const IDLE_FACTOR: f64 = 3.0;
/// How long a message takes in a segment that has none, in virtual microseconds.
const USUAL_TRIP_US: u64 = 30_000;
/// Routine that has to go this much faster can't be followed anyway, so it flows evenly.
const FLOW_FACTOR: f64 = 4.0;
/// An even flow counts as hurried if its events are less than this far apart, in real milliseconds.
const DENSE_MS: f64 = 50.0;
/// The time for the first event of a hurried flow, in real milliseconds, and how it shrinks with each.
const EASE_MS: f64 = 350.0;
const EASE_DECAY: f64 = 0.93;
/// The most that time is slowed down for a timer, or for a chance to act, which lasts [`BRISK_MS`].
const SLOWDOWN_MAX: f64 = 35.0;
/// A long chance passes this many times slower than real time, for up to this many real milliseconds.
const CHANCE_SLOWDOWN: f64 = 3.0;
const CHANCE_MS_MAX: f64 = 4_000.0;
/// The least time between two changes that a person can follow, in real milliseconds.
const CHANGE_MS: f64 = 450.0;
/// Changes that are closer than this are seen as one.
const TOGETHER_MS: f64 = 100.0;
/// The most time that a whole run gains so that its changes stand apart.
const APART_MS_MAX: f64 = 4_000.0;

/// The time between two events, which passes at one rate.
#[derive(Clone, Copy, Default)]
pub struct Span {
    /// In virtual microseconds.
    pub from_us: u64,
    /// In virtual microseconds, and later than `from_us`.
    pub to_us: u64,
    /// How long it takes on the screen.
    pub real_ms: f64,
    /// Whether something that matters moves in it.
    pub is_featured: bool,
    /// Whether it is hurried through.
    pub is_wound: bool,
    /// Whether its changes come faster than a person can follow.
    pub is_crowded: bool,
}

impl Span {
    /// Its length in virtual microseconds.
    pub fn length_us(&self) -> f64 {
        (self.to_us - self.from_us) as f64
    }
}

/// The spans of one segment, while they are given their times.
pub struct Pace {
    /// In order, without gaps.
    pub spans: Vec<Span>,
}

impl Pace {
    /// The spans between these moments, which take no time yet.
    pub fn between(mut times_us: Vec<u64>) -> Self {
        times_us.sort_unstable();
        times_us.dedup();
        let span = |pair: &[u64]| Span { from_us: pair[0], to_us: pair[1], ..Span::default() };
        Pace { spans: times_us.windows(2).map(span).collect() }
    }

    fn within(&self, from_us: u64, to_us: u64) -> Range<usize> {
        let first = self.spans.partition_point(|span| span.to_us <= from_us);
        let end = self.spans.partition_point(|span| span.from_us < to_us);
        first..end.max(first)
    }

    /// Lets the time between two moments take at least `real_ms`.
    pub fn dwell(&mut self, from_us: u64, to_us: u64, real_ms: f64) {
        if to_us <= from_us {
            return;
        }
        let within = self.within(from_us, to_us);
        for span in &mut self.spans[within] {
            let share_ms = real_ms * span.length_us() / (to_us - from_us) as f64;
            span.real_ms = span.real_ms.max(share_ms);
            span.is_featured = true;
        }
    }

    /// Slows down for each of the messages that matter.
    pub fn feature(&mut self, trips: &[&Trip]) {
        let start_us = self.spans.first().map_or(0, |span| span.from_us);
        for trip in trips {
            let real_ms = if trip.from_us < start_us { BRISK_MS } else { CROSSING_MS };
            self.dwell(trip.from_us.max(start_us), trip.to_us, real_ms);
        }
    }

    /// Leaves the reader time to act between each two of these moments.
    pub fn leave_time(&mut self, chances_us: &[u64]) {
        let mut from_us = self.spans.first().map_or(0, |span| span.from_us);
        let end_us = self.spans.last().map_or(0, |span| span.to_us);
        for &to_us in chances_us.iter().chain(&[end_us]) {
            let length_ms = to_us.saturating_sub(from_us) as f64 / 1_000.0;
            let real_ms = (CHANCE_SLOWDOWN * length_ms).clamp(BRISK_MS, CHANCE_MS_MAX);
            self.dwell(from_us, to_us, real_ms.min(SLOWDOWN_MAX * length_ms));
            from_us = from_us.max(to_us);
        }
    }

    /// Gives all other spans the time in which routine traffic can be followed, and skips idle time.
    pub fn fill(&mut self, trips: &[Trip]) {
        let moving = trips.iter().filter(|trip| trip.to_us > trip.from_us);
        let mut lengths_us = Vec::from_iter(moving.map(|trip| trip.to_us - trip.from_us));
        lengths_us.sort_unstable();
        let trip_us = lengths_us.get(lengths_us.len() / 2).copied().unwrap_or(USUAL_TRIP_US);

        let mut changes = vec![0; self.spans.len() + 1];
        for trip in trips {
            let within = self.within(trip.from_us, trip.to_us);
            changes[within.start] += 1;
            changes[within.end] -= 1;
        }

        let mut under_way = 0;
        for (span, change) in self.spans.iter_mut().zip(changes) {
            under_way += change;
            if span.is_featured {
                continue;
            }
            let brisk_ms = BRISK_MS * span.length_us() / trip_us as f64;
            span.is_wound = under_way == 0 && brisk_ms > BRISK_MS;
            span.real_ms = match under_way {
                0 => (brisk_ms / IDLE_FACTOR).min(IDLE_MS_MAX),
                _ => brisk_ms.min(CROSSING_MS),
            };
        }
    }

    /// Lets a timer run out evenly, at a pace that can be watched.
    pub fn wait_for(&mut self, armed_us: u64, fired_us: u64) {
        let ms_per_us = (TIMER_MS / (fired_us - armed_us) as f64).min(SLOWDOWN_MAX / 1_000.0);
        let within = self.within(armed_us, fired_us);
        for span in &mut self.spans[within] {
            span.real_ms = span.real_ms.max(ms_per_us * span.length_us());
            // Slower than real time, it is no fast-forward.
            span.is_wound &= ms_per_us * 1_000.0 < 1.0;
        }
    }

    /// Lets the routine pass this many times slower than real time. Only messages that are drawn, and
    /// whatever is featured, take longer.
    pub fn even_out(&mut self, slowdown: f64, draws_messages: bool) {
        let total_us: f64 = self.spans.iter().map(Span::length_us).sum();
        let is_dense = slowdown * total_us / 1_000.0 < DENSE_MS * self.spans.len() as f64;
        for span in &mut self.spans {
            let least_ms = if draws_messages || span.is_featured { span.real_ms } else { 0.0 };
            span.real_ms = least_ms.max(slowdown * span.length_us() / 1_000.0);
            span.is_wound &= is_dense;
        }
    }

    /// Keeps the changes at these moments to about two a second. If there are too many for that, the
    /// stretch that has them is crowded. `share` is how much of the spare time it may use.
    pub fn keep_apart(&mut self, changes_us: &[u64], share: f64) {
        let gaps = self.short_gaps(changes_us);
        let lacking_ms: f64 = gaps.iter().map(|(_, real_ms)| CHANGE_MS - real_ms).sum();
        if lacking_ms <= APART_MS_MAX * share {
            for (within, real_ms) in gaps {
                self.spans[within].iter_mut().for_each(|span| span.real_ms *= CHANGE_MS / real_ms);
            }
        } else if let Some(((first, _), (last, _))) = gaps.first().zip(gaps.last()) {
            let stretch = &mut self.spans[first.start..last.end];
            // A few close pairs in a calm stretch are no reason to give up gliding.
            let stretch_ms: f64 = stretch.iter().map(|span| span.real_ms).sum();
            let is_crowded = stretch_ms < CHANGE_MS * gaps.len() as f64;
            stretch.iter_mut().for_each(|span| span.is_crowded = is_crowded);
        }
    }

    /// The spans between each two changes that follow too soon, with the time that they take.
    fn short_gaps(&self, changes_us: &[u64]) -> Vec<(Range<usize>, f64)> {
        let mut gaps = Vec::new();
        let mut start = 0;
        let mut real_ms = f64::INFINITY;
        for (index, span) in self.spans.iter().enumerate() {
            real_ms += span.real_ms;
            if real_ms < TOGETHER_MS || changes_us.binary_search(&span.to_us).is_err() {
                continue;
            }
            if real_ms < CHANGE_MS {
                gaps.push((start..index + 1, real_ms));
            }
            start = index + 1;
            real_ms = 0.0;
        }
        gaps
    }

    /// Gets to the first message within one idle wait, however many timers fire before it.
    pub fn skip_to(&mut self, first_us: u64) {
        let before = self.within(0, first_us);
        let idle = Vec::from_iter(self.spans[before].iter_mut().filter(|span| !span.is_featured));
        let total_ms: f64 = idle.iter().map(|span| span.real_ms).sum();
        for span in idle {
            span.real_ms *= (IDLE_MS_MAX / total_ms).min(1.0);
        }
    }

    /// Hurries through the routine before `until_us`, if it would take more than the budget. A flow that
    /// `eases_in` shows its first events one by one.
    pub fn wind(&mut self, until_us: u64, budget_ms: f64, eases_in: bool) {
        let before = self.spans.iter_mut().take_while(|span| span.to_us <= until_us);
        let mut routine = Vec::from_iter(before.filter(|span| !span.is_featured));
        let total_ms: f64 = routine.iter().map(|span| span.real_ms).sum();
        let total_us: f64 = routine.iter().map(|span| span.length_us()).sum();
        if total_ms <= budget_ms {
            return;
        }

        let is_flow = total_ms > FLOW_FACTOR * budget_ms;
        let mut least_ms = if is_flow && eases_in { EASE_MS } else { 0.0 };
        for span in &mut routine {
            let share = if is_flow { span.length_us() / total_us } else { span.real_ms / total_ms };
            span.real_ms = (share * budget_ms).max(least_ms);
            span.is_wound |= is_flow && least_ms < EASE_MS / FLOW_FACTOR;
            least_ms *= EASE_DECAY;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// So many changes, a millisecond apart in the run and `real_ms` apart on the screen, once they are kept apart.
    fn kept_apart(changes: u64, real_ms: f64) -> Vec<Span> {
        let times_us = Vec::from_iter((0..=changes).map(|change| change * 1_000));
        let mut pace = Pace::between(times_us.clone());
        pace.spans.iter_mut().for_each(|span| span.real_ms = real_ms);
        pace.keep_apart(&times_us, 1.0);
        pace.spans.split_off(1)
    }

    #[test]
    fn a_few_quick_changes_are_slowed_to_two_a_second() {
        let spans = kept_apart(6, 150.0);
        assert!(spans.iter().all(|span| span.real_ms == CHANGE_MS && !span.is_crowded));
    }

    #[test]
    fn many_quick_changes_keep_their_time_and_are_crowded() {
        let spans = kept_apart(60, 150.0);
        assert!(spans.iter().all(|span| span.real_ms == 150.0 && span.is_crowded));
    }

    #[test]
    fn changes_that_are_far_apart_or_seen_as_one_keep_their_time() {
        for (changes, real_ms) in [(60, 600.0), (3, 20.0)] {
            let spans = kept_apart(changes, real_ms);
            assert!(spans.iter().all(|span| span.real_ms == real_ms && !span.is_crowded));
        }
    }
}
