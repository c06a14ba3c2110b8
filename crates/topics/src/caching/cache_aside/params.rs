//! What the reader may set, and what a client may ask.

use super::spec::FRESH_READS;
use engine::sim::tuning::{SIZE, Tuning};
use engine::sim::{Commands, Request, params};

params! {
    /// How long the cache keeps a price, counted from the refill. 0 is forever. A price that is
    /// already cached keeps its TTL.
    pub LIFETIME = lifetime_s("TTL"): 0..=300 s;

    /// A miss comes with a lease, a delete voids it, and a refill needs a valid one. Without this
    /// rule a slow reader can store an old price.
    pub LEASES = leases("Refill only with a lease"): rule protects FRESH_READS;

    /// The database gets the new price before the cached one is deleted. Without this rule a reader
    /// can refill the old price between the two steps.
    pub WRITE_FIRST = write_first("Write before deleting"): rule protects FRESH_READS;

    /// A server repeats its delete until the cache answers, and only then confirms the change.
    /// Without this rule it sends the delete once and moves on.
    pub AWAIT_DELETE = await_delete("Wait for the delete"): rule protects FRESH_READS;

    /// How many other customers read the price each second, at the last server.
    pub TRAFFIC = reads_per_s("Other reads"): 0..=100 "per s";
}

/// A cached price keeps its TTL, so both numbers are live.
pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "lifetime_s", "reads_per_s"])
    .counting("server", "servers", 2)
    .with_live(&["lifetime_s", "reads_per_s"]);

/// What a client asks of a server.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Read,
    Raise,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "read",
            "Read the price",
            "The server asks the cache, and after a miss the database.",
            |_| Ok(Command::Read),
        ),
        Request::new(
            "raise",
            "Raise the price",
            "The server adds $5 in the database, and deletes the cached price.",
            |_| Ok(Command::Raise),
        ),
    ];

    fn in_words(&self) -> Option<String> {
        let words = match self {
            Command::Read => "read the price",
            Command::Raise => "raise the price",
        };
        Some(words.to_owned())
    }
}
