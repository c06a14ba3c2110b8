//! What a service does with the calls that it gets, one function a rule.

use super::caller::{ended, need_next, needs_next};
use crate::circuit_breaker::service_chain::message::{Message, Timer};
use crate::circuit_breaker::service_chain::meter::Counts;
use crate::circuit_breaker::service_chain::params::{DEADLINES, NEWEST_FIRST, ROOM, THREADS, WORK};
use crate::circuit_breaker::service_chain::{Cx, Request, This, draw_us, signed};
use engine::sim::NodeId;

/// A call arrives: a thread works on it, or it waits, or it is rejected.
pub fn handle_call(node: &mut This<'_>, number: u32, patience_us: u64, cx: &mut Cx<'_>) {
    let now_us = cx.monotonic_us();
    node.volatile.meter.count(now_us, Counts { came: 1, ..Counts::default() });
    let request = Request { number, until_us: now_us + signed(patience_us) };
    if node.stable.percent == Some(0) {
        cx.rule("fail");
        return send_back(Message::Failed(number), cx);
    }
    if node.volatile.busy() < cx.params().count(THREADS) {
        return work(node, request, cx);
    }
    if node.volatile.queue.len() < cx.params().count(ROOM) as usize {
        cx.rule("wait for a thread");
        return node.volatile.queue.push(request);
    }
    cx.rule("reject when full");
    cx.say(|| format!("All threads are busy, and the queue is full: I reject call {number}."));
    send_back(Message::Rejected(number), cx);
}

/// Answers the caller, who is the node before.
fn send_back(message: Message, cx: &mut Cx<'_>) {
    cx.send(NodeId(cx.me().0.saturating_sub(1)), message);
}

fn work(node: &mut This<'_>, request: Request, cx: &mut Cx<'_>) {
    cx.rule("work on a request");
    let mean_us = cx.us(WORK) * 100 / u64::from(node.stable.percent.unwrap_or(100).max(1));
    let took_us = draw_us(mean_us, cx);
    node.volatile.working.add(cx.monotonic_us() + signed(took_us), request);
    node.volatile.working.arm(Timer::Work, cx);
}

/// A thread has done its own work on a request, which may need the next service too.
pub fn finish_work(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let request = node.volatile.working.take();
    node.volatile.working.arm(Timer::Work, cx);
    let Some(request) = request else { return };
    if needs_next(cx) {
        need_next(node, request, cx);
    } else {
        answer(node, request, cx.monotonic_us(), true, cx);
    }
}

/// Answers a request, which frees its thread. `began_us` is when it began to wait for the next
/// service.
pub fn answer(
    node: &mut This<'_>,
    request: Request,
    began_us: i64,
    is_good: bool,
    cx: &mut Cx<'_>,
) {
    cx.rule("answer");
    node.volatile.meter.count(cx.monotonic_us(), ended(is_good, began_us, cx));
    let number = request.number;
    send_back(if is_good { Message::Done(number) } else { Message::Failed(number) }, cx);
    take_next(node, cx);
}

/// Free threads take requests from the queue.
fn take_next(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("take the next request");
    while node.volatile.busy() < cx.params().count(THREADS) {
        let queue = &mut node.volatile.queue;
        let Some(last) = queue.len().checked_sub(1) else { return };
        let request = queue.remove(if cx.on(NEWEST_FIRST) { last } else { 0 });
        if request.until_us <= cx.monotonic_us() {
            if is_dropped(request, cx) {
                continue;
            }
            node.volatile.wasted += 1;
        }
        work(node, request, cx);
    }
}

/// Whether a request is dropped because its caller has given up.
fn is_dropped(request: Request, cx: &mut Cx<'_>) -> bool {
    if cx.on(DEADLINES) {
        cx.rule("drop what nobody waits for");
        cx.say(|| format!("The caller of {} has given up: I drop it.", request.number));
    }
    cx.on(DEADLINES)
}
