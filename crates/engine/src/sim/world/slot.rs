//! A node as the world keeps it: its parts, its status, its clock, and its timers.

use super::LocalClock;
use crate::sim::NodeId;
use crate::sim::erased::Part;
use crate::sim::hash::{finish, fold, stable_hash};
use std::cell::Cell;

/// Whether a node runs.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Status {
    /// It runs.
    Up,
    /// It is frozen: its state is kept, nothing reaches it.
    Paused,
    /// It does not run; only its disk is left.
    #[default]
    Down,
}

/// A node's timer. The slot remains after the timer fires, to keep its generation count.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct TimerSlot {
    /// The protocol's number for it.
    pub code: u32,
    /// How often it was armed.
    pub generation: u32,
    /// Whether it is armed now.
    pub armed: bool,
    /// Shortest and longest duration with which it was armed, by the node's clock, in
    /// microseconds.
    pub between_us: (u64, u64),
    /// When it was armed, in true microseconds.
    pub set_us: u64,
    /// When it will fire. Set by the driver.
    pub due_us: u64,
    /// Its rank among events due at the same time. Set by the driver.
    pub(in crate::sim) rank: u64,
    /// Its key in the driver's heap, which may be earlier than its due time. Set by the driver.
    pub(in crate::sim) queued: (u64, u64),
    /// The step that armed it.
    pub cause: u64,
}

/// A node with no more timers than this forgets none.
const TIMERS_KEPT: usize = 32;

/// Not in the driver's heap.
pub(in crate::sim) const NEVER: (u64, u64) = (u64::MAX, u64::MAX);

impl TimerSlot {
    /// Where it belongs in the driver's heap.
    pub(in crate::sim) fn due(&self) -> (u64, u64) {
        (self.due_us, self.rank)
    }
}

/// A node: its parts and what the world keeps about it.
#[derive(Clone)]
pub struct Slot {
    pub(in crate::sim) parts: Box<dyn Part>,
    /// Whether it runs.
    pub status: Status,
    /// Its own clock.
    pub clock: LocalClock,
    pub(super) started: bool,
    /// Sorted by code.
    pub(super) timers: Vec<TimerSlot>,
    /// Messages sent to each addressee so far, sorted by addressee.
    pub(super) sent: Vec<(NodeId, u32)>,
    /// Questions that its handlers have asked so far.
    pub(super) asked: u32,
    /// Stable hash of what distinguishes the node's state; 0 when not computed.
    pub(super) hash: Cell<u64>,
}

impl Slot {
    /// Frees the places of timers that are over, once there are many. A store may have a timer for each
    /// request, and customers never stop. One of random length stays, since its generation keys its draws.
    pub(super) fn forget_spent_timers(&mut self) {
        if self.timers.len() > TIMERS_KEPT {
            self.timers.retain(|timer| timer.armed || timer.between_us.0 != timer.between_us.1);
        }
    }

    /// Becomes a copy of another node of the same algorithm, in the memory that it has.
    pub(in crate::sim) fn copy_from(&mut self, other: &Slot) {
        let Slot { parts, status, clock, started, timers, sent, asked, hash } = other;
        self.parts.copy_from(&**parts);
        self.timers.clone_from(timers);
        self.sent.clone_from(sent);
        (self.status, self.clock, self.started, self.asked) = (*status, *clock, *started, *asked);
        self.hash.set(hash.get());
    }
    /// Armed timers, by code.
    pub fn timers(&self) -> impl Iterator<Item = &TimerSlot> {
        self.timers.iter().filter(|timer| timer.armed)
    }

    #[inline(always)]
    pub(super) fn next_k(&mut self, to: NodeId) -> u32 {
        match self.sent.binary_search_by_key(&to, |(id, _)| *id) {
            Ok(at) => {
                let (_, count) = &mut self.sent[at];
                *count += 1;
                *count - 1
            }
            Err(at) => {
                self.sent.insert(at, (to, 1));
                0
            }
        }
    }

    pub(super) fn arm(
        &mut self,
        code: u32,
        between_us: (u64, u64),
        now_us: u64,
        cause: u64,
    ) -> u32 {
        match self.timers.binary_search_by_key(&code, |timer| timer.code) {
            Ok(at) => {
                let timer = &mut self.timers[at];
                timer.generation += 1;
                timer.armed = true;
                timer.between_us = between_us;
                timer.set_us = now_us;
                timer.cause = cause;
                timer.generation
            }
            Err(at) => {
                let (due_us, rank) = NEVER;
                let timer = TimerSlot {
                    code,
                    generation: 1,
                    armed: true,
                    between_us,
                    set_us: now_us,
                    due_us,
                    rank,
                    queued: NEVER,
                    cause,
                };
                self.timers.insert(at, timer);
                1
            }
        }
    }

    pub(super) fn timer_mut(&mut self, code: u32) -> Option<&mut TimerSlot> {
        let at = self.timers.binary_search_by_key(&code, |timer| timer.code).ok()?;
        self.timers.get_mut(at)
    }

    /// A stable hash of the node's state: its parts, whether it runs, which timers are armed.
    pub fn fingerprint(&self) -> u64 {
        if self.hash.get() == 0 {
            let mut hash =
                fold(self.parts.fingerprint(), stable_hash(&(self.status, self.started)));
            for timer in self.timers() {
                hash = fold(hash, u64::from(timer.code));
            }
            self.hash.set(finish(hash) | 1);
        }
        self.hash.get()
    }
}
