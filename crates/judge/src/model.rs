//! The consistency models and isolation levels, and which implies which.

use serde::{Deserialize, Serialize};

/// A consistency model of single operations, or an isolation level of transactions.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Model {
    /// One order, which respects real time.
    Linearizable,
    /// One order, which respects process order.
    Sequential,
    /// An order per process, which respects process order and reads-from.
    Causal,
    /// An order per process, which respects process order.
    Pram,
    /// The session guarantee that orders a write after earlier writes.
    MonotonicWrites,
    /// The session guarantee that orders a write after earlier reads.
    WritesFollowReads,
    /// The session guarantee that orders a read after earlier writes.
    ReadYourWrites,
    /// The session guarantee that orders a read after earlier reads.
    MonotonicReads,
    /// No order: the last reads agree.
    Eventual,
    /// Serializable, with real-time edges.
    StrictSerializable,
    /// Serializable, with process edges.
    StrongSessionSerializable,
    /// Adya's PL-3.
    Serializable,
    /// Snapshot isolation, with real-time edges.
    StrongSnapshotIsolation,
    /// Snapshot isolation, with process edges.
    StrongSessionSnapshotIsolation,
    /// Every cycle has two anti-dependencies in a row.
    SnapshotIsolation,
    /// Adya's PL-2.99.
    RepeatableRead,
    /// Adya's PL-2.
    ReadCommitted,
    /// Adya's PL-1.
    ReadUncommitted,
}

impl Model {
    /// The models of single operations, each before those that it implies.
    pub const CONSISTENCY: &[Model] = &[
        Model::Linearizable,
        Model::Sequential,
        Model::Causal,
        Model::Pram,
        Model::MonotonicWrites,
        Model::WritesFollowReads,
        Model::ReadYourWrites,
        Model::MonotonicReads,
        Model::Eventual,
    ];

    /// The isolation levels, each before those that it implies.
    pub const ISOLATION: &[Model] = &[
        Model::StrictSerializable,
        Model::StrongSessionSerializable,
        Model::Serializable,
        Model::StrongSnapshotIsolation,
        Model::StrongSessionSnapshotIsolation,
        Model::SnapshotIsolation,
        Model::RepeatableRead,
        Model::ReadCommitted,
        Model::ReadUncommitted,
    ];

    /// The direct implications: a system that provides the first model also provides the second.
    pub const IMPLIES: &[(Model, Model)] = &[
        (Model::Linearizable, Model::Sequential),
        (Model::Linearizable, Model::Eventual),
        (Model::Sequential, Model::Causal),
        (Model::Causal, Model::Pram),
        (Model::Causal, Model::WritesFollowReads),
        (Model::Pram, Model::MonotonicWrites),
        (Model::Pram, Model::ReadYourWrites),
        (Model::Pram, Model::MonotonicReads),
        (Model::StrictSerializable, Model::StrongSessionSerializable),
        (Model::StrictSerializable, Model::StrongSnapshotIsolation),
        (Model::StrongSessionSerializable, Model::Serializable),
        (Model::StrongSessionSerializable, Model::StrongSessionSnapshotIsolation),
        (Model::StrongSnapshotIsolation, Model::StrongSessionSnapshotIsolation),
        (Model::Serializable, Model::RepeatableRead),
        (Model::Serializable, Model::SnapshotIsolation),
        (Model::StrongSessionSnapshotIsolation, Model::SnapshotIsolation),
        (Model::RepeatableRead, Model::ReadCommitted),
        (Model::SnapshotIsolation, Model::ReadCommitted),
        (Model::ReadCommitted, Model::ReadUncommitted),
    ];

    /// Whether this model is at least as strong as `other`.
    pub fn implies(self, other: Model) -> bool {
        self == other
            || Self::IMPLIES.iter().any(|(strong, weak)| *strong == self && weak.implies(other))
    }

    /// The inverse of [`Model::name`].
    pub fn by_name(name: &str) -> Option<Self> {
        Self::CONSISTENCY.iter().chain(Self::ISOLATION).copied().find(|model| model.name() == name)
    }

    /// Its stable name in lesson files and links.
    pub fn name(self) -> &'static str {
        match self {
            Model::Linearizable => "linearizable",
            Model::Sequential => "sequential",
            Model::Causal => "causal",
            Model::Pram => "pram",
            Model::MonotonicWrites => "monotonic-writes",
            Model::WritesFollowReads => "writes-follow-reads",
            Model::ReadYourWrites => "read-your-writes",
            Model::MonotonicReads => "monotonic-reads",
            Model::Eventual => "eventual",
            Model::StrictSerializable => "strict-serializable",
            Model::StrongSessionSerializable => "strong-session-serializable",
            Model::Serializable => "serializable",
            Model::StrongSnapshotIsolation => "strong-snapshot-isolation",
            Model::StrongSessionSnapshotIsolation => "strong-session-snapshot-isolation",
            Model::SnapshotIsolation => "snapshot-isolation",
            Model::RepeatableRead => "repeatable-read",
            Model::ReadCommitted => "read-committed",
            Model::ReadUncommitted => "read-uncommitted",
        }
    }

    /// What the page calls it.
    pub fn label(self) -> &'static str {
        match self {
            Model::Linearizable => "Linearizable",
            Model::Sequential => "Sequential",
            Model::Causal => "Causal",
            Model::Pram => "PRAM (FIFO)",
            Model::MonotonicWrites => "Monotonic writes",
            Model::WritesFollowReads => "Writes follow reads",
            Model::ReadYourWrites => "Read your writes",
            Model::MonotonicReads => "Monotonic reads",
            Model::Eventual => "Eventual",
            Model::StrictSerializable => "Strict serializable",
            Model::StrongSessionSerializable => "Strong session serializable",
            Model::Serializable => "Serializable",
            Model::StrongSnapshotIsolation => "Strong snapshot isolation",
            Model::StrongSessionSnapshotIsolation => "Strong session snapshot isolation",
            Model::SnapshotIsolation => "Snapshot isolation",
            Model::RepeatableRead => "Repeatable read",
            Model::ReadCommitted => "Read committed",
            Model::ReadUncommitted => "Read uncommitted",
        }
    }

    /// What it guarantees, in a sentence.
    pub fn promise(self) -> &'static str {
        match self {
            Model::Linearizable => {
                "Each operation takes effect at one moment between its call and its return."
            }
            Model::Sequential => {
                "All operations fit one order that respects each process's own order, but not \
                 necessarily real time."
            }
            Model::Causal => {
                "Every process sees a write only after the writes that it may depend on."
            }
            Model::Pram => {
                "Every process sees the writes of each process in the order they were made."
            }
            Model::MonotonicWrites => {
                "A process whose reads are in order sees each process's writes in the order \
                 they were made."
            }
            Model::WritesFollowReads => {
                "A process whose reads are in order sees a write only after what its writer had \
                 read."
            }
            Model::ReadYourWrites => "A process reads its own latest write, or a newer one.",
            Model::MonotonicReads => "A process that has read a value never reads an older one.",
            Model::Eventual => "Once writes stop, all reads eventually agree.",
            Model::StrictSerializable => {
                "Transactions appear to run one at a time, in an order that respects real time."
            }
            Model::StrongSessionSerializable => {
                "Transactions appear to run one at a time, in an order that respects each \
                 process's own order."
            }
            Model::Serializable => "Transactions appear to run one at a time, in some order.",
            Model::StrongSnapshotIsolation => {
                "Snapshot isolation in which a snapshot includes every transaction that has \
                 already returned."
            }
            Model::StrongSessionSnapshotIsolation => {
                "Snapshot isolation in which a snapshot includes the process's own earlier \
                 transactions."
            }
            Model::SnapshotIsolation => {
                "Each transaction reads from one snapshot, and concurrent writers of a key \
                 can't both commit."
            }
            Model::RepeatableRead => {
                "Transactions are serializable, except for phantoms in queries by predicate."
            }
            Model::ReadCommitted => {
                "A transaction sees only the final writes of transactions that commit."
            }
            Model::ReadUncommitted => {
                "Transactions overwrite each other in the same order on every key."
            }
        }
    }

    /// Whose definition is checked, and where the papers differ.
    pub fn definition(self) -> &'static str {
        match self {
            Model::Linearizable => {
                "Herlihy and Wing (1990). Each key is checked separately, which their locality \
                 theorem allows."
            }
            Model::Sequential => "Lamport (1979). All keys are checked together.",
            Model::Causal => {
                "Causal memory, by Ahamad and others (1995). Processes may disagree forever \
                 about the order of concurrent writes; causal+ and causal convergence forbid \
                 that."
            }
            Model::Pram => {
                "Lipton and Sandberg (1988). Each process needs its own order of all writes and \
                 its own reads."
            }
            Model::MonotonicWrites => {
                "Terry and others (1994) define it by what servers store. A history shows that \
                 only to a reader whose reads are in order, so the check assumes monotonic \
                 reads."
            }
            Model::WritesFollowReads => {
                "Terry and others (1994) define it by what servers store. A history shows that \
                 only to a reader whose reads are in order, so the check assumes that they are."
            }
            Model::ReadYourWrites => {
                "As in Terry (2013): writing 1, writing 2, and then reading 1 violates it. \
                 Terry and others (1994) ask only that the server has both writes, and leave \
                 their order to monotonic writes."
            }
            Model::MonotonicReads => {
                "As in Terry (2013): if one client wrote 1 and then 2, reading 2 and then 1 \
                 violates it. Terry and others (1994) ask only that the server still has the \
                 writes seen before, and leave their order to monotonic writes."
            }
            Model::Eventual => {
                "A liveness property: reads that still differ after the last write mean “not \
                 yet”. Only reading a value that nobody wrote violates it."
            }
            Model::StrictSerializable => {
                "Papadimitriou (1979). Forbids every dependency cycle, including those with \
                 real-time edges."
            }
            Model::StrongSessionSerializable => {
                "Daudjee and Salem (2004). Forbids every dependency cycle, including those with \
                 process edges."
            }
            Model::Serializable => {
                "Adya's PL-3 (1999). Forbids G1 and every cycle of ww, wr, and rw edges."
            }
            Model::StrongSnapshotIsolation => {
                "Daudjee and Salem (2006). Snapshot isolation with real-time edges."
            }
            Model::StrongSessionSnapshotIsolation => {
                "Daudjee and Salem (2006). Snapshot isolation with process edges."
            }
            Model::SnapshotIsolation => {
                "Berenson and others (1995), checked as in Cerone and Gotsman (2016): every \
                 cycle must have two rw edges in a row. A snapshot may be stale, which is why \
                 serializable implies it here."
            }
            Model::RepeatableRead => {
                "Adya's PL-2.99 (1999). These histories have no predicates, so it agrees with \
                 serializable. The levels of this name in PostgreSQL and MySQL allow write \
                 skew; this one doesn't."
            }
            Model::ReadCommitted => "Adya's PL-2 (1999). Forbids G0, G1a, G1b, and G1c.",
            Model::ReadUncommitted => "Adya's PL-1 (1999). Forbids G0.",
        }
    }
}
