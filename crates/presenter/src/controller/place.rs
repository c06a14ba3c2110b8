//! The places of a page that have a run, and the reader's runs that wait at them.

use super::Figure;
use super::kept::KeptRun;
use lessons::LessonData;
use serde::{Deserialize, Serialize};

/// The most runs that a page keeps.
pub const RUNS_MAX: usize = 32;

/// Where a run belongs. A tab stores these, so a variant keeps its name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Place {
    /// The opening, the passages, and the entry of the list that show the scenario with this id.
    Scenario(String),
    /// The entry of the list that has no scenario, by its index in the topic.
    Algorithm(u8),
    /// A figure.
    Figure(Figure),
    /// The card of the experiment with this id.
    Card(String),
    /// Free play that began as that experiment, and has left it by a new setup.
    OffCard(String),
    /// The received link with this text.
    Link(String),
    /// The tour, and any other run for which the text has no place.
    Elsewhere,
    /// Behind "Back to the previous run" of another place.
    Before(Box<Place>),
}

impl Place {
    /// Where a page opens: at the lesson's first run, or else its first algorithm.
    pub(super) fn first_of(lesson: &LessonData) -> Place {
        let first = lesson.scenarios.first();
        first.map_or(Place::Algorithm(0), |first| Place::Scenario(first.id.clone()))
    }

    pub(super) fn before(&self) -> Place {
        Place::Before(Box::new(self.clone()))
    }

    /// Whether the page has a run of its own for it.
    pub(super) fn has_original(&self) -> bool {
        !matches!(self, Place::OffCard(_) | Place::Elsewhere | Place::Before(_))
    }
}

/// The reader's runs that are not on the stage, at most one for each place. They are held as a tab
/// stores them, so a reload changes nothing here.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Places {
    runs: Vec<(Place, KeptRun)>,
    /// The highest [`KeptRun::order`] so far. The run that has it may be on the stage.
    last_order: u32,
}

impl Places {
    /// Each run with its place.
    pub fn iter(&self) -> impl Iterator<Item = &(Place, KeptRun)> {
        self.runs.iter()
    }

    pub(super) fn get(&self, place: &Place) -> Option<&KeptRun> {
        self.iter().find(|(own, _)| own == place).map(|(_, run)| run)
    }

    pub(super) fn take(&mut self, place: &Place) -> Option<KeptRun> {
        let index = self.iter().position(|(own, _)| own == place)?;
        Some(self.runs.remove(index).1)
    }

    /// The run that the reader has worked on last. A try without a move is no work.
    pub(super) fn latest(&self) -> Option<&(Place, KeptRun)> {
        let is_work = |(place, run): &&(Place, KeptRun)| match place {
            Place::Before(_) => false,
            Place::Link(_) => true,
            _ => !run.is_unchanged,
        };
        self.iter().filter(is_work).max_by_key(|(_, run)| run.order)
    }

    /// Replaces a place's run. If that makes too many, the oldest goes that is not a card's.
    pub(super) fn put(&mut self, place: Place, mut run: KeptRun) {
        if run.order == 0 {
            self.last_order = self.last_order.saturating_add(1);
            run.order = self.last_order;
        }
        self.take(&place);
        self.runs.push((place, run));

        let is_card = |place: &Place| matches!(place, Place::Card(_));
        let oldest = self.iter().min_by_key(|(place, run)| (is_card(place), run.order));
        if let Some((place, _)) = oldest.filter(|_| self.runs.len() > RUNS_MAX) {
            self.take(&place.clone());
        }
    }
}
