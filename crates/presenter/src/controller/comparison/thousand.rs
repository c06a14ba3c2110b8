//! A thousand runs in a worker: asking for them, collecting their values, and opening one of them.

use crate::run::Run;
use engine::sim::Position;
use scenario::measure::{Measure, Sample};
use scenario::search::task::{Task, TaskUpdate};
use scenario::thousand::{Distribution, Sampled, Sampling};
use scenario::{Bookmark, Scenario};

/// Runs that are played beside the reader's.
const RUNS: u16 = 1_000;

/// A thousand runs that a worker was asked for.
#[derive(Clone, PartialEq)]
pub struct Asked {
    /// The run being sampled.
    pub began: Scenario,
    /// The measure.
    pub measure: Measure,
    /// The measure's label.
    pub label: String,
    /// The values so far.
    pub sampled: Sampled,
    /// The error, if sampling failed.
    pub refused: Option<String>,
    /// Whether the worker is still at it.
    pub is_running: bool,
}

impl Asked {
    /// Asks for runs like `began`. Returns the worker's order too, unless the task is refused.
    pub(super) fn new(began: Scenario, measure: Measure, label: String) -> (Self, Option<String>) {
        let order =
            Task::Thousand(Sampling { measure: measure.clone(), runs: RUNS }).to_text(&began);
        let (refused, is_running) = (order.as_ref().err().cloned(), order.is_ok());
        (
            Asked { began, measure, label, sampled: Sampled::default(), refused, is_running },
            order.ok(),
        )
    }

    /// Takes in what the runs have measured so far.
    pub(super) fn hear(&mut self, news: TaskUpdate) {
        match news {
            TaskUpdate::Thousand(sampled) => {
                (self.is_running, self.sampled) = (!sampled.is_over, sampled)
            }
            TaskUpdate::Refused(why) => (self.is_running, self.refused) = (false, Some(why)),
            TaskUpdate::Search(_) | TaskUpdate::Shrink(_) | TaskUpdate::Review(_) => {}
        }
    }

    /// A run of a bar: its first, or the next after the one with seed `now`.
    pub fn run_in(&self, bar: usize, now: u64) -> Option<Scenario> {
        let distribution = self.distribution()?;
        let is_in = |sample: &Sample| distribution.bar_of(sample.value) == Some(bar);
        let seeds = (1u64..)
            .zip(&self.sampled.runs)
            .filter_map(|(seed, sample)| sample.filter(is_in).map(|sample| (seed, sample)));
        let seeds: Vec<(u64, Sample)> = seeds.collect();
        let (seed, sample) = *seeds.iter().find(|(seed, _)| *seed > now).or(seeds.first())?;
        // Open after all events of that instant.
        let moment =
            Bookmark { at: Position { time_us: sample.at_us, after: u32::MAX }, fingerprint: None };
        Some(Scenario { seed, moment, ..self.began.clone() })
    }

    /// Their distribution.
    pub fn distribution(&self) -> Option<Distribution> {
        Distribution::of(&self.sampled.runs, self.measure.is_count())
    }

    /// The sample for `run`, if it is the original run or one of the thousand.
    pub fn of(&self, run: &Run) -> Option<Option<Sample>> {
        let timeline = run.timeline();
        let is_same =
            is_like(&run.scenario, &self.began) && timeline.branch().journal == self.began.journal;
        let index = usize::try_from(run.scenario.seed.checked_sub(1)?).ok()?;
        match (is_same, run.scenario.seed == self.began.seed) {
            (false, _) => None,
            (true, true) => Some(self.sampled.own),
            (true, false) => self.sampled.runs.get(index).copied(),
        }
    }
}

/// Whether two runs differ in nothing but their seed and in what is done to them.
fn is_like(one: &Scenario, other: &Scenario) -> bool {
    let bare = |scenario: &Scenario| Scenario {
        journal: Vec::new(),
        moment: Bookmark::default(),
        seed: 0,
        ..scenario.clone()
    };
    bare(one) == bare(other)
}
