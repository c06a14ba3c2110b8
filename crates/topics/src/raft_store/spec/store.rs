//! The store as the account sees it: the leader takes all requests, and a write is named by its value.

use crate::leader_election::raft::Op;
use crate::leader_election::raft::spec::store as raft;
use crate::raft_store::request::Command;
use crate::raft_store::rules::direct::Direct;
use crate::raft_store::{Store, servers};
use engine::sim::customers::{self, Keeping, Leader, Use};
use engine::sim::{Commands, NodeId, World};

pub const STORE: customers::Store = customers::Store {
    servers,
    instead: |world, node, _| world.cluster::<Store>().memory(node)?.server()?.raft.leader,
    uses: |_, _, call| {
        let as_use =
            |Command { key, writes }| Use { key: key as u8, writes: writes.map(u64::from) };
        Command::parse(call).map(as_use).unwrap_or_default()
    },
    seen: |_, _, value| (value != 0).then_some(value.unsigned_abs()),
    keeping: Keeping::Log { leader, holds },
    facts: &["leader-elected", "leader-crashed", "two-leaders", "leader-disrupted"],
    replaced: &[],
    simplifications: "Customers use one key. Only the leader answers reads. \
        Heartbeats go out every 100 ms, and there is no pre-vote.",
};

fn leader(world: &World) -> Option<Leader> {
    let cluster = world.cluster::<Store>();
    let running = cluster.up().filter_map(|(node, disk, memory)| {
        Some((node, &disk.server()?.raft, &memory.server()?.raft))
    });
    raft::leader(
        running,
        cluster.ids().filter_map(|node| Some(&cluster.disk(node)?.server()?.raft)),
    )
}

fn holds(world: &World, node: NodeId, name: u64, answer: i64) -> bool {
    let disk = world.cluster::<Store>().disk(node).and_then(|disk| disk.server());
    let Some(log) = disk.map(|disk| &disk.raft.log) else { return false };
    if world.params().customers().is_some() {
        let written = |bits| Direct::decode(Op::Write(bits))?.writes.map(u64::from);
        return raft::holds(log, answer, |bits| written(bits) == Some(name));
    }
    // A client is not told the index of its entry.
    log.entries().any(|(_, entry)| {
        Command::decode(entry.op).and_then(|command| command.writes).map(u64::from) == Some(name)
    })
}
