//! The service and the worker: each job walks down its handler's steps, one message at a time.

use super::message::{Answer, Call, Caller, Ending, Message, Reply, Ticket, Work};
use super::{Cx, This, Timer, send_to};
use crate::handler::Handler;
use crate::params::{self, READ_COMMITTED};
use crate::sense::needs_value;
use crate::step::{Op, Then};
use crate::system::Trigger;
use engine::sim::{NodeId, Params};
use std::ops::Range;

/// How long a step waits for its answer.
pub const TIMEOUT_US: u64 = 1_000_000;
/// The wait before a step is repeated that has not timed out.
const REPEAT_US: u64 = 250_000;
/// The gap after a step that waits for no answer, so that a crash can fall there too.
const GAP_US: u64 = 10_000;

/// A handler that is running. It lives in memory, so a crash ends it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Job {
    pub work: Work,
    /// Who sent the work.
    pub origin: NodeId,
    /// The index of its step. Of several in one call, that of the first.
    pub at: u8,
    /// Whether it has yet to take that step.
    pub is_paused: bool,
    /// What it has read last.
    pub value: Option<i32>,
    pub lease: Option<Caller>,
    timeouts: u16,
}

impl Job {
    pub fn caller(&self) -> Caller {
        Caller { ticket: self.work.ticket, timeouts: self.timeouts }
    }

    pub fn handler(&self, params: &Params) -> Handler {
        params::handler(params, self.work.ticket.handler.into())
    }

    /// The steps that its call carries. At read committed, a read locks nothing, so it travels alone.
    /// The first write locks the row, and nothing comes between that and the rest of the transaction.
    pub fn called(&self, handler: &Handler, params: &Params) -> Range<usize> {
        let at = usize::from(self.at);
        let is_read = handler.steps.get(at).is_some_and(|step| step.looks());
        if is_read && params.on(READ_COMMITTED) { at..at + 1 } else { at..handler.unit(at).end }
    }

    /// What follows if its step gets no answer.
    pub fn after_timeout(&self, params: &Params) -> Then {
        let handler = self.handler(params);
        let last = handler.steps.get(handler.unit(self.at.into()).end - 1);
        last.map_or(Then::Stop, |step| step.timeout)
    }
}

pub fn begin(node: &mut This<'_>, origin: NodeId, work: Work, cx: &mut Cx<'_>) {
    let job = Job { work, origin, at: 0, is_paused: false, value: None, lease: None, timeouts: 0 };
    take_step(node, job, cx);
}

pub fn take_answer(node: &mut This<'_>, answer: &Answer, cx: &mut Cx<'_>) {
    let job = node.volatile.jobs.get(&answer.caller.ticket).copied();
    let Some(mut job) = job.filter(|job| job.caller() == answer.caller) else { return };

    job.value = answer.value().or(job.value);
    if matches!(answer.endings[..], [(_, Ending::Leased)]) {
        job.lease = Some(answer.caller);
    }

    let last = usize::from(job.at) + answer.endings.len() - 1;
    let unit = job.handler(cx.params()).unit(last);
    match answer.then() {
        Then::GoOn if last + 1 < unit.end => take_step(node, Job { at: last as u8 + 1, ..job }, cx),
        Then::Repeat => {
            wait(node, Job { at: unit.start as u8, is_paused: true, ..job }, REPEAT_US, cx)
        }
        then => follow(node, job, last, then, cx),
    }
}

/// Ends a pause, or gives up on an answer. A timeout cancels nothing: the call may still arrive.
pub fn stop_waiting(node: &mut This<'_>, ticket: Ticket, cx: &mut Cx<'_>) {
    let Some(job) = node.volatile.jobs.get(&ticket).copied() else { return };
    if job.is_paused {
        return take_step(node, job, cx);
    }

    cx.rule("time out");
    let timeouts = job.timeouts.wrapping_add(1);
    let last = job.handler(cx.params()).unit(job.at.into()).end - 1;
    follow(node, Job { timeouts, ..job }, last, job.after_timeout(cx.params()), cx);
}

/// Does what the step with the index `from` has chosen.
fn follow(node: &mut This<'_>, mut job: Job, from: usize, then: Then, cx: &mut Cx<'_>) {
    match then {
        Then::Refuse => cx.send(job.origin, Message::Reply(job.work.ticket, Reply::Refused)),
        Then::Error => cx.send(job.origin, Message::Reply(job.work.ticket, Reply::Error)),
        Then::StartOver => job = Job { value: None, lease: None, ..job },
        _ => {}
    }
    match job.handler(cx.params()).next(from, then) {
        Some(at) => take_step(node, Job { at: at as u8, ..job }, cx),
        None => end(node, job, cx),
    }
}

fn take_step(node: &mut This<'_>, mut job: Job, cx: &mut Cx<'_>) {
    let ticket = job.work.ticket;
    let duty = ticket.duty(cx.params());
    let handler = job.handler(cx.params());
    let Some(steps @ &[step, ..]) = handler.steps.get(job.called(&handler, cx.params())) else {
        return end(node, job, cx);
    };
    // A design plays while it is being edited, even with a step that makes no sense.
    if job.value.is_none() && needs_value(step, duty.trigger) {
        return end(node, job, cx);
    }

    job.is_paused = false;
    if !step.is_finish() {
        send_to(duty.addressee(step), Message::Call(Call { job, steps: steps.to_vec() }), cx);
        return wait(node, job, TIMEOUT_US, cx);
    }

    let message = match (step.op, duty.trigger, job.value) {
        (Op::Acknowledge, ..) => Message::Ack(job.work),
        (_, Trigger::Read, Some(value)) => Message::Reply(ticket, Reply::Value(value)),
        _ => Message::Reply(ticket, Reply::Confirmed),
    };
    cx.send(job.origin, message);
    match handler.next(job.at.into(), Then::GoOn) {
        Some(at) => wait(node, Job { at: at as u8, is_paused: true, ..job }, GAP_US, cx),
        None => end(node, job, cx),
    }
}

fn wait(node: &mut This<'_>, job: Job, for_us: u64, cx: &mut Cx<'_>) {
    node.volatile.jobs.insert(job.work.ticket, job);
    cx.set_timer(Timer::Job(job.work.ticket), for_us);
}

fn end(node: &mut This<'_>, job: Job, cx: &mut Cx<'_>) {
    node.volatile.jobs.remove(&job.work.ticket);
    cx.cancel_timer(Timer::Job(job.work.ticket));
}
