//! One order for all operations: the judge's, the check of a learner's, and why there may be none.

use super::operations::{INITIAL, Operations};
use super::{Judgment, adjective, conventions, judged};
use crate::blank::{Blank, Order};
use crate::picture::Cell;
use crate::words::{and, joined};
use crate::{Exercise, Result};
use judge::{Dependency, Edge, Model, View, Violation};

pub fn ask(history: &Operations) -> Result<Exercise> {
    let model = history.model();
    let Judgment { views, watch } = judged(history, model)?;
    let valid = views.as_ref().map(|views| merged(history, model, views)).unwrap_or_default();
    let order = Order {
        options: history.all.iter().map(ToString::to_string).collect(),
        solution: valid.iter().map(|index| (*index, step(history, *index))).collect(),
        takes_all: true,
        nothing: Some("There is no such order"),
    };

    let task = format!(
        "Put the operations in an order that shows this history to be {}.",
        adjective(model)
    );
    let judged = history.clone();
    let mut blank = Blank::order(&task, order, move |picked| match (picked, valid.first()) {
        ([], Some(first)) => Some((
            None,
            format!(
                "There is one, and it can begin with {}. Place each read before the write that replaces its value.",
                judged.name(*first)
            ),
        )),
        _ => (0..picked.len())
            .find_map(|at| Some((Some(picked[at]), mistake(&judged, &picked[..at], picked[at])?))),
    });
    if let Err(contradiction) = views {
        blank = blank.because(format!("There is no such order. {contradiction}"));
    }

    let mut exercise = Exercise::new(task, conventions(history));
    let blank = exercise.ask(blank);
    let pictures = vec![history.picture(|index| Cell::Option(blank, index))];
    Ok(Exercise { pictures, watch: Some(watch), ..exercise })
}

/// The judge linearizes each key apart. An operation takes effect as soon as it and those before it in
/// its view have been called.
pub fn merged(history: &Operations, model: Model, views: &[View]) -> Vec<usize> {
    let mut moments = Vec::new();
    for view in views {
        let mut now = 0;
        for index in &view.order {
            now = history.columns(*index)[0].max(now);
            moments.push((now, *index));
        }
    }
    if model == Model::Linearizable {
        moments.sort_by_key(|(moment, _)| *moment);
    }
    moments.into_iter().map(|(_, index)| index).collect()
}

fn step(history: &Operations, index: usize) -> String {
    let one = &history.all[index];
    let name = history.name(index);
    match one.is_write {
        true => format!(
            "{name} can go next: nothing that is left has to come before it. Now {} holds {}.",
            one.key, one.value
        ),
        false => format!("{name} goes here, while {} holds {}.", one.key, one.value),
    }
}

/// Why an operation can't follow these.
fn mistake(history: &Operations, before: &[usize], index: usize) -> Option<String> {
    let one = &history.all[index];
    let name = history.name(index);
    for other in (0..history.all.len()).filter(|other| !before.contains(other)) {
        let is_earlier = history.columns(other)[1] < history.columns(index)[0];
        if is_earlier && history.all[other].client == one.client {
            return Some(format!(
                "{name} can’t come before {}: each client’s operations keep their order.",
                history.name(other)
            ));
        }
        if is_earlier && history.is_timed {
            return Some(format!(
                "{name} can’t come before {}, which returned before it was called.",
                history.name(other)
            ));
        }
    }

    let mut earlier = before.iter().map(|other| &history.all[*other]);
    let latest = earlier.rfind(|other| other.is_write && other.key == one.key);
    let held = latest.map_or(INITIAL, |write| &write.value);
    (!one.is_write && held != one.value).then(|| {
        format!("{name} doesn’t fit there: at that point of your order, {} holds {held}. A read returns the latest write before it.", one.key)
    })
}

/// The judge's reason, in the exercise's notation.
pub fn contradiction(history: &Operations, violation: &Violation) -> String {
    let Some(first) = violation.cycle.first() else {
        let names = and(violation.operations.iter().map(|index| history.name(*index)));
        return format!(
            "In no order that the model allows does every read follow its value’s write with no other in between: look at {names}."
        );
    };

    let link = |edge: &Edge| {
        let reason = match edge.dependency {
            Dependency::Process => "same client",
            Dependency::RealTime => "called later",
            Dependency::WriteRead => "reads that write",
            Dependency::ReadWrite | Dependency::WriteWrite => "replaces that value",
        };
        format!(" → {} ({reason})", history.name(edge.to))
    };
    let links = joined(violation.cycle.iter().map(link), "");
    let circle = format!(
        "These would have to follow each other in a circle: {}{links}.",
        history.name(first.from)
    );

    let is_outside = |index: &&usize| violation.cycle.iter().all(|edge| edge.from != **index);
    match and(violation.operations.iter().filter(is_outside).map(|index| history.name(*index)))
        .as_str()
    {
        "" => circle,
        others => format!("{circle} For which write comes first, look at {others}."),
    }
}
