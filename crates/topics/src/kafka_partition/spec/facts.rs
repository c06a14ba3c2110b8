//! What captions and goals may wait for.

use super::ghost::{Claims, stored};
use super::{acting_leader, decided};
use crate::kafka_partition::log::letter;
use crate::kafka_partition::message::Message;
use crate::kafka_partition::metadata::{Brokers, Metadata};
use crate::kafka_partition::params::Acks;
use crate::kafka_partition::rules::controller::Election;
use crate::kafka_partition::{Disk, Partition};
use engine::sim::{Bindings, Fact, NodeId, Observation};

type Seen<'a> = Observation<'a, Partition>;

pub const ALL: &[Fact<Partition>] = &[
    Fact::detail("record-stored", "Record {record} is stored as the producer asked.", |seen| {
        Some(Bindings::default().with("record", letter(stored(seen)?)))
    }),
    Fact::detail(
        "record-acknowledged",
        "Node {node} acknowledges {record}, of which there are {copies} copies.",
        |seen| {
            let (id, &Message::Acknowledged { serial, offset, .. }) = seen.delivered()? else {
                return None;
            };
            let logs = seen.ids().filter_map(|node| seen.disk(node)?.log());
            let copies = logs.filter(|log| log.has(offset, serial)).count();
            Some(Bindings::node(id.from).with("record", letter(serial)).with("copies", copies))
        },
    ),
    Fact::detail("write-refused", "Node {node} refuses {record}.", |seen| {
        let (id, Message::NotEnoughReplicas { serial }) = seen.delivered()? else { return None };
        Some(Bindings::node(id.from).with("record", letter(*serial)))
    }),
    Fact::milestone("broker-fenced", "The controller fences node {node}.", |seen| {
        let (before, after) = decision(seen)?;
        before.live.without(after.live).iter().next().map(Bindings::node)
    }),
    Fact::detail("broker-registered", "The controller registers node {node} again.", |seen| {
        let (before, after) = decision(seen)?;
        let is_new =
            |node: &NodeId| before.incarnations[node.index()] != after.incarnations[node.index()];
        after.live.iter().find(is_new).map(Bindings::node)
    }),
    Fact::milestone("isr-shrunk", "Node {node} leaves the ISR, which has {size} left.", |seen| {
        let (before, after) = decision(seen)?;
        moved(before.isr.without(after.isr), after)
    }),
    Fact::milestone("isr-grown", "Node {node} joins the ISR, which then has {size}.", |seen| {
        let (before, after) =
            decision(seen).filter(|(before, after)| before.epoch == after.epoch)?;
        moved(after.isr.without(before.isr), after)
    }),
    Fact::milestone("leaderless", "The partition has no leader.", |seen| {
        decided(seen)?.metadata.leader.is_none().then(Bindings::default)
    }),
    Fact::milestone(
        "leader-elected",
        "Node {node} leads epoch {epoch} as {kind}, and {lost} acknowledged records are lost so far.",
        |seen| {
            let (leader, known) = acting_leader(seen)?;
            seen.changed(|_, memory| Some(memory.broker()?.metadata?.epoch))?;
            let reign = seen.ghost().reign.filter(|_| seen.actor() == Some(leader))?;
            let about = Bindings::node(leader).with("epoch", known.epoch);
            let lost = seen.ghost().acknowledged.lost.len();
            Some(about.with("kind", kind(reign.election)).with("lost", lost))
        },
    ),
    Fact::milestone(
        "log-truncated",
        "Node {node} cuts its log at {offset}, and drops {record}.",
        |seen| {
            seen.delivered()?;
            shortened(seen)
        },
    ),
    Fact::milestone(
        "cache-lost",
        "Node {node} restarts without {record}, at {offset}, and all after it.",
        |seen| {
            seen.started()?;
            shortened(seen)
        },
    ),
    Fact::milestone(
        "record-lost",
        "Node {node} leads as {kind} without {record}, which node {other} acknowledged under acks={acks}.",
        |seen| lost(&seen.ghost().acknowledged),
    ),
    Fact::milestone(
        "read-lost",
        "Node {node} leads as {kind} without {record}, which the consumer read at node {other}.",
        |seen| lost(&seen.ghost().read),
    ),
    Fact::detail("record-read", "Node {node} reads up to {record}.", |seen| {
        let (id, Message::Consumed { records, .. }) = seen.delivered()? else { return None };
        Some(Bindings::node(id.to).with("record", letter(records.last()?.serial)))
    }),
];

/// The metadata before and after a step of the controller.
fn decision(seen: &Seen<'_>) -> Option<(Metadata, Metadata)> {
    let acted = seen.acted()?;
    let metadata = |disk: &Disk| Some(disk.controller()?.metadata);
    metadata(&acted.before.stable).zip(metadata(&acted.after.stable))
}

fn moved(brokers: Brokers, after: Metadata) -> Option<Bindings> {
    Some(Bindings::node(brokers.iter().next()?).with("size", after.isr.count()))
}

fn kind(election: Election) -> &'static str {
    match election {
        Election::InSync => "in-sync",
        Election::Eligible => "eligible",
        Election::LastLeader => "last-leader",
        Election::Unclean => "unclean",
    }
}

fn shortened(seen: &Seen<'_>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let offset = acted.after.stable.log()?.end();
    let first = acted.before.stable.log()?.records.get(offset)?;
    Some(Bindings::node(acted.node).with("offset", offset).with("record", letter(first.serial)))
}

/// The first record that the latest leader with a loss lacked.
fn lost(claims: &Claims) -> Option<Bindings> {
    let (_, latest) = claims.lost.last()?;
    let (claim, reign) = claims.lost.iter().find(|(_, reign)| reign == latest)?;
    let about = Bindings::node(reign.leader).with("other", claim.by);
    let about = about.with("record", letter(claim.serial)).with("kind", kind(reign.election));
    Some(match claim.acks.map(Acks::name) {
        Some(acks) => about.with("acks", acks),
        None => about,
    })
}
