//! The places of a page that have a run, and the reader's runs that wait at them.
//!
//! A run's [`Place`] says what it began as, and its [`TextPart`] where the reader made it. The two
//! differ for a run from a link or from the list, and several passages may name one scenario.

use super::kept::KeptRun;
use super::open_run::opening;
use super::{Figure, TextPart};
use lessons::LessonData;
use lessons::views::Views;
use serde::{Deserialize, Serialize};

/// The most runs that a page keeps.
pub const RUNS_MAX: usize = 32;

/// Where a run belongs. A tab stores these, so a variant keeps its name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Place {
    /// The opening, a passage, or the entry of the list that shows the scenario with this id.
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
    pub(super) fn first_of(lesson: &LessonData, views: &Views) -> Place {
        let first = opening(lesson, views);
        first.map_or(Place::Algorithm(0), |first| Place::Scenario(first.id.clone()))
    }

    pub(super) fn before(&self) -> Place {
        Place::Before(Box::new(self.clone()))
    }

    /// Whether the page has a run of its own for it.
    pub(super) fn has_original(&self) -> bool {
        !matches!(self, Place::OffCard(_) | Place::Elsewhere | Place::Before(_))
    }

    /// The part of the text that all of its runs belong to, if there is one.
    pub(super) fn text_part(&self) -> Option<TextPart> {
        match self {
            Place::Card(id) | Place::OffCard(id) => Some(TextPart::Card(id.clone())),
            Place::Figure(figure) => Some(TextPart::Figure(figure.clone())),
            _ => None,
        }
    }

    /// Whether it keeps one run for each part of the text, instead of one in all.
    fn recurs(&self) -> bool {
        match self {
            Place::Before(place) => place.recurs(),
            _ => matches!(self, Place::Scenario(_) | Place::Elsewhere),
        }
    }
}

/// The reader's runs that are not on the stage, in the order in which they left it. They are held as
/// a tab stores them, so a reload changes nothing here.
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

    /// The run that a place has for this part of the text. An unknown part, on either side, is any.
    fn position(&self, place: &Place, text_part: Option<&TextPart>) -> Option<usize> {
        self.runs.iter().rposition(|(own, run)| {
            let parts = run.text_part.as_ref().zip(text_part).filter(|_| place.recurs());
            own == place && parts.is_none_or(|(made_at, asked)| made_at == asked)
        })
    }

    pub(super) fn get(&self, place: &Place, text_part: Option<&TextPart>) -> Option<&KeptRun> {
        self.position(place, text_part).map(|index| &self.runs[index].1)
    }

    pub(super) fn take(&mut self, place: &Place, text_part: Option<&TextPart>) -> Option<KeptRun> {
        self.position(place, text_part).map(|index| self.runs.remove(index).1)
    }

    /// The run that the reader has last left at a part of the text, whose own run is that of `own`.
    pub(super) fn left_at(&self, text_part: &TextPart, own: &Place) -> Option<&(Place, KeptRun)> {
        let is_listing = matches!(text_part, TextPart::Rules { .. });
        self.runs.iter().rfind(|(place, run)| match place {
            Place::Before(_) => false,
            Place::Link(_) if run.is_unchanged => false,
            // A listing lights up the rules of its scenario's run, wherever that was made.
            _ if is_listing && place == own => true,
            _ => match place.text_part().as_ref().or(run.text_part.as_ref()) {
                Some(made_at) => made_at == text_part,
                None => place == own,
            },
        })
    }

    /// The reader's run of an entry of the list. The opening may have the same scenario, but choosing
    /// the entry leads to its section.
    pub(super) fn of_preset(&self, preset: &Place) -> Option<&KeptRun> {
        let is_openings =
            |run: &KeptRun| preset.recurs() && run.text_part == Some(TextPart::Opening);
        let found = self.runs.iter().rfind(|(place, run)| place == preset && !is_openings(run));
        found.map(|(_, run)| run)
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
        self.take(&place, run.text_part.as_ref());
        self.runs.push((place, run));

        let is_card = |place: &Place| matches!(place, Place::Card(_));
        let rank = |index: &usize| (is_card(&self.runs[*index].0), self.runs[*index].1.order);
        let oldest = (0..self.runs.len()).min_by_key(rank);
        if let Some(index) = oldest.filter(|_| self.runs.len() > RUNS_MAX) {
            self.runs.remove(index);
        }
    }
}
