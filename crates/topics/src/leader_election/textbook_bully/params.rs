//! The settings of the textbooks' Bully.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

pub const ONE_COORDINATOR: &str = "one-coordinator";

params! {
    /// A node that gets no OK within this time has won. The algorithm is correct only if no round
    /// trip ever takes longer.
    pub ANSWER = answer_ms("Wait for an OK (T)"): 20..=5_000 ms, default 100;

    /// How often the coordinator tells the lower nodes that it is still running.
    pub HEARTBEAT = heartbeat_ms("Heartbeat interval"): 100..=5_000 ms, default 300;

    /// A node that hears from no coordinator for this long starts an election.
    pub SILENCE = silence_ms("Coordinator timeout"): 200..=10_000 ms, default 800;

    /// A node takes over only if no higher node answers. Without this rule every node that starts
    /// an election wins it.
    pub ASK_HIGHER = ask_higher("Ask higher nodes first"): rule protects ONE_COORDINATOR;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "answer_ms", "heartbeat_ms", "silence_ms"]);
