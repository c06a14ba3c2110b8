//! What the picture marks, hides, and says of the promises. It is derived after each input.

use crate::action::{ClickTarget, StageMode};
use crate::controller::editor::Slide;
use crate::controller::open_run::opening;
use crate::controller::promise::{self, Verdict};
use crate::controller::walkthrough::Walkthrough;
use crate::controller::{Controller, click_target};
use engine::sim::free_play::Outcome;
use lessons::views::Promise;

impl Controller {
    /// Whether the lesson is as it opened, and the reader has yet to use the playground. Its tour is
    /// then the one way to start that stands out.
    pub fn is_at_opening(&self) -> bool {
        let first = opening(&self.lesson, &self.views).map(|scenario| &scenario.id);
        !self.is_visited
            && !self.lesson.tour.is_empty()
            && self.is_led_by_text()
            && self.session.run.source.name.as_ref() == first
    }

    /// Whether the run has left the moment at which it was handed to the reader, now or earlier.
    pub fn has_time_passed(&self) -> bool {
        let run = &self.session.run;
        // A run that was sent has a past that its reader wants to see.
        let start_us = if run.source.is_shared() { 0 } else { run.opened_us() };
        self.session.player.has_started() || run.replay.is_none() && run.now_us() != start_us
    }

    /// Marks the next move, or dims all but the nodes that the page is talking about.
    pub(crate) fn mark_picture(&mut self) {
        let timeline = self.session.run.timeline.borrow();
        let attempt = self
            .session
            .overlay
            .attempt()
            .filter(|_| !self.asks_audience() && self.session.decision().is_none());
        let attempt = attempt.filter(|_| self.session.why().is_none());
        let click_target = attempt.and_then(|attempt| attempt.click_target(&timeline));
        // A drawing that takes the whole stage has its nodes, and nothing else of the network.
        if click_target.is_some_and(click_target::needs_network) {
            self.session.view_state.stage_mode = StageMode::Network;
        }
        let click_target = click_target.map(|click_target| match click_target {
            ClickTarget::Slider(index, _) if self.session.panels.picture().is_some() => {
                ClickTarget::Setting(index)
            }
            click_target => click_target,
        });
        self.session.view_state.click_target =
            click_target.filter(|_| attempt.is_some_and(|one| one.is_guided(&timeline)));
        if attempt.is_some() && self.session.is_showing_solution() {
            let next = timeline.branch().journal.get(timeline.journal().len());
            let near = next.filter(|next| self.session.director.is_just_before(next.at.time_us));
            self.session.view_state.click_target =
                near.and_then(|next| click_target::of(&next.what, &timeline));
        }

        let stop = self.session.walkthrough().and_then(Walkthrough::stop);
        let highlight = stop.map(|stop| stop.highlight_in(timeline.clock().world()));
        self.session.view_state.model = stop.and_then(|stop| stop.model);
        self.session.view_state.highlight = highlight.unwrap_or_default();
    }

    /// Hides what the reader is to find out: the answer to an open bet, and a faulty network.
    pub(crate) fn conceal(&mut self) {
        self.session.panels.wait_for_bet(self.is_bet_open() || self.is_ahead_of_bet());
        let hides = self.session.panels.hides_network && !self.session.panels.is_lab;
        self.session.run.hides_network = hides;
        self.session
            .comparison
            .other_side()
            .into_iter()
            .for_each(|(run, _)| run.hides_network = hides);
    }

    /// Whether the reader is to find something out that the headline might tell: the answer to an open
    /// bet, the choice to make in a node's place, or a puzzle's flaw.
    pub fn hides_headline(&self) -> bool {
        self.is_bet_open()
            || self.is_ahead_of_bet()
            || self.session.decision().is_some()
            || self.is_secret()
    }

    /// The promise that stands on the picture, if the page names one.
    pub fn main_promise(&self) -> Option<&Promise> {
        let failing = self.external().and_then(|external| external.promise.as_ref());
        failing.or(self.session.panels.promise.as_ref())
    }

    /// What the picture says of the algorithm's promises.
    pub fn verdict(&self) -> Option<Verdict> {
        if self.session.local_viewer.is_some() {
            return None;
        }
        let main = self.main_promise();
        let timeline = self.session.run.timeline.borrow();
        let repair = self.session.attempt().and_then(|attempt| {
            Some((attempt.last_setting(&timeline)?.1, attempt.reached.reached_us?))
        });
        let repair = repair.or_else(|| self.senders_repair());
        let earlier = main.zip(repair).and_then(|(main, at)| promise::earlier(main, &timeline, at));
        let reached_us = self.session.attempt().and_then(|attempt| attempt.reached.reached_us);
        let restored_us = reached_us.or_else(|| self.senders_win_us()).filter(|_| self.is_outage());
        let restored = || promise::restored(main?, &timeline, restored_us?);
        // The promise is about the run, and not about the reader's copy of its history.
        let verdict = earlier.or_else(restored).or_else(|| promise::verdict(main, &timeline));
        // The band judges the work that a fault has met. That new work would wait is for the caption.
        let slide = self.session.slide.as_ref();
        let outcome = slide.and_then(|slide| slide.outcome_by(timeline.now_us()));
        let is_harmless = outcome == Some(Outcome::Harmless) && slide.is_some_and(Slide::is_alone);
        // An answer can tell of a wait or a harm that no promise covers. Green would deny it.
        let is_worse = matches!(outcome, Some(Outcome::Waiting | Outcome::Harmful));
        if is_worse && matches!(verdict, Some(Verdict::Holds(_))) {
            return None;
        }
        let verdict = verdict.map(|verdict| match verdict {
            Verdict::Waiting(Some(words), _)
                if is_harmless && main.is_some_and(|main| main.holds == words) =>
            {
                Verdict::Holds(words)
            }
            verdict => self.qualified(verdict),
        });
        // That something is not promised tells how a bet will end.
        let tells = matches!(verdict, Some(Verdict::NotPromised(_)))
            && (self.is_bet_undecided() || self.is_ahead_of_bet());
        verdict.filter(|_| self.session.run.edited.is_none() && !tells && !self.is_secret())
    }
}
