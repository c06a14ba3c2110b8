//! Verdicts for programs: one JSON object per file, on one line.

use crate::check::Printer;
use crate::input::Unreadable;
use crate::output::Output;
use crate::promise::Promise;
use crate::{Status, text};
use judge::Verdict;
use judge::format::Reading;
use serde_json::{Value, json};
use std::path::Path;

pub struct Json<'a> {
    path: &'a Path,
    reading: &'a Reading,
    output: &'a Output,
    verdicts: Vec<Value>,
    culprit: Option<Value>,
}

impl<'a> Json<'a> {
    pub fn new(path: &'a Path, reading: &'a Reading, output: &'a Output) -> Self {
        Json { path, reading, output, verdicts: Vec::new(), culprit: None }
    }

    pub fn refuse(path: &Path, unreadable: &Unreadable, output: &Output) {
        let object = json!({
            "file": path.to_string_lossy(),
            "result": Status::Unreadable.name(),
            "status": Status::Unreadable.code(),
            "error": { "line": unreadable.line, "says": unreadable.says },
        });
        output.write(&judge::escape_marks(&format!("{object}\n")));
    }
}

impl Printer for Json<'_> {
    fn verdict(&mut self, promise: Promise, verdict: &Verdict) {
        let parsed = &self.reading.parsed;
        let mut object = json!({ "model": promise.name(), "verdict": text::word(verdict) });
        match verdict {
            Verdict::Satisfied(witness) => object["says"] = json!(witness.says),
            Verdict::Undecided(says) => object["says"] = json!(says),
            Verdict::Violated(violation) | Verdict::NotYet(violation) => {
                let edges = violation.cycle.iter().map(|edge| edge.says.as_str());
                let steps = violation.steps.iter().map(|step| step.says.as_str());
                let operation = |index: &usize| {
                    let words = text::operation(self.reading, *index);
                    json!({ "line": parsed.lines[*index], "says": words })
                };
                object["says"] = json!(violation.says);
                object["anomaly"] = json!(violation.name());
                if let Some(advice) = violation.advice(&parsed.history) {
                    object["advice"] = json!(advice);
                }
                object["steps"] = edges.chain(steps).collect();
                object["operations"] = violation.operations.iter().map(operation).collect();
            }
        }
        self.verdicts.push(object);
    }

    fn culprit(&mut self, line: usize, says: &str) {
        self.culprit = Some(json!({ "line": line, "says": says }));
    }

    fn finish(
        &mut self,
        status: Status,
        required: &[Promise],
        link: Option<Result<String, String>>,
    ) {
        let parsed = &self.reading.parsed;
        let refusal = link.as_ref().and_then(|link| link.as_ref().err());
        let object = json!({
            "file": self.path.to_string_lossy(),
            "result": status.name(),
            "status": status.code(),
            "required": required.iter().map(|promise| promise.name()).collect::<Value>(),
            "format": parsed.format.name(),
            "type": parsed.history.data_type.name(),
            "operations": parsed.history.operations.len(),
            "notes": parsed.notes.iter().chain(refusal).map(String::as_str).collect::<Value>(),
            "verdicts": self.verdicts,
            "culprit": self.culprit,
            "link": link.as_ref().and_then(|link| link.as_ref().ok()),
        });
        self.output.write(&judge::escape_marks(&format!("{object}\n")));
    }
}
