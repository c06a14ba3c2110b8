//! A chain of services: each works on a request with one of its threads, and keeps that thread while it
//! waits for the next service.
//!
//! ```text
//!   users (0) ── Call ──▶ 1 ── Call ──▶ 2 ── … ──▶ n      only some requests need the last service
//!             ◀─ Done ───   ◀─ Done ───                  or Failed, or Rejected, or nothing
//! ```
//!
//! Users and services are callers alike: with a timeout, retries, a retry budget, and a breaker.

mod message;
mod meter;
mod params;
mod rules {
    pub mod caller;
    pub mod server;
}
mod show;
mod spec;

use super::breaker::{Breaker, Settings};
use super::due::Due;
use crate::queueing_theory::law::{exponential, unit};
use engine::sim::{CommandId, Context, Env, Node, NodeId, Outcome, ParamSpec, Params, Protocol};
use message::{Command, Message, Timer};
use meter::Meter;
use rules::{caller, server};
use spec::audit;

type Cx<'a> = Context<'a, Chain>;
type This<'a> = Node<'a, Chain>;

/// The protocol.
pub struct Chain;

/// Where requests come from. All other nodes are services, and each calls the next one.
pub const USERS: NodeId = NodeId(0);

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Stable {
    /// A service's speed, in percent of the usual. At 0 it answers every call with an error. The
    /// users have none.
    pub percent: Option<u32>,
    /// Calls that the node has made. It stands for a connection, which no crash brings back.
    pub made: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Volatile {
    /// Requests that wait for a thread, the latest last. A `Vec`, for the same reason as in [`Due`].
    pub queue: Vec<Request>,
    /// Requests that a thread works on, by when it is done.
    pub working: Due<Request>,
    /// Calls to the next service, by when they time out. Each keeps a thread.
    pub calls: Due<Call>,
    /// Requests whose next try has to wait, by when it comes. Each keeps a thread.
    pub retries: Due<Job>,
    pub breaker: Breaker,
    /// The retry budget, in thousandths of a retry.
    pub budget: u32,
    /// Requests that a thread worked on after their caller had given up.
    pub wasted: u32,
    pub meter: Meter,
}

/// A request, as the service that works on it knows it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Request {
    /// The number of the call that brought it; at the users its place among all requests.
    pub number: u32,
    /// When its caller gives up, by this node's clock.
    pub until_us: i64,
}

/// A request that needs the next service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Job {
    pub request: Request,
    /// When the first try began, by this node's clock.
    pub began_us: i64,
    /// Tries so far.
    pub tries: u32,
    /// The last pause between two tries, in microseconds.
    pub pause_us: u64,
}

/// A call to the next service that has had no answer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    pub number: u32,
    /// The breaker's epoch in which it was let through.
    pub epoch: u32,
    /// When it was sent, by this node's clock.
    pub sent_us: i64,
    pub job: Job,
}

impl Volatile {
    /// Threads in use.
    pub fn busy(&self) -> u32 {
        self.working.count() + self.waiting()
    }
    /// Threads that do nothing but wait for the next service. At the users: requests under way.
    pub fn waiting(&self) -> u32 {
        self.calls.count() + self.retries.count()
    }
}

/// An exponential duration with this mean, in microseconds.
fn draw_us(mean_us: u64, cx: &mut Cx<'_>) -> u64 {
    (exponential(&mut unit(cx)) * mean_us as f64 + 0.5) as u64
}

/// A duration on a node's clock.
fn signed(us: u64) -> i64 {
    i64::try_from(us).unwrap_or(i64::MAX)
}

impl Protocol for Chain {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = audit::Audit;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 9;

    /// An answer that comes after the timeout is never looked at.
    fn late_is_gone(_: &Params) -> bool {
        true
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        Stable { percent: (env.me != USERS).then_some(100), made: 0 }
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() == USERS {
            caller::expect_next_request(cx);
        }
        Volatile {
            queue: Vec::new(),
            working: Due::default(),
            calls: Due::default(),
            retries: Due::default(),
            breaker: Breaker::default(),
            budget: caller::BUDGET_MAX,
            wasted: 0,
            meter: Meter::begin(cx.monotonic_us()),
        }
    }
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Call { number, patience_us } => {
                server::handle_call(node, number, patience_us, cx);
            }
            Message::Done(number) => caller::handle_answer(node, number, true, cx),
            Message::Failed(number) | Message::Rejected(number) => {
                caller::handle_answer(node, number, false, cx);
            }
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        if cx.me() == USERS {
            caller::expect_next_request(cx);
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Request => {
                caller::ask(node, cx);
                caller::expect_next_request(cx);
            }
            Timer::Work => server::finish_work(node, cx),
            Timer::Timeout => caller::time_out(node, cx),
            Timer::Retry => caller::try_again(node, cx),
            Timer::Breaker => node.volatile.breaker.half_open(&Settings::HYSTRIX, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let outcome = match *command {
            Command::Speed(_) if cx.me() == USERS => Outcome::Refused("only services have a speed"),
            Command::Speed(percent) => {
                node.stable.percent = Some(percent);
                Outcome::Done(i64::from(percent))
            }
            Command::Ask(requests) if cx.me() == USERS => {
                (0..requests).for_each(|_| caller::ask(node, cx));
                Outcome::Done(i64::from(requests))
            }
            Command::Ask(_) => Outcome::Refused("requests come from the users"),
        };
        cx.reply(id, outcome);
    }
}
