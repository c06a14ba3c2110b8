//! What the reader may set, and what a client may ask.

use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, NodeId, ParamSpec, Params, Protects, Request, Switch,
};

/// The invariant on the sum.
pub const MONEY: &str = "money-conserved";
/// The invariant on the cut.
pub const CONSISTENT: &str = "consistent-cut";
/// The fact that a snapshot will never be complete.
pub const STUCK: &str = "snapshot-stuck";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "method",
        "How a snapshot is taken",
        &["markers", "colors", "ask every node", "by hand"],
        "Markers: Chandy and Lamport. Colors: Lai and Yang. By hand: each node records when you tell it to, and tells nobody.",
    ),
    ParamSpec::number(
        "every_ms",
        "Time between payments",
        0..=2_000,
        "ms",
        "How often each node pays another, on average. With 0, only when you ask. Read at the start and after each payment.",
    )
    .with_step(10)
    .with_default(200),
    ParamSpec::rule(
        "marker_first",
        "Send the markers at once",
        Protects::Invariant(CONSISTENT),
        "A node sends its markers in the same step in which it records. Without this rule they leave 50 ms later, and a payment may get ahead.",
    ),
    ParamSpec::rule(
        "forward_markers",
        "Every node sends markers",
        Protects::Against(STUCK),
        "A node that records because of a marker sends markers of its own. Without this rule, only the first node does.",
    ),
    ParamSpec::rule(
        "record_channels",
        "Record the channels",
        Protects::Invariant(MONEY),
        "Money in flight belongs to the snapshot. Without this rule only the accounts are recorded, and that money is missing.",
    ),
    ParamSpec::rule(
        "stop_at_marker",
        "Close each channel at its marker",
        Protects::Invariant(MONEY),
        "What follows the marker was sent after the cut. Without this rule a node records all channels until its last marker, and counts money twice.",
    ),
    ParamSpec::rule(
        "record_first",
        "Record before a later transfer",
        Protects::Invariant(CONSISTENT),
        "With colors: a node that gets money sent after the cut records its own state first. Without this rule it waits until it is told.",
    ),
];

const METHOD: Choices = Choices::named(PARAMS, "method");
pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
pub const MARKER_FIRST: Switch = Switch::named(PARAMS, "marker_first");
pub const FORWARD_MARKERS: Switch = Switch::named(PARAMS, "forward_markers");
pub const RECORD_CHANNELS: Switch = Switch::named(PARAMS, "record_channels");
pub const STOP_AT_MARKER: Switch = Switch::named(PARAMS, "stop_at_marker");
pub const RECORD_FIRST: Switch = Switch::named(PARAMS, "record_first");

/// How a snapshot is taken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Method {
    Markers,
    Colors,
    AskAll,
    ByHand,
}

/// The one that the reader has chosen.
pub fn method(params: &Params) -> Method {
    match params.choice(METHOD) {
        1 => Method::Colors,
        2 => Method::AskAll,
        3 => Method::ByHand,
        _ => Method::Markers,
    }
}

/// What a client asks.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Take a snapshot.
    Snapshot,
    /// Pay another node.
    Transfer { to: NodeId, amount: u32 },
    /// Pay 10 to a node that passes them on, and so on.
    Relay { to: NodeId, hops: u8 },
}

const TO: ArgumentKind = ArgumentKind::Number { min: 0, max: 5, default: 1 };

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "snapshot",
            "Take a snapshot",
            "The node records its state, and does what the chosen method asks for next.",
            |_| Ok(Command::Snapshot),
        ),
        Request::new(
            "transfer",
            "Pay another node",
            "Takes money out of this account, and sends it to another.",
            |given| Ok(Command::Transfer { to: NodeId(given.number(0)), amount: given.number(1) }),
        )
        .taking(&[("to", TO), ("amount", ArgumentKind::Number { min: 1, max: 100, default: 10 })]),
        Request::new(
            "relay",
            "Start an errand",
            "Sends 10 to another node, which passes it on to the next at once, and so on for this many hops.",
            |given| Ok(Command::Relay { to: NodeId(given.number(0)), hops: given.number(1) }),
        )
        .taking(&[("to", TO), ("hops", ArgumentKind::Number { min: 1, max: 50, default: 10 })]),
    ];
}
