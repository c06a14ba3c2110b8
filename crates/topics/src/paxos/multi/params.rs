//! What the reader may set, and what a client may ask.

use crate::common::fit::keep_quorums_possible;
use crate::common::letter::Letter;
use crate::paxos::rules;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{ArgumentKind, Commands, Request, Tuning, params};

params! {
    /// A node that hears from no leader for this long, or up to twice as long, stands for election.
    pub PATIENCE = patience_ms("Election timeout"): 10..=20_000 ms, default 400;

    /// How often the leader says that it still leads.
    pub HEARTBEAT = heartbeat_ms("Heartbeat"): 10..=5_000 ms, default 100;

    /// How many commands a leader may propose before the oldest of them is chosen. The paper calls
    /// it α.
    pub WINDOW = window("Window"): 1..=50 commands, default 10;

    /// Empty, or the example of section 3: node 0 knows slots 1 to 134, 138, and 139, and node 2
    /// led until now. Slots 1 to 134 are discarded, and this simulation sends no snapshots, so a
    /// node that loses its disk never catches up.
    pub START = start("Logs at the start"): choice ["empty", "the paper's example"];

    pub PHASE_1: Choices = rules::PHASE_1;
    pub PHASE_2: Choices = rules::PHASE_2;
    pub KEEP_PROMISES: Switch = rules::KEEP_PROMISES;
    pub ADOPT_ACCEPTED: Switch = rules::ADOPT_ACCEPTED;
    pub PERSIST: Switch = rules::PERSIST;

    /// A new leader proposes a no-op in every slot that nobody reports a value for. Without this
    /// rule a gap stays, and nothing after it is ever executed.
    pub FILL_GAPS = fill_gaps("Fill gaps with no-ops"): rule against "stuck";
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "phase_1", "phase_2", "patience_ms", "heartbeat_ms"])
        .counting("acceptor", "acceptors", 0)
        .with_live(&["patience_ms", "heartbeat_ms", "window"])
        .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_quorums_possible(settings, changed, &[PHASE_1, PHASE_2], "acceptors")
}

/// What a client asks: append this letter to the text.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Append(pub Letter);

impl Commands for Append {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "append",
        "Append a letter",
        "Asks the leader to append this letter to the text that all nodes keep. It answers with the slot once that is executed.",
        |given| Letter::typed(given.text(0)).map(Append),
    )
    .taking(&[("letter", ArgumentKind::Text { default: "G" })])];

    fn in_words(&self) -> Option<String> {
        Some(format!("append {}", self.0))
    }
}
