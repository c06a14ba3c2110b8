//! `faultline convert`: one history in another format.

use crate::Status;
use crate::arguments::Convert;
use crate::input::{self, Unreadable};
use crate::output::Output;
use judge::format::{self, Reading, Terms};
use judge::{Budget, History, OwnOrder};

pub const SEQUENCED: &str = "Several processes return and call again at the same time. To keep each \
    in its own order, they are written one after another, so the result may violate a real-time \
    model that the table satisfies.";

pub fn run(arguments: &Convert, output: &Output) -> Status {
    let mut reading = match read(arguments, output) {
        Ok(reading) => reading,
        Err(unreadable) => {
            unreadable.report(&arguments.file, output);
            return Status::Unreadable;
        }
    };
    let own = reading.terms.take_own_order();
    let sequenced = own.sequenced(&reading.parsed.history);
    if sequenced.is_some() {
        reading.terms.suspect(SEQUENCED);
    }
    let violated = violated_anyway(&reading.parsed.history, &reading.terms, &own);
    let history = sequenced.as_ref().unwrap_or(&reading.parsed.history);
    let mut export = format::export(history, &reading.terms, &violated, arguments.to);
    if sequenced.is_some() && !export.warnings.iter().any(|says| says.contains(SEQUENCED)) {
        export.warnings.push(SEQUENCED.to_owned());
    }
    reading.parsed.notes.iter().for_each(|note| output.warn(&format!("note: {note}")));
    export.warnings.iter().for_each(|warning| output.warn(&format!("warning: {warning}")));
    match &arguments.output {
        None => output.write(&export.text),
        Some(path) => {
            if let Err(error) = std::fs::write(path, export.text) {
                output.warn(&format!("{}: This cannot be written: {error}.", path.display()));
                return Status::Unreadable;
            }
        }
    }
    Status::Satisfied
}

/// The promises that a quick check finds violated in every reading of a file that leaves a doubt.
pub fn violated_anyway(history: &History, terms: &Terms, own: &OwnOrder) -> Vec<&'static str> {
    if terms.suspicion().is_none() {
        return Vec::new();
    }
    let mut verdicts = Vec::new();
    if !terms.models(history).is_empty() {
        let report = own.report(history, &mut Budget::default());
        verdicts.extend(report.verdicts.into_iter().map(|(model, found)| (model.name(), found)));
    }
    for workload in terms.workloads(history) {
        verdicts.push((workload.name(), own.check_workload(history, workload)));
    }
    verdicts.retain(|(_, verdict)| Status::of(verdict) == Status::Violated);
    verdicts.into_iter().map(|(name, _)| name).collect()
}

fn read(arguments: &Convert, output: &Output) -> Result<Reading, Unreadable> {
    match &input::histories(&arguments.file)?[..] {
        [path] => input::read(path, &arguments.reading.options(), output),
        runs => Err(format!("This folder holds {} runs. Name one of them.", runs.len()).into()),
    }
}
