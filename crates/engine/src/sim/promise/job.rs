//! How long one job has gone without progress, and whether that is long enough to tell the reader.

use super::{Liveness, Standing, fault};
use crate::sim::{Clock, World};

/// A job that a fault holds up is waiting after its allowed time divided by this.
const SHARE: u64 = 10;
/// A request or a message is waiting after this many microseconds, unless its promise allows little.
pub(super) const PATIENCE_US: u64 = 1_000_000;
/// Work that needs no timer shows progress within this many round trips.
const TRIPS: u64 = 4;

/// What the reader has done in a step.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Touch {
    /// Made a request. `served_us` is when one was last carried out.
    Request { served_us: u64 },
    /// Stopped a node, a link, or a message, or repaired that.
    Fault,
    /// Anything else, such as a new setting.
    Other,
}

/// What a run has shown of the job of one promise of progress.
#[derive(Clone, Copy, Default)]
pub(super) struct Job {
    /// Since when it is open, if it is.
    pub(super) open_us: Option<u64>,
    /// Since when a fault lasts that its promise does not cover.
    hindered_us: Option<u64>,
    /// Whether it has been waiting. Then it waits until it is done, and not just until a repair.
    pub(super) is_late: bool,
    /// The longest that it has taken without help from the reader, in microseconds.
    usual_us: u64,
    /// How often it has been tried since it last succeeded.
    pub(super) tries: u32,
    /// When it last made progress.
    moved_us: u64,
    /// When its time last started again.
    renewed_us: u64,
    /// The time of the last intervention, a request included.
    touched_us: u64,
    /// The time of the last fault, until the job has got over it.
    struck_us: Option<u64>,
}

impl Job {
    /// Takes in a fact that has just come true.
    pub(super) fn take_in_fact(&mut self, of: &Liveness, fact: &'static str, now_us: u64) {
        if of.in_vain.done.contains(&fact) {
            self.tries = 0;
        } else if of.in_vain.tried.contains(&fact) {
            self.tries = self.tries.saturating_add(1);
        }
        if of.progress.is_some_and(|facts| facts.contains(&fact)) {
            self.advance(now_us);
        }
    }

    /// Takes in what the reader has just done, before the step's effect on the job.
    pub(super) fn touch(&mut self, of: &Liveness, clock: &Clock, touch: Touch, trip_us: u64) {
        let world = clock.world();
        if let Touch::Request { served_us } = touch {
            self.credit_progress(of, served_us);
        }
        self.is_late |= !clock.is_manual()
            && (self.is_held_up(of, world)
                || self.is_blocked(of, world)
                || self.is_overdue(of, world)
                || self.is_behind_a_timer(of, world, trip_us));

        self.touched_us = world.now_us();
        if !matches!(touch, Touch::Request { .. }) {
            self.renewed_us = world.now_us();
        }
        if touch == Touch::Fault {
            self.struck_us = Some(world.now_us());
        }
    }

    /// New requests can keep a job open although it moves. So its time then counts from its last
    /// progress. The request itself earns it nothing.
    fn credit_progress(&mut self, of: &Liveness, served_us: u64) {
        if of.progress.is_none() {
            self.advance(served_us);
        } else if self.moved_us > self.renewed_us {
            self.is_late = false;
        }
        self.renewed_us = self.renewed_us.max(self.moved_us);
    }

    fn advance(&mut self, time_us: u64) {
        self.moved_us = self.moved_us.max(time_us);
        // What was already on its way at the fault says nothing about the time after it.
        self.struck_us = self.struck_us.filter(|struck_us| time_us <= struck_us + PATIENCE_US);
    }

    /// Takes in the step that the clock has just made. `index` is the place of its promise.
    pub(super) fn take_in(&mut self, of: &Liveness, index: usize, clock: &Clock, is_touched: bool) {
        let world = clock.world();
        let now_us = world.now_us();
        let is_open = clock.progress(index) != Standing::Holds;
        // A message can change who is needed, but that matters only to an open job.
        if is_touched || (is_open && of.has_changing_members()) {
            self.hindered_us = of.is_exceeded(world).then(|| self.hindered_us.unwrap_or(now_us));
        }

        if let Some(open_us) = self.open_us.filter(|_| !is_open && !is_touched) {
            if open_us >= self.touched_us {
                self.usual_us = self.usual_us.max(now_us - open_us);
            }
            self.advance(now_us);
        }
        self.open_us = is_open.then(|| self.open_us.unwrap_or(now_us));
        self.is_late &= is_open;
    }

    /// Since when it is open and has had no new time.
    pub(super) fn waits_since_us(&self) -> Option<u64> {
        Some(self.open_us?.max(self.renewed_us))
    }

    /// Whether a request has come since its time last started.
    pub(super) fn was_asked_again(&self) -> bool {
        self.waits_since_us().is_some_and(|since_us| self.touched_us > since_us)
    }

    pub(super) fn is_held_up(&self, of: &Liveness, world: &World) -> bool {
        let since_us = self.open_us.zip(self.hindered_us).map(|(open_us, us)| open_us.max(us));
        since_us.is_some_and(|us| self.has_lasted(of, world, us))
    }

    /// Whether a lasting fault keeps it stuck by design.
    pub(super) fn is_blocked(&self, of: &Liveness, world: &World) -> bool {
        self.waits_since_us().is_some_and(|us| self.has_lasted(of, world, us))
            && of.why_stuck(world).is_some()
            && fault::lasting(world).is_some()
    }

    /// Unlike the promise's own time, this one does not start again with a request, or with a lost
    /// or slow message.
    pub(super) fn is_overdue(&self, of: &Liveness, world: &World) -> bool {
        self.waits_since_us().is_some_and(|us| world.now_us() - us > of.within_us(world))
    }

    /// Whether it has stood still since a fault for longer than messages with this round trip explain.
    /// The time that its promise allows is no measure here, since that grows with the timeouts.
    pub(super) fn is_behind_a_timer(&self, of: &Liveness, world: &World, trip_us: u64) -> bool {
        let Some((open_us, struck_us)) = self.open_us.zip(self.struck_us) else { return false };
        let still_us = world.now_us() - open_us.max(struck_us).max(self.moved_us);
        of.holds_up_work && still_us > PATIENCE_US.max(TRIPS * trip_us)
    }

    /// Whether the time since then is more than an ordinary delay.
    pub(super) fn has_lasted(&self, of: &Liveness, world: &World, since_us: u64) -> bool {
        world.now_us() - since_us > (of.within_us(world) / SHARE).max(2 * self.usual_us)
    }
}
