//! `faultline judge`: reads each file, runs the checkers, and hands their verdicts to a printer.

use crate::arguments::Judge;
use crate::input::{self, Unreadable};
use crate::json::Json;
use crate::output::Output;
use crate::promise::{Name, Promise};
use crate::text::Text;
use crate::{Status, link, run_log};
use judge::format::{Options, Order, OrderComparison, Reading};
use judge::{Budget, Culprit, Model, OwnOrder, Progress, Verdict, Witness};
use std::cell::RefCell;
use std::path::Path;
use std::time::Duration;

const PROGRESS_EVERY: Duration = Duration::from_millis(100);
/// Under a time limit, a model gets [`Budget::LARGE_STEPS`] once more for each this many seconds.
const SECONDS_PER_BUDGET: u64 = 10;
const BUDGETS_MAX: u64 = 10_000;
/// About a second's worth of steps, which the models that do not set the status share.
const OTHER_STEPS: u64 = 27_000_000;

/// Shows what is found out about one file.
pub trait Printer {
    /// A model is known to be violated. Its verdict follows once the violation is narrowed down.
    fn violation(&mut self, _model: Model) {}
    fn verdict(&mut self, promise: Promise, verdict: &Verdict);
    /// Follows the verdicts, if the violation that sets the status has no cycle.
    fn culprit(&mut self, line: usize, says: &str);
    fn finish(
        &mut self,
        status: Status,
        required: &[Promise],
        link: Option<Result<String, String>>,
    );
}

pub fn run(arguments: &Judge, output: &Output) -> Status {
    let names = [&arguments.model[..], &arguments.consistency_models[..]].concat();
    let mut options = arguments.reading.options();
    names.iter().for_each(|name| name.inform(&mut options));
    let job = Job { arguments, names, options, output };
    let mut worst = Status::Satisfied;
    for given in &arguments.files {
        let paths = input::histories(given).unwrap_or_else(|unreadable| {
            worst = job.refuse(given, &unreadable);
            Vec::new()
        });
        for path in paths {
            let logged = if path == *given { Vec::new() } else { run_log::levels(&path) };
            worst =
                worst.max(job.judge(&path, &logged).unwrap_or_else(|why| job.refuse(&path, &why)));
        }
    }
    worst
}

struct Job<'a> {
    arguments: &'a Judge,
    names: Vec<Name>,
    options: Options,
    output: &'a Output,
}

impl Job<'_> {
    fn refuse(&self, path: &Path, unreadable: &Unreadable) -> Status {
        unreadable.report(path, self.output);
        if self.arguments.json {
            Json::refuse(path, unreadable, self.output);
        }
        Status::Unreadable
    }

    fn judge(&self, path: &Path, logged: &[Name]) -> Result<Status, Unreadable> {
        let (mut reading, disagreement) = self.read(path, logged)?;
        let own = reading.terms.take_own_order();
        let required = self.required(&reading, logged)?;
        if required != self.required(&reading, &[])? {
            let says =
                "The promise is the one that the run's jepsen.log names. --model overrides it.";
            reading.parsed.notes.push(says.to_owned());
        }
        let mut printer: Box<dyn Printer> = if self.arguments.json {
            Box::new(Json::new(path, &reading, self.output))
        } else {
            Box::new(Text::start(path, &reading, self.output))
        };
        let verdicts = match disagreement {
            None => self.check(&reading, &own, &required, &mut *printer),
            Some(verdict) => {
                required.iter().for_each(|promise| printer.verdict(*promise, &verdict));
                required.iter().map(|promise| (*promise, verdict.clone())).collect()
            }
        };
        let worst = verdicts.iter().rev().max_by_key(|(_, verdict)| Status::of(verdict));
        let status = worst.map_or(Status::Undecided, |(_, verdict)| Status::of(verdict));
        if let Some((Promise::Model(model), Verdict::Violated(violation))) = worst
            && let Some(culprit) = Culprit::find(&reading.parsed.history, *model, violation)
        {
            let line = reading.parsed.lines[culprit.operation];
            printer.culprit(line, &reading.terms.describe(&reading.parsed.history, line, &culprit));
        }
        let link = worst.filter(|_| self.arguments.link).map(|(promise, verdict)| {
            link::address(&self.arguments.site, &reading, &own, *promise, verdict)
        });
        printer.finish(status, &required, link);
        Ok(status)
    }

    /// Maelstrom logs levels for every workload, but checks them only for transactions.
    fn required(&self, reading: &Reading, logged: &[Name]) -> Result<Vec<Promise>, String> {
        let follows_log =
            self.names.is_empty() && reading.parsed.history.data_type.is_transactional();
        let from_log = follows_log.then(|| Promise::required(logged, reading).ok()).flatten();
        from_log.map_or_else(|| Promise::required(&self.names, reading), Ok)
    }

    /// Where times contradict the order of the lines, checks both orders. If they disagree, also
    /// returns the verdict that says so.
    fn read(&self, path: &Path, logged: &[Name]) -> Result<(Reading, Option<Verdict>), Unreadable> {
        let bytes = input::bytes(path)?;
        let reading = input::parse(&bytes, &self.options, self.output)?;
        if !reading.is_order_open {
            return Ok((reading, None));
        }
        drop(reading);
        let mut on_progress = self.timer();
        let mut judge = |order| -> Result<(Reading, Option<Verdict>), Unreadable> {
            let mut options = self.options.clone();
            options.order = Some(order);
            let reading = input::parse(&bytes, &options, self.output)?;
            let mut terms = reading.terms.clone();
            let own = terms.take_own_order();
            let verdicts = self.required(&reading, logged)?.into_iter().map(|promise| {
                let mut budget = Budget::new(self.steps()).with_progress(&mut on_progress);
                terms.qualify(promise.check(&reading.parsed.history, &own, &mut budget))
            });
            let worst = verdicts.max_by_key(Status::of);
            Ok((reading, worst))
        };
        let by_times = judge(Order::Times).ok().and_then(|(_, worst)| worst);
        let (mut reading, by_lines) = judge(Order::Lines)?;
        let Some(by_lines) = by_lines else { return Ok((reading, None)) };
        let OrderComparison { says, differs, .. } =
            OrderComparison::new(&by_lines, by_times.as_ref());
        reading.parsed.notes.push(says.clone());
        if differs {
            reading.terms.doubt.get_or_insert_with(|| says.clone());
            reading.terms.suspect(&says);
        }
        Ok((reading, differs.then_some(Verdict::Undecided(says))))
    }

    /// The steps that a model gets if it is checked in full.
    fn steps(&self) -> u64 {
        let budgets =
            self.arguments.time_limit.map_or(0, |limit| limit.as_secs() / SECONDS_PER_BUDGET);
        Budget::LARGE_STEPS * (1 + budgets.min(BUDGETS_MAX))
    }

    /// Returns the verdicts of the required promises.
    fn check(
        &self,
        reading: &Reading,
        own: &OwnOrder,
        required: &[Promise],
        printer: &mut dyn Printer,
    ) -> Vec<(Promise, Verdict)> {
        let history = &reading.parsed.history;
        let (printer, mut verdicts) = (RefCell::new(printer), Vec::new());
        let mut tell = |promise: Promise, verdict: &Verdict| {
            let verdict = reading.terms.qualify(verdict.clone());
            printer.borrow_mut().verdict(promise, &verdict);
            verdicts.extend(required.contains(&promise).then_some((promise, verdict)));
        };
        let mut on_progress = self.timer();
        let steps = self.steps();
        let is_in_report = |promise: &Promise| {
            self.arguments.all
                && self.names.is_empty()
                && !matches!(promise, Promise::Between { .. })
        };
        let mut decided = Vec::new();
        for &promise in required.iter().filter(|promise| !is_in_report(promise)) {
            let mut on_violation = |model| {
                if promise == Promise::Model(model) {
                    printer.borrow_mut().violation(model);
                }
            };
            let budget = Budget::new(steps).with_progress(&mut on_progress);
            let verdict = promise.check(history, own, &mut budget.on_violation(&mut on_violation));
            tell(promise, &verdict);
            decided.push((promise, verdict));
        }
        if !self.names.is_empty() {
            return verdicts;
        }
        let is_open = |promise: Promise| decided.iter().all(|(other, _)| *other != promise);
        for workload in reading.terms.workloads(history) {
            if is_open(Promise::Workload(workload)) {
                tell(Promise::Workload(workload), &own.check_workload(history, workload));
            }
        }
        let models = reading.terms.models(history);
        let mut searched = Vec::new();
        for &model in models.iter().filter(|model| is_open(Promise::Model(**model))) {
            match implied(model, &decided) {
                Some(verdict) => tell(Promise::Model(model), &verdict),
                None => searched.push(model),
            }
        }
        if searched.is_empty() {
            return verdicts;
        }
        let steps = if self.arguments.all { steps } else { OTHER_STEPS / models.len() as u64 };
        let mut on_violation = |model| {
            if searched.contains(&model) {
                printer.borrow_mut().violation(model);
            }
        };
        let mut on_verdict = |model, verdict: &Verdict| match verdict {
            _ if !searched.contains(&model) => {}
            Verdict::Undecided(says) if !self.arguments.all && !reading.terms.is_to_blame(says) => {
                let says = format!("{says} --all searches longer.");
                tell(Promise::Model(model), &Verdict::Undecided(says));
            }
            _ => tell(Promise::Model(model), verdict),
        };
        let budget = Budget::new(steps).with_progress(&mut on_progress);
        own.report(
            history,
            &mut budget.on_violation(&mut on_violation).on_verdict(&mut on_verdict),
        );
        verdicts
    }

    /// A listener that shows progress, and stops every search once the time is up.
    #[expect(clippy::disallowed_types, reason = "a time limit is in the user's time")]
    fn timer(&self) -> impl FnMut(Progress) -> bool {
        let (began, mut shown) = (std::time::Instant::now(), Duration::ZERO);
        move |Progress { model, done, total, .. }| {
            let elapsed = began.elapsed();
            if elapsed >= shown + PROGRESS_EVERY {
                shown = elapsed;
                let (name, seconds) = (model.name(), elapsed.as_secs());
                self.output.progress(&format!("{name}: {done} of {total} operations, {seconds} s"));
            }
            self.arguments.time_limit.is_none_or(|limit| elapsed < limit)
        }
    }
}

/// The verdict of a model that follows from those that are decided.
fn implied(model: Model, decided: &[(Promise, Verdict)]) -> Option<Verdict> {
    decided.iter().find_map(|(promise, verdict)| match (*promise, verdict) {
        (Promise::Model(stronger), Verdict::Satisfied(_)) if stronger.implies(model) => {
            let says = format!("This follows from the stronger model “{}”.", stronger.label());
            Some(Verdict::Satisfied(Witness { says, views: Vec::new() }))
        }
        (Promise::Model(weaker), Verdict::Violated(_)) if model.implies(weaker) => {
            Some(verdict.clone())
        }
        _ => None,
    })
}
