//! Why a partition's records are not handled. A consumer that is missed by no partition is no reason.

use super::ghost::{ASKED_IN_VAIN, Ghost, Record};
use super::{Nodes, consumers, coordinator};
use crate::kafka_group::params::{POLL_INTERVAL, batch_us};
use crate::kafka_group::state::{Consumer, Coordinator, Member, Phase, Standing, Task};
use crate::kafka_group::{COORDINATOR, Group};
use engine::sim::{NodeId, Status, World};

/// What keeps a member from its work.
#[derive(Clone, Copy, PartialEq)]
enum Hindrance {
    /// The coordinator hears nothing from it.
    Silent,
    /// Its heartbeats arrive, but it hears nothing.
    Deaf,
}

/// Why no consumer could fetch a record.
pub fn why_all_wait(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Group>();
    let running = || {
        consumers(&cluster).map(|(node, _)| node).filter(|node| world.status(*node) == Status::Up)
    };
    let heard = || running().filter(|node| !world.is_cut(*node, COORDINATOR));
    if running().next().is_none() {
        Some("no consumer is running")
    } else if heard().next().is_none() {
        Some("no consumer can reach the coordinator")
    } else if heard().all(|node| world.is_cut(COORDINATOR, node)) {
        Some("the coordinator's answers reach no consumer")
    } else {
        None
    }
}

/// Why some partition gets nothing done.
pub fn why_some_wait(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Group>();
    let ghost = world.ghost::<Group>()?;
    let is_too_slow = batch_us(world.params()) >= world.params().us(POLL_INTERVAL);
    if is_too_slow && ghost.overruns_at.iter().any(|count| *count > 0) {
        return Some("a batch takes longer than max.poll.interval.ms");
    }

    let group = coordinator(&cluster)?;
    let mut unread =
        (0..group.ends.len()).filter(|partition| is_unread(&cluster, ghost, group, *partition));
    unread.find_map(|partition| why_unread(&cluster, ghost, group, partition))
}

/// Whether a partition has records to handle, and no consumer that handles them or can fetch them.
fn is_unread(cluster: &Nodes<'_>, ghost: &Ghost, group: &Coordinator, partition: usize) -> bool {
    let end = group.ends[partition];
    let has_work =
        group.committed[partition] < end && ghost.times(Record { partition, offset: end - 1 }) == 0;
    let reads = |(node, consumer): (NodeId, &Consumer)| {
        let has_records = matches!(&consumer.task, Task::Handling(batch) if batch.iter().any(|span| span.partition == partition));
        let world = cluster.world();
        let can_fetch = !world.is_cut(node, COORDINATOR)
            && !world.is_cut(COORDINATOR, node)
            && ghost.unanswered[node.index()] < ASKED_IN_VAIN;
        cluster.status(node) == Status::Up
            && consumer.positions[partition].is_some()
            && (has_records || can_fetch)
    };
    has_work && !consumers(cluster).any(reads)
}

fn why_unread(
    cluster: &Nodes<'_>,
    ghost: &Ghost,
    group: &Coordinator,
    partition: usize,
) -> Option<&'static str> {
    if group.phase == Phase::PreparingRebalance {
        return Some(why_rebalance_waits(cluster, group));
    }

    let seat = group.assignment[partition];
    let owner = group.members.iter().find(|member| Some(member.seat) == seat);
    match owner.map(|owner| (hindrance(cluster, owner), ghost.unanswered[owner.node.index()])) {
        Some((Some(Hindrance::Silent), _)) => {
            Some("a partition's owner is silent, and keeps it until its session ends")
        }
        Some((Some(Hindrance::Deaf), _)) => {
            Some("a partition's owner hears nothing, but its heartbeats keep it in the group")
        }
        Some((None, ASKED_IN_VAIN)) => Some("a partition's owner gets no answers"),
        // The first rebalance is part of starting up.
        _ => (group.generation > 1).then_some("a partition waits for its next owner"),
    }
}

/// The rebalance may time out before a session does, so this names neither.
fn why_rebalance_waits(cluster: &Nodes<'_>, group: &Coordinator) -> &'static str {
    let awaited = || group.members.iter().filter(|member| !member.has_rejoined);
    let is_busy = |member: &Member| {
        process(cluster, member).is_some_and(|own| matches!(own.task, Task::Handling(_)))
    };
    match awaited().find_map(|member| hindrance(cluster, member)) {
        Some(Hindrance::Silent) => "the rebalance waits for a silent member",
        Some(Hindrance::Deaf) => "the rebalance waits for a member that hears nothing",
        None if awaited().any(is_busy) => "the rebalance waits for a member to finish its batch",
        None => "the rebalance waits for all members to join again",
    }
}

/// The consumer that has this membership, unless it has crashed or dropped out since.
fn process<'a>(cluster: &Nodes<'a>, member: &Member) -> Option<&'a Consumer> {
    let consumer = cluster.memory(member.node)?.as_ref()?;
    let is_same = consumer.ticket.member == member.joined_with.member;
    (is_same && consumer.standing != Standing::Outside).then_some(consumer)
}

fn hindrance(cluster: &Nodes<'_>, member: &Member) -> Option<Hindrance> {
    let world = cluster.world();
    let runs = world.status(member.node) == Status::Up && process(cluster, member).is_some();
    if !runs || world.is_cut(member.node, COORDINATOR) {
        return Some(Hindrance::Silent);
    }
    world.is_cut(COORDINATOR, member.node).then_some(Hindrance::Deaf)
}
