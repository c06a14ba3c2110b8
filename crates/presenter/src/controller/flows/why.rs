//! Replaying the reader's run from stop to stop.

use crate::action::SPEED_AUTO;
use crate::controller::experiment::Cause;
use crate::controller::moment::Moment;
use crate::controller::walkthrough::{Stop, Subject, Walkthrough};
use crate::controller::why;
use std::mem::swap;

use crate::controller::{Controller, Done, Effect, told};

impl Controller {
    /// The replay that explains the experiment's result, while it is under way.
    pub fn why(&self) -> Option<&Walkthrough> {
        self.walkthrough.as_ref().filter(|walk| walk.is_why())
    }

    pub(crate) fn begin_why(&mut self) -> Done {
        self.end_why();
        let found_us = self.go_to_found()?;
        let Some((experiment, attempt)) = self.experiment() else { return Ok(()) };
        let Some(reached_us) = attempt.reached.reached_us.or(found_us) else { return Ok(()) };
        self.walkthrough = match experiment.history {
            Some(_) => {
                Some(why::of_history(&attempt.coaching, Moment::now(&self.run.timeline.borrow())))
            }
            None => why::of_run(&attempt.coaching, attempt.goal(experiment), &self.run, reached_us),
        };
        let Some(first) = self.why().and_then(Walkthrough::stop) else { return Ok(()) };
        let from_us = self.run.opened_us().min(first.moment.time_us);
        self.comparison.end();
        self.look.speed = SPEED_AUTO;
        self.run.change(|timeline| timeline.seek_time(from_us)).map_err(told)?;
        self.replay_to(0, true)
    }

    /// If the experiment's search has found a run, goes to its end, and returns when that is.
    fn go_to_found(&mut self) -> Result<Option<u64>, String> {
        if !self.is_search_reached() {
            return Ok(None);
        }
        if self.story().is_none() {
            self.tell_found()?;
        }
        let Some(steps) = self.story().and_then(|story| Some(story.lines.last()?.steps)) else {
            return Ok(None);
        };
        self.run.change(|timeline| timeline.seek_step(steps)).map_err(told)?;
        Ok(Some(self.run.now_us()))
    }

    /// Goes to a stop, playing up to it if `shows_way` and jumping there otherwise.
    pub(crate) fn replay_to(&mut self, index: usize, shows_way: bool) -> Done {
        let Some(why) = &mut self.walkthrough else { return Ok(()) };
        let showed_rule = why.shows_rule();
        why.index = index;
        if showed_rule != why.shows_rule()
            && let Subject::Why { other: Some(other), .. } = &mut why.subject
        {
            swap(&mut self.run, other);
        }
        let Some(stop) = why.stop() else { return Ok(()) };
        let way_us = stop.moment.time_us.saturating_sub(self.run.now_us());
        (self.look.menu, self.look.selected) = (None, None);
        self.look.playing = shows_way && way_us > 0 && !self.is_still;
        // At the last stop, another element takes the place of the button.
        if shows_way {
            self.effects.push(Effect::Focus("tour-next".to_owned()));
        }
        let held = if self.look.playing { Ok(()) } else { self.hold_at_stop() };
        self.changed(Cause::Seek);
        held
    }

    /// Puts the run exactly at the stop: other events may share its instant.
    pub(crate) fn hold_at_stop(&mut self) -> Done {
        let Some(&Stop { moment, .. }) = self.why().and_then(Walkthrough::stop) else {
            return Ok(());
        };
        self.run.change(|timeline| moment.seek(timeline)).map_err(told)
    }

    /// Ends the replay, if there is one, and leaves the reader's run where it is.
    pub(crate) fn end_why(&mut self) {
        let ended = self.walkthrough.take_if(|walk| walk.is_why()).filter(Walkthrough::shows_rule);
        if let Some(Walkthrough { subject: Subject::Why { other: Some(own), .. }, .. }) = ended {
            self.run = *own;
        }
    }
}
