//! What the reader may set, and what a client may ask.

use super::entry::{Entry, Key, Version};
use super::topology::Topology;
use super::{Kept, Stable};
use crate::common::fit::{is_among, refuse_if};
use engine::sim::sorted::SortedMap;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{ArgumentKind, Commands, NodeId, Params, Request, Tuning, params};

/// A node never goes back to an older value.
pub const NEWER_STAYS: &str = "newer-stays";
/// What was deleted stays deleted.
pub const DELETED_STAYS: &str = "deleted-stays-deleted";
/// Nobody holds an entry that nobody wrote.
pub const ONLY_WRITTEN: &str = "only-what-was-written";

params! {
    /// With push, a node sends its entries to a random peer. With pull, it asks the peer for newer
    /// entries.
    METHOD = method("In each round a node"): choice ["pushes", "pulls", "pushes and pulls"];

    /// With anti-entropy, a node spreads all its entries forever. With rumor mongering, it spreads
    /// only recent news, until it loses interest.
    SPREADS = spreads("What it spreads"): choice ["everything it has", "hot rumors"];

    /// How many random others a node contacts in each round.
    pub FANOUT = fanout("Fan-out"): 1..=10 nodes;

    /// How often each node gossips.
    pub INTERVAL = interval_ms("A round takes"): 100..=10_000 ms, default 100;

    /// For hot rumors. Demers et al. call these feedback with a counter, feedback with a coin,
    /// blind with a counter, and blind with a coin.
    STOPS_AFTER = stops_after("A node loses interest after"): choice [
        "k contacts that knew",
        "each contact that knew, with probability 1/k",
        "k contacts",
        "each contact, with probability 1/k",
    ];

    /// For hot rumors: the larger k is, the longer a node keeps spreading a rumor.
    pub K = k("k"): 1..=10, default 2;

    /// A node counts the peers that already knew its rumor. With this on, a peer that did not know
    /// resets the count.
    pub IN_A_ROW = in_a_row("Only contacts in a row count"): toggle, default on;

    /// For hot rumors: once in this many rounds, a node compares all its entries with a random
    /// peer. 0 means never.
    pub BACKUP_ROUNDS = backup_rounds("Anti-entropy interval"): 0..=100 rounds;

    /// A node contacts only nodes that it knows.
    TOPOLOGY = topology("Who knows whom"):
        choice ["everyone knows everyone", "a ring", "two groups and a bridge"];

    /// Off: all nodes begin their rounds together, as in the papers' models. On: each waits between
    /// half a round and one and a half.
    pub OWN_BEAT = own_beat("Each node has its own beat"): toggle;

    /// How long a node remembers that an entry was deleted.
    pub KEEP = keep_s("Keep tombstones for"): 1..=600 s, default 60;

    /// What the nodes know when a run begins.
    START = start("At the start"): choice ["node 0 has x = 7", "nobody has anything"];

    /// A node replaces an entry only by a newer version of it. Without this rule it keeps whatever
    /// arrived last.
    pub NEWER_WINS = newer_wins("The newer version wins"): rule protects NEWER_STAYS;

    /// A deleted entry leaves a tombstone behind, which spreads like a value. Without this rule
    /// it's just gone, and comes back from any copy.
    pub CERTIFICATES = certificates("Spread tombstones"): rule protects DELETED_STAYS;

    /// A node throws away a message whose checksum is wrong. Without this rule a flipped bit
    /// spreads like any other news.
    pub CHECKSUMS = checksums("Verify checksums"): rule protects ONLY_WRITTEN;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "fanout", "method", "interval_ms"])
    .with_live(&["fanout", "method", "k", "backup_rounds"])
    .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let of_rumors = [STOPS_AFTER.index(), K.index(), IN_A_ROW.index(), BACKUP_ROUNDS.index()];
    refuse_if(
        is_among(changed, &of_rumors) && !spreads_rumors(&settings.params),
        "This applies only to rumors. Let the nodes spread “hot rumors” first.",
    )
}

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

/// The disk of a node at the start of the run.
pub fn disk(params: &Params, node: NodeId) -> Stable {
    if params.choice(START) != 0 || node.0 != 0 {
        return Stable::default();
    }
    let version = Version { number: 1, node, tie: 7 };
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

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Write { key, value } => format!("write {key} = {value}"),
            Self::Delete { key } => format!("delete {key}"),
            Self::FlipBit => "flip a bit in its next message".to_owned(),
        })
    }
}
