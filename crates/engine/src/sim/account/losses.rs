//! Finds the acknowledged writes that a store goes on without. One that a later write has replaced is
//! not lost.

use super::register::Register;
use super::{Asked, Ending, Moment};
use crate::sim::World;
use crate::sim::customers::{Keeping, Leader};
use crate::sim::pages::Pages;

/// An acknowledged write.
#[derive(Clone, Copy)]
pub(super) struct Receipt {
    pub asked: Asked,
    pub key: u8,
    pub name: u64,
    /// The algorithm's answer, such as a position in its log.
    pub answer: i64,
    pub ending: Ending,
    pub ended: Moment,
}

#[derive(Clone, Default)]
pub(super) struct Losses {
    /// In a store with a log: all that are not lost.
    in_log: Pages<Receipt>,
    /// The last leader whose log was searched for them.
    audited: Option<Leader>,
    /// In a store without a log: the one that began last, unless it is lost.
    latest: Option<Receipt>,
    has_any: bool,
}

impl Losses {
    pub fn has_any(&self) -> bool {
        self.has_any
    }

    /// Whether there is anything to lose.
    pub fn is_guarding(&self) -> bool {
        self.latest.is_some() || !self.in_log.is_empty()
    }

    /// Takes in an acknowledgment. Returns it if its write is lost already.
    pub fn acknowledge(
        &mut self,
        receipt: Receipt,
        world: &World,
        registers: &[Register],
    ) -> Option<Receipt> {
        let keeping = world.algorithm().store()?.keeping;
        if !is_kept(&receipt, keeping, world, registers) {
            self.has_any = true;
            return Some(receipt);
        }
        let is_later = |latest: Receipt| latest.asked.began.step < receipt.asked.began.step;
        match keeping {
            Keeping::Log { leader, .. } => {
                self.in_log.push(receipt);
                // A leader that returns has not been searched for this one.
                self.audited.take_if(|_| leader(world).is_none());
            }
            Keeping::Latest { .. } if self.latest.is_none_or(is_later) => {
                self.latest = Some(receipt)
            }
            Keeping::Latest { .. } => {}
        }
        None
    }

    /// Returns the writes that were lost since it was last asked.
    pub fn audit(&mut self, world: &World, registers: &[Register]) -> Vec<Receipt> {
        let Some(store) = world.algorithm().store() else { return Vec::new() };
        let is_lost = |receipt: &Receipt| !is_kept(receipt, store.keeping, world, registers);
        let mut lost = Vec::from_iter(self.latest.take_if(|latest| is_lost(latest)));

        // A leader only adds to its log, so each is searched once.
        if let Some(leader) = store.leader(world)
            && self.audited.replace(leader) != Some(leader)
        {
            let first = self.in_log.iter().take_while(|receipt| !is_lost(receipt)).count();
            let rest = self.in_log.iter_from(first).copied();
            let (gone, kept): (Vec<Receipt>, Vec<Receipt>) = rest.partition(is_lost);
            self.in_log.truncate(first);
            self.in_log.extend(kept);
            lost = gone;
        }
        self.has_any |= !lost.is_empty();
        lost
    }
}

fn is_kept(receipt: &Receipt, keeping: Keeping, world: &World, registers: &[Register]) -> bool {
    match keeping {
        Keeping::Log { leader, holds } => leader(world)
            .is_none_or(|leader| holds(world, leader.node, receipt.name, receipt.answer)),
        Keeping::Latest { any_copy } => {
            let register = &registers[usize::from(receipt.key)];
            let began = receipt.asked.began.step;
            any_copy(world, &|name| name == receipt.name || !register.is_known_before(name, began))
        }
    }
}
