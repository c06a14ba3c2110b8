//! What the reader may set.

use engine::sim::params;

params! {
    /// In each period a node probes one of the others. A probe without an answer has failed when
    /// its period ends.
    pub PERIOD = period_ms("Period"): 50..=5_000 ms, step 10, default 300;

    /// After this long without an answer, a node asks others for help.
    pub PATIENCE = patience_ms("Time for a direct answer"): 10..=2_500 ms, step 10, default 100;

    /// How many other nodes are asked to ping the one that doesn't answer.
    pub HELPERS = helpers("Helpers (k)"): 0..=5, default 3;

    /// Without this rule, a late answer to an earlier Ping passes for an answer to the present one,
    /// and a dead node looks alive.
    pub OWN_PERIOD = own_period("An answer counts in its own period only"):
        rule protects "answers-fresh";

    /// A node goes through a shuffled list of the others, and shuffles it again at the end. Without
    /// this rule it picks one at random each time, and may skip a node for a long time.
    pub ROUND_ROBIN = round_robin("Probe everybody in turn"): rule protects "probed-in-time";
}
