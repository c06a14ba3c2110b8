//! What the reader may set, and what a client may ask.

use crate::common::letter::Letter;
use crate::paxos::rules;
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, NodeId, ParamSpec, Params, Protects, Request, Switch,
};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "proposers",
        "Who proposes at the start",
        &["nobody", "node 0", "nodes 0 and 1", "nodes 0, 1, and 2"],
        "Node 0 proposes A, node 1 proposes B, and node 2 proposes C. Read at the start of a run.",
    )
    .with_default(2),
    ParamSpec::number(
        "patience_ms",
        "Patience",
        10..=5_000,
        "ms",
        "A proposer that has no quorum after this long starts a new ballot.",
    )
    .with_step(10)
    .with_default(500),
    ParamSpec::number(
        "backoff_ms",
        "Longest backoff",
        0..=1_000,
        "ms",
        "A proposer that was refused waits a random time, at most this long, before it starts a new ballot.",
    )
    .with_step(10)
    .with_default(200),
    rules::PHASE_1,
    rules::PHASE_2,
    rules::KEEP_PROMISES,
    ParamSpec::rule(
        "accepting_promises",
        "To accept is to promise",
        Protects::Invariant(rules::ONE_VALUE),
        "An acceptor that accepts a proposal takes part in no lower ballot from then on, even if it never promised that one. The paper's text \
         doesn't say so.",
    ),
    rules::ADOPT_ACCEPTED,
    ParamSpec::rule(
        "highest_ballot",
        "Of several values, adopt the latest",
        Protects::Invariant(rules::ONE_VALUE),
        "If acceptors report different values, the highest ballot's value wins. Without this rule the proposer takes the lowest ballot's.",
    ),
    rules::PERSIST,
    ParamSpec::rule(
        "unique_ballots",
        "No two proposers share a ballot",
        Protects::Invariant(rules::ONE_VALUE),
        "A ballot is a number and the node that started it. Without this rule it is only a number, and two nodes may pick the same one.",
    ),
    ParamSpec::rule(
        "back_off",
        "Wait after a refusal",
        Protects::Against("ballot-10"),
        "A proposer that was refused gives the other one time to finish. Without this rule it starts a higher ballot at once, and so does the \
         other.",
    ),
];

const PROPOSERS: Choices = Choices::named(PARAMS, "proposers");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const BACKOFF: Duration = Duration::named(PARAMS, "backoff_ms");
pub const PHASE_1: Choices = Choices::named(PARAMS, "phase_1");
pub const PHASE_2: Choices = Choices::named(PARAMS, "phase_2");
pub const KEEP_PROMISES: Switch = Switch::named(PARAMS, "keep_promises");
pub const ACCEPTING_PROMISES: Switch = Switch::named(PARAMS, "accepting_promises");
pub const ADOPT_ACCEPTED: Switch = Switch::named(PARAMS, "adopt_accepted");
pub const HIGHEST_BALLOT: Switch = Switch::named(PARAMS, "highest_ballot");
pub const PERSIST: Switch = Switch::named(PARAMS, "persist");
pub const UNIQUE_BALLOTS: Switch = Switch::named(PARAMS, "unique_ballots");
pub const BACK_OFF: Switch = Switch::named(PARAMS, "back_off");

/// How many nodes propose at the start, from node 0 on.
pub fn proposers(params: &Params) -> u16 {
    u16::try_from(params.choice(PROPOSERS)).unwrap_or(0)
}

/// What a node proposes of its own accord: node 0 A, node 1 B.
pub fn own_value(node: NodeId) -> Letter {
    Letter::nth(node.0.into())
}

/// What a client asks: get this value chosen, or tell me which one is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Propose(pub Letter);

impl Commands for Propose {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "propose",
        "Propose a value",
        "Asks the node to get this value chosen. It answers once a value is chosen, which may differ.",
        |given| Letter::typed(given.text(0)).map(Propose),
    )
    .taking(&[("value", ArgumentKind::Text { default: "C" })])];
}
