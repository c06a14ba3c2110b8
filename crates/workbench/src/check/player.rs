//! Plays a timed run, judges it as it goes, and shrinks one that fails.

use super::meter::Meter;
use super::verdict::Failure;
use crate::file::Finding;
use crate::script::Judging;
use crate::task::{NO_TASK_ERROR, WITHIN_US};
use crate::{Run, Script, script};
use engine::check::adversary::{self, Timed};
use engine::check::shrink::Shrink;
use engine::sim::timeline::Entry;
use engine::sim::{Algorithm, Choice, Clock, Intervention, NodeId, Position, Status, promise};
use english::count;

/// A run is a flood if it has more events than this, beside two for each link and millisecond.
const EVENTS_MAX: u64 = 60_000;
const NO_FLOOD: &str = "sends-no-flood";
const NOT_ALLOWED: &str = "`workload` has written a run that `allowed` rules out.";
/// How often a run that has no faults left is asked whether its work is done, in microseconds.
const LOOK_US: u64 = 100_000;
/// The time that progress may take longer for each node beyond three, and for each request of a
/// run that has many.
const PER_NODE_US: u64 = 2_000_000;
const PER_REQUEST_US: u64 = 250_000;
/// The longest wait for a timer that was set before the faults ended.
const BACKOFF_US_MAX: u64 = 60_000_000;
/// A run with more requests than this has many.
pub const FEW_REQUESTS: usize = 40;
/// The calls of handlers after which shrinking ends.
const SHRINK_CALLS: u64 = 100_000;

/// Why a run ends early.
pub enum Stop {
    /// It breaks this promise, as the sentence says.
    Flaw(&'static str, String),
    /// It has used more than it may, and shows nothing.
    Spent,
}

/// A script with the algorithms that runs of it use.
pub struct Subject {
    pub script: Script,
    /// For runs with few requests, and with many.
    algorithms: [&'static dyn Algorithm; 2],
}

impl Subject {
    pub fn new(script: Script) -> Self {
        let algorithms =
            [Judging::WithoutProgress, Judging::OnlyErrors].map(|judging| script.judged(judging));
        Subject { script, algorithms }
    }
}

pub struct Player<'a> {
    pub clock: Clock,
    meter: &'a Meter<'a>,
    promises: Vec<&'static str>,
    /// The run so far.
    run: Run,
    /// Whether invariants are judged only now and then, which is cheaper for many requests.
    is_lazy: bool,
    /// Whether a node that reaches a limit on amounts only ends the run.
    pub excuses_amounts: bool,
    /// The time of the last intervention, or of the end of a delay.
    calm_us: u64,
    /// How long nodes have been down, paused, or cut off, up to the last intervention.
    faulty_us: u64,
}

impl<'a> Player<'a> {
    /// A player at the beginning of `run`, whose journal it ignores.
    pub fn new(subject: &Subject, meter: &'a Meter<'a>, run: &Run, is_lazy: bool) -> Option<Self> {
        let algorithm = subject.algorithms[usize::from(is_lazy)];
        let clock = Clock::new(&run.setup(algorithm)).ok()?;
        let run = Run::new(run.nodes, run.seed, run.network, Vec::new());
        let promises = promise::names(algorithm);
        Some(Player {
            clock,
            meter,
            promises,
            run,
            is_lazy,
            excuses_amounts: false,
            calm_us: 0,
            faulty_us: 0,
        })
    }

    pub fn now_us(&self) -> u64 {
        self.clock.world().now_us()
    }

    pub fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.run.nodes).map(NodeId)
    }

    fn is_in_force(&self, promise: &str) -> bool {
        self.clock.lapses().iter().all(|lapse| lapse.promise != promise)
    }

    fn judge(&self) -> Result<(), Stop> {
        let world = self.clock.world();
        match world.check_those(&|index| self.is_in_force(self.promises[index])) {
            Some(_) if self.excuses_amounts && script::is_too_large(world) => Err(Stop::Spent),
            Some((index, broken)) => Err(Stop::Flaw(self.promises[index], broken.says)),
            None if self.meter.is_overworked() => Err(Stop::Spent),
            None => Ok(()),
        }
    }

    /// Judges the invariants, if that was left until now.
    pub fn catch_up(&self) -> Result<(), Stop> {
        match self.is_lazy.then(|| script::judge_history(self.clock.world())).flatten() {
            Some((index, says)) if self.is_in_force(self.promises[index]) => {
                Err(Stop::Flaw(self.promises[index], says.to_string()))
            }
            _ => Ok(()),
        }
    }

    /// Plays the next event if it is due by `until_us`, or else lets time pass until then.
    pub fn step(&mut self, until_us: u64) -> Result<bool, Stop> {
        let links = u64::from(self.run.nodes).pow(2);
        match self.clock.step(until_us, None) {
            Ok(false) => self.clock.advance(until_us),
            Ok(true)
                if self.clock.world().steps()
                    < EVENTS_MAX + 2 * links * (self.now_us() / 1_000) =>
            {
                return self.judge().map(|()| true);
            }
            _ if self.excuses_amounts => return Err(Stop::Spent),
            _ => {
                let (events, ms) =
                    (count(self.clock.world().steps(), "event"), self.now_us() / 1_000);
                let says = format!(
                    "The script causes {events} in {ms} ms. Look for messages that breed more messages."
                );
                return Err(Stop::Flaw(NO_FLOOD, says));
            }
        }
        Ok(false)
    }

    fn count(&self, status: Status) -> usize {
        self.nodes().filter(|node| self.clock.world().status(*node) == status).count()
    }

    /// Whether a fault lasts, beside this many nodes that are down.
    fn is_faulty(&self, down: u16) -> bool {
        let is_cut = |from| self.nodes().any(|to| self.clock.world().is_cut(from, to));
        self.count(Status::Down) > down.into()
            || self.count(Status::Paused) > 0
            || self.nodes().any(is_cut)
    }

    /// Intervenes after all events of this moment, if that is possible.
    pub fn act(&mut self, time_us: u64, mut what: Intervention) -> Result<(), Stop> {
        while self.step(time_us.max(self.now_us()))? {}
        if let Intervention::Do(Choice::Command { id, .. }) = &mut what {
            *id = self.clock.world().next_command(id.client);
        }
        let at = Position { time_us: self.now_us(), after: self.clock.at_this_instant() };
        let was_faulty = self.is_faulty(0);
        if self.clock.intervene(&what, None).is_ok() {
            let last_us = self.run.journal.last().map_or(0, |last| last.at.time_us);
            self.faulty_us += if was_faulty { at.time_us - last_us } else { 0 };
            let held = if let Intervention::Delay { message, .. } = what {
                self.clock.world().flight(message)
            } else {
                None
            };
            self.calm_us = self.calm_us.max(held.map_or(at.time_us, |flight| flight.ends_us));
            self.run.journal.push(Entry { at, what });
        }
        self.judge()
    }

    /// How long progress may take now. It is as long again as the faults have lasted, for a backoff.
    fn allowed_us(&self) -> u64 {
        let (nodes, requests) =
            (self.run.nodes.saturating_sub(3), self.clock.world().operations().len());
        let more_us = PER_NODE_US * u64::from(nodes)
            + PER_REQUEST_US * requests.saturating_sub(FEW_REQUESTS) as u64;
        WITHIN_US + self.faulty_us + self.backoff_us() + more_us
    }

    /// What is left of the longest timer, if there were faults. A few quick losses can make that long.
    fn backoff_us(&self) -> u64 {
        let is_fault =
            |entry: &Entry| !matches!(entry.what, Intervention::Do(Choice::Command { .. }));
        let slots = self.nodes().filter_map(|node| self.clock.world().slot(node));
        let due_us = slots.flat_map(|slot| slot.timers()).map(|timer| timer.due_us).max();
        let left_us = due_us.unwrap_or(0).saturating_sub(self.now_us()).min(BACKOFF_US_MAX);
        if self.run.journal.iter().any(is_fault) { left_us } else { 0 }
    }

    /// Plays on until nothing is owed any more, or until that is overdue.
    pub fn settle(&mut self) -> Result<(), Stop> {
        let (liveness, allowed_us) = (self.clock.world().algorithm().liveness(), self.allowed_us());
        let (mut open_us, began_us) = (vec![None; liveness.len()], self.now_us());
        let is_hindered: Vec<bool> = liveness
            .iter()
            .map(|one| self.is_faulty(one.down_at_most(self.clock.world())))
            .collect();
        // What a lasting fault hinders is not judged, but the run goes on for the invariants' sake.
        let last_us = self.calm_us.max(began_us)
            + if is_hindered.contains(&false) { 2 * allowed_us } else { WITHIN_US };
        loop {
            let until_us = self.now_us() + LOOK_US;
            while self.step(until_us)? {}
            for (index, one) in liveness.iter().enumerate() {
                let owed = self
                    .is_in_force(one.name)
                    .then(|| script::owed(self.clock.world(), index))
                    .flatten();
                open_us[index] = owed.as_ref().and(open_us[index].or(Some(until_us)));
                if let Some((owed, open_us)) = owed.zip(open_us[index])
                    && !is_hindered[index]
                    && until_us > open_us.max(self.calm_us) + allowed_us
                {
                    self.catch_up()?;
                    let seconds = (until_us - self.calm_us) / 1_000_000;
                    return Err(Stop::Flaw(
                        one.name,
                        format!("{owed} The last fault or request was {seconds} s ago."),
                    ));
                }
            }
            if open_us.iter().all(Option::is_none) || until_us >= last_us {
                return self.catch_up();
            }
        }
    }

    /// The run as it stands, if it has ended because it breaks a promise.
    pub fn flawed(self, stop: Stop) -> Option<Flawed> {
        let Stop::Flaw(promise, says) = stop else { return None };
        let world = self.clock.world();

        // A run that breaks the brief says nothing about the script. Shrinking passes it over,
        // since it fails under another promise than the run that was found.
        let (promise, mut says) = match script::allowed(world) {
            Some(Finding::Broken(_)) if promise != NO_TASK_ERROR => {
                (NO_TASK_ERROR, NOT_ALLOWED.to_owned())
            }
            Some(Finding::Mistake(says)) => (NO_TASK_ERROR, says),
            _ => (promise, says),
        };
        world.names().put(&mut says);
        let place = script::mistake(world).map(|(_, mistake)| (mistake.at.line, mistake.at.column));
        let is_invariant = world.algorithm().invariants().iter().any(|one| one.name == promise);
        let run = Run { fails_us: Some(world.now_us()), ..self.run };
        let failure = Failure { promise: promise.to_owned(), says, place, run, is_shortest: false };
        Some(Flawed {
            failure,
            is_invariant,
            is_lazy: self.is_lazy,
            excuses_amounts: self.excuses_amounts,
        })
    }
}

/// A timed run that breaks a promise.
pub struct Flawed {
    pub failure: Failure,
    is_invariant: bool,
    is_lazy: bool,
    excuses_amounts: bool,
}

fn timed(run: &Run) -> Vec<Timed> {
    run.journal.iter().map(|entry| (entry.at.time_us, entry.what.clone())).collect()
}

impl Flawed {
    pub fn of_adversary(subject: &Subject, found: &adversary::Failure) -> Self {
        let adversary::Run { setup, steps, until_us } = &found.run;
        let run = Run {
            fails_us: Some(*until_us),
            ..Run::new(setup.nodes, setup.seed, setup.network, Vec::new())
        };
        let failure = Failure::without_run(&subject.script, &found.says);
        let mut flawed =
            Flawed { failure, is_invariant: false, is_lazy: false, excuses_amounts: false };
        if let Some(again) =
            flawed.replay(subject, &Meter::new(&subject.script, SHRINK_CALLS), &run, steps)
        {
            flawed = again;
        }
        flawed
    }

    /// Whether a search might show the same in fewer steps.
    pub fn may_be_searched(&self) -> bool {
        self.is_invariant && !self.failure.run.journal.is_empty()
    }

    /// The same promise failing after as few requests and faults as a bounded search finds.
    pub fn shrunk(mut self, subject: &Subject) -> Failure {
        let meter = Meter::new(&subject.script, SHRINK_CALLS);
        let mut shrink = Shrink::new(timed(&self.failure.run), |_| false);
        while let Some(steps) = shrink.candidate().filter(|_| meter.has_room()) {
            let again = self
                .replay(subject, &meter, &self.failure.run, &steps)
                .filter(|again| again.failure.promise == self.failure.promise);
            shrink.tell(again.as_ref().map(|again| timed(&again.failure.run)));
            self = again.unwrap_or(self);
        }
        // A lazy run may have gone on after its failure.
        let was_lazy = std::mem::take(&mut self.is_lazy) && self.is_invariant;
        let (meter, run) = (Meter::new(&subject.script, SHRINK_CALLS), &self.failure.run);
        was_lazy
            .then(|| self.replay(subject, &meter, run, &timed(run)))
            .flatten()
            .unwrap_or(self)
            .failure
    }

    /// Plays these steps from the start of `run`. That is at least until it has failed.
    fn replay(
        &self,
        subject: &Subject,
        meter: &Meter<'_>,
        run: &Run,
        steps: &[Timed],
    ) -> Option<Flawed> {
        let mut player = Player::new(subject, meter, run, self.is_lazy)?;
        player.excuses_amounts = self.excuses_amounts;
        let mut play = || {
            steps.iter().try_for_each(|(time_us, what)| player.act(*time_us, what.clone()))?;
            player.settle()?;
            while player.step(run.fails_us.unwrap_or(0))? {}
            player.catch_up()
        };
        let stop = play().err()?;
        player.flawed(stop)
    }
}
