//! A goal that the reader reaches by editing a history: models that must refuse it, and models that
//! must not.

use judge::{Budget, History, Model, Verdict, consistency};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// What an edited copy of the run's history must be.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct HistoryGoal {
    /// Models by name that must refuse it.
    pub refused: Vec<String>,
    /// Models by name that must admit it.
    pub admitted: Vec<String>,
    /// How many operations may be other than they are in the run; of those, how many there are
    /// stays the same.
    pub changes_max: u32,
    /// A history that reaches the goal, as text.
    pub solution: String,
}

impl HistoryGoal {
    /// Whether the reader's copy reaches the goal.
    pub fn is_reached_by(&self, copy: &History, run: &History) -> bool {
        let is = |name: &String| {
            Model::by_name(name)
                .map(|model| consistency::check(copy, model, &mut Budget::default()))
        };
        changes(copy, run).is_some_and(|changes| changes > 0 && changes <= self.changes_max)
            && self.refused.iter().all(|name| matches!(is(name), Some(Verdict::Violated(_))))
            && self.admitted.iter().all(|name| matches!(is(name), Some(Verdict::Satisfied(_))))
    }
}

/// The reader's copy of a run's history. It brings the checker along, so that only a page which can
/// make a copy downloads that.
#[derive(Clone, Debug)]
pub struct Edited {
    /// The copy.
    pub history: Rc<History>,
    check: fn(&HistoryGoal, &History, &History) -> bool,
}

impl From<History> for Edited {
    fn from(history: History) -> Self {
        Edited { history: Rc::new(history), check: HistoryGoal::is_reached_by }
    }
}

impl PartialEq for Edited {
    fn eq(&self, other: &Self) -> bool {
        self.history == other.history
    }
}

impl Edited {
    /// Whether it reaches a goal, as a copy of the history of this `run`.
    pub fn reaches(&self, goal: &HistoryGoal, run: &History) -> bool {
        (self.check)(goal, &self.history, run)
    }
}

/// How many operations differ, one by one in their order; `None` if there are more of them or
/// fewer.
fn changes(copy: &History, run: &History) -> Option<u32> {
    let is_other = |index: &usize| {
        let span =
            |history: &History| history.operations.get(*index).map(|one| (one.called, one.outcome));
        // An author may write "A: read x 1" for the run's "client A: read x 1".
        let (mine, theirs) = (copy.words(*index), run.words(*index));
        let is_same = mine == theirs || theirs.ends_with(&format!(" {mine}"));
        !is_same || span(copy) != span(run)
    };
    let changed = || u32::try_from((0..run.operations.len()).filter(is_other).count()).ok();
    (copy.operations.len() == run.operations.len()).then(changed).flatten()
}
