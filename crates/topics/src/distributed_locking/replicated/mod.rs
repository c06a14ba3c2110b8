//! A lock service that is replicated by consensus: three servers run Raft (Ongaro and Ousterhout,
//! 2014), and the lock table is what their committed log says, as Chubby's is what its Paxos log
//! says (Burrows, "The Chubby lock service", 2006) and etcd's what its Raft log says. The index of
//! the entry that gave the lock is its token.
//!
//! Nodes 0 to 2 are the servers, node 3 the storage, the others clients. Raft is that of lesson 8,
//! rule for rule, with its params at their defaults. Here are only the table, the holder's time, and
//! how a client finds the leader.

mod message;
mod rules {
    pub mod client;
    pub mod server;
}
mod show;
mod spec;
mod table;

use super::job::{self, JobTimer};
use super::protocol::{self, Lock};
use super::token_params;
use crate::leader_election::raft::Raft;
use engine::sim::tuning::SIZE;
use engine::sim::{NodeId, ParamSpec, Protocol, TimerInfo, Timers, Tuning};
use message::Message;
use rules::client::Asking;
use rules::server::{self, Server};

type RaftStable = <Raft as Protocol>::Stable;
type RaftVolatile = <Raft as Protocol>::Volatile;
type RaftMessage = <Raft as Protocol>::Message;
type RaftTimer = <Raft as Protocol>::Timer;

type Cx<'a> = protocol::Cx<'a, Replicated>;
type Client<'a> = job::Client<'a, Replicated>;

/// The lock.
pub struct Replicated;

/// How many servers keep the lock.
const SERVERS: u16 = 3;

/// Timer codes below this are Raft's.
const JOB_CODES: u32 = 16;

const TUNING: Tuning = Tuning::new(&[SIZE, "ttl_ms", "work_min_ms", "work_max_ms"])
    .counting("client", "clients", SERVERS + 1)
    .with_live(&["work_min_ms", "work_max_ms", "repeat", "renew"])
    .with_fit(job::fit);

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// Server: a timer of Raft's.
    Raft(RaftTimer),
    /// Client: a step of its job.
    Job(JobTimer),
    /// Client: time to renew.
    Renew,
    /// Leader: the holder's time is over.
    Expiry,
}

impl From<JobTimer> for Timer {
    fn from(timer: JobTimer) -> Self {
        Timer::Job(timer)
    }
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Renew, TimerInfo { name: "next renewal", action: "renew now" }),
        (Timer::Expiry, TimerInfo { name: "time to live", action: "let the lock expire" }),
    ];

    fn code(self) -> u32 {
        match self {
            Timer::Raft(timer) => timer.code(),
            Timer::Job(timer) => JOB_CODES + timer.code(),
            Timer::Renew => 20,
            Timer::Expiry => 21,
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        match code.checked_sub(JOB_CODES) {
            None => RaftTimer::of_code(code).map(|(timer, info)| (Timer::Raft(timer), info)),
            Some(code) => JobTimer::of_code(code).map(|(timer, info)| (Timer::Job(timer), info)),
        }
    }
}

impl Lock for Replicated {
    type Disk = RaftStable;
    type Memory = Server;
    type Asking = Asking;
    type Message = Message;
    type Timer = Timer;
    type Ghost = ();

    const PARAMS: &'static [ParamSpec] = token_params::PARAMS;
    const EVENTS_VERSION: u16 = 7;
    const TOKENS: bool = true;
    const MONOTONIC: bool = true;

    fn keepers(_: u16) -> u16 {
        SERVERS
    }

    fn start(disk: &mut RaftStable, cx: &mut Cx<'_>) -> Server {
        server::start(disk, cx)
    }
    fn on_message(
        stable: &mut RaftStable,
        memory: &mut Server,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_>,
    ) {
        server::on_message(stable, memory, from, message, cx);
    }
    fn on_timer(stable: &mut RaftStable, memory: &mut Server, timer: Timer, cx: &mut Cx<'_>) {
        server::on_timer(stable, memory, timer, cx);
    }

    fn acquire(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        client.begin_to_ask();
        client.ask(cx);
    }
    fn release(client: &mut Client<'_>, cx: &mut Cx<'_>) {
        cx.cancel_timer(Timer::Renew);
        client.tell(Message::Release { request: *client.request }, cx);
    }
    fn on_answer(client: &mut Client<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        client.on_answer(message, cx);
    }
    fn holder_timers(cx: &mut Cx<'_>) {
        job::renew_later(Timer::Renew, cx);
    }
    fn on_client_timer(client: &mut Client<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Job(timer) => client.on_timer(timer, cx),
            Timer::Renew if client.job.has_lock() => {
                client.begin_to_ask();
                client.renew(cx);
                job::renew_later(timer, cx);
            }
            _ => {}
        }
    }
}
