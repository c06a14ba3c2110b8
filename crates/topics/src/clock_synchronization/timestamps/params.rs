//! What the reader may set, and what a client may ask.

use crate::common::fit::refuse_if;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{ArgumentKind, Commands, Params, Request, Tuning, params};

/// Real time is respected.
pub const EXTERNAL_ORDER: &str = "external-order";
/// Causes come before effects.
pub const CAUSAL_ORDER: &str = "causal-order";

params! {
    /// Where the timestamp of a write comes from. In every case the write with the highest one
    /// wins.
    SOURCE = source("Timestamps"): choice ["wall clock", "TrueTime", "hybrid logical clock"];

    /// For TrueTime: how far a clock may be from the true time. Nothing checks that the clocks keep
    /// to this bound.
    pub EPSILON = epsilon_ms("Uncertainty (ε)"): 1..=500 ms, default 50;

    /// For hybrid logical clocks: how far ahead of its own clock a node lets a timestamp be. 500 ms
    /// in CockroachDB.
    pub OFFSET = offset_ms("Largest offset"): 10..=10_000 ms, default 500;

    /// For TrueTime: a write is shown to nobody until its timestamp has certainly passed.
    pub COMMIT_WAIT = commit_wait("Commit wait"): rule protects EXTERNAL_ORDER;

    /// For TrueTime: the timestamp is the upper end of the uncertainty interval. Without this rule
    /// it is the midpoint.
    pub LATEST = latest("Take the latest possible time"): rule protects EXTERNAL_ORDER;

    /// For hybrid logical clocks: a node never issues a lower timestamp than one it has seen.
    pub MERGE = merge("Learn from timestamps"): rule protects CAUSAL_ORDER;

    /// For hybrid logical clocks: the last timestamp is on disk. Without this rule a node may use
    /// it again after a crash.
    pub PERSIST = persist("Remember the last timestamp"): rule protects CAUSAL_ORDER;

    /// For hybrid logical clocks: a write whose timestamp is too far ahead is not accepted. Without
    /// this rule one wrong clock drags all the others forward.
    pub REFUSE_FUTURE = refuse_future("Refuse timestamps from the future"):
        rule against "clock-poisoned";
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "source"]).with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    let source = source(&settings.params);
    refuse_if(
        changed == Changed::Param(EPSILON.index()) && source != Source::TrueTime,
        "Only TrueTime has an ε. Choose those timestamps first.",
    )?;
    refuse_if(
        changed == Changed::Param(OFFSET.index()) && source != Source::Hybrid,
        "Only a hybrid logical clock checks the offset. Choose those timestamps first.",
    )
}

/// Where timestamps come from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Source {
    WallClock,
    TrueTime,
    Hybrid,
}

pub fn source(params: &Params) -> Source {
    match params.choice(SOURCE) {
        0 => Source::WallClock,
        1 => Source::TrueTime,
        _ => Source::Hybrid,
    }
}

/// What a client asks: store this value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Store(pub u16);

impl Commands for Store {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "write",
        "Write a value",
        "Asks the node to store this value. It answers once the write is done, and tells the other nodes.",
        |given| Ok(Store(given.number(0))),
    )
    .taking(&[("value", ArgumentKind::Number { min: 0, max: 999, default: 1 })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("write {}", self.0))
    }
}
