//! The answers to a typed text as JSON, for families that have no format of their own.

use crate::{Blank, Family, Result, Topics};
use serde_json::{Map, Value, json};

/// By question: its answers, or why it can't be asked of this text. It is an error if none can be.
pub fn of(family: &Family, text: &str, topics: Topics<'_>) -> Result<Value> {
    let mut results = Map::new();
    let mut errors = Vec::new();
    for (question, _) in family.notation.iter().flat_map(|notation| notation.questions) {
        let result = match (family.pose)(question, text, topics) {
            Ok(exercise) => json!({
                "conventions": exercise.conventions,
                "answers": Vec::from_iter(exercise.blanks.iter().map(answer)),
                "steps": Vec::from_iter(exercise.steps().into_iter().map(|step| step.says)),
            }),
            Err(error) => {
                errors.push(error.clone());
                json!({ "error": error })
            }
        };
        results.insert((*question).to_owned(), result);
    }

    if errors.len() < results.len() {
        return Ok(results.into());
    }
    // A wrong line says more than the lines that some other question misses.
    Err(errors.into_iter().min_by_key(|error| !error.starts_with("Line ")).unwrap_or_default())
}

fn answer(blank: &Blank) -> Value {
    json!([blank.label, blank.in_words(&blank.key)])
}
