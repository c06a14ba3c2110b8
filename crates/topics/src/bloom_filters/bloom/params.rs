//! What the reader may set, and what follows from it for the filters.

use crate::bloom_filters::filter::{KINDS, Kind, Rules, Shape};
use crate::bloom_filters::hashing::Hashing;
use crate::bloom_filters::sizing::{self, BITS_MAX, HASHES_MAX};
use engine::sim::{Choices, Number, ParamSpec, Params, Protects, Switch};

/// The options of the param `keys`, except the last.
const KEYS: [u64; 7] = [6, 100, 1_000, 10_000, 15_000, 100_000, 1_000_000];
/// The options of the param `target`.
const TARGETS: [f64; 5] = [0.1, 0.03, 0.01, 0.001, 0.000_1];
/// Keys in all filters together: a filter has to be rebuilt in a moment.
const INSERTED_MAX: u64 = 1_200_000;

const DENIED: Protects = Protects::Invariant("no-false-negative");

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "keys",
        "Planned keys",
        &["6", "100", "1,000", "10,000", "15,000", "100,000", "1,000,000", "custom"],
        "How many keys a filter is made for. Its memory is this number times the bits per key.",
    )
    .with_default(3),
    ParamSpec::number(
        "bits_per_key",
        "Bits per key",
        1..=32,
        "bits",
        "Memory for each planned key. A filter has 16 Mbit at most.",
    )
    .with_default(10),
    ParamSpec::number(
        "hashes",
        "Hash functions, k",
        1..=HASHES_MAX as i64,
        "",
        "How many cells a key sets, and how many must be set for a yes. A cuckoo filter ignores it.",
    )
    .with_default(7),
    ParamSpec::choice(
        "size_by",
        "Size by",
        &["bits and functions", "target", "bits, with the best k"],
        "Set bits and functions yourself, or have them computed from the target. A computed k is the best one for each kind of filter.",
    ),
    ParamSpec::choice(
        "target",
        "Target",
        &["10%", "3%", "1%", "0.1%", "0.01%"],
        "The false positive rate to aim at: how many absent keys may get a \u{201c}perhaps\u{201d}.",
    )
    .with_default(2),
    ParamSpec::number(
        "inserted",
        "Keys inserted",
        10..=500,
        "%",
        "In percent of the planned keys; above 100% a filter is overfilled. All filters together hold 1.2 million keys at most.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::choice(
        "kind",
        "Filter at node 1",
        &["Bloom", "counting", "blocked", "cuckoo"],
        "The nodes after it have the other kinds, in this order, in the same memory.",
    ),
    ParamSpec::toggle(
        "expire",
        "Delete old keys as new ones come",
        "On: once all keys are in, each batch of new keys replaces the oldest, so the set keeps its size.",
    ),
    ParamSpec::number(
        "asked",
        "Absent keys asked for at a time",
        1..=5_000,
        "",
        "Each is asked for once. The more answers, the narrower the confidence interval.",
    )
    .with_default(1_000),
    ParamSpec::number(
        "hash_seed",
        "Seed of the hash functions",
        0..=99,
        "",
        "Another seed gives other functions of the same kind: different false positives, and in a large filter about as many.",
    ),
    ParamSpec::rule(
        "bits_stay",
        "A bit that is set stays set",
        DENIED,
        "Several keys may share a bit. Without this rule deleting a key from a Bloom or a blocked filter clears its bits, \
         and the filter denies other keys.",
    ),
    ParamSpec::rule(
        "delete_members",
        "Delete only what is there",
        DENIED,
        "Without this rule a filter also deletes keys that were never inserted: a counting filter takes counts from other \
         keys, a cuckoo filter another key's fingerprint.",
    ),
    ParamSpec::rule(
        "counters_stick",
        "A full counter stays full",
        DENIED,
        "A four-bit counter stops at 15. With this rule it stays there forever. Without it the \
         counter wraps around to 0, and the filter denies keys.",
    ),
    ParamSpec::rule(
        "undo_kicks",
        "Undo an insertion that finds no room",
        DENIED,
        "A cuckoo filter gives up after 500 moves and reports that it is full. Without this rule the last fingerprint that \
         was moved is lost, whichever key it belongs to.",
    ),
    ParamSpec::rule(
        "rebuild",
        "Rebuild when the functions change",
        DENIED,
        "Without this rule a filter keeps the cells that the old functions set, but looks keys up by the new ones.",
    ),
    ParamSpec::rule(
        "rebuild_on_restart",
        "Rebuild after a crash",
        DENIED,
        "Filters are in memory, keys are on disk. Without this rule a filter starts out empty beside a disk full of keys.",
    ),
    ParamSpec::number("custom_keys", "Custom number of keys", 1..=100_000, "", "Used when Planned keys is set to custom.").with_default(17),
    ParamSpec::toggle("double_hashing", "Double hashing", "Derives all k functions from two hashes. That saves time, but small filters get more false positives."),
];

const PLANNED: Choices = Choices::named(PARAMS, "keys");
const CUSTOM_KEYS: Number = Number::named(PARAMS, "custom_keys");
const BITS_PER_KEY: Number = Number::named(PARAMS, "bits_per_key");
const HASHES: Number = Number::named(PARAMS, "hashes");
const SIZE_BY: Choices = Choices::named(PARAMS, "size_by");
const TARGET: Choices = Choices::named(PARAMS, "target");
const INSERTED: Number = Number::named(PARAMS, "inserted");
const KIND: Choices = Choices::named(PARAMS, "kind");
pub const EXPIRE: Switch = Switch::named(PARAMS, "expire");
pub const ASKED: Number = Number::named(PARAMS, "asked");
const HASH_SEED: Number = Number::named(PARAMS, "hash_seed");
const DOUBLE_HASHING: Switch = Switch::named(PARAMS, "double_hashing");
const BITS_STAY: Switch = Switch::named(PARAMS, "bits_stay");
pub const DELETE_MEMBERS: Switch = Switch::named(PARAMS, "delete_members");
const COUNTERS_STICK: Switch = Switch::named(PARAMS, "counters_stick");
const UNDO_KICKS: Switch = Switch::named(PARAMS, "undo_kicks");
pub const REBUILD: Switch = Switch::named(PARAMS, "rebuild");
pub const REBUILD_ON_RESTART: Switch = Switch::named(PARAMS, "rebuild_on_restart");

/// How many keys a filter is made for.
pub fn planned(params: &Params) -> u64 {
    KEYS.get(params.choice(PLANNED)).copied().unwrap_or_else(|| params.count(CUSTOM_KEYS).into())
}

/// How many keys are inserted into each filter of a run with this many nodes.
pub fn inserted(params: &Params, nodes: u16) -> u64 {
    let most = INSERTED_MAX / u64::from(nodes.saturating_sub(1).max(1));
    (planned(params) * u64::from(params.count(INSERTED)) / 100).clamp(1, most)
}

/// The false positive rate to aim at.
pub fn target(params: &Params) -> f64 {
    TARGETS.get(params.choice(TARGET)).copied().unwrap_or(0.01)
}

pub fn memory_bits(params: &Params) -> u32 {
    let bits = match params.choice(SIZE_BY) {
        1 => sizing::bits_for(planned(params) as f64, target(params)) as u64,
        _ => planned(params) * u64::from(params.count(BITS_PER_KEY)),
    };
    u32::try_from(bits).unwrap_or(BITS_MAX).clamp(8, BITS_MAX)
}

pub fn hashing(params: &Params, shape: Shape) -> Hashing {
    let k = match params.choice(SIZE_BY) {
        0 => params.count(HASHES),
        _ => shape.best_k(planned(params) as f64),
    };
    Hashing {
        k: k.clamp(1, HASHES_MAX),
        seed: params.count(HASH_SEED).into(),
        is_double: params.on(DOUBLE_HASHING),
    }
}

/// The filter of a node other than the client.
pub fn shape(params: &Params, node: u16) -> Shape {
    let at = params.choice(KIND) + usize::from(node.saturating_sub(1));
    let kind = KINDS.get(at % KINDS.len()).copied().unwrap_or(Kind::Bloom);
    Shape::of(kind, memory_bits(params), planned(params))
}

pub fn rules(params: &Params) -> Rules {
    Rules {
        bits_stay: params.on(BITS_STAY),
        counters_stick: params.on(COUNTERS_STICK),
        undo_kicks: params.on(UNDO_KICKS),
    }
}
