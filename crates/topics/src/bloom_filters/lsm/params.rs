//! What the reader may set and ask.

use super::Get;
use engine::sim::{ArgumentKind, Commands, Number, ParamSpec, Params, Protects, Request, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::toggle(
        "filters",
        "Ask the filters first",
        "Off: the store reads one file after the other until one has the key.",
    )
    .with_default(1),
    ParamSpec::number(
        "bits_per_key",
        "Bits per key",
        1..=20,
        "bits",
        "Size of the filters, each with the best number of hash functions for it. After a change the store loads new filters.",
    )
    .with_default(10),
    ParamSpec::number("rate", "Lookups", 1..=200, "a second", "How many lookups there are per second.")
        .with_default(50),
    ParamSpec::number(
        "absent_percent",
        "Lookups of absent keys",
        0..=100,
        "%",
        "The share of lookups whose key is in no file.",
    )
    .with_step(5)
    .with_default(80),
    ParamSpec::number(
        "keys",
        "Keys",
        4..=2_000,
        "keys",
        "Each file has some of the keys 0, 1, 2, and so on up to this number. Keys beyond are absent. Read at the start of a run.",
    )
    .with_default(1_000),
    ParamSpec::number(
        "share_percent",
        "Keys of a file",
        5..=100,
        "%",
        "The share of all keys that each file has, chosen by a hash function. Read at the start of a run.",
    )
    .with_step(5)
    .with_default(25),
    ParamSpec::rule(
        "newest_first",
        "The newest file first",
        Protects::Invariant("newest-value"),
        "A key may be in several files, and the newest of them has its latest value. Without this rule the store reads the \
         oldest first.",
    ),
    ParamSpec::rule(
        "perhaps_until_loaded",
        "No filter means perhaps",
        Protects::Invariant("no-false-negative"),
        "After a crash the store has no filters until the files have sent them. Without this rule it treats a missing filter \
         like an empty one.",
    ),
];

pub const FILTERS: Switch = Switch::named(PARAMS, "filters");
pub const BITS_PER_KEY: Number = Number::named(PARAMS, "bits_per_key");
pub const RATE: Number = Number::named(PARAMS, "rate");
pub const ABSENT_PERCENT: Number = Number::named(PARAMS, "absent_percent");
pub const KEYS: Number = Number::named(PARAMS, "keys");
pub const SHARE_PERCENT: Number = Number::named(PARAMS, "share_percent");
pub const NEWEST_FIRST: Switch = Switch::named(PARAMS, "newest_first");
pub const PERHAPS_UNTIL_LOADED: Switch = Switch::named(PARAMS, "perhaps_until_loaded");

/// Bits per key of the filters that the store asks; 0 if it asks none.
pub fn bits_asked(params: &Params) -> u64 {
    if params.on(FILTERS) { params.count(BITS_PER_KEY).into() } else { 0 }
}

impl Commands for Get {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "get",
        "Look a key up",
        "The store goes from file to file, the newest first.",
        |given| Ok(Get(given.number(0))),
    )
    .taking(&[("key", ArgumentKind::Number { min: 0, max: 3_999, default: 7 })])];
}
