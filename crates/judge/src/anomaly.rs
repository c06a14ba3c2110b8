//! The anomalies of transactions, and the isolation levels that forbid them.

use crate::{Dependency, Model, Violation};
use serde::{Deserialize, Serialize};

/// An anomaly, as named by Adya (1999) and by Kingsbury and Alvaro (2020).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Serialize, Deserialize)]
pub enum Anomaly {
    /// A value from nowhere.
    GarbageRead,
    /// An append that was applied twice.
    DuplicateElement,
    /// For example, a transaction misses its own write.
    Internal,
    /// A write cycle.
    G0,
    /// No version order explains two reads.
    IncompatibleOrder,
    /// An aborted read.
    G1a,
    /// An intermediate read.
    G1b,
    /// Aborted state becomes part of committed state.
    DirtyUpdate,
    /// A cycle without anti-dependencies.
    G1c,
    /// P4 in Berenson et al. (1995).
    LostUpdate,
    /// A cycle with one anti-dependency.
    GSingle,
    /// Elle counts this as internal, but read committed allows it.
    NonRepeatableRead,
    /// A cycle with several anti-dependencies that snapshot isolation forbids.
    GNonadjacent,
    /// A cycle that snapshot isolation allows.
    G2Item,
}

impl Anomaly {
    /// The most severe first.
    pub const ALL: &[Anomaly] = &[
        Anomaly::GarbageRead,
        Anomaly::DuplicateElement,
        Anomaly::Internal,
        Anomaly::G0,
        Anomaly::IncompatibleOrder,
        Anomaly::G1a,
        Anomaly::G1b,
        Anomaly::DirtyUpdate,
        Anomaly::G1c,
        Anomaly::LostUpdate,
        Anomaly::GSingle,
        Anomaly::NonRepeatableRead,
        Anomaly::GNonadjacent,
        Anomaly::G2Item,
    ];

    /// Its name in the literature.
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::GarbageRead => "garbage-read",
            Anomaly::DuplicateElement => "duplicate-elements",
            Anomaly::Internal => "internal",
            Anomaly::G0 => "G0",
            Anomaly::IncompatibleOrder => "incompatible-order",
            Anomaly::G1a => "G1a",
            Anomaly::G1b => "G1b",
            Anomaly::DirtyUpdate => "dirty-update",
            Anomaly::G1c => "G1c",
            Anomaly::LostUpdate => "lost-update",
            Anomaly::GSingle => "G-single",
            Anomaly::NonRepeatableRead => "non-repeatable-read",
            Anomaly::GNonadjacent => "G-nonadjacent",
            Anomaly::G2Item => "G2-item",
        }
    }

    /// Its everyday name, or that of its best-known case.
    pub fn label(self) -> &'static str {
        match self {
            Anomaly::GarbageRead => "Garbage read",
            Anomaly::DuplicateElement => "Duplicate element",
            Anomaly::Internal => "Internal inconsistency",
            Anomaly::G0 => "Dirty write",
            Anomaly::IncompatibleOrder => "Incompatible order",
            Anomaly::G1a => "Aborted read",
            Anomaly::G1b => "Intermediate read",
            Anomaly::DirtyUpdate => "Dirty update",
            Anomaly::G1c => "Circular information flow",
            Anomaly::LostUpdate => "Lost update",
            Anomaly::GSingle => "Read skew",
            Anomaly::NonRepeatableRead => "Non-repeatable read",
            Anomaly::GNonadjacent => "Nonadjacent anti-dependencies",
            Anomaly::G2Item => "Write skew",
        }
    }

    /// What it is, in a sentence.
    pub fn definition(self) -> &'static str {
        match self {
            Anomaly::GarbageRead => "A transaction reads a value that nobody wrote.",
            Anomaly::DuplicateElement => {
                "An element that was appended once appears twice in a list."
            }
            Anomaly::Internal => {
                "A read contradicts the order of operations inside one transaction."
            }
            Anomaly::G0 => "Transactions overwrite each other in a cycle of ww edges.",
            Anomaly::IncompatibleOrder => {
                "Two reads of a list disagree: neither is a prefix of the other."
            }
            Anomaly::G1a => "A committed transaction reads what an aborted transaction wrote.",
            Anomaly::G1b => {
                "A committed transaction reads a write that was not its writer's last to that \
                 key."
            }
            Anomaly::DirtyUpdate => "A committed write builds on an aborted write.",
            Anomaly::G1c => {
                "Transactions see or overwrite each other in a cycle of ww and wr edges."
            }
            Anomaly::LostUpdate => {
                "Two committed transactions read the same version of a key, and both write that \
                 key."
            }
            Anomaly::GSingle => {
                "A cycle with exactly one rw edge: a transaction misses a write that must come \
                 before it."
            }
            Anomaly::NonRepeatableRead => {
                "A transaction reads a key twice and sees another transaction's write in \
                 between."
            }
            Anomaly::GNonadjacent => {
                "A cycle with several rw edges, no two of them in a row. A long fork is an \
                 example."
            }
            Anomaly::G2Item => {
                "A cycle with two rw edges in a row: transactions miss each other's writes."
            }
        }
    }
}

impl Violation {
    /// The anomaly's name with Elle's suffix for the edges that it needs: `G-single-realtime`.
    pub fn name(&self) -> Option<String> {
        let suffix = match self.timing() {
            Some(Dependency::RealTime) => "-realtime",
            Some(_) => "-process",
            None => "",
        };
        Some([self.anomaly?.name(), suffix].concat())
    }

    /// The strongest assumption about time that the cycle makes, if any.
    pub(crate) fn timing(&self) -> Option<Dependency> {
        [Dependency::RealTime, Dependency::Process]
            .into_iter()
            .find(|timing| self.cycle.iter().any(|edge| edge.dependency == *timing))
    }
}

impl Model {
    /// Whether this isolation level forbids the anomaly.
    pub fn forbids(self, violation: &Violation) -> bool {
        use Anomaly::*;
        let Some(anomaly) = violation.anomaly else { return false };
        let weakest: &[Model] = match (anomaly, violation.timing()) {
            (G2Item, Some(Dependency::RealTime)) => &[Model::StrictSerializable],
            (G2Item, Some(_)) => &[Model::StrongSessionSerializable],
            (G2Item, None) => &[Model::RepeatableRead],
            (_, Some(Dependency::RealTime)) => &[Model::StrongSnapshotIsolation],
            (_, Some(_)) => &[Model::StrongSessionSnapshotIsolation],
            (LostUpdate | GSingle | NonRepeatableRead | GNonadjacent, None) => {
                &[Model::SnapshotIsolation, Model::RepeatableRead]
            }
            (IncompatibleOrder | G1a | G1b | DirtyUpdate | G1c, None) => &[Model::ReadCommitted],
            (GarbageRead | DuplicateElement | Internal | G0, None) => &[Model::ReadUncommitted],
        };
        weakest.iter().any(|level| self.implies(*level))
    }
}
