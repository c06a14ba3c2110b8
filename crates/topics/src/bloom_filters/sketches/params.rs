//! What the reader may set and ask.

use super::count_min::CountMin;
use super::hyperloglog::HyperLogLog;
use super::{Ask, Shape};
use engine::sim::tuning::Tuning;
use engine::sim::{ArgumentKind, Commands, NodeId, Params, Request, params};

/// The options of the param `events`.
const EVENT_COUNTS: [u64; 4] = [400, 4_000, 20_000, 60_000];
/// The options of the param `keys`.
const KEY_COUNTS: [u64; 3] = [100, 1_000, 10_000];
/// Distance between the seeds of one station and those of the next.
const APART: u64 = 1_000;

params! {
    /// How many events each station gets within four seconds.
    EVENTS = events("Events per stream"):
        choice ["400", "4,000", "20,000", "60,000"], default "20,000";

    /// Low numbers are more common: key i in proportion to 1/(i + 1).
    KEYS = keys("Possible keys"): choice ["100", "1,000", "10,000"], default "10,000";

    /// The width w of the count–min sketch. An estimate is rarely too high by more than e/w of all
    /// events.
    WIDTH = width("Counters per row"): 8..=2_048 counters, default 256;

    /// The depth d of the count–min sketch. An estimate exceeds its error bound with a probability
    /// of at most e^−d.
    DEPTH = depth("Rows"): 1..=8 rows, default 4;

    /// HyperLogLog has 2^b registers of six bits.
    PRECISION = precision("Precision (b)"): 4..=14, default 10;

    /// How often each station sends its sketches to the collector.
    pub REPORT_EVERY = report_ms("Time between reports"): 100..=5_000 ms, default 500;

    /// Another seed gives other hash functions. Different keys collide, but about as many.
    HASH_SEED = hash_seed("Seed of the hash functions"): 0..=99;

    /// Without this rule each station has its own hash functions, and the collector adds up
    /// counters of different keys.
    SAME_FUNCTIONS = same_functions("The same functions everywhere"): rule protects "never-too-low";
}

/// Counters are of one stream and one shape, so only the reports are live.
pub(super) const TUNING: Tuning = Tuning::new(&["precision", "width", "depth", "events", "keys"])
    .counting("station", "stations", 1)
    .with_live(&["report_ms"]);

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

    fn in_words(&self) -> Option<String> {
        Some(format!("estimate the count of key {}", self.0))
    }
}
