//! What clients know, over all of a run.

use crate::common::text::several;
use crate::replication::chain::params::{Command, FORWARD, PREFIX};
use crate::replication::chain::{Chain, Position, Servers, master};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Broken, Choice, Cluster, CommandId, Commands, Invariant, NodeId, Outcome, Transition,
};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// The last position that some client was told of, by a write or a read.
    pub known: Position,
    /// For each open read, what was known before it began.
    expected: SortedMap<CommandId, Position>,
    /// The last read that went back behind that.
    pub stale: Option<Stale>,
}

/// A read that went back.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Stale {
    pub node: NodeId,
    pub read: CommandId,
    pub got: Position,
    pub expected: Position,
}

/// The chain as the master has it.
pub fn servers<'a>(cluster: &Cluster<'a, Chain>) -> Option<&'a Servers> {
    Some(&cluster.disk(master(cluster.nodes()))?.servers)
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Chain>) {
        if let Choice::Command { id, call, .. } = seen.step().choice
            && Command::parse(call) == Ok(Command::Read)
            && self.known > 0
        {
            self.expected.insert(*id, self.known);
        }
        for operation in seen.operations() {
            let Some((_, Outcome::Done(told))) = operation.done else { continue };
            let (node, read, got) = (operation.node, operation.id, told as Position);
            if let Some(expected) = self.expected.remove(&read).filter(|expected| got < *expected) {
                self.stale = Some(Stale { node, read, got, expected });
            }
            self.known = self.known.max(got);
        }
    }
}

pub const INVARIANTS: &[Invariant<Chain>] = &[
    Invariant {
        name: PREFIX,
        sentence: "Each server has every update that the servers behind it have, in the same order.",
        check: |cluster, _| prefix(cluster),
    },
    Invariant {
        name: FORWARD,
        sentence: "A read never returns an older state than some client knew of before it began.",
        check: |cluster, ghost| match cluster.world().account_of_customers() {
            Some(account) => account.check_linearizable(),
            None => forward(ghost),
        },
    },
];

/// The paper's Update Propagation Invariant: for a server i before a server j in the chain, Hist of j is a
/// prefix of Hist of i (§3).
fn prefix(cluster: &Cluster<'_, Chain>) -> Result<(), Broken> {
    let history = |server: NodeId| cluster.disk(server).map(|disk| &disk.history);
    let order = servers(cluster).map_or(&[][..], |servers| &servers.order);
    for pair in order.windows(2) {
        let [before, after] = *pair else { continue };
        if history(before).zip(history(after)).is_some_and(|(own, next)| !own.starts_with(next)) {
            let says = format!(
                "Node {after} has updates that node {before}, before it in the chain, lacks or has in another order."
            );
            return Err(Broken { nodes: vec![before, after], says });
        }
    }
    Ok(())
}

fn forward(ghost: &Ghost) -> Result<(), Broken> {
    match &ghost.stale {
        Some(stale) => {
            let missing = several((stale.expected - stale.got) as usize, "update");
            let says = format!(
                "Node {} answered without {missing} that a client knew of before.",
                stale.node
            );
            Err(Broken { nodes: vec![stale.node], says })
        }
        None => Ok(()),
    }
}
