//! A lock service that lends its lock for a while: a lease (Gray and Cheriton, "Leases", 1989).
//! Each grant has a number that rises, the fencing token (Kleppmann, "How to do distributed
//! locking", 2016). Chubby calls it a sequencer, and adds the lock-delay (Burrows, "The Chubby lock
//! service", 2006, §2.4).
//!
//! Node 0 is the service, node 1 the storage, the others are clients. The service is one node here;
//! the lesson's third lock replicates it.
//!
//! ```text
//!   client ── Acquire ──▶ service      the client counts its time from when it asked,
//!   client ◀── Granted ── service      the service from when it granted: the client's ends first,
//!   client ── Renew ────▶ service      as long as both clocks run about equally fast
//!   client ── Release ──▶ service
//! ```

pub mod message;
mod params;
mod rules;
mod show;
mod spec;

use super::job::{self, JobTimer, Phase, TTL};
use super::protocol::{self, Lock};
use super::storage::Request;
use engine::sim::{NodeId, ParamSpec, TimerInfo, Timers};
use message::Message;
use rules::{Lending, Service};

type Cx<'a> = protocol::Cx<'a, Lease>;
type Client<'a> = job::Client<'a, Lease>;

/// The lock.
pub struct Lease;

/// The lock service.
const SERVICE: NodeId = NodeId(0);

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Client: a step of its job.
    Job(JobTimer),
    /// Client: time to renew.
    Renew,
    /// Service: the lease runs out.
    Expiry,
    /// Service: the lock-delay is over.
    Delay,
}

impl From<JobTimer> for Timer {
    fn from(timer: JobTimer) -> Self {
        Timer::Job(timer)
    }
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Renew, TimerInfo { name: "next renewal", action: "renew now" }),
        (Timer::Expiry, TimerInfo { name: "time to live", action: "let the lease run out" }),
        (Timer::Delay, TimerInfo { name: "lock-delay", action: "end the lock-delay" }),
    ];

    fn code(self) -> u32 {
        match self {
            Timer::Job(timer) => timer.code(),
            Timer::Renew => 4,
            Timer::Expiry => 5,
            Timer::Delay => 6,
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        JobTimer::of_code(code).map(|(timer, info)| (Timer::Job(timer), info))
    }
}

impl Lock for Lease {
    type Disk = Service;
    type Memory = ();
    type Asking = ();
    type Message = Message;
    type Timer = Timer;
    type Ghost = Lending;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 7;
    const TOKENS: bool = true;
    const MONOTONIC: bool = true;

    fn keepers(_: u16) -> u16 {
        1
    }

    fn start(service: &mut Service, cx: &mut Cx<'_>) {
        service.start(cx);
    }
    fn on_message(
        service: &mut Service,
        (): &mut (),
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_>,
    ) {
        service.on_message(from, message, cx);
    }
    fn on_timer(service: &mut Service, (): &mut (), timer: Timer, cx: &mut Cx<'_>) {
        service.on_timer(timer, cx);
    }

    fn acquire(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        cx.say(|| "It asks for the lock.".to_owned());
        cx.send(SERVICE, Message::Acquire { request: *client.request, sent_us: cx.monotonic_us() });
        job::retry_later(cx);
    }
    /// For the same turn: the service may have granted it.
    fn acquire_again(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        Self::acquire(client, cx);
    }
    fn release(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        cx.cancel_timer(Timer::Renew);
        cx.send(SERVICE, Message::Release { request: *client.request });
    }
    fn on_answer(client: &mut Client<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let is_current = |request: Request| request == *client.request;
        match *message {
            Message::Granted { request, token, sent_us }
                if is_current(request) && client.job.phase == Phase::Locking =>
            {
                cx.rule("count from the request");
                cx.say(|| {
                    format!("It has the lock, with token {token}, and asks for the counter.")
                });
                job::renew_later(Timer::Renew, cx);
                client.locked(token, until_us(sent_us, cx), cx);
            }
            // An answer that comes twice, or after the turn is over: nobody else would release that
            // lock.
            Message::Granted { request, .. } if !(is_current(request) && client.job.has_lock()) => {
                cx.say(|| "It no longer needs this lock, and releases it.".to_owned());
                cx.send(SERVICE, Message::Release { request });
            }
            Message::Renewed { request, sent_us }
                if is_current(request) && client.job.has_lock() =>
            {
                client.valid_until(until_us(sent_us, cx).max(client.job.until_us), cx);
            }
            Message::Gone { request } if is_current(request) => client.lost(cx),
            _ => {}
        }
    }
    fn keeper_timers(service: &Service, cx: &mut Cx<'_>) {
        service.watch_holder(cx);
    }
    fn holder_timers(cx: &mut Cx<'_>) {
        job::renew_later(Timer::Renew, cx);
    }
    fn on_client_timer(client: &mut Client<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Job(timer) => client.on_timer(timer, cx),
            Timer::Renew if client.job.has_lock() => {
                cx.rule("ask for more time");
                let request = *client.request;
                let sent_us = cx.monotonic_us();
                cx.send(SERVICE, Message::Renew { request, sent_us });
                job::renew_later(timer, cx);
            }
            _ => {}
        }
    }
}

/// A client counts its time from when it asked. The service began to count later, so the client's
/// time ends first (in Leases too the client shortens its term by what the answer took).
fn until_us(sent_us: i64, cx: &Cx<'_>) -> i64 {
    sent_us.saturating_add_unsigned(cx.us(TTL))
}
