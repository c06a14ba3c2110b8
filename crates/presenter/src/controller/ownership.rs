//! "Is this the reader's run?" Scrolling, "Back to my run", the address, and a reload all ask here.

use super::open_run::OpenRun;
use super::source::OpenedBy;
use super::{Controller, Place, Session};
use scenario::compare::Difference;
use scenario::{Scenario, link};
use std::rc::Rc;

/// What the page's address opens.
pub(super) struct Addressed {
    /// `None` if the address has only been used to find the reader's work.
    pub place: Option<Place>,
    scenario: Rc<Scenario>,
    /// How the run beside it differs.
    comparison: Option<Difference>,
    /// Whether the address names a preset.
    pub is_preset: bool,
}

impl Addressed {
    pub fn to(session: &Session) -> Self {
        Addressed {
            place: Some(session.place.clone()),
            scenario: Rc::clone(&session.run.scenario),
            comparison: session.comparison.difference().or(session.once_open.compares),
            is_preset: false,
        }
    }
}

impl Controller {
    /// Whether the open session is other than the lesson's text would give it.
    pub fn is_readers_run(&self) -> bool {
        if self.is_in_story() {
            return false;
        }
        self.session.has_other_start()
            || self.session.has_additions()
            || self.session.comparison.difference().is_some()
            || self.begun_attempt().is_some_and(|attempt| !attempt.is_solution)
    }

    /// Whether the run is in free play as the text gives it, and the reader has not asked for it.
    pub fn is_led_by_text(&self) -> bool {
        self.is_free_play()
            && !self.is_readers_run()
            && self.session.run.source.opened_by != OpenedBy::LessonLink
    }

    /// Whether the reader has changed the run that its place has given them.
    pub fn is_changed(&self) -> bool {
        let session = &self.session;
        if self.is_in_story() {
            return false;
        }
        if let Some(kept) = &session.once_open.resumes {
            return !kept.is_unchanged;
        }

        let run = &session.run;
        let comparison = session.comparison.difference();
        let starts_otherwise = match &session.place {
            Place::Link(text) => {
                !run.source.is_shared()
                    || comparison.is_some() && comparison != link::difference(text)
            }
            _ if comparison.is_some() => true,
            Place::Algorithm(index) => run.scenario.algorithm != *index || run.has_own_setup(),
            _ => session.has_other_start(),
        };
        starts_otherwise || session.has_additions() || session.has_note()
    }

    /// Whether its place should keep the open run. Watching a solution is no work, except for a
    /// presenter, who may come back to its result.
    pub(super) fn has_work(&self) -> bool {
        match self.begun_attempt() {
            Some(attempt) => !attempt.is_solution || self.is_presenting(),
            None => self.is_changed(),
        }
    }

    /// Whether the address has to change: a link can hold the reader's work, and the present address
    /// doesn't. No link holds an attempt, a search, or an edited history.
    pub(super) fn needs_link(&self) -> bool {
        let session = &self.session;
        let comparison = session.comparison.difference();
        let starts_elsewhere = if session.run.scenario == self.addressed.scenario {
            comparison != self.addressed.comparison
        } else {
            session.has_other_start() || comparison.is_some()
        };
        starts_elsewhere || session.run.has_new_moves() || session.has_note() || session.is_renamed
    }

    /// Notes that the page's address opens the run as it is now. A run that the reader has come back
    /// to is more than the address says.
    pub(super) fn note_addressed(&mut self) {
        if self.session.order == 0 {
            let is_preset = self.addressed.is_preset;
            self.addressed = Addressed { is_preset, ..Addressed::to(&self.session) };
        }
    }
}

impl Session {
    /// Whether the run starts otherwise than the lesson's: with the reader's setup, or from a link.
    fn has_other_start(&self) -> bool {
        // An experiment may change its scenario's setup, and that is not the reader's doing.
        self.run.source.name.is_none() || (self.attempt().is_none() && self.run.has_own_setup())
    }

    /// Whether the reader has made a move on any branch, edited the history, started a search, or named
    /// a node.
    fn has_additions(&self) -> bool {
        self.run.has_new_moves()
            || self.run.edited.is_some()
            || self.explore.asked.is_some()
            || self.is_renamed
    }

    fn has_note(&self) -> bool {
        !self.teach.note.is_empty() && self.tour().is_none()
    }
}

impl OpenRun {
    /// Whether its journal is no longer the one that it opened with, the page's work apart.
    pub(super) fn has_new_moves(&self) -> bool {
        let timeline = self.timeline.borrow();
        let journal = timeline.branch().journal.iter();
        let without_page = journal.filter(|entry| !self.added_by_page.contains(entry));
        timeline.branches().len() > 1 || !without_page.eq(&self.scenario.journal)
    }
}
