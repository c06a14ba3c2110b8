//! Where the page stops a run by itself, and why. In free play, a system that has work plays until Pause.

use super::free_play::standing_faults;
use crate::controller::experiment::Try;
use crate::controller::extra_work::next_work;
use crate::controller::player::{Hold, Trigger};
use crate::controller::promise::Verdict;
use crate::controller::{Controller, Session};
use crate::director::{Extent, Rest};
use engine::sim::Timeline;
use engine::sim::free_play::Work;
use engine::sim::limits::TIME_US_MAX;
use lessons::views::breach_moments;

/// Promises that break within this time of each other share one stop, in virtual microseconds.
const TOGETHER_US: u64 = 1_000_000;
/// After so long without a message, a run that goes on may have nothing left to do.
const SILENCE_US: u64 = 5_000_000;
/// A system that waits for requests is idle if so many events bring no message and no fact.
const IDLE_EVENTS: u32 = 200;

/// What a frame has come to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reached {
    Nothing,
    /// A step that breaks an invariant, before the end.
    Violation,
    /// The end of the run's extent.
    End,
}

/// Why the page has stopped a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Halt {
    /// A promise has just broken.
    Breach,
    /// The same, where the promise had lapsed.
    Harm,
    /// It is the reader's turn.
    Turn,
    /// This is the moment that a passage is about.
    Passage,
    /// This is the moment at which the run was shared.
    Link,
    /// No message and no news is due, until a request or a repair comes.
    Idle,
    /// The run has nothing left to do, or has met one of the engine's limits.
    Ended,
}

impl Halt {
    /// What the reader is told.
    pub fn words(self) -> &'static str {
        match self {
            Halt::Breach => "Stopped: a promise broke",
            Halt::Harm => "Stopped: harm was done",
            Halt::Turn => "Stopped for your move",
            Halt::Passage => "Stopped for this passage",
            Halt::Link => "The shared run ends here",
            Halt::Idle => "Nothing left to do for now",
            Halt::Ended => "This run has ended",
        }
    }
}

impl Controller {
    /// Why the run stands still, if that is the page's doing.
    pub fn halt(&self) -> Option<Halt> {
        let player = &self.session.player;
        if self.session.slide.is_some() || self.session.local_viewer.is_some() {
            return None;
        }
        let Some((_, attempt)) = self.own_try() else { return player.halt() };
        let is_stopped = player.has_started() && !player.is_playing() && !player.is_paused();
        let is_turn = match attempt.state {
            Try::Waiting => true,
            Try::Running | Try::Open(_) => {
                attempt.due(&self.session.run.timeline.borrow()).is_some()
            }
            Try::Missed(_) | Try::Won => false,
        };
        (is_stopped && is_turn).then_some(Halt::Turn)
    }

    /// Decides after a frame whether the run stops.
    pub(super) fn stop_or_go_on(&mut self, extent: Extent, reached: Reached) {
        let trigger = self.session.player.trigger();
        let is_due = reached != Reached::Nothing;
        if !self.is_free_play() || trigger == Trigger::Next {
            if is_due {
                let is_turn = self.session.attempt().is_none() && extent.rest == Rest::AfterNews
                    || self.session.rules_of_moves().is_some() && self.ending().is_none();
                self.session.player.arrive(is_turn.then_some(Halt::Turn));
            }
            return;
        }

        // The story of an opening is told to its end, and so is the answer to a fault.
        let is_open_ended = extent.is_endless()
            && (trigger == Trigger::Onward || self.session.panels.flows || self.is_changed());
        let is_breach =
            (is_due || is_open_ended && extent.stops_at_harm) && self.has_unseen_breach();
        let is_spent = trigger == Trigger::Onward
            && self.session.is_silent()
            && self.session.lack_of_work().is_some();

        if let Some(lingering) = self.lingering().filter(|_| reached == Reached::End) {
            self.session.player.start(lingering);
        } else if is_breach || is_spent || reached == Reached::End {
            self.arrive_in_free_play(extent, is_breach);
        } else if is_due {
            // The plan has ended at an invariant that is no news.
            self.session.director.drop_course();
        }
    }

    fn arrive_in_free_play(&mut self, extent: Extent, is_breach: bool) {
        let run = &self.session.run;
        let is_at_limit = run.now_us() >= extent.limit_us;
        let is_by_hand = run.timeline.borrow().clock().is_manual();
        let halt = match self.session.lack_of_work() {
            _ if is_at_limit && extent.rest == Rest::Never => {
                (self.session.frame.is_some() && !self.views.is_sandbox).then_some(Halt::Passage)
            }
            _ if is_at_limit && run.source.is_shared() && run.now_us() == run.opened_us() => {
                Some(Halt::Link)
            }
            _ if is_by_hand && !self.session.is_over() => Some(Halt::Turn),
            Some(halt) => Some(halt),
            None if is_breach => match self.verdict() {
                Some(Verdict::Harm(..)) => Some(Halt::Harm),
                _ => Some(Halt::Breach),
            },
            None if self.env.reduces_motion => Some(Halt::Turn),
            None => {
                self.session.director.drop_course();
                return self.session.player.start(Trigger::Onward);
            }
        };
        self.session.player.arrive(halt);
    }

    /// Whether a promise has broken since the run last stood still, and not just after another.
    fn has_unseen_breach(&self) -> bool {
        let breaches = breach_moments(self.main_promise(), &self.session.run.timeline.borrow());
        let mut before_us = None;
        breaches.into_iter().any(|(step, time_us)| {
            let is_apart =
                before_us.replace(time_us).is_none_or(|last_us| time_us > last_us + TOGETHER_US);
            is_apart && step >= self.session.seen_steps
        })
    }

    /// Notes whether any of the playground can be seen.
    pub(crate) fn set_sight(&mut self, is_in_sight: bool) {
        self.is_out_of_sight = !is_in_sight;
        if is_in_sight {
            self.session.player.release(Hold::Sight);
        }
    }

    /// Holds a run that would play forever while nobody sees it, and notes how far one at rest has got.
    pub(crate) fn mind_reader(&mut self) {
        let is_unseen = self.is_out_of_sight && (self.has_free_setup() || self.is_outage());
        if is_unseen && self.session.player.is_playing() && self.extent().is_endless() {
            self.session.player.note_hold(Hold::Sight);
            self.interrupt();
        }
        if !self.session.player.is_playing() {
            self.session.note_seen();
        }
    }
}

impl Session {
    /// Whether the run has made its point, and plays only because its system still has work.
    pub fn is_going_on(&self) -> bool {
        self.player.trigger() == Trigger::Onward
    }

    /// Why the run can't go on by itself; `None` if it can.
    fn lack_of_work(&self) -> Option<Halt> {
        if self.run.now_us() >= TIME_US_MAX || self.has_run_out() && self.is_over() {
            return Some(Halt::Ended);
        }
        let mut timeline = self.run.timeline.borrow_mut();
        if matches!(next_work(&timeline), Work::Requests(_)) {
            return only_ticks(timeline.fork_with_script()).then_some(Halt::Idle);
        }
        let may_wake = !standing_faults(&timeline).is_empty();
        timeline.next_us().is_none().then_some(if may_wake { Halt::Idle } else { Halt::Ended })
    }

    /// Whether it is worth asking for that: the run is quiet or over, or no message has come for long.
    fn is_silent(&self) -> bool {
        if self.is_over() || self.run.timeline.borrow_mut().next_us().is_none() {
            return true;
        }
        let timeline = self.run.timeline.borrow();
        let since_us = timeline.now_us().saturating_sub(SILENCE_US);
        let events = timeline.record().trace.events().rev();
        let mut recent = events.take_while(|event| event.time_us >= since_us);
        !recent.any(|event| event.message.is_some())
    }

    /// From now on, the promises that have broken so far stop the run no more.
    pub(super) fn note_seen(&mut self) {
        self.seen_steps = self.run.timeline.borrow().step_count();
    }
}

/// Whether the events ahead are only timers that come to nothing.
fn only_ticks(mut ahead: Timeline) -> bool {
    let news = |run: &Timeline| (run.fired().len(), run.violations().len(), run.journal().len());
    let before = news(&ahead);
    for _ in 0..IDLE_EVENTS {
        if ahead.step() != Ok(true) {
            break;
        }
        let last = ahead.record().trace.last();
        if last.is_some_and(|last| last.message.is_some() || last.sent > 0) {
            return false;
        }
    }
    news(&ahead) == before
}
