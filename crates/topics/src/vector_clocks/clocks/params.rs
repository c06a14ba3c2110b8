//! What the reader may set, and what a client may ask.

use engine::sim::{
    ArgumentKind, Commands, Duration, NodeId, Number, ParamSpec, Protects, Request, Switch,
};

/// If an event happened before another, its Lamport stamp is lower.
pub const CLOCK_CONDITION: &str = "clock-condition";
/// An event happened before another exactly if its vector is lower.
pub const VECTORS_EXACT: &str = "vectors-exact";

/// The replay of a log has this rule too.
pub const MERGE_RULE: ParamSpec = ParamSpec::rule(
    "merge_vectors",
    "Merge vectors",
    Protects::Invariant(VECTORS_EXACT),
    "A node that receives a message takes the larger of each entry. Without this rule a vector knows of its own node only, and all events on \
         different nodes look concurrent.",
);

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "events",
        "Events of each node",
        0..=200,
        "events",
        "How many events each node generates on its own, the messages it sends included. Read at the start of a run.",
    )
    .with_default(4),
    ParamSpec::number(
        "pause_ms",
        "Pause between events",
        10..=1_000,
        "ms",
        "How long a node waits until its next event, on average.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "send_percent",
        "Events that send a message",
        0..=100,
        "%",
        "How many of a node's own events send a message to some other node. The rest stay inside the node.",
    )
    .with_step(10)
    .with_default(50),
    ParamSpec::rule(
        "take_max",
        "Move the clock past each message",
        Protects::Invariant(CLOCK_CONDITION),
        "A node that receives a message sets its Lamport clock at least to the stamp of the message. Without this rule a message can arrive \
         before it was sent, by the stamps.",
    ),
    MERGE_RULE,
    ParamSpec::rule(
        "count_receipts",
        "Count receipts as events",
        Protects::Invariant(CLOCK_CONDITION),
        "Both clocks count the receipt of a message. Without this rule a message can have the same stamp when it is sent and when it arrives.",
    ),
];

pub const EVENTS: Number = Number::named(PARAMS, "events");
pub const PAUSE: Duration = Duration::named(PARAMS, "pause_ms");
pub const SEND_PERCENT: Number = Number::named(PARAMS, "send_percent");
pub const TAKE_MAX: Switch = Switch::named(PARAMS, "take_max");
pub const MERGE_VECTORS: Switch = Switch::named(PARAMS, "merge_vectors");
pub const COUNT_RECEIPTS: Switch = Switch::named(PARAMS, "count_receipts");

/// What a client tells a node to do.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Deed {
    /// Something that no other node hears of.
    Event,
    /// Send a message to that node.
    Send(NodeId),
}

impl Commands for Deed {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "event",
            "Let something happen",
            "A local event that no other node hears about. Both clocks count it.",
            |_| Ok(Deed::Event),
        ),
        Request::new(
            "send",
            "Send a message",
            "Sends a message to another node, with the stamps of both clocks.",
            |given| Ok(Deed::Send(NodeId(given.number(0)))),
        )
        .taking(&[("to", ArgumentKind::Number { min: 0, max: 5, default: 1 })]),
    ];
}
