//! One gateway, and the clients whose requests it limits.
//!
//! ```text
//!   client ── Request ──▶ gateway      it counts the request, or refuses it
//!   client ◀── OK ─────── gateway      immediately, or when the request leaves the queue
//!   client ◀── 429 ────── gateway      with the time after which the request would fit (Retry-After)
//! ```
//!
//! What lies behind the gateway is left out: a request that passes is answered immediately.

mod params;
mod rules;
mod show;
mod spec;

use super::limits::{Limit, Limiter, State};
use crate::common::text::seconds;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, Outcome, ParamSpec, Protocol, TimerInfo,
    Timers,
};
use params::{RATE_PER_MIN, SendRequests};
use spec::record::Record;

type Cx<'a> = Context<'a, OneGateway>;

/// The protocol.
pub struct OneGateway;

/// The gateway; all other nodes are clients.
const GATEWAY: NodeId = NodeId(0);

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
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == GATEWAY {
            return Volatile::Gateway(Gateway { now_us: cx.clock_us(), ..Gateway::default() });
        }
        rules::expect_next(cx);
        Volatile::Client(Client::default())
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, *message) {
            (Volatile::Gateway(gateway), Message::Request { number }) => {
                rules::handle_request(gateway, from, number, cx);
            }
            (Volatile::Client(client), Message::Passed { .. }) => {
                client.open = client.open.saturating_sub(1);
            }
            (Volatile::Client(client), Message::Refused { number, retry_us }) => {
                rules::handle_refusal(client, number, retry_us, cx);
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Client(client), Timer::Next) => {
                if cx.params().count(RATE_PER_MIN) > 0 {
                    rules::send(client, 1, cx);
                }
                rules::expect_next(cx);
            }
            (Volatile::Client(_), Timer::Again(number)) => {
                cx.send(GATEWAY, Message::Request { number });
            }
            (Volatile::Gateway(gateway), Timer::Leave(turn)) => rules::leave(gateway, turn, cx),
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
                rules::send(client, *requests, cx);
                Outcome::Done(i64::from(*requests))
            }
            Volatile::Gateway(_) => Outcome::Refused("requests come from the clients"),
        };
        cx.reply(id, outcome);
    }
}
