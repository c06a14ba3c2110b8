//! What the reader may set and ask.

use super::Get;
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, Number, ParamSpec, Params, Protects, Request, Switch,
};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "capacity",
        "Objects per cache",
        10..=100,
        "",
        "How many objects a cache has room for. The least recently used one is evicted first. A cache fixes the size of its summary, \
         and its hash functions, when it starts.",
    )
    .with_step(10)
    .with_default(40),
    ParamSpec::number(
        "bits_per_object",
        "Bits per object",
        1..=20,
        "bits",
        "Size of a digest. A change takes effect when a cache restarts.",
    )
    .with_default(8),
    ParamSpec::number(
        "digest_ms",
        "Time between digests",
        200..=60_000,
        "ms",
        "A longer interval means fewer messages, but staler digests of the other caches.",
    )
    .with_step(200)
    .with_default(2_000),
    ParamSpec::number(
        "request_ms",
        "Time between requests",
        20..=2_000,
        "ms",
        "How often the users of a cache request an object, on average.",
    )
    .with_step(20)
    .with_default(100),
    ParamSpec::number(
        "objects",
        "Objects in all",
        50..=2_000,
        "",
        "Users request low numbers more often.",
    )
    .with_step(50)
    .with_default(200),
    ParamSpec::choice(
        "asked",
        "Asked before the origin",
        &["those whose digest says yes", "every cache in turn", "nobody"],
        "Which other caches a cache asks for an object that it does not have.",
    ),
    ParamSpec::rule(
        "count",
        "Count in the summary",
        Protects::Invariant("summary-covers-cache"),
        "Without this rule a cell of the summary is a single bit, and an evicted object clears bits of others that stay.",
    ),
    ParamSpec::rule(
        "forget",
        "Remove what is evicted",
        Protects::Against("mostly-for-nothing"),
        "Without this rule the summary keeps objects that the cache no longer has. It fills up, \
         and the others ask in vain.",
    ),
];

const CAPACITY: Number = Number::named(PARAMS, "capacity");
const BITS_PER_OBJECT: Number = Number::named(PARAMS, "bits_per_object");
pub const DIGEST_EVERY: Duration = Duration::named(PARAMS, "digest_ms");
pub const REQUEST_EVERY: Duration = Duration::named(PARAMS, "request_ms");
pub const OBJECTS: Number = Number::named(PARAMS, "objects");
pub const ASKED: Choices = Choices::named(PARAMS, "asked");
pub const COUNT: Switch = Switch::named(PARAMS, "count");
pub const FORGET: Switch = Switch::named(PARAMS, "forget");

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
}
