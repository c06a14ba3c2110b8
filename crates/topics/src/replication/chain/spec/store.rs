//! Chain replication as a store: the head takes the writes, and a read sees the last complete one.

use super::ghost::servers;
use super::is_member;
use crate::replication::chain::params::Command;
use crate::replication::chain::{Chain, master};
use engine::sim::customers::{Keeping, Leader, Store, Use};
use engine::sim::{Commands, NodeId, World};

pub const STORE: Store = Store {
    servers: |nodes| master(nodes).0,
    instead,
    uses: |_, _, call| match Command::parse(call) {
        Ok(Command::Write(value)) => Use { key: 0, writes: Some(value.answer().into()) },
        _ => Use::default(),
    },
    seen: name_at,
    keeping: Keeping::Log {
        leader: head,
        holds: |world, node, name, position| name_at(world, node, position) == Some(name),
    },
    facts: &["server-taken-out", "live-server-taken-out"],
    replaced: &[],
    simplifications: "The store holds one value. The master is a single node, and a server that it has taken out never returns.",
};

fn instead(world: &World, node: NodeId, is_write: bool) -> Option<NodeId> {
    let order = &world.cluster::<Chain>().memory(node)?.servers.as_ref()?.order;
    if is_write { order.first() } else { order.last() }.copied()
}

fn name_at(world: &World, node: NodeId, position: i64) -> Option<u64> {
    let history = &world.cluster::<Chain>().disk(node)?.history;
    Some(history.get(usize::try_from(position - 1).ok()?)?.value.answer().into())
}

fn head(world: &World) -> Option<Leader> {
    let cluster = world.cluster::<Chain>();
    let chain = servers(&cluster)?;
    let node = *chain.order.first()?;
    is_member(&cluster, node).then_some(Leader { node, epoch: chain.version })
}
