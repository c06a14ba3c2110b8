//! The one way to open a run: make its session, and hand that to [`Controller::open`].

use crate::action::{Comparing, Exploring, Tab};
use crate::controller::experiment::{Attempt, Cause};
use crate::controller::open_run::OpenRun;
use crate::controller::player::Trigger;
use crate::controller::session::OnceOpen;
use crate::controller::{Controller, Done, Effect, PageKind, Place, Session, Worker};
use crate::director::{Director, Rest};
use engine::sim::Position;
use lessons::goal;
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

/// What becomes of the run that leaves the stage.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum OldRun {
    /// Its place keeps it, if it is the reader's.
    Kept,
    /// It waits behind "Back to the previous run".
    Previous,
    /// The reader has asked for a clean run in its place.
    Dropped,
}

impl Controller {
    pub(crate) fn named(&self, name: &str) -> Result<OpenRun, String> {
        OpenRun::named(&self.lesson, self.topic, name, &|scenario| scenario)?.for_page(&self.views)
    }

    /// An algorithm with everything at its default.
    pub(super) fn plain(&self, algorithm: u8) -> Result<OpenRun, String> {
        OpenRun::of_algorithm(self.topic, algorithm)?.for_page(&self.views)
    }

    pub(super) fn named_at(&self, name: &str, at: Position) -> Result<OpenRun, String> {
        let moment = Bookmark { at, fingerprint: None };
        OpenRun::named(&self.lesson, self.topic, name, &|own| Scenario { moment, ..own })
    }

    /// A session for a run, in the view that the lesson has for it.
    pub(crate) fn session_at(&self, place: Place, run: OpenRun) -> Session {
        let mut next = self.session.followed_by(place, run);
        next.show_as_in(&self.views);
        next
    }

    /// A session for a variant of the open run, with the same place, frame, view, note, and comparison.
    pub(super) fn variant(&self, run: OpenRun) -> Session {
        let mut next = self.session.followed_by(self.session.place.clone(), run);
        next.made_at.clone_from(&self.session.made_at);
        next.frame.clone_from(&self.session.frame);
        next.teach.clone_from(&self.session.teach);
        let has_places = |run: &OpenRun| run.scenario.params.has_places();
        if self.session.has_algorithm_of(&next.run)
            && has_places(&next.run) == has_places(&self.session.run)
        {
            next.run.first.clone_from(&self.session.run.first);
            next.once_open.compares = self.session.comparison.difference();
        } else {
            next.show_as_in(&self.views);
        }
        next
    }

    /// Puts a session on the stage, and begins to replay its run.
    pub(crate) fn open(&mut self, mut next: Session, mut old: OldRun) -> Done {
        // Only a try belongs to a card, which keeps it when the reader goes on in free play.
        if let (Place::Card(id), None) = (&next.place, next.attempt()) {
            next.place = Place::OffCard(id.clone());
            old = OldRun::Kept;
        }
        match old {
            _ if self.external().is_some() => {}
            OldRun::Kept => self.keep_at_place()?,
            OldRun::Previous => self.keep_at(self.session.place.before()),
            OldRun::Dropped => {}
        }

        self.notice = None;
        self.effects.push(Effect::Stop(Worker::Search));
        if !self.session.has_algorithm_of(&next.run) {
            self.effects.push(Effect::Stop(Worker::Count));
        }
        if next.attempt().is_some() {
            self.places.take(&next.place, None);
            self.effects.push(Effect::ScrollToTop);
        }
        self.pass_names_on(&mut next, old);
        self.session = next;
        self.session.run.show_names(&self.views);
        // A run that comes back has the paragraph at which the reader left it.
        if self.session.once_open.resumes.is_none() {
            self.session.note_anchor(self.env.reading.as_ref());
        }
        self.replay()
    }

    /// Starts over. The run that ends is not kept, since the reader has asked for a clean one.
    pub(crate) fn reset(&mut self) -> Done {
        if let PageKind::Puzzle(external, _) = &self.page {
            return self.open_external(Rc::clone(external));
        }
        self.session.end_why();

        if let Some((experiment, attempt)) = self.experiment() {
            let id = experiment.id.clone();
            if attempt.is_solution {
                return self.play_solution(&id);
            }
            // Setting it up again would close the run beside it, so a comparison ends the experiment.
            if self.session.comparison.difference().is_none() {
                return self.set_up(&id);
            }
        }
        self.open(self.variant(self.run_with_own_settings()?), OldRun::Dropped)
    }

    /// Replays a slice of the run being opened. After the last one, the run is ready for the reader.
    pub(crate) fn replay(&mut self) -> Done {
        self.notice = self.session.run.replay_slice(self.env.stopwatch).or(self.notice.take());
        if self.session.run.replay.is_some() {
            return Ok(());
        }
        let OnceOpen { searches, compares, reviews, plays_until_us, shows_origin, resumes } =
            std::mem::take(&mut self.session.once_open);
        if shows_origin {
            self.show_origin();
        }

        let plays = self.session.player.note_open();
        self.session.note_seen();
        // A picture that waits for the reader has buttons, which must not take the nodes for crashed.
        let name = self.session.run.source.name.clone();
        let is_first = name.map(Place::Scenario) == Some(self.first_place());
        if is_first && self.session.attempt().is_none()
            || self.external().is_some()
            || self.is_free_play() && !self.session.run.source.is_shared() && !plays
        {
            self.session.start_untold_nodes()?;
        }

        self.session.director = Director::after(self.scene_steps(resumes.is_some()));
        if self.session.attempt().is_some_and(Attempt::is_race) {
            self.session.player.pause();
        }
        if resumes.is_some() {
            self.session.skip_past_decision();
        }
        self.changed(Cause::Move);
        self.session.run.link_summary = self.summarize_link();

        let is_solved = self
            .session
            .attempt()
            .is_some_and(|attempt| attempt.is_solution && attempt.is_reached());
        if plays && !is_solved {
            self.session.player.start(Trigger::Play);
        }
        if let Some(end_us) = plays_until_us {
            self.session.player.start(Trigger::Move(Rest::Never, end_us));
        }
        if searches {
            self.explore(Exploring::Start)?;
        }
        compares.map_or(Ok(()), |difference| self.begin_comparison(difference))?;
        if let Some(difference) = reviews {
            self.open_tab(Tab::Compare);
            self.compare(Comparing::Review(difference))?;
        }
        resumes.map_or(Ok(()), |kept| self.finish_resuming(*kept))
    }

    pub(crate) fn finish_replay(&mut self) -> Done {
        while self.session.run.replay.is_some() {
            self.replay()?;
        }
        Ok(())
    }

    /// How many steps of a run that has just opened only set its scene. All of a link's run is the
    /// sender's story, and so are the first moves of a solution.
    pub(crate) fn scene_steps(&self, is_resumed: bool) -> u64 {
        let run = &self.session.run;
        if run.source.name.is_none() && self.external().is_none() {
            return 0;
        }
        let timeline = run.timeline.borrow();
        let started = run.opened_steps.max(run.scenario.nodes.into());
        let opened = if is_resumed { started } else { timeline.step_count() };
        let first_move = goal::deeds(&timeline).nth(self.session.given_entries());
        first_move.map_or(opened, |(step, _)| step.min(opened))
    }
}
