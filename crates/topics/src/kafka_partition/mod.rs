//! One partition of a Kafka topic, as Apache Kafka 3.8.0 replicates it in KRaft mode: `Partition`,
//! `AbstractFetcherThread`, and `PartitionChangeBuilder` in its source, with KIP-101 and KIP-966.
//!
//! Node 0 is the producer, and the brokers follow it. The last two nodes are the consumer and the
//! controller, which stands for the controllers' whole quorum.
//! Left out: the producer's retries, controlled shutdown, preferred leaders, and retention.

mod export;
mod log;
mod message;
mod metadata;
mod params;
mod rules {
    pub mod broker;
    pub mod clients;
    pub mod controller;
    pub mod follower;
    pub mod leader;
}
mod show;
mod spec;

use crate::{Entry, Topic, Workload};
use engine::sim::{
    Conditions, Context, Env, Erased, ExhibitKind, Latency, Never, Node, NodeId, ParamSpec,
    Protocol, Timers,
};
use log::{Log, Offset, Serial};
use message::Message;
use rules::broker::{Broker, BrokerDisk, BrokerMemory};
use rules::clients::{self, Route};
use rules::controller::Controller;
use std::ops::Range;

type Cx<'a> = Context<'a, Partition>;

const PRODUCER: NodeId = NodeId(0);
const BROKERS_MAX: u16 = 5;
/// The producer, the consumer, and the controller.
const SUPPORTING: u16 = 3;

static PARTITION: Erased<Partition> = Erased::new();

/// The algorithm of lesson 4's deep dive on Kafka.
pub const TOPIC: Topic = Topic {
    number: 107,
    revision: 1,
    algorithms: &[Entry {
        id: "kafka-partition",
        name: "Kafka partition",
        source: "Apache Kafka 3.8.0 in KRaft mode, with KIP-101 and KIP-966",
        summary: "Followers fetch from a leader. A record is committed once every in-sync replica has it, and a controller picks the next leader among those.",
        algorithm: &PARTITION,
        workload: Some(Workload::Clients(&export::CLIENTS)),
        nodes: (2 + SUPPORTING, 3 + SUPPORTING, BROKERS_MAX + SUPPORTING),
        network: Conditions::faultless(Latency::Uniform(40_000, 60_000)),
    }],
    exhibits: &[ExhibitKind::Ledger],
    drawings: &[],
};

fn broker_numbers(nodes: u16) -> Range<u16> {
    1..nodes - 2
}

fn brokers(nodes: u16) -> impl Iterator<Item = NodeId> + Clone {
    broker_numbers(nodes).map(NodeId)
}

fn consumer(nodes: u16) -> NodeId {
    NodeId(nodes - 2)
}

fn controller(nodes: u16) -> NodeId {
    NodeId(nodes - 1)
}

/// The protocol.
pub(crate) struct Partition;

#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Disk {
    /// The number of its next record.
    Producer(Serial),
    Broker(BrokerDisk),
    /// The offset that it reads next.
    Consumer(Offset),
    Controller(Controller),
}

#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Memory {
    Client(Route),
    Broker(BrokerMemory),
    Controller,
}

impl Disk {
    fn log(&self) -> Option<&Log> {
        if let Disk::Broker(disk) = self { Some(&disk.log) } else { None }
    }
    fn controller(&self) -> Option<&Controller> {
        if let Disk::Controller(controller) = self { Some(controller) } else { None }
    }
}

impl Memory {
    fn broker(&self) -> Option<&BrokerMemory> {
        if let Memory::Broker(memory) = self { Some(memory) } else { None }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub(crate) enum Timer {
    #[timer("next record", "send it now")]
    Send,
    #[timer("next poll", "poll now")]
    Poll,
    #[timer("heartbeat", "send it now")]
    Heartbeat,
    #[timer("fetch timeout", "fetch again now")]
    Refetch,
    #[timer("flush", "write the page cache to disk now")]
    Flush,
    #[timer("metadata refresh", "ask who leads now")]
    FindLeader,
    #[timer("fetch wait", "answer the fetch now", first_code = 16)]
    FetchWait(NodeId),
    #[timer("replica lag", "count the follower as lagging now", first_code = 32)]
    Lag(NodeId),
    #[timer("broker session", "fence the broker now", first_code = 48)]
    Session(NodeId),
}

impl Protocol for Partition {
    type Stable = Disk;
    type Volatile = Memory;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = spec::ghost::Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(env: &Env<'_>) -> Disk {
        match env.me {
            PRODUCER => Disk::Producer(0),
            me if me == consumer(env.nodes) => Disk::Consumer(0),
            me if me == controller(env.nodes) => {
                Disk::Controller(Controller::new(env.nodes, env.params))
            }
            _ => Disk::Broker(BrokerDisk::registered()),
        }
    }
    fn wiped_disk(env: &Env<'_>) -> Disk {
        match Self::blank_disk(env) {
            Disk::Broker(_) => Disk::Broker(BrokerDisk::default()),
            other => other,
        }
    }
    fn on_start(disk: &mut Disk, cx: &mut Cx<'_>) -> Memory {
        match disk {
            Disk::Producer(_) => Memory::Client(clients::start(Timer::Send, cx)),
            Disk::Consumer(_) => Memory::Client(clients::start(Timer::Poll, cx)),
            Disk::Broker(disk) => Memory::Broker(disk.start(cx)),
            Disk::Controller(controller) => {
                controller.start(cx);
                Memory::Controller
            }
        }
    }
    fn on_restart(disk: &mut Disk, cx: &mut Cx<'_>) -> Memory {
        if let Disk::Broker(disk) = disk {
            disk.recover(cx);
        }
        Self::on_start(disk, cx)
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Broker(disk), Memory::Broker(memory)) => {
                Broker { disk, memory }.on_message(from, message, cx);
            }
            (Disk::Controller(controller), _) => controller.on_message(from, message, cx),
            (Disk::Consumer(position), Memory::Client(route)) => {
                route.hear(message, cx);
                clients::read(position, message, cx);
            }
            (_, Memory::Client(route)) => route.hear(message, cx),
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile, timer) {
            (Disk::Broker(disk), Memory::Broker(memory), _) => {
                Broker { disk, memory }.on_timer(timer, cx);
            }
            (Disk::Controller(controller), _, Timer::Session(broker)) => {
                controller.fence(broker, cx);
            }
            (_, Memory::Client(_), Timer::FindLeader) => clients::keep_asking(cx),
            (Disk::Producer(next), Memory::Client(route), _) => clients::produce(next, route, cx),
            (Disk::Consumer(position), Memory::Client(route), _) => {
                clients::poll(*position, route, cx);
            }
            _ => {}
        }
    }
}
