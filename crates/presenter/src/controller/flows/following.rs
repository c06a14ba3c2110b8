//! The picture follows the text: it shows the run of the passage that the reader has scrolled to.

use crate::action::Action;
use crate::controller::experiment::Attempt;
use crate::controller::open_run::OpenRun;
use crate::controller::{Controller, Done};

/// A part of a lesson's text that is about one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Passage {
    /// All that comes before the first section that names a run.
    Opening,
    /// A section that names the scenario with this id.
    Section(String),
    /// The card of the experiment with this id.
    Card(String),
    /// A listing.
    Rules {
        /// The id of the preset that it prints.
        preset: String,
        /// The id of the run that follows its rules, with every safeguard on.
        scenario: String,
    },
}

/// Where the passage is at which the reader last used the playground.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OwnPassage {
    /// They can still read it.
    InView,
    /// They have scrolled away from it.
    Left,
}

impl Controller {
    /// Shows a passage's run at rest, unless the reader is busy with the one that it would replace.
    pub(crate) fn follow_text(&mut self, passage: Passage, own: OwnPassage) -> Done {
        self.waiting_passage = None;
        let is_in_use = self.player.is_playing() || !self.is_untouched();
        if self.holds_picture() || self.fits(&passage) || (is_in_use && own == OwnPassage::InView) {
            return Ok(());
        }

        // A steady flow has no end to wait for.
        if self.player.is_playing() && !self.showing.flows {
            self.waiting_passage = Some(passage);
            return Ok(());
        }

        let Some(name) = self.scenario_of(&passage) else { return Ok(()) };
        self.set_own_run_aside()?;
        match passage {
            Passage::Card(id) if self.has_open_bet(&id) => self.show_scene_of_bet(&id),
            _ => self.open_for_text(&name),
        }
    }

    /// Goes on to the passage that has waited for the run to come to rest.
    pub(crate) fn catch_up_with_text(&mut self) -> Done {
        let passage = self.waiting_passage.take_if(|_| !self.player.is_playing());
        passage.map_or(Ok(()), |passage| self.follow_text(passage, OwnPassage::Left))
    }

    /// "Show this": sets aside what the reader was busy with, so that the picture follows again.
    pub(crate) fn resume_following(&mut self, name: &str) -> Done {
        self.admit(&Action::OpenNamed(name.to_owned()))?;
        self.raise_dock();
        self.set_own_run_aside()?;
        self.open_for_text(name)
    }

    /// The scenario that is shown as a section would show it, and has nothing of the reader's.
    pub fn followed_run(&self) -> Option<&str> {
        self.run.name.as_deref().filter(|_| self.attempt.is_none() && self.is_untouched())
    }

    /// Whether the open run belongs beside a listing of this preset: it is the listing's scenario,
    /// or the reader's own. The lesson's other runs may lack a safeguard that the listing prints.
    pub fn illustrates(&self, preset_id: &str, scenario: &str) -> bool {
        let preset = self.views.presets.iter().find(|preset| preset.id == preset_id);
        preset.is_some_and(|preset| self.runs(preset))
            && (self.run.name.as_deref() == Some(scenario) || self.has_own_run())
    }

    /// The experiment under way, unless the reader has only scrolled to its bet.
    pub fn begun_attempt(&self) -> Option<&Attempt> {
        self.attempt.as_ref().filter(|_| !self.is_previewing())
    }

    /// Whether a section has brought up the scene of a bet that the reader has yet to place.
    pub(crate) fn is_ahead_of_bet(&self) -> bool {
        let mut open = self.lesson.experiments.iter().filter(|one| self.waits_for_bet(one));
        self.run.is_of_section
            && open.any(|experiment| self.run.name.as_ref() == Some(&experiment.scenario))
            && self.run.is_untouched()
    }

    /// Whether the run stays, however far the reader scrolls.
    fn holds_picture(&self) -> bool {
        let has_one_subject = self.hosted.is_some() || !self.beats().is_empty();
        let is_unwatched = self.run.is_sent && !self.run.has_moved && self.run.is_as_opened();
        has_one_subject
            || is_unwatched
            || self.once_open.resumes.is_some()
            || self.is_presenting()
            || self.showing.is_lab
            || self.run.sent.challenge.is_some()
            || self.explore.is_running()
            || self.tour().is_some_and(|tour| !tour.is_at_end())
            || self.is_experiment_under_way()
    }

    fn is_experiment_under_way(&self) -> bool {
        let Some((experiment, attempt)) = self.experiment() else { return false };
        let is_won = attempt.is_reached() || self.is_met(experiment);
        let is_lost = attempt.state.miss().is_some_and(|miss| miss.is_over);
        !(self.is_previewing() || attempt.is_shown || is_won || is_lost)
    }

    /// Whether the passage is about the open run, whatever the reader has done to that.
    fn fits(&self, passage: &Passage) -> bool {
        let is_named = self.run.name == self.scenario_of(passage);
        match passage {
            _ if self.tour().is_some() => false,
            Passage::Card(id) => match self.experiment() {
                Some((experiment, _)) => experiment.id == *id,
                None => is_named && !self.has_open_bet(id),
            },
            _ if self.is_previewing() => false,
            Passage::Rules { preset, scenario } => self.illustrates(preset, scenario),
            Passage::Opening | Passage::Section(_) => is_named,
        }
    }

    fn scenario_of(&self, passage: &Passage) -> Option<String> {
        match passage {
            Passage::Opening => Some(self.lesson.scenarios.first()?.id.clone()),
            Passage::Section(name) => Some(name.clone()),
            Passage::Card(id) => Some(self.lesson.experiment(id)?.scenario.clone()),
            Passage::Rules { scenario, .. } => Some(scenario.clone()),
        }
    }

    fn open_for_text(&mut self, name: &str) -> Done {
        let run = self.named(name, &|scenario| scenario)?;
        let is_opening = self.lesson.scenarios.first().is_some_and(|first| first.id == name);
        self.open(OpenRun { is_of_section: !is_opening, ..run })
    }

    fn show_scene_of_bet(&mut self, id: &str) -> Done {
        let dock = self.look.dock;
        self.set_up(id, None)?;
        self.look.dock = dock;
        self.attempt.iter_mut().for_each(|attempt| attempt.is_preview = true);
        Ok(())
    }

    fn has_open_bet(&self, id: &str) -> bool {
        self.lesson.experiment(id).is_some_and(|experiment| self.waits_for_bet(experiment))
    }

    fn is_previewing(&self) -> bool {
        self.attempt.as_ref().is_some_and(|attempt| attempt.is_preview) && self.is_bet_open()
    }

    /// Whether the playground is as the text has brought it up.
    fn is_untouched(&self) -> bool {
        !self.has_own_run()
            && !self.run.is_chosen
            && self.begun_attempt().is_none()
            && self.walkthrough().is_none()
            && self.showing.tool().is_none()
    }
}
