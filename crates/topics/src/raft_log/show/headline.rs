//! What is at stake in the logs: a broken promise, a missing leader, or the fate of the last entry.

use super::scene::Up;
use crate::leader_election::raft::spec::invariants::{Ghost, mismatch};
use crate::leader_election::raft::state::Stable;
use crate::raft_log::RaftLog;
use crate::raft_log::params::COMMIT_ONLY_CURRENT_TERM;
use crate::raft_log::spec::members_of;
use engine::sim::scene::Headline;
use engine::sim::{Cluster, NodeId, Status};

pub fn headline(cluster: &Cluster<'_, RaftLog>, ghost: &Ghost, leader: Option<Up<'_>>) -> Headline {
    if let Some(harm) = harm(cluster, ghost, leader) {
        return Headline::harm(harm);
    }
    let Some((node, disk, _)) = leader else {
        return Headline::calm("No leader, so nothing new is committed");
    };

    let world = cluster.world();
    let members = members_of(cluster, &disk.log);
    let all = members.iter().count();
    let is_in_touch = |other: &NodeId| {
        cluster.status(*other) == Status::Up
            && !world.is_cut(node, *other)
            && !world.is_cut(*other, node)
    };
    let in_touch = members.iter().filter(is_in_touch).count();
    if 2 * in_touch <= all && cluster.status(node) == Status::Up {
        return Headline::harm(format!("The leader reaches {in_touch} of {all}: no majority"));
    }

    let index = disk.log.last_index();
    let Some(entry) = disk.log.entry(index) else {
        return Headline::calm("The leader’s log is empty");
    };
    let has_it = |other: &NodeId| {
        cluster.disk(*other).is_some_and(|own| own.log.entry(index) == Some(entry))
    };
    let holders = members.iter().filter(has_it).count();
    let copies = format!("Entry {index}: {holders} of {all} copies");
    Headline::calm(match ghost.committed.get(index as usize - 1) {
        Some(committed) if committed.entry == *entry => format!("{copies}, committed"),
        _ if entry.term < disk.current_term && cluster.params().on(COMMIT_ONLY_CURRENT_TERM) => {
            format!("Entry {index} waits for an entry of term {}", disk.current_term)
        }
        _ if 2 * holders > all => format!("{copies}, waiting for OKs"),
        _ => format!("{copies}, not committed yet"),
    })
}

fn harm(cluster: &Cluster<'_, RaftLog>, ghost: &Ghost, leader: Option<Up<'_>>) -> Option<String> {
    for (index, committed) in (1..).zip(ghost.committed.iter()) {
        let lacks = |disk: &Stable| disk.log.entry(index) != Some(&committed.entry);
        if leader.is_some_and(|(_, disk, _)| committed.in_term < disk.current_term && lacks(disk)) {
            return Some(format!("The leader lacks committed entry {index}"));
        }
        let has_applied = |disk: &Stable, known| index <= disk.log.last_index().min(known);
        if cluster
            .up()
            .any(|(_, disk, memory)| has_applied(disk, memory.commit_index) && lacks(disk))
        {
            return Some(format!("Nodes applied different entries at index {index}"));
        }
    }

    let (_, leaders, _) = leader?;
    let mut disks = cluster.ids().filter_map(|node| cluster.disk(node));
    let index = disks.find_map(|disk| mismatch(&disk.log, &leaders.log, 0))?;
    Some(format!("Logs that share an entry differ at index {index}"))
}
