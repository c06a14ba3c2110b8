//! Which moves mattered. Every sentence here reports a replay without them.

use super::moves::Move;
use super::replays::Replays;
use super::words::{STOP_CHARS, duration, fitting, listed};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Timeline, capital};

/// Moves are counted if their names together take more characters than this.
const NAMES_CHARS_MAX: usize = 140;

/// Moves without which, all together, the run goes another way.
struct Cause<'a> {
    moves: Vec<&'a Move>,
    /// How it goes then, as a clause.
    difference: String,
    /// How far the replay went without the event in question, in virtual microseconds. `None` if the
    /// event did come, or the question is about none.
    spared_us: Option<u64>,
}

/// What the replays have shown.
#[derive(Default)]
pub struct Mattered<'a> {
    causes: Vec<Cause<'a>>,
    /// The moves that can be left out, one at a time, and are part of no cause.
    idle: Vec<&'a Move>,
    /// The moves for which the budget did not last.
    untried: Vec<&'a Move>,
    /// The moves that are part of the result, so that no replay is asked about them.
    premises: Vec<&'a Move>,
}

impl<'a> Mattered<'a> {
    /// Leaves out each move, and then looks for moves that stand in for each other.
    pub fn find(
        mut moves: Vec<&'a Move>,
        premises: Vec<&'a Move>,
        replays: &mut Replays<'_>,
    ) -> Self {
        moves.retain(|one| premises.iter().all(|premise| premise.step != one.step));
        sort_by_key(&mut moves, |one| (!one.is_readers, one.is_request()));
        let mut found = Mattered { premises, ..Mattered::default() };
        for group in moves.chunk_by(|a, b| a.is_readers == b.is_readers) {
            let mut idle = Vec::new();
            for one in group {
                match replays.without(&[one]).map(|other| cause(&[one], &other, replays)) {
                    Some(Some(cause)) => found.causes.push(cause),
                    Some(None) => idle.push(*one),
                    None => found.untried.push(one),
                }
            }
            found.causes.extend(joint_cause(&idle, replays));
            found.idle.append(&mut idle);
        }

        // A move of the reader's and one of the scenario's may stand in for each other, too.
        let mut idle = std::mem::take(&mut found.idle);
        if found.causes.is_empty() && idle.iter().any(|one| one.is_readers != idle[0].is_readers) {
            found.causes.extend(joint_cause(&idle, replays));
        }
        idle.retain(|one| !found.is_needed(one));
        found.idle = idle;
        found
    }

    pub fn is_needed(&self, one: &Move) -> bool {
        let causes = self.causes.iter().flat_map(|cause| &cause.moves);
        causes.chain(&self.premises).any(|other| other.step == one.step)
    }

    pub fn is_idle(&self, one: &Move) -> bool {
        self.idle.iter().any(|other| other.step == one.step)
    }

    /// What a stop says of it; `None` unless it tells a cause from an accident. It does if a move of the
    /// reader's made no difference, or if moves stand in for each other. Requests go without saying.
    /// A report that would lack some moves is left out.
    ///
    /// In a run that `is_manual`, a replay takes only the steps that are listed, and are still possible.
    pub fn in_words(&self, is_manual: bool) -> Option<String> {
        let mut causes: Vec<&Cause<'_>> = self.causes.iter().collect();
        causes.retain(|cause| cause.moves.iter().all(|one| !one.is_request()));
        // The reader's moves come first, and if one of them mattered, the scenario's go without saying.
        let is_readers = causes.first().is_some_and(|cause| cause.moves[0].is_readers);
        causes.retain(|cause| cause.moves[0].is_readers == is_readers);
        if self.untried.iter().any(|one| one.is_readers || !is_readers) {
            return None;
        }
        let spared_us = causes.iter().filter_map(|cause| cause.spared_us).min();

        let mut idle = self.idle.clone();
        idle.retain(|one| one.is_readers && !one.is_request());
        if idle.is_empty() && causes.iter().all(|cause| cause.moves.len() == 1) {
            return None;
        }

        let is_alike = |a: &&Cause<'_>, b: &&Cause<'_>| {
            a.difference == b.difference && a.moves.len() + b.moves.len() == 2
        };
        let mut sentences: Vec<String> = causes.chunk_by(is_alike).map(causes_in_words).collect();
        if !idle.is_empty() {
            let counted = || format!("any one of {} of your actions", idle.len());
            let which = names(&idle, "or").unwrap_or_else(counted);
            let accident = format!("This also happens without {which}.");
            sentences.insert(0, accident);
        }

        let limit = match spared_us {
            _ if is_manual => " (Tried with the same steps.)".to_owned(),
            Some(until_us) => format!(" (Tried for the run's first {}.)", duration(until_us)),
            None => String::new(),
        };
        Some(fitting(sentences, STOP_CHARS - limit.len()) + &limit)
    }
}

/// What the `other` run, which lacks these moves, shows; `None` if its result is the same.
fn cause<'a>(moves: &[&'a Move], other: &Timeline, replays: &Replays<'_>) -> Option<Cause<'a>> {
    let finding = replays.finding;
    let difference =
        finding.difference(other).or_else(|| finding.delay(other, moves[0].time_us))?;
    let is_spared = finding.name().is_some() && !finding.occurs_in(other);
    Some(Cause { moves: moves.to_vec(), difference, spared_us: is_spared.then(|| other.now_us()) })
}

/// Leaves out all moves that made no difference alone, and puts back as many as it can.
fn joint_cause<'a>(idle: &[&'a Move], replays: &mut Replays<'_>) -> Option<Cause<'a>> {
    let mut without = |moves: &[&'a Move]| {
        if moves.len() < 2 {
            return None;
        }
        cause(moves, &replays.without(moves)?, replays)
    };
    let mut smallest = without(idle)?;
    for one in idle.iter().rev() {
        let mut fewer = smallest.moves.clone();
        fewer.retain(|other| other.step != one.step);
        smallest = without(&fewer).unwrap_or(smallest);
    }
    Some(smallest)
}

fn names(moves: &[&Move], conjunction: &str) -> Option<String> {
    let names: Vec<String> = moves.iter().map(|one| one.name.clone()).collect();
    Some(listed(&names, conjunction)).filter(|all| moves.len() == 1 || all.len() <= NAMES_CHARS_MAX)
}

/// Tells of one cause, or of several single moves that make the same difference.
fn causes_in_words(alike: &[&Cause<'_>]) -> String {
    let Cause { moves, difference, .. } = alike[0];
    let first = &moves[0].name;
    let each: Vec<&Move> = alike.iter().map(|cause| cause.moves[0]).collect();
    match (&moves[..], names(&each, "or")) {
        ([_], _) if each.len() == 1 => format!("Without {first}, {difference}."),
        ([_], Some(names)) => format!("Leave out {names}, and {difference}."),
        ([_], None) => {
            format!(
                "Each of {} actions is needed. Without {first}, for one, {difference}.",
                each.len()
            )
        }
        ([_, second], _) => {
            format!(
                "{} and {} are each enough. With neither, {difference}.",
                capital(first),
                second.name
            )
        }
        (all, _) => {
            let counted = || format!("{first} and {} other actions", all.len() - 1);
            let names = names(all, "and").unwrap_or_else(counted);
            format!(
                "Leave out {names} together, and {difference}. Leaving out just one isn't enough."
            )
        }
    }
}
