//! Raft as a store: the leader takes all requests, and a write is named by its value.

use crate::leader_election::raft::log::{Index, Op};
use crate::leader_election::raft::state::{Stable, Volatile};
use crate::leader_election::raft::{Log, Raft};
use engine::sim::NodeId;
use engine::sim::customers::{Keeping, Leader, Store, Use};

pub const STORE: Store = Store {
    servers: |nodes| nodes,
    instead: |world, node, _| world.cluster::<Raft>().memory(node)?.leader,
    uses: |_, _, call| Use { key: 0, writes: call.number(0).map(i64::unsigned_abs) },
    seen: |_, _, value| value.try_into().ok(),
    keeping: Keeping::Log {
        leader: |world| {
            let cluster = world.cluster::<Raft>();
            leader(cluster.up(), cluster.ids().filter_map(|node| cluster.disk(node)))
        },
        holds: |world, node, name, index| {
            let log = world.cluster::<Raft>().disk(node).map(|disk| &disk.log);
            log.is_some_and(|log| holds(log, index, |value| u64::from(value) == name))
        },
    },
    facts: &["leader-elected", "leader-crashed", "two-leaders", "leader-lost-quorum"],
    replaced: &["batch_entries"],
    simplifications: "The store holds one value, and reads go through the log. \
        A follower gets at most 64 new entries in each round trip.",
};

/// The running leader of the latest term, unless one of the `disks` has an entry of a later one.
pub fn leader<'a>(
    running: impl Iterator<Item = (NodeId, &'a Stable, &'a Volatile)>,
    mut disks: impl Iterator<Item = &'a Stable>,
) -> Option<Leader> {
    let leaders = running.filter(|(.., memory)| memory.is_leader());
    let (node, disk, _) = leaders.max_by_key(|(_, disk, _)| disk.current_term)?;
    let epoch = disk.current_term;
    disks.all(|disk| disk.log.last_term() <= epoch).then_some(Leader { node, epoch })
}

/// Whether the entry at an index writes a value that is wanted. A snapshot stands for all of its entries.
pub fn holds(log: &Log, index: i64, is_wanted: impl Fn(u32) -> bool) -> bool {
    let index = Index::try_from(index).unwrap_or(0);
    let op = log.entry(index).map(|entry| entry.op);
    index <= log.snapshot().last_index || matches!(op, Some(Op::Write(value)) if is_wanted(value))
}
