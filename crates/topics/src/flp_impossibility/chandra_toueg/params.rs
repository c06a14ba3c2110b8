//! The settings of Chandra and Toueg's protocol.

use crate::flp_impossibility::consensus;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    pub INPUTS: Choices = consensus::INPUTS;

    /// How often a node tells all others that it is alive.
    pub HEARTBEAT = heartbeat_ms("Heartbeat every"): 10..=1_000 ms, default 100;

    /// A node that has been silent for this long is suspected of having crashed.
    pub PATIENCE = patience_ms("Timeout (Δ)"): 10..=5_000 ms, step 10, default 250;

    /// How much longer the detector waits for a node that it suspected by mistake. At 0 it learns
    /// nothing.
    pub PATIENCE_STEP = patience_step_ms("Longer timeout after a mistake"):
        0..=1_000 ms, step 10, default 50;

    /// Some node of any majority knows what an earlier majority adopted. Without this rule a
    /// coordinator proposes its own estimate.
    pub ASK_MAJORITY = ask_majority("Ask a majority before proposing"): rule protects "agreement";

    /// The estimate with the largest timestamp is the one that may have been decided. Without this
    /// rule the coordinator takes that of the highest-numbered node it heard.
    pub LARGEST_TIMESTAMP = largest_timestamp("Propose the estimate adopted last"):
        rule protects "agreement";

    /// Every later coordinator hears of a value that a majority has adopted. Without this rule a
    /// coordinator decides as soon as it has proposed.
    pub MAJORITY_OF_ACKS = majority_of_acks("Decide when a majority has adopted"):
        rule protects "agreement";

    /// A node that suspects the coordinator says so and goes on to the next round. Without this
    /// rule a single crash of a coordinator holds all of them up forever.
    pub SUSPECT = suspect("Give up a coordinator that is suspected"): rule against "held-up";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "patience_ms", "heartbeat_ms", "inputs"])
    .with_live(&["heartbeat_ms", "patience_ms", "patience_step_ms"]);
