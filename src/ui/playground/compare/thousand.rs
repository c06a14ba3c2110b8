//! A thousand runs in a worker: asking for them, collecting their values, and opening one of them.

use crate::scenario::measure::{Measure, Sample};
use crate::scenario::search::task::{Task, TaskUpdate};
use crate::scenario::thousand::{Distribution, Sampled, Sampling};
use crate::scenario::{Bookmark, Scenario};
use crate::sim::Position;
use crate::ui::playground::Playground;
use crate::ui::run::Run;
use crate::ui::worker::Job;
use std::rc::Rc;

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

impl Playground {
    fn asked(&mut self, change: impl FnOnce(&mut Asked)) {
        if let Some(asked) = &mut Rc::make_mut(&mut self.compare).asked {
            change(Rc::make_mut(asked));
        }
    }

    pub(super) fn stop_counting(&mut self) {
        self.counting = None;
        self.asked(|asked| asked.is_running = false);
    }

    pub(super) fn measure(&mut self, measure: Measure, label: String) {
        let Some(run) = self.run.as_ref().filter(|_| self.opening.is_none()) else { return };
        let journal = run.timeline.borrow().branch().journal.clone();
        let began = Scenario { journal, moment: Bookmark::default(), ..(*run.scenario).clone() };
        let order =
            Task::Thousand(Sampling { measure: measure.clone(), runs: RUNS }).to_text(&began);
        let job = order.and_then(|order| Job::new(&order, self.counted.clone()));
        let refused = job.as_ref().err().cloned();
        self.counting = job.ok();
        let is_running = refused.is_none();
        let asked =
            Asked { began, measure, label, sampled: Sampled::default(), refused, is_running };
        Rc::make_mut(&mut self.compare).asked = Some(Rc::new(asked));
    }

    /// The worker tells what the runs have measured so far.
    pub(in crate::ui::playground) fn hear_count(&mut self, news: TaskUpdate) {
        if self.counting.is_none() {
            // Updates can still arrive after the worker is stopped.
            return;
        }
        match news {
            TaskUpdate::Thousand(sampled) => {
                self.asked(|asked| (asked.is_running, asked.sampled) = (!sampled.is_over, sampled))
            }
            TaskUpdate::Refused(why) => {
                self.asked(|asked| (asked.is_running, asked.refused) = (false, Some(why)))
            }
            TaskUpdate::Search(_) | TaskUpdate::Shrink(_) => {}
        }
        if self.compare.asked.as_ref().is_none_or(|asked| !asked.is_running) {
            self.counting = None;
        }
    }

    /// Opens a run of a bar: its first, or the next after the one at hand.
    pub(super) fn open_bar(&mut self, bar: usize) {
        let Some((asked, run)) = self.compare.asked.clone().zip(self.run.as_ref()) else { return };
        let Some(distribution) = asked.distribution() else { return };
        let is_in = |sample: &Sample| distribution.bar_of(sample.value) == Some(bar);
        let seeds = (1u64..)
            .zip(&asked.sampled.runs)
            .filter_map(|(seed, sample)| sample.filter(is_in).map(|sample| (seed, sample)));
        let seeds: Vec<(u64, Sample)> = seeds.collect();
        let now = run.scenario.seed;
        let Some((seed, sample)) =
            seeds.iter().find(|(seed, _)| *seed > now).or(seeds.first()).copied()
        else {
            return;
        };
        // Open after all events of that instant.
        let moment =
            Bookmark { at: Position { time_us: sample.at_us, after: u32::MAX }, fingerprint: None };
        self.attempt = None;
        let title = format!("Seed {seed}");
        self.open(
            Scenario { seed, moment, ..asked.began.clone() },
            title.into(),
            "One of the thousand runs. Rewind to see what happened.".into(),
        );
    }
}
