//! The isolation level, the workload, and the rules that the reader may turn off.

use engine::sim::{Choices, Number, ParamSpec, Params, Protects, Switch};
use judge::Model;

pub const LEVEL_KEPT: &str = "isolation-level";

const LEVELS: [&str; 5] = [
    "read uncommitted",
    "read committed",
    "snapshot isolation",
    "serializable (2PL)",
    "serializable (SSI)",
];

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice("level", "Isolation level", &LEVELS, "Applies from the next round on.")
        .with_default(4),
    ParamSpec::choice(
        "workload",
        "Transactions",
        &[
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
        ],
        "What clients A and B do from the next round on. A third client reads both rows.",
    ),
    ParamSpec::number(
        "statements",
        "Length of a random transaction",
        2..=4,
        "statements",
        "The commit is not counted.",
    ),
    ParamSpec::rule(
        "write_locks",
        "Lock written rows",
        Protects::Invariant(LEVEL_KEPT),
        "A writer locks its row until it ends. Without this rule, transactions overwrite each other's uncommitted data.",
    ),
    ParamSpec::rule(
        "first_updater_wins",
        "Let the first updater win",
        Protects::Invariant(LEVEL_KEPT),
        "A transaction aborts if it writes a row that has changed since its snapshot. Without this rule, snapshot isolation loses updates.",
    ),
    ParamSpec::rule(
        "hold_read_locks",
        "Hold read locks to the end",
        Protects::Invariant(LEVEL_KEPT),
        "Under 2PL, a reader blocks writers until it ends. Without this rule, 2PL is only read committed.",
    ),
    ParamSpec::rule(
        "own_writes",
        "Show a transaction its own writes",
        Protects::Invariant(LEVEL_KEPT),
        "A read sees what its transaction has already written. Without this rule, it returns the value from before those writes.",
    ),
];

const LEVEL: Choices = Choices::named(PARAMS, "level");
pub const WORKLOAD: Choices = Choices::named(PARAMS, "workload");
pub const STATEMENTS: Number = Number::named(PARAMS, "statements");
pub const WRITE_LOCKS: Switch = Switch::named(PARAMS, "write_locks");
pub const FIRST_UPDATER_WINS: Switch = Switch::named(PARAMS, "first_updater_wins");
pub const HOLD_READ_LOCKS: Switch = Switch::named(PARAMS, "hold_read_locks");
pub const OWN_WRITES: Switch = Switch::named(PARAMS, "own_writes");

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
