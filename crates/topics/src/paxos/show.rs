//! The exhibit of quorum sizes: which pairs are safe.

use crate::common::quorum::{crashes_survived, intersect};
use engine::sim::{Cell, Ledger, LedgerRow, Tone};

/// A row for each size of a phase-1 quorum, a column for each size of a phase-2 quorum. The pair in
/// use is marked.
pub fn table(nodes: u16, phase_1: u16, phase_2: u16) -> Ledger {
    let cell = |one: u16, two: u16| {
        let is_safe = intersect(nodes, one, two);
        let hint = if is_safe {
            format!("{one} + {two} > {nodes}: any two such quorums share a node")
        } else {
            format!("{one} + {two} ≤ {nodes}: two such quorums may have no node in common")
        };
        let cell = Cell::new(if is_safe { "✓" } else { "✗" }).hint(hint);
        let cell = if (one, two) == (phase_1, phase_2) { cell.corner("now") } else { cell };
        if is_safe { cell.tone(Tone::Good) } else { cell.tone(Tone::Bad) }
    };
    let row = |one: u16| {
        let crashes = crashes_survived(nodes, one);
        LedgerRow::new(format!("{one} promise"))
            .note(format!(
                "a new proposer needs {one} of {nodes}: {crashes} may be down in phase 1"
            ))
            .cells((1..=nodes).map(|two| cell(one, two)))
    };
    Ledger::new(
        "Quorums",
        "Rows: how many must promise in phase 1. Columns: how many must accept in phase 2. A pair is safe if any two quorums share a node.",
    )
    .columns((1..=nodes).map(|two| format!("{two} accept")))
    .rows((1..=nodes).map(row))
}
