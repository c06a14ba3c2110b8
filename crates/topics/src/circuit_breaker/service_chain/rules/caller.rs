//! What a caller does, one function a rule: users and services alike.

use super::server;
use crate::circuit_breaker::backoff::pause_us;
use crate::circuit_breaker::breaker::{HYSTRIX_WAIT_US, Outcome, Settings};
use crate::circuit_breaker::service_chain::message::{Message, Timer};
use crate::circuit_breaker::service_chain::meter::Counts;
use crate::circuit_breaker::service_chain::params::{
    self, ATTEMPTS, BREAKER, BULKHEAD, DEADLINES, FIRST_PAUSE, LAST_PERCENT, REQUESTS_PER_S,
    RETRY_BUDGET, TIME_OUT, TIMEOUT,
};
use crate::circuit_breaker::service_chain::{Call, Cx, Job, Request, This, USERS, draw_us, signed};
use engine::sim::NodeId;
use engine::sim::limits::DELAY_US_MAX;

/// A full retry budget, in thousandths of a retry.
pub const BUDGET_MAX: u32 = 10_000;
/// What a successful call adds to it.
const DEPOSIT: u32 = 100;
/// What a retry takes.
const RETRY: u32 = 1_000;

/// Arms the timer of the users' next request.
pub fn expect_next_request(cx: &mut Cx<'_>) {
    let mean_us = 1_000_000_u64.checked_div(cx.params().count(REQUESTS_PER_S).into());
    if let Some(mean_us) = mean_us {
        let gap_us = draw_us(mean_us, cx);
        cx.set_timer(Timer::Request, gap_us);
    }
}

/// A user needs something.
pub fn ask(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("send a request");
    let now_us = cx.monotonic_us();
    node.volatile.meter.count(now_us, Counts { came: 1, ..Counts::default() });
    let number = node.volatile.meter.total.came;
    need_next(node, Request { number, until_us: now_us + signed(DELAY_US_MAX) }, cx);
}

/// Whether a request that this service has worked on needs the next service too.
pub fn needs_next(cx: &mut Cx<'_>) -> bool {
    match cx.nodes().saturating_sub(cx.me().0) {
        0 | 1 => false,
        // The next is the last one.
        2 => match cx.params().count(LAST_PERCENT) {
            0 => false,
            100.. => true,
            percent => cx.choose(100) < percent,
        },
        _ => true,
    }
}

/// A request needs the next service.
pub fn need_next(node: &mut This<'_>, request: Request, cx: &mut Cx<'_>) {
    let limit = cx.params().count(BULKHEAD);
    let is_limited = cx.me() != USERS && cx.me().0 + 2 == cx.nodes() && limit > 0;
    let job = Job { request, began_us: cx.monotonic_us(), tries: 0, pause_us: 0 };
    if is_limited && node.volatile.waiting() >= limit {
        cx.rule("keep threads free");
        cx.say(|| format!("{limit} of my threads wait for the last service: no more."));
        return finish(node, &job, false, cx);
    }
    call(node, job, cx);
}

/// Whether the caller's own caller is known to have given up.
fn is_expired(job: &Job, cx: &Cx<'_>) -> bool {
    cx.on(DEADLINES) && job.request.until_us <= cx.monotonic_us()
}

/// Calls the next service, if somebody still waits for its answer, and the breaker lets it.
fn call(node: &mut This<'_>, job: Job, cx: &mut Cx<'_>) {
    if is_expired(&job, cx) {
        return finish(node, &job, false, cx);
    }
    let epoch = if cx.on(BREAKER) {
        match node.volatile.breaker.admit(&Settings::HYSTRIX, cx) {
            Some(epoch) => epoch,
            // To try again immediately would only be refused again.
            None => return finish(node, &job, false, cx),
        }
    } else {
        node.volatile.breaker.epoch
    };
    cx.rule("call the next service");
    let sent_us = cx.monotonic_us();
    let retried = u32::from(job.tries > 0);
    node.volatile.meter.count(sent_us, Counts { called: 1, retried, ..Counts::default() });
    node.stable.made = node.stable.made.wrapping_add(1);
    let number = node.stable.made;
    let job = Job { tries: job.tries + 1, ..job };
    let patience_us = patience_us(&job, cx);
    let call = Call { number, epoch, sent_us, job };
    node.volatile.calls.add(sent_us + signed(patience_us), call);
    node.volatile.calls.arm(Timer::Timeout, cx);
    cx.send(NodeId(cx.me().0 + 1), Message::Call { number, patience_us });
}

/// How long a call may take: the timeout, and no longer than the caller's own caller will wait.
fn patience_us(job: &Job, cx: &mut Cx<'_>) -> u64 {
    let timeout_us = if cx.on(TIME_OUT) { cx.us(TIMEOUT) } else { DELAY_US_MAX };
    if !cx.on(DEADLINES) {
        return timeout_us;
    }
    cx.rule("pass the deadline on");
    let left_us = u64::try_from(job.request.until_us - cx.monotonic_us()).unwrap_or(0);
    timeout_us.min(left_us)
}

/// An answer arrives. After the timeout nobody waits for it.
pub fn handle_answer(node: &mut This<'_>, number: u32, is_good: bool, cx: &mut Cx<'_>) {
    let Some(call) = node.volatile.calls.remove(|call| call.number == number) else { return };
    cx.rule("read the answer");
    settle(node, &call, is_good, cx);
}

/// A call has had no answer for too long. The service isn't told, and may go on working on it.
pub fn time_out(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let Some(call) = node.volatile.calls.take() else { return };
    cx.rule("give up after the timeout");
    cx.say(|| format!("No response to call {}: I give up on it.", call.number));
    settle(node, &call, false, cx);
}

fn settle(node: &mut This<'_>, call: &Call, is_good: bool, cx: &mut Cx<'_>) {
    node.volatile.calls.arm(Timer::Timeout, cx);
    let Counts { good, took_ms, .. } = ended(is_good, call.sent_us, cx);
    let counts =
        Counts { calls_ended: 1, calls_good: good, calls_took_ms: took_ms, ..Counts::default() };
    node.volatile.meter.count(cx.monotonic_us(), counts);
    if cx.on(BREAKER) {
        let outcome = Outcome::Counted { failed: !is_good, slow: false };
        if node.volatile.breaker.record(call.epoch, outcome, &Settings::HYSTRIX, cx) {
            cx.set_timer(Timer::Breaker, HYSTRIX_WAIT_US);
        }
    } else {
        // Otherwise a trial call that ends while the breaker is off would keep its permit for good.
        node.volatile.breaker.taken = 0;
    }
    if is_good {
        node.volatile.budget = (node.volatile.budget + DEPOSIT).min(BUDGET_MAX);
        return finish(node, &call.job, true, cx);
    }
    retry(node, call.job, cx);
}

/// Tries again after a pause, if there is an attempt left, and somebody who waits for it.
fn retry(node: &mut This<'_>, job: Job, cx: &mut Cx<'_>) {
    let may_retry = cx.me() == USERS || params::all_retry(cx.params());
    let has_attempts = job.tries < cx.params().count(ATTEMPTS);
    if !may_retry || !has_attempts || is_expired(&job, cx) || !is_paid_for(node, cx) {
        return finish(node, &job, false, cx);
    }
    cx.rule("retry");
    let (backoff, first_us) = (params::backoff(cx.params()), cx.us(FIRST_PAUSE));
    let pause_us = pause_us(backoff, first_us, job.tries - 1, job.pause_us, cx.random_u32());
    let job = Job { pause_us, ..job };
    if pause_us == 0 {
        return call(node, job, cx);
    }
    node.volatile.retries.add(cx.monotonic_us() + signed(pause_us), job);
    node.volatile.retries.arm(Timer::Retry, cx);
}

/// Takes a retry from the budget, if there is one.
fn is_paid_for(node: &mut This<'_>, cx: &mut Cx<'_>) -> bool {
    if !cx.on(RETRY_BUDGET) {
        return true;
    }
    cx.rule("pay for a retry");
    match node.volatile.budget.checked_sub(RETRY) {
        Some(left) => {
            node.volatile.budget = left;
            true
        }
        None => {
            cx.say(|| "The retry budget is spent: I don't try again.".to_owned());
            false
        }
    }
}

/// The pause before the next try is over.
pub fn try_again(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let job = node.volatile.retries.take();
    node.volatile.retries.arm(Timer::Retry, cx);
    if let Some(job) = job {
        call(node, job, cx);
    }
}

/// The request has what it needed, or won't get it.
fn finish(node: &mut This<'_>, job: &Job, is_good: bool, cx: &mut Cx<'_>) {
    if cx.me() == USERS {
        node.volatile.meter.count_answer(cx.monotonic_us(), ended(is_good, job.began_us, cx));
    } else {
        server::answer(node, job.request, job.began_us, is_good, cx);
    }
}

/// A request that ends now, as the meter counts it.
pub fn ended(is_good: bool, began_us: i64, cx: &Cx<'_>) -> Counts {
    let took_ms = u32::try_from((cx.monotonic_us() - began_us) / 1_000).unwrap_or(0);
    Counts {
        good: u32::from(is_good),
        bad: u32::from(!is_good),
        took_ms,
        slowest_ms: took_ms,
        ..Counts::default()
    }
}
