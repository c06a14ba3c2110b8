//! Whether the system is doing its job right now, and why not.
//!
//! A promise of progress is judged late, and not at all while a fault lasts. The reader wants to know
//! at once. So the timeline follows the results: of [jobs](super::job), of the reader's
//! [requests](super::requests), and of the [clients](super::clients) that an algorithm runs itself.
//!
//! Only the algorithm says why. A fault may shorten the time that work gets, but is never taken for
//! the cause: even one that lasts alone may be innocent. None of this is part of a fingerprint.

use super::clients::Clients;
use super::job::Job;
use super::patience::Patience;
use super::{Liveness, Standing, fault, requests};
use crate::sim::{Clock, Event, Fired, NodeId, Status, World};
use std::rc::Rc;

/// What a run has shown of its progress so far.
#[derive(Clone)]
pub(in crate::sim) struct Pulse {
    /// One for each promise of progress.
    jobs: Vec<Job>,
    /// The names of the algorithm's facts.
    facts: Rc<[&'static str]>,
    clients: Clients,
    patience: Patience,
}

impl Pulse {
    pub(in crate::sim) fn new(world: &World) -> Self {
        let jobs = vec![Job::default(); world.algorithm().liveness().len()];
        let facts = world.algorithm().facts().iter().map(|fact| fact.name).collect();
        Pulse { jobs, facts, clients: Clients::default(), patience: Patience::default() }
    }

    /// Takes in the step that the clock has just made, and the facts that it has made true.
    pub(in crate::sim) fn take_in(&mut self, clock: &Clock, event: &Event, fired: &[Fired]) {
        self.patience.take_in(event);
        self.clients.take_in(clock, event);

        let all = clock.world().algorithm().liveness();
        for (index, (job, of)) in self.jobs.iter_mut().zip(all).enumerate() {
            for fact in fired.iter().filter_map(|fired| self.facts.get(usize::from(fired.fact))) {
                job.take_in_fact(of, fact, event.time_us);
            }
            let is_open = clock.progress(index) != Standing::Holds;
            job.take_in(of, is_open, clock, event, &self.patience);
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
        let all = world.algorithm().liveness();
        let is_over = !all.is_empty() && all.iter().all(|of| (of.over)(world));
        // By hand, a silence may be the reader's own, so only the algorithm can tell.
        if clock.is_manual() {
            let why = all.iter().find_map(|of| (of.behind)(world).or_else(|| (of.starved)(world)));
            return why.filter(|_| !is_over).map(str::to_owned);
        }
        if is_over {
            return nobody_serves(world);
        }
        if let Some(account) = world.account_of_customers() {
            let stall = requests::of_customers(account, world)?;
            let reason = || all.iter().find_map(|of| (of.behind)(world)).map(str::to_owned);
            return nobody_serves(world).or_else(reason).or(Some(stall));
        }

        nobody_serves(world).or_else(|| vital_node_stopped(world)).or_else(|| {
            let stall = self.stall(clock);
            self.reason(clock, stall.is_some()).map(str::to_owned).or(stall)
        })
    }

    fn jobs(&self, world: &World) -> impl Iterator<Item = (&'static Liveness, &Job)> {
        world.algorithm().liveness().iter().zip(&self.jobs)
    }

    /// What was seen, if work is asked for and does not succeed.
    fn stall(&self, clock: &Clock) -> Option<String> {
        let world = clock.world();
        let all = world.algorithm().liveness();
        let answers = all.iter().find(|of| of.is_about_requests());
        let succeeded_us = self.jobs(world).map(|(of, job)| job.served_us(of)).max().flatten();

        requests::stall(clock, answers.or(all.first()), &self.patience, succeeded_us)
            .or_else(|| self.clients.stall(world, self.patience.brief_us(clock)))
            .or_else(|| {
                // A store that answers its clients is at work, even while its copies can't catch up.
                let mut jobs = self.jobs.iter().filter(|_| answers.is_none());
                jobs.find_map(|job| job.stall(world.now_us()))
            })
    }

    /// The algorithm's own reason. Recent successes overrule all but a starved client's.
    fn reason(&self, clock: &Clock, is_stalled: bool) -> Option<&'static str> {
        let world = clock.world();
        self.jobs(world).enumerate().find_map(|(index, (of, job))| {
            if !is_stalled && job.is_succeeding(of, clock, &self.patience) {
                return (of.starved)(world);
            }
            (of.behind)(world)
                .or_else(|| (of.starved)(world))
                .or_else(|| (of.in_vain)(world, self.patience.tries(clock, job.tries)))
                .or_else(|| {
                    let is_asked = is_stalled || is_overdue(clock, index, of);
                    is_asked.then(|| of.why_stuck(world)).flatten()
                })
        })
    }
}

/// Whether the time of a job is up while its promise is in force.
fn is_overdue(clock: &Clock, index: usize, of: &Liveness) -> bool {
    let has_lapsed = clock.lapses().iter().any(|lapse| lapse.promise == of.name && lapse.lasts());
    !of.is_about_requests()
        && !has_lapsed
        && matches!(clock.progress(index), Standing::Stuck { .. })
}

/// Says so if nobody but clients is running.
fn nobody_serves(world: &World) -> Option<String> {
    let names = world.names();
    let servers = || fault::ids(world).filter(|node| !names.is_client(*node));
    if servers().any(|node| world.status(node) == Status::Up) {
        return None;
    }
    if servers().nth(1).is_none() {
        return stopped(world, servers().next()?);
    }
    let has_clients = fault::having(world, Status::Up).next().is_some();
    Some(if has_clients { "only clients are running" } else { "no node is running" }.to_owned())
}

fn vital_node_stopped(world: &World) -> Option<String> {
    let mut vital = fault::ids(world).filter(|node| world.algorithm().is_vital(world, *node));
    vital.find_map(|node| stopped(world, node))
}

/// Says that a node is down or paused, if it is.
fn stopped(world: &World, node: NodeId) -> Option<String> {
    let word = match world.status(node) {
        Status::Up => return None,
        Status::Paused => "paused",
        Status::Down => "down",
    };
    let names = world.names();
    let noun = names.noun(node);
    let name = names.full(node);
    let is_alone = fault::ids(world).all(|other| other == node || names.noun(other) != noun);
    Some(match is_alone && !name.starts_with("the ") {
        true => format!("the only {noun} is {word}"),
        false => format!("{name} is {word}"),
    })
}
