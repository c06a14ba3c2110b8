//! A Kafka consumer group under the classic protocol, as in Apache Kafka 3.8.0: `GroupCoordinator`
//! and `ConsumerCoordinator` in its source, with KIP-62, KIP-345, and KIP-429.
//!
//! Node 0 is the coordinator. It is also the broker that holds the topic, and records arrive there
//! by themselves. The other nodes are the consumers.
//! Left out: KIP-848's protocol, a clean shutdown, new partitions, and offsets that expire.

mod assignor;
mod message;
mod params;
mod rules {
    pub mod coordinator;
    pub mod membership;
    pub mod polling;
    pub mod topic;
}
mod show;
mod spec;
mod state;

use crate::{Entry, Topic};
use engine::sim::scene::DrawingKind;
use engine::sim::{
    Conditions, Context, Env, Erased, ExhibitKind, Latency, Never, Node, NodeId, ParamSpec,
    Protocol, Timers,
};
use message::Message;
use rules::topic;
use state::{Consumer, Coordinator, MemberId};

type Cx<'a> = Context<'a, Group>;

const COORDINATOR: NodeId = NodeId(0);
const CONSUMERS_MAX: u16 = 5;
const PARTITIONS_MAX: usize = 6;

static GROUP: Erased<Group> = Erased::new();

/// The algorithm of lesson 12's deep dive on consumer groups.
pub const TOPIC: Topic = Topic {
    number: 108,
    revision: 1,
    algorithms: &[Entry {
        id: "kafka-group",
        name: "Kafka consumer group",
        source: "Apache Kafka 3.8.0, classic group protocol, with KIP-62, KIP-345, and KIP-429",
        summary: "Consumers share a topic's partitions, and commit how far they have come. When one joins or goes, a coordinator has them share the partitions out again.",
        algorithm: &GROUP,
        workload: None,
        nodes: (2, 3, CONSUMERS_MAX + 1),
        network: Conditions::faultless(Latency::Uniform(40_000, 60_000)),
    }],
    exhibits: &[ExhibitKind::Ledger],
    drawings: &[DrawingKind::Tape],
};

/// The protocol.
pub(crate) struct Group;

#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Disk {
    Coordinator(Coordinator),
    /// The consumer's latest member id. A real one keeps nothing on disk.
    Consumer(MemberId),
}

impl Disk {
    fn coordinator(&self) -> Option<&Coordinator> {
        if let Disk::Coordinator(coordinator) = self { Some(coordinator) } else { None }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub(crate) enum Timer {
    #[timer("next record", "let it arrive now")]
    Arrival,
    #[timer("rebalance timeout", "stop waiting for members now")]
    Rebalance,
    #[timer("heartbeat", "send it now")]
    Heartbeat,
    #[timer("work", "go on now")]
    Work,
    #[timer("poll interval", "leave the group now")]
    PollInterval,
    #[timer("auto-commit", "commit at the next poll")]
    AutoCommit,
    /// With the member's seat.
    #[timer("session", "remove the member now", first_code = 16)]
    Session(u16),
}

impl Protocol for Group {
    type Stable = Disk;
    /// The coordinator has all its state on disk.
    type Volatile = Option<Consumer>;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = spec::ghost::Ghost;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(env: &Env<'_>) -> Disk {
        match env.me {
            COORDINATOR => Disk::Coordinator(Coordinator::new(env.params)),
            _ => Disk::Consumer(0),
        }
    }
    fn on_start(disk: &mut Disk, cx: &mut Cx<'_>) -> Option<Consumer> {
        match disk {
            Disk::Coordinator(coordinator) => {
                topic::await_record(cx);
                coordinator.start(cx);
                None
            }
            Disk::Consumer(ids) => {
                // The time makes the id newer than any that a lost disk held. In a search it stands still.
                let consumer = Consumer::start(cx.monotonic_us().max(*ids + 1), cx);
                *ids = consumer.ticket.member;
                Some(consumer)
            }
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Coordinator(coordinator), _) => coordinator.on_message(from, message, cx),
            (Disk::Consumer(ids), Some(consumer)) => {
                consumer.on_message(message, cx);
                *ids = consumer.ticket.member;
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.stable, &mut *node.volatile) {
            (Disk::Coordinator(coordinator), _) => coordinator.on_timer(timer, cx),
            (Disk::Consumer(ids), Some(consumer)) => {
                consumer.on_timer(timer, cx);
                *ids = consumer.ticket.member;
            }
            _ => {}
        }
    }
}
