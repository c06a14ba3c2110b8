//! Playing, seeking, and intervening.

use crate::action::Touring;
use crate::controller::experiment::{Attempt, Cause};
use crate::controller::why::Why;
use engine::check::explorer::replay::PACE_US;
use engine::sim::limits::TIME_US_MAX;
use engine::sim::{Choice, Error, Intervention, Timeline};
use scenario::compare::pair::Played;

use crate::controller::{Controller, Done, caption, told};

/// The maximum number of events per slice of a frame. The rest wait for the next frame.
const EVENTS_PER_SLICE_MAX: u32 = 4_000;
/// How often in a frame the automatic speed looks at the run again.
const SLICES: u32 = 6;

impl Controller {
    pub(crate) fn play(&mut self) -> Done {
        if self.tour.has_arrived(&self.lesson, self.run.now_us()) {
            if !self.is_tour_at_end() {
                return self.tour(Touring::Next);
            }
            self.tour(Touring::TakeOver)?;
        }
        if self.why_us().is_some_and(|stop_us| stop_us <= self.run.now_us()) {
            if !self.why.as_ref().is_some_and(Why::is_at_end) {
                return self.why(Touring::Next);
            }
            self.why(Touring::TakeOver)?;
        }
        // Otherwise the run would stop at once, to wait for a deed that the reader has done.
        if let Some(after) = self.held_deed() {
            self.notice = None;
            self.travel(|timeline| after.seek(timeline))?;
            if self.attempt.as_ref().is_some_and(Attempt::is_reached) {
                return Ok(());
            }
        }
        self.end_decision();
        self.pass_over_bet();
        self.attempt.iter_mut().for_each(|attempt| attempt.let_pass(&self.run.timeline.borrow()));
        match self.run.opening {
            Some(_) => self.once_open.plays = true,
            None => (self.look.playing, self.look.menu) = (true, None),
        }
        Ok(())
    }

    /// When the replay's stop is, in virtual microseconds.
    fn why_us(&self) -> Option<u64> {
        Some(self.why.as_ref()?.stop()?.moment.time_us)
    }

    pub(crate) fn frame(&mut self, now_ms: f64) -> Done {
        if self.run.opening.is_some() {
            return self.replay();
        }
        if self.comparison.is_catching_up() {
            let caught = self.comparison.catch_up(&self.run);
            self.comparison.say(&self.lesson.captions);
            return caught;
        }
        if !self.look.playing {
            return Ok(());
        }
        let before = self.run.timeline.borrow().step_count();
        let was_open = self.ending().is_none();
        let played = self.pass(now_ms);
        self.look.playing = played == Ok(true);
        self.hold_at_ending(was_open)?;
        if !self.look.playing {
            self.hold_at_stop()?;
        }
        // Time alone may settle a bet, or reach a goal.
        let is_pending = self
            .attempt
            .as_ref()
            .is_some_and(|attempt| attempt.settled.is_none() || !attempt.is_reached());
        if self.run.timeline.borrow().step_count() != before || is_pending {
            self.changed(Cause::Frame);
        }
        played.map_err(told)?;
        match self.run.now_us() >= TIME_US_MAX {
            true => {
                Err("This run has reached the limit of one simulated hour. Rewind, or press Reset."
                    .to_owned())
            }
            false => Ok(()),
        }
    }

    /// Lets a frame's time pass. Returns whether the run plays on.
    fn pass(&mut self, now_ms: f64) -> Result<bool, Error> {
        let station_us = self.tour.station(&self.lesson).map(|station| station.at_us);
        let station_us = station_us.or(self.why_us());
        let story_us =
            self.story().map(|story| story.end_us()).filter(|end_us| *end_us > self.run.now_us());
        if story_us.is_none() {
            self.playback.follow_messages();
        }
        let move_us =
            self.attempt.as_ref().and_then(|attempt| attempt.stop_us(&self.run.timeline.borrow()));
        let until_us = self.terms().map(|terms| terms.rules.until_us);
        let stop_us = [station_us, story_us, move_us, until_us]
            .into_iter()
            .flatten()
            .min()
            .unwrap_or(TIME_US_MAX);
        // A violation pauses the run, unless the page is showing the way to something else, or a puzzle
        // has an ending of its own.
        let until_broken = station_us.is_none()
            && move_us.is_none()
            && until_us.is_none()
            && self
                .attempt
                .as_ref()
                .is_none_or(|attempt| !attempt.is_shown && !attempt.is_on_the_way());
        let mut left_ms = self.playback.frame(now_ms);
        for slice in 1..=SLICES {
            let timeline = &self.run.timeline;
            let to_us = self.playback.slice(
                self.look.speed,
                &mut timeline.borrow_mut(),
                &mut left_ms,
                slice == SLICES,
            );
            let to_us = to_us.min(stop_us);
            let both = self.comparison.with_both(&self.run, |pair| {
                Ok(pair.play(to_us, EVENTS_PER_SLICE_MAX, until_broken)? == Played::Broken)
            });
            let is_broken = match both {
                Some(is_broken) => is_broken?,
                None if until_broken => {
                    timeline.borrow_mut().play_until_broken(to_us, EVENTS_PER_SLICE_MAX)?
                }
                None => {
                    timeline.borrow_mut().play_to(to_us, EVENTS_PER_SLICE_MAX).map(|_| false)?
                }
            };
            if is_broken || self.run.now_us() >= stop_us {
                return Ok(false);
            }
            if left_ms <= 0.0 {
                break;
            }
        }
        Ok(true)
    }

    pub(crate) fn step(&mut self, is_back: bool) -> Done {
        self.pass_over_bet();
        let both = self.comparison.with_both(&self.run, |pair| {
            if is_back { pair.step_back() } else { pair.step().map(|_| ()) }
        });
        match both {
            Some(stepped) => self.arrive(stepped),
            None if is_back => {
                self.travel(|timeline| timeline.seek_step(timeline.step_count().saturating_sub(1)))
            }
            None => self.travel(|timeline| timeline.step().map(|_| ())),
        }
    }

    /// Seeks within the run, and pauses so that the reader can look.
    pub(crate) fn travel(&mut self, go: impl FnOnce(&mut Timeline) -> Result<(), Error>) -> Done {
        self.take_over()?;
        let went = self.run.change(go);
        let followed = self.comparison.follow(&self.run);
        self.arrive(went).and(followed)
    }

    pub(crate) fn arrive(&mut self, went: Result<(), Error>) -> Done {
        self.run.edits += 1;
        (self.look.playing, self.look.menu) = (false, None);
        self.hold_at_ending(false)?;
        self.changed(Cause::Seek);
        went.map_err(told)
    }

    pub(crate) fn intervene(&mut self, interventions: Vec<Intervention>) -> Done {
        let is_interrupted = self.look.menu.take().is_some() && self.was_playing;
        self.comparison.other_side().into_iter().for_each(|(_, look)| look.menu = None);
        self.playback.is_pointing = false;
        if self.held_deed().is_some() {
            return Err("Answer the question first, or press Play to skip it.".to_owned());
        }
        self.comparison.admits(&interventions)?;
        self.take_over()?;
        if self.run.opening.is_some() {
            return Ok(());
        }
        self.pass_over_bet();
        self.space_requests(&interventions)?;
        let branches = self.run.timeline.borrow().branches().len();
        let (done, result) = self.run.intervene(interventions);
        let timeline = self.run.timeline.borrow();
        if timeline.branches().len() > branches {
            self.notice = Some("You changed the past. The original run is still in the branch menu, next to the speed.".into());
        }
        // A request needs time to be answered. After a fault, the reader may want to add another.
        let is_request = matches!(done.last(), Some(Intervention::Do(Choice::Command { .. })));
        let goes_on = self.look.playing || (is_interrupted && is_request && !timeline.broke_now());
        drop(timeline);
        self.look.playing = goes_on && result.is_ok();
        let mirrored = self.comparison.mirror(&self.run, &done);
        self.changed(Cause::Deed);
        result.map_err(told).and(mirrored)
    }

    /// Lets a moment pass between two requests in a run where nothing else would happen in it. At
    /// one instant, their events would cover each other in the timeline.
    fn space_requests(&mut self, next: &[Intervention]) -> Done {
        let is_request =
            |what: &Intervention| matches!(what, Intervention::Do(Choice::Command { .. }));
        let mut timeline = self.run.timeline.borrow_mut();
        let now_us = timeline.now_us();
        let is_crowded = next.first().is_some_and(is_request)
            && timeline
                .journal()
                .last()
                .is_some_and(|last| last.at.time_us == now_us && is_request(&last.what));
        let is_idle = !timeline.clock().is_manual()
            && timeline.step_count() >= timeline.end().0
            && timeline.journal().len() == timeline.branch().journal.len()
            && timeline.next_us().is_none();
        if !(is_crowded && is_idle) {
            return Ok(());
        }
        timeline.play_to(now_us + PACE_US, 1).map_err(told)?;
        drop(timeline);
        self.comparison.follow(&self.run)
    }

    /// Updates captions, slow motion, and goals after a change of the run.
    pub(crate) fn changed(&mut self, cause: Cause) {
        self.watch_goals(cause);
        self.comparison.say(&self.lesson.captions);
        let reached_us = self.attempt.as_ref().and_then(|attempt| attempt.reached.reached_us);
        let before = self.run.said.take();
        let said = match self.beats() {
            [] => self.run.say(&self.lesson.captions, reached_us).cloned(),
            // In an outage the promise is already broken, and what matters is what happens next.
            _ => caption::news(&self.run.timeline.borrow(), &self.lesson.captions),
        };
        let said = if self.is_secret() { said.map(caption::without_cause) } else { said };
        let given = self.run.given_deeds(said.is_some(), self.showing.hides_network);
        self.run.said = caption::unless_outdated(said, &self.run.timeline.borrow(), given);
        if let Some(said) = self.run.said.as_ref().filter(|said| Some(*said) != before.as_ref()) {
            self.playback.notice(said.slow && self.look.playing && !self.is_still);
        }
    }
}
