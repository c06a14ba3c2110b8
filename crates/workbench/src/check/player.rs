//! Plays a timed run, judges it after every step, and shrinks one that fails.

use super::verdict::{Failure, count};
use crate::task::WITHIN_US;
use crate::{Run, Script, script};
use engine::check::adversary::{self, Timed};
use engine::check::shrink::Shrink;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Clock, Intervention, Position, Standing, promise};

/// A script that needs more events for one run is flooding the cluster.
const EVENTS_MAX: u64 = 60_000;
const NO_FLOOD: &str = "sends-no-flood";
/// How often a run that has no faults left is asked whether its work is done, in microseconds.
const LOOK_US: u64 = 100_000;
/// The fuel after which shrinking ends.
const SHRINK_FUEL: u64 = 20_000_000;

/// The promise that a run breaks, and how.
pub struct Flaw {
    promise: &'static str,
    says: String,
}

pub struct Player {
    pub clock: Clock,
    promises: Vec<&'static str>,
    /// The run so far.
    run: Run,
}

impl Player {
    /// A player at the beginning of `run`, whose journal it ignores.
    pub fn new(script: &Script, run: &Run) -> Option<Self> {
        let clock = Clock::new(&run.setup(script.algorithm())).ok()?;
        let run = Run::new(run.nodes, run.seed, run.network, Vec::new());
        Some(Player { clock, promises: promise::names(script.algorithm()), run })
    }

    pub fn now_us(&self) -> u64 {
        self.clock.world().now_us()
    }

    fn is_in_force(&self, promise: &str) -> bool {
        self.clock.lapses().iter().all(|lapse| lapse.promise != promise)
    }

    fn judge(&self) -> Result<(), Flaw> {
        match self.clock.world().check_those(&|index| self.is_in_force(self.promises[index])) {
            Some((index, broken)) => Err(Flaw { promise: self.promises[index], says: broken.says }),
            None => Ok(()),
        }
    }

    /// Plays the next event if it is due by `until_us`, or else lets time pass until then.
    pub fn step(&mut self, until_us: u64) -> Result<bool, Flaw> {
        match self.clock.step(until_us, None) {
            Ok(false) => self.clock.advance(until_us),
            Ok(true) if self.clock.world().steps() < EVENTS_MAX => {
                return self.judge().map(|()| true);
            }
            _ => {
                let (events, ms) =
                    (count(self.clock.world().steps(), "event"), self.now_us() / 1_000);
                let says = format!(
                    "The script causes {events} in {ms} ms. Look for messages that breed more messages."
                );
                return Err(Flaw { promise: NO_FLOOD, says });
            }
        }
        Ok(false)
    }

    /// Intervenes after all events of this moment, if that is possible.
    pub fn act(&mut self, time_us: u64, mut what: Intervention) -> Result<(), Flaw> {
        while self.step(time_us.max(self.now_us()))? {}
        if let Intervention::Do(Choice::Command { id, .. }) = &mut what {
            *id = self.clock.world().next_command(id.client);
        }
        let at = Position { time_us: self.now_us(), after: self.clock.at_this_instant() };
        if self.clock.intervene(&what, None).is_ok() {
            self.run.journal.push(Entry { at, what });
        }
        self.judge()
    }

    /// Plays on until nothing is owed any more, or until that is overdue.
    pub fn settle(&mut self) -> Result<(), Flaw> {
        let liveness = self.clock.world().algorithm().liveness();
        // A late message restarts the time that progress may take.
        let last_us = self.now_us() + 2 * WITHIN_US;
        loop {
            let until_us = self.now_us() + LOOK_US;
            while self.step(until_us)? {}
            let promised =
                liveness.iter().enumerate().filter(|(_, one)| self.is_in_force(one.name));
            let mut is_done = true;
            for (index, one) in promised {
                match self.clock.progress(index) {
                    Standing::Stuck { .. } => {
                        let owed = script::owed(self.clock.world(), index).unwrap_or_default();
                        let says = format!(
                            "{owed} The last fault or request was {} s ago.",
                            WITHIN_US / 1_000_000
                        );
                        return Err(Flaw { promise: one.name, says });
                    }
                    standing => is_done &= standing == Standing::Holds,
                }
            }
            if is_done || until_us >= last_us {
                return Ok(());
            }
        }
    }

    /// The run as it stands, with what it has broken.
    pub fn flawed(self, flaw: Flaw) -> Flawed {
        let Flaw { promise, mut says } = flaw;
        let world = self.clock.world();
        world.names().put(&mut says);
        let place = script::mistake(world).map(|(_, mistake)| (mistake.at.line, mistake.at.column));
        let is_invariant = world.algorithm().invariants().iter().any(|one| one.name == promise);
        let run = Run { fails_us: Some(world.now_us()), ..self.run };
        Flawed {
            failure: Failure {
                promise: promise.to_owned(),
                says,
                place,
                run,
                is_shortest: false,
                dict_line: script::dict_order(world),
            },
            is_invariant,
        }
    }
}

/// A timed run that breaks a promise.
pub struct Flawed {
    failure: Failure,
    is_invariant: bool,
}

impl Flawed {
    pub fn of_adversary(script: &Script, found: &adversary::Failure) -> Self {
        let adversary::Run { setup, steps, until_us } = &found.run;
        let run = Run {
            fails_us: Some(*until_us),
            ..Run::new(setup.nodes, setup.seed, setup.network, Vec::new())
        };
        replay(script, &run, steps).unwrap_or_else(|| Flawed {
            failure: Failure::without_run(script, &found.says),
            is_invariant: false,
        })
    }

    /// Whether a search might show the same in fewer steps.
    pub fn may_be_searched(&self) -> bool {
        self.is_invariant && !self.failure.run.journal.is_empty()
    }

    /// The same promise failing after as few requests and faults as a bounded search finds.
    pub fn shrunk(self, script: &Script) -> Failure {
        let timed = |run: &Run| -> Vec<Timed> {
            run.journal.iter().map(|entry| (entry.at.time_us, entry.what.clone())).collect()
        };
        let (mut best, began) = (self.failure, script.fuel());
        let mut shrink = Shrink::new(timed(&best.run), |_| false);
        while let Some(steps) = shrink.candidate().filter(|_| script.fuel() - began < SHRINK_FUEL) {
            let again = replay(script, &best.run, &steps)
                .filter(|again| again.failure.promise == best.promise);
            shrink.tell(again.as_ref().map(|again| timed(&again.failure.run)));
            best = again.map_or(best, |again| again.failure);
        }
        best
    }
}

/// Plays these steps from the start of `run`, at least until that has failed.
fn replay(script: &Script, run: &Run, steps: &[Timed]) -> Option<Flawed> {
    let mut player = Player::new(script, run)?;
    let mut play = || {
        steps.iter().try_for_each(|(time_us, what)| player.act(*time_us, what.clone()))?;
        player.settle()?;
        while player.step(run.fails_us.unwrap_or(0))? {}
        Ok(())
    };
    let flaw = play().err()?;
    Some(player.flawed(flaw))
}
