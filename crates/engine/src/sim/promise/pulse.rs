//! Whether the system is doing its job right now, and why not.
//!
//! A promise of progress is judged late, and not at all while a fault lasts. The reader wants to know
//! at once. So the timeline also follows open jobs, clients' requests, and the traffic, for every
//! algorithm alike. None of this is part of a fingerprint.

use super::job::{Job, PATIENCE_US, Touch};
use super::requests::{self, Requests};
use super::traffic::Traffic;
use super::{Liveness, Standing, Tries, fault};
use crate::sim::{Choice, Clock, Event, Fired, Intervention, Status, World};
use std::rc::Rc;

/// What a run has shown of its progress so far.
#[derive(Clone)]
pub(in crate::sim) struct Pulse {
    /// One for each promise of progress.
    jobs: Vec<Job>,
    /// The names of the algorithm's facts.
    facts: Rc<[&'static str]>,
    traffic: Traffic,
    /// The time at which a cut last ended.
    healed_us: u64,
}

/// A sign that nothing gets done.
enum Sign {
    /// It says why.
    Cause(String),
    /// It only says what is missing, so it is shown only if no cause is known.
    Symptom(String),
}

impl Pulse {
    pub(in crate::sim) fn new(world: &World) -> Self {
        let jobs = vec![Job::default(); world.algorithm().liveness().len()];
        let facts = world.algorithm().facts().iter().map(|fact| fact.name).collect();
        Pulse { jobs, facts, traffic: Traffic::default(), healed_us: 0 }
    }

    /// Takes in the facts that the last step has made true.
    pub(in crate::sim) fn take_in_facts(&mut self, world: &World, fired: &[Fired]) {
        for fact in fired.iter().filter_map(|fired| self.facts.get(usize::from(fired.fact))) {
            for (job, of) in self.jobs.iter_mut().zip(world.algorithm().liveness()) {
                job.take_in_fact(of, fact, world.now_us());
            }
        }
    }

    /// Takes in the step that the clock has just made.
    pub(in crate::sim) fn take_in(&mut self, clock: &Clock, event: &Event) {
        let world = clock.world();
        let touch = touch(clock, event);
        for (index, (job, of)) in self.jobs.iter_mut().zip(world.algorithm().liveness()).enumerate()
        {
            if let Some(touch) = touch {
                let [_, trip_us] = self.traffic.round_trips_us(clock);
                job.touch(of, clock, touch, trip_us);
            }
            job.take_in(of, index, clock, touch.is_some());
        }
        self.traffic.take_in(world, event);
        if touch.is_none() {
            return;
        }

        if matches!(event.what, Intervention::Do(Choice::Heal | Choice::Mend { .. })) {
            self.healed_us = event.time_us;
        }
        if stops_or_repairs(&event.what) || matches!(event.what, Intervention::Network { .. }) {
            self.traffic.change(event.time_us);
        }
    }

    /// Why nothing is getting done, if that is so.
    pub(in crate::sim) fn why_waiting(&self, clock: &Clock) -> Option<String> {
        let world = clock.world();
        // A node counts as down until its first step.
        let is_starting =
            world.now_us() == 0 && fault::having(world, Status::Down).next().is_some();
        if is_starting {
            return None;
        }
        // By hand, a silence may be the reader's own, so only the algorithm can tell.
        if clock.is_manual() {
            return why_behind(world).filter(|_| !is_over(world));
        }
        if is_over(world) {
            return fault::nobody_serves(world);
        }

        let mut symptom = None;
        for sign in self.signs(clock) {
            match sign {
                Sign::Cause(why) => return Some(why),
                Sign::Symptom(what) => symptom = symptom.or(Some(what)),
            }
        }
        fault::nobody_serves(world)
            .or_else(|| why_behind(world))
            .or_else(|| fault::vital_node_stopped(world))
            .or_else(|| self.why_in_vain(clock).map(str::to_owned))
            .or(symptom)
    }

    /// What the traffic, the requests, and the open jobs show, in that order.
    fn signs(&self, clock: &Clock) -> Vec<Sign> {
        let world = clock.world();
        let all = world.algorithm().liveness();
        let answers = all.iter().find(|of| of.is_about_requests());
        let patience_us =
            answers.map_or(PATIENCE_US, |of| of.within_us(world) / 4).min(PATIENCE_US);
        let before_us = world.now_us().saturating_sub(patience_us);

        let mut signs = Vec::new();
        if self.traffic.is_all_lost(clock, before_us) {
            signs.push(Sign::Cause("the network loses every message".to_owned()));
        }
        if all.iter().all(|of| of.down_at_most(world) == 0) {
            signs.extend(self.closed_route(world, before_us));
        }

        let of = answers.or(all.first());
        signs.extend(self.unanswered(&Requests { world, traffic: &self.traffic, of, before_us }));

        for (index, (of, job)) in all.iter().zip(&self.jobs).enumerate() {
            signs.extend(why_stuck(clock, index, of).map(Sign::Cause));
            // A store that answers its clients is at work, even while its copies can't catch up.
            if answers.is_none() {
                signs.extend(self.open_job(clock, of, job));
            }
        }
        signs
    }

    fn why_in_vain(&self, clock: &Clock) -> Option<&'static str> {
        let world = clock.world();
        let [fastest_trip_us, slowest_trip_us] = self.traffic.round_trips_us(clock);
        let mut jobs = world.algorithm().liveness().iter().zip(&self.jobs);
        jobs.find_map(|(of, job)| {
            (of.in_vain.why)(world, Tries { count: job.tries, fastest_trip_us, slowest_trip_us })
        })
    }

    fn closed_route(&self, world: &World, before_us: u64) -> Option<Sign> {
        let (from, to) = self.traffic.blocked(world, before_us)?;
        let names = world.names();
        // To name one of several would suggest that the loss of that one is enough.
        let why = if fault::hides_others_like(world, from, to) {
            why_behind(world).or_else(|| fault::lasting(world))?
        } else {
            fault::stopped(world, to)
                .unwrap_or_else(|| format!("{} can't reach {}", names.full(from), names.full(to)))
        };
        Some(Sign::Cause(why))
    }

    fn unanswered(&self, requests: &Requests<'_>) -> Option<Sign> {
        let world = requests.world;
        let hindrance = || match requests.of {
            Some(of) => of.is_exceeded(world).then(|| hindrance(world, of)).flatten(),
            None => fault::lasting(world),
        };
        let failure = requests.failed().into_iter().find_map(|request| {
            if let Some(why) = requests.why_outside(request) {
                return Some(Sign::Cause(why));
            }
            let why = hindrance()?;
            // The cut may have lost it, so a fault that remains need not be the cause.
            Some(Sign::Cause(if request.invoked_us < self.healed_us {
                "a request from before the repair hasn't succeeded".to_owned()
            } else {
                why
            }))
        });
        failure.or_else(|| {
            let name = world.names().full(requests.forgotten()?.node);
            Some(Sign::Symptom(format!("a request to {name} has no answer")))
        })
    }

    fn open_job(&self, clock: &Clock, of: &Liveness, job: &Job) -> Option<Sign> {
        let world = clock.world();
        let Some((open_us, since_us)) = job.open_us.zip(job.waits_since_us()) else {
            return self.why_idle(world, of, job).map(Sign::Cause);
        };
        if job.is_held_up(of, world) || (job.is_late && of.is_exceeded(world)) {
            return hindrance(world, of).map(Sign::Cause);
        }
        let lapse = clock.lapses().iter().find(|lapse| lapse.promise == of.name && lapse.lasts());
        // Settings that never promised it make it no job of this system.
        if lapse.is_some_and(|lapse| lapse.step == 0) {
            return None;
        }

        let is_struck = lapse.is_some_and(|lapse| open_us <= lapse.time_us) || is_still(world);
        let is_overdue = job.is_overdue(of, world);
        let is_late = is_overdue
            || job.is_blocked(of, world)
            || (is_struck && job.has_lasted(of, world, since_us));
        let [_, trip_us] = self.traffic.round_trips_us(clock);
        if !is_late && job.is_behind_a_timer(of, world, trip_us) && !is_still(world) {
            let fault = fault::lasting(world).map(|fault| fault + ", and ").unwrap_or_default();
            return Some(Sign::Symptom(fault + "the work waits for a timer"));
        }
        if !is_late && !job.is_late {
            return None;
        }

        if let Some(why) = of.why_stuck(world).or(lapse.map(|lapse| lapse.assumption.reason)) {
            return Some(Sign::Cause(why.to_owned()));
        }
        let what = if is_overdue && !job.was_asked_again() {
            "messages are lost or slow"
        } else {
            "the work isn't finished yet"
        };
        Some(Sign::Symptom(what.to_owned()))
    }

    /// The majority's side is done, but perhaps only because all who want something are outside.
    fn why_idle(&self, world: &World, of: &Liveness, job: &Job) -> Option<String> {
        let outside = of.cut_off(world);
        let first = *outside.first()?;
        let is_idle = job.has_lasted(of, world, self.traffic.changed_us())
            && !self.traffic.reaches_others_than(&outside)
            && !of.is_done(world);
        is_idle.then(|| {
            fault::stopped(world, first).unwrap_or("the work is on the minority's side".to_owned())
        })
    }
}

/// What the reader has done in this step, if anything. In a run by hand, that is every step.
fn touch(clock: &Clock, event: &Event) -> Option<Touch> {
    if clock.is_manual() {
        return Some(Touch::Other);
    }
    event.by_hand.then(|| match &event.what {
        Intervention::Do(Choice::Command { .. }) => {
            Touch::Request { served_us: requests::served_us(clock.world()) }
        }
        Intervention::Do(Choice::Drop(_) | Choice::Wipe(_)) | Intervention::Hold(_) => Touch::Fault,
        what if stops_or_repairs(what) => Touch::Fault,
        _ => Touch::Other,
    })
}

/// Whether it stops a node or a link, or ends that.
fn stops_or_repairs(what: &Intervention) -> bool {
    use Choice::{Crash, Cut, Heal, Mend, Partition, Pause, Restart, Resume};
    matches!(
        what,
        Intervention::Do(Crash(_) | Restart(_) | Pause(_) | Resume(_))
            | Intervention::Do(Cut { .. } | Mend { .. } | Partition(_) | Heal)
    )
}

/// Whether the algorithm has jobs, and nothing is left to do of any.
fn is_over(world: &World) -> bool {
    let all = world.algorithm().liveness();
    !all.is_empty() && all.iter().all(|of| of.is_over(world))
}

/// The algorithm's own reason.
fn why_behind(world: &World) -> Option<String> {
    let mut all = world.algorithm().liveness().iter();
    all.find_map(|of| of.why_behind(world)).map(str::to_owned)
}

/// The lasting fault, in the terms of a promise.
fn hindrance(world: &World, of: &Liveness) -> Option<String> {
    let own = || of.why_behind(world).map(str::to_owned);
    let needs_majority = of.down_at_most(world) == world.nodes().saturating_sub(1) / 2;
    let no_majority = if of.has_changing_members() {
        own()
    } else if needs_majority {
        fault::no_majority(world)
    } else {
        // With quorums of another size, the lack of a majority is not the reason.
        fault::no_majority(world).and_then(|_| own())
    };
    no_majority
        .filter(|_| of.survives_cuts())
        // Among faults of several kinds, only the algorithm knows which one matters.
        .or_else(|| fault::are_mixed(world).then(own).flatten())
        .or_else(|| fault::lasting(world))
}

/// The reason of a promise that is in force and stuck by design. A fault that it does not cover
/// says more than the algorithm's own reason.
fn why_stuck(clock: &Clock, index: usize, of: &Liveness) -> Option<String> {
    let Standing::Stuck { why: Some(why) } = clock.progress(index) else { return None };
    let has_lapsed = clock.lapses().iter().any(|lapse| lapse.promise == of.name && lapse.lasts());
    let fault = hindrance(clock.world(), of).filter(|_| of.is_exceeded(clock.world()));
    (!has_lapsed).then(|| fault.unwrap_or(why.to_owned()))
}

/// Whether nothing can happen by itself any more.
fn is_still(world: &World) -> bool {
    let mut slots = fault::having(world, Status::Up).filter_map(|node| world.slot(node));
    world.in_flight_unordered().next().is_none() && slots.all(|slot| slot.timers().next().is_none())
}
