//! What the reader may set, and what a client may ask.

use super::entry::{Entry, Key, Version};
use super::topology::Topology;
use super::{Kept, Stable};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, NodeId, Number, ParamSpec, Params, Protects,
    Request, Switch,
};

/// A node never goes back to an older value.
pub const NEWER_STAYS: &str = "newer-stays";
/// What was deleted stays deleted.
pub const DELETED_STAYS: &str = "deleted-stays-deleted";
/// Nobody holds an entry that nobody wrote.
pub const ONLY_WRITTEN: &str = "only-what-was-written";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "method",
        "In each round a node",
        &["pushes", "pulls", "pushes and pulls"],
        "Push: it tells a random other node what it has. Pull: it asks one what is newer there.",
    ),
    ParamSpec::choice(
        "spreads",
        "What it spreads",
        &["everything it has", "hot rumors"],
        "Everything, forever: anti-entropy. Or only what is hot, until it loses interest: rumor mongering.",
    ),
    ParamSpec::number(
        "fanout",
        "Fan-out",
        1..=5,
        "nodes",
        "How many random others a node contacts in each round.",
    ),
    ParamSpec::number("interval_ms", "A round takes", 100..=10_000, "ms", "How often each node gossips.")
        .with_step(100)
        .with_default(100),
    ParamSpec::choice(
        "stops_after",
        "A node loses interest after",
        &["k contacts that knew", "each contact that knew, with probability 1/k", "k contacts", "each contact, with probability 1/k"],
        "For hot rumors. Demers et al. call these feedback with a counter, feedback with a coin, blind with a counter, and blind with a coin.",
    ),
    ParamSpec::number("k", "k", 1..=10, "", "For hot rumors: the larger it is, the longer a node goes on.")
        .with_default(2),
    ParamSpec::toggle(
        "in_a_row",
        "Only contacts in a row count",
        "For k contacts that knew: a contact for which the rumor was news sets the count back to 0.",
    )
    .with_default(1),
    ParamSpec::number(
        "backup_rounds",
        "Compare everything every",
        0..=100,
        "rounds",
        "For hot rumors: in each such round, a node compares all that it has with a random other. At 0 it never does.",
    ),
    ParamSpec::choice(
        "topology",
        "Who knows whom",
        &["everyone knows everyone", "a ring", "two groups and a bridge"],
        "A node contacts only nodes that it knows.",
    ),
    ParamSpec::toggle(
        "own_beat",
        "Each node has its own beat",
        "Off: all nodes begin their rounds together, as in the papers' models. On: each waits between half a round and one and a half.",
    ),
    ParamSpec::number(
        "keep_s",
        "Keep death certificates for",
        1..=600,
        "s",
        "How long a node remembers that an entry was deleted.",
    )
    .with_default(60),
    ParamSpec::choice(
        "start",
        "At the start",
        &["node 0 has x = 7", "nobody has anything"],
        "Read at the start of a run.",
    ),
    ParamSpec::rule(
        "newer_wins",
        "The newer version wins",
        Protects::Invariant(NEWER_STAYS),
        "A node replaces an entry only by a newer version of it. Without this rule it keeps whatever arrived last.",
    ),
    ParamSpec::rule(
        "certificates",
        "Spread death certificates",
        Protects::Invariant(DELETED_STAYS),
        "A deleted entry leaves a certificate behind, which spreads like a value. Without this rule it's just gone, and comes back from any copy.",
    ),
    ParamSpec::rule(
        "checksums",
        "Verify checksums",
        Protects::Invariant(ONLY_WRITTEN),
        "A node throws away a message whose checksum is wrong. Without this rule a flipped bit spreads like any other news.",
    ),
];

const METHOD: Choices = Choices::named(PARAMS, "method");
const SPREADS: Choices = Choices::named(PARAMS, "spreads");
pub const FANOUT: Number = Number::named(PARAMS, "fanout");
pub const INTERVAL: Duration = Duration::named(PARAMS, "interval_ms");
const STOPS_AFTER: Choices = Choices::named(PARAMS, "stops_after");
pub const K: Number = Number::named(PARAMS, "k");
pub const IN_A_ROW: Switch = Switch::named(PARAMS, "in_a_row");
pub const BACKUP_ROUNDS: Number = Number::named(PARAMS, "backup_rounds");
const TOPOLOGY: Choices = Choices::named(PARAMS, "topology");
pub const OWN_BEAT: Switch = Switch::named(PARAMS, "own_beat");
pub const KEEP: Duration = Duration::named(PARAMS, "keep_s");
const START: Choices = Choices::named(PARAMS, "start");
pub const NEWER_WINS: Switch = Switch::named(PARAMS, "newer_wins");
pub const CERTIFICATES: Switch = Switch::named(PARAMS, "certificates");
pub const CHECKSUMS: Switch = Switch::named(PARAMS, "checksums");

/// Whether nodes push, and whether they pull.
pub fn ways(params: &Params) -> (bool, bool) {
    let method = params.choice(METHOD);
    (method != 1, method != 0)
}

/// Whether nodes spread only what is hot, and stop.
pub fn spreads_rumors(params: &Params) -> bool {
    params.choice(SPREADS) == 1
}

/// When a node loses interest in a rumor.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stop {
    /// Only contacts count that knew the rumor already; else all do.
    pub feedback: bool,
    /// With probability 1/k after each contact; else after k of them.
    pub coin: bool,
}

/// The rule in use.
pub fn stop(params: &Params) -> Stop {
    let choice = params.choice(STOPS_AFTER);
    Stop { feedback: choice < 2, coin: choice % 2 == 1 }
}

/// Who may talk to whom.
pub fn topology(params: &Params) -> Topology {
    Topology::ALL.get(params.choice(TOPOLOGY)).copied().unwrap_or(Topology::Everyone)
}

/// The disk of a node that never ran.
pub fn disk(params: &Params, node: NodeId) -> Stable {
    if params.choice(START) != 0 || node.0 != 0 {
        return Stable::default();
    }
    let version = Version { number: 1, node };
    let entry = Entry { version, value: Some(7), written_us: 0 };
    Stable { database: SortedMap::from([('x', Kept { entry, since_us: 0 })]), highest: 1 }
}

/// What clients ask.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Write {
        key: Key,
        value: u32,
    },
    Delete {
        key: Key,
    },
    /// Not a client's wish, but what bad memory does.
    FlipBit,
}

const KEY: (&str, ArgumentKind) = ("key", ArgumentKind::Text { default: "x" });

fn key_of(text: &str) -> Result<Key, String> {
    match text.as_bytes() {
        [letter] if letter.is_ascii_lowercase() => Ok(char::from(*letter)),
        _ => Err("Type one small letter, from a to z.".to_owned()),
    }
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "write",
            "Write",
            "Writes a value at this node. The others hear of it by gossip.",
            |given| Ok(Command::Write { key: key_of(given.text(0))?, value: given.number(1) }),
        )
        .taking(&[KEY, ("value", ArgumentKind::Number { min: 0, max: 99, default: 8 })]),
        Request::new("delete", "Delete", "Deletes an entry at this node.", |given| {
            Ok(Command::Delete { key: key_of(given.text(0))? })
        })
        .taking(&[KEY]),
        Request::new(
            "flip-bit",
            "Flip a bit",
            "One bit will be wrong in the next entry that this node sends.",
            |_| Ok(Command::FlipBit),
        ),
    ];
}
