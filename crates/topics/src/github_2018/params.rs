//! What the reader may set, and what the engineer on call may do.

use super::spec::WRITES_KEPT;
use engine::sim::{Commands, Request, Tuning, params};

params! {
    /// How long the primary may be silent before Orchestrator promotes the replica.
    pub PATIENCE = patience_ms("Orchestrator's patience"): 1_000..=5_000 ms, default 1_500;

    /// How long the primary waits for the replica's copy before it confirms a write anyway. 0: it
    /// confirms at once.
    pub WAIT = wait_ms("Wait for the copy"): 0..=1_000 ms;

    /// A primary that hears nothing from Orchestrator for 1 s takes no writes until it does.
    pub RESIGN = resign("A cut-off primary resigns"): toggle;

    /// Orchestrator promotes no database on the other coast. Here each coast has only one, so a
    /// failover is left to people.
    pub SAME_REGION = same_region("Never promote across regions"): toggle, default on;

    /// A rebuild begins by saving the database's log. Without this rule, somebody has to remember to.
    pub SAVE_FIRST = save_first("Save the log before a rebuild"): rule protects WRITES_KEPT;
}

pub(super) const TUNING: Tuning = Tuning::new(&["patience_ms", "wait_ms"]).with_live(&[
    "patience_ms",
    "wait_ms",
    "resign",
    "same_region",
]);

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    Switch,
    Rebuild,
    Save,
}

impl Commands for Command {
    const COMMANDS: &'static [Request<Self>] = &[
        Request::new(
            "switch",
            "Switch the primary",
            "The primary steps down, and the other database takes over, whatever it holds.",
            |_| Ok(Command::Switch),
        ),
        Request::new(
            "rebuild",
            "Rebuild from backup",
            "The replica replaces its log with an old backup, and then copies the primary.",
            |_| Ok(Command::Rebuild),
        ),
        Request::new("save", "Save the log", "The database copies its log to a file.", |_| {
            Ok(Command::Save)
        }),
    ];

    fn in_words(&self) -> Option<String> {
        let words = match self {
            Command::Switch => "switch the primary",
            Command::Rebuild => "rebuild from a backup",
            Command::Save => "save its log",
        };
        Some(words.to_owned())
    }
}
