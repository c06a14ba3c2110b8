//! Whether a failure rests on the order of a dict, which here is another than in CPython.

use super::verdict::Failure;
use crate::Script;
use engine::sim::{Standing, Timeline};
use python::{DictOrder, Reordering};

/// The line whose dict, in another order, makes the failure's run keep its promise.
pub fn blamed(script: &Script, failure: &Failure) -> Option<u32> {
    // So far, this says only that the run goes through some dict.
    failure.dict_line?;
    let lines = Vec::from_iter(0..=script.lines());

    [DictOrder::Reversed, DictOrder::Rotated].into_iter().find_map(|order| {
        let is_kept =
            |last_line| keeps(script, failure, Reordering::new(order, last_line)) == Some(true);
        if !is_kept(script.lines()) || is_kept(0) {
            return None;
        }
        lines.get(lines.partition_point(|line| !is_kept(*line))).copied()
    })
}

/// `None` if the run can't be played, or the promise is none that a run shows.
fn keeps(script: &Script, failure: &Failure, reordering: Reordering) -> Option<bool> {
    let setup = failure.run.setup(script.reordered(reordering));
    let mut timeline = Timeline::new(setup, failure.run.journal.clone()).ok()?;
    timeline.seek_time(failure.run.fails_us?).ok()?;

    let promise = timeline.promises().into_iter().find(|one| one.name == failure.promise)?;
    let is_stuck = matches!(promise.standing, Standing::Stuck { .. });
    Some(!is_stuck && timeline.violations().is_empty())
}
