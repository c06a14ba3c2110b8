//! Where a run came from.

use scenario::Scenario;
use scenario::link::Origin;
use std::rc::Rc;

/// What has opened a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum OpenedBy {
    /// The page itself or one of its controls: the first run, a preset, an experiment, Reset.
    #[default]
    Page,
    /// A section of the text, because the reader has scrolled to it.
    Section,
    /// A link to one of the lesson's runs, which the reader has followed.
    LessonLink,
    /// A link or a file that somebody has shared.
    SharedLink,
}

/// Where a run came from. A restart of the run has the same source.
#[derive(Clone, Default)]
pub struct RunSource {
    /// What has opened it.
    pub opened_by: OpenedBy,
    /// Its name in the lesson, if it counts as one of the lesson's scenarios. A shared run doesn't.
    pub name: Option<String>,
    /// Where in the lesson it began, as its link says; `None` if it has a script of unknown origin.
    pub origin: Option<Origin>,
    /// The lesson's scenario that it began as, before any change of the setup.
    pub base: Option<Rc<Scenario>>,
}

impl RunSource {
    /// Whether it came as a link or a file that somebody has shared.
    pub fn is_shared(&self) -> bool {
        self.opened_by == OpenedBy::SharedLink
    }

    /// Whether it is shown because a section of the text names it.
    pub fn is_section(&self) -> bool {
        self.opened_by == OpenedBy::Section
    }

    /// The name of [`base`](Self::base). A link may name a scenario that it does not start from.
    pub(super) fn base_name(&self) -> Option<&str> {
        let origin = self.origin.as_ref().filter(|_| self.base.is_some())?;
        Some(&origin.scenario)
    }

    /// Whether a shared run's script can be told from its sender's moves.
    pub(super) fn has_known_script(&self) -> bool {
        self.base.is_some() || self.origin.as_ref().is_some_and(|origin| origin.scenario.is_empty())
    }

    /// The source after Reset. A shared run goes back to its link, and so stays the sender's.
    pub(super) fn after_reset(&self) -> Self {
        let opened_by = if self.is_shared() { OpenedBy::SharedLink } else { OpenedBy::Page };
        RunSource { opened_by, ..self.clone() }
    }

    /// The source after a new setup. That drops a sender's moves, so the run is the lesson's again.
    pub(super) fn after_new_setup(&self) -> Self {
        RunSource {
            opened_by: if self.is_shared() { OpenedBy::Page } else { self.opened_by },
            name: self.base_name().map(str::to_owned),
            origin: Some(self.origin.clone().unwrap_or_default()),
            base: self.base.clone(),
        }
    }
}
