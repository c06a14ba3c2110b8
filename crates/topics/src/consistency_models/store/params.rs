//! What the reader may set.

use crate::common::quorum_register;
use engine::sim::{Choices, Duration, ParamSpec, Params, Protects, Switch};
use judge::Model;

/// How the copies are kept.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StoreKind {
    /// A majority for every read and write (Attiya, Bar-Noy & Dolev).
    Quorum,
    /// One order of all writes, reads of the nearest copy (Attiya & Welch).
    TotalOrder,
    /// Updates wait for their causes (Ahamad et al.).
    Causal,
    /// Updates in each sender's order (Lipton & Sandberg).
    Fifo,
    /// The latest stamp wins, spread by anti-entropy; sessions ask for more (Terry et al.).
    Sessions,
}

impl StoreKind {
    /// The kind that is set.
    pub fn of(params: &Params) -> Self {
        match params.choice(STORE) {
            0 => StoreKind::Quorum,
            1 => StoreKind::TotalOrder,
            2 => StoreKind::Causal,
            3 => StoreKind::Fifo,
            _ => StoreKind::Sessions,
        }
    }

    /// Whether it promises that model by itself. What follows from it is promised too, but need not
    /// be watched.
    pub fn promises(self, model: Model, params: &Params) -> bool {
        match (self, model) {
            (StoreKind::Quorum, Model::Linearizable)
            | (StoreKind::TotalOrder, Model::Sequential)
            | (StoreKind::Causal, Model::Causal)
            | (StoreKind::Fifo, Model::Pram) => true,
            // Both count a session's later write as the newer one.
            (StoreKind::Sessions, Model::ReadYourWrites | Model::MonotonicReads) => {
                params.on(MONOTONIC_WRITES)
            }
            // Judged for readers whose reads are monotonic.
            (StoreKind::Sessions, Model::MonotonicWrites | Model::WritesFollowReads) => {
                params.on(MONOTONIC_READS)
            }
            _ => false,
        }
    }
}

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "store",
        "How the copies are kept",
        &["quorum", "total order", "causal", "FIFO", "anti-entropy with sessions"],
        "Quorum gives linearizable registers, total order sequential ones, causal and FIFO what their names say, and anti-entropy \
         with sessions the four session guarantees.",
    ),
    ParamSpec::number(
        "sync_ms",
        "Time between rounds of anti-entropy",
        50..=10_000,
        "ms",
        "How often a replica asks another for writes that it lacks. With sessions this is how far replicas lag; elsewhere it only \
         makes up for lost messages.",
    )
    .with_step(50)
    .with_default(1_000),
    ParamSpec::number(
        "patience_ms",
        "Patience of clients",
        100..=20_000,
        "ms",
        "A client that has no answer by then goes on. Its request may still take effect.",
    )
    .with_step(100)
    .with_default(3_000),
    ParamSpec::rule(
        "sticky_sessions",
        "Clients stay with their replica",
        Protects::Invariant("sequential"),
        "Local reads keep their promise only as long as they come from one copy. Without this rule a client may move to a replica \
         that lags behind. The quorum register and sessions tolerate that.",
    ),
    ParamSpec::rule(
        "majority",
        "Quorum: wait for a majority",
        Protects::Invariant("linearizable"),
        "Any two majorities share a replica, so a read meets every earlier write. Without this rule one answer is enough.",
    ),
    quorum_register::ASK_FIRST,
    quorum_register::WRITE_BACK,
    ParamSpec::rule(
        "wait_for_own_write",
        "Total order: a write returns when its own replica has it",
        Protects::Invariant("sequential"),
        "A client's later reads see its write. Without this rule it may read the copy before its own write has arrived there.",
    ),
    ParamSpec::rule(
        "in_sequence",
        "Total order: apply in the order of numbers",
        Protects::Invariant("sequential"),
        "All replicas go through the same states. Without this rule they apply updates as they arrive.",
    ),
    ParamSpec::rule(
        "wait_for_dependencies",
        "Causal: wait for what an update depends on",
        Protects::Invariant("causal"),
        "An update waits until the replica has everything that the writer's replica had seen. Without this rule an answer may be \
         seen before its question.",
    ),
    ParamSpec::rule(
        "sender_order",
        "Causal and FIFO: apply in each sender's order",
        Protects::Invariant("pram"),
        "Each replica numbers its updates, and the others wait for missing ones. Without this rule they apply updates as they arrive.",
    ),
    ParamSpec::rule(
        "read_your_writes",
        "Sessions: read your writes",
        Protects::Invariant("read-your-writes"),
        "A replica answers a read once it has all of the session's writes. Without this rule a client may not find its own write.",
    ),
    ParamSpec::rule(
        "monotonic_reads",
        "Sessions: monotonic reads",
        Protects::Invariant("monotonic-reads"),
        "A replica answers a read once it has all that the session has seen. Without this rule a client may read an older state.",
    ),
    ParamSpec::rule(
        "monotonic_writes",
        "Sessions: monotonic writes",
        Protects::Invariant("monotonic-writes"),
        "A replica takes a write once it has the session's earlier ones, and gives it a higher stamp. Without this rule the earlier \
         write may win.",
    ),
    ParamSpec::rule(
        "writes_follow_reads",
        "Sessions: writes follow reads",
        Protects::Invariant("writes-follow-reads"),
        "A replica takes a write once it has all that the session has seen, and gives it a higher stamp. Without this rule the write \
         may lose to a value that the client had read.",
    ),
];

const STORE: Choices = Choices::named(PARAMS, "store");
pub const SYNC: Duration = Duration::named(PARAMS, "sync_ms");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const STICKY_SESSIONS: Switch = Switch::named(PARAMS, "sticky_sessions");
pub const MAJORITY: Switch = Switch::named(PARAMS, "majority");
pub const ASK_FIRST: Switch = Switch::named(PARAMS, "ask_first");
pub const WRITE_BACK: Switch = Switch::named(PARAMS, "write_back");
pub const WAIT_FOR_OWN_WRITE: Switch = Switch::named(PARAMS, "wait_for_own_write");
pub const IN_SEQUENCE: Switch = Switch::named(PARAMS, "in_sequence");
pub const WAIT_FOR_DEPENDENCIES: Switch = Switch::named(PARAMS, "wait_for_dependencies");
pub const SENDER_ORDER: Switch = Switch::named(PARAMS, "sender_order");
pub const READ_YOUR_WRITES: Switch = Switch::named(PARAMS, "read_your_writes");
pub const MONOTONIC_READS: Switch = Switch::named(PARAMS, "monotonic_reads");
pub const MONOTONIC_WRITES: Switch = Switch::named(PARAMS, "monotonic_writes");
pub const WRITES_FOLLOW_READS: Switch = Switch::named(PARAMS, "writes_follow_reads");
