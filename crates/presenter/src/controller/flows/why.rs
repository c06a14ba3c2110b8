//! Replaying the reader's run from stop to stop.

use crate::action::{SPEED_AUTO, Touring};
use crate::controller::experiment::Cause;
use crate::controller::moment::Moment;
use crate::controller::why::Why;
use std::mem::swap;

use crate::controller::{Controller, Done, Effect, told};

/// The longest that the page plays on the way to a stop, in real milliseconds.
const WAY_MS: f64 = 3_000.0;

impl Controller {
    pub(crate) fn why(&mut self, touring: Touring) -> Done {
        match (touring, &self.why) {
            (Touring::Begin, None) => self.begin_why(),
            (Touring::Next, Some(why)) if !why.is_at_end() => self.stop_at(why.index + 1, true),
            (Touring::Back, Some(why)) if why.index > 0 => self.stop_at(why.index - 1, false),
            (Touring::TakeOver, Some(why)) => {
                let left = why.left;
                self.effects.push(Effect::Focus("why".to_owned()));
                self.travel(|timeline| left.seek(timeline))
            }
            _ => Ok(()),
        }
    }

    fn begin_why(&mut self) -> Done {
        let found_us = self.go_to_found()?;
        let Some((experiment, attempt)) = self.experiment() else { return Ok(()) };
        let Some(reached_us) = attempt.reached.reached_us.or(found_us) else { return Ok(()) };
        self.why = match experiment.history {
            Some(_) => {
                Some(Why::of_history(&attempt.coaching, Moment::now(&self.run.timeline.borrow())))
            }
            None => Why::of(&attempt.coaching, attempt.goal(experiment), &self.run, reached_us),
        };
        let Some(first) = self.why.as_ref().and_then(Why::stop) else { return Ok(()) };
        let from_us = self.run.opened_us().min(first.moment.time_us);
        self.comparison.end();
        self.look.speed = SPEED_AUTO;
        self.run.change(|timeline| timeline.seek_time(from_us)).map_err(told)?;
        self.stop_at(0, true)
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
        self.playback.follow_messages();
        self.run.change(|timeline| timeline.seek_step(steps)).map_err(told)?;
        Ok(Some(self.run.now_us()))
    }

    /// Goes to a stop, playing up to it if `shows_way` and jumping there otherwise.
    fn stop_at(&mut self, index: usize, shows_way: bool) -> Done {
        let Some(why) = &mut self.why else { return Ok(()) };
        let showed_rule = why.shows_rule();
        why.index = index;
        if showed_rule != why.shows_rule()
            && let Some(other) = &mut why.other
        {
            swap(&mut self.run, other);
        }
        let Some(stop) = why.stop() else { return Ok(()) };
        let way_us = stop.moment.time_us.saturating_sub(self.run.now_us());
        (self.look.menu, self.look.selected) = (None, None);
        self.look.playing = shows_way && way_us > 0 && !self.is_still;
        self.playback.cover(way_us, WAY_MS);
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
        let Some(stop) = self.why.as_ref().and_then(Why::stop) else { return Ok(()) };
        self.run.change(|timeline| stop.moment.seek(timeline)).map_err(told)
    }

    /// Ends the replay, if there is one, and leaves the reader's run where it is.
    pub(crate) fn end_why(&mut self) {
        if let Some(Why { other: Some(own), .. }) = self.why.take().filter(Why::shows_rule) {
            self.run = own;
        }
    }
}
