//! What clients know, over all of a run, and whether the master was ever wrong.

use super::params::{Command, FORWARD, PREFIX};
use super::{Chain, Position, Servers, Update, master};
use crate::common::text::several;
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, CommandId, Commands, Invariant, NodeId, Transition};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// The last position that some client was told of, by a write or a read.
    pub known: Position,
    /// For each open read, what was known before it began.
    expected: SortedMap<CommandId, Position>,
    /// The last read that went back behind that.
    pub stale: Option<Stale>,
    /// The chain when it was looked at last.
    servers: Option<Servers>,
    /// Whether the master took out a server that was alive, against the paper's assumption.
    pub was_wrong: bool,
}

/// A read that went back.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Stale {
    pub node: NodeId,
    pub read: CommandId,
    pub got: Position,
    pub expected: Position,
    was_wrong: bool,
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
        self.watch_master(seen);
        let Some(node) = seen.actor() else { return };
        let complete = seen.disk(node).map_or(0, |disk| disk.complete);
        let answered = seen.memory(node).and_then(|memory| memory.answered);
        if let Some((read, got)) = answered {
            if let Some(expected) = self.expected.remove(&read).filter(|expected| got < *expected) {
                let was_wrong = self.was_wrong;
                self.stale = Some(Stale { node, read, got, expected, was_wrong });
            }
            self.known = self.known.max(got);
        }
        self.known = self.known.max(complete);
    }

    fn watch_master(&mut self, seen: &Transition<'_, Chain>) {
        let Some(now) = servers(seen) else { return };
        let before = self.servers.get_or_insert_with(|| now.clone());
        if now.version > before.version {
            let gone = before.order.iter().filter(|server| !now.order.contains(server));
            let mut alive = gone.filter_map(|server| seen.memory(*server));
            self.was_wrong |= alive.any(|memory| memory.servers.is_some());
            self.servers = Some(now.clone());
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
        sentence: "A read never returns an older state than some client knew of before it began, as long as the master is never wrong.",
        check: |_, ghost| forward(ghost),
    },
];

/// The paper's Update Propagation Invariant: for a server i before a server j in the chain, Hist of j is a
/// prefix of Hist of i (§3).
fn prefix(cluster: &Cluster<'_, Chain>) -> Result<(), Broken> {
    let history = |server: NodeId| -> &[Update] {
        cluster.disk(server).map_or(&[], |disk| disk.history.as_slice())
    };
    let order = servers(cluster).map_or(&[][..], |servers| &servers.order);
    for pair in order.windows(2) {
        let [before, after] = *pair else { continue };
        if !history(before).starts_with(history(after)) {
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
        Some(stale) if !stale.was_wrong => {
            let missing = several((stale.expected - stale.got) as usize, "update");
            let says = format!(
                "Node {} answered without {missing} that a client knew of before.",
                stale.node
            );
            Err(Broken { nodes: vec![stale.node], says })
        }
        _ => Ok(()),
    }
}
