//! The settings of the moving service.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// How often the client sends a request, unless one is still under way.
    pub EVERY = every_ms("Time between requests"): 200..=5_000 ms, default 500;

    /// How often the service moves to the next host.
    pub MOVE_EVERY = move_ms("Time between moves"): 500..=20_000 ms, default 2_000;

    /// How long the client waits before it assumes that its request was lost.
    pub WAIT = wait_ms("Wait for an answer"): 200..=5_000 ms, default 400;

    /// A client that gets no answer asks the registry where the service is, and goes there. Without
    /// this rule it keeps its hard-coded address.
    pub LOOK_UP = look_up("Look up the address"): rule protects "found";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms", "move_ms", "wait_ms"])
    .counting("host", "hosts", 2)
    .with_live(&["every_ms"]);
