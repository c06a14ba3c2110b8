//! What a fault does to a chain: the master closes the gap, or the chain waits for the master.

use crate::common::absence::{absent, lost_anyway, named};
use crate::common::letter::Letter;
use crate::common::text::several;
use crate::replication::chain::params::{LEASE, PATIENCE, RESEND};
use crate::replication::chain::spec::ghost::{Ghost, servers};
use crate::replication::chain::spec::{cut_link, is_member, reporting};
use crate::replication::chain::{Chain, Message, end, master};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, MessageId};

type After<'a> = Aftermath<'a, Chain>;
type Nodes<'a> = Cluster<'a, Chain>;

const PAUSE_MS: u32 = 200;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let own = match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| made_up_for(after)),
        Fault::Restart(node) if node != master(after.nodes()) => Some(format!(
            "Node {node} runs again, but takes no part: it may have missed writes, and this \
             master never adds a server."
        )),
        Fault::Heal | Fault::Restart(_) => in_touch_again(after),
        _ => None,
    };
    own.or_else(|| stalled(after)).or_else(|| closed(after))
}

/// A write and a read, at the ends that the chain will have once silent servers are out.
pub fn next_work(cluster: &Nodes<'_>, _: &Ghost) -> Work {
    let staying = reporting(cluster);
    let Some((head, tail)) = staying.first().zip(staying.last()) else { return Work::Ongoing };
    let is_head = cluster.memory(*head).is_some_and(|memory| memory.is_head(*head));
    let closing_ms = if is_head { 0 } else { (cluster.params().us(PATIENCE) / 1_000) as u32 };

    let letter = Letter::nth(cluster.disk(*head).map_or(0, |disk| end(&disk.history)));
    Work::Requests(vec![
        Ask::new(closing_ms + PAUSE_MS, *head, "write").text(letter.to_string()),
        Ask::new(PAUSE_MS, *tail, "read"),
    ])
}

fn stalled(after: &After<'_>) -> Option<String> {
    if let Some((from, to)) = cut_link(after) {
        return Some(format!(
            "Writes can't pass from node {from} to node {to}. Both still reach the master, so it \
             takes neither out."
        ));
    }
    if !reporting(after).is_empty() {
        return None;
    }

    let order = &servers(after)?.order;
    let Some(last) = order.iter().rfind(|server| is_member(after, **server)) else {
        return Some(
            "Every server that was left in the master's chain has failed, so it can't be repaired."
                .to_owned(),
        );
    };
    let no_master = absent(after.world(), *last, [master(after.nodes())])?;
    if let Some(gap) = absent(after.world(), *last, order.iter().copied()) {
        return Some(format!("{gap}, and nobody closes the gap: {no_master}."));
    }
    if !after.params().on(LEASE) {
        return Some(format!("{no_master}, so nobody could repair the chain if a server failed."));
    }
    (!after.memory(*last)?.has_lease).then(|| {
        format!(
            "Node {last}'s lease has run out, so it refuses reads: {no_master}, and can't renew \
             it."
        )
    })
}

/// A write has passed through a chain from which every silent server is gone.
fn closed(after: &After<'_>) -> Option<String> {
    let value = after.fired("write-acknowledged")?.value("value")?;
    let order = &servers(after)?.order;
    let head = order.first()?;
    let tail = order.last()?;
    if *order != reporting(after) || after.event().actor != Some(*tail) {
        return None;
    }

    let before = &servers(&after.at_fault())?.order;
    let gone = Vec::from_iter(before.iter().copied().filter(|server| !order.contains(server)));
    if gone.is_empty() {
        return matches!(after.fault(), Fault::Crash(_) | Fault::Cut).then(|| {
            format!(
                "That fault isn't on the way from head to tail, so {value} is still acknowledged."
            )
        });
    }

    let gone = named(after.world(), &gone);
    let repair = if before.first() != Some(head) {
        format!("Node {head} is the new head, and {value} reaches the tail")
    } else if before.last() != Some(tail) {
        format!("Node {tail} is the new tail, and acknowledges {value}")
    } else {
        format!("The neighbors close the gap, and {value} reaches the tail")
    };
    Some(format!("The master has taken {gone} out. {repair}."))
}

fn in_touch_again(after: &After<'_>) -> Option<String> {
    let (id, Message::Configure(_, Some(_))) = after.delivered()? else { return None };
    let node = id.to;
    let order = &servers(after)?.order;
    let length = several(order.len(), "server");
    if !order.contains(&node) {
        return Some(format!(
            "Node {node} reaches the master again, and learns that it was taken out. The chain \
             has {length} left."
        ));
    }

    // A server that is about to learn of its removal has more to tell.
    let is_unaware = |server| {
        is_member(after, server) && !order.contains(&server) && after.can_talk(server, id.from)
    };
    let memory = after.memory(node)?;
    let is_whole = *order == reporting(after) && !after.ids().any(is_unaware);
    (is_whole && memory.is_tail(node) && memory.has_lease).then(|| {
        format!(
            "The master renews node {node}'s lease, so it can answer reads as the tail of \
             {length}."
        )
    })
}

fn made_up_for(after: &After<'_>) -> Option<String> {
    let (MessageId { from, to, .. }, message) = after.dropped()?;
    match message {
        Message::Forward { .. } if !after.params().on(RESEND) => Some(format!(
            "Node {from} sends each write only once, so node {to} never gets this one."
        )),
        Message::Forward { after: before, updates, .. } => {
            let value = updates.last()?.value;
            let has =
                |nodes: &Nodes<'_>| Some(end(&nodes.disk(to)?.history) >= before + end(updates));
            if has(&after.at_fault())? {
                return Some(format!(
                    "No harm: that was a repeat, and node {to} already has {value}."
                ));
            }
            has(after)?.then(|| {
                format!(
                    "Node {to} gets {value} after all: a server resends each write until it hears \
                     that the tail has it."
                )
            })
        }
        Message::Ack(position) => (after.disk(to)?.complete >= *position).then(|| {
            format!(
                "The tail had already answered the client. Node {to} knows from another \
                 acknowledgment that write {position} is complete."
            )
        }),
        Message::Ask(read) | Message::Complete(read, _) => {
            let asked = after.operations().iter().rfind(|asked| asked.id == *read)?;
            asked.done.is_some().then(|| {
                format!(
                    "The read still gets its value: node {} asks the tail until it replies.",
                    asked.node
                )
            })
        }
        Message::Alive(_) | Message::Configure(..) => {
            let (id, Message::Configure(chain, Some(_))) = after.delivered()? else { return None };
            let server = id.to;
            let place = if chain.order.contains(&server) { "still" } else { "no longer" };
            [from, to].contains(&server).then(|| {
                format!(
                    "The master answers node {server}'s next sign of life: it is {place} in the \
                     chain."
                )
            })
        }
    }
}
