//! A key-value store on Raft: Ongaro, "Consensus: Bridging Theory and Practice", 2014, §6.2 to §6.4.
//!
//! The last two nodes are clients. The others are servers, and run lesson 8's Raft rule for rule.
//! Customers take the place of the two clients.
//! Left out: sessions that expire, snapshots, and reads at followers.
//!
//! - `request`, `message`, `params`: what there is.
//! - `client`, `server`, `direct`, `reads`, `machine`: what happens.
//! - `spec`, `show`: what an observer sees.

mod message;
mod params;
mod request;
mod rules {
    pub mod client;
    pub mod direct;
    mod machine;
    mod reads;
    pub mod server;
}
mod show;
mod spec;

use crate::leader_election::raft::Raft;
use crate::{Entry, Topic, Workload};
use engine::sim::{
    CommandId, Conditions, Context, Env, Erased, ExhibitKind, Latency, Node, NodeId, Outcome,
    ParamSpec, Protocol, TimerInfo, Timers,
};
use message::Message;
use request::{Command, Serial};
use rules::client::Client;
use rules::direct::Direct;
use rules::server::{self, Server, ServerDisk, ServerMemory};
use spec::history;

type RaftStable = <Raft as Protocol>::Stable;
type RaftVolatile = <Raft as Protocol>::Volatile;
type RaftMessage = <Raft as Protocol>::Message;
type RaftTimer = <Raft as Protocol>::Timer;

type Cx<'a> = Context<'a, Store>;

/// A log entry has one bit for its client.
const CLIENTS: usize = 2;

/// How many of these nodes are servers. That is also the number of the first client.
const fn servers(nodes: u16) -> u16 {
    nodes - CLIENTS as u16
}

static STORE: Erased<Store> = Erased::new();

/// The algorithm of lesson 8's deep dive and of etcd's stale read, and the closing design's seat.
pub const TOPIC: Topic = Topic {
    number: 105,
    revision: 3,
    algorithms: &[
        Entry {
            id: "raft-store",
            name: "Key-value store on Raft",
            source: "Ongaro, Consensus: Bridging Theory and Practice, 2014, sections 6.2 to 6.4",
            summary: "The servers apply the same log. Clients retry under an id, and the leader has four ways to answer a read.",
            algorithm: &STORE,
            workload: Some(Workload::Clients(&history::EXPORT)),
            nodes: (5, 5, 7),
            network: Conditions::faultless(Latency::Uniform(20_000, 40_000)),
        },
        crate::raft_seat::ENTRY,
    ],
    exhibits: &[ExhibitKind::Intervals],
    drawings: &[],
};

/// The protocol.
pub(crate) struct Store;

#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Disk {
    Server(ServerDisk),
    /// The number of its latest request.
    Client(Serial),
}

#[derive(Clone, PartialEq, Hash, Debug)]
// Most nodes are servers, and a box would cost a search one allocation for each state.
#[allow(clippy::large_enum_variant)]
pub(crate) enum Memory {
    Server(ServerMemory),
    Client(Client),
}

impl Disk {
    fn server(&self) -> Option<&ServerDisk> {
        if let Disk::Server(disk) = self { Some(disk) } else { None }
    }
}

impl Memory {
    fn server(&self) -> Option<&ServerMemory> {
        if let Memory::Server(memory) = self { Some(memory) } else { None }
    }
    fn client(&self) -> Option<&Client> {
        if let Memory::Client(client) = self { Some(client) } else { None }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Timer {
    Raft(RaftTimer),
    /// Client: no answer came.
    Retry,
    /// Follower: it may vote again.
    Promise,
}

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Retry, TimerInfo { name: "retry", action: "ask the next server now" }),
        (Timer::Promise, TimerInfo { name: "promise not to vote", action: "end the promise now" }),
    ];

    /// Codes below 16 are Raft's.
    fn code(self) -> u32 {
        match self {
            Timer::Raft(timer) => timer.code(),
            Timer::Retry => 16,
            Timer::Promise => 17,
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        RaftTimer::of_code(code).map(|(timer, info)| (Timer::Raft(timer), info))
    }
}

impl Protocol for Store {
    type Stable = Disk;
    type Volatile = Memory;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = history::Calls;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 5;

    fn blank_disk(env: &Env<'_>) -> Disk {
        if env.me.0 < servers(env.nodes) {
            Disk::Server(ServerDisk::default())
        } else {
            Disk::Client(0)
        }
    }
    fn on_start(disk: &mut Disk, cx: &mut Cx<'_>) -> Memory {
        match disk {
            Disk::Server(disk) => Memory::Server(server::start(disk, cx)),
            Disk::Client(_) => Memory::Client(Client::default()),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Server(disk), Memory::Server(memory)) => {
                Server { disk, memory }.on_message(from, message, cx);
            }
            (_, Memory::Client(client)) => client.on_message(from, message, cx),
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Server(disk), Memory::Server(memory)) => {
                Server { disk, memory }.on_timer(timer, cx);
            }
            (_, Memory::Client(client)) => client.retry(cx),
            _ => {}
        }
    }
    fn on_command(node: &mut Node<'_, Self>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        let has_customers = cx.params().customers().is_some();
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Client(serial), Memory::Client(client)) if !has_customers => {
                client.begin(serial, id, *command, cx);
            }
            (Disk::Server(disk), Memory::Server(memory)) if has_customers => {
                let direct = Direct { key: command.key, writes: command.writes.map(u32::from) };
                Server { disk, memory }.on_direct(id, direct, cx);
            }
            (Disk::Client(_), _) => {
                cx.reply(id, Outcome::Refused("customers have taken its place"))
            }
            _ => cx.reply(id, Outcome::Refused("only clients make requests")),
        }
    }
    fn on_customer(node: &mut Node<'_, Self>, id: CommandId, writes: Option<u32>, cx: &mut Cx<'_>) {
        if let (Disk::Server(disk), Memory::Server(memory)) =
            (&mut *node.stable, &mut *node.volatile)
        {
            Server { disk, memory }.on_direct(id, Direct { key: 0, writes }, cx);
        }
    }
}
