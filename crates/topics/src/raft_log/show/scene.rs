//! All logs below each other, index by index, as the paper draws them.

use super::{entry_in_words, has_outsiders, knobs, shown};
use crate::leader_election::raft::Index;
use crate::leader_election::raft::log::Entry;
use crate::leader_election::raft::show::scene::{legend, piece_id};
use crate::leader_election::raft::show::tone;
use crate::leader_election::raft::spec::invariants::{Ghost, mismatch};
use crate::leader_election::raft::state::{Stable, Standing, Volatile};
use crate::raft_log::RaftLog;
use crate::raft_log::configuration::in_words;
use crate::raft_log::spec::members_of;
use engine::sim::scene::{Fill, Log, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId};

/// A node that is up.
pub type Up<'a> = (NodeId, &'a Stable, &'a Volatile);

pub fn scene(cluster: &Cluster<'_, RaftLog>, ghost: &Ghost) -> Scene {
    let leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    let leader = leaders.max_by_key(|(_, disk, _)| disk.current_term);

    let mut scene = Scene::default();
    for node in cluster.ids() {
        let note = note(cluster, node, leader).unwrap_or_default();
        let log = log(cluster, node, ghost, leader).unwrap_or_default();
        scene.put(Seat::Node(node), log.note(note));
    }

    scene.legend = legend(&scene);
    scene.knobs = knobs::knobs(cluster, leader);
    scene
}

fn log(
    cluster: &Cluster<'_, RaftLog>,
    node: NodeId,
    ghost: &Ghost,
    leader: Option<Up<'_>>,
) -> Option<Log> {
    let disk = cluster.disk(node)?;
    let memory = cluster.memory(node);
    let known = memory.map_or(0, |memory| memory.commit_index);
    let leads = memory.is_some_and(Volatile::is_leader);
    let unmatched = leader.and_then(|(_, theirs, _)| mismatch(&disk.log, &theirs.log, 0));

    let place = |index: Index| {
        let committed = ghost.committed.get(index as usize - 1);
        // A leader must have all that was committed before its term.
        let owed = committed.filter(|one| leads && one.in_term < disk.current_term);
        let Some(own) = disk.log.entry(index) else {
            return Some(piece(index, &owed?.entry).fill(Fill::Struck));
        };

        let is_other = committed.is_some_and(|one| one.entry != *own);
        let is_harm = unmatched == Some(index) || (is_other && (index <= known || owed.is_some()));
        // A crashed node has forgotten its commitIndex, but its entries stay committed.
        let stays_committed = memory.is_none() && committed.is_some() && !is_other;
        let fill = if index <= known || stays_committed { Fill::Solid } else { Fill::Outline };
        Some(piece(index, own).fill(fill).filled_if(!is_harm, Fill::Harm))
    };

    let skipped = shown(cluster).0.min(disk.log.last_index());
    let pieces = Vec::from_iter((skipped + 1..).map_while(place));
    Some(Log::default().skipped(skipped as usize).pieces(pieces))
}

fn piece(index: Index, entry: &Entry) -> Piece {
    Piece::new(piece_id(index, entry), entry_in_words(entry), tone(entry.term))
}

/// The one thing about a node that decides what happens to its log next.
fn note(cluster: &Cluster<'_, RaftLog>, node: NodeId, leader: Option<Up<'_>>) -> Option<String> {
    let disk = cluster.disk(node)?;
    let memory = cluster.memory(node)?;
    let members = members_of(cluster, &disk.log);
    let term = disk.current_term;

    match &memory.standing {
        Standing::Candidate(votes) => {
            Some(format!("has {} of {} votes", votes.len(), members.count()))
        }
        Standing::Follower if !members.contains(node) => Some("no member".to_owned()),
        _ if has_outsiders(cluster) => Some(format!("members {}", in_words(members))),
        Standing::Leader(_) => Some(format!("leads term {term}")),
        _ => {
            let (_, leaders_disk, leaders_memory) = leader?;
            let progress = leaders_memory.leadership()?.progress.get(node.index())?;
            (disk.log != leaders_disk.log).then(|| format!("nextIndex {}", progress.next_index))
        }
    }
}
