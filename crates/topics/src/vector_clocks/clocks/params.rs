//! What the reader may set, and what a client may ask.

use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, Commands, NodeId, ParamSpec, Protects, Request, Tuning, params};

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

params! {
    /// How many events each node generates on its own. Sending a message counts as an event.
    pub EVENTS = events("Events of each node"): 0..=200 events, default 4;

    /// How long a node waits until its next event, on average.
    pub PAUSE = pause_ms("Pause between events"): 10..=1_000 ms, default 100;

    /// How many of a node's own events send a message to some other node. The rest stay inside the
    /// node.
    pub SEND_PERCENT = send_percent("Events that send"): 0..=100 "%", step 10, default 50;

    /// A node that receives a message sets its Lamport clock at least to the stamp of the message.
    /// Without this rule a message's receipt can get a lower timestamp than its sending.
    pub TAKE_MAX = take_max("Move the clock past each message"): rule protects CLOCK_CONDITION;

    pub MERGE_VECTORS: Switch = MERGE_RULE;

    /// Both clocks count the receipt of a message. Without this rule a message can have the same
    /// stamp when it is sent and when it arrives.
    pub COUNT_RECEIPTS = count_receipts("Count receipts as events"): rule protects CLOCK_CONDITION;

    /// Nodes always keep both clocks. With this off, the picture shows only Lamport timestamps.
    pub SHOW_VECTORS = show_vectors("Show the vectors"): toggle, default on;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "events", "send_percent", "pause_ms"])
    .with_live(&["pause_ms", "send_percent", "show_vectors"]);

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

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Event => "count a local event".to_owned(),
            Self::Send(to) => format!("send a message to node {to}"),
        })
    }
}
