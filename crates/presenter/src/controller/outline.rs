//! Guidance for an experiment that is too long to rehearse, such as one in a crowd: its solution's
//! moves, placed by the goal's steps. It cannot tell whether they still lead to the goal.

use engine::sim::timeline::Entry;
use engine::sim::{Algorithm, Choice, Intervention, Layout};
use lessons::goal::{Condition, Goal, deed};
use scenario::Scenario;
use scenario::deed::Target;

/// A move that the solution makes this soon after the opening is due at once, in virtual microseconds.
const AT_ONCE_US: u64 = 100_000;

/// A move of the solution.
pub struct Move {
    /// The intervention, or the first of many.
    pub what: Intervention,
    /// Whether it is done to a selection of a crowd's nodes.
    pub is_to_many: bool,
    at_us: u64,
}

/// What the reader should do.
pub enum Hint<'a> {
    /// Make this move now.
    Move(&'a Move),
    /// Play until the goal's next deed is due, or up to this time in virtual microseconds.
    Later(Option<u64>),
    /// No moves are left.
    Play,
}

/// A solution's moves, with the goal that they lead to.
pub struct Outline {
    goal: Goal,
    moves: Vec<Move>,
    opened_us: u64,
    algorithm: &'static dyn Algorithm,
    nodes: u16,
}

impl Move {
    fn is_made_by(&self, done: &Intervention) -> bool {
        match (&self.what, done) {
            (
                Intervention::Do(Choice::Param { index, .. }),
                Intervention::Do(Choice::Param { index: other, .. }),
            ) => index == other,
            (what, done) => deed(what) == deed(done),
        }
    }

    fn is_asked_by(&self, step: &str) -> bool {
        Condition::of(step).deed() == Some(deed(&self.what))
    }
}

impl Outline {
    /// `None` if a move is done to a message, which only a rehearsal can find again.
    pub fn of(goal: &Goal, start: &Scenario, solution: &Scenario) -> Option<Outline> {
        let mut moves: Vec<Move> = Vec::new();
        for Entry { what, at, .. } in solution.journal.get(start.journal.len()..)? {
            let is_in_crowd = match Target::of(what) {
                Target::Message(_) => return None,
                Target::Node(_) => Layout::is_crowd(start.nodes),
                Target::Link(..) | Target::Cluster => false,
            };
            match moves.last_mut() {
                Some(last) if is_in_crowd && last.at_us == at.time_us && last.is_made_by(what) => {
                    last.is_to_many = true;
                }
                _ => moves.push(Move { what: what.clone(), is_to_many: false, at_us: at.time_us }),
            }
        }
        Some(Outline {
            goal: goal.clone(),
            moves,
            opened_us: start.moment.at.time_us,
            algorithm: start.entry().ok()?.algorithm,
            nodes: start.nodes,
        })
    }

    /// Whether the solution changes one setting, and does nothing else.
    pub fn is_one_setting(&self) -> bool {
        matches!(&self.moves[..], [only] if deed(&only.what) == "param")
    }

    /// Whether a deed makes every step true that the move would.
    fn does_as_well(&self, done: &Intervention, next: &Move) -> bool {
        self.goal.steps.iter().map(|step| Condition::of(step)).all(|step| {
            let is_met_by = |what| step.is_met_by(what, self.algorithm, self.nodes);
            is_met_by(done) || !is_met_by(&next.what)
        })
    }

    /// What follows the reader's deeds `done`, once `reached` steps of the goal are true. `None` if
    /// the steps do not say when the next move is due.
    pub fn hint(&self, reached: usize, done: &[Entry], now_us: u64) -> Option<Hint<'_>> {
        let mut left: Vec<&Move> = self.moves.iter().collect();
        for (index, entry) in done.iter().enumerate() {
            let is_one_of_many =
                done.get(index + 1).is_some_and(|other| other.at.time_us == entry.at.time_us);
            let is_made = |next: &&Move| {
                next.is_made_by(&entry.what)
                    && (is_one_of_many || !next.is_to_many)
                    && self.does_as_well(&entry.what, next)
            };
            if let Some(made) = left.iter().position(is_made) {
                left.remove(made);
            }
        }
        let Some(next) = left.first() else { return Some(Hint::Play) };
        match self.goal.steps.iter().skip(reached).position(|step| next.is_asked_by(step)) {
            Some(0) => Some(match self.due_us(next, reached, done) {
                Some(due_us) if due_us > now_us => Hint::Later(Some(due_us)),
                _ => Hint::Move(next),
            }),
            Some(_) => Some(Hint::Later(None)),
            None => (next.at_us <= self.opened_us + AT_ONCE_US).then_some(Hint::Move(next)),
        }
    }

    /// When a move is due that directly follows another deed of the goal: as long after the reader's
    /// as in the solution.
    fn due_us(&self, next: &Move, reached: usize, done: &[Entry]) -> Option<u64> {
        let step = self.goal.steps.get(reached.checked_sub(1)?)?;
        let before =
            self.moves.iter().rfind(|one| one.at_us < next.at_us && one.is_asked_by(step))?;
        let made = done.iter().rfind(|entry| before.is_made_by(&entry.what))?;
        Some(made.at.time_us + next.at_us - before.at_us)
    }
}
