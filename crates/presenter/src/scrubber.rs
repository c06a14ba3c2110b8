//! The scrubber's scale. Key moments stand at equal distances, however close they are in time.
//! Only a run whose length is known has an even scale.

use std::ops::RangeInclusive;

/// The number of the scrubber's positions.
pub const POSITIONS: f64 = 1_000.0;
/// A young run's scale has room for this many key moments, so that their marks keep their places.
const SLOTS_MIN: f64 = 7.0;
/// A run without key moments reaches the middle after this long, in virtual microseconds.
const HALFWAY_US: f64 = 20_000_000.0;

/// Turns moments of a run into positions from 0 to [`POSITIONS`], and back.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Scale {
    /// In virtual microseconds, rising: the start, the key moments, and where the run is heading.
    knots_us: Vec<u64>,
    /// How far the run has been played, in virtual microseconds.
    end_us: u64,
    /// The distance between two knots.
    slot: f64,
    /// Whether it is proportional to time, with knots only at its ends.
    is_even: bool,
}

impl Scale {
    /// The scale that spans this time, however much of it has been played.
    pub fn even(start_us: u64, end_us: u64) -> Self {
        Scale { knots_us: vec![start_us, end_us], end_us, slot: POSITIONS, is_even: true }
    }

    /// The scale that takes over from this one, for a run with key moments at these times, in order.
    ///
    /// Nobody knows how long a run will be. So its end only nears the right edge, and never gives
    /// up ground: it is the marks behind it that move together.
    pub fn grown(
        &self,
        played_us: RangeInclusive<u64>,
        moments_us: impl IntoIterator<Item = u64>,
        heading_us: Option<u64>,
    ) -> Self {
        let (start_us, end_us) = played_us.clone().into_inner();
        let mut knots_us = vec![start_us];
        knots_us.extend(moments_us.into_iter().filter(|time_us| played_us.contains(time_us)));
        knots_us.push(end_us.max(heading_us.unwrap_or(0)));
        knots_us.dedup();
        let unit = Scale { knots_us, end_us, slot: 1.0, is_even: false };

        let slots = unit.position(end_us);
        if slots == 0.0 {
            return unit;
        }
        let length_us = (end_us - start_us) as f64;
        let by_moments = slots / SLOTS_MIN.max(slots + 1.0);
        let by_time = length_us / (length_us + HALFWAY_US);
        let reach = self.position(end_us).max(POSITIONS * by_moments.max(by_time));
        Scale { slot: reach / slots, ..unit }
    }

    /// The time that it covers, in virtual microseconds; `None` until it has grown.
    pub fn played_us(&self) -> Option<RangeInclusive<u64>> {
        Some(*self.knots_us.first()?..=self.end_us)
    }

    /// Where a moment stands. One outside the scale stands at the nearer end.
    pub fn position(&self, time_us: u64) -> f64 {
        let time_us = time_us.min(self.end_us);
        let passed = self.knots_us.partition_point(|knot_us| *knot_us <= time_us);
        let Some(index) = passed.checked_sub(1) else { return 0.0 };
        let within = match self.knots_us[index..] {
            [from_us, to_us, ..] => (time_us - from_us) as f64 / (to_us - from_us) as f64,
            _ => 0.0,
        };
        (index as f64 + within) * self.slot
    }

    /// The moment at a position. Unless the scale is even, it snaps to a key moment, and the left end
    /// is the beginning of the run, so that dragging can reach what came before its opening.
    pub fn time_us(&self, position: f64) -> u64 {
        const SNAP: f64 = 0.08;

        if self.is_even
            && let [start_us, end_us] = self.knots_us[..]
        {
            let share = (position / POSITIONS).clamp(0.0, 1.0);
            return start_us + ((end_us - start_us) as f64 * share) as u64;
        }
        if position <= 0.0 || self.knots_us.is_empty() {
            return 0;
        }
        let slots = (position / self.slot).clamp(0.0, (self.knots_us.len() - 1) as f64);
        if (slots - slots.round()).abs() < SNAP {
            return self.knots_us[slots.round() as usize];
        }
        let from_us = self.knots_us[slots as usize];
        let to_us = self.knots_us[slots as usize + 1];
        from_us + ((to_us - from_us) as f64 * slots.fract()) as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SLOT: f64 = POSITIONS / SLOTS_MIN;

    #[test]
    fn key_moments_stand_well_apart_however_close_they_are_in_time() {
        let scale = Scale::default().grown(500..=10_000, [1_000, 1_001, 9_000], None);
        assert_eq!(
            [0, 500, 1_000, 1_001, 9_000, 9_500].map(|us| scale.position(us).round()),
            [0.0, 0.0, 1.0, 2.0, 3.0, 3.5].map(|slots| (slots * SLOT).round())
        );
    }

    #[test]
    fn the_thumb_snaps_to_a_key_moment_and_stays_within_the_run() {
        let scale = Scale::default().grown(500..=3_000, [1_000], None);
        assert_eq!(
            [0.0, 0.05, 0.5, 0.95, 6.0].map(|slots| scale.time_us(slots * SLOT)),
            [0, 500, 750, 1_000, 3_000]
        );
        assert_eq!(Scale::default().time_us(500.0), 0);
    }
}
