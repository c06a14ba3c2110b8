//! A state as a row of numbers: one part per node, the ghost, the operations, the links, the fault
//! budget used, each client's progress, and the messages.

use crate::sim::Error;
use std::cell::Cell;
use std::rc::Rc;

/// The offsets of a row's fields.
#[derive(Clone, Debug)]
pub struct Layout {
    nodes: usize,
    clients: usize,
    /// Whether a field beyond the end of its row was read or written, by any clone.
    is_overrun: Rc<Cell<bool>>,
}

const OVERRUN: &str =
    "The search stopped at a damaged state. This is a bug in the Explorer: please report it.";

/// A state.
pub type Row = Vec<u32>;

/// The kinds of fault, numbered by their byte in the packed budget counters.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u32)]
pub enum Spending {
    Crash = 0,
    Partition = 1,
    Drop = 2,
    Duplicate = 3,
    Pause = 4,
    Jump = 5,
    Fire = 6,
}

impl Layout {
    pub fn new(nodes: usize, clients: usize) -> Self {
        Layout { nodes, clients, is_overrun: Rc::default() }
    }
    pub fn ghost_state(&self) -> usize {
        self.nodes
    }
    pub fn history(&self) -> usize {
        self.nodes + 1
    }
    pub fn topology(&self) -> usize {
        self.nodes + 2
    }
    fn spent(&self) -> usize {
        self.nodes + 3
    }
    pub fn progress(&self, client: usize) -> usize {
        self.nodes + 5 + client
    }
    pub fn messages(&self) -> usize {
        self.nodes + 5 + self.clients
    }
    pub fn clients(&self) -> usize {
        self.clients
    }

    pub fn nodes_of<'a>(&self, row: &'a [u32]) -> &'a [u32] {
        row.get(..self.nodes).unwrap_or(&[])
    }
    pub fn messages_of<'a>(&self, row: &'a [u32]) -> &'a [u32] {
        row.get(self.messages()..).unwrap_or(&[])
    }
    pub fn ghost_of(&self, row: &[u32]) -> usize {
        self.at(row, self.ghost_state()) as usize
    }
    pub fn history_of(&self, row: &[u32]) -> usize {
        self.at(row, self.history()) as usize
    }
    pub fn topology_of(&self, row: &[u32]) -> usize {
        self.at(row, self.topology()) as usize
    }
    pub fn spent_of(&self, row: &[u32]) -> u64 {
        u64::from(self.at(row, self.spent())) | (u64::from(self.at(row, self.spent() + 1)) << 32)
    }
    /// How many faults of a kind there were.
    pub fn count(&self, row: &[u32], kind: Spending) -> u8 {
        (self.spent_of(row) >> (8 * kind as u32)) as u8
    }
    /// Counts a fault.
    pub fn spend(&self, row: &mut [u32], kind: Spending) {
        let spent = self.spent_of(row) + (1 << (8 * kind as u32));
        self.put(row, self.spent(), spent as u32);
        self.put(row, self.spent() + 1, (spent >> 32) as u32);
    }

    /// Reads a field. Out of bounds it is 0, and [`check`](Self::check) fails from then on.
    #[inline(always)]
    pub fn at(&self, row: &[u32], field: usize) -> u32 {
        row.get(field).copied().unwrap_or_else(|| {
            self.is_overrun.set(true);
            0
        })
    }
    /// Writes a field. Out of bounds, [`check`](Self::check) fails from then on.
    #[inline(always)]
    pub fn put(&self, row: &mut [u32], field: usize, value: u32) {
        match row.get_mut(field) {
            Some(place) => *place = value,
            None => self.is_overrun.set(true),
        }
    }
    /// Fails if any access was out of bounds. Nothing that the search found can be trusted then.
    pub fn check(&self) -> Result<(), Error> {
        if self.is_overrun.get() { Err(Error::Range(OVERRUN.to_owned())) } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_spent_is_counted_by_kind() {
        let layout = Layout::new(3, 2);
        let mut row: Row = vec![0; layout.messages()];
        layout.spend(&mut row, Spending::Crash);
        layout.spend(&mut row, Spending::Fire);
        layout.spend(&mut row, Spending::Fire);
        assert_eq!(
            [Spending::Crash, Spending::Drop, Spending::Fire].map(|kind| layout.count(&row, kind)),
            [1, 0, 2]
        );
    }

    #[test]
    fn a_field_beyond_the_row_is_an_error_for_every_clone() {
        let accesses: [fn(&Layout, &mut [u32], usize); 2] = [
            |layout, row, field| _ = layout.at(row, field),
            |layout, row, field| layout.put(row, field, 1),
        ];
        for access in accesses {
            let layout = Layout::new(1, 0);
            access(&layout.clone(), &mut [0, 0], 1);
            assert_eq!(layout.check(), Ok(()));
            access(&layout.clone(), &mut [0, 0], 2);
            assert!(layout.check().is_err());
        }
    }
}
