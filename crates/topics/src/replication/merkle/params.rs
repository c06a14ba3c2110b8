//! What the reader may set, and what a client may ask.

use engine::sim::hash::{finish, fold};
use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, CommandCall, Commands, Params, Request, Tuning, params};

/// The newest version of a key is never lost.
pub const KEPT: &str = "newest-kept";
const KEYS: &[&str] = &["1,024", "256", "64", "16"];

params! {
    /// How many keys each copy has.
    COUNT = keys("Keys"): choice KEYS;

    /// At the start, only node 0 has this many writes. Their keys are random, so two may hit the
    /// same key.
    WRONG = wrong("Missed writes"): 0..=50, default 1;

    /// How often each node compares its copy with another node's.
    pub COMPARE = compare_ms("Anti-entropy interval"): 100..=20_000 ms, default 1_000;

    /// Two nodes compare the root first, and then only what is below hashes that differ. Turned
    /// off, they send each other every key.
    pub TREE = tree("Compare by a tree of hashes"): toggle, default on;

    /// Where two copies differ, the newer version wins. Without this rule a node takes over
    /// whatever it is sent.
    pub NEWER = newer("Keep the newer version"): rule protects KEPT;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "keys", "wrong", "compare_ms"]).counting("replica", "replicas", 0);

/// How many keys there are: a power of two.
pub fn keys(params: &Params) -> u32 {
    match params.choice(COUNT) {
        0 => 1_024,
        1 => 256,
        2 => 64,
        _ => 16,
    }
}

/// The keys that differ at the start, anywhere among all.
pub fn wrong(params: &Params) -> impl Iterator<Item = u32> + use<> {
    let keys = keys(params);
    let place = move |index: u32| (finish(fold(7, index.into())) % u64::from(keys)) as u32;
    (0..params.count(WRONG)).map(place)
}

/// What a client asks: write this key, here only.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Write(pub u32);

/// The key that a call writes.
pub fn written(call: &CommandCall) -> Option<Write> {
    Write::parse(call).ok()
}

impl Commands for Write {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "write",
        "Write a key",
        "Writes a new version of this key, here only, as if every message about it were lost.",
        |given| Ok(Write(given.number(0))),
    )
    .taking(&[("key", ArgumentKind::Number { min: 0, max: 1_023, default: 7 })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("write key {}", self.0))
    }
}
