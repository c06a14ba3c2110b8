//! A figure of the text and the stage are two views of one run.

use super::opening::OldRun;
use crate::controller::permissions::Kind;
use crate::controller::{Controller, Done, Place};
use lessons::Experiment;
use serde::{Deserialize, Serialize};

/// The part of a run that a figure shows. Times are in virtual microseconds.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Figure {
    /// Its id in the page.
    pub id: String,
    /// The id of its scenario.
    pub scenario: String,
    /// Where the run waits, so that Play shows what the figure shows.
    pub start_us: u64,
    /// Where Play stops.
    pub end_us: u64,
}

impl Controller {
    /// The open scenario and its present moment, while the run goes as the lesson's figures draw it.
    pub fn pictured_moment(&self) -> Option<(&str, u64)> {
        let run = &self.session.run;
        let name = run.source.name.as_deref()?;
        let is_changed = run.has_own_setup() || run.has_new_moves();
        let is_as_written = !is_changed && run.added_by_page.is_empty();
        (is_as_written && self.session.can_keep()).then(|| (name, run.now_us()))
    }

    /// The experiments whose figures need no cover: their try has ended, or they were reached before.
    pub fn answered_experiments(&self) -> impl Iterator<Item = &Experiment> {
        self.lesson.experiments.iter().enumerate().filter_map(|(index, experiment)| {
            let has_ended = self.try_of(index).is_some_and(|tried| {
                tried.is_solution || tried.reached_us.is_some() || tried.is_over
            });
            (has_ended || self.progress.reached.contains_key(&experiment.id)).then_some(experiment)
        })
    }

    /// Whether the open run can stay beside a figure. That of a worked example just above does,
    /// unless it waits at a moment from which Play would show something else.
    pub(super) fn fits_figure(&self, figure: &Figure) -> bool {
        let run = &self.session.run;
        let now_us = run.now_us();
        let is_ready =
            now_us == figure.start_us || (figure.start_us..figure.end_us).contains(&now_us);
        let was_watched = run.has_moved && now_us >= figure.end_us;
        run.source.name.as_ref() == Some(&figure.scenario) && (is_ready || was_watched)
    }

    /// Takes the stage to the moment that the reader has pressed in a figure.
    pub(crate) fn press_figure(&mut self, figure: Figure, time_us: u64) -> Done {
        self.admit(Kind::Open)?;
        // Nothing is told of what comes before a run's opening, since that only sets the scene.
        let is_open = self.shows_run_of(&figure) && self.session.run.opened_us() <= time_us;
        let place = Place::Figure(figure);
        if is_open && !self.is_changed() {
            self.session.place = place;
        } else {
            self.open(self.original(&place)?, OldRun::Kept)?;
            self.finish_replay()?;
        }

        self.notice = None;
        self.session.expand_sheet();
        self.seek(|timeline| timeline.seek_time(time_us))
    }

    /// Where Play stops because the figure in view ends there. The next Play goes on.
    pub(super) fn end_of_figure_us(&self) -> Option<u64> {
        let Place::Figure(figure) = &self.session.place else { return None };
        let is_ahead = self.shows_run_of(figure) && self.session.run.now_us() < figure.end_us;
        is_ahead.then_some(figure.end_us)
    }

    fn shows_run_of(&self, figure: &Figure) -> bool {
        self.is_free_play()
            && self.pictured_moment().is_some_and(|(name, _)| name == figure.scenario)
    }
}
