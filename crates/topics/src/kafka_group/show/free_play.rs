//! What a fault does to the group: a rebalance, and records that are repeated or skipped.

use crate::common::absence::{lost_anyway, named};
use crate::common::text::{seconds, several};
use crate::kafka_group::message::Message;
use crate::kafka_group::params::{SESSION, STATIC, batch_us};
use crate::kafka_group::spec::ghost::Record;
use crate::kafka_group::spec::stalls::why_all_wait;
use crate::kafka_group::spec::{
    consumers, coordinator, is_looping, is_settled, members, rebalance_us,
};
use crate::kafka_group::state::{Consumer, Task};
use crate::kafka_group::{COORDINATOR, Group};
use engine::sim::free_play::{Aftermath, Answer, Fault};
use engine::sim::{Messages, NodeId, Params};

type After<'a> = Aftermath<'a, Group>;

/// Time for two rounds of a rebalance, and for the batches that were under way.
pub fn patience_ms(params: &Params) -> u32 {
    u32::try_from(2 * (rebalance_us(params) + batch_us(params)) / 1_000).unwrap_or(u32::MAX)
}

pub fn consequence(after: &After<'_>) -> Option<Answer> {
    let of_fault = || match after.fault() {
        Fault::Drop(_) => made_up_for(after),
        _ => stopped(after)
            .or_else(|| deaf(after))
            .or_else(|| looping(after))
            .or_else(|| regrouped(after)),
    };
    lost_anyway(after).map(Answer::harmless).or_else(|| skipped(after)).or_else(of_fault)
}

fn skipped(after: &After<'_>) -> Option<Answer> {
    let Fault::Crash(node) = after.fault() else { return None };
    // The ghost at the fault has taken the crash in already.
    after.fired_since("record-skipped")?;
    Some(Answer::harmful(format!(
        "Node {node} had committed its batch before handling it, so nobody will handle the rest."
    )))
}

/// The consumers that run and can talk to the coordinator.
fn able(after: &After<'_>) -> Vec<NodeId> {
    let running = consumers(after).map(|(node, _)| node);
    running.filter(|node| after.can_talk(*node, COORDINATOR)).collect()
}

fn stopped(after: &After<'_>) -> Option<Answer> {
    if after.is_down(COORDINATOR) {
        return Some(Answer::waiting(
            "Nobody can fetch or commit: the coordinator is down, and here it also holds the topic.",
        ));
    }
    let why = why_all_wait(after.world())?;
    Some(Answer::waiting(format!("The lag only grows: {why}.")))
}

/// A member whose link is cut in one direction only.
fn deaf(after: &After<'_>) -> Option<Answer> {
    let world = after.world();
    let (node, _) = members(after).find(|(node, member)| {
        let is_deaf = world.is_cut(COORDINATOR, *node) && !world.is_cut(*node, COORDINATOR);
        is_deaf && member.positions.iter().any(Option::is_some)
    })?;
    (after.elapsed_us() > after.params().us(SESSION)).then(|| {
        Answer::waiting(format!(
            "Node {node} gets no records. But its heartbeats arrive, so it keeps its partitions."
        ))
    })
}

fn looping(after: &After<'_>) -> Option<Answer> {
    after.fired("poll-overrun").filter(|_| is_looping(after.ghost()))?;
    let node = after.event().actor?;
    Some(Answer::harmful(format!(
        "Node {node} leaves in mid-batch, since it can't poll in time. Its offsets stand still, and work is repeated."
    )))
}

/// The group has settled with just the consumers that can work, and is at work again.
fn regrouped(after: &After<'_>) -> Option<Answer> {
    let able = able(after);
    let is_whole = is_settled(after) && members(after).map(|(node, _)| node).eq(able.clone());
    after.fired("record-handled").filter(|_| is_whole)?;

    let took = seconds(after.elapsed_us().cast_signed());
    let generation = coordinator(after)?.generation;
    let has_rebalanced = generation != coordinator(&after.at_fault())?.generation;
    let says = match after.fault() {
        Fault::Restart(COORDINATOR) if !has_rebalanced => {
            "The coordinator is back with its members and offsets, so the work goes on.".to_owned()
        }
        Fault::Restart(node)
            if !has_rebalanced && after.params().on(STATIC) && able.contains(&node) =>
        {
            format!("Node {node} takes its own place again, without a rebalance.")
        }
        _ if !has_rebalanced => "The group goes on as it was, without a rebalance.".to_owned(),
        _ => format!(
            "After {took} and a rebalance, the group goes on with {}.",
            named(after.world(), &able)
        ),
    };
    with_repeats(after, says)
}

/// Adds what has been done twice since the fault. `None` while more of that is certain to come.
fn with_repeats(after: &After<'_>, says: String) -> Option<Answer> {
    let ghost = after.ghost();
    let repeats = ghost.repeated.len() - after.ghost_at_fault().repeated.len();
    let mut upcoming = members(after).flat_map(|(_, member)| upcoming(member));
    if upcoming.any(|record| ghost.times(record) > 0) {
        return None;
    }

    Some(match repeats {
        0 => Answer::harmless(says),
        _ => Answer::harmful(format!(
            "{says} The work that was not committed is done twice: {}.",
            several(repeats, "record")
        )),
    })
}

/// The next record that a consumer handles in each span of its batch, and in each of its partitions.
fn upcoming(consumer: &Consumer) -> impl Iterator<Item = Record> {
    let batch = if let Task::Handling(batch) = &consumer.task { &batch[..] } else { &[] };
    let in_hand = batch.iter().map(|span| Record { partition: span.partition, offset: span.start });
    let positions = consumer.positions.iter().enumerate();
    in_hand.chain(
        positions.filter_map(|(partition, next)| Some(Record { partition, offset: (*next)? })),
    )
}

fn made_up_for(after: &After<'_>) -> Option<Answer> {
    let (lost, dropped) = after.dropped()?;
    if let Message::LeaveGroup(_) = dropped {
        return Some(Answer::waiting(format!(
            "The coordinator doesn't learn that node {} has left, so it waits for a timeout.",
            lost.from
        )));
    }
    if after.fired_since("session-expired").is_some() {
        return regrouped(after);
    }

    let (id, arrived) = after.delivered()?;
    let is_next = (id.from, id.to) == (lost.from, lost.to) && id.k > lost.k;
    let why = match dropped {
        _ if !is_next => return None,
        Message::Heartbeat(_) if !matches!(arrived, Message::Fetch { .. }) => {
            "the session outlasts one lost heartbeat"
        }
        _ if arrived.kind().name != dropped.kind().name => return None,
        Message::Rejoin { .. } => "the next answer from the coordinator says the same",
        _ => "a consumer that gets no answer asks again",
    };
    Some(Answer::harmless(format!("No harm: {why}.")))
}
