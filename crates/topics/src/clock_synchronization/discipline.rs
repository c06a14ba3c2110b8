//! The clock that a computer shows: an oscillator that nobody can turn, and a correction on top of it.

const MILLION: i64 = 1_000_000;

/// A correction that changes all at once (a *step*) or little by little (a *slew*). Times are those of
/// the oscillator, in microseconds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Correction {
    /// The correction at the moment of the last change.
    from_us: i64,
    /// What it is on its way to.
    to_us: i64,
    /// When that change began.
    since_us: i64,
    /// How fast it changes, in millionths of the time that passes.
    rate_ppm: u32,
}

impl Correction {
    /// What is added to an oscillator that shows `now_us`.
    pub fn at(&self, now_us: i64) -> i64 {
        let passed = (now_us - self.since_us).max(0);
        let rate = i64::from(self.rate_ppm);
        let most = passed / MILLION * rate + passed % MILLION * rate / MILLION;
        self.from_us + (self.to_us - self.from_us).clamp(-most, most)
    }
    /// What the clock shows while the oscillator shows `now_us`.
    pub fn read(&self, now_us: i64) -> i64 {
        now_us + self.at(now_us)
    }
    /// How much of the last change is still to come.
    pub fn pending_us(&self, now_us: i64) -> i64 {
        self.to_us - self.at(now_us)
    }
    /// Lets the clock run a little faster or slower until the correction is `to_us`. Below a rate of
    /// a million it never goes back.
    pub fn slew(&mut self, now_us: i64, to_us: i64, rate_ppm: u32) {
        *self = Correction { from_us: self.at(now_us), to_us, since_us: now_us, rate_ppm };
    }
    /// Sets the clock at once, which may take it back.
    pub fn step(&mut self, to_us: i64) {
        *self = Correction { from_us: to_us, to_us, since_us: 0, rate_ppm: 0 };
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slew_takes_as_long_as_documentation_says_and_never_goes_back() {
        // Half a second: 6 s at chrony's fastest, 1,000 s at ntpd's.
        for (rate_ppm, seconds) in [(83_333, 6), (500, 1_000)] {
            let mut clock = Correction::default();
            clock.slew(0, -500_000, rate_ppm);
            assert!(clock.pending_us((seconds - 1) * MILLION) < 0, "{rate_ppm}");
            assert!(clock.pending_us((seconds + 1) * MILLION) == 0, "{rate_ppm}");
            let shown: Vec<i64> = (0..2_000).map(|step| clock.read(step * 1_000)).collect();
            assert!(shown.is_sorted_by(|one, next| one < next), "{rate_ppm}");
        }
    }

    #[test]
    fn a_second_change_goes_on_from_where_the_first_was() {
        let mut clock = Correction::default();
        clock.slew(0, 100_000, 50_000);
        assert_eq!(clock.at(MILLION), 50_000);
        clock.slew(MILLION, 0, 50_000);
        assert_eq!(
            [clock.at(MILLION), clock.at(2 * MILLION), clock.at(9 * MILLION)],
            [50_000, 0, 0]
        );
        clock.step(-7);
        assert_eq!((clock.read(10), clock.pending_us(10)), (3, 0));
    }
}
