//! Replication without a leader as a store: any node takes requests.

use crate::replication::leaderless::params::Command;
use crate::replication::leaderless::{Leaderless, Message, Record};
use engine::sim::customers::{Keeping, Store, Use};
use engine::sim::{CommandCall, Commands, NodeId, World};

pub const STORE: Store = Store {
    servers: |nodes| nodes,
    instead: |_, _, _| None,
    uses,
    seen: |world, node, _| world.cluster::<Leaderless>().memory(node)?.answered?.record.map(name),
    keeping: Keeping::Latest { any_copy },
    facts: &[],
    replaced: &["measure"],
    simplifications: "The replicas are the first N nodes, in whichever regions those are. \
        They hold one value, and the later timestamp wins. \
        A write that too few replicas confirm gets no answer, and stays on those that have it.",
};

/// The name of a write. Letters repeat, so theirs is the node that took it, and its number there.
pub fn name(record: Record) -> u64 {
    let (_, node, number) = record.stamp;
    record.value.number().map_or((u64::from(node) + 1) << 32 | u64::from(number), u64::from)
}

fn uses(world: &World, node: NodeId, call: &CommandCall) -> Use {
    let Ok(Command::Write(value)) = Command::parse(call) else { return Use::default() };
    let number = world.cluster::<Leaderless>().disk(node).map_or(0, |disk| disk.requests);
    Use { key: 0, writes: Some(name(Record { stamp: (0, node.0, number), value })) }
}

fn any_copy(world: &World, passes: &dyn Fn(u64) -> bool) -> bool {
    let cluster = world.cluster::<Leaderless>();
    let disks = cluster.ids().filter_map(|node| cluster.disk(node));
    let mut stored = disks.flat_map(|disk| disk.record.iter().chain(disk.hints.values()));
    let carries = |message: &Message| match *message {
        Message::Put(_, record, _) | Message::Repair(record) | Message::Handoff(record) => {
            Some(record)
        }
        Message::Copy(_, record) | Message::Compare(record) => record,
        Message::Stored(_) | Message::Get(_) | Message::Taken(_) => None,
    };
    stored.any(|record| passes(name(*record)))
        || cluster.messages().filter_map(|(_, message)| carries(message)).map(name).any(passes)
}
