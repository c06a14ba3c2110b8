//! Runs the promises of a task's file.

use super::TaskFile;
use super::linearizable::{Judge, explain};
use python::{Call, Mistake, Value};

/// What a promise can take.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Given {
    History,
    Announced,
    Crashes,
    Messages,
    Nodes,
    Bits,
}

impl Given {
    /// What a parameter of this name gets.
    pub fn named(name: &str) -> Option<Self> {
        match name {
            "history" => Some(Given::History),
            "announced" => Some(Given::Announced),
            "crashes" => Some(Given::Crashes),
            "messages" => Some(Given::Messages),
            "nodes" => Some(Given::Nodes),
            "bits" => Some(Given::Bits),
            _ => None,
        }
    }
}

const ASSERTION: &str = "This assertion failed: ";
/// How `kv-store` begins a list of its last eight requests, which may well have a valid order.
/// Assignments know that file by its digest, so it can't change.
const LAST_REQUESTS: &str = "no order of the requests explains this: ";

/// What a promise makes of a run so far.
pub enum Finding {
    Kept,
    /// It is not kept, as the sentence says.
    Broken(String),
    /// The task has a mistake, as the sentence says.
    Mistake(String),
}

/// The sentences for an error in a function of the file.
pub fn stopped(mistake: &Mistake) -> String {
    format!("The task stops at its line {}. {}", mistake.at.line, mistake.says)
}

impl TaskFile {
    /// What the promise with this index takes, in order.
    pub(crate) fn takes(&self, function: usize) -> impl Iterator<Item = Given> {
        let parameters =
            self.program.functions().nth(function).map_or(&[][..], |one| &one.parameters);
        parameters.iter().filter_map(|name| Given::named(name))
    }

    /// Runs the promise with this index. Also returns the fuel that it took.
    pub(crate) fn judge(&self, function: usize, value: &dyn Fn(Given) -> Value) -> (Finding, u64) {
        let (given, mut judge) =
            (Vec::from_iter(self.takes(function).map(value)), Judge::default());
        let ran =
            self.program.call(Call { positional: &given, ..Call::of(function) }, None, &mut judge);
        let finding = match &ran.outcome {
            Ok(None | Some(true)) => Finding::Kept,
            Err(mistake) if !ran.is_assertion => Finding::Mistake(stopped(mistake)),
            Err(mistake) if let Some(says) = mistake.says.strip_prefix(ASSERTION) => {
                Finding::Broken(says.trim_end_matches('.').to_owned())
            }
            _ => {
                let doc = self.program.functions().nth(function).and_then(|one| one.doc.as_deref());
                let words = Vec::from_iter(doc.unwrap_or_default().split_whitespace()).join(" ");
                Finding::Broken(format!("this does not hold: {}", words.trim_end_matches('.')))
            }
        };
        let finding = match finding {
            Finding::Broken(says)
                if let Some(proof) = judge.violation.as_deref().and_then(explain) =>
            {
                let is_replaced = says.starts_with(LAST_REQUESTS);
                Finding::Broken(if is_replaced { proof } else { format!("{says}. {proof}") })
            }
            other => other,
        };
        (finding, u64::from(ran.fuel) + judge.fuel)
    }
}
