//! What the reader may set, and what a client may ask.

use super::SERVERS;
use super::versions::Rules;
use engine::sim::tuning::SIZE;
use engine::sim::{ArgumentKind, Commands, NodeId, Params, Request, Tuning, params};

/// No version goes that nobody replaced.
pub const NO_LOST_WRITE: &str = "no-lost-write";
/// No version stays that somebody replaced.
pub const NO_FALSE_SIBLING: &str = "no-false-sibling";

params! {
    /// How many times each client writes on its own. The clients take turns.
    pub WRITES = writes("Writes of each client"): 0..=50 writes, default 5;

    /// How long a client waits between two of its writes.
    pub EVERY = every_ms("Time between writes"): 100..=5_000 ms, default 400;

    /// Every other client reads and writes at node 1. Otherwise all of them use node 0.
    SPREAD = spread("Clients use both servers"): toggle;

    /// A write replaces only versions that its client had read. Without this rule it replaces
    /// everything at its server, and the other client's write is lost.
    KEEP_UNSEEN = keep_unseen("Keep what the writer had not seen"): rule protects NO_LOST_WRITE;

    /// Each version remembers which write created it. Without this rule all versions share one
    /// version vector, and the server cannot tell which of them a client had read.
    DOTS = dots("Give each version a dot"): rule protects NO_FALSE_SIBLING;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "writes", "every_ms"])
    .counting("client", "clients", super::SERVERS)
    .with_live(&["every_ms"]);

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

    fn in_words(&self) -> Option<String> {
        Some(match self {
            Self::Read => "read all versions".to_owned(),
            Self::Write(value) => format!("write {value}"),
        })
    }
}
