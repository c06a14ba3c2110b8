//! The settings of the repeated order.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// How often a shop places an order, unless one is still under way.
    pub EVERY = every_ms("Time between orders"): 200..=5_000 ms, default 700;

    /// How long a shop waits before it assumes that its message, or the answer, was lost.
    pub WAIT = wait_ms("Wait for a receipt"): 100..=5_000 ms, default 400;

    /// A shop without a receipt sends the order again, up to six times in all. Off: it gives up at
    /// once.
    pub RETRY = retry("Try again"): toggle, default on;

    /// The bank remembers on disk which orders it has charged, and answers a retry with the receipt
    /// alone. Without this rule a retry is a second charge.
    pub KEY = key("Charge each key once"): rule protects "charged-once";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms", "wait_ms"])
    .counting("shop", "shops", 1)
    .with_live(&["every_ms", "wait_ms", "retry"]);
