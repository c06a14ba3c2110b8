//! What the reader may set, and what a client may ask.

use crate::byzantine_faults::theory;
use crate::common::letter::Letter;
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, NodeId, Number, ParamSpec, Params, Protects,
    Request, Switch,
};

/// The invariant that the rules protect.
pub const AGREEMENT: &str = "agreement";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "liar",
        "Who lies",
        &["nobody", "node 0", "node 1", "node 2", "node 3", "node 4", "node 5", "node 6"],
        "The liar may say anything, but it can't sign for others. Node 0 is the first primary.",
    ),
    ParamSpec::choice(
        "lies",
        "What the liar does",
        &["any two stories", "one story for even numbers, one for odd", "nothing"],
        "As primary, it gives one number to two requests. As backup, it claims things in a view change. “Any” is drawn at random; the \
         Explorer tries every combination.",
    ),
    ParamSpec::choice(
        "quorum",
        "Quorum",
        &["large enough", "1", "2", "3", "4", "5", "6", "7"],
        "How many replicas must agree. Large enough means that any two quorums share a correct replica.",
    ),
    ParamSpec::number(
        "patience_ms",
        "Patience",
        50..=10_000,
        "ms",
        "How long a replica waits for a request to be executed before it asks for another primary. Doubles with each view change.",
    )
    .with_step(50)
    .with_default(500),
    ParamSpec::number(
        "checkpoint_every",
        "Requests between checkpoints",
        1..=100,
        "",
        "After this many requests the replicas compare their states and forget how they got there.",
    )
    .with_default(8),
    ParamSpec::rule(
        "commit_phase",
        "Commit before executing",
        Protects::Invariant(AGREEMENT),
        "A replica executes a request once a quorum has it prepared. Without this rule it executes what only it may have prepared, and the \
         next primary may not hear of it.",
    ),
    ParamSpec::rule(
        "check_certificates",
        "Demand proof of what was prepared",
        Protects::Invariant(AGREEMENT),
        "In a view change, a replica shows the signed messages that prepared a request. Without this rule its word is enough.",
    ),
    ParamSpec::rule(
        "check_new_view",
        "Check what a new primary proposes",
        Protects::Invariant(AGREEMENT),
        "The backups work out for themselves what the new view has to carry over. Without this rule they believe the new primary.",
    ),
    ParamSpec::rule(
        "null_requests",
        "Fill gaps with null requests",
        Protects::Against("gap-left"),
        "If nobody has prepared anything for a number, the new view gives it to a request that does nothing. Without this rule nothing after \
         it can be executed.",
    ),
];

const LIAR: Choices = Choices::named(PARAMS, "liar");
pub const LIES: Choices = Choices::named(PARAMS, "lies");
const QUORUM: Choices = Choices::named(PARAMS, "quorum");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const CHECKPOINT_EVERY: Number = Number::named(PARAMS, "checkpoint_every");
pub const COMMIT_PHASE: Switch = Switch::named(PARAMS, "commit_phase");
pub const CHECK_CERTIFICATES: Switch = Switch::named(PARAMS, "check_certificates");
pub const CHECK_NEW_VIEW: Switch = Switch::named(PARAMS, "check_new_view");
pub const NULL_REQUESTS: Switch = Switch::named(PARAMS, "null_requests");

/// Whether that node is the liar.
pub fn is_liar(params: &Params, node: NodeId) -> bool {
    params.choice(LIAR) == node.index() + 1
}

/// How many replicas must say the same.
pub fn quorum(params: &Params, replicas: u16) -> usize {
    let enough = theory::quorum(replicas, theory::tolerated(replicas));
    match params.choice(QUORUM) {
        0 => usize::from(enough),
        size => size.min(usize::from(replicas)),
    }
}

/// What a client asks: append this letter.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Append(pub Letter);

impl Commands for Append {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "append",
        "Append a letter",
        "Asks the replicas to append this letter to their text. Each letter is written once: a client that asks again gets the same answer.",
        |given| Letter::typed(given.text(0)).map(Append),
    )
    .taking(&[("letter", ArgumentKind::Text { default: "A" })])];
}
