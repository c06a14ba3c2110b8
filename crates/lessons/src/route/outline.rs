//! Guidance for an experiment that is too long to rehearse, such as one in a crowd: its solution's
//! moves, placed by the goal's steps. It cannot tell whether they still lead to the goal.

use super::moves::{Likeness, Move};
use crate::goal::{Condition, Goal, deed};
use engine::sim::timeline::Entry;
use engine::sim::{Intervention, Layout, Timeline};
use scenario::Scenario;
use scenario::deed::Target;
use serde::{Deserialize, Serialize};

/// A move that the solution makes this soon after the opening is due at once, in virtual microseconds.
const AT_ONCE_US: u64 = 100_000;

/// What the reader should do.
pub enum Hint<'a> {
    /// Make this move now.
    Move {
        /// The intervention, or the first of many.
        what: &'a Intervention,
        /// Whether it is done to a selection of a crowd's nodes.
        is_to_many: bool,
    },
    /// Play until the goal's next deed is due, or up to this time in virtual microseconds.
    Later(Option<u64>),
    /// No moves are left.
    Play,
}

/// One move, or the same move on many nodes of a crowd.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
struct Gesture {
    first: Move,
    is_to_many: bool,
}

/// A solution's moves, with the goal that they lead to.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Outline {
    goal: Goal,
    gestures: Vec<Gesture>,
    opened_us: u64,
}

impl Gesture {
    fn is_made_by(&self, done: &Intervention) -> bool {
        self.first.is_made_by(done, Likeness::AnyValue)
    }

    fn is_asked_by(&self, step: &str) -> bool {
        Condition::of(step).deed() == Some(deed(&self.first.what))
    }

    fn hint(&self) -> Hint<'_> {
        Hint::Move { what: &self.first.what, is_to_many: self.is_to_many }
    }
}

impl Outline {
    /// `None` if a move is done to a message, which only a rehearsal can find again.
    pub(super) fn of(goal: &Goal, start: &Scenario, solution: &Scenario) -> Option<Outline> {
        let opened_us = start.moment.at.time_us;
        let mut gestures: Vec<Gesture> = Vec::new();
        for Entry { what, at } in solution.journal.get(start.journal.len()..)? {
            let is_in_crowd = match Target::of(what) {
                Target::Message(_) => return None,
                Target::Node(_) => Layout::is_crowd(start.nodes),
                Target::Link(..) | Target::Cluster => false,
            };
            let before_us = gestures.last().map_or(opened_us, |last| last.first.at_us);
            let wait_us = at.time_us.saturating_sub(before_us);

            match gestures.last_mut() {
                Some(last) if is_in_crowd && wait_us == 0 && last.is_made_by(what) => {
                    last.is_to_many = true;
                }
                _ => {
                    let first = Move { what: what.clone(), wait_us, at_us: at.time_us, kind: None };
                    gestures.push(Gesture { first, is_to_many: false });
                }
            }
        }
        Some(Outline { goal: goal.clone(), gestures, opened_us })
    }

    /// Whether the solution sets the param of this index.
    pub(super) fn sets(&self, param: u16) -> bool {
        self.gestures.iter().any(|one| one.first.setting() == Some(param))
    }

    /// Whether a deed makes every step true that the gesture would.
    fn does_as_well(&self, done: &Intervention, next: &Gesture, run: &Timeline) -> bool {
        let setup = run.setup();
        self.goal.steps.iter().map(|step| Condition::of(step)).all(|step| {
            let is_met_by = |what| step.is_met_by(what, setup.algorithm, setup.nodes);
            is_met_by(done) || !is_met_by(&next.first.what)
        })
    }

    /// What follows the reader's deeds `done`, once `reached` steps of the goal are true. `None` if
    /// the steps do not say when the next move is due.
    pub fn hint(&self, reached: usize, done: &[Entry], run: &Timeline) -> Option<Hint<'_>> {
        let mut left: Vec<&Gesture> = self.gestures.iter().collect();
        for (index, entry) in done.iter().enumerate() {
            let is_one_of_many =
                done.get(index + 1).is_some_and(|other| other.at.time_us == entry.at.time_us);
            let is_made = |next: &&Gesture| {
                next.is_made_by(&entry.what)
                    && (is_one_of_many || !next.is_to_many)
                    && self.does_as_well(&entry.what, next, run)
            };
            if let Some(made) = left.iter().position(is_made) {
                left.remove(made);
            }
        }

        let Some(next) = left.first() else { return Some(Hint::Play) };
        match self.goal.steps.iter().skip(reached).position(|step| next.is_asked_by(step)) {
            Some(0) => Some(match self.due_us(next, reached, done) {
                Some(due_us) if due_us > run.now_us() => Hint::Later(Some(due_us)),
                _ => next.hint(),
            }),
            Some(_) => Some(Hint::Later(None)),
            None => (next.first.at_us <= self.opened_us + AT_ONCE_US).then(|| next.hint()),
        }
    }

    /// When a move is due that directly follows another deed of the goal: as long after the reader's
    /// as in the solution.
    fn due_us(&self, next: &Gesture, reached: usize, done: &[Entry]) -> Option<u64> {
        let step = self.goal.steps.get(reached.checked_sub(1)?)?;
        let is_before = |one: &&Gesture| one.first.at_us < next.first.at_us;
        let before = self.gestures.iter().filter(is_before).rfind(|one| one.is_asked_by(step))?;
        let made = done.iter().rfind(|entry| before.is_made_by(&entry.what))?;
        Some(made.at.time_us + next.first.at_us - before.first.at_us)
    }
}
