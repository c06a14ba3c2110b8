//! The stops that an experiment's author has written, where they fit the reader's run.

use super::moves::Move;
use super::replays::Replays;
use crate::action::Lit;
use crate::controller::moment::{Moment, filled, lit};
use crate::controller::walkthrough::Stop;
use engine::sim::timeline::Entry;
use engine::sim::{Algorithm, Argument, Choice, Intervention, Timeline};
use judge::Model;
use lessons::coaching::Coaching;
use lessons::goal::{Condition, deed, occurrences};
use scenario::deed::Target;

/// What an experiment knows of the way to its goal.
pub struct Authored<'a> {
    pub coaching: &'a Coaching,
    /// The conditions that the run has met, in order.
    pub conditions: &'a [String],
    /// The journal of the run that the author had in mind.
    pub solution: Vec<Entry>,
    /// When the goal was reached, in virtual microseconds.
    pub reached_us: u64,
}

impl Authored<'_> {
    /// The author's stops, if the run passes them all, and passes them just the same without the moves
    /// that the author has not foreseen.
    pub fn fitting(&self, moves: &[Move], replays: &mut Replays<'_>) -> Option<Vec<Stop>> {
        let run = replays.run;
        let stops = self.stops(run)?;
        let is_unforeseen = |one: &&Move| {
            one.is_readers && !one.entries.iter().all(|at| self.foresees(&run.journal()[*at], run))
        };
        let unforeseen: Vec<&Move> = moves.iter().filter(is_unforeseen).collect();
        if unforeseen.is_empty() {
            return Some(stops);
        }

        let plain = self.stops(&replays.without(&unforeseen)?)?;
        let is_same =
            |(a, b): (&Stop, &Stop)| a.say == b.say && a.moment.time_us == b.moment.time_us;
        stops.iter().zip(&plain).all(is_same).then_some(stops)
    }

    /// Whether the solution has a move like this one.
    pub fn foresees(&self, entry: &Entry, run: &Timeline) -> bool {
        self.solution.iter().any(|own| is_like(&own.what, &entry.what, run.setup().algorithm))
    }

    /// Goes back from the goal, and takes for each stop the last event that fits it.
    pub fn stops(&self, run: &Timeline) -> Option<Vec<Stop>> {
        let mut stops = Vec::new();
        let mut end = (self.reached_us, u64::MAX);
        for stop in self.coaching.why.iter().rev() {
            let events = occurrences(&stop.caption.when, run, 0);
            let event = events.iter().rfind(|event| (event.time_us, event.step) <= end)?;
            let say = filled(&stop.caption.say, event, run)?;

            let mut moment = Moment::after(event);
            moment.time_us =
                end.0.min(moment.time_us + Condition::of(&stop.caption.when).later_us());
            end = (event.time_us, event.step);
            let plain = Stop::new(moment, say, lit(event, &stop.look));
            stops.insert(0, Stop { role: stop.role.clone(), ..plain });
        }
        (!stops.is_empty()).then_some(stops)
    }

    /// The steps before `end` at which the goal's conditions and the author's stops last came true.
    pub fn landmarks(&self, run: &Timeline, end: Moment) -> Vec<u64> {
        let stops = self.coaching.why.iter().map(|stop| &stop.caption.when);
        let last = |condition: &String| {
            let all = occurrences(condition, run, 0);
            all.iter().map(|event| event.step).rfind(|step| *step < end.steps)
        };
        self.conditions.iter().chain(stops).filter_map(last).collect()
    }
}

/// Whether a sentence about one deed holds for the other. Which value is written makes no difference.
fn is_like(a: &Intervention, b: &Intervention, algorithm: &dyn Algorithm) -> bool {
    use Intervention::Do;
    if let (Do(Choice::Command { call: own, .. }), Do(Choice::Command { call, .. })) = (a, b) {
        let names = algorithm.commands()[usize::from(own.command)].arguments;
        let mut pairs = names.iter().zip(own.arguments.iter().zip(&call.arguments));
        return Target::of(a) == Target::of(b)
            && own.command == call.command
            && pairs.all(|((name, _), (a, b))| {
                a == b || *name == "value" || matches!(a, Argument::Text(_))
            });
    }
    match (deed(a), deed(b), Target::of(a), Target::of(b)) {
        ("cut" | "partition", "cut" | "partition", ..) | ("heal" | "mend", "heal" | "mend", ..) => {
            true
        }
        (own, name, Target::Message(a), Target::Message(b)) => {
            own == name && a.from == b.from && a.to == b.to
        }
        ("timeout", "timeout", a, b) => a == b,
        _ => a == b,
    }
}

/// The stops of an edited history: the run stays at `now`, and each explains a model.
pub fn of_history(coaching: &Coaching, now: Moment) -> Vec<Stop> {
    let stops = coaching.why.iter().map(|stop| Stop {
        model: Model::by_name(&stop.caption.when),
        ..Stop::new(now, stop.caption.say.clone(), Lit::default())
    });
    stops.collect()
}
