//! Replication with a single leader as a store: the leader takes the writes, and any node answers a read
//! with the last write of its log.

use super::ghost::latest_leader;
use crate::replication::single_leader::params::Command;
use crate::replication::single_leader::{Entry, Log, Position, SingleLeader, Volatile, at, end};
use engine::sim::customers::{Keeping, Leader, Store, Use};
use engine::sim::{CommandCall, Commands, NodeId, World};

pub const STORE: Store = Store {
    servers: |nodes| nodes,
    instead: |world, node, _| match world.cluster::<SingleLeader>().memory(node)? {
        Volatile::Following(leader) => *leader,
        _ => None,
    },
    uses,
    seen: name_at,
    keeping: Keeping::Log {
        leader,
        holds: |world, node, name, position| name_at(world, node, position) == Some(name),
    },
    facts: &["leader-elected", "leader-crashed", "two-leaders", "leader-resigned"],
    replaced: &["writes_per_s"],
    simplifications: "The store holds one value. Any node answers a read from its own copy, however far behind.",
};

/// The name of the write at a position. Letters repeat, so theirs is their epoch and position.
pub fn name(entry: Entry, position: Position) -> u64 {
    let place = (u64::from(entry.epoch) + 1) << 32 | u64::from(position);
    entry.value.number().map_or(place, u64::from)
}

fn log(world: &World, node: NodeId) -> Option<&Log> {
    Some(&world.cluster::<SingleLeader>().disk(node)?.history.log)
}

fn name_at(world: &World, node: NodeId, position: i64) -> Option<u64> {
    let position = Position::try_from(position).ok()?;
    Some(name(*at(log(world, node)?, position)?, position))
}

fn uses(world: &World, node: NodeId, call: &CommandCall) -> Use {
    if Command::parse(call) == Ok(Command::Read) {
        return Use::default();
    }
    let leads = world.cluster::<SingleLeader>().memory(node).and_then(Volatile::leading).is_some();
    let taken = log(world, node).and_then(|log| name_at(world, node, end(log).into()));
    // A write that is refused is in no log, so any name will do that no other has.
    Use { key: 0, writes: Some(if leads { taken.unwrap_or(0) } else { 0 }) }
}

fn leader(world: &World) -> Option<Leader> {
    let cluster = world.cluster::<SingleLeader>();
    let (node, epoch, _) = latest_leader(&cluster)?;
    let mut disks = cluster.ids().filter_map(|other| cluster.disk(other));
    disks.all(|disk| disk.history.followed <= epoch).then_some(Leader { node, epoch })
}
