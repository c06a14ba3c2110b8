//! Asking the reader for a node's choice, and playing the choice that they make.

use crate::action::{Action, Selected};
use crate::controller::alternative::Rehearsed;
use crate::controller::decision::{Deciding, Phase};
use crate::controller::experiment::{Attempt, Cause, Try};
use crate::controller::moment::Moment;
use crate::controller::player::Impulse;
use crate::controller::{Controller, Done, Effect};
use engine::sim::Timeline;
use std::mem::swap;

const ONLY_A_COPY: &str = "This is a copy of your run. Press “Back to my run” first.";

impl Controller {
    /// Takes the run back to just before a node's choice, the first time that it has been made.
    pub(crate) fn ask_for_decision(&mut self) {
        let attempt = self.attempt.as_ref().filter(|attempt| !attempt.is_shown);
        let decision = attempt.and_then(|attempt| attempt.coaching.decision.as_ref());
        let Some(decision) = decision.filter(|_| self.deciding.is_none()) else { return };
        let found = Deciding::find(decision, &self.run.timeline.borrow(), self.run.opened_us());
        let Some(mut asked) = found else { return };
        let through_eyes = decision.through_eyes;

        // Going back over steps that were just played can't fail.
        let _ = self.run.change(|timeline| asked.before.seek(timeline));
        // The reader has not seen the rest of the frame, and it would tell the answer.
        self.run.change(Timeline::forget_future);
        self.director.drop_course();
        let _ = self.comparison.follow(&self.run);
        asked.rehearse(decision, &self.run);

        self.player.stop();
        self.look.selected =
            asked.message.map(Selected::Message).or(asked.node.map(Selected::Node));
        if through_eyes {
            self.look_through(asked.node);
            // The stage, which may have had the focus, is gone.
            self.effects.push(Effect::Focus("outlook".to_owned()));
        } else {
            self.effects.push(Effect::FocusMove);
        }
        self.deciding = Some(asked);
    }

    /// Plays the option that the reader has picked, or else shows what the node does. Without an
    /// option, the page goes on: from the copy to the reader's run, and from there with the experiment.
    pub(crate) fn decide(&mut self, option: Option<u8>) -> Done {
        let Some(decision) = self.decision() else { return self.go_on() };
        if let Some(option) = self.player.copy() {
            return self.leave_copy(option);
        }
        match (decision.phase, option) {
            (Phase::Asked, Some(option)) if decision.can_play(option) => self.play_choice(option),
            (Phase::Asked, Some(option)) => self.reveal(option),
            _ => self.go_on(),
        }
    }

    fn go_on(&mut self) -> Done {
        self.end_decision();
        let waits = |attempt: &Attempt| {
            let timeline = self.run.timeline.borrow();
            match &attempt.state {
                Try::Won | Try::Waiting => true,
                Try::Missed(miss) => miss.is_over || miss.time_us == timeline.now_us(),
                Try::Running | Try::Open(_) => {
                    attempt.is_guided(&timeline) && attempt.due(&timeline).is_some()
                }
            }
        };
        if self.attempt.as_ref().is_none_or(waits) { Ok(()) } else { self.play() }
    }

    fn reveal(&mut self, picked: u8) -> Done {
        let Some(Deciding { after, node, .. }) = self.deciding else { return Ok(()) };
        self.travel(|timeline| after.seek(timeline))?;
        self.look.selected = node.map(Selected::Node);
        self.notice = None;
        self.enter(Phase::Answered(picked));
        self.effects.push(Effect::Focus("go-on".to_owned()));
        Ok(())
    }

    fn play_choice(&mut self, option: u8) -> Done {
        self.comparison.end();
        self.swap_runs(option);
        self.player.show_copy(option);
        self.enter(Phase::Answered(option));
        self.effects.push(Effect::Focus("go-on".to_owned()));

        if let Some(end_us) = self.tried().map(|tried| tried.end_us).filter(|_| self.is_still) {
            return self.travel(|timeline| timeline.seek_time(end_us));
        }
        self.changed(Cause::Seek);
        self.player.unpause();
        self.player.start(Impulse::Play);
        Ok(())
    }

    fn leave_copy(&mut self, option: u8) -> Done {
        self.swap_runs(option);
        self.player.leave_copy();
        self.enter(Phase::Asked);
        self.reveal(option)
    }

    fn swap_runs(&mut self, option: u8) {
        let other = self
            .deciding
            .as_mut()
            .and_then(|decision| decision.others.get_mut(usize::from(option)));
        if let Some(Some(other)) = other {
            swap(&mut self.run, &mut other.run);
            swap(&mut self.director, &mut other.director);
        }
    }

    fn enter(&mut self, phase: Phase) {
        if let Some(decision) = &mut self.deciding {
            decision.phase = phase;
        }
    }

    pub(crate) fn tried(&self) -> Option<&Rehearsed> {
        self.decision()?.others.get(usize::from(self.player.copy()?))?.as_ref()
    }

    /// Whether the open run is a copy that plays the reader's choice. Nothing in it earns a goal.
    pub fn is_trying(&self) -> bool {
        self.player.copy().is_some()
    }

    /// What has come of the reader's choice, once the copy has shown it.
    pub fn consequence(&self) -> Option<&str> {
        let tried = self.tried().filter(|tried| self.run.now_us() >= tried.end_us)?;
        Some(&tried.say)
    }

    /// What an action means while the copy is shown. The reader may look around in it, and anything
    /// else is meant for their own run.
    pub(crate) fn adapt_to_copy(&mut self, action: Action) -> Result<Action, String> {
        let Some(option) = self.player.copy() else { return Ok(action) };
        match action {
            Action::Play | Action::TogglePlay | Action::NextMoment
                if self.consequence().is_some() =>
            {
                return Ok(Action::Decide(None));
            }
            Action::Do(_) | Action::DoAll(_) | Action::Set(_) => {
                self.look.menu = None;
                // A new revision makes edited controls revert to their actual values.
                self.run.edits += 1;
                return Err(ONLY_A_COPY.to_owned());
            }
            Action::Decide(_)
            | Action::Menu(_)
            | Action::Eyes(_)
            | Action::Tab(_)
            | Action::CloseTab
            | Action::Escape
            | Action::Sight(_)
            | Action::SwapPicture
            | Action::Cone(_) => {}
            _ if action.is_about_time() || action.is_aside() => {}
            _ => self.leave_copy(option)?,
        }
        Ok(action)
    }

    /// The moment after the reader's last deed, while a decision holds that deed back.
    pub(crate) fn held_deed(&self) -> Option<Moment> {
        let decision = self.decision()?;
        (decision.phase == Phase::Asked && decision.is_on_deed).then_some(decision.after)
    }

    pub(crate) fn end_decision(&mut self) {
        if self.decision().is_some() && !self.is_trying() {
            self.eyes = None;
            self.enter(Phase::Over);
        }
    }
}
