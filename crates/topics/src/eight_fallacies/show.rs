//! The clauses with which the fallacies' answers name a reader's fault.

use crate::common::absence::repaired;
use engine::sim::free_play::{Aftermath, Fault};
use engine::sim::{Messages, NodeId, Protocol, Status};

/// What stops a message on its way along these nodes: "node 1 is down".
pub fn obstacle<P: Protocol>(after: &Aftermath<'_, P>, path: &[NodeId]) -> Option<String> {
    path.windows(2).find_map(|hop| {
        let &[from, to] = hop else { return None };
        match after.status(to) {
            Status::Down => Some(format!("node {to} is down")),
            _ if after.world().is_cut(from, to) => {
                Some(format!("node {from} can't reach node {to}"))
            }
            _ => None,
        }
    })
}

/// The same as the start of a sentence, after the repair that it has outlasted.
pub fn blocked<P: Protocol>(after: &Aftermath<'_, P>, path: &[NodeId]) -> Option<String> {
    obstacle(after, path).map(|obstacle| repaired(after, "but") + &obstacle)
}

/// The start of a sentence about work that succeeds; `None` if the path has an obstacle.
pub fn clear<P: Protocol>(after: &Aftermath<'_, P>, path: &[NodeId]) -> Option<String> {
    match after.fault() {
        _ if obstacle(after, path).is_some() => None,
        Fault::Cut => Some("the cut is not in the way: ".to_owned()),
        _ => Some(repaired(after, "and")),
    }
}

/// "“Ping” was dropped".
pub fn was_dropped(message: &impl Messages) -> String {
    format!("“{}” was dropped", message.label())
}
