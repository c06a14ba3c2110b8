//! What the reader may set and ask.

use super::count_min::CountMin;
use super::hyperloglog::HyperLogLog;
use super::{Ask, Shape};
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, NodeId, Number, ParamSpec, Params, Protects,
    Request, Switch,
};

/// The options of the param `events`.
const EVENT_COUNTS: [u64; 4] = [400, 4_000, 20_000, 60_000];
/// The options of the param `keys`.
const KEY_COUNTS: [u64; 3] = [100, 1_000, 10_000];
/// Distance between the seeds of one station and those of the next.
const APART: u64 = 1_000;

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "events",
        "Events per stream",
        &["400", "4,000", "20,000", "60,000"],
        "Each station gets this many, in four seconds.",
    )
    .with_default(2),
    ParamSpec::choice(
        "keys",
        "Possible keys",
        &["100", "1,000", "10,000"],
        "Low numbers are more common: key i in proportion to 1/(i + 1). A change restarts the streams.",
    )
    .with_default(2),
    ParamSpec::number(
        "width",
        "Counters per row",
        8..=2_048,
        "counters",
        "w of the count–min sketch. An estimate is rarely too high by more than e/w of all events. A change restarts the streams.",
    )
    .with_step(8)
    .with_default(256),
    ParamSpec::number(
        "depth",
        "Rows",
        1..=8,
        "rows",
        "d of the count–min sketch: \u{201c}rarely\u{201d} means for at most e^−d of all keys. A change restarts the streams.",
    )
    .with_default(4),
    ParamSpec::number(
        "precision",
        "Precision, b",
        4..=14,
        "",
        "HyperLogLog has 2^b registers of six bits. A change restarts the streams.",
    )
    .with_default(10),
    ParamSpec::number(
        "report_ms",
        "Time between reports",
        100..=5_000,
        "ms",
        "How often each station sends its sketches to the collector.",
    )
    .with_step(100)
    .with_default(500),
    ParamSpec::number(
        "hash_seed",
        "Seed of the hash functions",
        0..=99,
        "",
        "Another seed gives other functions of the same kind: other keys collide, but as many. A change restarts the streams.",
    ),
    ParamSpec::rule(
        "same_functions",
        "The same functions everywhere",
        Protects::Invariant("never-too-low"),
        "Without this rule each station has its own hash functions, and the collector adds up counters of different keys.",
    ),
];

const EVENTS: Choices = Choices::named(PARAMS, "events");
const KEYS: Choices = Choices::named(PARAMS, "keys");
const WIDTH: Number = Number::named(PARAMS, "width");
const DEPTH: Number = Number::named(PARAMS, "depth");
const PRECISION: Number = Number::named(PARAMS, "precision");
pub const REPORT_EVERY: Duration = Duration::named(PARAMS, "report_ms");
const HASH_SEED: Number = Number::named(PARAMS, "hash_seed");
const SAME_FUNCTIONS: Switch = Switch::named(PARAMS, "same_functions");

/// Events of each stream.
pub fn events(params: &Params) -> u64 {
    EVENT_COUNTS.get(params.choice(EVENTS)).copied().unwrap_or(100)
}

/// What a station counts with.
pub fn shape(params: &Params, station: NodeId) -> Shape {
    let own = if params.on(SAME_FUNCTIONS) { 0 } else { u64::from(station.0) };
    let seed = (u64::from(params.count(HASH_SEED)) + own * APART) * APART;
    Shape {
        counts: CountMin { width: params.count(WIDTH), depth: params.count(DEPTH), seed },
        distinct: HyperLogLog { precision: params.count(PRECISION), seed },
        keys: KEY_COUNTS.get(params.choice(KEYS)).copied().unwrap_or(100),
    }
}

impl Commands for Ask {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "count",
        "How often did a key come?",
        "The collector answers from its sketches.",
        |given| Ok(Ask(given.number(0))),
    )
    .taking(&[("key", ArgumentKind::Number { min: 0, max: 9_999, default: 0 })])];
}
