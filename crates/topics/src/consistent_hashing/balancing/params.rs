//! What the reader may set.

use crate::consistent_hashing::placement::{METHODS, Method, Rules};
use engine::sim::{Choices, Duration, Number, ParamSpec, Params};

/// Entries of Maglev's table: a prime.
const TABLE: u32 = 251;

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice("method", "Placement", METHODS, "How a request's server is chosen.")
        .with_default(1),
    ParamSpec::number(
        "tokens",
        "Virtual nodes",
        1..=256,
        "a server",
        "Ring positions per server.",
    )
    .with_default(16),
    ParamSpec::number(
        "epsilon_percent",
        "Bounded loads: ε",
        0..=200,
        "%",
        "No server gets a request that would take it beyond (1 + ε) times the average of those in flight.",
    )
    .with_default(25),
    ParamSpec::number(
        "rate",
        "Requests",
        1..=400,
        "a second",
        "How many requests arrive each second, on average.",
    )
    .with_default(60),
    ParamSpec::number(
        "hot_percent",
        "For the hot key",
        0..=100,
        "%",
        "The share of requests that are for key 0. The others are spread evenly over all keys.",
    )
    .with_step(5),
    ParamSpec::number("keys", "Keys", 1..=500, "keys", "How many keys requests are for.")
        .with_default(120),
    ParamSpec::number(
        "cache",
        "Room in a cache",
        1..=500,
        "keys",
        "Keys that a server remembers. The least recently used one goes first.",
    )
    .with_default(60),
    ParamSpec::number(
        "hit_ms",
        "Answer from the cache",
        1..=200,
        "ms",
        "How long it takes to answer a request whose key is in the cache.",
    )
    .with_default(20),
    ParamSpec::number(
        "miss_ms",
        "Answer that must be fetched",
        1..=500,
        "ms",
        "How long it takes to answer a request whose key is not in the cache.",
    )
    .with_default(50),
    ParamSpec::number(
        "hash_seed",
        "Seed of the hash function",
        0..=999,
        "",
        "Another seed puts every key and every server elsewhere.",
    ),
];

const METHOD: Choices = Choices::named(PARAMS, "method");
const TOKENS: Number = Number::named(PARAMS, "tokens");
pub const EPSILON: Number = Number::named(PARAMS, "epsilon_percent");
pub const RATE: Number = Number::named(PARAMS, "rate");
pub const HOT: Number = Number::named(PARAMS, "hot_percent");
pub const KEYS: Number = Number::named(PARAMS, "keys");
pub const CACHE: Number = Number::named(PARAMS, "cache");
pub const HIT: Duration = Duration::named(PARAMS, "hit_ms");
pub const MISS: Duration = Duration::named(PARAMS, "miss_ms");
const HASH_SEED: Number = Number::named(PARAMS, "hash_seed");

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
