//! What a question is about: where that is in the run, and whether another run has it too.

use super::past::Past;
use super::words::{answer, being, duration, fact_in_words, quoted, role};
use crate::controller::deed_words::request;
use crate::controller::moment::Moment;
use crate::controller::promise::Verdict;
use engine::sim::{Choice, Intervention, NodeId, Operation, Standing, Timeline, capital};
use lessons::goal::{self, Condition, occurrences};
use lessons::views::Promise;
use scenario::words::title;

/// Tells whether a run has reached an experiment's goal.
pub type Judge<'a> = &'a dyn Fn(&Timeline) -> bool;

/// The kinds of things that can be explained.
pub enum Kind<'a> {
    /// A condition has come true, at `since_us` or later. With a `judge`, it is the last of a goal.
    Event { condition: String, since_us: u64, judge: Option<Judge<'a>> },
    /// The promise of progress of this name is overdue.
    Overdue(&'static str),
    /// A measurement is missing its target.
    Shortfall,
    /// Nothing is getting done, for this reason.
    Wait(String),
    /// A request has its answer, or has none. In a run with a history, an answer's number is a value.
    Answer { operation: Operation, has_history: bool },
    /// A node has this role.
    Role(NodeId, String),
}

/// The thing to be explained.
pub struct Finding<'a> {
    pub kind: Kind<'a>,
    /// When the run shows it.
    pub moment: Moment,
    /// The nodes that show it.
    pub nodes: Vec<NodeId>,
    /// It, as a sentence.
    pub says: String,
}

impl<'a> Finding<'a> {
    /// The last time up to `until_us` that a condition came true.
    pub fn of_event(
        condition: &str,
        (since_us, until_us): (u64, u64),
        judge: Option<Judge<'a>>,
        run: &Timeline,
    ) -> Option<Self> {
        let algorithm = run.setup().algorithm;
        let parsed = Condition::of(condition);
        let all = occurrences(condition, run, since_us);
        let event = all.iter().rfind(|event| event.time_us + parsed.later_us() <= until_us)?;

        let fact = algorithm.facts().into_iter().find(|info| info.name == parsed.name());
        let violation = run.violations().iter().find(|one| {
            let name = algorithm.invariants()[usize::from(one.invariant)].name;
            parsed.name().strip_prefix("broken:") == Some(name)
        });
        let says = match (fact, violation) {
            (Some(fact), _) => fact_in_words(&fact, &event.bindings, run).unwrap_or_default(),
            (_, Some(violation)) => violation.broken.says.clone(),
            _ if parsed.deed().is_some() => String::new(),
            _ => goal::sentence(condition, algorithm),
        };
        Some(Finding {
            kind: Kind::Event { condition: condition.to_owned(), since_us, judge },
            moment: Moment::after(event),
            nodes: event.bindings.nodes.clone(),
            says,
        })
    }

    /// What a run that a search has found ends in: a broken invariant, or else its last fact.
    pub fn of_ending(run: &Timeline) -> Option<Self> {
        let algorithm = run.setup().algorithm;
        let condition = match run.violations().last() {
            Some(last) => {
                format!("broken:{}", algorithm.invariants()[usize::from(last.invariant)].name)
            }
            None => algorithm.facts()[usize::from(run.fired().last()?.fact)].name.to_owned(),
        };
        Self::of_event(&condition, (0, run.now_us()), None, run)
    }

    /// What the picture's `verdict` reports, if that is a failure or a wait.
    pub fn of_verdict(verdict: &Verdict, main: Option<&Promise>, run: &Timeline) -> Option<Self> {
        let lasting =
            |kind, says| Finding { kind, moment: Moment::now(run), nodes: Vec::new(), says };
        let words = match verdict {
            Verdict::Waiting(_, why) => {
                let says = format!("The system is waiting: {why}.");
                return Some(lasting(Kind::Wait(why.clone()), says));
            }
            Verdict::Stuck(_) => {
                let mut promises = run.promises().into_iter();
                let stuck = promises.find(|one| one.standing == Standing::Stuck { why: None })?;
                let says = format!("This promise is now overdue: {}", stuck.sentence);
                return Some(lasting(Kind::Overdue(stuck.name), says));
            }
            Verdict::Broken(words) | Verdict::Harm(words, _) | Verdict::Earlier(words) => words,
            _ => return None,
        };

        if run.setup().algorithm.shortfall(run.clock().world()).as_ref() == Some(words) {
            return Some(lasting(Kind::Shortfall, format!("{}.", capital(words))));
        }
        Self::of_breach(words, main, run)
    }

    /// The first event that broke the promise of which the picture says these words.
    fn of_breach(words: &str, main: Option<&Promise>, run: &Timeline) -> Option<Self> {
        let main = main.filter(|main| main.broken == words);
        let condition = match main {
            Some(main) => main.broken_by.clone(),
            None => {
                let invariants = run.setup().algorithm.invariants();
                let broken = run.violations().iter().rev();
                let names = broken.map(|one| invariants[usize::from(one.invariant)].name);
                format!("broken:{}", names.max_by_key(|name| words.contains(&title(name)))?)
            }
        };
        let renewal = run.journal().iter().rfind(|entry| {
            matches!(&entry.what, Intervention::Do(Choice::Param { index, .. })
                if main.is_some_and(|main| main.again_after.contains(index)))
        });
        [renewal.map_or(0, |entry| entry.at.time_us), 0].into_iter().find_map(|since_us| {
            let first_us = occurrences(&condition, run, since_us).first()?.time_us;
            Self::of_event(&condition, (since_us, first_us), None, run)
        })
    }

    /// What has become of a request, by its place among the run's operations.
    pub fn of_answer(number: usize, has_history: bool, run: &Timeline) -> Option<Self> {
        let world = run.clock().world();
        let operation = world.operations().get(number)?.clone();
        let mut moment = Moment::now(run);
        if let Some((done_us, _)) = operation.done {
            moment = Moment { time_us: done_us, steps: steps_until_answered(number, run) };
        }
        let asked = quoted(&capital(&request(&operation.call, world)));
        Some(Finding {
            says: format!("{asked} {}.", answer(&operation, has_history, world)),
            nodes: vec![operation.node],
            kind: Kind::Answer { operation, has_history },
            moment,
        })
    }

    /// What a node is at present.
    pub fn of_role(node: NodeId, run: &Timeline) -> Option<Self> {
        let world = run.clock().world();
        let role = role(node, world)?;
        Some(Finding {
            says: format!("{} {} now.", capital(&world.names().full(node)), being(&role)),
            kind: Kind::Role(node, role),
            moment: Moment::now(run),
            nodes: vec![node],
        })
    }

    /// The name of its condition, if it is an event: `broken:agreement`.
    pub fn name(&self) -> Option<&str> {
        let Kind::Event { condition, .. } = &self.kind else { return None };
        Some(Condition::of(condition).name())
    }

    /// Whether it is a broken invariant.
    pub fn is_violation(&self) -> bool {
        self.name().is_some_and(|name| name.starts_with("broken:"))
    }

    /// Whether it is something that has not happened.
    pub fn is_wait(&self) -> bool {
        match &self.kind {
            Kind::Overdue(_) | Kind::Wait(_) => true,
            Kind::Answer { operation, .. } => operation.done.is_none(),
            Kind::Event { condition, .. } => condition.starts_with("stuck:"),
            Kind::Role(..) | Kind::Shortfall => false,
        }
    }

    /// The step of the request that it is about, if it is about one.
    pub fn request_step(&self, past: &Past) -> Option<u64> {
        let Kind::Answer { operation, .. } = &self.kind else { return None };
        let Operation { id, node, call, .. } = operation.clone();
        let request = Choice::Command { id, node, call };
        let asked = past.all.iter().find(|one| {
            one.event.time_us == operation.invoked_us && one.event.choice() == Some(&request)
        });
        Some(asked?.event.step)
    }

    /// How much longer another run is played, in case it only comes later there. The moves that
    /// differ began at `from_us`. In virtual microseconds.
    pub fn grace_us(&self, from_us: u64) -> u64 {
        const GRACE_US_MIN: u64 = 1_000_000;
        let again_us = self.moment.time_us.saturating_sub(from_us).max(GRACE_US_MIN);
        match &self.kind {
            Kind::Event { condition, .. } => again_us + Condition::of(condition).later_us(),
            Kind::Answer { .. } if !self.is_wait() => again_us,
            _ => 0,
        }
    }

    /// Whether its event is in a run, even if the rest of its goal is not.
    pub fn occurs_in(&self, run: &Timeline) -> bool {
        matches!(&self.kind, Kind::Event { condition, since_us, .. }
            if !occurrences(condition, run, *since_us).is_empty())
    }

    /// Tells when its event comes in another run, if that takes at least twice as long from `from_us` on,
    /// or if a later move may be its cause there.
    pub fn delay(&self, other: &Timeline, from_us: u64) -> Option<String> {
        const DELAY_US_MIN: u64 = 100_000;
        let Kind::Event { condition, since_us, .. } = &self.kind else { return None };
        let there_us = occurrences(condition, other, *since_us).first()?.time_us;
        let late_us = there_us.checked_sub(self.moment.time_us)?;
        let meanwhile = self.moment.time_us..there_us;
        if other.journal().iter().any(|entry| meanwhile.contains(&entry.at.time_us)) {
            return Some(format!(
                "this happens {} later, after further actions",
                duration(late_us)
            ));
        }

        let is_much = late_us >= (self.moment.time_us - from_us).max(DELAY_US_MIN);
        is_much.then(|| format!("this happens {} later", duration(late_us)))
    }

    /// Whether it ends within the run's present instant. Replays end after a whole instant, so each
    /// of them would seem to make a difference.
    pub fn is_fleeting(&self, run: &Timeline) -> bool {
        let mut copy = run.fork();
        copy.seek_time(run.now_us()).is_ok() && self.difference(&copy).is_some()
    }

    /// How another run differs in this, as a clause; `None` if it doesn't.
    pub fn difference(&self, other: &Timeline) -> Option<String> {
        let world = other.clock().world();
        match &self.kind {
            Kind::Event { judge: Some(is_reached), .. } if is_reached(other) => None,
            Kind::Event { judge, .. } if self.occurs_in(other) => {
                judge.map(|_| "the goal is missed".to_owned())
            }
            Kind::Event { .. } if self.is_violation() => {
                Some("this promise isn't broken".to_owned())
            }
            Kind::Event { .. } => Some("this doesn't happen".to_owned()),
            Kind::Overdue(name) => {
                let promise = other.promises().into_iter().find(|one| one.name == *name)?;
                (promise.standing == Standing::Holds).then(|| "this promise is kept".to_owned())
            }
            Kind::Shortfall => {
                let is_missed = world.algorithm().shortfall(world).is_some();
                (!is_missed).then(|| "the target isn't missed now".to_owned())
            }
            Kind::Wait(own) => match other.why_waiting() {
                Some(why) if why == *own => None,
                Some(why) => Some(format!("the wait has another reason: {why}")),
                None => Some("there is no such wait".to_owned()),
            },
            Kind::Answer { operation, has_history } => {
                let Some(there) = world.operations().iter().find(|one| is_same(one, operation))
                else {
                    return Some("this request can't be made".to_owned());
                };
                let told = answer(there, *has_history, world);
                let outcome = |one: &Operation| one.done.clone().map(|(_, outcome)| outcome);
                if told != answer(operation, *has_history, world) {
                    return Some(format!("this request {told}"));
                }
                let differs = !has_history && outcome(there) != outcome(operation);
                differs.then(|| "this request gets another answer".to_owned())
            }
            Kind::Role(node, own) => {
                let there = role(*node, world).unwrap_or_else(|| "running".to_owned());
                (there != *own)
                    .then(|| format!("{} {} now", world.names().full(*node), being(&there)))
            }
        }
    }
}

/// Whether two runs' operations are one request. A link's journal may use an id twice.
fn is_same(a: &Operation, b: &Operation) -> bool {
    a.id == b.id && a.invoked_us == b.invoked_us && a.node == b.node && a.call == b.call
}

/// Bisects the run for the step that answered a request, and counts the steps including that one.
fn steps_until_answered(number: usize, run: &Timeline) -> u64 {
    let mut steps = 0..run.step_count();
    while !steps.is_empty() {
        let middle = steps.start.midpoint(steps.end);
        let is_answered = run.after(middle).is_some_and(|clock| {
            clock.world().operations().get(number).is_some_and(|one| one.done.is_some())
        });
        steps = if is_answered { steps.start..middle } else { middle + 1..steps.end };
    }
    steps.start + 1
}
