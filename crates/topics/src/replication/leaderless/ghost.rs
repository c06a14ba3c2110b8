//! What clients were told, over all of a run: which write a read has to see.

use super::params::{Command, Quorums};
use super::{Answered, Leaderless, Record, Stamp};
use crate::common::quorum::intersect;
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, CommandId, Commands, NodeId, Transition};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// The newest write that was acknowledged.
    pub acknowledged: Option<Record>,
    /// For each read that is open, the newest write that was acknowledged before it began.
    expected: SortedMap<CommandId, Record>,
    /// The last read that missed such a write.
    pub stale: Option<Stale>,
}

/// A read that missed a write.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Stale {
    pub node: NodeId,
    pub read: CommandId,
    pub expected: Record,
    pub got: Option<Record>,
    /// Whether any two quorums were to overlap.
    is_promised: bool,
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Leaderless>) {
        if let Choice::Command { id, call, .. } = seen.step().choice
            && Command::parse(call) == Ok(Command::Read)
            && let Some(record) = self.acknowledged
        {
            self.expected.insert(*id, record);
        }
        let Some(node) = seen.actor() else { return };
        let Some(answered) = seen.memory(node).and_then(|memory| memory.answered) else { return };
        let Answered { client, is_write, record } = answered;
        let stamp = |record: Option<Record>| -> Option<Stamp> { record.map(|record| record.stamp) };
        if is_write {
            if stamp(self.acknowledged) < stamp(record) {
                self.acknowledged = record;
            }
        } else if let Some(expected) = self.expected.remove(&client)
            && stamp(record) < Some(expected.stamp)
        {
            let Quorums { n, w, r } = Quorums::of(seen.params(), seen.nodes());
            let is_promised = intersect(n, w, r);
            self.stale = Some(Stale { node, read: client, expected, got: record, is_promised });
        }
    }

    /// "Setting R and W such that R + W > N yields a quorum-like system" (§4.5).
    pub fn fresh(&self, _: &Cluster<'_, Leaderless>) -> Result<(), Broken> {
        match &self.stale {
            Some(stale) if stale.is_promised => {
                let says = format!(
                    "Node {} answered {}, although {} had been acknowledged before the read began.",
                    stale.node,
                    value(stale.got),
                    stale.expected.value
                );
                Err(Broken { nodes: vec![stale.node], says })
            }
            _ => Ok(()),
        }
    }
}

/// "X", or "nothing".
pub fn value(record: Option<Record>) -> String {
    record.map_or_else(|| "nothing".to_owned(), |record| record.value.to_string())
}
