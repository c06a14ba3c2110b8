//! Verdicts for people: each is printed as soon as it is known.

use crate::check::Printer;
use crate::output::Output;
use crate::promise::Promise;
use crate::{Status, input};
use judge::format::{Format, Reading};
use judge::workloads::Workload;
use judge::{Action, DataType, Model, Value, Verdict, Violation};
use std::path::Path;

/// The most steps, and the most operations, that one violation lists. `--json` has them all.
const LISTED_MAX: usize = 20;

pub struct Text<'a> {
    file: String,
    reading: &'a Reading,
    output: &'a Output,
    /// The model whose heading is printed, and whose explanation is still being sought.
    open: Option<Model>,
    /// Verdicts that arrived meanwhile.
    waiting: Vec<(Promise, Verdict)>,
    explained: Vec<(Promise, Violation)>,
    /// What has been said about the file itself, so that each is said once.
    doubts: Vec<String>,
}

pub fn word(verdict: &Verdict) -> &'static str {
    match verdict {
        Verdict::Satisfied(_) => "satisfied",
        Verdict::Violated(_) => "violated",
        Verdict::NotYet(_) => "not yet",
        Verdict::Undecided(_) => "undecided",
    }
}

/// An operation, with the number by which an explanation calls a transaction.
pub fn operation(reading: &Reading, index: usize) -> String {
    let history = &reading.parsed.history;
    let operation = &history.operations[index];
    if let Some(label) = reading.terms.workload.and_then(|workload| workload.label_of(operation)) {
        return format!(
            "{}: {label}",
            judge::escape_marks(history.process_name(operation.process))
        );
    }
    let number = history.data_type.is_transactional().then(|| format!(" (T{})", index + 1));
    history.words(index) + &number.unwrap_or_default()
}

impl<'a> Text<'a> {
    pub fn start(path: &Path, reading: &'a Reading, output: &'a Output) -> Self {
        let (file, history) = (input::name(path), &reading.parsed.history);
        let without_models = reading.terms.workload.filter(|workload| !workload.has_models());
        let kind = without_models.map_or(history.data_type.name(), Workload::name);
        let count = history.operations.len();
        let operations = english::plural(count as u64, "operation");
        output.line(&format!("{file}: {}, {kind}, {count} {operations}", reading.format_label()));
        reading.parsed.notes.iter().for_each(|note| output.line(&format!("note: {note}")));
        let doubts = reading.parsed.notes.clone();
        Text {
            file,
            reading,
            output,
            open: None,
            waiting: Vec::new(),
            explained: Vec::new(),
            doubts,
        }
    }

    fn explain(&mut self, promise: Promise, verdict: &Verdict) {
        let violation = match verdict {
            Verdict::Violated(violation) | Verdict::NotYet(violation) => violation,
            Verdict::Undecided(says) if self.reading.terms.is_to_blame(says) => {
                if !self.doubts.contains(says) {
                    self.output.line(&format!("  {says}"));
                    self.doubts.push(says.clone());
                }
                return;
            }
            Verdict::Undecided(says) => return self.output.line(&format!("  {says}")),
            Verdict::Satisfied(witness) if matches!(promise, Promise::Workload(_)) => {
                return self.output.line(&format!("  {}", witness.says));
            }
            Verdict::Satisfied(_) => return,
        };
        if let Some((earlier, _)) = self.explained.iter().find(|(_, other)| other == violation) {
            return self.output.line(&format!("  As for {}.", earlier.name()));
        }
        let name = violation.name().map(|name| name + ": ").unwrap_or_default();
        self.output.line(&format!("  {name}{}", violation.says));
        let edges = violation.cycle.iter().map(|edge| &edge.says);
        let steps = violation.steps.iter().map(|step| &step.says);
        self.list(edges.chain(steps).map(|says| format!("- {says}")));
        let parsed = &self.reading.parsed;
        self.list(violation.operations.iter().map(|index| {
            format!("line {}: {}", parsed.lines[*index], operation(self.reading, *index))
        }));
        if let Some(advice) = violation.advice(&parsed.history) {
            self.output.line(&format!("  {advice}"));
        }
        self.explained.push((promise, violation.clone()));
    }

    fn list(&self, mut lines: impl Iterator<Item = String>) {
        lines.by_ref().take(LISTED_MAX).for_each(|line| self.output.line(&format!("  {line}")));
        if let more @ 1.. = lines.count() {
            self.output.line(&format!("  … and {more} more (--json lists all)"));
        }
    }

    /// The options under which a violated history might pass, where the reader chose the stricter way.
    fn remedies(&self, required: &[Promise]) -> Vec<&'static str> {
        let parsed = &self.reading.parsed;
        let history = &parsed.history;
        let blamed = self.explained.iter().flat_map(|(_, violation)| &violation.operations);
        let blames_nil = blamed
            .map(|index| &history.operations[*index])
            .any(|operation| operation.is_ok() && operation.action == Action::Read(Value::Nil));
        let is_jepsen = !matches!(parsed.format, Format::Faultline | Format::Csv);
        let is_guessed = |data_type| !parsed.is_type_declared && history.data_type == data_type;
        let is_bounded = required == [Promise::Workload(Workload::BoundedCounter)];
        let remedies = [
            (is_guessed(DataType::Queue), "If the queue promises no order, add --type bag."),
            (
                is_guessed(DataType::Mutex),
                "If the lock is no plain mutex, add --type reentrant-mutex or --type \"semaphore 2\".",
            ),
            (
                is_bounded,
                "If only the final reads must be right, as in Maelstrom, use --model pn-counter.",
            ),
            (
                blames_nil && is_jepsen && history.data_type == DataType::Register,
                "Knossos lets a read of nil match any value. To do the same, add --nil-reads any.",
            ),
        ];
        remedies.into_iter().filter(|(applies, _)| *applies).map(|(_, says)| says).collect()
    }

    fn release_waiting(&mut self) {
        self.open = None;
        for (promise, verdict) in std::mem::take(&mut self.waiting) {
            self.verdict(promise, &verdict);
        }
    }
}

impl Printer for Text<'_> {
    fn violation(&mut self, model: Model) {
        if self.open.is_none() {
            self.output.line(&format!("{}: violated", model.name()));
            self.open = Some(model);
        }
    }

    fn verdict(&mut self, promise: Promise, verdict: &Verdict) {
        match self.open {
            Some(model) if promise == Promise::Model(model) => {
                self.explain(promise, verdict);
                self.release_waiting();
            }
            Some(_) => self.waiting.push((promise, verdict.clone())),
            None => {
                self.output.line(&format!("{}: {}", promise.name(), word(verdict)));
                self.explain(promise, verdict);
            }
        }
    }

    fn culprit(&mut self, _line: usize, says: &str) {
        self.release_waiting();
        self.output.line(&format!("culprit: {says}"));
    }

    fn finish(
        &mut self,
        status: Status,
        required: &[Promise],
        link: Option<Result<String, String>>,
    ) {
        self.release_waiting();
        if status == Status::Violated {
            self.remedies(required)
                .iter()
                .for_each(|says| self.output.line(&format!("note: {says}")));
        }
        let doubt = self.reading.terms.doubt.as_ref();
        let is_withheld = doubt.is_some_and(|says| self.reading.parsed.notes.contains(says));
        if status == Status::Undecided && is_withheld {
            self.output.line("No model can pass until the notes above are settled.");
        } else if status == Status::Undecided && self.reading.terms.suspicion().is_some() {
            self.output.line("A violation counts only if it does not depend on the notes above.");
        }
        match link {
            Some(Ok(address)) => self.output.line(&format!("link: {address}")),
            Some(Err(says)) => self.output.line(&format!("note: {says}")),
            None => {}
        }
        let names: Vec<&str> = required.iter().map(|promise| promise.name()).collect();
        self.output.line(&format!("{}: {} ({})", self.file, status.name(), names.join(", ")));
    }
}
