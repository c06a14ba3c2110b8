//! The settings of PTP.

use super::FIRST_SLAVE;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

/// What the rules protect.
pub const ONLY_LINKS: &str = "only-links-mislead";

params! {
    /// How often the grandmaster sends a Sync.
    pub INTERVAL = interval_ms("Sync interval"): 100..=10_000 ms, default 500;

    /// A packet waits in the switch for a random time, at most this long, while others are sent.
    pub QUEUE = queue_ms("Max switch delay"): 0..=100 ms, default 10;

    /// How long a packet may take between the network card and the program that reads the clock.
    pub STACK = stack_ms("Max software delay"): 0..=100 ms, default 5;

    /// The switch adds to each packet how long it held it, and the client subtracts that. Without
    /// this rule the wait is mistaken for delay on the link.
    pub RESIDENCE = residence("Subtract the time in the switch"): rule protects ONLY_LINKS;

    /// The network card notes when a packet passes. Without this rule a program does, a little too
    /// early or too late.
    pub HARDWARE = hardware("Take timestamps in hardware"): rule protects ONLY_LINKS;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "interval_ms", "queue_ms", "stack_ms"])
    .counting("clock", "clocks", FIRST_SLAVE)
    .with_live(&["interval_ms", "queue_ms", "stack_ms"]);
