//! The settings of the mixed cluster.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// How often each node sends a sale to another, on average.
    pub EVERY = every_ms("Time between sales"): 200..=5_000 ms, default 1_000;

    /// The new version puts new data into a new field. Without this rule it gives an old field a
    /// new meaning.
    pub KEEP = keep("Keep the meaning of a field"): rule protects "same-amount";

    /// A reader takes the fields that it knows and ignores the rest. Without this rule it refuses
    /// the whole message.
    pub SKIP = skip("Skip unknown fields"): rule protects "all-read";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms"]).with_live(&["every_ms"]);
