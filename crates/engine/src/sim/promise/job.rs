//! How long the job of a promise has gone without progress, and when it last succeeded.

use super::patience::{Patience, SECOND_US, is_fault_or_repair, seconds};
use super::{Liveness, fault, requests};
use crate::sim::{Choice, Clock, Event, Status, World};

/// A job that its promise no longer covers gets the allowed time divided by this.
const SHARE: u64 = 10;
/// A link that loses this many messages in a million hinders a job as a cut does.
const HEAVY_LOSS_PPM: u32 = 500_000;

#[derive(Clone, Copy, Default)]
pub(super) struct Job {
    /// Since when it is open without progress, and when that becomes a stall. Only progress moves
    /// the second time past a stall, so neither a repair nor a further fault ends one.
    still: Option<(u64, u64)>,
    /// The longest that it has stood still without a stall, in microseconds.
    usual_us: u64,
    /// Whether a fault lasts that its promise does not cover.
    is_hindered: bool,
    /// The time of the last fault, until the job has got over it.
    struck_us: Option<u64>,
    /// The times of its last success, and of the one before.
    succeeded_us: [Option<u64>; 2],
    /// How often it has been tried since it last succeeded.
    pub(super) tries: u32,
}

impl Job {
    /// Takes in a fact that has just come true.
    pub(super) fn take_in_fact(&mut self, of: &Liveness, fact: &'static str, now_us: u64) {
        if of.successes().contains(&fact) {
            self.succeeded_us = [Some(now_us), self.succeeded_us[0]];
            self.tries = 0;
        } else if of.tried.contains(&fact) {
            self.tries = self.tries.saturating_add(1);
        }
        if of.progress.contains(&fact) {
            self.advance(now_us);
        }
    }

    /// Takes in the step that the clock has just made.
    pub(super) fn take_in(
        &mut self,
        of: &Liveness,
        is_open: bool,
        clock: &Clock,
        event: &Event,
        patience: &Patience,
    ) {
        let world = clock.world();
        let now_us = world.now_us();
        if event.by_hand {
            self.is_hindered = of.is_exceeded(world);
            self.take_in_move(of, world, event);
        } else if let Some(Choice::Drop(id)) = event.choice()
            && clock.network().conditions(id.from, id.to).loss_ppm >= HEAVY_LOSS_PPM
        {
            self.is_hindered = true;
            self.struck_us = Some(now_us);
        }
        if clock.is_manual() || (!is_open && event.by_hand) {
            self.still = None;
        } else if is_open {
            let (since_us, due_us) = self.still.unwrap_or((now_us, u64::MAX));
            let left_us = self.patience_us(of, clock, patience, since_us);
            self.still = Some((since_us, due_us.min(now_us.saturating_add(left_us))));
        } else if self.still.is_some() {
            self.advance(now_us);
        }
    }

    fn take_in_move(&mut self, of: &Liveness, world: &World, event: &Event) {
        if is_fault_or_repair(event) {
            self.struck_us = Some(event.time_us);
        }
        let Some((since_us, due_us)) = self.still else { return };
        let is_stalled = event.time_us > due_us;
        match event.choice() {
            // New requests can keep a job open although it moves. An answer from a node's own state
            // shows that only while nothing is wrong.
            Some(Choice::Command { .. }) if of.progress.is_empty() => {
                let is_well = !self.is_hindered && !is_stalled;
                let served_us = requests::served_us(world, is_well);
                if served_us > since_us {
                    self.advance(served_us);
                }
            }
            // The new setting may allow more time.
            Some(Choice::Param { .. }) if !is_stalled => self.still = Some((since_us, u64::MAX)),
            _ => {}
        }
    }

    fn advance(&mut self, time_us: u64) {
        if let Some((since_us, due_us)) = self.still.take()
            && time_us <= due_us
            && self.struck_us.is_none()
        {
            self.usual_us = self.usual_us.max(time_us - since_us);
        }
        // What was already on its way at the fault says nothing about the time after it.
        self.struck_us = self.struck_us.filter(|struck_us| time_us <= struck_us + SECOND_US);
    }

    /// How much longer it may stand still from now on, at most.
    fn patience_us(&self, of: &Liveness, clock: &Clock, patience: &Patience, since_us: u64) -> u64 {
        let world = clock.world();
        let lapse = clock.lapses().iter().find(|lapse| lapse.promise == of.name && lapse.lasts());
        // Settings that never promised it make it no job of a healthy system.
        if !self.is_hindered && lapse.is_some_and(|lapse| lapse.step == 0) {
            return u64::MAX;
        }

        let mut most_us = of.within_us(world);
        let has_lapsed = lapse.is_some_and(|lapse| since_us <= lapse.time_us);
        if self.is_hindered || has_lapsed || is_frozen(world) {
            most_us = most_us.min((most_us / SHARE).max(2 * self.usual_us));
        }
        // The time that its promise allows is no measure here, since that grows with the timeouts.
        if of.holds_up_work && self.struck_us.is_some() {
            most_us = most_us.min(patience.brief_us(clock));
        }
        most_us
    }

    /// What was seen, if it has stood still for too long.
    pub(super) fn stall(&self, now_us: u64) -> Option<String> {
        let (since_us, _) = self.still.filter(|(_, due_us)| now_us > *due_us)?;
        Some(format!("the work is still unfinished after {}", seconds(now_us - since_us)))
    }

    /// When it last served a client. Mere progress, such as an election, does not.
    pub(super) fn served_us(&self, of: &Liveness) -> Option<u64> {
        self.succeeded_us[0].filter(|_| !of.done.is_empty())
    }

    /// Whether it has succeeded as things are now, and the next success is not yet overdue.
    pub(super) fn is_succeeding(&self, of: &Liveness, clock: &Clock, patience: &Patience) -> bool {
        let [Some(last_us), earlier_us] = self.succeeded_us else { return false };
        let world = clock.world();
        let brief_us = patience.brief_us(clock);
        let earlier_us = earlier_us.filter(|earlier_us| *earlier_us > patience.changed_us);
        let gap_us = earlier_us.map_or(0, |earlier_us| last_us - earlier_us);
        let recent_us = (2 * gap_us).min(of.within_us(world)).max(brief_us);
        last_us > patience.changed_us + brief_us && world.now_us() - last_us <= recent_us
    }
}

/// Whether nothing can happen by itself any more.
fn is_frozen(world: &World) -> bool {
    let mut slots = fault::having(world, Status::Up).filter_map(|node| world.slot(node));
    // At the first moment, some nodes have yet to start.
    world.now_us() > 0
        && world.in_flight_unordered().next().is_none()
        && slots.all(|slot| slot.timers().next().is_none())
}
