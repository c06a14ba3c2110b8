//! Going on with an experiment after the page has reloaded itself for a new version of the site.

use crate::controller::decision::{Deciding, Phase};
use crate::controller::experiment::Cause;
use crate::controller::open_run::{OpenRun, lesson_scenario};
use crate::controller::{Controller, Done};
use scenario::Scenario;
use scenario::link::Source;

const CHANGED: &str = "The site has been updated, and your experiment has changed. This is your run so far. To reach the goal, start the experiment again.";

impl Controller {
    /// The id of the experiment under way, if the run on the page is the reader's own.
    pub fn own_experiment(&self) -> Option<&str> {
        let (experiment, attempt) = self.experiment()?;
        let is_own = !attempt.is_shown && !self.is_trying() && !self.shows_rule();
        is_own.then_some(experiment.id.as_str())
    }

    /// Sets the experiment up, and puts the run of the link in place of its own.
    pub(crate) fn resume(&mut self, id: &str, link: &str) -> Done {
        let mut kept = OpenRun::shared(self.topic, link, Source::Link)?;
        if !self.is_run_of(id, &kept.scenario) {
            self.open_text(link, Source::Link)?;
            return Err(CHANGED.to_owned());
        }

        self.set_up(id, None)?;
        while self.run.opening.is_some() {
            self.replay()?;
        }
        while kept.opening.is_some() {
            self.notice = kept.replay(self.stopwatch);
        }

        if kept.scenario.journal != self.run.scenario.journal {
            self.pass_over_bet();
        }
        self.run.change(|timeline| std::mem::swap(timeline, &mut kept.timeline.borrow_mut()));
        self.skip_past_decision(id);
        self.changed(Cause::Deed);
        Ok(())
    }

    /// Whether a run starts as the experiment does in this version.
    fn is_run_of(&self, id: &str, run: &Scenario) -> bool {
        let Some(experiment) = self.lesson.experiment(id) else { return false };
        let Ok((_, mut start)) = lesson_scenario(&self.lesson, self.topic, &experiment.scenario)
        else {
            return false;
        };
        if let Some(search) = &experiment.search {
            start = search.start(&start);
        }
        *run == Scenario { journal: run.journal.clone(), moment: run.moment, ..start }
    }

    /// Asking for a choice that lies behind the reader would take their later moves back.
    fn skip_past_decision(&mut self, id: &str) {
        let Some(decision) = self.coaching(id).decision else { return };
        let made = Deciding::find(&decision, &self.run.timeline.borrow(), self.run.opened_us());
        self.deciding = made.map(|made| Deciding { phase: Phase::Over, ..made });
    }
}
