//! The card that the reader has scrolled to, or pressed, is the experiment.

use crate::controller::experiment::{Attempt, TrySummary};
use crate::controller::kept::KeptRun;
use crate::controller::open_run::lesson_scenario;
use crate::controller::setup::is_setting;
use crate::controller::{Controller, Done, Effect, Place, Session};
use crate::run::Run;
use lessons::Experiment;
use lessons::objective::Objective;
use std::cell::RefCell;
use std::rc::Rc;

/// What is computed once for an experiment's card.
pub(crate) struct Card {
    /// What earns its goal.
    pub objective: Rc<Objective>,
    /// What its switches show while it is off the stage, with the link of the try that this is for.
    pub switches: RefCell<Option<(Option<String>, Option<Run>)>>,
}

impl Controller {
    /// The reader has pressed a card: its try comes up, ready for their next move.
    pub(crate) fn take_up_card(&mut self, id: &str) -> Done {
        self.open_card(id)?;
        self.effects.push(Effect::FocusMove);
        Ok(())
    }

    /// Brings up a card's try at the reader's request. One that is on the stage goes on where it is.
    pub(crate) fn open_card(&mut self, id: &str) -> Done {
        if !self.is_readers_turn_in(id) {
            self.visit(&Place::Card(id.to_owned()), None)?;
        }

        self.session.choose_attempt();
        self.session.expand_sheet();
        Ok(())
    }

    /// A session for an experiment that the reader has only scrolled to.
    pub(super) fn card_session(&self, id: &str) -> Result<Session, String> {
        let mut next = self.try_session(id, None)?;
        if let Some(attempt) = next.overlay.attempt_mut() {
            attempt.is_chosen = false;
        }
        Ok(next)
    }

    /// The experiment on the stage, unless the reader has only scrolled to it.
    pub fn begun_attempt(&self) -> Option<&Attempt> {
        let session = &self.session;
        let is_touched = session.run.has_moved
            || session.run.has_new_moves()
            || session.run.edited.is_some()
            || session.explore.asked.is_some();
        session.attempt().filter(|attempt| attempt.is_chosen || is_touched)
    }

    /// How the try of the experiment with this index stands, on the stage or off it, once it has begun.
    pub fn try_of(&self, index: usize) -> Option<TrySummary> {
        let experiment = self.lesson.experiments.get(index)?;
        match self.kept_try(experiment) {
            Some(kept) => Some(kept.summary.clone()),
            None if self.is_on_stage(index) => Some(self.begun_attempt()?.summary(experiment)),
            None => None,
        }
    }

    /// A card's try while it is off the stage, or being replayed.
    fn kept_try(&self, experiment: &Experiment) -> Option<&KeptRun> {
        let place = Place::Card(experiment.id.clone());
        let resumed = self.session.once_open.resumes.as_deref();
        resumed.filter(|_| self.session.place == place).or(self.places.get(&place, None))
    }

    /// Whether the stage has the experiment with this index.
    pub fn is_on_stage(&self, index: usize) -> bool {
        self.session.attempt().is_some_and(|attempt| attempt.index == index)
    }

    /// The run whose settings the switches on a card show.
    pub fn settings_of(&self, index: usize) -> Option<Run> {
        let is_senders =
            self.link_summary().is_some() && self.senders_card(&self.session.run) == Some(index);
        if (self.is_on_stage(index) || is_senders) && self.session.run.replay.is_none() {
            return Some(self.session.run.handle().at_step());
        }

        let experiment = self.lesson.experiments.get(index)?;
        let link = self.kept_try(experiment).map(|kept| &kept.link);
        let mut switches = self.cards[index].switches.borrow_mut();
        switches.take_if(|(known, _)| known.as_ref() != link);
        let (_, run) =
            switches.get_or_insert_with(|| (link.cloned(), self.bare_settings(experiment, link)));
        run.clone()
    }

    /// A page has many cards, so this takes the settings of a try, or else of the experiment's
    /// scenario, without playing any event.
    fn bare_settings(&self, experiment: &Experiment, link: Option<&String>) -> Option<Run> {
        let (_, mut scenario) =
            lesson_scenario(&self.lesson, self.topic, &experiment.scenario).ok()?;
        if let Some(tried) = link.and_then(|link| self.decode(link)) {
            scenario = tried;
            scenario.journal.retain(|entry| entry.at < scenario.moment.at);
        } else if let Some(search) = &experiment.search {
            scenario = search.start(&scenario);
        }
        let script = std::mem::take(&mut scenario.journal);

        let mut timeline = scenario.timeline().ok()?;
        for entry in script.into_iter().filter(|entry| is_setting(&entry.what)) {
            timeline.intervene(entry.what).ok()?;
        }

        let timeline = Rc::new(RefCell::new(timeline));
        Some(Run::new(&timeline, &Rc::new(scenario), 0, None, &Rc::default()))
    }
}

impl Session {
    /// Notes that the reader has asked for the experiment on the stage, and not merely scrolled to it.
    pub(super) fn choose_attempt(&mut self) {
        if let Some(attempt) = self.overlay.attempt_mut() {
            attempt.is_chosen = true;
        }
    }
}
