//! What the reader may set.

use crate::common::quorum::{SIZES, quorum};
use crate::common::quorum_register;
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

/// What a replica does before it answers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Asks {
    /// It asks a quorum.
    Quorum,
    /// It asks nobody.
    Nobody,
}

impl Asks {
    /// What is set.
    pub fn of(params: &Params) -> Self {
        if params.choice(ASKS) == 0 { Asks::Quorum } else { Asks::Nobody }
    }
}

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "asks",
        "Before it answers, a replica asks",
        &["a quorum", "nobody"],
        "With a quorum, the replicas answer like a single machine, or not at all. A replica that asks nobody always answers, and tells the \
         others afterward.",
    ),
    ParamSpec::choice(
        "reads",
        "Quorum: replicas that a read asks (R)",
        SIZES,
        "How many copies a read has to see before it returns the latest of them, its own replica included.",
    ),
    ParamSpec::choice(
        "writes",
        "Quorum: replicas that must store a write (W)",
        SIZES,
        "How many replicas have to store a value before its client is told that it is written, its own replica included.",
    ),
    ParamSpec::number(
        "patience_ms",
        "Patience of clients",
        50..=20_000,
        "ms",
        "A client that has no answer after this long gives up.",
    )
    .with_step(50)
    .with_default(1_000),
    ParamSpec::number(
        "clients_ms",
        "Time between requests of a client",
        0..=10_000,
        "ms",
        "Each replica has a client that writes and reads in turn, on average this often. With 0 there are only your own requests.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::number(
        "without_clients",
        "Replicas without clients",
        0..=4,
        "",
        "The load balancer sends no clients to this many replicas, from node 0 on. Their clients ask the others.",
    ),
    ParamSpec::number(
        "down_percent",
        "Machines that are down",
        0..=50,
        "%",
        "Each machine is down for the whole run with this probability. Drawn when it starts.",
    ),
    ParamSpec::number(
        "compare_ms",
        "Time between comparisons of copies",
        100..=10_000,
        "ms",
        "How often a replica that asks nobody before answering fetches missing writes from another (anti-entropy).",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::rule(
        "count_silent",
        "Quorum: count silent replicas too",
        Protects::Invariant("linearizable"),
        "A majority is more than half of all replicas, whether they answer or not. Without this rule a replica soon writes off those that \
         are silent, and both sides of a partition go on without each other.",
    ),
    quorum_register::ASK_FIRST,
    quorum_register::WRITE_BACK,
    ParamSpec::rule(
        "persist",
        "Quorum: write to disk before answering",
        Protects::Invariant("linearizable"),
        "A replica still has its copy after a crash. Without this rule it comes back with nothing, and a majority may have forgotten a write.",
    ),
    ParamSpec::rule(
        "timeout_is_unknown",
        "Quorum: a timeout is not a failure",
        Protects::Invariant("linearizable"),
        "A client that gives up does not know whether its write took effect, or still will. Without this rule it is told that the write \
         failed.",
    ),
    ParamSpec::rule(
        "keep_both",
        "Nobody: keep both of two conflicting writes",
        Protects::Invariant("nothing-lost"),
        "If neither writer had seen the other's value, the replicas keep both until somebody writes again. Without this rule the value with \
         the higher stamp wins, and the other is gone (last writer wins).",
    ),
    ParamSpec::rule(
        "anti_entropy",
        "Nobody: compare copies now and then",
        Protects::Against("apart-for-good"),
        "Replicas ask each other for writes that they lack. Without this rule a copy that was lost on the way is never sent again.",
    ),
];

const ASKS: Choices = Choices::named(PARAMS, "asks");
const READS: Choices = Choices::named(PARAMS, "reads");
const WRITES: Choices = Choices::named(PARAMS, "writes");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const CLIENTS: Duration = Duration::named(PARAMS, "clients_ms");
const WITHOUT_CLIENTS: Number = Number::named(PARAMS, "without_clients");
pub const DOWN: Number = Number::named(PARAMS, "down_percent");
pub const COMPARE: Duration = Duration::named(PARAMS, "compare_ms");
pub const COUNT_SILENT: Switch = Switch::named(PARAMS, "count_silent");
pub const ASK_FIRST: Switch = Switch::named(PARAMS, "ask_first");
pub const WRITE_BACK: Switch = Switch::named(PARAMS, "write_back");
pub const PERSIST: Switch = Switch::named(PARAMS, "persist");
pub const TIMEOUT_IS_UNKNOWN: Switch = Switch::named(PARAMS, "timeout_is_unknown");
pub const KEEP_BOTH: Switch = Switch::named(PARAMS, "keep_both");
pub const ANTI_ENTROPY: Switch = Switch::named(PARAMS, "anti_entropy");

/// R and W: how many copies a read has to see, and how many replicas have to store a write.
pub fn quorums(params: &Params, nodes: u16) -> (u16, u16) {
    (quorum(params, READS, nodes), quorum(params, WRITES, nodes))
}

/// The first replica with clients. There is always one.
pub fn first_with_clients(params: &Params, nodes: u16) -> u16 {
    u16::try_from(params.count(WITHOUT_CLIENTS)).unwrap_or(0).min(nodes.saturating_sub(1))
}
