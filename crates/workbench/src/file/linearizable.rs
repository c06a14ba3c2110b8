//! `linearizable(history)`, with which a task's promise asks the judge about registers.

use super::workload::HOST;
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
}

/// A request as the judge reads it, and its key. A `cas` that was answered with `False` has failed.
fn operation(place: usize, request: &Value) -> Option<(Operation, i64)> {
    let get = |key| Some(&request.entries()?.iter().find(|(own, _)| own.as_text() == Some(key))?.1);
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
    (key.len() <= 1).then_some((operation, key.first().copied().unwrap_or(0)))
}

impl Judge {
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
        let ([Value::List(requests)], []) = (given.as_slice(), named.as_slice()) else {
            return Err(USAGE.to_owned());
        };
        self.asks += 1;
        if self.asks > ASKS_MAX {
            return Err(format!("A promise may ask `{NAME}` at most {ASKS_MAX} times."));
        }
        if requests.len() > REQUESTS_MAX {
            return Err(format!("`{NAME}` takes at most {REQUESTS_MAX} requests."));
        }
        let all: Option<Vec<_>> =
            requests.iter().enumerate().map(|(place, one)| operation(place, one)).collect();
        let all = all.ok_or(USAGE)?;
        let is_answered = |one: &Value| {
            one.entries()
                .is_some_and(|all| all.contains(&(Value::text("answered"), Value::Bool(true))))
        };
        let answered: Vec<usize> =
            (0..requests.len()).filter(|place| is_answered(&requests[*place])).collect();
        let keys: SortedSet<i64> = all.iter().map(|(_, key)| *key).collect();
        Ok(Value::Bool(keys.into_iter().all(|key| {
            let own: Vec<Operation> =
                all.iter().filter(|(_, own)| *own == key).map(|(one, _)| one.clone()).collect();
            self.explains_failure(&own, &answered) && self.allows(own)
        })))
    }
}
