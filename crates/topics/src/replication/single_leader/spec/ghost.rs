//! What clients were told, over all of a run: no node knows it, since a leader may be gone.

use crate::common::letter::Letter;
use crate::replication::single_leader::{
    Entry, Epoch, Log, Position, SingleLeader, Stable, Volatile, at, end,
};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, NodeId, Transition};

/// A write that was acknowledged is never lost.
pub const KEPT: &str = "acknowledged-kept";
/// Logs that share a write share everything before it.
pub const MATCH: &str = "logs-match";

/// Writes that count, by position and epoch. With customers it stays empty, and the account has them.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Ghost {
    acknowledged: SortedMap<(Position, Epoch), Acknowledged>,
    /// The last write of each log that a read has returned.
    read: SortedMap<(Position, Epoch), Letter>,
}

/// A write that a client was told of.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub struct Acknowledged {
    pub value: Letter,
}

impl Ghost {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, SingleLeader>) {
        let Some(node) = seen.actor().filter(|_| !seen.world().has_customers()) else { return };
        let Some(Stable { history, .. }) = seen.disk(node) else { return };
        if let Some(last) = history.log.last().filter(|_| is_read(seen.step().choice)) {
            self.read.insert((end(&history.log), last.epoch), last.value);
        }
        let Some(leading) = seen.memory(node).and_then(Volatile::leading) else { return };
        for position in (1..=leading.acknowledged).rev() {
            let Some(entry) = at(&history.log, position) else { continue };
            let key = (position, entry.epoch);
            if entry.epoch != leading.epoch || self.acknowledged.contains_key(&key) {
                break;
            }
            self.acknowledged.insert(key, Acknowledged { value: entry.value });
        }
    }

    /// Writes that clients were told of, by position.
    pub fn acknowledged(&self) -> impl Iterator<Item = (Position, Epoch, Acknowledged)> {
        self.acknowledged.iter().map(|((position, epoch), write)| (*position, *epoch, *write))
    }

    /// Whether a client was told of the write that this epoch's leader put at this position.
    pub fn is_acknowledged(&self, position: Position, epoch: Epoch) -> bool {
        self.acknowledged.contains_key(&(position, epoch))
    }

    /// The acknowledged writes that a log lacks.
    pub fn missing_in(&self, log: &Log) -> impl Iterator<Item = (Position, Epoch, Acknowledged)> {
        self.acknowledged().filter(move |&(position, epoch, Acknowledged { value })| {
            at(log, position) != Some(&Entry { epoch, value })
        })
    }

    /// A write that some read has returned, and that a log lacks.
    pub fn read_but_missing_in(&self, log: &Log) -> Option<Letter> {
        let mut read = self.read.iter().rev();
        let lacks = |(position, epoch), value| at(log, position) != Some(&Entry { epoch, value });
        read.find(|(key, value)| lacks(**key, **value)).map(|(_, value)| *value)
    }

    /// Every later leader has each write that was acknowledged.
    pub fn kept(&self, cluster: &Cluster<'_, SingleLeader>) -> Result<(), Broken> {
        for (node, epoch, log) in leaders(cluster) {
            let lost = self.missing_in(log).find(|(_, of, _)| *of <= epoch);
            if let Some((position, _, write)) = lost {
                let says = format!(
                    "{} at position {position} was acknowledged, and node {node} leads without it.",
                    write.value
                );
                return Err(Broken { nodes: vec![node], says });
            }
        }
        Ok(())
    }
}

/// Whether a client reads. A read is the only command without an argument.
pub fn is_read(choice: &Choice) -> bool {
    matches!(choice, Choice::Command { call, .. } if call.arguments.is_empty())
}

/// Nodes that think they lead, with their epochs and logs.
fn leaders<'a>(
    cluster: &Cluster<'a, SingleLeader>,
) -> impl Iterator<Item = (NodeId, Epoch, &'a Log)> {
    cluster
        .up()
        .filter_map(|(node, disk, memory)| Some((node, memory.leading()?.epoch, &disk.history.log)))
}

/// The latest leader, with its epoch and log.
pub fn latest_leader<'a>(cluster: &Cluster<'a, SingleLeader>) -> Option<(NodeId, Epoch, &'a Log)> {
    leaders(cluster).max_by_key(|(_, epoch, _)| *epoch)
}

/// Where two logs have the same write, they are the same up to there.
pub fn logs_match(cluster: &Cluster<'_, SingleLeader>) -> Result<(), Broken> {
    let logs = || cluster.ids().filter_map(|node| Some((node, &cluster.disk(node)?.history.log)));
    for (one, log) in logs() {
        for (other, others) in logs().filter(|(other, _)| *other > one) {
            if let Some(position) = fork(log, others) {
                let says = format!(
                    "The logs of node {one} and node {other} differ at position {position}, and go on with the same writes."
                );
                return Err(Broken { nodes: vec![one, other], says });
            }
        }
    }
    Ok(())
}

/// The last position at which two logs differ, though they have the same write after it.
fn fork(one: &Log, other: &Log) -> Option<Position> {
    let last = end(one).min(end(other));
    let prefix = Position::try_from(one.shared_len(other)).ok()?;
    let same = |position: &Position| at(one, *position) == at(other, *position);
    let shared = (prefix + 1..=last).rev().find(same)?;
    (1..shared).rev().find(|position| !same(position))
}
