//! A gateway: it asks the store about each request, or counts for itself.

use crate::rate_limiting::many_gateways::message::Message;
use crate::rate_limiting::many_gateways::params::{
    self, Counting, EXPIRE_TOGETHER, PATIENCE, REPORT,
};
use crate::rate_limiting::many_gateways::{Cx, STORE, Timer, first_number};
use crate::rate_limiting::sharing::equal_share;

/// How often a gateway tries to write a count back.
const TRIES_MAX: u8 = 10;
/// How often a gateway without requests looks whether it is to have some.
const LOOK_US: u64 = 1_000_000;

/// What became of requests.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Counts {
    pub arrived: u32,
    pub passed: u32,
    pub refused: u32,
    /// Those decided without the store, which did not answer. They are among the others too.
    pub alone: u32,
}

/// A gateway's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Gateway {
    pub counts: Counts,
    /// The number of the last request. No number comes twice, even after a crash.
    last: u32,
    /// Requests about which it waits for the store: their numbers, and how often it tried to write.
    pub open: Vec<(u32, u8)>,
    /// The window for which it counts, if it counts for itself.
    window: i64,
    /// What all gateways let through in it, as far as this one knows.
    pub known: u32,
    /// What this one let through since its last report.
    fresh: u32,
}

impl Gateway {
    /// Whether it waits for the store's answer about that request.
    pub fn waits_for(&self, number: u32) -> bool {
        self.open.iter().any(|(open, _)| *open == number)
    }
}

pub fn start(starts: u32, cx: &mut Cx<'_>) -> Gateway {
    expect_next(cx);
    cx.set_timer(Timer::Report, cx.us(REPORT));
    Gateway { last: first_number(starts), ..Gateway::default() }
}

/// Requests come from half to one and a half times their average distance apart.
fn expect_next(cx: &mut Cx<'_>) {
    match params::apart_us(cx.params(), cx.me(), cx.nodes() - 1) {
        Some(apart_us) => cx.set_timer_between(Timer::Next, apart_us / 2, apart_us + apart_us / 2),
        None => cx.set_timer(Timer::Next, LOOK_US),
    }
}

pub fn next(gateway: &mut Gateway, cx: &mut Cx<'_>) {
    if params::apart_us(cx.params(), cx.me(), cx.nodes() - 1).is_some() {
        arrive(gateway, cx);
    }
    expect_next(cx);
}

/// A request arrives.
pub fn arrive(gateway: &mut Gateway, cx: &mut Cx<'_>) {
    gateway.counts.arrived += 1;
    gateway.last = gateway.last.wrapping_add(1);
    let number = gateway.last;
    match params::counting(cx.params()) {
        Counting::OneStep | Counting::Gcra => {
            cx.rule("let the store decide");
            gateway.open.push((number, 0));
            ask(number, Message::Hit { number, at_us: cx.clock_us() }, cx);
        }
        Counting::ReadAndWrite => {
            gateway.open.push((number, 0));
            read(number, cx);
        }
        Counting::Reports | Counting::Shares => {
            let passes = count_here(gateway, cx);
            end(gateway, passes);
        }
    }
}

/// Sends a question to the store, and waits for the answer.
fn ask(number: u32, question: Message, cx: &mut Cx<'_>) {
    cx.send(STORE, question);
    cx.set_timer(Timer::Patience(number), cx.us(PATIENCE));
}

fn read(number: u32, cx: &mut Cx<'_>) {
    cx.rule("read the count");
    ask(number, Message::Get { number }, cx);
}

fn end(gateway: &mut Gateway, passes: bool) {
    let counts = &mut gateway.counts;
    *(if passes { &mut counts.passed } else { &mut counts.refused }) += 1;
}

/// The store has answered: nobody waits for this request any longer. Says whether somebody did.
fn close(gateway: &mut Gateway, number: u32, cx: &mut Cx<'_>) -> bool {
    let place = gateway.open.iter().position(|(open, _)| *open == number);
    cx.cancel_timer(Timer::Patience(number));
    place.map(|place| gateway.open.remove(place)).is_some()
}

pub fn handle(gateway: &mut Gateway, message: Message, cx: &mut Cx<'_>) {
    match message {
        Message::Verdict { number, passes, begins } if close(gateway, number, cx) => {
            expire_separately(begins, cx);
            end(gateway, passes);
        }
        Message::Value { number, count, version } => {
            decide(gateway, (number, count, version), cx);
        }
        Message::Stored { number, done, begins } if gateway.waits_for(number) => {
            expire_separately(begins, cx);
            stored(gateway, number, done, cx);
        }
        Message::Total { window, total } if window == gateway.window => {
            gateway.known = gateway.known.max(total);
        }
        _ => {}
    }
}

/// Without the rule that counting sets the expiry too, the gateway does it with a second command.
fn expire_separately(begins: bool, cx: &mut Cx<'_>) {
    if begins && !cx.on(EXPIRE_TOGETHER) {
        cx.rule("expire with a second command");
        cx.send(STORE, Message::Expire);
    }
}

/// The gateway compares the count that it read with the limit. By now, others may have read the same.
fn decide(gateway: &mut Gateway, (number, count, version): (u32, u32, u32), cx: &mut Cx<'_>) {
    if !gateway.waits_for(number) {
        return;
    }
    cx.rule("decide, and write back");
    if count < params::limit(cx.params()).requests {
        ask(number, Message::Set { number, count: count + 1, version }, cx);
    } else if close(gateway, number, cx) {
        end(gateway, false);
    }
}

/// The store has taken the new count, or the gateway starts over.
fn stored(gateway: &mut Gateway, number: u32, done: bool, cx: &mut Cx<'_>) {
    let Some((_, tries)) = gateway.open.iter_mut().find(|(open, _)| *open == number) else {
        return;
    };
    *tries += 1;
    if !done && *tries < TRIES_MAX {
        cx.say(|| "Somebody else was faster. It reads the count again.".to_owned());
        return read(number, cx);
    }
    close(gateway, number, cx);
    end(gateway, done);
}

/// No answer from the store. Fail open, or fail closed?
pub fn decide_alone(gateway: &mut Gateway, number: u32, cx: &mut Cx<'_>) {
    cx.rule("decide without the store");
    if close(gateway, number, cx) {
        let passes = params::fails_open(cx.params());
        cx.say(|| {
            let does = if passes { "lets the request through" } else { "refuses the request" };
            format!("No response from the store, so it {does}.")
        });
        gateway.counts.alone += 1;
        end(gateway, passes);
    }
}

/// Counts by itself, in windows by its own clock.
fn count_here(gateway: &mut Gateway, cx: &mut Cx<'_>) -> bool {
    cx.rule("count at the gateway");
    let limit = params::limit(cx.params());
    let window = params::window_at(cx.params(), cx.clock_us());
    if window != gateway.window {
        (gateway.window, gateway.known, gateway.fresh) = (window, 0, 0);
    }
    let most = match params::counting(cx.params()) {
        Counting::Shares => equal_share(limit.requests, u32::from(cx.nodes() - 1)),
        _ => limit.requests,
    };
    let passes = gateway.known + gateway.fresh < most;
    gateway.fresh += u32::from(passes);
    passes
}

/// Tells the store what went through here since the last report.
pub fn report(gateway: &mut Gateway, cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Report, cx.us(REPORT));
    if params::counting(cx.params()) == Counting::Reports {
        cx.rule("report");
        let (window, added) = (gateway.window, gateway.fresh);
        gateway.known += std::mem::take(&mut gateway.fresh);
        cx.send(STORE, Message::Report { window, added });
    }
}
