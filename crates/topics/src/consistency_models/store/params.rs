//! What the reader may set.

use crate::common::quorum_register;
use engine::sim::tuning::SIZE;
use engine::sim::{Params, Tuning, params};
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
    /// The latest timestamp wins, spread by anti-entropy; sessions ask for more (Terry et al.).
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

    /// Whether it promises that model, or a stronger one.
    pub fn promises(self, model: Model) -> bool {
        let own: &[Model] = match self {
            StoreKind::Quorum => &[Model::Linearizable],
            StoreKind::TotalOrder => &[Model::Sequential],
            StoreKind::Causal => &[Model::Causal],
            StoreKind::Fifo => &[Model::Pram],
            StoreKind::Sessions => &[
                Model::ReadYourWrites,
                Model::MonotonicReads,
                Model::MonotonicWrites,
                Model::WritesFollowReads,
            ],
        };
        own.iter().any(|own| own.implies(model))
    }
}

params! {
    /// Quorum gives linearizable registers, total order sequential ones, causal and FIFO what their
    /// names say, and anti-entropy with sessions the four session guarantees.
    pub STORE = store("How the copies are kept"):
        choice ["quorum", "total order", "causal", "FIFO", "anti-entropy with sessions"];

    /// How often a replica asks another for writes that it lacks. With sessions this is how far
    /// replicas lag; elsewhere it only makes up for lost messages.
    pub SYNC = sync_ms("Anti-entropy interval"):
        50..=10_000 ms, default 1_000;

    /// A client that has no answer by then goes on. Its request may still take effect.
    pub PATIENCE = patience_ms("Client timeout"): 100..=20_000 ms, default 3_000;

    /// Local reads keep their promise only as long as they come from one copy. Without this rule a
    /// client may move to a replica that lags behind. The quorum register and sessions tolerate
    /// that.
    pub STICKY_SESSIONS = sticky_sessions("Clients stay with their replica"):
        rule protects "sequential";

    /// Any two majorities share a replica, so a read meets every earlier write. Without this rule
    /// one answer is enough.
    pub MAJORITY = majority("Quorum: wait for a majority"): rule protects "linearizable";

    pub ASK_FIRST: Switch = quorum_register::ASK_FIRST;
    pub WRITE_BACK: Switch = quorum_register::WRITE_BACK;

    /// A client's later reads see its write. Without this rule it may read the copy before its own
    /// write has arrived there.
    pub WAIT_FOR_OWN_WRITE = wait_for_own_write("Total order: a write returns when its own replica has it"):
        rule protects "sequential";

    /// All replicas go through the same states. Without this rule they apply updates as they
    /// arrive.
    pub IN_SEQUENCE = in_sequence("Total order: apply in the order of numbers"):
        rule protects "sequential";

    /// An update waits until the replica has everything that the writer's replica had seen. Without
    /// this rule an answer may be seen before its question.
    pub WAIT_FOR_DEPENDENCIES = wait_for_dependencies("Causal: wait for what an update depends on"):
        rule protects "causal";

    /// Each replica numbers its updates, and the others wait for missing ones. Without this rule
    /// they apply updates as they arrive.
    pub SENDER_ORDER = sender_order("Causal and FIFO: apply in each sender's order"):
        rule protects "pram";

    /// A replica answers a read once it has all of the session's writes. Without this rule a client
    /// may not find its own write.
    pub READ_YOUR_WRITES = read_your_writes("Sessions: read your writes"):
        rule protects "read-your-writes";

    /// A replica answers a read once it has all that the session has seen. Without this rule a
    /// client may read an older state.
    pub MONOTONIC_READS = monotonic_reads("Sessions: monotonic reads"):
        rule protects "monotonic-reads";

    /// A replica takes a write once it has the session's earlier ones, and gives it a higher timestamp.
    /// Without this rule the earlier write may win.
    pub MONOTONIC_WRITES = monotonic_writes("Sessions: monotonic writes"):
        rule protects "monotonic-writes";

    /// A replica takes a write once it has all that the session has seen, and gives it a higher
    /// timestamp. Without this rule the write may lose to a value that the client had read.
    pub WRITES_FOLLOW_READS = writes_follow_reads("Sessions: writes follow reads"):
        rule protects "writes-follow-reads";
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "sync_ms", "patience_ms"])
    .counting("client", "clients", super::REPLICAS)
    .with_live(&["patience_ms"]);
