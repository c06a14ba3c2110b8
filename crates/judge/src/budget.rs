//! Bounds the work of a check. Work is counted in steps, so a verdict does not depend on the
//! machine.

use crate::{Model, Verdict};
use serde::{Deserialize, Serialize};

const STEPS_PER_REPORT: u64 = 1 << 16;

/// How far the check of one model has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Progress {
    /// The model being checked.
    pub model: Model,
    /// The most operations that were put in order so far.
    pub done: usize,
    /// The operations in the history.
    pub total: usize,
    /// The steps spent on this model. A step is roughly one look at one operation.
    pub steps: u64,
}

/// How much work each model may take, and who hears about its progress.
pub struct Budget<'a> {
    steps_per_model: u64,
    /// The step count at which the current attempt ends.
    limit: u64,
    next_report: u64,
    is_stopped: bool,
    progress: Progress,
    /// The operations of the keys that are already checked.
    finished: usize,
    listener: Option<&'a mut dyn FnMut(Progress) -> bool>,
}

/// Why a check ended without a verdict.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Limit {
    Steps,
    Memory,
    Stopped,
    RepeatedValues,
}

/// Two million steps: little enough for a page's own thread.
impl Default for Budget<'_> {
    fn default() -> Self {
        Self::new(2_000_000)
    }
}

impl<'a> Budget<'a> {
    /// Enough for a million well-behaved operations.
    pub const LARGE_STEPS: u64 = 400_000_000;

    /// Allows each model this many steps, including those that explain a violation.
    pub fn new(steps_per_model: u64) -> Self {
        Budget {
            steps_per_model,
            limit: steps_per_model,
            next_report: 0,
            is_stopped: false,
            progress: Progress { model: Model::Linearizable, done: 0, total: 0, steps: 0 },
            finished: 0,
            listener: None,
        }
    }

    /// Calls `listener` when work on a model starts, and then every 65,536 steps. If it returns
    /// false, work on that model stops.
    #[must_use]
    pub fn with_progress(self, listener: &'a mut dyn FnMut(Progress) -> bool) -> Self {
        Budget { listener: Some(listener), ..self }
    }

    pub(crate) fn start(&mut self, model: Model, total: usize) {
        let progress = Progress { model, done: 0, total, steps: 0 };
        *self =
            Budget { progress, listener: self.listener.take(), ..Self::new(self.steps_per_model) };
    }

    pub(crate) fn spend(&mut self, steps: usize) -> Result<(), Limit> {
        if self.progress.steps >= self.next_report && !self.is_stopped {
            self.next_report = self.progress.steps + STEPS_PER_REPORT;
            self.is_stopped =
                self.listener.as_mut().is_some_and(|listener| !listener(self.progress));
        }
        self.progress.steps += steps as u64;
        if self.is_stopped {
            return Err(Limit::Stopped);
        }
        if self.progress.steps > self.limit { Err(Limit::Steps) } else { Ok(()) }
    }

    /// Limits the next attempt to one part in `parts` of the remaining steps, and to `max`.
    pub(crate) fn allot(&mut self, parts: u64, max: u64) {
        let spent = self.progress.steps.min(self.steps_per_model);
        self.limit = spent + ((self.steps_per_model - spent) / parts).min(max);
    }

    /// Records that the current search has put this many operations in order.
    pub(crate) fn reach(&mut self, operations: usize) {
        let done = self.progress.done.max(self.finished + operations);
        self.progress.done = done.min(self.progress.total);
    }

    /// Records that a key with this many operations is checked.
    pub(crate) fn finish(&mut self, operations: usize) {
        self.finished += operations;
    }

    pub(crate) fn undecided(&self, limit: Limit) -> Verdict {
        let reason = match limit {
            Limit::Steps => {
                &format!("within a budget of {} steps", with_commas(self.steps_per_model))
            }
            Limit::Memory => "within the memory limit",
            Limit::Stopped => "within the time limit",
            Limit::RepeatedValues => {
                "because values are written too often to tell which write a read saw"
            }
        };
        Verdict::Undecided(format!(
            "Not decided {reason}. Try a shorter history, fewer concurrent operations, or unique values."
        ))
    }
}

pub(crate) fn with_commas(number: u64) -> String {
    match number {
        0..1_000 => number.to_string(),
        _ => format!("{},{:03}", with_commas(number / 1_000), number % 1_000),
    }
}
