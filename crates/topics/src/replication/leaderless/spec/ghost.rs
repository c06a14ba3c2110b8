//! What clients were told, over all of a run: which write a read has to see. One write replaces
//! another if it begins after that one was acknowledged or read, whatever their timestamps say.

use crate::replication::leaderless::{Answered, Leaderless, Record, Stamp, is_older, newer};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, CommandId, NodeId, Transition};

/// History that no node has.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    /// The acknowledged write with the latest timestamp: the one that copies converge to.
    pub acknowledged: Option<Record>,
    /// The latest timestamp that was acknowledged to the node that measures.
    measured: Option<Stamp>,
    /// All writes that a client knows of, by an acknowledgement or a read, in that order.
    told: Vec<Record>,
    /// Those of them that only reads have shown.
    only_read: Vec<Record>,
    /// How many of them are replaced, and by which acknowledged write.
    replaced: Option<(usize, Record)>,
    /// For each open request: the length of `told`, and `replaced`, when it began.
    open: SortedMap<CommandId, (usize, Option<(usize, Record)>)>,
    /// The last read that missed a write.
    pub stale: Option<Stale>,
    /// The latest read, if it missed a write that only an earlier read had shown.
    pub went_back: Option<Stale>,
    /// The quorum of the latest acknowledged write, a bit for each node.
    pub write_quorum: u8,
    /// That of the latest answered read.
    pub read_quorum: u8,
}

/// A read that missed a write.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Stale {
    pub node: NodeId,
    pub read: CommandId,
    pub expected: Record,
    pub got: Option<Record>,
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Leaderless>) {
        if seen.world().has_customers() {
            return self.observe_latest(seen).unwrap_or(());
        }
        if let Choice::Command { id, .. } = seen.step().choice {
            self.open.insert(*id, (self.told.len(), self.replaced));
        }
        let Some(node) = seen.actor() else { return };
        let Some(memory) = seen.memory(node) else { return };
        self.measured = self.measured.max(memory.meter.expects.map(|(stamp, _)| stamp));
        let Some(answered) = memory.answered else { return };
        let Answered { client, is_write, quorum, record } = answered;
        let Some((told, replaced)) = self.open.remove(&client) else { return };
        if is_write {
            self.write_quorum = quorum;
        } else {
            self.read_quorum = quorum;
            let mut earlier = self.told.iter().take(told).copied();
            let missed = earlier
                .rfind(|shown| self.only_read.contains(shown) && is_older(record, Some(*shown)));
            self.went_back =
                missed.map(|expected| Stale { node, read: client, expected, got: record });
        }

        if let Some(write) = record.filter(|_| is_write) {
            self.acknowledged = newer(self.acknowledged, record);
            self.told.push(write);
            self.only_read.retain(|read| *read != write);
            if self.replaced.is_none_or(|(count, _)| count < told) {
                self.replaced = Some((told, write));
            }
        } else if let Some((count, expected)) = replaced
            && record.is_none_or(|got| self.told.iter().take(count).any(|old| *old == got))
        {
            self.stale = Some(Stale { node, read: client, expected, got: record });
        } else if let Some(read) = record.filter(|read| !self.told.contains(read)) {
            self.told.push(read);
            self.only_read.push(read);
        }
    }

    /// With customers the account judges the reads, and only the latest writes are kept here.
    fn observe_latest(&mut self, seen: &Transition<'_, Leaderless>) -> Option<()> {
        let Answered { is_write, record, .. } = seen.memory(seen.actor()?)?.answered?;
        if is_write {
            self.acknowledged = newer(self.acknowledged, record);
        } else if is_older(self.latest_known(), record) {
            self.only_read = Vec::from_iter(record);
        }
        Some(())
    }

    /// The write with the latest timestamp that any client knows of.
    pub fn latest_known(&self) -> Option<Record> {
        self.only_read.iter().fold(self.acknowledged, |latest, read| newer(latest, Some(*read)))
    }

    /// Whether a copy has an earlier timestamp than an acknowledged write, also a measured one.
    pub fn is_outdated(&self, copy: Record) -> bool {
        is_older(Some(copy), self.acknowledged) || Some(copy.stamp) < self.measured
    }

    /// Whether that write was acknowledged.
    pub fn was_told(&self, write: &Record) -> bool {
        self.told.contains(write) && !self.only_read.contains(write)
    }

    /// No read has missed a write, not even one of the client that measures.
    pub fn fresh(&self, cluster: &Cluster<'_, Leaderless>) -> Result<(), Broken> {
        if let Some(stale) = &self.stale {
            let says = format!(
                "Node {} answered {}, although {} had been acknowledged before the read began.",
                stale.node,
                value(stale.got),
                stale.expected.value
            );
            return Err(Broken { nodes: vec![stale.node], says });
        }
        let last = NodeId(cluster.nodes().saturating_sub(1));
        if cluster.memory(last).is_some_and(|memory| memory.meter.total().1 > 0) {
            let says = "The node that measures has missed its own acknowledged write.".to_owned();
            return Err(Broken { nodes: vec![last], says });
        }
        Ok(())
    }
}

/// "X", or "nothing".
pub fn value(record: Option<Record>) -> String {
    record.map_or_else(|| "nothing".to_owned(), |record| record.value.to_string())
}
