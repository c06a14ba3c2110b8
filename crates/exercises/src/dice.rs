//! A generator's random choices, which are the same natively and in a browser.

use crate::Result;
use engine::sim::hash::stable_hash;
use engine::sim::rng;
use rand_pcg::Pcg64Mcg;

/// A generator that keeps one draw in fifty fails less than once in 10^17 seeds.
const DRAWS_MAX: usize = 2_000;

pub struct Dice(Pcg64Mcg);

impl Dice {
    pub fn new(family: &str, level: u8, seed: u64) -> Self {
        Dice(rng::stream(stable_hash(&(family.as_bytes(), level, seed))))
    }

    /// An index into this many things.
    pub fn below(&mut self, count: usize) -> usize {
        rng::pick(&mut self.0, count as u64) as usize
    }

    /// Both ends are possible.
    pub fn between(&mut self, low: i64, high: i64) -> i64 {
        low + rng::pick(&mut self.0, high.abs_diff(low) + 1) as i64
    }

    pub fn percent(&mut self, chance: usize) -> bool {
        self.below(100) < chance
    }

    /// There must be at least one.
    pub fn one_of<T: Clone>(&mut self, things: &[T]) -> T {
        things[self.below(things.len())].clone()
    }

    pub fn shuffled<T>(&mut self, things: impl IntoIterator<Item = T>) -> Vec<T> {
        let mut things = Vec::from_iter(things);
        for last in (1..things.len()).rev() {
            things.swap(last, self.below(last + 1));
        }
        things
    }

    /// Draws until `draw` gives something that is worth asking.
    pub fn until<T>(&mut self, mut draw: impl FnMut(&mut Dice) -> Result<Option<T>>) -> Result<T> {
        for _ in 0..DRAWS_MAX {
            if let Some(found) = draw(self)? {
                return Ok(found);
            }
        }
        Err("No exercise came of this seed. Try another.".to_owned())
    }
}
