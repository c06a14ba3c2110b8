//! What a fault does to the partition: a smaller ISR, a failover, refused writes, or a lost record.

use super::in_words;
use crate::common::absence::{lost_anyway, named};
use crate::common::text::several;
use crate::kafka_partition::log::letter;
use crate::kafka_partition::message::Message;
use crate::kafka_partition::params::{Acks, CUT_BY_EPOCH, loses_page_cache};
use crate::kafka_partition::rules::controller::Election;
use crate::kafka_partition::spec::stalls::{addressed_leader, why_stalled, why_unread};
use crate::kafka_partition::spec::{acting_leader, decided, recovery_us};
use crate::kafka_partition::{
    BROKERS_MAX, Disk, PRODUCER, Partition, SUPPORTING, consumer, controller,
};
use engine::sim::free_play::{Aftermath, Answer, Fault};
use engine::sim::{Messages, Params, Status};

type After<'a> = Aftermath<'a, Partition>;

pub fn patience_ms(params: &Params) -> u32 {
    (2 * recovery_us(params, BROKERS_MAX + SUPPORTING) / 1_000) as u32
}

pub fn consequence(after: &After<'_>) -> Option<Answer> {
    let of_fault = || match after.fault() {
        Fault::Drop(_) => made_up_for(after),
        fault if fault.is_repair() => rejoined(after),
        _ => bystander(after).or_else(|| stopped(after)).or_else(|| shrunk(after)),
    };
    lost_anyway(after)
        .map(Answer::harmless)
        .or_else(|| lost(after))
        .or_else(|| failed_over(after))
        .or_else(of_fault)
        .or_else(|| settled(after))
}

fn lost(after: &After<'_>) -> Option<Answer> {
    let ghost = after.ghost();
    let before = after.ghost_at_fault();
    let acknowledged = ghost.acknowledged.lost.get(before.acknowledged.lost.len()..)?;
    let Some((first, reign)) = acknowledged.first() else {
        let (read, reign) = ghost.read.lost.get(before.read.lost.len())?;
        let record = letter(read.serial);
        return Some(Answer::harmful(format!(
            "Node {} leads without {record}, which the consumer has already read.",
            reign.leader
        )));
    };

    let leader = reign.leader;
    let records = in_words(&Vec::from_iter(acknowledged.iter().map(|(claim, _)| claim.serial)));
    let has_restarted =
        matches!(after.disk(leader), Some(Disk::Broker(disk)) if disk.incarnation > 1);
    let why = if reign.election == Election::Unclean {
        "It was out of sync, and the election was unclean."
    } else if first.acks == Some(Acks::Leader) && first.by != leader {
        "With acks=1, the old leader waited for no copy."
    } else if has_restarted && loses_page_cache(after.params()) {
        "It has lost its page cache, and was elected all the same."
    } else if !after.params().on(CUT_BY_EPOCH) {
        "Without leader epochs, followers cut their logs at a high watermark that may be behind."
    } else {
        ""
    };
    let verb = if acknowledged.len() > 1 { "were" } else { "was" };
    let says = format!("Node {leader} leads without {records}, which {verb} acknowledged. {why}");
    Some(Answer::harmful(says.trim_end()))
}

fn failed_over(after: &After<'_>) -> Option<Answer> {
    after.fired("leader-elected")?;
    let reign = after.ghost().reign?;
    let leader = reign.leader;
    let who = match reign.election {
        Election::InSync => "was in sync",
        Election::Eligible => "was an eligible replica",
        Election::LastLeader => "was the last leader",
        Election::Unclean => "was out of sync, but is lucky",
    };
    let says = format!("Node {leader} {who}: it takes over, and loses no acknowledged record.");

    let (_, known) = acting_leader(after)?;
    let world = after.world();
    Some(if world.status(PRODUCER) != Status::Up || world.is_cut(PRODUCER, leader) {
        Answer::waiting(format!("{says} But it gets nothing from the producer."))
    } else if world.is_cut(leader, PRODUCER) {
        Answer::waiting(format!("{says} But its answers don't reach the producer."))
    } else if known.is_under_min_isr() {
        Answer::waiting(format!("{says} It commits nothing until {} are in sync.", known.min_isr))
    } else if Acks::of(after.params()) == Acks::None {
        Answer::harmless(format!(
            "Node {leader} takes over. With acks=0, the producer never learns what was stored."
        ))
    } else {
        Answer::harmless(says)
    })
}

/// The crash of a node that holds no replica.
fn bystander(after: &After<'_>) -> Option<Answer> {
    let Fault::Crash(node) = after.fault() else { return None };
    if node == PRODUCER {
        return Some(Answer::waiting(
            "Nothing is written while the producer is down. The brokers keep what they have.",
        ));
    }
    after.fired("record-stored").filter(|_| why_stalled(after.world()).is_none())?;
    if node == consumer(after.nodes()) {
        return Some(Answer::harmless("Writes go on: no broker waits for a consumer."));
    }
    (node == controller(after.nodes())).then(|| {
        Answer::harmless("Writes go on without the controller. But until it is back, the leader and the ISR can't change.")
    })
}

fn stopped(after: &After<'_>) -> Option<Answer> {
    let decided = decided(after)?;
    if after.fired("leaderless").is_some() {
        if let Some((leader, _)) = addressed_leader(after, PRODUCER)
            && why_stalled(after.world()).is_none()
        {
            return Some(Answer::harmless(format!(
                "The controller has fenced node {leader}, which hasn't heard of that. Writes go on there, but no broker can be replaced."
            )));
        }
        let candidates = decided.metadata.isr.with(decided.elr);
        let awaited = named(after.world(), &Vec::from_iter(candidates.iter()));
        return Some(Answer::waiting(format!(
            "The partition has no leader: only {awaited} can be trusted to have every committed record."
        )));
    }

    after.fired("write-refused")?;
    let (leader, known) = acting_leader(after).filter(|(_, known)| known.is_under_min_isr())?;
    let is_staying = after.can_talk(leader, controller(after.nodes()));
    is_staying.then(|| {
        Answer::waiting(format!(
            "Node {leader} refuses writes: it has {} in sync, and min.insync.replicas is {}.",
            several(known.isr.count() as usize, "replica"),
            known.min_isr
        ))
    })
}

fn shrunk(after: &After<'_>) -> Option<Answer> {
    after.fired("record-stored")?;
    let (leader, known) = acting_leader(after)?;
    let gone = decided(&after.at_fault())?.metadata.isr.without(known.isr);
    let is_whole = known.isr.iter().all(|broker| after.can_talk(leader, broker));
    if gone.is_empty() || !is_whole || why_stalled(after.world()).is_some() {
        return None;
    }

    let gone = named(after.world(), &Vec::from_iter(gone.iter()));
    Some(match known.isr.count() {
        _ if known.is_under_min_isr() => Answer::waiting(format!(
            "Without {gone}, too few replicas are in sync. Writes go on, but the consumer gets none of them."
        )),
        1 => Answer::harmless(format!(
            "The ISR has dropped {gone}. Writes go on, but node {leader} alone is now “all”."
        )),
        left => Answer::harmless(format!(
            "The ISR has dropped {gone}, and writes go on with {left} replicas in sync."
        )),
    })
}

fn rejoined(after: &After<'_>) -> Option<Answer> {
    match after.fault() {
        Fault::Restart(PRODUCER) => {
            after.fired("record-stored")?;
            return Some(Answer::harmless(
                "The producer is back, and its records are stored again.",
            ));
        }
        Fault::Restart(node) if node == consumer(after.nodes()) => {
            let (_, Message::Consumed { offset, .. }) = after.delivered()? else { return None };
            return Some(Answer::harmless(format!("The consumer reads on from offset {offset}.")));
        }
        _ => {}
    }

    let node = after.fired("isr-grown").filter(|_| is_enough(after))?.nodes.first()?;
    let metadata = decided(after)?.metadata;
    let leader = metadata.leader?;
    let is_expected = |broker| metadata.live.has(broker) && after.can_talk(leader, broker);
    let awaits_more = metadata.live.without(metadata.isr).iter().any(is_expected);
    let size = metadata.isr.count();
    (!awaits_more).then(|| {
        Answer::harmless(format!(
            "Node {node} has caught up, and the ISR has {size} replicas again."
        ))
    })
}

/// Whether the controller has enough replicas in sync, which the leader is about to hear.
fn is_enough(after: &After<'_>) -> bool {
    decided(after).map(|decided| decided.metadata).is_some_and(|metadata| {
        let is_reached = |leader| after.can_talk(PRODUCER, leader);
        !metadata.is_under_min_isr() && metadata.leader.is_some_and(is_reached)
    })
}

fn made_up_for(after: &After<'_>) -> Option<Answer> {
    let (lost, dropped) = after.dropped()?;
    match dropped {
        Message::Produce { serial, .. } => {
            return Some(Answer::harmless(format!(
                "{} never arrives, so nobody says that it is saved. A real producer would send it again.",
                letter(*serial)
            )));
        }
        Message::Acknowledged { serial, .. } => {
            return Some(Answer::harmless(format!(
                "The leader has appended {}, but the producer can't know that.",
                letter(*serial)
            )));
        }
        _ => {}
    }

    let (id, arrived) = after.delivered()?;
    let is_next = (id.from, id.to) == (lost.from, lost.to) && id.k > lost.k;
    let why = match dropped {
        _ if !is_next || arrived.kind().name != dropped.kind().name => return None,
        Message::Fetch(_) | Message::Records { .. } | Message::Diverging { .. } => {
            "a follower that gets no answer fetches again"
        }
        Message::Heartbeat(_) if after.fired_since("broker-fenced").is_some() => return None,
        Message::Heartbeat(_) => "the next heartbeat has arrived",
        Message::Metadata(_) => "the answer to each heartbeat brings the metadata again",
        Message::AlterPartition { .. } => "the leader asks again until the controller answers",
        Message::NotEnoughReplicas { .. } => {
            return Some(Answer::waiting("The record was refused either way, and so is the next."));
        }
        _ => "the client simply asks again",
    };
    Some(Answer::harmless(format!("No harm: {why}.")))
}

/// Every timeout has had its time, and nothing else has come of the fault.
fn settled(after: &After<'_>) -> Option<Answer> {
    let is_stalled = after.ghost().unserved > 2;
    let recovery_us = recovery_us(after.params(), after.nodes());
    if after.elapsed_us() < if is_stalled { recovery_us } else { recovery_us / 2 } {
        return None;
    }
    if is_stalled || after.is_down(PRODUCER) {
        let why = why_stalled(after.world())?;
        let is_frozen = !after.is_down(PRODUCER) && after.is_down(controller(after.nodes()));
        let more =
            if is_frozen { " Without the controller, no broker can be replaced." } else { "" };
        return Some(Answer::waiting(format!("No record gets stored: {why}.{more}")));
    }

    after.fired("record-stored")?;
    let (leader, known) = acting_leader(after)?;
    let size = several(known.isr.count() as usize, "replica");
    let says = format!("Writes go on at node {leader}, with {size} in sync.");
    Some(match why_unread(after.world()) {
        Some(why) => Answer::waiting(format!("{says} But {why}.")),
        None => Answer::harmless(says),
    })
}
