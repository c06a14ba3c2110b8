//! The settings of the idle connection.

use engine::sim::{Tuning, params};

params! {
    /// After this long without traffic the gateway forgets a connection and frees its memory.
    /// Administrator A sets this.
    pub IDLE = idle_ms("Gateway's idle limit"): 800..=10_000 ms, default 3_000;

    /// How often the application shows that it is still there. Fewer pings save power.
    /// Administrator B sets this.
    pub PING_EVERY = ping_ms("Time between pings"):
        300..=10_000 ms, default 1_000;

    /// How often the application queries the database.
    pub QUERY_EVERY = query_ms("Time between queries"): 500..=10_000 ms, default 1_700;

    /// How long the application waits before it assumes that the connection is broken and opens
    /// another.
    pub WAIT = wait_ms("Wait for an answer"): 600..=5_000 ms, default 800;

    /// The gateway states its limit in Opened and Pong, and the application pings three times
    /// within it. Without this rule each side goes by its own number.
    pub AGREE = agree("Announce the idle limit"): rule protects "not-forgotten";
}

pub const TUNING: Tuning = Tuning::new(&["idle_ms", "ping_ms", "query_ms", "wait_ms"])
    .with_live(&["idle_ms", "ping_ms", "query_ms", "wait_ms"]);
