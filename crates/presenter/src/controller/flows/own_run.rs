//! The reader's own run is set aside when the picture follows the text or a setting starts a new run, and
//! one press brings it back.

use super::eyes::Eyes;
use crate::action::Look;
use crate::controller::comparison::Comparison;
use crate::controller::decision::Deciding;
use crate::controller::director::Director;
use crate::controller::experiment::Attempt;
use crate::controller::kept::{Aside, ReplacedBy};
use crate::controller::open_run::OpenRun;
use crate::controller::player::Player;
use crate::controller::search::Explore;
use crate::controller::setup::is_setting;
use crate::controller::showing::Showing;
use crate::controller::story::Story;
use crate::controller::{Controller, Done, Effect};
use std::mem::{replace, take};
use std::rc::Rc;

/// A run, with all that opening another one drops.
pub(crate) struct OwnRun {
    run: OpenRun,
    look: Look,
    showing: Showing,
    attempt: Option<Attempt>,
    deciding: Option<Deciding>,
    explore: Rc<Explore>,
    comparison: Comparison,
    director: Director,
    eyes: Option<Eyes>,
    player: Player,
    story: Option<Rc<Story>>,
}

impl Controller {
    /// Whether a run is set aside, and the reader would lose no move by going back to it.
    pub fn offers_own_run(&self) -> bool {
        let Some(own) = &self.aside else { return false };
        let is_free = match own.replaced_by {
            ReplacedBy::Text => {
                !self.has_own_run() && !self.showing.is_lab && !self.is_presenting()
            }
            ReplacedBy::Setting => {
                own.algorithm == self.run.scenario.algorithm
                    && self.run.readers_moves().iter().all(|entry| is_setting(&entry.what))
            }
        };
        is_free && self.begun_attempt().is_none() && self.walkthrough().is_none()
    }

    /// The label of the button that brings it back.
    pub fn way_back(&self) -> &'static str {
        match self.aside.as_ref().map(|own| own.replaced_by) {
            Some(ReplacedBy::Setting) => "Back to the previous run",
            _ => "Back to my run",
        }
    }

    /// Whether the open run has something that no link of the text would bring back.
    pub(crate) fn has_own_run(&self) -> bool {
        self.run.name.is_none()
            || (self.attempt.is_none() && self.run.has_own_setup())
            || self.run.edited.is_some()
            || !self.run.is_as_opened()
            || self.begun_attempt().is_some_and(|attempt| !attempt.is_shown)
            || self.explore.asked.is_some()
            || self.comparison.difference().is_some()
    }

    /// Keeps the open run if it is the reader's own. The caller opens another.
    pub(crate) fn set_own_run_aside(&mut self) -> Done {
        if self.has_own_run() { self.put_aside(ReplacedBy::Text) } else { Ok(()) }
    }

    /// Keeps the open run, which a setting is about to replace.
    pub(crate) fn keep_previous_run(&mut self) -> Done {
        self.put_aside(ReplacedBy::Setting)
    }

    fn put_aside(&mut self, replaced_by: ReplacedBy) -> Done {
        let stand_in = self.run.reset()?;
        // The page has already said so if the run is too long to keep.
        let kept = self.keep_run().unwrap_or_default();
        self.aside = Some(Aside { replaced_by, algorithm: self.run.scenario.algorithm, kept });
        self.interrupt();
        // Opening another run ends the search's worker.
        if self.explore.is_running() {
            self.explore = Rc::new(self.explore.unanswered());
        }
        // The Compare panel's choices stay with the page, as does the worker that counts for it.
        let comparison = take(&mut self.comparison);
        self.comparison.chosen = Rc::clone(&comparison.chosen);

        self.aside_run = Some(Box::new(OwnRun {
            run: replace(&mut self.run, stand_in),
            look: self.look,
            showing: self.showing.clone(),
            attempt: self.attempt.take(),
            deciding: self.deciding.take(),
            explore: Rc::clone(&self.explore),
            comparison,
            director: take(&mut self.director),
            eyes: self.eyes.take(),
            player: take(&mut self.player),
            story: self.story.take(),
        }));
        Ok(())
    }

    pub(crate) fn return_to_own_run(&mut self) -> Done {
        if !self.offers_own_run() {
            return Ok(());
        }

        self.effects.push(Effect::Focus("play".to_owned()));
        let kept = self.aside.take().and_then(|aside| aside.kept);
        let Some(mut own) = self.aside_run.take() else {
            return kept.map_or(Ok(()), |kept| self.resume_run(kept));
        };

        self.put(own.run);
        own.comparison.chosen = Rc::clone(&self.comparison.chosen);
        self.look = Look { dock: self.look.dock, menu: None, ..own.look };
        own.showing.is_lab = self.showing.is_lab;
        self.showing = own.showing;
        self.attempt = own.attempt;
        self.deciding = own.deciding;
        self.explore = own.explore;
        self.comparison = own.comparison;
        self.director = own.director;
        self.eyes = own.eyes;
        self.player = own.player;
        self.story = own.story;
        Ok(())
    }
}
