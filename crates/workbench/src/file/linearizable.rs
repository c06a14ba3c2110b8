//! `linearizable(history)`, with which a task's promise asks the judge about registers.

use super::proof;
use super::workload::HOST;
use crate::history::shown;
use engine::sim::sorted::SortedSet;
use judge::{Action, Budget, DataType, History, Model, Operation, Outcome};
use python::{Host, Named, Value};

pub const NAME: &str = "linearizable";
/// How often one promise may ask, about how many requests, and how many steps the judge takes
/// for one register and for all.
const ASKS_MAX: u32 = 8;
const REQUESTS_MAX: usize = 200;
const STEPS_MAX: u64 = 20_000;
const STEPS_OF_ALL_MAX: u64 = 200_000;
/// The fuel that stands for the judge's work on one request, and for one step of its search.
const REQUEST_FUEL: u64 = 50;
const STEP_FUEL: u64 = 5;
const USAGE: &str = "`linearizable` takes a list of requests as in `history`: `read(key)`, `write(key, value)`, and `cas(key, old, new)`, or the same without a key.";

#[derive(Default)]
pub struct Judge {
    asks: u32,
    steps: u64,
    pub fuel: u64,
    /// The requests of the register that has no valid order, if the last call has found one.
    pub violation: Option<Vec<Value>>,
}

/// An item of a history, as the judge reads it.
#[derive(Clone)]
pub struct Request<'a> {
    record: &'a Value,
    pub operation: Operation,
    key: i64,
    is_answered: bool,
}

fn entry<'a>(record: &'a Value, key: &str) -> Option<&'a Value> {
    Some(&record.entries()?.iter().find(|(own, _)| own.as_text() == Some(key))?.1)
}

impl Request<'_> {
    /// Whether it was refused, or is a `cas` that found another value.
    pub fn has_failed(&self) -> bool {
        matches!(self.operation.outcome, Outcome::Failed(_))
    }

    /// What follows "Node": "1 answered read() with 3".
    pub fn told(&self) -> String {
        let get = |key| entry(self.record, key).unwrap_or(&Value::None);
        let arguments = Vec::from_iter(get("arguments").items().into_iter().flatten().map(shown));
        let question =
            format!("{}({})", get("request").as_text().unwrap_or_default(), arguments.join(", "));
        let node = shown(get("node"));
        match (&self.operation.action, self.is_answered) {
            (_, false) if self.has_failed() => format!("{node} refused {question}"),
            (_, false) => format!("{node} has not yet answered {question}"),
            (Action::Write(_), _) => format!("{node} acknowledged {question}"),
            _ => format!("{node} answered {question} with {}", shown(get("answer"))),
        }
    }
}

/// The sentences that show why these items of a history, all of one register, have no valid order.
pub fn explain(records: &[Value]) -> Option<String> {
    requests(records).map(proof::of)
}

fn requests(records: &[Value]) -> Option<Vec<Request<'_>>> {
    records.iter().enumerate().map(|(place, record)| request(place, record)).collect()
}

/// A `cas` that was answered with `False` has failed.
fn request(place: usize, record: &Value) -> Option<Request<'_>> {
    let get = |key| entry(record, key);
    let numbers: Vec<i64> =
        get("arguments")?.items()?.iter().map(Value::as_int).collect::<Option<_>>()?;
    let (answer, is_answered) = (get("answer")?, *get("answered")? == Value::Bool(true));
    let int = judge::Value::Int;
    let (action, key) = match (get("request")?.as_text()?, numbers.as_slice()) {
        ("read", key) => (
            Action::Read(answer.as_int().map_or_else(|| judge::Value::Text(String::new()), int)),
            key,
        ),
        ("write", [key @ .., value]) => (Action::Write(int(*value)), key),
        ("cas", [key @ .., old, new]) => (Action::Cas(int(*old), int(*new)), key),
        _ => return None,
    };
    let time =
        |value: &Value| u32::try_from(value.as_int()?).ok().map(|count| 2 * u64::from(count));
    let (called, ended) = (time(get("place")?)?, time(get("ended")?));
    let has_failed =
        !is_answered || (matches!(action, Action::Cas(..)) && *answer != Value::Bool(true));
    let outcome = match ended {
        Some(ended) if ended <= called => return None,
        Some(ended) if has_failed => Outcome::Failed(ended - 1),
        Some(ended) => Outcome::Ok(ended - 1),
        None => Outcome::Unknown,
    };
    let operation = Operation { process: place, key: 0, action, called, outcome };
    let request = Request { record, operation, key: *key.first().unwrap_or(&0), is_answered };
    (key.len() <= 1).then_some(request)
}

impl Judge {
    /// Whether the judge finds no violation among the requests of one register.
    pub(super) fn allows_requests(&mut self, requests: &[Request<'_>]) -> bool {
        let operations = Vec::from_iter(requests.iter().map(|own| own.operation.clone()));
        let answered = requests.iter().filter(|own| own.is_answered);
        let answered = Vec::from_iter(answered.map(|own| own.operation.process));
        self.explains_failure(&operations, &answered) && self.allows(operations)
    }

    /// Whether the judge finds no violation on one register, which is 0 at first.
    fn allows(&mut self, operations: Vec<Operation>) -> bool {
        self.fuel += REQUEST_FUEL * operations.len() as u64;
        let history = History {
            data_type: DataType::Register,
            initial: judge::Value::Int(0),
            processes: vec![
                String::new();
                operations.iter().map(|one| one.process + 1).max().unwrap_or(0)
            ],
            keys: vec![String::new()],
            operations,
        };
        let mut budget = Budget::new(STEPS_MAX.min(STEPS_OF_ALL_MAX.saturating_sub(self.steps)));
        let allows = judge::consistency::allows_within(&history, Model::Linearizable, &mut budget);
        self.steps += budget.steps();
        self.fuel += STEP_FUEL * budget.steps();
        allows != Some(false)
    }

    /// To the judge, a `cas` that failed shows nothing. But it has read some other value than it
    /// expected. That is tried for the one that ended last, since a promise runs after each answer.
    fn explains_failure(&mut self, operations: &[Operation], answered: &[usize]) -> bool {
        let failed = operations.iter().enumerate().filter_map(|(place, one)| {
            match (&one.action, one.outcome) {
                (Action::Cas(old, _), Outcome::Failed(ended))
                    if answered.contains(&one.process) =>
                {
                    Some((ended, place, old))
                }
                _ => None,
            }
        });
        let Some((ended, place, old)) = failed.max_by_key(|(ended, place, _)| (*ended, *place))
        else {
            return true;
        };
        let written = operations.iter().filter_map(|one| match one.action {
            Action::Write(judge::Value::Int(value)) | Action::Cas(_, judge::Value::Int(value)) => {
                Some(value)
            }
            _ => None,
        });
        let others: SortedSet<i64> =
            written.chain([0]).filter(|value| judge::Value::Int(*value) != *old).collect();
        others.len() > ASKS_MAX as usize
            || others.into_iter().any(|value| {
                let mut all = operations.to_vec();
                (all[place].action, all[place].outcome) =
                    (Action::Read(judge::Value::Int(value)), Outcome::Ok(ended));
                self.allows(all)
            })
    }
}

impl Host for Judge {
    fn call(
        &mut self,
        function: usize,
        given: Vec<Value>,
        named: Vec<Named>,
    ) -> Result<Value, String> {
        if HOST[function] != NAME {
            return Err(format!("Only `workload` can call `{}`.", HOST[function]));
        }
        let ([Value::List(records)], []) = (given.as_slice(), named.as_slice()) else {
            return Err(USAGE.to_owned());
        };
        self.asks += 1;
        if self.asks > ASKS_MAX {
            return Err(format!("A promise may ask `{NAME}` at most {ASKS_MAX} times."));
        }
        if records.len() > REQUESTS_MAX {
            return Err(format!("`{NAME}` takes at most {REQUESTS_MAX} requests."));
        }
        let all = requests(records).ok_or(USAGE)?;
        let keys: SortedSet<i64> = all.iter().map(|request| request.key).collect();
        self.violation = keys.into_iter().find_map(|key| {
            let own = Vec::from_iter(all.iter().filter(|request| request.key == key).cloned());
            let records = || own.iter().map(|request| request.record.clone()).collect();
            (!self.allows_requests(&own)).then(records)
        });
        Ok(Value::Bool(self.violation.is_none()))
    }
}
