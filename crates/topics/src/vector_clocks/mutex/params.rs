//! What the reader may set, and what a client may ask.

use engine::sim::{Commands, Duration, ParamSpec, Protects, Request, Switch};

/// At most one node has the resource.
pub const MUTUAL_EXCLUSION: &str = "mutual-exclusion";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number("work_ms", "Work", 10..=5_000, "ms", "How long a node keeps the resource.")
        .with_step(10)
        .with_default(100),
    ParamSpec::toggle(
        "asks",
        "Nodes ask on their own",
        "Each node asks for the resource again and again. You can tell any of them to ask at any time.",
    )
    .with_default(1),
    ParamSpec::number(
        "pause_ms",
        "Pause between requests",
        10..=5_000,
        "ms",
        "How long a node goes without the resource, on average, if it asks on its own.",
    )
    .with_step(10)
    .with_default(400),
    ParamSpec::rule(
        "in_order",
        "Handle messages in the order of sending",
        Protects::Invariant(MUTUAL_EXCLUSION),
        "Messages are numbered, and one that overtook another waits for it. Without this rule an acknowledgement can overtake the request that \
         its sender made earlier.",
    ),
    ParamSpec::rule(
        "hear_from_all",
        "Wait for a later stamp from every node",
        Protects::Invariant(MUTUAL_EXCLUSION),
        "A node takes the resource only when every other node has sent it a higher stamp than that of its request. Without this rule it knows \
         nothing of requests that are still on their way.",
    ),
    ParamSpec::rule(
        "break_ties",
        "Break ties by node",
        Protects::Invariant(MUTUAL_EXCLUSION),
        "Of two requests with the same stamp, the lower node's comes first. Without this rule both are first.",
    ),
];

pub const WORK: Duration = Duration::named(PARAMS, "work_ms");
pub const ASKS: Switch = Switch::named(PARAMS, "asks");
pub const PAUSE: Duration = Duration::named(PARAMS, "pause_ms");
pub const IN_ORDER: Switch = Switch::named(PARAMS, "in_order");
pub const HEAR_FROM_ALL: Switch = Switch::named(PARAMS, "hear_from_all");
pub const BREAK_TIES: Switch = Switch::named(PARAMS, "break_ties");

/// What a client asks: work once with the resource.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Enter;

impl Commands for Enter {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "enter",
        "Ask for the resource",
        "The node asks all others, works with the resource when its turn comes, and then answers.",
        |_| Ok(Enter),
    )];
}
