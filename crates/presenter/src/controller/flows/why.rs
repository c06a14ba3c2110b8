//! Asking "Why?", and replaying the reader's run from stop to stop.

use crate::action::{Question, SPEED_AUTO};
use crate::controller::experiment::{Attempt, Cause};
use crate::controller::player::Trigger;
use crate::controller::promise::Verdict;
use crate::controller::story::EVENTS_MAX;
use crate::controller::walkthrough::Walkthrough;
use crate::controller::why::{self, Authored, Case, Explanation, Finding};
use crate::moment::Moment;
use crate::narrator::Sentence;
use engine::sim::{Layout, Timeline};
use lessons::goal::deeds;
use std::mem::{swap, take};

use crate::controller::{Controller, Done, Effect, Overlay, Session, error_text};

const UNSOLVED: &str = "\u{201c}Why?\u{201d} is locked until you have solved the puzzle.";
/// What the reader is told if the [`Explainer`] is missing.
pub const NOT_LOADED: &str =
    "\u{201c}Why?\u{201d} could not be loaded. Check the connection, and try again.";
const NOTHING: &str = "There is nothing to explain at this moment of the run.";
const TOO_LONG: &str =
    "This run has gone on too long to explain. Go back to an earlier moment, and ask again.";
/// A longer way to the next stop would keep the reader waiting for more than three seconds.
const WAY_EVENTS_MAX: u64 = 60_000;
/// The replay begins no earlier than this before its first stop, in virtual microseconds.
const RUN_UP_US_MAX: u64 = 10_000_000;
/// So many events after a move, a wait that it has caused has shown.
const WAIT_EVENTS: u64 = 2_000;

/// The code that answers "Why?". Playing needs none of it, so the page loads it at the first question.
pub struct Explainer(fn(&mut Controller, Option<Question>) -> Done);

/// In a browser, only a part that loads later may refer to this.
pub static EXPLAINER: Explainer = Explainer(|controller, question| match question {
    Some(question) => controller.ask_why(question),
    None => controller.begin_why(),
});

impl Controller {
    fn is_unsolved(&self) -> bool {
        self.puzzle().is_some_and(|puzzle| !puzzle.is_solved.get())
    }

    /// Whether the reader can put a [`Question`] now.
    pub fn can_ask(&self) -> bool {
        !self.is_unsolved()
            && self.session.why().is_none()
            && self.session.decision().is_none()
            && self.session.run.replay.is_none()
            && self.session.comparison.difference().is_none()
    }

    /// Whether the one "Why?" stands beside the promise. It does wherever there is a result to explain,
    /// except at the reader's goal and under a run that was found, where the strip below has it,
    /// and during a try, whose ending gives the reason.
    pub fn is_why_on_picture(&self) -> bool {
        let is_won = |(experiment, attempt): (_, &Attempt)| {
            (!attempt.is_solution && (attempt.is_reached() || self.session.is_search_reached()))
                || self.has_unseen_result(experiment)
        };
        let is_in_strip = match self.session.overlay {
            Overlay::Found { .. } => true,
            _ => self.experiment().is_some_and(is_won),
        };
        let has_failed = |verdict: Verdict| match verdict {
            Verdict::Holds(_) | Verdict::Beatable(_) | Verdict::NotPromised(_) => false,
            Verdict::Earlier(_) => self.senders_repair().is_none(),
            _ => true,
        };
        self.can_ask()
            && self.session.local_viewer.is_none()
            && !is_in_strip
            && self.own_try().is_none()
            && (self.session.attempt().is_some_and(Attempt::is_reached)
                || self.verdict().is_some_and(has_failed))
    }

    /// Answers a question, or without one explains the run's result.
    pub(crate) fn explain(&mut self, question: Option<Question>) -> Done {
        let Explainer(answer) = self.env.explainer.ok_or(NOT_LOADED)?;
        answer(self, question)
    }

    fn stop_to_ask(&mut self) -> Done {
        if !self.can_ask() {
            return Err(if self.is_unsolved() { UNSOLVED } else { NOTHING }.to_owned());
        }
        self.interrupt();
        Ok(())
    }

    fn ask_why(&mut self, question: Question) -> Done {
        self.stop_to_ask()?;
        let explanation =
            self.explain_question(question).ok_or(self.session.refusal_to_explain())?;
        self.begin_replay(explanation, false)
    }

    /// Explains the result in front of the reader: a goal, or what the promise reports.
    fn begin_why(&mut self) -> Done {
        self.leave_why()?;
        let found_us = self.go_to_found()?;
        let reached_us = self.session.attempt().and_then(|attempt| attempt.reached.reached_us);
        if let Some(explanation) = found_us.or(reached_us).and_then(|us| self.explain_goal(us)) {
            return self.begin_replay(explanation, true);
        }

        self.stop_to_ask()?;
        let explanation = self.explain_old_wait()?.or_else(|| self.explain_promise());
        self.begin_replay(explanation.ok_or(self.session.refusal_to_explain())?, false)
    }

    /// A wait that has gone on long after the last move is explained as it was soon after that move.
    fn explain_old_wait(&mut self) -> Result<Option<Explanation>, String> {
        let waits = |state: &Self| {
            matches!(state.verdict(), Some(Verdict::Waiting(..) | Verdict::Stuck(_)))
        };
        let now = Moment::now(&self.session.run.timeline.borrow());
        let last_move =
            deeds(&self.session.run.timeline.borrow()).last().map_or(0, |(step, _)| step);
        if now.steps <= last_move + EVENTS_MAX / 2 || !waits(self) {
            return Ok(None);
        }

        let soon_after = |timeline: &mut Timeline| timeline.seek_step(last_move + WAIT_EVENTS);
        self.session.run.change(soon_after).map_err(error_text)?;
        let explanation = if waits(self) { self.explain_promise() } else { None };
        self.session.run.change(|timeline| now.seek(timeline)).map_err(error_text)?;
        Ok(explanation)
    }

    fn explain_question(&self, question: Question) -> Option<Explanation> {
        let run = self.session.run.timeline.borrow();
        let finding = match question {
            Question::Answer(number) => {
                let has_history = self.session.run.scenario.entry().ok()?.workload.is_some();
                Finding::of_answer(number, has_history, &run)?
            }
            Question::Role(node) => Finding::of_role(node, &run)?,
        };
        self.case(finding, None).explain()
    }

    /// The failure or the wait that the picture reports.
    fn reported(&self, run: &Timeline) -> Option<Finding> {
        Finding::of_verdict(&self.verdict()?, self.main_promise(), run)
    }

    fn explain_promise(&self) -> Option<Explanation> {
        let run = self.session.run.timeline.borrow();
        let story = self.session.story().map(AsRef::as_ref);
        let finding = self.reported(&run).or_else(|| story.and(Finding::of_ending(&run)))?;
        let story = story.filter(|story| story.end_us() == finding.record.moment.time_us);
        Case { story, ..self.case(finding, None) }.explain()
    }

    fn explain_goal(&self, reached_us: u64) -> Option<Explanation> {
        let (experiment, attempt) = self.experiment()?;
        let run = self.session.run.timeline.borrow();
        if experiment.history.is_some() {
            let stops = why::of_history(&attempt.coaching, Moment::now(&run));
            return Some(Explanation { stops, other: None });
        }

        let authored = Authored {
            coaching: &attempt.coaching,
            goal: attempt.goal(experiment),
            controls: &experiment.controls,
            reached_us,
        };
        let finding = if authored.goal.is_empty() || self.session.is_search_reached() {
            Finding::of_ending(&run)?
        } else {
            Finding::of_goal(
                &authored.goal.steps,
                (self.session.run.opened_us(), reached_us),
                &run,
            )?
        };
        self.case(finding, Some(authored)).explain()
    }

    fn case<'a>(&'a self, finding: Finding, authored: Option<Authored<'a>>) -> Case<'a> {
        let branch = self.session.run.timeline.borrow().branch().id;
        let found = self.session.story.as_ref().filter(|story| story.branch <= branch);
        let is_open = self.session.attempt().is_some_and(|attempt| !attempt.is_reached());
        Case {
            run: &self.session.run,
            finding,
            authored,
            story: None,
            given: found.map_or(&self.session.run.scenario.journal, |story| &story.journal),
            has_amounts: self.session.panels.flows
                || Layout::is_crowd(self.session.run.scenario.nodes),
            hides_cure: (is_open && !self.session.is_search_reached()) || self.beat().is_some(),
            is_in_experiment: self.session.attempt().is_some(),
        }
    }

    fn begin_replay(&mut self, explanation: Explanation, is_of_goal: bool) -> Done {
        let Explanation { stops, other } = explanation;
        let first_us = stops.first().ok_or(NOTHING)?.time_us();
        let from_us =
            self.session.run.opened_us().clamp(first_us.saturating_sub(RUN_UP_US_MAX), first_us);
        let left = Moment::now(&self.session.run.timeline.borrow());
        let walk = Walkthrough { stops, index: 0 };
        let beneath = Box::new(take(&mut self.session.overlay));
        self.session.overlay = Overlay::Why { walk, is_of_goal, left, other, beneath };

        self.session.comparison.end();
        self.session.view_state.speed = SPEED_AUTO;
        self.session.expand_sheet();
        self.session.run.change(|timeline| timeline.seek_time(from_us)).map_err(error_text)?;
        self.replay_to(0, true)
    }

    /// If a search or a check has found a run, goes to its end, and returns when that is.
    fn go_to_found(&mut self) -> Result<Option<u64>, String> {
        if self.session.is_search_reached() && self.session.story().is_none() {
            self.tell_found()?;
        }
        let Some(last) = self.session.story().and_then(|story| story.lines.last()) else {
            return Ok(None);
        };
        let end = last.moment();
        self.seek(|timeline| end.seek(timeline))?;
        Ok(Some(end.time_us))
    }

    /// Goes to a stop, playing up to it if `shows_way` and that way is short, and jumping there otherwise.
    pub(crate) fn replay_to(&mut self, index: usize, shows_way: bool) -> Done {
        let Overlay::Why { walk, other, .. } = &mut self.session.overlay else { return Ok(()) };
        let was_at_end = walk.is_at_end();
        walk.index = index;
        if was_at_end != walk.is_at_end()
            && let Some(other) = other
        {
            swap(&mut self.session.run, other);
        }
        let Some(stop) = walk.stop() else { return Ok(()) };
        let way_us = stop.time_us().saturating_sub(self.session.run.now_us());
        let way_events =
            stop.moment().steps.saturating_sub(self.session.run.timeline.borrow().step_count());
        (self.session.view_state.menu, self.session.view_state.selected) = (None, None);
        if shows_way && way_us > 0 && way_events <= WAY_EVENTS_MAX && !self.env.reduces_motion {
            self.session.player.start(Trigger::Play);
        } else {
            self.session.player.stop();
        }
        // At the last stop, another element takes the place of the button.
        if shows_way {
            self.effects.push(Effect::Focus("tour-next".to_owned()));
        }
        let held =
            if self.session.player.is_playing() { Ok(()) } else { self.session.hold_at_stop() };
        self.changed(Cause::Seek);
        held
    }

    /// Ends the replay, if there is one, and returns to the moment at which the reader asked.
    pub(crate) fn leave_why(&mut self) -> Done {
        let Overlay::Why { left, .. } = self.session.overlay else {
            return Ok(());
        };
        self.effects.extend(["play", "why"].map(|id| Effect::Focus(id.to_owned())));
        self.session.end_why();

        // The attempt has not followed the replay, and still stands as it did at that moment.
        self.session.run.change(|timeline| left.seek(timeline)).map_err(error_text)?;
        self.session.player.stop();
        self.session.director.drop_course();
        self.tell(Cause::Seek);
        Ok(())
    }
}

impl Session {
    fn refusal_to_explain(&self) -> &'static str {
        if self.run.timeline.borrow().step_count() > EVENTS_MAX { TOO_LONG } else { NOTHING }
    }

    /// Puts the run exactly at the stop: other events may share its instant.
    pub(crate) fn hold_at_stop(&mut self) -> Done {
        let Some(moment) = self.why().and_then(Walkthrough::stop).map(Sentence::moment) else {
            return Ok(());
        };
        self.run.change(|timeline| moment.seek(timeline)).map_err(error_text)
    }

    /// Ends the replay, if there is one, and leaves the reader's run where it is.
    pub(crate) fn end_why(&mut self) {
        let Overlay::Why { walk, other, .. } = &mut self.overlay else { return };
        if walk.is_at_end()
            && let Some(own) = other.take()
        {
            self.run = *own;
        }
        self.overlay.lift();
    }
}
