//! What an algorithm promises, what it assumes for that, and where each promise stands in a run.
//!
//! A promise is an [`Invariant`](super::Invariant) or a [`Liveness`]. It is in force until one of
//! its [`Assumption`]s ends, and then stays out of force, unless that one is
//! [renewed](Assumption::renewed_after).
//!
//! Switching a rule off ends no promise. The changed algorithm is held to the same promises, and
//! breaks them: that is what the switch is there to show.

mod assumption;
mod clients;
mod fault;
mod job;
mod liveness;
mod patience;
mod pulse;
mod requests;
mod watch;

pub use assumption::{Assumption, Setting};
pub use clients::Exchange;
pub use liveness::{Liveness, Tries};
pub(super) use pulse::Pulse;
pub(super) use watch::Watch;

use super::{Algorithm, Timeline, Violation};

/// A promise at one moment of a run.
#[derive(Clone, Debug)]
pub struct PromiseState {
    /// Stable name.
    pub name: &'static str,
    /// What is promised.
    pub sentence: &'static str,
    /// What it assumes with the present settings.
    pub assumptions: Vec<&'static Assumption>,
    /// For a promise of progress, the time that it allows, in microseconds.
    pub within_us: Option<u64>,
    /// Where it stands.
    pub standing: Standing,
}

/// Where a promise stands.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Standing {
    /// The invariant has held so far, or the job is done.
    Holds,
    /// The invariant failed while it was promised.
    Broken(Violation),
    /// An assumption has ended.
    NotPromised {
        /// What ended it: "a disk was wiped".
        reason: &'static str,
        /// How the invariant failed afterwards, if it did.
        harm: Option<Violation>,
    },
    /// The job is not done, but there is time left, or a fault still lasts.
    Waiting,
    /// The job is not done, and its time is up.
    Stuck {
        /// Why the algorithm is stuck by design. Without a reason, the promise is broken.
        why: Option<&'static str>,
    },
}

/// The end of a promise.
#[derive(Clone, Copy, Debug)]
pub struct Lapse {
    /// The promise's name.
    pub promise: &'static str,
    /// The first of its assumptions that ended.
    pub assumption: &'static Assumption,
    /// The step at which it did.
    pub step: u64,
    /// When, in virtual microseconds.
    pub time_us: u64,
    /// The step from which the promise was in force again, and its time.
    renewed: Option<(u64, u64)>,
}

impl Lapse {
    /// Whether the promise is still out of force.
    pub fn lasts(&self) -> bool {
        self.renewed.is_none()
    }
    /// When the promise was [in force again](Assumption::renewed_after), in virtual microseconds.
    pub fn renewed_us(&self) -> Option<u64> {
        self.renewed.map(|(_, time_us)| time_us)
    }

    fn covers(&self, step: u64) -> bool {
        self.step <= step && self.renewed.is_none_or(|(from, _)| step < from)
    }
}

/// A promise of progress whose time ran out while it was in force.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stall {
    /// The promise's name.
    pub promise: &'static str,
    /// Why the algorithm is stuck by design. Without a reason, the promise is broken.
    pub why: Option<&'static str>,
    /// The last step before it.
    pub step: u64,
    /// When, in virtual microseconds.
    pub time_us: u64,
}

/// The names of an algorithm's promises: its invariants, then its promises of progress.
pub fn names(algorithm: &dyn Algorithm) -> Vec<&'static str> {
    let invariants = algorithm.invariants().into_iter().map(|info| info.name);
    invariants.chain(algorithm.liveness().iter().map(|liveness| liveness.name)).collect()
}

impl Timeline {
    /// Whether the run's settings ruled out the violated promise from the start.
    pub fn was_never_promised(&self, violation: &Violation) -> bool {
        let mut at_start = self.clock().lapses().iter().take_while(|lapse| lapse.step == 0);
        let name = || names(self.setup().algorithm).get(usize::from(violation.invariant)).copied();
        at_start.any(|lapse| Some(lapse.promise) == name())
    }

    /// Every promise at the present moment, in the order of [`names`]. Only a checked run is judged.
    pub fn promises(&self) -> Vec<PromiseState> {
        let (clock, algorithm) = (self.clock(), self.setup().algorithm);
        let world = clock.world();
        let lapses = |name| clock.lapses().iter().filter(move |lapse| lapse.promise == name);
        let lapse = |name| lapses(name).find(|lapse| lapse.lasts());
        let state = |name, sentence, within_us, standing| {
            let all = algorithm.assumptions().iter();
            let assumptions = all.filter(|one| one.is_for(name) && one.applies(world)).collect();
            PromiseState { name, sentence, assumptions, within_us, standing }
        };
        let mut all = Vec::new();
        for (index, info) in (0..).zip(algorithm.invariants()) {
            let harm = self.violations().iter().find(|known| known.invariant == index).cloned();
            let excuse = match &harm {
                Some(violation) => lapses(info.name).find(|lapse| lapse.covers(violation.step)),
                None => lapse(info.name),
            };
            let standing = match (excuse, harm) {
                (None, None) => Standing::Holds,
                (None, Some(violation)) => Standing::Broken(violation),
                (Some(lapse), harm) => {
                    Standing::NotPromised { reason: lapse.assumption.reason_in(world), harm }
                }
            };
            all.push(state(info.name, info.sentence, None, standing));
        }
        for (index, liveness) in algorithm.liveness().iter().enumerate() {
            let standing = match lapse(liveness.name) {
                Some(lapse) => {
                    Standing::NotPromised { reason: lapse.assumption.reason_in(world), harm: None }
                }
                None => clock.progress(index),
            };
            let within_us = Some(liveness.within_us(world));
            all.push(state(liveness.name, liveness.sentence, within_us, standing));
        }
        all
    }
}
