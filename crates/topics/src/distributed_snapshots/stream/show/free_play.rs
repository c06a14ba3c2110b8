//! What a fault does to a stream: checkpoints wait, and then everybody returns to the last one.

use crate::common::absence::{absent, lost_anyway, out_of_reach, repaired};
use crate::distributed_snapshots::stream::params::COMPLETE_ONLY;
use crate::distributed_snapshots::stream::spec::is_connected;
use crate::distributed_snapshots::stream::spec::taken::Taken;
use crate::distributed_snapshots::stream::{
    COORDINATOR, COUNTER, Memory, Message, SOURCES, Stream,
};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, MessageId, Messages};

type After<'a> = Aftermath<'a, Stream>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if is_connected(after.world()) {
        return rolled_back(after).or_else(|| completed(after));
    }
    lost_anyway(after).or_else(|| held_up(after))
}

pub fn next_work(_: &Cluster<'_, Stream>, _: &Taken) -> Work {
    Work::Ongoing
}

/// What a recovery goes back to.
fn checkpoint_name(after: &After<'_>, number: u32) -> String {
    match number {
        _ if !after.params().on(COMPLETE_ONLY) => "the latest parts".to_owned(),
        0 => "the start".to_owned(),
        _ => format!("checkpoint {number}"),
    }
}

fn held_up(after: &After<'_>) -> Option<String> {
    // A part on its way may still complete a checkpoint, and a cut shows only once it takes a record.
    let is_pending = |(id, message): (MessageId, &Message)| match message {
        Message::Ack { .. } => id.from == COUNTER,
        Message::Record { .. } => {
            after.world().is_cut(id.from, id.to) && after.losses().next().is_none()
        }
        _ => false,
    };
    if after.messages().any(is_pending) {
        return None;
    }

    let start = repaired(after, "but");
    let saved = checkpoint_name(after, after.disk(COORDINATOR)?.complete.number);
    let Some(Memory::Counter(counter)) = after.memory(COUNTER) else {
        let down = out_of_reach(after, COORDINATOR, COUNTER)?;
        return Some(format!(
            "{down}, and its counts are gone. A restart will replay from {saved}."
        ));
    };

    let Some(sources) = absent(after.world(), COUNTER, SOURCES) else {
        let coordinator = after.ids().find_map(|node| out_of_reach(after, node, COORDINATOR))?;
        return Some(format!(
            "{coordinator}, so no checkpoint can complete. A recovery would replay everything from {saved}."
        ));
    };

    // While one source still gets its trigger and reaches the counter, its barrier shows the harm.
    let sends_barrier =
        |source| after.can_talk(source, COUNTER) && after.can_talk(source, COORDINATOR);
    let is_barrier_due = SOURCES.into_iter().any(sends_barrier) && counter.attempt > 0;
    let is_on_its_way =
        after.messages().any(|(_, message)| matches!(message, Message::Barrier { .. }));
    if is_barrier_due && (!counter.is_between() || is_on_its_way) {
        return None;
    }

    let effect = if is_barrier_due {
        "the counter waits for its second barrier"
    } else {
        "the counter lacks input"
    };
    Some(format!("{start}{sources}, so {effect}, and no checkpoint can complete."))
}

fn rolled_back(after: &After<'_>) -> Option<String> {
    after.fired("state-restored")?;
    let (_, Message::Restore { checkpoint, .. }) = after.delivered()? else { return None };
    if let Some((source, counted, due)) = after.ghost().wrong() {
        return Some(format!(
            "The counter returns to a state that doesn't match node {source}: its first {due} records count as {counted}."
        ));
    }

    let Memory::Counter(before) = after.actor_before()?.volatile.as_ref()? else { return None };
    let cause = match (after.fault(), after.dropped()) {
        (Fault::Restart(node), _) => format!("Node {node} has lost its memory"),
        (_, None | Some((_, Message::Record { .. }))) if before.attempt == 0 => {
            "The counter has missed records".to_owned()
        }
        (_, Some((_, lost))) => format!("Without “{}”, the coordinator times out", lost.label()),
        _ => "The open checkpoint times out".to_owned(),
    };
    Some(format!(
        "{cause}, so everybody returns to {}. Replayed records still count once.",
        checkpoint_name(after, checkpoint.number)
    ))
}

/// Only a checkpoint that began after the fault shows that no rollback is coming.
fn completed(after: &After<'_>) -> Option<String> {
    after.fired("checkpoint-complete")?;
    let number = after.disk(COORDINATOR)?.complete.number;
    (number > after.at_fault().disk(COORDINATOR)?.number).then(|| {
        format!(
            "{}checkpoint {number} gets every node's part, so it completes without a rollback.",
            repaired(after, "and")
        )
    })
}
