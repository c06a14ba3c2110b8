//! What the reader may set.

use crate::consistent_hashing::placement::{METHODS, Method, Rules};
use engine::sim::tuning::{SIZE, Tuning};
use engine::sim::{Params, params};

/// Entries of Maglev's table: a prime.
const TABLE: u32 = 251;

params! {
    /// How a request's server is chosen.
    METHOD = method("Placement"): choice METHODS, default 1;

    /// Ring positions per server.
    TOKENS = tokens("Virtual nodes"): 1..=256 "a server", default 16;

    /// No server gets a request that would take it beyond (1 + ε) times the average of those in
    /// flight.
    pub EPSILON = epsilon_percent("Bounded loads: ε"): 0..=200 "%", default 25;

    /// How many requests arrive each second, on average.
    pub RATE = rate("Requests"): 1..=1_000 "a second", default 60;

    /// The share of requests that are for key 0. The others are spread evenly over all keys.
    pub HOT = hot_percent("Hot key's share"): 0..=100 "%";

    /// How many keys requests are for.
    pub KEYS = keys("Working set"): 1..=1_000 keys, default 120;

    /// Keys that a server remembers. The least recently used one goes first.
    pub CACHE = cache("Cache size"): 1..=1_000 keys, default 60;

    /// How long it takes to answer a request whose key is in the cache.
    pub HIT = hit_ms("Answer from the cache"): 1..=200 ms, default 20;

    /// How long it takes to answer a request whose key is not in the cache.
    pub MISS = miss_ms("Answer that must be fetched"): 1..=500 ms, default 50;

    /// Another seed puts every key and every server elsewhere.
    HASH_SEED = hash_seed("Seed of the hash function"): 0..=999;
}

/// The balancer places each request as it comes, so only the size of the caches is not live.
pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "rate", "keys", "cache", "hot_percent"])
    .counting("server", "servers", 1)
    .with_live(&[
        "method",
        "tokens",
        "epsilon_percent",
        "rate",
        "hot_percent",
        "keys",
        "hit_ms",
        "miss_ms",
        "hash_seed",
    ]);

/// How keys are placed, as set.
pub fn method(params: &Params) -> Method {
    Method::of(params.choice(METHOD))
}

/// The rules of placement. Bounded loads begin at the same places as the plain ring: the bound is
/// on requests and not on keys.
pub fn rules(params: &Params) -> Rules {
    let method = if method(params) == Method::Bounded { Method::Circle } else { method(params) };
    Rules {
        method,
        seed: params.count(HASH_SEED),
        tokens: params.count(TOKENS),
        table: TABLE,
        replicas: 1,
        ..Rules::default()
    }
}
