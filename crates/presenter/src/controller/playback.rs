//! How much of a run passes in a frame. Rates are virtual microseconds per real millisecond.

use crate::action::SPEEDS;
use engine::sim::{Timeline, World};

/// A frame that comes later than this (a hidden tab, a long pause) counts as one of this length.
const FRAME_MS_MAX: f64 = 100.0;
/// How long a key moment slows time down, in real milliseconds, and by how much.
const SLOW_MS: f64 = 1_400.0;
const SLOW_FACTOR: f64 = 0.4;
/// How much a pointer on a message slows it down.
const POINTING_FACTOR: f64 = 0.06;
/// How long a message takes to cross at the automatic speed, in real milliseconds.
const CROSSING_MS: f64 = 1_000.0;
/// For how long a run's first messages are shown at that pace, in real milliseconds.
const PRELUDE_MS: f64 = 2.0 * CROSSING_MS;
/// How long they take to cross if the picture does not draw them, and changes only when they arrive.
const UNSEEN_CROSSING_MS: f64 = 500.0;
/// The rate before any message has been seen: one that takes 30 ms crosses in a second.
const RATE_AT_FIRST: f64 = 30.0;
/// Messages whose times are looked at.
const SAMPLE: usize = 15;
/// While no message is under way, the rate doubles this often, in real milliseconds.
const DOUBLING_MS: f64 = 70.0;
/// Doubling stops at twice real time.
const IDLE_RATE_MAX: f64 = 2_000.0;
/// A long wait for the next event shrinks by two thirds in this many real milliseconds.
const CLOSING_MS: f64 = 150.0;
/// A gap between messages counts as skipped once it has lasted this many real milliseconds.
const SKIPPING_MS: f64 = 120.0;

/// The clock on the wall, and what it means for the run.
pub struct Playback {
    last_frame_ms: Option<f64>,
    slow_left_ms: f64,
    /// Virtual microseconds that the last frames left over.
    carry_us: f64,
    /// For how long no message has been under way, in real milliseconds.
    idle_ms: f64,
    /// The rate that suited the last messages.
    crossing_rate: f64,
    /// The least automatic rate: a long experiment or a tour's way has to end.
    least_rate: f64,
    /// For how much longer messages cross in their own time in spite of that, in real milliseconds.
    prelude_ms: f64,
    /// How long each of those takes, in real milliseconds.
    prelude_crossing_ms: f64,
    /// The automatic rate, if it does not follow the messages.
    steady_rate: Option<f64>,
    /// Whether the pointer rests on a message.
    pub is_pointing: bool,
}

impl Default for Playback {
    fn default() -> Self {
        Playback {
            last_frame_ms: None,
            slow_left_ms: 0.0,
            carry_us: 0.0,
            idle_ms: 0.0,
            crossing_rate: RATE_AT_FIRST,
            least_rate: 0.0,
            prelude_ms: 0.0,
            prelude_crossing_ms: CROSSING_MS,
            steady_rate: None,
            is_pointing: false,
        }
    }
}

/// The median time of the messages that are moving, in virtual microseconds.
fn flight_us(world: &World) -> Option<u64> {
    let moving = world
        .in_flight_unordered()
        .filter(|flight| (world.now_us() + 1..u64::MAX).contains(&flight.ends_us));
    let mut times: Vec<u64> =
        moving.take(SAMPLE).map(|flight| flight.ends_us - flight.sent_us).collect();
    times.sort_unstable();
    times.get(times.len().checked_sub(1)? / 2).copied()
}

impl Playback {
    /// Lets the automatic speed play `way_us` of the run in `real_ms` at most.
    pub fn cover(&mut self, way_us: u64, real_ms: f64) {
        (self.least_rate, self.prelude_ms) = (way_us as f64 / real_ms, 0.0);
    }

    /// Lets the first messages cross in their own time. At the least rate, one may come and go between
    /// two frames. `are_drawn` says whether the picture shows them on their way.
    pub fn begin_slowly(&mut self, are_drawn: bool) {
        self.prelude_ms = PRELUDE_MS;
        self.prelude_crossing_ms = if are_drawn { CROSSING_MS } else { UNSEEN_CROSSING_MS };
    }

    /// Lets the automatic speed play `way_us` of the run in `real_ms`, evenly.
    pub fn cover_evenly(&mut self, way_us: u64, real_ms: f64) {
        self.steady_rate = (way_us > 0).then(|| way_us as f64 / real_ms);
    }

    /// Lets the automatic speed follow the messages again.
    pub fn follow_messages(&mut self) {
        self.steady_rate = None;
    }

    /// Notes a frame, and returns the real milliseconds since the one before.
    pub fn frame(&mut self, now_ms: f64) -> f64 {
        let last_ms = self.last_frame_ms.replace(now_ms).unwrap_or(now_ms);
        (now_ms - last_ms).clamp(0.0, FRAME_MS_MAX)
    }

    /// Notes that frames have stopped.
    pub fn rest(&mut self) {
        (self.last_frame_ms, self.idle_ms) = (None, 0.0);
    }

    /// Notes a new caption: skipping begins again, and a key moment slows time down.
    pub fn notice(&mut self, is_key_moment: bool) {
        self.idle_ms = 0.0;
        if is_key_moment {
            self.slow_left_ms = SLOW_MS;
        }
    }

    /// Whether time in which nothing moves is being skipped.
    pub fn is_skipping(&self) -> bool {
        self.idle_ms > SKIPPING_MS
    }

    /// The moment to play to in `left_ms` of real time, which it reduces by what that takes. The
    /// automatic speed stops at the next event to look again, unless this is the frame's last slice.
    pub fn slice(
        &mut self,
        speed: u8,
        timeline: &mut Timeline,
        left_ms: &mut f64,
        is_last: bool,
    ) -> u64 {
        let (now_us, next_us) = (timeline.now_us(), timeline.next_us());
        let gap_us = next_us.map(|next_us| next_us.saturating_sub(now_us));
        let flight_us = flight_us(timeline.clock().world());
        if let Some(flight_us) = flight_us {
            self.crossing_rate = flight_us as f64 / CROSSING_MS;
        }
        let fixed = SPEEDS
            .get(usize::from(speed))
            .map(|(times, per, _)| 1_000.0 * f64::from(*times) / f64::from(*per));
        let fixed = fixed.or(self.steady_rate);
        let idle_gap_us = gap_us.filter(|_| fixed.is_none() && flight_us.is_none());
        let usual = match (fixed, idle_gap_us) {
            (Some(rate), _) => rate,
            (None, Some(gap_us)) => self.idle_rate(gap_us).max(self.least_rate),
            (None, None) if self.prelude_ms > 0.0 => {
                self.crossing_rate * CROSSING_MS / self.prelude_crossing_ms
            }
            (None, None) => self.crossing_rate.max(self.least_rate),
        };
        let rate = if self.is_pointing && flight_us.is_some() {
            usual.min(self.crossing_rate) * POINTING_FACTOR
        } else if self.slow_left_ms > 0.0 {
            usual * SLOW_FACTOR
        } else {
            usual
        };
        let mut spent_ms = *left_ms;
        self.carry_us += spent_ms * rate;
        let mut way_us = self.carry_us as u64;
        self.carry_us -= way_us as f64;
        if let Some(gap_us) =
            gap_us.filter(|gap_us| fixed.is_none() && !is_last && *gap_us < way_us)
        {
            (way_us, spent_ms) = (gap_us, gap_us as f64 / rate);
        }
        *left_ms -= spent_ms;
        self.slow_left_ms -= spent_ms;
        if idle_gap_us.is_none() {
            self.prelude_ms -= spent_ms;
        }
        self.idle_ms = if idle_gap_us.is_some() { self.idle_ms + spent_ms } else { 0.0 };
        now_us + way_us
    }

    fn idle_rate(&self, gap_us: u64) -> f64 {
        let doublings = (2.0 + self.idle_ms / DOUBLING_MS).min(20.0) as u32;
        let doubled = self.crossing_rate.max(RATE_AT_FIRST) * f64::from(1u32 << doublings);
        doubled.min(IDLE_RATE_MAX).max(self.crossing_rate).max(gap_us as f64 / CLOSING_MS)
    }
}
