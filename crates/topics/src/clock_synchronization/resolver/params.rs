//! What the reader may set.

use super::spec::{NO_QUERY_FAILS, NOT_OVERSTATED};
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// How much of a resolver's average each new timing replaces.
    pub WEIGHT = weight("Weight of a new timing"): 1..=100 "%", default 5;

    /// How often the visitor asks again after an error.
    pub RETRIES = retries("Retries"): 0..=3;

    /// After a negative timing, the server forgets that resolver's average. Without this rule the
    /// wall clock can make an average negative.
    pub FORGET = forget("Start over after a negative timing"): rule protects NO_QUERY_FAILS;

    /// The server times lookups with the clock that never jumps. Without this rule it reads the
    /// wall clock, and a jump counts as part of the lookup.
    pub MONOTONIC = monotonic("Time with the monotonic clock"): rule protects NOT_OVERSTATED;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "weight", "retries"])
    .counting("resolver", "resolvers", 2)
    .with_live(&["weight", "retries"]);
