//! Acknowledged writes that are gone although nobody who had seen them overwrote them. No replica knows of
//! them: each keeps the value that it takes for the latest.

use crate::cap_theorem::ReplicatedRegister;
use crate::cap_theorem::params::Asks;
use crate::cap_theorem::state::REPLICAS_MAX;
use crate::common::quorum_register::Register;
use engine::sim::{Broken, NodeId, Transition};

/// What became of writes that were answered without asking anybody.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Losses {
    /// Those that were not overwritten at a replica that held them.
    standing: Vec<Register>,
    /// What each replica holds.
    held: [Vec<Register>; REPLICAS_MAX as usize],
    /// How many are lost.
    pub count: u32,
    /// The last of them.
    pub last: Option<Register>,
}

impl Losses {
    /// Takes in a step.
    pub fn observe(&mut self, step: &Transition<'_, ReplicatedRegister>) {
        let Some(node) = step.actor() else { return };
        let (Some(disk), Some(held)) = (step.disk(node), self.held.get_mut(node.index())) else {
            return;
        };
        let before = std::mem::replace(held, disk.copy.values.clone());
        let latest = disk.copy.latest();
        let is_written = step.delivered().is_none()
            && latest.stamp.1 == node.0
            && !before.contains(&latest)
            && !disk.copy.values.is_empty();
        if is_written && Asks::of(step.params()) == Asks::Nobody {
            self.standing.retain(|write| !before.contains(write));
            self.standing.push(latest);
        }
        let is_gone = |write: &Register| !self.held.iter().any(|held| held.contains(write));
        if let Some(at) = self.standing.iter().position(is_gone) {
            self.last = Some(self.standing.remove(at));
            self.count += 1;
        }
    }

    /// Whether this write was acknowledged, and no writer who had seen it has overwritten it.
    pub fn is_owed(&self, write: &Register) -> bool {
        self.standing.contains(write) || self.last.as_ref() == Some(write)
    }

    /// The invariant `nothing-lost`.
    pub fn check(&self) -> Result<(), Broken> {
        let Some(Register { value, stamp: (_, replica) }) = self.last else { return Ok(()) };
        let says = format!(
            "The write of {value} at node {replica} was acknowledged, and now no replica has it."
        );
        Err(Broken { nodes: vec![NodeId(replica)], says })
    }
}
