//! What the reader may set and ask.

use super::Get;
use engine::sim::tuning::{SIZE, Tuning};
use engine::sim::{ArgumentKind, Commands, Params, Request, params};

params! {
    /// How many objects a cache has room for. The least recently used one is evicted first.
    CAPACITY = capacity("Objects per cache"): 10..=100, default 40;

    /// Size of a digest.
    BITS_PER_OBJECT = bits_per_object("Bits per object"): 1..=20 bits, default 8;

    /// A longer interval means fewer messages, but staler digests of the other caches.
    pub DIGEST_EVERY = digest_ms("Time between digests"): 200..=60_000 ms, default 2_000;

    /// How often the users of a cache request an object, on average.
    pub REQUEST_EVERY = request_ms("Time between requests"): 20..=2_000 ms, default 100;

    /// Users request low numbers more often.
    pub OBJECTS = objects("Objects in all"): 50..=2_000, default 200;

    /// Which other caches a cache asks for an object that it does not have.
    pub ASKED = asked("Asked before the origin"):
        choice ["those whose digest says yes", "every cache in turn", "nobody"];

    /// Without this rule a cell of the summary is a single bit, and an evicted object clears bits
    /// of others that stay.
    pub COUNT = count("Count in the summary"): rule protects "summary-covers-cache";

    /// Without this rule the summary keeps objects that the cache no longer has. It fills up, and
    /// the others ask in vain.
    pub FORGET = forget("Remove what is evicted"): rule against "mostly-for-nothing";
}

/// A cache fixes the size of its summary when it starts.
pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "capacity", "bits_per_object", "digest_ms"])
    .counting("cache", "caches", 1)
    .with_live(&["digest_ms", "request_ms", "objects", "asked"]);

/// Objects that a cache has room for.
pub fn capacity(params: &Params) -> u64 {
    params.count(CAPACITY).into()
}

/// Counters of a summary, and bits of a digest.
pub fn counters(params: &Params) -> u32 {
    params.count(CAPACITY) * params.count(BITS_PER_OBJECT)
}

impl Commands for Get {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "get",
        "Get an object",
        "A user requests an object from this cache.",
        |given| Ok(Get(given.number(0))),
    )
    .taking(&[("object", ArgumentKind::Number { min: 0, max: 1_999, default: 7 })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("get object {}", self.0))
    }
}
