//! Why the producer's records are not stored, or the consumer gets none. What counts is what the brokers
//! know and do: the controller may have decided something that none of them has heard.

use super::ghost::POLLS_IN_VAIN;
use super::{Nodes, acting_leader, decided};
use crate::kafka_partition::metadata::Metadata;
use crate::kafka_partition::params::Acks;
use crate::kafka_partition::{Memory, PRODUCER, Partition, consumer};
use engine::sim::{NodeId, Status, World};

/// With a known cause, so many polls without a record make the picture wait.
const POLLS_WITH_CAUSE: u8 = 2;

/// The broker that a client sends its requests to, and what it knows, if it runs and thinks that it leads.
pub fn addressed_leader(cluster: &Nodes<'_>, client: NodeId) -> Option<(NodeId, Metadata)> {
    let Memory::Client(route) = cluster.memory(client)? else { return None };
    let broker = cluster.memory(route.leader)?.broker()?;
    let leads = broker.office.is_some() && cluster.status(route.leader) == Status::Up;
    leads.then_some((route.leader, broker.metadata?))
}

/// Why the producer gets no record stored.
pub fn why_stalled(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Partition>();
    let elected = decided(&cluster)?.metadata.leader;
    if let Some((leader, known)) = addressed_leader(&cluster, PRODUCER) {
        let why = why_not_stored(&cluster, leader, known)?;
        if elected.is_none_or(|elected| elected == leader) {
            return Some(why);
        }
    }

    let Some(elected) = elected else { return Some("the partition has no leader") };
    if world.status(elected) != Status::Up {
        return Some("the leader has stopped");
    }
    let Some((leader, known)) = acting_leader(&cluster) else {
        return Some(match cluster.memory(elected)?.broker()?.metadata {
            None => "the leader has restarted, and may not register until its old session ends",
            Some(_) => "the new leader has not heard of its election",
        });
    };
    if world.status(PRODUCER) == Status::Down {
        return Some("the producer is down");
    }
    why_not_stored(&cluster, leader, known)
        .or(Some("the producer has not found the new leader yet"))
}

fn why_not_stored(cluster: &Nodes<'_>, leader: NodeId, known: Metadata) -> Option<&'static str> {
    let world = cluster.world();
    let acks = Acks::of(cluster.params());
    if world.is_cut(PRODUCER, leader) {
        return Some("the producer can't reach the leader");
    }
    if acks != Acks::None && world.is_cut(leader, PRODUCER) {
        return Some("the leader's answers don't reach the producer");
    }
    if acks == Acks::All { why_uncommitted(cluster, leader, known) } else { None }
}

/// Why this leader's high watermark stands still.
fn why_uncommitted(cluster: &Nodes<'_>, leader: NodeId, known: Metadata) -> Option<&'static str> {
    if known.is_under_min_isr() {
        return Some("fewer replicas are in sync than min.insync.replicas");
    }
    let world = cluster.world();
    known.isr.iter().filter(|broker| *broker != leader).find_map(|follower| {
        let heard = cluster.memory(follower).and_then(Memory::broker).and_then(|own| own.metadata);
        if world.status(follower) != Status::Up || world.is_cut(leader, follower) {
            Some("the leader waits for a follower that it can't reach")
        } else if world.is_cut(follower, leader) {
            Some("the leader waits for a follower whose fetches don't arrive")
        } else {
            let follows = heard.is_some_and(|heard| heard.epoch == known.epoch);
            (!follows).then_some("the leader waits for a broker that doesn't follow it")
        }
    })
}

/// Why the consumer gets none of the records that were stored.
pub fn why_unread(world: &World) -> Option<&'static str> {
    let reader = consumer(world.nodes());
    let polls = world.ghost::<Partition>()?.empty_polls;
    if polls < POLLS_WITH_CAUSE || world.status(reader) != Status::Up {
        return None;
    }

    let cluster = world.cluster::<Partition>();
    let cause = || {
        let (leader, known) = addressed_leader(&cluster, PRODUCER).or(acting_leader(&cluster))?;
        if world.is_cut(reader, leader) {
            return Some("the consumer can't reach the leader");
        }
        if world.is_cut(leader, reader) {
            return Some("the leader's answers don't reach the consumer");
        }
        why_uncommitted(&cluster, leader, known)?;
        Some("nothing is committed, so the consumer gets no new record")
    };
    cause().or((polls == POLLS_IN_VAIN).then_some("the consumer gets no new record"))
}
