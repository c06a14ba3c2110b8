//! What the reader may set, and what a client may ask.

use super::spec::ONE_REFILL;
use engine::sim::tuning::Tuning;
use engine::sim::{Commands, Request, params};

params! {
    /// How many requests arrive in a second, on average. They keep coming however slow the answers are.
    pub RATE = requests_per_s("Requests a second"): 0..=2_000, default 100;

    /// How many keys there are. Key n is requested 1/n as often as key 1.
    pub KEYS = keys("Keys"): 10..=1_000, default 20;

    /// How many keys the cache can hold.
    pub SIZE = size("Cache size"): 10..=1_000, default 100;

    /// How long the database works on one query.
    pub WORK = query_ms("Time for a query"): 1..=200 ms, default 100;

    /// How many queries the database holds, including the one that it works on. It refuses any more.
    pub ROOM = room("Queue limit"): 5..=40, default 40;

    /// How long a request may take. After that it fails, and refills nothing.
    pub TIMEOUT = timeout_ms("Timeout"): 50..=5_000 ms, default 2_000;

    /// The first request that misses a key gets its lease, and the others wait. Without this rule
    /// every miss goes to the database.
    pub ONE_LEASE = one_lease("One refill for each key"): rule protects ONE_REFILL;
}

/// There is always one cache, one database, and one server.
pub(super) const TUNING: Tuning =
    Tuning::new(&["requests_per_s", "keys", "size", "query_ms", "timeout_ms"])
        .sized_by_params()
        .with_live(&["requests_per_s", "size", "query_ms", "timeout_ms"]);

/// What a client asks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Flush,
    Read,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new("flush", "Empty the cache", "The cache forgets all its values.", |_| {
            Ok(Command::Flush)
        }),
        Request::new("read", "Read key 1", "The server reads the most popular key.", |_| {
            Ok(Command::Read)
        }),
    ];

    fn in_words(&self) -> Option<String> {
        let words = match self {
            Command::Flush => "forget all cached values",
            Command::Read => "read key 1",
        };
        Some(words.to_owned())
    }
}
