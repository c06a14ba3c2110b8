//! Bounds the work of a check. Work is counted in steps, so a verdict does not depend on the
//! machine.

use crate::{Model, Verdict};
use english::thousands;
use serde::{Deserialize, Serialize};

const STEPS_PER_REPORT: u64 = 1 << 16;
/// A history with more operations than this is *long*: it is checked for speed, by methods that may
/// choose another witness or explanation than the general search.
pub(crate) const SHORT_MAX: usize = 200;

type VerdictListener<'a> = &'a mut dyn FnMut(Model, &Verdict);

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
    /// Fewer steps for a short try. It is lifted to explain a violation.
    pub(crate) cap: u64,
    /// Whether nobody asked for the current model, so that only its being satisfied matters.
    is_aside: bool,
    is_refuted: bool,
    /// The step count at which the current attempt ends.
    limit: u64,
    next_report: u64,
    is_stopped: bool,
    progress: Progress,
    /// The operations of the keys that are already checked.
    finished: usize,
    listener: Option<&'a mut dyn FnMut(Progress) -> bool>,
    on_violation: Option<&'a mut dyn FnMut(Model)>,
    on_verdict: Option<VerdictListener<'a>>,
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
            cap: u64::MAX,
            is_aside: false,
            is_refuted: false,
            limit: steps_per_model,
            next_report: 0,
            is_stopped: false,
            progress: Progress { model: Model::Linearizable, done: 0, total: 0, steps: 0 },
            finished: 0,
            listener: None,
            on_violation: None,
            on_verdict: None,
        }
    }

    /// The steps that the current model has taken.
    pub fn steps(&self) -> u64 {
        self.progress.steps
    }

    /// Calls `listener` when work on a model starts, and then every 65,536 steps. If it returns
    /// false, work on that model stops.
    #[must_use]
    pub fn with_progress(self, listener: &'a mut dyn FnMut(Progress) -> bool) -> Self {
        Budget { listener: Some(listener), ..self }
    }

    /// Calls `listener` as soon as a search knows that a model is violated. Narrowing the violation
    /// down comes afterward, and can take much longer.
    #[must_use]
    pub fn on_violation(self, listener: &'a mut dyn FnMut(Model)) -> Self {
        Budget { on_violation: Some(listener), ..self }
    }

    /// Calls `listener` once for each model of a report or of [`Model::check`], as soon as its
    /// verdict is final. Undecided models come last.
    #[must_use]
    pub fn on_verdict(self, listener: &'a mut dyn FnMut(Model, &Verdict)) -> Self {
        Budget { on_verdict: Some(listener), ..self }
    }

    pub(crate) fn start(&mut self, model: Model, total: usize) {
        self.progress = Progress { model, done: 0, total, steps: 0 };
        self.limit = self.steps_per_model.min(self.cap);
        (self.next_report, self.finished) = (0, 0);
        (self.is_stopped, self.is_refuted) = (false, false);
    }

    /// Enough steps for a well-behaved long history, if that is much less than the whole budget.
    pub(crate) fn short_try(&self, operations: usize) -> Option<u64> {
        let steps = 10_000_000 + 400 * operations as u64;
        (operations > SHORT_MAX && steps < self.steps_per_model / 2).then_some(steps)
    }

    /// Runs a check that matters only if it is satisfied, with at most `cap` steps.
    pub(crate) fn aside(
        &mut self,
        cap: u64,
        check: &mut dyn FnMut(&mut Self) -> Verdict,
    ) -> Verdict {
        let before = (self.cap, self.is_aside);
        (self.cap, self.is_aside) = (self.cap.min(cap), true);
        let verdict = check(self);
        (self.cap, self.is_aside) = before;
        verdict
    }

    /// Runs a check whose verdicts are not final, so that no listener hears them.
    pub(crate) fn quietly<T>(&mut self, check: impl FnOnce(&mut Self) -> T) -> T {
        let listeners = (self.on_violation.take(), self.on_verdict.take());
        let result = check(self);
        (self.on_violation, self.on_verdict) = listeners;
        result
    }

    /// Records that the current model is violated.
    pub(crate) fn refute(&mut self) {
        if self.is_aside {
            self.cap = 0;
        } else if !std::mem::replace(&mut self.is_refuted, true) {
            self.cap = u64::MAX;
            if let Some(listener) = &mut self.on_violation {
                listener(self.progress.model);
            }
        }
    }

    pub(crate) fn announce(&mut self, model: Model, verdict: &Verdict) {
        if let Some(listener) = &mut self.on_verdict {
            listener(model, verdict);
        }
    }

    pub(crate) fn is_stopped(&self) -> bool {
        self.is_stopped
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
        let steps = self.steps_per_model.min(self.cap);
        let spent = self.progress.steps.min(steps);
        self.limit = spent + ((steps - spent) / parts).min(max);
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
                &format!("within a budget of {} steps", thousands(self.steps_per_model))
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
