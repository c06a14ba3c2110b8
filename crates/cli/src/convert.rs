//! `faultline convert`: one history in another format.

use crate::Status;
use crate::arguments::Convert;
use crate::input::{self, Unreadable};
use crate::output::Output;
use judge::format::{self, Reading};

pub fn run(arguments: &Convert, output: &Output) -> Status {
    let reading = match read(arguments, output) {
        Ok(reading) => reading,
        Err(unreadable) => {
            unreadable.report(&arguments.file, output);
            return Status::Unreadable;
        }
    };
    let export = format::export(&reading.parsed.history, reading.terms.workload, arguments.to);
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

fn read(arguments: &Convert, output: &Output) -> Result<Reading, Unreadable> {
    match &input::histories(&arguments.file)?[..] {
        [path] => input::read(path, &arguments.reading.options(), output),
        runs => Err(format!("This folder holds {} runs. Name one of them.", runs.len()).into()),
    }
}
