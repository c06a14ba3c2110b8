//! The settings of the Bully algorithm.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

/// The paper's assertion 1: what all of its rules are for.
pub const ONE_COORDINATOR: &str = "one-coordinator";

params! {
    /// A node that has not answered within this time counts as down. The algorithm is correct only
    /// if no answer ever takes longer.
    pub CALL_LIMIT = call_limit_ms("Call timeout (T)"): 20..=5_000 ms, default 100;

    /// How often the coordinator asks all nodes whether they are working normally.
    pub CHECK = check_ms("Time between checks"): 100..=5_000 ms, default 300;

    /// A node that has not heard from its coordinator for this long asks whether it is up.
    pub SILENCE = silence_ms("Coordinator timeout"): 200..=10_000 ms, default 800;

    /// A node takes over only if no higher node answers. Without this rule a lower node takes over
    /// while the coordinator is alive.
    pub ASK_HIGHER = ask_higher("Ask higher nodes first"): rule protects ONE_COORDINATOR;

    /// No node still works under the old coordinator when the new one begins. Without this rule you
    /// get the shorter algorithm from textbooks, in which nodes follow different coordinators until
    /// the news has reached them all.
    pub HALT_FIRST = halt_first("Halt lower nodes before taking over"): rule protects ONE_COORDINATOR;

    /// A rival is halted before any node that it might still win over. Without this rule all are
    /// halted at once, and a fast rival can slip in between.
    pub HALT_IN_ORDER = halt_in_order("Halt one by one, from the highest down"):
        rule protects ONE_COORDINATOR;

    /// A late NewCoordinator from a rival that has since been halted is ignored. Without this rule
    /// the node follows that rival.
    pub REMEMBER_HALTER = remember_halter("Follow only the node that halted last"):
        rule protects ONE_COORDINATOR;
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "call_limit_ms", "check_ms", "silence_ms"]);
