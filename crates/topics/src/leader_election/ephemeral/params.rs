//! The settings of the election through a service.

use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

params! {
    /// A session that is silent for this long expires, and its znode is deleted. A client counts
    /// itself as disconnected after two thirds of it.
    pub SESSION_TIMEOUT = session_timeout_ms("Session timeout"): 300..=40_000 ms, default 1_500;

    /// How often a client shows that it is alive.
    pub PING = ping_ms("Time between pings"): 50..=3_000 ms, default 400;

    /// After this long without an answer a client tries again.
    pub RETRY = retry_ms("Request timeout"): 50..=3_000 ms, default 300;

    /// When a znode is deleted, one client wakes up. Without this rule all clients watch the lowest
    /// znode and wake up at once: the herd effect. It costs messages, not safety.
    pub WATCH_NEXT_LOWER = watch_next_lower("Watch only the next lower znode"): rule against "herd";

    /// A leader that has not heard from the service for two thirds of its session timeout stops, by
    /// its own clock. Without this rule it still leads after its session has expired and another
    /// client has taken over.
    pub STEP_DOWN = step_down_on_disconnect("Stop leading when disconnected"):
        rule protects "lowest-leads";

    /// The answer to a Create may be lost. Without this rule the client then creates a second
    /// znode, and waits for its own first one to be deleted.
    pub FIND_OWN_ZNODE = find_own_znode("Look for your own znode before creating again"):
        rule protects "one-znode-a-session";

    /// The store remembers the highest sequence number that has written, and refuses lower ones.
    /// Without this rule a frozen leader that wakes up overwrites its successor's work.
    pub FENCE = fence_writes("Refuse writes of earlier leaders"): rule protects "no-stale-write";
}

pub const TUNING: Tuning = Tuning::new(&[SIZE, "session_timeout_ms", "ping_ms", "retry_ms"])
    .counting("client", "clients", 1)
    .with_live(&["ping_ms", "retry_ms"]);
