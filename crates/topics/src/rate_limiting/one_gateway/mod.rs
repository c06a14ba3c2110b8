//! One gateway, and the clients whose requests it limits.
//!
//! ```text
//!   client ── Request ──▶ gateway      it counts the request, or refuses it
//!   client ◀── OK ─────── gateway      immediately, or when the request leaves the queue
//!   client ◀── 429 ────── gateway      with the time after which the request would fit (Retry-After)
//! ```
//!
//! What lies behind the gateway is left out: a request that passes is answered immediately.

mod exhibits;
mod free_play;
mod params;
mod record;
mod scene;
mod show;
mod slices;

use super::limits::{Answer, Limit, Limiter, State};
use crate::common::text::seconds;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, ParamSpec, Protocol, TimerInfo,
    Timers,
};
use params::{RATE_PER_MIN, Retry, SendRequests};
use record::Record;

type Cx<'a> = Context<'a, OneGateway>;

/// The protocol.
pub struct OneGateway;

/// The gateway; all other nodes are clients.
const GATEWAY: NodeId = NodeId(0);
/// How often a client looks whether it is to send requests by itself.
const LOOK_US: u64 = 1_000_000;

/// What a crash takes, which is all there is: a gateway that forgets forgives.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Gateway(Gateway),
    Client(Client),
}

/// The gateway's memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Gateway {
    /// The time by which it counts, in microseconds.
    pub now_us: i64,
    /// The limiter and the limit for which `counts` are.
    pub rule: Option<(Limiter, Limit)>,
    /// What it remembers of each client.
    pub counts: Vec<(NodeId, State)>,
    /// Requests in the queue.
    pub waiting: Vec<Waiting>,
    /// How many requests have joined the queue.
    turns: u32,
}

/// A request in the queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Waiting {
    client: NodeId,
    number: u32,
    /// Its timer.
    turn: u32,
    /// When it leaves, by the gateway's time.
    leaves_us: i64,
}

/// A client's memory.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// The number of its last request.
    pub last: u32,
    /// Requests that it has not given up and that have not passed.
    pub open: u32,
}

/// What nodes send each other. A request keeps its number when it is sent again.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A client asks for something.
    #[request("R", Candidate)]
    #[says("request {number}")]
    Request { number: u32 },
    /// The request is within the limit and went through.
    ///
    /// `at_us` is when it passed, by the gateway's time.
    #[reply("OK", Good, name = "OK")]
    #[says("OK: request {number} went through")]
    Passed { number: u32, at_us: i64 },
    /// Too Many Requests: the request is over the limit. Retry-After says when it would fit.
    #[reply("429", Bad, name = "429")]
    #[says("429 for request {number}: retry after {}", seconds(*retry_us))]
    #[label("429 Too many")]
    Refused { number: u32, retry_us: i64 },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Client: its next request.
    Next,
    /// Client: to send the request of that number again.
    Again(u32),
    /// Gateway: to let a request out of the queue.
    Leave(u32),
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] =
        &[(Timer::Next, TimerInfo { name: "next request", action: "send the next request now" })];

    fn code(self) -> u32 {
        match self {
            Timer::Next => 0,
            Timer::Again(number) => number.wrapping_mul(2).wrapping_add(1),
            Timer::Leave(turn) => turn.wrapping_mul(2).wrapping_add(2),
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        let argument = code.checked_sub(1)? / 2;
        Some(if code % 2 == 1 {
            (Timer::Again(argument), TimerInfo { name: "retry", action: "try again now" })
        } else {
            (
                Timer::Leave(argument),
                TimerInfo { name: "turn", action: "let the request leave now" },
            )
        })
    }
}

impl Protocol for OneGateway {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = SendRequests;
    type Ghost = Record;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == GATEWAY {
            return Volatile::Gateway(Gateway { now_us: cx.clock_us(), ..Gateway::default() });
        }
        expect_next(cx);
        Volatile::Client(Client::default())
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Gateway(gateway), Message::Request { number }) => {
                handle_request(gateway, from, number, cx);
            }
            (Volatile::Client(client), Message::Passed { .. }) => {
                client.open = client.open.saturating_sub(1);
            }
            (Volatile::Client(client), Message::Refused { number, retry_us }) => {
                handle_refusal(client, number, retry_us, cx);
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Client(client), Timer::Next) => {
                if cx.params().count(RATE_PER_MIN) > 0 {
                    send(client, 1, cx);
                }
                expect_next(cx);
            }
            (Volatile::Client(_), Timer::Again(number)) => {
                cx.send(GATEWAY, Message::Request { number });
            }
            (Volatile::Gateway(gateway), Timer::Leave(turn)) => leave(gateway, turn, cx),
            _ => {}
        }
    }
    fn on_command(
        node: &mut Node<'_, Self>,
        id: CommandId,
        SendRequests(requests): &SendRequests,
        cx: &mut Cx<'_>,
    ) {
        let outcome = match &mut *node.volatile {
            Volatile::Client(client) => {
                send(client, *requests, cx);
                Outcome::Done(i64::from(*requests))
            }
            Volatile::Gateway(_) => Outcome::Refused("requests come from the clients"),
        };
        cx.reply(id, outcome);
    }
}

/// A client's requests come from half to one and a half times their average distance apart.
fn expect_next(cx: &mut Cx<'_>) {
    match 60_000_000_u64.checked_div(cx.params().count(RATE_PER_MIN).into()) {
        Some(apart_us) => cx.set_timer_between(Timer::Next, apart_us / 2, apart_us + apart_us / 2),
        None => cx.set_timer(Timer::Next, LOOK_US),
    }
}

fn send(client: &mut Client, requests: u32, cx: &mut Cx<'_>) {
    for _ in 0..requests {
        client.last += 1;
        client.open += 1;
        cx.send(GATEWAY, Message::Request { number: client.last });
    }
}

/// Decides on a request, and answers it or lets it wait.
fn handle_request(gateway: &mut Gateway, client: NodeId, number: u32, cx: &mut Cx<'_>) {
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
fn leave(gateway: &mut Gateway, turn: u32, cx: &mut Cx<'_>) {
    cx.rule("leave the queue");
    let Some(place) = gateway.waiting.iter().position(|waiting| waiting.turn == turn) else {
        return;
    };
    let Waiting { client, number, leaves_us, .. } = gateway.waiting.remove(place);
    cx.send(client, Message::Passed { number, at_us: leaves_us });
}

/// A client may give up, or send the request again.
fn handle_refusal(client: &mut Client, number: u32, retry_us: i64, cx: &mut Cx<'_>) {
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
