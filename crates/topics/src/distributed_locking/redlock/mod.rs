//! Redlock, as Redis documents it ("Distributed Locks with Redis", S. Sanfilippo): the same key is
//! set on several independent masters. A client that has it on a majority has the lock, for what is
//! left of its time to live.
//!
//! The last two nodes are clients, the one before them is the storage, all others are masters. The
//! specification's random value is the client's number with its count of attempts here: all that
//! matters is that it is unique.
//!
//! ```text
//!   1. look at the clock
//!   2. SET key value NX PX ttl ──▶ all masters
//!   3. look at the clock again: the lock is held if a majority said yes and time is left
//!   4. it is valid for ttl − elapsed − drift
//!   5. if not held: unlock ──▶ all masters, even those that said no
//! ```

mod message;
mod params;
mod rules {
    pub mod client;
    pub mod master;
}
mod show;
mod spec;

use super::job::{self, JobTimer};
use super::protocol::{self, Lock};
use engine::sim::{NodeId, ParamSpec, TimerInfo, Timers};
use message::Message;
use params::PERSISTED;
use rules::client::Asking;
use rules::master::{Key, Master};
use spec::deadlines;

type Cx<'a> = protocol::Cx<'a, Redlock>;
type Client<'a> = job::Client<'a, Redlock>;

/// The lock.
pub struct Redlock;

/// How many clients a cluster has.
const CLIENTS: u16 = 2;

/// How many masters a cluster of this many nodes has.
fn masters(nodes: u16) -> u16 {
    nodes.saturating_sub(CLIENTS + 1)
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Client: a step of its job.
    Job(JobTimer),
    /// Client: masters that have not answered count as down.
    Answers,
    /// Master: its key runs out.
    Expiry,
    /// Master: it may answer again after a crash.
    Return,
}

impl From<JobTimer> for Timer {
    fn from(timer: JobTimer) -> Self {
        Timer::Job(timer)
    }
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Answers, TimerInfo { name: "master timeout", action: "count the replies now" }),
        (
            Timer::Expiry,
            TimerInfo { name: "time to live of the key", action: "let the key run out" },
        ),
        (Timer::Return, TimerInfo { name: "delay after the restart", action: "answer again" }),
    ];

    fn code(self) -> u32 {
        match self {
            Timer::Job(timer) => timer.code(),
            Timer::Answers => 4,
            Timer::Expiry => 5,
            Timer::Return => 6,
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        JobTimer::of_code(code).map(|(timer, info)| (Timer::Job(timer), info))
    }
}

impl Lock for Redlock {
    /// A master's key, if it writes it to disk.
    type Disk = Option<Key>;
    type Memory = Master;
    type Asking = Asking;
    type Message = Message;
    type Timer = Timer;
    type Ghost = deadlines::Deadlines;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;
    const TOKENS: bool = false;
    const MONOTONIC: bool = false;

    fn keepers(nodes: u16) -> u16 {
        masters(nodes)
    }

    fn start(_: &mut Option<Key>, cx: &mut Cx<'_>) -> Master {
        if job::may_have_run(cx) { Master::restart(None, false, cx) } else { Master::default() }
    }
    fn restart(disk: &mut Option<Key>, cx: &mut Cx<'_>) -> Master {
        Master::restart(*disk, cx.on(PERSISTED), cx)
    }
    fn on_message(
        disk: &mut Option<Key>,
        master: &mut Master,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_>,
    ) {
        master.on_message(from, message, cx);
        *disk = master.key.filter(|_| cx.on(PERSISTED));
    }
    fn on_timer(disk: &mut Option<Key>, master: &mut Master, timer: Timer, cx: &mut Cx<'_>) {
        master.on_timer(timer, cx);
        *disk = master.key.filter(|_| cx.on(PERSISTED));
    }

    fn acquire(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        client.set_everywhere(cx);
    }
    fn release(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        client.unlock_everywhere(cx);
    }
    fn on_answer(client: &mut Client<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        if let Message::SetReply { request, is_set } = message
            && request == client.request
        {
            client.on_set_reply(from, *is_set, cx);
        }
    }
    fn on_client_timer(client: &mut Client<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Job(timer) => client.on_timer(timer, cx),
            Timer::Answers => client.count(cx),
            Timer::Expiry | Timer::Return => {}
        }
    }
}
