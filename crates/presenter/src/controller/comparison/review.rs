//! A review in a worker: what customers get in two setups, over many seeds.

use crate::controller::setup_words::param;
use crate::units::param_in_words;
use engine::sim::capital;
use scenario::Scenario;
use scenario::compare::Difference;
use scenario::review::{Reviewed, SEEDS};
use scenario::search::task::{Task, TaskUpdate};

/// A review that a worker was asked for.
#[derive(Clone, PartialEq)]
pub struct Asking {
    /// The reader's run.
    pub began: Scenario,
    /// How the other setup differs.
    pub difference: Difference,
    /// The names of both setups.
    pub names: [String; 2],
    /// What has come of it so far, or why it can't be done.
    pub result: Option<Result<Reviewed, String>>,
}

impl Asking {
    /// Returns the worker's order too.
    pub(super) fn new(began: Scenario, difference: Difference) -> Result<(Self, String), String> {
        let other =
            difference.other(&began, &began.journal).map_err(|why| why.to_string())?.scenario;
        let order = Task::Review.to_text_compared(&began, Some(difference))?;
        let names =
            [(&began, true), (&other, false)].map(|(side, is_own)| name(side, difference, is_own));
        Ok((Asking { began, difference, names, result: None }, order))
    }

    /// Whether the worker is still at it.
    pub fn is_running(&self) -> bool {
        self.result
            .as_ref()
            .is_none_or(|result| result.as_ref().is_ok_and(|so_far| so_far.seeds() < SEEDS))
    }

    pub(super) fn hear(&mut self, news: TaskUpdate) {
        match news {
            TaskUpdate::Review(so_far) => self.result = Some(Ok(*so_far)),
            TaskUpdate::Refused(why) => self.result = Some(Err(why)),
            TaskUpdate::Search(_) | TaskUpdate::Shrink(_) | TaskUpdate::Thousand(_) => {}
        }
    }
}

/// What sets one side apart: "Election timeout 1 s to 2 s".
fn name(side: &Scenario, difference: Difference, is_own: bool) -> String {
    let Ok(entry) = side.entry() else { return String::new() };
    let spec = |index: u16| &entry.algorithm.params()[usize::from(index)];
    match difference {
        Difference::Param { index, .. } => capital(&param(spec(index), side.params.value(index))),
        Difference::Range(ends) => {
            let [least, most] =
                ends.map(|(index, _)| param_in_words(spec(index), side.params.value(index)));
            let label = entry.algorithm.tuning().range.map_or("From", |range| range.label);
            format!("{label} {least} to {most}")
        }
        Difference::Algorithm(_) => entry.name.to_owned(),
        Difference::Seed(_) => format!("Seed {}", side.seed),
        Difference::Without(..) => if is_own { "With the move" } else { "Without it" }.to_owned(),
    }
}
