//! Plays the run that broke one design against another.
//!
//! A journal names messages by their numbers, and those shift when steps change. So each event of a
//! short run is matched by what it means: this request's write arrives, or its delete times out.

use super::{Failure, Phase};
use crate::TOPIC;
use crate::audit::Cluster;
use crate::design::Design;
use crate::machine::Timer;
use crate::machine::message::{Message, Ticket};
use crate::machine::service::Job;
use crate::params::{INSISTENT, ITEMS, RATE, RUSH};
use crate::step::{Op, Record, Step};
use crate::system::System;
use engine::check::explorer::replay::{PACE_US, journal};
use engine::check::explorer::started;
use engine::sim::erased::{Answers, Effects};
use engine::sim::script::Recorded;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Event, Intervention, NodeId, Position, TimerId, Timers, World};
use scenario::{Scenario, link};
use std::mem::discriminant;

/// How many events a job may take to get to where the old run had it.
const DETOUR_MAX: usize = 20;

/// A run of `design` with the requests and faults of `failure`, as far as they apply to its steps.
/// `None` if the failure's run cannot be played.
pub fn rematch(failure: &Failure, design: &Design) -> Option<Scenario> {
    let old = link::decode(&failure.run, std::slice::from_ref(&TOPIC)).ok()?;
    let mut new = Scenario { params: design.params(System::of(&old.params)), ..old.clone() };
    for index in [RATE.index(), RUSH.index(), ITEMS.index(), INSISTENT.index()] {
        new.params.set(index, old.params.value(index));
    }

    if matches!(failure.phase, Phase::Search | Phase::Race | Phase::Retry) {
        new.journal = journal(&[], new.moment.at, &matched(&old, &new)?, PACE_US).ok()?;
        let at = Position { time_us: new.journal.last()?.at.time_us + PACE_US, after: 0 };
        new.journal.push(Entry { at, what: Intervention::Manual(false) });
    }
    Some(new)
}

/// The counterparts of the old run's events, and then a restart of each node that is down.
fn matched(old: &Scenario, new: &Scenario) -> Option<Vec<Recorded>> {
    let world =
        started(new.entry().ok()?.algorithm, new.nodes, new.params.clone(), new.seed).ok()?;
    let mut run = Run { world, script: Vec::new() };

    let mut timeline = old.timeline().ok()?;
    while timeline.journal().len() < old.journal.len() {
        let before = timeline.clock().world().clone();
        if !timeline.step().ok()? {
            break;
        }
        if let Some(further) = run.clone().follow(timeline.record().trace.last()?, &before) {
            run = further;
        }
    }

    for node in (0..new.nodes).map(NodeId) {
        run.take(Choice::Restart(node), Vec::new());
    }
    Some(run.script)
}

#[derive(Clone)]
struct Run {
    world: World,
    script: Vec<Recorded>,
}

impl Run {
    /// `None` if the choice is not possible.
    fn take(&mut self, choice: Choice, answers: Vec<u32>) -> Option<()> {
        self.world.enabled(&choice).ok()?;
        self.world.apply(&choice, &mut Effects::answering(Answers::Given(answers.clone()))).ok()?;
        self.script.push(Recorded { choice, answers });
        Some(())
    }

    /// Does what an old event did, after the steps that its job now takes first.
    fn follow(mut self, event: &Event, before: &World) -> Option<Run> {
        for _ in 0..DETOUR_MAX {
            if let Some(choice) = counterpart(event, before, &self.world) {
                self.take(choice, event.answers.clone())?;
                return Some(self);
            }
            self.take(progress(&self.world, ticket_of(event)?)?, Vec::new())?;
        }
        None
    }
}

fn message_of(event: &Event) -> Option<&Message> {
    event.message.as_ref()?.payload.downcast_ref()
}

fn ticket_of(event: &Event) -> Option<Ticket> {
    let Choice::Fire(id) = event.choice()? else { return ticket_in(message_of(event)?) };
    let (Timer::Job(ticket), _) = Timer::of_code(id.code)? else { return None };
    Some(ticket)
}

fn ticket_in(message: &Message) -> Option<Ticket> {
    match message {
        Message::Request(work) | Message::Deliver(work) | Message::Ack(work) => Some(work.ticket),
        Message::Reply(ticket, _) => Some(*ticket),
        Message::Call(call) => Some(call.job.work.ticket),
        Message::Answer(answer) => Some(answer.caller.ticket),
        Message::Copy(_) | Message::Copied(_) => None,
    }
}

/// What a call is for: its writes, or else its reads.
fn purposes(steps: &[Step]) -> Vec<(Op, Record)> {
    let only_looks = steps.iter().all(|step| step.looks());
    let purpose = |step: &Step| match step.op {
        Op::WriteIfUnchanged => (Op::Write, step.record),
        op => (op, step.record),
    };
    steps.iter().filter(|step| only_looks || !step.looks()).map(purpose).collect()
}

fn share_a_purpose(old: &[Step], new: &[Step]) -> bool {
    let new = purposes(new);
    purposes(old).iter().any(|purpose| new.contains(purpose))
}

fn is_alike(old: &Message, new: &Message) -> bool {
    let steps = |message: &Message| match message {
        Message::Call(call) => Some(call.steps.clone()),
        Message::Answer(answer) => Some(answer.endings.iter().map(|(step, _)| *step).collect()),
        _ => None,
    };
    discriminant(old) == discriminant(new)
        && ticket_in(old) == ticket_in(new)
        && steps(old).zip(steps(new)).is_none_or(|(old, new)| share_a_purpose(&old, &new))
}

fn job(world: &World, ticket: Ticket) -> Option<(NodeId, Job)> {
    let cluster: Cluster<'_> = world.cluster();
    cluster.up().find_map(|(node, _, memory)| Some((node, *memory.jobs.get(&ticket)?)))
}

/// The steps whose answer a job waits for.
fn awaited(world: &World, ticket: Ticket) -> Option<Vec<Step>> {
    let (_, job) = job(world, ticket).filter(|(_, job)| !job.is_paused)?;
    let handler = job.handler(world.params());
    Some(handler.steps.get(job.called(&handler, world.params()))?.to_vec())
}

fn fire(world: &World, node: NodeId, code: u32) -> Option<Choice> {
    let timer = world.slot(node)?.timers().find(|timer| timer.code == code)?;
    Some(Choice::Fire(TimerId { node, code, generation: timer.generation }))
}

/// The choice that means in `world` what the event meant in `before`.
fn counterpart(event: &Event, before: &World, world: &World) -> Option<Choice> {
    let cluster: Cluster<'_> = world.cluster();
    let alike = || {
        let old = message_of(event)?;
        cluster.messages().find(|(_, new)| is_alike(old, new)).map(|(id, _)| id)
    };
    match (event.choice()?, ticket_of(event)) {
        (Choice::Deliver(_), _) => alike().map(Choice::Deliver),
        (Choice::Drop(_), _) => alike().map(Choice::Drop),
        (Choice::Fire(id), Some(ticket)) => {
            let is_same = share_a_purpose(&awaited(before, ticket)?, &awaited(world, ticket)?);
            fire(world, id.node, id.code).filter(|_| is_same)
        }
        (Choice::Fire(id), None) => fire(world, id.node, id.code),
        (other, _) => Some(other.clone()),
    }
}

/// What takes a job one event further without a fault.
fn progress(world: &World, ticket: Ticket) -> Option<Choice> {
    let (node, job) = job(world, ticket)?;
    if job.is_paused {
        return fire(world, node, Timer::Job(ticket).code());
    }

    let cluster: Cluster<'_> = world.cluster();
    let is_next = |message: &Message| match message {
        Message::Call(call) => call.job.caller() == job.caller(),
        Message::Answer(answer) => answer.caller == job.caller(),
        _ => false,
    };
    cluster.messages().find(|(_, message)| is_next(message)).map(|(id, _)| Choice::Deliver(id))
}
