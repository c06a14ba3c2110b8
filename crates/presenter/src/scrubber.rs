//! The scrubber's scale. Key moments stand at equal distances, however close they are in time.

/// The number of the scrubber's positions.
pub const POSITIONS: f64 = 1_000.0;
/// The scale grows by this many key moments at a time, so that the marks mostly keep their places.
const SLOTS_AT_ONCE: usize = 4;

/// Turns moments of a run into positions from 0 to [`POSITIONS`], and back.
#[derive(Clone, PartialEq, Debug)]
pub struct Scale {
    /// In virtual microseconds, rising: the start, the key moments, and the end.
    knots_us: Vec<u64>,
    /// The distance between two of them.
    slot: f64,
}

impl Scale {
    /// The scale of a run with key moments at these times, in order, which reaches to `end_us`.
    pub fn new(moments_us: impl Iterator<Item = u64>, end_us: u64) -> Self {
        let mut knots_us = vec![0];
        knots_us.extend(moments_us);
        knots_us.dedup();
        let slots = match knots_us.len() {
            1 => 2,
            count => count.next_multiple_of(SLOTS_AT_ONCE),
        };
        if knots_us.last() < Some(&end_us) {
            knots_us.push(end_us);
        }
        Scale { knots_us, slot: POSITIONS / slots as f64 }
    }

    /// Where a moment stands. One beyond the end stands at the end.
    pub fn position(&self, time_us: u64) -> f64 {
        let index = self.knots_us.partition_point(|knot_us| *knot_us <= time_us) - 1;
        let within = match self.knots_us[index..] {
            [from_us, to_us, ..] => (time_us - from_us) as f64 / (to_us - from_us) as f64,
            _ => 0.0,
        };
        (index as f64 + within) * self.slot
    }

    /// The moment at a position. Near a key moment, it is that moment.
    pub fn time_us(&self, position: f64) -> u64 {
        const SNAP: f64 = 0.08;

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

    #[test]
    fn key_moments_stand_well_apart_however_close_they_are_in_time() {
        let scale = Scale::new([1_000, 1_001, 9_000].into_iter(), 10_000);
        assert_eq!(
            [0, 1_000, 1_001, 9_000, 9_500].map(|us| scale.position(us)),
            [0.0, 250.0, 500.0, 750.0, 875.0]
        );
    }

    #[test]
    fn the_thumb_snaps_to_a_key_moment_and_stays_within_the_run() {
        let scale = Scale::new([1_000].into_iter(), 3_000);
        assert_eq!(
            [125.0, 240.0, 375.0, 900.0].map(|at| scale.time_us(at)),
            [500, 1_000, 2_000, 3_000]
        );
        assert_eq!(Scale::new([].into_iter(), 0).time_us(500.0), 0);
    }
}
