//! What the reader may set, and what a client may ask.

use super::SERVERS;
use super::versions::Rules;
use engine::sim::{
    ArgumentKind, Commands, Duration, NodeId, Number, ParamSpec, Params, Protects, Request, Switch,
};

/// No version goes that nobody replaced.
pub const NO_LOST_WRITE: &str = "no-lost-write";
/// No version stays that somebody replaced.
pub const NO_FALSE_SIBLING: &str = "no-false-sibling";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "writes",
        "Writes of each client",
        0..=50,
        "writes",
        "How often each client writes on its own. The clients take turns. Read at the start of a run.",
    )
    .with_default(5),
    ParamSpec::number(
        "every_ms",
        "Time between a client's writes",
        100..=5_000,
        "ms",
        "How long a client waits after a write of its own until the next.",
    )
    .with_step(100)
    .with_default(400),
    ParamSpec::toggle(
        "spread",
        "Clients use both servers",
        "Every other client reads and writes at node 1. Otherwise all of them use node 0.",
    ),
    ParamSpec::rule(
        "keep_unseen",
        "Keep what the writer had not seen",
        Protects::Invariant(NO_LOST_WRITE),
        "A write replaces only versions that its client had read. Without this rule it replaces everything at its server, and the other \
         client's write is lost.",
    ),
    ParamSpec::rule(
        "dots",
        "Give each version a dot",
        Protects::Invariant(NO_FALSE_SIBLING),
        "Each version remembers which write it is. Without this rule all versions share one version vector, and the server cannot tell which of \
         them a client had read.",
    ),
];

pub const WRITES: Number = Number::named(PARAMS, "writes");
pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
const SPREAD: Switch = Switch::named(PARAMS, "spread");
const KEEP_UNSEEN: Switch = Switch::named(PARAMS, "keep_unseen");
const DOTS: Switch = Switch::named(PARAMS, "dots");

/// The rules that are on.
pub fn rules(params: &Params) -> Rules {
    Rules { has_dots: params.on(DOTS), keeps_unseen: params.on(KEEP_UNSEEN) }
}

/// The server that a client uses.
pub fn server_of(client: NodeId, params: &Params) -> NodeId {
    NodeId(if params.on(SPREAD) { client.0 % SERVERS } else { 0 })
}

/// What a client is told to do.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Wish {
    /// See which versions there are.
    Read,
    /// Replace what it has seen by this.
    Write(u16),
}

impl Commands for Wish {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "read",
            "Read",
            "The client asks its server for all versions, and remembers that it has seen them.",
            |_| Ok(Wish::Read),
        ),
        Request::new(
            "write",
            "Write a number",
            "The client writes this in place of the versions that it has seen. It does not read first.",
            |given| Ok(Wish::Write(given.number(0))),
        )
        .taking(&[("value", ArgumentKind::Number { min: 0, max: 999, default: 7 })]),
    ];
}
