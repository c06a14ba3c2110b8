//! The settings of the encoded order.

use engine::sim::{Tuning, params};

params! {
    /// How often the shop sends an order.
    pub EVERY = every_ms("Time between orders"): 20..=2_000 ms, default 160;

    /// How fast a processor decodes and encodes, in slow motion.
    pub CODING_SPEED = coding_speed("Coding speed"): 200..=100_000 "bytes/s", default 1_000;

    /// How long an order keeps a service busy excluding coding.
    pub WORK = work_ms("Work for an order"): 0..=500 ms, default 50;

    /// An order is numbers and lengths in a fixed order. Without this rule it is text, with the
    /// name of every field.
    pub COMPACT = compact("Compact encoding"): rule protects "room-for-all";
}

pub const TUNING: Tuning = Tuning::new(&["every_ms", "coding_speed", "work_ms"]);
