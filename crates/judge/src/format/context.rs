//! What a file tells about an operation that no checker needs: its time, and the faults before it.

use super::csv::Time;
use crate::history::quote_name;
use crate::{Action, Culprit, History, Value};

/// An event of the nemesis.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fault {
    pub line: usize,
    pub says: String,
    pub time: Option<Time>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Context {
    /// A line for each operation, with the time of its call if the file has one.
    pub times: String,
    pub faults: Vec<Fault>,
}

impl Context {
    pub fn describe(&self, history: &History, line: usize, culprit: &Culprit) -> String {
        let mut says = format!("“{}” (line {line}", history.words(culprit.operation));
        let time = self.times.lines().nth(culprit.operation).filter(|time| !time.is_empty());
        says.extend(time.map(|time| format!(", called at {time}")));
        says += ") cannot fit";
        says.extend(
            culprit.key.map(|key| format!(" on key {}", quote_name(history.key_name(key)))),
        );
        says += ".";
        if !culprit.alternatives.is_empty() {
            let values: Vec<String> = culprit.alternatives.iter().map(Value::brief).collect();
            let action = history.operations.get(culprit.operation).map(|one| &one.action);
            let verb = if matches!(action, Some(Action::Cas(..))) { "found" } else { "returned" };
            says += &format!(" It could have {verb} {}.", values.join(" or "));
        }
        let time = time.and_then(super::csv::parse_time);
        let is_earlier = |fault: &&Fault| match (fault.time, time) {
            (Some(fault), Some(call)) => fault <= call,
            _ => fault.line < line,
        };
        if let Some(fault) = self.faults.iter().rfind(is_earlier) {
            says += &format!(" The last fault before it: {} (line {}).", fault.says, fault.line);
        }
        says
    }
}
