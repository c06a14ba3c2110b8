//! What the answers to faults have in common in both protocols.

use crate::flp_impossibility::consensus::{Bit, Consensus, decisions};
use crate::flp_impossibility::spec::undecided;
use engine::sim::Cluster;
use engine::sim::free_play::{Aftermath, Fault};

/// The value that some node has decided.
pub fn decision<P: Consensus>(cluster: &Cluster<'_, P>) -> Option<Bit> {
    decisions(cluster).next().map(|(_, value, _)| value)
}

/// The answer once every running node has decided.
pub fn too_late<P: Consensus>(after: &Aftermath<'_, P>) -> Option<String> {
    let value = decision(after).filter(|_| undecided(after).next().is_none())?;
    Some(match after.fault() {
        Fault::Restart(node) => {
            format!("Node {node} finds its decision, {value}, on its disk, and needn't vote again.")
        }
        Fault::Heal => {
            format!("Nothing is left to vote on: every running node has decided {value}.")
        }
        _ => format!(
            "Too late to matter: every running node has decided {value}, and a decision is final."
        ),
    })
}
