//! What each clock has shown lately. Between two changes a clock follows a formula, so only the changes
//! are kept, and a plot can be exact at any moment.

use crate::clock_synchronization::discipline::Correction;
use crate::clock_synchronization::readings::{Reading, signed};
use crate::clock_synchronization::synchronization::{Claim, Synchronization, params};
use engine::sim::{LocalClock, NodeId, Params, Transition};
use std::rc::Rc;

/// How many changes of each clock are kept: a dozen polls of five servers.
const KEPT_MAX: usize = 64;

/// All that decides what a running clock shows and claims.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Setting {
    oscillator: LocalClock,
    correction: Correction,
    pub claim: Option<Claim>,
}

impl Setting {
    /// The clock at a moment of true time.
    pub fn reading(&self, params: &Params, at_us: u64) -> Reading {
        let own_us = self.oscillator.read(at_us);
        Reading {
            ahead_us: self.correction.read(own_us) - signed(at_us),
            claim_us: self.claim.map(|claim| claim.error_us(params, &self.correction, own_us)),
        }
    }

    /// When the slew that is under way at `at_us` ends.
    pub fn corrected_us(&self, params: &Params, at_us: u64) -> u64 {
        let pending_us = self.correction.pending_us(self.oscillator.read(at_us)).unsigned_abs();
        at_us + pending_us.saturating_mul(1_000_000) / u64::from(params::slew_ppm(params))
    }
}

/// From when a clock had a setting, in true microseconds; it has none while its node is down.
pub type Change = (u64, Option<Setting>);

/// The latest changes of each node's clock, in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Past(Vec<Rc<Vec<Change>>>);

impl Past {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Synchronization>) {
        let world = seen.world();
        self.0.resize(seen.nodes().into(), Rc::default());
        for (node, changes) in seen.ids().zip(&mut self.0) {
            let setting = seen.memory(node).zip(world.slot(node)).map(|(memory, slot)| Setting {
                oscillator: slot.clock,
                correction: memory.correction,
                claim: memory.claim,
            });
            if changes.last().is_some_and(|(_, last)| *last == setting) {
                continue;
            }

            let changes = Rc::make_mut(changes);
            // In a search no time passes, and its states must not differ by their past.
            changes.retain(|(at_us, _)| *at_us < world.now_us());
            changes.push((world.now_us(), setting));
            changes.drain(..changes.len().saturating_sub(KEPT_MAX));
        }
    }

    /// The changes of one clock.
    pub fn of(&self, node: NodeId) -> &[Change] {
        self.0.get(node.index()).map_or(&[], |changes| changes)
    }

    /// The present setting of a clock, if its node is up.
    pub fn setting(&self, node: NodeId) -> Option<Setting> {
        self.of(node).last()?.1
    }
}
