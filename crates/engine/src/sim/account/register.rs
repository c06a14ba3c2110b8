//! Judges the requests of one key as they end, in a time that does not grow with their number.
//!
//! A write is *known* from the first step at which a client heard of it, by its acknowledgment or by a
//! read. It has taken effect by then. So a read is stale if it returns a write that was known before
//! another began, and that other write was acknowledged before the read began.
//!
//! The test for an order is that of Gibbons and Korach ("Testing Shared Memories", 1997): two writes,
//! each with its reads, can't be put in order if each was known before a request of the other began.

use super::Moment;
use crate::sim::pages::Pages;
use crate::sim::sorted::SortedMap;
use std::collections::VecDeque;

/// How many of the latest answers the test for an order looks at. It misses only a request that was
/// open for longer than all of them.
const RECENT_MAX: usize = 128;

/// The writes of one name.
#[derive(Clone, Copy, Default)]
struct Written {
    /// The step from which all of them are known.
    known: Option<u64>,
    /// How many have begun, and were not refused.
    count: u32,
    /// How many of those are not acknowledged.
    open: u32,
}

/// An answered request, by the write that it made or saw.
#[derive(Clone, Copy)]
struct Answered {
    name: Option<u64>,
    /// As [`Written::known`]; `None` for the state before the first write, which is known from the start.
    known: Option<u64>,
    began: u64,
}

#[derive(Clone, Default)]
pub(super) struct Register {
    /// The names that came in rising order, as the customers' do.
    rising: Pages<(u64, Written)>,
    others: SortedMap<u64, Written>,
    /// Each acknowledged write that began later than all before it: its first step, and its last.
    acknowledged: Pages<(u64, Moment)>,
    recent: VecDeque<Answered>,
}

impl Register {
    pub fn begin_write(&mut self, name: u64) {
        if self.rising.last().is_none_or(|(last, _)| *last < name) {
            self.rising.push((name, Written::default()));
        }
        let written = self.written_mut(name);
        *written = Written { known: None, count: written.count + 1, open: written.open + 1 };
    }

    /// Takes in an acknowledgment. Like the next two, it returns whether an order may still explain all.
    pub fn acknowledge(&mut self, name: u64, began: Moment, ended: Moment) -> bool {
        let written = self.written_mut(name);
        written.open -= 1;
        if written.open == 0 {
            written.known.get_or_insert(ended.step);
        }
        if self.acknowledged.last().is_none_or(|(last, _)| *last < began.step) {
            self.acknowledged.push((began.step, ended));
        }
        self.order(Some(name), began)
    }

    /// Takes in that a write has certainly failed.
    pub fn refuse(&mut self, name: u64, ended: Moment) -> bool {
        let written = self.written_mut(name);
        let was_read = written.known.is_some();
        written.count -= 1;
        written.open -= 1;
        if written.open == 0 && written.count > 0 {
            written.known = Some(ended.step);
        }
        !was_read
    }

    /// Takes in a read that has seen this write, or none.
    pub fn read(&mut self, seen: Option<u64>, began: Moment, ended: Moment) -> bool {
        if let Some(name) = seen {
            let written = self.written_mut(name);
            match written.count {
                0 => return false,
                1 => _ = written.known.get_or_insert(ended.step),
                _ => {}
            }
        }
        self.order(seen, began)
    }

    /// If a read that has seen this is stale: how long before it began the value had been overwritten.
    pub fn age_us(&self, seen: Option<u64>, began: Moment) -> Option<u64> {
        let first_later = match seen {
            Some(name) => {
                let known = self.written(name).known?;
                self.acknowledged.partition_point(|(write_began, _)| *write_began <= known)
            }
            None => 0,
        };
        let (_, overwritten) = self.acknowledged.get(first_later)?;
        (overwritten.step < began.step).then(|| began.time_us - overwritten.time_us)
    }

    /// Whether the write of this name was known before this step.
    pub fn is_known_before(&self, name: u64, step: u64) -> bool {
        self.written(name).known.is_some_and(|known| known < step)
    }

    fn order(&mut self, name: Option<u64>, began: Moment) -> bool {
        let written = name.map(|name| self.written(name));
        // Of several writes with one name, nobody knows which was read.
        if written.is_some_and(|written| written.count > 1) {
            return true;
        }
        let own = Answered { name, known: written.and_then(|one| one.known), began: began.step };
        let is_before = |one: &Answered, other: &Answered| one.known < Some(other.began);
        let clashes = |other: &Answered| {
            other.name != name && is_before(other, &own) && is_before(&own, other)
        };
        let is_ordered = !self.recent.iter().any(clashes);

        if self.recent.len() == RECENT_MAX {
            self.recent.pop_front();
        }
        self.recent.push_back(own);
        is_ordered
    }

    fn index_in_rising(&self, name: u64) -> Option<usize> {
        let index = self.rising.partition_point(|(other, _)| *other < name);
        (self.rising.get(index)?.0 == name).then_some(index)
    }

    fn written(&self, name: u64) -> Written {
        let in_rising = self.index_in_rising(name).and_then(|index| self.rising.get(index));
        in_rising
            .map(|(_, written)| written)
            .or(self.others.get(&name))
            .copied()
            .unwrap_or_default()
    }

    fn written_mut(&mut self, name: u64) -> &mut Written {
        match self.index_in_rising(name).and_then(|index| self.rising.get_mut(index)) {
            Some((_, written)) => written,
            None => self.others.get_or_insert_with(name, Written::default),
        }
    }
}
