//! Serializable tasks for a worker, and their progress updates. Independent of the Web Worker API.

use super::{Inquiry, Report, Search};
use crate::challenge::Extras;
use crate::compare::Difference;
use crate::review::{Review, Reviewed, SEEDS};
use crate::thousand::{Sampled, Sampling, Thousand};
use crate::{Scenario, base64, link};
use engine::check::shrink::Minimiser;
use engine::sim::timeline::Entry;
use serde::{Deserialize, Serialize};
use topics::Topic;

/// Steps of a search in one slice of work: a few milliseconds.
const STEPS_PER_SLICE: u32 = 4_000;
/// Runs that are replayed in one slice of work.
const REPLAYS_PER_SLICE: u32 = 1;

/// Something to do with a scenario.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum Task {
    /// Search from the scenario's bookmark.
    Search(Search),
    /// Shrink the journal to the interventions needed to break an invariant.
    Shrink {
        /// Which, by index.
        invariant: u16,
        /// The time by which it must break, in virtual microseconds.
        until_us: u64,
    },
    /// Measure it with a thousand other seeds.
    Thousand(Sampling),
    /// Review it beside the run that its link compares it with.
    Review,
}

impl Task {
    /// The task with its scenario, as one text.
    pub fn to_text(&self, scenario: &Scenario) -> Result<String, String> {
        self.to_text_compared(scenario, None)
    }

    /// The same with the difference of a second run.
    pub fn to_text_compared(
        &self,
        scenario: &Scenario,
        difference: Option<Difference>,
    ) -> Result<String, String> {
        let link = link::encode_compared(scenario, &Extras::default(), None, difference);
        let link = link.map_err(|why| why.to_string())?;
        // Writing into memory cannot fail: every type here has a definite length.
        Ok(format!("{link} {}", base64::encode(&postcard::to_vec(self).unwrap_or_default())))
    }
}

/// A progress update from a task.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TaskUpdate {
    /// A search's progress or result.
    Search(Report),
    /// The progress of shrinking.
    Shrink(Shrunk),
    /// What runs have measured so far.
    Thousand(Sampled),
    /// How far a review has come.
    Review(Box<Reviewed>),
    /// It cannot be done, for this reason.
    Refused(String),
}

/// The progress or result of shrinking a run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Shrunk {
    /// The original number of interventions before the violation.
    pub of: u32,
    /// The number that remain.
    pub left: u32,
    /// The remaining interventions; empty until shrinking ends.
    pub journal: Vec<Entry>,
    /// Whether nothing more can be left out.
    pub is_over: bool,
}

/// A task under way.
pub enum Work {
    /// A search.
    Search(Inquiry),
    /// A run being shrunk, with its original number of interventions.
    Shrink(Box<Minimiser>, u32),
    /// Runs that are measured.
    Thousand(Box<Thousand>),
    /// Two setups that are reviewed.
    Review(Box<Review>),
}

impl Work {
    /// Decodes and starts a task for one of `topics`.
    pub fn new(text: &str, topics: &'static [Topic]) -> Result<Self, String> {
        let damaged = || {
            "This page and its code are from different versions of the site. Reload the page."
                .to_owned()
        };
        let (link, task) = text.split_once(' ').ok_or_else(damaged)?;
        let scenario = link::decode(link, topics).map_err(|error| error.to_string())?;
        let bytes = base64::decode(task).ok_or_else(damaged)?;
        match postcard::from_bytes(&bytes).map_err(|_| damaged())? {
            Task::Search(search) => Inquiry::new(&scenario, &search).map(Work::Search),
            Task::Shrink { invariant, until_us } => {
                let setup = scenario.setup().map_err(|why| why.to_string())?;
                let done: Vec<Entry> = scenario
                    .journal
                    .into_iter()
                    .filter(|entry| entry.at.time_us <= until_us)
                    .collect();
                let of = u32::try_from(done.len()).unwrap_or(u32::MAX);
                let minimiser = Minimiser::new(&setup, done, usize::from(invariant), until_us);
                minimiser
                    .map(|minimiser| Work::Shrink(Box::new(minimiser), of))
                    .map_err(|error| error.to_string())
            }
            Task::Thousand(sampling) => {
                Thousand::new(scenario, sampling).map(|thousand| Work::Thousand(Box::new(thousand)))
            }
            Task::Review => {
                let difference = link::difference(link).ok_or_else(damaged)?;
                Ok(Work::Review(Box::new(Review::new(&scenario, difference)?)))
            }
        }
    }

    /// Does one slice of work. Returns an update and whether the task is finished.
    pub fn go_on(&mut self) -> (TaskUpdate, bool) {
        match self {
            Work::Search(inquiry) => match inquiry.go_on(STEPS_PER_SLICE) {
                Ok(report) => {
                    let is_over = report.is_over();
                    (TaskUpdate::Search(report), is_over)
                }
                Err(why) => (TaskUpdate::Refused(why), true),
            },
            Work::Shrink(minimiser, of) => {
                let is_over = !minimiser.run(REPLAYS_PER_SLICE);
                let journal = if is_over { minimiser.journal().to_vec() } else { Vec::new() };
                let left = u32::try_from(minimiser.journal().len()).unwrap_or(u32::MAX);
                (TaskUpdate::Shrink(Shrunk { of: *of, left, journal, is_over }), is_over)
            }
            Work::Thousand(thousand) => match thousand.go_on() {
                Ok(sampled) => (TaskUpdate::Thousand(sampled.clone()), sampled.is_over),
                Err(why) => (TaskUpdate::Refused(why), true),
            },
            Work::Review(review) => match review.go_on() {
                Ok(so_far) => {
                    (TaskUpdate::Review(Box::new(so_far.clone())), so_far.seeds() == SEEDS)
                }
                Err(why) => (TaskUpdate::Refused(why), true),
            },
        }
    }
}
