//! "Beside the fix": tries whether the same run keeps its promise with a rule that the reader has
//! turned off, or with one of the lesson's cures.

use crate::controller::{Controller, Overlay};
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Intervention, Standing, Timeline};
use lessons::views::{Cure, Failure, Verdict, failure, verdict};
use scenario::compare::Difference;

/// How much longer than the reader's run a fix has to hold, in virtual microseconds. Harm that only
/// comes a little later is no fix.
const GRACE_US: u64 = 1_000_000;
/// Events between two looks at the stopwatch.
const EVENTS_PER_LOOK: u32 = 500;

/// The search for one run's fix.
pub struct FixSearch {
    /// That run's journal.
    journal: Vec<Entry>,
    /// How far the other runs are played, in virtual microseconds. It keeps ahead of the reader's.
    until_us: u64,
    /// What is left to try, in order. Once a fix is found, it is the first.
    candidates: Vec<Difference>,
    /// The run of the first candidate, as far as it has been played.
    trying: Option<Timeline>,
    has_found: bool,
    /// Whether that run has got to `until_us`.
    is_ahead: bool,
}

impl Controller {
    /// How a run differs that has been tried, and keeps the promise that this one has broken.
    pub fn fix(&self) -> Option<Difference> {
        let search = self.fix_search().filter(|search| search.has_found)?;
        self.failure_to_fix().and(search.candidates.first().copied())
    }

    /// The author's label for this difference, if it is one of the run's cures.
    pub fn cure_label(&self, difference: Difference) -> Option<&str> {
        let is_it =
            |cure: &&Cure| difference == Difference::Param { index: cure.index, value: cure.value };
        self.cures().iter().find(is_it).map(|cure| cure.label.as_str())
    }

    /// What a button calls a fix: its author's label, or else the name of its rule.
    pub fn fix_label(&self, fix: Difference) -> Option<&str> {
        let Difference::Param { index, .. } = fix else { return None };
        let specs = self.session.run.timeline.borrow().setup().algorithm.params();
        self.cure_label(fix).or(specs.get(usize::from(index)).map(|spec| spec.label))
    }

    /// Whether the run stands beside the fix that the page has offered.
    pub fn is_beside_fix(&self) -> bool {
        let difference = self.session.comparison.difference();
        difference.is_some() && difference == self.session.shown_fix
    }

    /// The experiment's cures, or else those of the scenario that the run began as, which its link names.
    fn cures(&self) -> &[Cure] {
        let run = &self.session.run;
        let view = match self.experiment() {
            Some((_, attempt)) => self.views.experiments.get(attempt.index),
            None => self.views.of_run(run.scenario.algorithm, run.source.base_name()),
        };
        view.map_or(&[], |view| &view.cures)
    }

    /// Whether the run is in free play, or at the goal of an experiment that names a cure.
    fn may_offer_fix(&self) -> bool {
        let is_won = matches!(&self.session.overlay, Overlay::Experiment(own) if own.is_reached())
            && !self.is_outage()
            && self.session.comparison.difference().is_none();
        self.is_free_play() || (is_won && !self.cures().is_empty())
    }

    pub(super) fn seeks_fix(&self) -> bool {
        let is_over = |search: &FixSearch| {
            search.candidates.is_empty()
                || search.is_ahead && self.session.run.now_us() <= search.until_us
        };
        self.failure_to_fix().is_some() && !self.fix_search().is_some_and(is_over)
    }

    /// The broken promise of a run that may offer a fix. In free play, it need not be at rest.
    fn failure_to_fix(&self) -> Option<Failure> {
        let session = &self.session;
        let is_busy = session.run.replay.is_some()
            || session.is_sliding()
            || session.wants_frames() && !self.is_free_play();
        if is_busy || !self.may_offer_fix() || self.hides_headline() || session.run.edited.is_some()
        {
            return None;
        }
        // The run is the fix.
        if self.senders_repair().is_some() && matches!(self.verdict(), Some(Verdict::Earlier(_))) {
            return None;
        }
        let failure = failure(self.main_promise(), &session.run.timeline.borrow());
        failure.filter(|failure| matches!(failure, Failure::Fact | Failure::Invariant(_)))
    }

    /// The search, if it is about the run's present journal.
    fn fix_search(&self) -> Option<&FixSearch> {
        let timeline = self.session.run.timeline.borrow();
        self.session
            .fix_search
            .as_ref()
            .filter(|search| search.journal == timeline.branch().journal)
    }

    /// Does a little of the search.
    pub(super) fn seek_fix(&mut self) {
        let Some(broken) = self.failure_to_fix() else { return };
        let is_current = self.fix_search().is_some();
        let search = self.session.fix_search.take().filter(|_| is_current);
        let mut search = search.unwrap_or_else(|| self.new_fix_search());
        if self.session.run.now_us() > search.until_us {
            search.until_us = self.session.run.now_us() + GRACE_US;
            search.is_ahead = false;
        }

        if let Some(candidate) = search.candidates.first() {
            let begin = || {
                let other = candidate.other(&self.session.run.scenario, &search.journal).ok()?;
                other.scenario.timeline().ok()
            };
            let mut run = search.trying.take().or_else(begin);
            let played =
                run.as_mut().and_then(|run| run.play_to(search.until_us, EVENTS_PER_LOOK).ok());
            match (played, run) {
                (Some(false), run) => search.trying = run,
                (Some(true), Some(run)) if self.keeps_promise(&run, broken) => {
                    search.has_found = true;
                    search.is_ahead = true;
                    search.trying = Some(run);
                }
                _ => {
                    search.has_found = false;
                    search.candidates.remove(0);
                }
            }
        }
        self.session.fix_search = Some(search);
    }

    /// A setting that only withdraws the promise is no fix.
    fn keeps_promise(&self, run: &Timeline, broken: Failure) -> bool {
        let is_withdrawn = run.promises().iter().any(|promise| {
            broken == Failure::Invariant(promise.name)
                && matches!(promise.standing, Standing::NotPromised { .. })
        });
        let is_kept = match verdict(self.main_promise(), run) {
            Some(Verdict::Holds(_) | Verdict::Waiting(..)) => true,
            // A model that keeps its own promise again may still miss a stronger one.
            Some(Verdict::Allowed(_)) => !matches!(self.verdict(), Some(Verdict::Allowed(_))),
            _ => false,
        };
        is_kept && !is_withdrawn
    }

    fn new_fix_search(&self) -> FixSearch {
        let timeline = self.session.run.timeline.borrow();
        let (_, end_us) = timeline.end();
        FixSearch {
            journal: timeline.branch().journal.clone(),
            until_us: end_us + GRACE_US,
            candidates: self.candidates(&timeline),
            trying: None,
            has_found: false,
            is_ahead: false,
        }
    }

    /// The rules that the reader has turned off, and then the author's cures. Any other setting might
    /// keep the promise by chance, or by leaving the system without work.
    fn candidates(&self, run: &Timeline) -> Vec<Difference> {
        let given = self.session.run.as_given().opening_params();
        let cures = Vec::from_iter(self.cures().iter().map(|cure| (cure.index, cure.value)));
        let is_always = |index: u16, value: i64| {
            let is_other = |entry: &Entry| {
                matches!(entry.what, Intervention::Do(Choice::Param { index: set, value: to })
                    if set == index && to != value)
            };
            run.setup().params.value(index) == value && !run.journal().iter().any(is_other)
        };

        // In an experiment, the task has asked for what is turned off.
        let specs = (0..).zip(run.setup().algorithm.params()).filter(|(index, spec)| {
            self.is_free_play() && spec.protects().is_some() && given.value(*index) == 1
        });
        // Of several rules, one that the lesson teaches as a cure is the better answer.
        let (taught, others): (Vec<_>, Vec<_>) =
            specs.map(|(index, _)| (index, 1)).partition(|rule| cures.contains(rule));

        let mut candidates = Vec::new();
        for (index, value) in [taught, others, cures].concat() {
            let candidate = Difference::Param { index, value };
            if !is_always(index, value) && !candidates.contains(&candidate) {
                candidates.push(candidate);
            }
        }
        candidates
    }
}
