//! What the reader may set.

use crate::consistent_hashing::placement::{METHODS, Method, Rules};
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

/// Primes, for a table in which every backend's list meets every entry.
const TABLE_SIZES: [u32; 4] = [13, 101, 251, 1_009];

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "method",
        "Placement",
        METHODS,
        "How a key's node is found. A change takes effect at the next join or leave, when keys move to where the new method puts them.",
    )
    .with_default(1),
    ParamSpec::number(
        "keys",
        "Keys at the start",
        1..=500,
        "keys",
        "Keys 0, 1, 2 … that are there when the run begins. Read at the start of a run.",
    )
    .with_default(60),
    ParamSpec::number(
        "members",
        "Storage nodes at the start",
        1..=10,
        "nodes",
        "Nodes 1, 2 … store keys when the run begins; the others are spare. Read at the start of a run.",
    )
    .with_default(4),
    ParamSpec::number(
        "tokens",
        "Virtual nodes",
        1..=256,
        "a node",
        "Places on the ring for a node of weight 1. Takes effect at the next join or leave.",
    )
    .with_default(16),
    ParamSpec::number(
        "replicas",
        "Copies of a key",
        1..=3,
        "copies",
        "Length of a key's preference list. Read at the start of a run.",
    ),
    ParamSpec::number(
        "batch",
        "Keys in a hand-off",
        1..=50,
        "keys",
        "Keys that travel in one message. With 1, each key that moves is a message of its own.",
    ),
    ParamSpec::number(
        "epsilon_percent",
        "Bounded loads: ε",
        0..=200,
        "%",
        "No node holds more than (1 + ε) times the average. Takes effect at the next join or leave.",
    )
    .with_default(25),
    ParamSpec::choice(
        "table",
        "Maglev: entries of the table",
        &["13", "101", "251", "1,009"],
        "A prime. The larger it is, the more evenly keys are spread. Takes effect at the next join or leave.",
    )
    .with_default(2),
    ParamSpec::number(
        "hash_seed",
        "Seed of the hash function",
        0..=999,
        "",
        "Another seed puts every key and every node elsewhere. Takes effect at the next join or leave.",
    ),
    ParamSpec::number(
        "retry_ms",
        "Try again after",
        50..=5_000,
        "ms",
        "How long to wait for an answer before sending the same message again.",
    )
    .with_step(50)
    .with_default(300),
    ParamSpec::rule(
        "distinct",
        "Copies on distinct nodes",
        Protects::Invariant("no-lost-key"),
        "A preference list skips virtual nodes of a machine that it already has. Without this rule all copies of a key may be on one machine.",
    ),
    ParamSpec::rule(
        "delete_after_ack",
        "Delete after the acknowledgement",
        Protects::Invariant("no-lost-key"),
        "A node keeps the keys that it hands off until the receiver has them on disk. Without this rule a lost message is a lost key.",
    ),
    ParamSpec::rule(
        "fetch_missing",
        "Fetch missing keys on demand",
        Protects::Invariant("reads-find-keys"),
        "A new owner that is asked for a key still on its way fetches it from the old owner first. Without this rule it says that there is no such key.",
    ),
];

const METHOD: Choices = Choices::named(PARAMS, "method");
pub const KEYS: Number = Number::named(PARAMS, "keys");
pub const MEMBERS: Number = Number::named(PARAMS, "members");
const TOKENS: Number = Number::named(PARAMS, "tokens");
const REPLICAS: Number = Number::named(PARAMS, "replicas");
pub const BATCH: Number = Number::named(PARAMS, "batch");
const EPSILON: Number = Number::named(PARAMS, "epsilon_percent");
const TABLE: Choices = Choices::named(PARAMS, "table");
const HASH_SEED: Number = Number::named(PARAMS, "hash_seed");
pub const RETRY: Duration = Duration::named(PARAMS, "retry_ms");
const DISTINCT: Switch = Switch::named(PARAMS, "distinct");
pub const DELETE_AFTER_ACK: Switch = Switch::named(PARAMS, "delete_after_ack");
pub const FETCH_MISSING: Switch = Switch::named(PARAMS, "fetch_missing");

/// How keys are placed, as set.
pub fn rules(params: &Params) -> Rules {
    Rules {
        method: Method::of(params.choice(METHOD)),
        seed: params.count(HASH_SEED),
        tokens: params.count(TOKENS),
        table: TABLE_SIZES.get(params.choice(TABLE)).copied().unwrap_or(13),
        epsilon_percent: params.count(EPSILON),
        keys: params.count(KEYS),
        replicas: params.count(REPLICAS),
        distinct: params.on(DISTINCT),
    }
}
