//! Hybrid logical clocks: Kulkarni, Demirbas, Madappa, Avva & Leone, "Logical Physical Clocks", 2014.
//! Pure functions.

/// A timestamp that is close to physical time and orders causes before effects.
///
/// ```
/// use topics::clock_synchronization::timestamps::hybrid::Hybrid;
///
/// let cause = Hybrid::default().tick(150);
/// // A node whose clock is 50 behind hears of it, and does something itself.
/// let effect = Hybrid::default().merge(cause, 100).tick(101);
/// assert!(cause < effect);
/// assert_eq!(effect, Hybrid { l_us: 150, c: 2 });
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Hybrid {
    /// The highest physical time that the node has heard of, in microseconds.
    pub l_us: i64,
    /// Counts the events for which that stayed the same.
    pub c: u32,
}

impl Hybrid {
    /// The timestamp of a local event or of a message that is sent, at the physical time `pt_us`.
    #[must_use]
    pub fn tick(self, pt_us: i64) -> Self {
        let l_us = self.l_us.max(pt_us);
        let c = if l_us == self.l_us { self.c + 1 } else { 0 };
        Hybrid { l_us, c }
    }
    /// The timestamp of the receipt of a message that was sent at `message`.
    #[must_use]
    pub fn merge(self, message: Self, pt_us: i64) -> Self {
        let l_us = self.l_us.max(message.l_us).max(pt_us);
        let c = match (l_us == self.l_us, l_us == message.l_us) {
            (true, true) => self.c.max(message.c) + 1,
            (true, false) => self.c + 1,
            (false, true) => message.c + 1,
            (false, false) => 0,
        };
        Hybrid { l_us, c }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::sim::rng;

    /// Random events on three nodes whose clocks are up to 40 µs off, beside happens-before as it is defined.
    #[test]
    fn a_cause_has_the_lower_timestamp_and_none_is_far_ahead_of_all_clocks() {
        let skews = [0, 40, -40];
        for seed in 0..200 {
            let mut luck = rng::stream(seed);
            // Each event with its past, a bit for each event.
            let mut events: Vec<(Hybrid, u64)> = Vec::new();
            let mut nodes = [(Hybrid::default(), 0_u64); 3];
            for now_us in 100..160 {
                let node = rng::pick(&mut luck, 3) as usize;
                let pt_us = now_us + skews[node];
                let heard = rng::pick(&mut luck, 2 * events.len() as u64 + 1) as usize;
                let (clock, past) = nodes[node];
                let (stamp, past) = match events.get(heard) {
                    Some((message, before)) => {
                        (clock.merge(*message, pt_us), past | before | (1 << heard))
                    }
                    None => (clock.tick(pt_us), past),
                };
                for (cause, (earlier, _)) in events.iter().enumerate() {
                    assert!(past & (1 << cause) == 0 || *earlier < stamp, "seed {seed}");
                }
                assert!((pt_us..=now_us + 40).contains(&stamp.l_us), "seed {seed}: {stamp:?}");
                nodes[node] = (stamp, past | (1 << events.len()));
                events.push((stamp, past));
            }
        }
    }
}
