//! The look-ahead: a copy of a run that plays on before the reader does, within a budget of events.
//! The guide, a decision's other choices, and the director all look with it.
//!
//! Internal to the workspace.

use engine::sim::{Error, Intervention, Timeline};
use std::ops::Deref;

/// A copy of a run. It reads like the run itself, and moves only as far as it is allowed to.
pub struct LookAhead {
    timeline: Timeline,
    from_step: u64,
    events_left: u32,
}

impl Deref for LookAhead {
    type Target = Timeline;

    fn deref(&self) -> &Timeline {
        &self.timeline
    }
}

impl LookAhead {
    /// A copy that goes on to do what the run's journal has yet to do. It has no events yet.
    pub fn of(run: &Timeline) -> Self {
        LookAhead { timeline: run.fork_with_script(), from_step: run.step_count(), events_left: 0 }
    }

    /// A copy to which nothing further is done, unless by [`intervene`](Self::intervene).
    pub fn without_script(run: &Timeline) -> Self {
        LookAhead { timeline: run.fork(), from_step: run.step_count(), events_left: 0 }
    }

    /// The number of the run's steps when the copy was made.
    pub fn first_step(&self) -> u64 {
        self.from_step
    }

    /// Lets it play this many events from here on, whatever it had left.
    pub fn allow(&mut self, events: u32) {
        self.events_left = events;
    }

    /// The events that it may still play.
    pub fn events_left(&self) -> u32 {
        self.events_left
    }

    /// Plays up to a moment, and says whether its events have lasted that far.
    pub fn play_to(&mut self, time_us: u64) -> Result<bool, Error> {
        let before = self.timeline.step_count();
        let has_arrived = self.timeline.play_to(time_us, self.events_left)?;

        let spent = u32::try_from(self.timeline.step_count() - before).unwrap_or(u32::MAX);
        self.events_left = self.events_left.saturating_sub(spent);
        Ok(has_arrived)
    }

    /// When its next event is due, in virtual microseconds; `None` if nothing is left to happen.
    pub fn next_us(&mut self) -> Option<u64> {
        self.timeline.next_us()
    }

    /// Makes a move on the copy. That costs none of its events.
    pub fn intervene(&mut self, what: Intervention) -> Result<(), Error> {
        self.timeline.intervene(what)
    }
}
