//! A run in progress, judged after every step. Attacks and replays both play on it, and it plays as
//! a scenario file does: an intervention comes after all events of its microsecond.

use crate::sim::{Choice, Clock, Intervention, NodeId, Setup, TimerId, World, promise};

/// Why a run stops early.
pub(super) enum Stop {
    /// This promise failed while in force, as the sentence says.
    Failed(&'static str, String),
    /// Its events are used up, or it reached a limit of the engine.
    Spent,
}

pub(super) struct Stage {
    pub(super) clock: Clock,
    pub(super) promises: Vec<&'static str>,
    /// The step at which the run is cut short.
    pub(super) steps_max: u64,
    /// If set, no other promise is judged.
    only: Option<&'static str>,
}

impl Stage {
    pub(super) fn new(setup: &Setup, steps_max: u64, only: Option<&'static str>) -> Option<Self> {
        let mut clock = Clock::new(setup).ok()?;
        clock.note_rules();
        Some(Stage { clock, promises: promise::names(setup.algorithm), steps_max, only })
    }

    pub(super) fn world(&self) -> &World {
        self.clock.world()
    }

    pub(super) fn is_in_force(&self, promise: usize) -> bool {
        let name = self.promises[promise];
        self.clock.lapses().iter().all(|lapse| lapse.promise != name || !lapse.lasts())
    }

    fn is_asked(&self, promise: &str) -> bool {
        self.only.is_none_or(|only| only == promise)
    }

    fn check(&self) -> Result<(), Stop> {
        let asks = |index| self.is_in_force(index) && self.is_asked(self.promises[index]);
        let Some((index, mut broken)) = self.world().check_those(&asks) else { return Ok(()) };
        self.world().names().put(&mut broken.says);
        Err(Stop::Failed(self.promises[index], broken.says))
    }

    /// Fails if a promise of progress has been stuck without a reason.
    pub(super) fn check_progress(&self) -> Result<(), Stop> {
        let mut stalls = self.clock.stalls().into_iter();
        match stalls.find(|stall| stall.why.is_none() && self.is_asked(stall.promise)) {
            Some(stall) => {
                let says = format!("Stuck at {} ms, with no fault left.", stall.time_us / 1_000);
                Err(Stop::Failed(stall.promise, says))
            }
            None => Ok(()),
        }
    }

    /// Plays the next event if it is due by `until_us`, or else lets time pass until then.
    pub(super) fn step(&mut self, until_us: u64) -> Result<bool, Stop> {
        if self.world().steps() >= self.steps_max {
            return Err(Stop::Spent);
        }
        if self.clock.step(until_us, None).map_err(|_| Stop::Spent)? {
            return self.check().map(|()| true);
        }
        self.clock.advance(until_us);
        Ok(false)
    }

    /// An intervention with the ids that a scenario file would give it now.
    pub(super) fn renamed(&self, what: &Intervention) -> Intervention {
        let mut what = what.clone();
        match &mut what {
            Intervention::Do(Choice::Command { id, .. }) => {
                *id = self.world().next_command(id.client);
            }
            Intervention::Do(Choice::Fire(id)) => {
                let name = |code| self.world().algorithm().timer(code).map(|info| info.name);
                *id =
                    self.timers(id.node).find(|one| name(one.code) == name(id.code)).unwrap_or(*id);
            }
            _ => {}
        }
        what
    }

    /// The armed timers of a node.
    pub(super) fn timers(&self, node: NodeId) -> impl Iterator<Item = TimerId> {
        let armed = self.world().slot(node).into_iter().flat_map(|slot| slot.timers());
        armed.map(move |timer| TimerId { node, code: timer.code, generation: timer.generation })
    }

    /// Intervenes, and says whether that was possible. A stop comes only after it was.
    pub(super) fn intervene(&mut self, what: &Intervention) -> Result<bool, Stop> {
        let steps = self.world().steps();
        match self.clock.intervene(what, None) {
            Ok(()) => self.check().map(|()| true),
            Err(_) if self.world().steps() == steps => Ok(false),
            Err(_) => Err(Stop::Spent),
        }
    }
}
