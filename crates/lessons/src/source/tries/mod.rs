//! An experiment's `[tries]`: what a reader may do, and what must come of it. The build looks up
//! their names, and `tests/controller/endings` plays them.

mod notation;
mod step;

use super::Lesson;
use super::fields::Value;
use super::mistake::{Mistake, Mistakes, unknown};
use super::shape::Shape;
use crate::coaching::Coaching;
use crate::goal::Condition;
pub use notation::Notation;
pub use step::{Move, Step};

/// A row of `[tries]`.
pub struct Row {
    /// The id of its experiment.
    pub experiment: String,
    /// Its steps, each as it was written and as it was understood.
    pub steps: Vec<(String, Step)>,
    /// `won`, `open`, `waits`, or the id that the page gives the miss.
    pub expected: String,
    place: Mistake,
}

impl Row {
    /// A mistake at its line.
    pub fn mistake(&self, says: String) -> Mistake {
        Mistake { says, ..self.place.clone() }
    }
}

/// Reads the tries of all experiments of a lesson. A row with a mistake is left out.
pub fn read(lesson: &Lesson, shape: &Shape, mistakes: &mut Mistakes) -> Vec<Row> {
    let rows = rows(lesson, shape, mistakes);
    mistakes.keep(rows).unwrap_or_default()
}

fn rows(lesson: &Lesson, shape: &Shape, mistakes: &mut Mistakes) -> Result<Vec<Row>, Mistake> {
    let experiments = &lesson.data.experiments;
    let mut rows = Vec::new();
    for (index, experiment) in experiments.iter().enumerate() {
        let id = &experiment.id;
        let Some(mut table) = shape.folder.table_of(id, "tries")? else { continue };
        let Some(coaching) = shape.coaching.get(index).filter(|_| !experiment.goal.is_empty())
        else {
            return Err(table.mistake("only an experiment with a `goal` has tries."));
        };
        // A scenario that cannot be played is reported where it is read.
        let Some(start) = lesson.scenarios.get(&experiment.scenario) else { continue };
        let Ok(entry) = start.entry() else { continue };

        let notation = Notation { algorithm: entry.algorithm, nodes: start.nodes };
        for (steps, result) in table.take_rest() {
            rows.extend(mistakes.keep(row(id, &steps, result, notation, coaching)));
        }
    }
    Ok(rows)
}

fn row(
    experiment: &str,
    steps: &str,
    result: Value<'_>,
    notation: Notation,
    coaching: &Coaching,
) -> Result<Row, Mistake> {
    let place = result.mistake("");
    let wrong = |says| Mistake { says, ..place.clone() };
    let steps = notation.steps(steps).map_err(wrong)?;
    let expected = expected(&result.text()?, notation, coaching).map_err(wrong)?;
    Ok(Row { experiment: experiment.to_owned(), steps, expected, place })
}

fn expected(result: &str, notation: Notation, coaching: &Coaching) -> Result<String, String> {
    if let Some(which) = result.strip_prefix("unless ") {
        return Ok(format!("unless {}", exclusion(which, notation, coaching)?));
    }
    let endings = coaching.endings.iter().map(|ending| ending.id.as_str());
    let known = Vec::from_iter(endings.chain(["won", "open", "waits"]));
    if known.contains(&result) {
        Ok(result.to_owned())
    } else {
        Err(unknown("result", result, &known))
    }
}

/// The number of an `unless`, from 1. It is named by one of its conditions, or by that number.
fn exclusion(which: &str, notation: Notation, coaching: &Coaching) -> Result<usize, String> {
    let condition = Condition::of(which).checked(notation.algorithm, notation.nodes);
    for (number, exclusion) in (1..).zip(&coaching.unless) {
        let has_it = condition.as_ref().is_ok_and(|condition| exclusion.when.contains(condition));
        if has_it || which.parse() == Ok(number) {
            return Ok(number);
        }
    }
    let known = Vec::from_iter(coaching.unless.iter().flat_map(|exclusion| &exclusion.when));
    Err(unknown("`unless` with the condition", which, &known))
}
