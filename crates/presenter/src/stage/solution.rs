//! Which of the picture's buttons belong to an experiment. The menus keep every other move.

use engine::sim::{Choice, Intervention};
use lessons::goal::deed;

/// What an experiment's solution does.
#[derive(PartialEq, Default)]
pub struct Solution {
    /// Its moves, in order.
    pub moves: Vec<Intervention>,
    /// For each, how long it waits for the next, in virtual microseconds. The last has `None`.
    pub gaps_us: Vec<Option<u64>>,
    /// Whether the page names them. If not, the buttons must not tell which node is the right one.
    pub is_guided: bool,
}

impl Solution {
    /// Whether it has moves, and none of them is a fault that the verbs make, or its repair.
    pub fn is_faultless(&self) -> bool {
        let is_fault = |what| matches!(kind(what), "drop" | "partition" | "crash");
        !self.moves.is_empty() && !self.moves.iter().any(is_fault)
    }

    /// Whether it has a move of this kind.
    pub fn has_move_like(&self, what: &Intervention) -> bool {
        self.moves.iter().any(|own| match (own, what) {
            (
                Intervention::Do(Choice::Command { node, call, .. }),
                Intervention::Do(Choice::Command { node: asked, call: other, .. }),
            ) => call.command == other.command && (node == asked || !self.is_guided),
            _ => kind(own) == kind(what),
        })
    }
}

/// A fault and its repair are one kind, since they take turns on one button. Pausing a node is
/// another way to hold its messages up.
fn kind(what: &Intervention) -> &'static str {
    match deed(what) {
        "restart" => "crash",
        "resume" | "hold" | "release" => "pause",
        "heal" => "partition",
        other => other,
    }
}
