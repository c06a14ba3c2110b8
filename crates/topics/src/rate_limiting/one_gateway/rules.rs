//! The rules of one gateway.

use super::params::{self, RATE_PER_MIN, Retry};
use super::{Client, Cx, GATEWAY, Gateway, Message, Timer, Waiting};
use crate::rate_limiting::limits::{Answer, Limiter, State};
use engine::sim::NodeId;

/// How often a client looks whether it is to send requests by itself.
const LOOK_US: u64 = 1_000_000;

/// A client's requests come from half to one and a half times their average distance apart.
pub fn expect_next(cx: &mut Cx<'_>) {
    match 60_000_000_u64.checked_div(cx.params().count(RATE_PER_MIN).into()) {
        Some(apart_us) => cx.set_timer_between(Timer::Next, apart_us / 2, apart_us + apart_us / 2),
        None => cx.set_timer(Timer::Next, LOOK_US),
    }
}

pub fn send(client: &mut Client, requests: u32, cx: &mut Cx<'_>) {
    for _ in 0..requests {
        client.last += 1;
        client.open += 1;
        cx.send(GATEWAY, Message::Request { number: client.last });
    }
}

/// Decides on a request, and answers it or lets it wait.
pub fn handle_request(gateway: &mut Gateway, client: NodeId, number: u32, cx: &mut Cx<'_>) {
    read_clock(gateway, cx);
    match count(gateway, client, cx) {
        Answer::Pass => {
            cx.send(client, Message::Passed { number, at_us: gateway.now_us });
        }
        Answer::Wait(us) => {
            let (turn, leaves_us) = (gateway.turns, gateway.now_us.saturating_add(us));
            gateway.turns += 1;
            gateway.waiting.push(Waiting { client, number, turn, leaves_us });
            cx.say(|| format!("The request waits in the queue for {} ms.", us / 1_000));
            cx.set_timer(Timer::Leave(turn), us.unsigned_abs());
        }
        Answer::Refuse(retry_us) => {
            cx.rule("refuse");
            cx.say(|| format!("Over the limit. The request would fit in {} ms.", retry_us / 1_000));
            cx.send(client, Message::Refused { number, retry_us });
        }
    }
}

/// Takes the time from its clock, which may have been set back.
fn read_clock(gateway: &mut Gateway, cx: &mut Cx<'_>) {
    cx.rule("read the clock");
    let clock_us = cx.clock_us();
    gateway.now_us =
        if cx.on(params::STEADY_CLOCK) { clock_us.max(gateway.now_us) } else { clock_us };
}

/// Counts a request under its client, or under one name for all.
fn count(gateway: &mut Gateway, client: NodeId, cx: &mut Cx<'_>) -> Answer {
    let (limiter, limit) = (params::limiter(cx.params()), params::limit(cx.params()));
    if gateway.rule != Some((limiter, limit)) {
        gateway.rule = Some((limiter, limit));
        gateway.counts.clear();
    }
    cx.rule("find the client's count");
    let key = if cx.on(params::PER_CLIENT) { client } else { GATEWAY };
    let known = gateway.counts.iter().position(|(of, _)| *of == key);
    let place = known.unwrap_or_else(|| {
        gateway.counts.push((key, State::new(limiter, gateway.now_us, &limit)));
        gateway.counts.len() - 1
    });
    name_rule(limiter, cx);
    match gateway.counts.get_mut(place) {
        Some((_, state)) => state.ask(gateway.now_us, &limit),
        None => Answer::Pass,
    }
}

/// Says which of the algorithms decides.
fn name_rule(limiter: Limiter, cx: &mut Cx<'_>) {
    match limiter {
        Limiter::FixedWindow => cx.rule("fixed window"),
        Limiter::SlidingLog => cx.rule("sliding log"),
        Limiter::SlidingCounter => cx.rule("sliding window counter"),
        Limiter::TokenBucket => cx.rule("token bucket"),
        Limiter::LeakyBucket => cx.rule("leaky bucket as a meter"),
        Limiter::Gcra => cx.rule("GCRA"),
        Limiter::Queue => cx.rule("leaky bucket as a queue"),
    }
}

/// It is a request's turn to leave the queue.
pub fn leave(gateway: &mut Gateway, turn: u32, cx: &mut Cx<'_>) {
    cx.rule("leave the queue");
    let Some(place) = gateway.waiting.iter().position(|waiting| waiting.turn == turn) else {
        return;
    };
    let Waiting { client, number, leaves_us, .. } = gateway.waiting.remove(place);
    cx.send(client, Message::Passed { number, at_us: leaves_us });
}

/// A client may give up, or send the request again.
pub fn handle_refusal(client: &mut Client, number: u32, retry_us: i64, cx: &mut Cx<'_>) {
    cx.rule("try again");
    let retry_us = retry_us.unsigned_abs();
    match params::retry(cx.params()) {
        Retry::Never => client.open = client.open.saturating_sub(1),
        Retry::AtOnce => cx.send(GATEWAY, Message::Request { number }),
        Retry::WhenTold => cx.set_timer(Timer::Again(number), retry_us),
        Retry::WithJitter => {
            let window_us = params::limit(cx.params()).window_us.unsigned_abs();
            cx.set_timer_between(Timer::Again(number), retry_us, retry_us + window_us);
        }
    }
}
