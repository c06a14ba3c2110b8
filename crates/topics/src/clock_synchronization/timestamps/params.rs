//! What the reader may set, and what a client may ask.

use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, ParamSpec, Params, Protects, Request, Switch,
};

/// Real time is respected.
pub const EXTERNAL_ORDER: &str = "external-order";
/// Causes come before effects.
pub const CAUSAL_ORDER: &str = "causal-order";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "source",
        "Timestamps",
        &["wall clock", "TrueTime", "hybrid logical clock"],
        "Where the timestamp of a write comes from. In every case the write with the highest one wins.",
    ),
    ParamSpec::number(
        "epsilon_ms",
        "ε",
        1..=500,
        "ms",
        "For TrueTime: how far a clock may be from the true time. Nothing checks that it is true.",
    )
    .with_default(50),
    ParamSpec::number(
        "offset_ms",
        "Largest offset",
        10..=10_000,
        "ms",
        "For hybrid logical clocks: how far ahead of its own clock a node lets a timestamp be. 500 ms in CockroachDB.",
    )
    .with_step(10)
    .with_default(500),
    ParamSpec::rule(
        "commit_wait",
        "Commit wait",
        Protects::Invariant(EXTERNAL_ORDER),
        "For TrueTime: a write is shown to nobody until its timestamp has certainly passed.",
    ),
    ParamSpec::rule(
        "latest",
        "Take the latest possible time",
        Protects::Invariant(EXTERNAL_ORDER),
        "For TrueTime: the timestamp is the end of the interval that the time may be in. Without this rule it is the middle.",
    ),
    ParamSpec::rule(
        "merge",
        "Learn from timestamps",
        Protects::Invariant(CAUSAL_ORDER),
        "For hybrid logical clocks: a node never issues a lower timestamp than one it has seen.",
    ),
    ParamSpec::rule(
        "persist",
        "Remember the last timestamp",
        Protects::Invariant(CAUSAL_ORDER),
        "For hybrid logical clocks: the last timestamp is on disk. Without this rule a node may use it again after a crash.",
    ),
    ParamSpec::rule(
        "refuse_future",
        "Refuse timestamps from the future",
        Protects::Against("clock-poisoned"),
        "For hybrid logical clocks: a write whose timestamp is too far ahead is not accepted. Without this rule one wrong clock moves all.",
    ),
];

const SOURCE: Choices = Choices::named(PARAMS, "source");
pub const EPSILON: Duration = Duration::named(PARAMS, "epsilon_ms");
pub const OFFSET: Duration = Duration::named(PARAMS, "offset_ms");
pub const COMMIT_WAIT: Switch = Switch::named(PARAMS, "commit_wait");
pub const LATEST: Switch = Switch::named(PARAMS, "latest");
pub const MERGE: Switch = Switch::named(PARAMS, "merge");
pub const PERSIST: Switch = Switch::named(PARAMS, "persist");
pub const REFUSE_FUTURE: Switch = Switch::named(PARAMS, "refuse_future");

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
}
