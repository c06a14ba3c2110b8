//! Plays a run with a chip at another moment, or without it, and says how it comes out.

use super::chips::deed_of;
use super::targets::Targets;
use crate::controller::extra_work::{Clients, ExtraWork};
use crate::narrator::is_fault;
use engine::sim::free_play::{Consequence, Outcome};
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Error, Intervention, NodeId, Position, Status, Timeline};
use lessons::views::{Failure, Promise, Verdict, failure, verdict};
use scenario::compare::gesture::with;

/// How long a run goes on after its last move, at least, in virtual microseconds. A node that wakes
/// from a pause does its harm only once its messages have arrived.
const AFTERWARD_US: u64 = 1_000_000;
/// The most events that are played after the last move and its answer.
const AFTERWARD_EVENTS_MAX: u32 = 2_000;
const CUT_SHORT: &str = "This run is long. Let go of the chip here to see how it comes out.";
const NO_STALL: &str = "No promise breaks, and the work doesn\u{2019}t stall.";

/// How a run comes out.
#[derive(Clone, PartialEq, Debug)]
pub struct Ending {
    /// `None` if no promise breaks, and a fault other than a pause has no marked answer.
    pub outcome: Option<Outcome>,
    /// Its sentence.
    pub says: String,
    /// Whether the run was too long to be played to its end.
    pub is_cut_short: bool,
    /// When the sentence comes true, in virtual microseconds.
    pub(super) told_us: u64,
    /// When the picture shows it best.
    pub(super) rest_us: u64,
}

impl Ending {
    pub(super) fn cut_short(time_us: u64) -> Self {
        let says = CUT_SHORT.to_owned();
        Ending { outcome: None, says, is_cut_short: true, told_us: time_us, rest_us: time_us }
    }
}

/// The last moment of a pause at which no work got done, in virtual microseconds, and why none did.
type Stall = (u64, String);

/// A run that has been tried.
pub struct Tried {
    pub ending: Ending,
    /// The work that the page has added to it.
    pub added: Vec<Entry>,
    /// The moves for which it has no place.
    pub lost: Vec<Entry>,
}

/// What all runs of one chip have in common.
pub struct Trial {
    /// The journal without the chip's group, and without the page's work from its moment on.
    pub others: Vec<Entry>,
    /// The entries of that group.
    pub carried: Vec<Entry>,
    /// The chip's own moment, in virtual microseconds.
    pub time_us: u64,
    /// The reader's other moves. Unlike a script's faults, theirs get work for an answer.
    pub readers: Vec<Entry>,
    pub targets: Targets,
    pub clients: Clients,
    pub promise: Option<Promise>,
    /// How long the picture goes on after an answer, in virtual microseconds.
    pub lingers_us: u64,
    /// How long the reader has watched the chip's stretch after it. Every trial goes on for as long.
    pub watched_us: u64,
    /// How long after the chip their run has broken a promise, or 0. A trial that doesn't get as far has no outcome.
    pub harms_after_us: u64,
}

impl Trial {
    /// Turns `run` into the one with the chip at `to_us`, or without it, and plays it to its end. It
    /// gives up if the script takes more than `events_max` events.
    pub fn play(
        &self,
        run: &mut Timeline,
        to_us: Option<u64>,
        events_max: u64,
    ) -> Result<Tried, Error> {
        let moved = to_us.map_or_else(Vec::new, |to_us| self.moved_to(to_us));
        let to_us = to_us.unwrap_or(self.time_us);
        run.rewrite(with(self.others.clone(), &moved))?;
        run.seek_at(Position { time_us: to_us.min(self.time_us), after: 0 })?;

        let mut added = Vec::new();
        let mut lost = Vec::new();
        let mut own_steps = Vec::new();
        let mut answer_us = 0;
        let mut stall = None;
        let last_step = run.step_count().saturating_add(events_max);
        while !run.script().is_empty() {
            if run.step_count() > last_step {
                return Ok(Tried { ending: Ending::cut_short(run.now_us()), added, lost });
            }
            let made = self.targets.step(run, &mut lost)?;
            stall = self.stall(run, to_us).or(stall);
            let Some(made) = made else { continue };

            // The faults of one instant share their answer.
            let is_now = |entry: &Entry| entry.at.time_us == made.at.time_us;
            let is_own = moved.iter().any(is_now);
            own_steps.extend(is_own.then(|| run.step_count() - 1));
            if is_fault(&made.what) && (is_own || self.readers.iter().any(is_now)) {
                answer_us = answer_us.max(self.add_work(run, &mut added)?);
            }
        }

        let end_us = (run.now_us() + AFTERWARD_US).max(to_us + self.watched_us);
        run.seek_time(run.now_us().max(answer_us + 1))?;
        for _ in 0..AFTERWARD_EVENTS_MAX {
            let has_ended = run.play_to(end_us.max(answer_us + self.lingers_us + 2), 1)?;
            stall = self.stall(run, to_us).or(stall);
            if has_ended {
                break;
            }
        }

        let harm_us = to_us + self.harms_after_us;
        if run.now_us() < harm_us
            && self.harm(run).is_none()
            && !run.play_to(harm_us, events_max.try_into().unwrap_or(u32::MAX))?
        {
            return Ok(Tried { ending: Ending::cut_short(run.now_us()), added, lost });
        }

        let mut answers = run.consequences().iter();
        let answer = answers.find(|answer| own_steps.contains(&answer.fault_step));
        let ending = self.ending(run, answer, stall, to_us);
        Ok(Tried { ending: self.with_other_waits(ending, run)?, added, lost })
    }

    /// Whether the run has no chip outside this one's group.
    pub fn is_alone(&self) -> bool {
        self.others.iter().all(|entry| deed_of(entry).is_none())
    }

    /// An answer tells only of its own fault. The band is about the whole run, as the badge is, so
    /// among other faults it is not harmless while the picture waits.
    fn with_other_waits(&self, ending: Ending, run: &mut Timeline) -> Result<Ending, Error> {
        if ending.outcome != Some(Outcome::Harmless) || self.is_alone() {
            return Ok(ending);
        }
        run.seek_time(ending.rest_us)?;
        let Some(Verdict::Waiting(_, why)) = verdict(self.promise.as_ref(), run) else {
            return Ok(ending);
        };
        let says = format!("{} But the run is waiting: {why}.", ending.says);
        Ok(Ending { outcome: Some(Outcome::Waiting), says, ..ending })
    }

    /// The node that the chip pauses.
    fn paused(&self) -> Option<NodeId> {
        let Intervention::Do(Choice::Pause(node)) = self.carried.first()?.what else { return None };
        Some(node)
    }

    /// The present moment, if it is within the pause that begins at `chip_us` and the work waits.
    fn stall(&self, run: &Timeline, chip_us: u64) -> Option<Stall> {
        let is_paused = run.clock().world().status(self.paused()?) == Status::Paused;
        let why = (is_paused && run.now_us() >= chip_us).then(|| run.why_waiting())??;
        Some((run.now_us(), why))
    }

    /// What happens before this time comes before the chip at `to_us`. Only at its own moment can the
    /// chip follow the events of its instant.
    pub fn past_until_us(&self, to_us: u64) -> u64 {
        let follows = self.carried.first().is_some_and(|first| first.at.after > 0);
        to_us + u64::from(follows && to_us == self.time_us)
    }

    fn moved_to(&self, to_us: u64) -> Vec<Entry> {
        let mut moved = self.carried.clone();
        for entry in moved.iter_mut().filter(|_| to_us != self.time_us) {
            entry.at = Position { time_us: entry.at.time_us - self.time_us + to_us, after: 0 };
        }
        moved
    }

    /// Adds the work that free play would add after the fault that was just made. As there, the next
    /// chip puts an end to it. Returns when the answer comes, or 0.
    fn add_work(&self, run: &mut Timeline, added: &mut Vec<Entry>) -> Result<u64, Error> {
        let next_us = next_chip_us(run.script());
        if next_us == run.now_us() {
            return Ok(0);
        }

        let script = run.script().to_vec();
        let mut undisturbed = run.fork();
        let mut work = script.clone();
        work.retain(|entry| deed_of(entry).is_none());
        undisturbed.schedule(work)?;
        let ExtraWork { mut entries, answer_us } =
            ExtraWork::after_fault(&undisturbed, self.clients)?;
        entries.retain(|entry| entry.at.time_us < next_us);

        run.forget_script();
        run.schedule(with(script, &entries))?;
        added.append(&mut entries);
        Ok(answer_us.filter(|answer_us| *answer_us < next_us).unwrap_or(0))
    }

    /// A broken promise is harm. Otherwise the algorithm's answer to the chip decides. A pause gets no
    /// answer, so there it counts whether the work has waited.
    fn ending(
        &self,
        run: &Timeline,
        answer: Option<&Consequence>,
        stall: Option<Stall>,
        chip_us: u64,
    ) -> Ending {
        let end_us = run.now_us();
        let at = |time_us: u64, outcome, says| Ending {
            outcome,
            says,
            is_cut_short: false,
            told_us: time_us,
            rest_us: end_us.min(time_us + 1),
        };

        match (self.harm(run), answer) {
            (Some((harm_us, _)), Some(answer)) if answer.outcome == Some(Outcome::Harmful) => {
                at(harm_us.max(answer.time_us), answer.outcome, answer.says.clone())
            }
            (Some((harm_us, says)), _) if harm_us >= chip_us => {
                at(harm_us, Some(Outcome::Harmful), says)
            }
            // The picture has to show the chip's own effect too.
            (Some((_, says)), _) => {
                let time_us = answer.map_or(end_us, |answer| answer.time_us);
                at(time_us, Some(Outcome::Harmful), format!("Before that moment: {says}"))
            }
            (None, Some(answer)) => {
                let ending = at(answer.time_us, answer.outcome, answer.says.clone());
                let journal = run.journal();
                let past = journal.partition_point(|entry| entry.at.time_us <= answer.time_us);
                let last_us = end_us.min(next_chip_us(&journal[past..]) - 1);
                Ending { rest_us: last_us.min(ending.rest_us + self.lingers_us), ..ending }
            }
            (None, None) if let Some((rest_us, why)) = stall => {
                let says = format!("No promise breaks, but there is a wait: {why}.");
                Ending { rest_us, ..at(end_us, Some(Outcome::Waiting), says) }
            }
            (None, None) if self.paused().is_some() => {
                at(end_us, Some(Outcome::Harmless), NO_STALL.to_owned())
            }
            (None, None) => {
                let verdict = verdict(self.promise.as_ref(), run);
                at(end_us, None, verdict.map(|verdict| verdict.why()).unwrap_or_default())
            }
        }
    }

    /// When a promise has broken, and how.
    fn harm(&self, run: &Timeline) -> Option<(u64, String)> {
        let main = self.promise.as_ref();
        let algorithm = run.setup().algorithm;
        match failure(main, run)? {
            Failure::Fact => {
                let main = main?;
                let fact = algorithm.facts().iter().position(|fact| fact.name == main.broken_by)?;
                let first = run.fired().iter().find(|fired| usize::from(fired.fact) == fact)?;
                Some((first.time_us, format!("{}.", main.broken)))
            }
            Failure::Invariant(name) => {
                let index = algorithm.invariants().iter().position(|known| known.name == name)?;
                let mut all = run.violations().iter();
                let first = all.find(|violation| usize::from(violation.invariant) == index)?;
                Some((first.time_us, first.broken.says.clone()))
            }
            _ => Some((run.now_us(), verdict(main, run)?.why())),
        }
    }
}

fn next_chip_us(script: &[Entry]) -> u64 {
    script.iter().find(|entry| deed_of(entry).is_some()).map_or(u64::MAX, |next| next.at.time_us)
}
