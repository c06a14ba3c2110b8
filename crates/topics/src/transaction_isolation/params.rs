//! The isolation level, the workload, and the rules that the reader may turn off.

use engine::sim::tuning::SIZE;
use engine::sim::{Params, Tuning, params};
use judge::Model;

pub const LEVEL_KEPT: &str = "isolation-level";

const LEVELS: [&str; 5] = [
    "read uncommitted",
    "read committed",
    "snapshot isolation",
    "serializable (2PL)",
    "serializable (SSI)",
];

params! {
    /// Applies from the next round on.
    LEVEL = level("Isolation level"): choice LEVELS, default 4;

    /// What clients A and B do from the next round on. A third client reads both rows.
    pub WORKLOAD = workload("Transactions"): choice [
        "two withdrawals",
        "two overwrites",
        "a rollback",
        "a correction",
        "crossed reads",
        "two deposits",
        "a transfer",
        "an overdraft",
        "random",
        "a rollback and a deposit",
        "a deposit with a receipt",
    ];

    /// The commit is not counted.
    pub STATEMENTS = statements("Length of a random transaction"): 2..=4 statements;

    /// A writer locks its row until it ends. Without this rule, transactions overwrite each other's
    /// uncommitted data.
    pub WRITE_LOCKS = write_locks("Lock written rows"): rule protects LEVEL_KEPT;

    /// A transaction aborts if it writes a row that has changed since its snapshot. Without this
    /// rule, snapshot isolation loses updates.
    pub FIRST_UPDATER_WINS = first_updater_wins("Let the first updater win"):
        rule protects LEVEL_KEPT;

    /// Under 2PL, a reader blocks writers until it ends. Without this rule, 2PL is only read
    /// committed.
    pub HOLD_READ_LOCKS = hold_read_locks("Hold read locks to the end"): rule protects LEVEL_KEPT;

    /// A read sees what its transaction has already written. Without this rule, it returns the
    /// value from before those writes.
    pub OWN_WRITES = own_writes("Show a transaction its own writes"): rule protects LEVEL_KEPT;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "level", "workload"])
    .counting("client", "clients", 1)
    .with_live(&["level", "workload"]);

/// In the order of [`LEVELS`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Level {
    ReadUncommitted,
    ReadCommitted,
    Snapshot,
    TwoPhaseLocking,
    SerializableSnapshot,
}

impl Level {
    pub fn of(params: &Params) -> Self {
        match params.choice(LEVEL) {
            0 => Level::ReadUncommitted,
            1 => Level::ReadCommitted,
            2 => Level::Snapshot,
            3 => Level::TwoPhaseLocking,
            _ => Level::SerializableSnapshot,
        }
    }

    pub fn name(self) -> &'static str {
        LEVELS[self as usize]
    }

    pub fn uses_snapshots(self) -> bool {
        matches!(self, Level::Snapshot | Level::SerializableSnapshot)
    }

    /// What the level promises.
    pub fn model(self) -> Model {
        match self {
            Level::ReadUncommitted => Model::ReadUncommitted,
            Level::ReadCommitted => Model::ReadCommitted,
            Level::Snapshot => Model::SnapshotIsolation,
            Level::TwoPhaseLocking | Level::SerializableSnapshot => Model::Serializable,
        }
    }
}
