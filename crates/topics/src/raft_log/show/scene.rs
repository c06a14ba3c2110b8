//! All logs below each other, index by index, as the paper draws them. An entry travels down its column,
//! and a line closes in what is committed.

use super::headline::headline;
use super::{entry_in_words, has_outsiders, knobs, shown};
use crate::common::rounds::answered;
use crate::common::scene::{dress_messages, dress_nodes};
use crate::leader_election::raft::Index;
use crate::leader_election::raft::log::Entry;
use crate::leader_election::raft::message::{Appended, Message as RaftMessage};
use crate::leader_election::raft::show::scene::{legend, message_look, node_look, piece_id};
use crate::leader_election::raft::show::tone;
use crate::leader_election::raft::spec::invariants::{Ghost, mismatch};
use crate::leader_election::raft::state::{Stable, Standing, Volatile};
use crate::raft_log::RaftLog;
use crate::raft_log::configuration::{Change, in_words};
use crate::raft_log::message::Message;
use crate::raft_log::spec::members_of;
use engine::sim::scene::{Fill, Log, Piece, Scene, Seat, Table};
use engine::sim::{Cluster, Flight, MessageId, NodeId, Tone, Trace};

/// Short logs are drawn with free places up to this index.
const PLACES_MIN: Index = 5;
/// Up to this length of a log, even a phone has room for the word "term" in each entry.
const SPELLED_OUT_MAX: Index = 6;

/// A node that is up.
pub type Up<'a> = (NodeId, &'a Stable, &'a Volatile);

pub fn scene(cluster: &Cluster<'_, RaftLog>, ghost: &Ghost, trace: &Trace) -> Scene {
    let leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    let leader = leaders.max_by_key(|(_, disk, _)| disk.current_term);

    let mut scene = Scene::default();
    for node in cluster.ids() {
        let note = note(cluster, node, leader).unwrap_or_default();
        let log = log(cluster, node, ghost, leader).unwrap_or_default();
        scene.put(Seat::Node(node), log.note(note));
    }

    let routes = cluster.world().in_flight().filter_map(|flight| route(flight, trace));
    let table = Table::default().column_name("entry").line_label("committed");
    scene.put(Seat::Board, table.routes(Vec::from_iter(routes)));
    scene.headline = Some(headline(cluster, ghost, leader));

    let is_replaced = |node: NodeId| {
        let term = cluster.disk(node).map(|disk| disk.current_term);
        leader.is_some_and(|(_, disk, _)| Some(disk.current_term) > term)
    };
    dress_nodes(&mut scene, cluster, |node, _, memory| node_look(memory, is_replaced(node), true));
    dress_messages(&mut scene, cluster, |id, message| {
        message_look(&message.0, is_replaced(id.from))
    });
    scene.legend = legend(&scene);
    scene.knobs = knobs::knobs(cluster, leader);
    scene
}

/// The column of a message's first entry, or of the entry that a reply confirms or misses. Heartbeats
/// that change nothing, and votes, have none.
fn route(flight: &Flight, trace: &Trace) -> Option<(MessageId, usize)> {
    let has_entries = |Message(message): &Message| matches!(message, RaftMessage::AppendEntries { entries, .. } if !entries.is_empty());
    let message = flight.payload.downcast_ref::<Message>()?;
    let index = match message.0 {
        RaftMessage::AppendEntries { prev_log_index, .. } if has_entries(message) => {
            prev_log_index + 1
        }
        RaftMessage::AppendReply {
            appended: Appended::Conflict { prev_log_index, .. }, ..
        } => prev_log_index,
        RaftMessage::AppendReply { appended: Appended::Matches(index), .. }
            if answered(trace, flight.cause).is_some_and(has_entries) =>
        {
            index
        }
        _ => return None,
    };
    Some((flight.id, index.checked_sub(1)? as usize))
}

/// The first index at which a log has another entry than a later leader's, which will replace it and
/// all after it. It isn't marked while the reader is to find it.
fn conflict(cluster: &Cluster<'_, RaftLog>, disk: &Stable, leader: Up<'_>) -> Option<Index> {
    let (_, leaders, _) = leader;
    if disk.log.last_term() >= leaders.current_term
        || knobs::awaits_repair(cluster, leader).is_some()
    {
        return None;
    }
    let mut entries = disk.log.entries();
    let differing =
        entries.find(|(index, own)| leaders.log.entry(*index).is_some_and(|theirs| theirs != *own));
    differing.map(|(index, _)| index)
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
    let conflict = leader.and_then(|leader| conflict(cluster, disk, leader));

    let (skipped, longest) = shown(cluster);
    let piece = |index: Index, entry: &Entry| piece(index, entry, longest <= SPELLED_OUT_MAX);
    let place = |index: Index| {
        let committed = ghost.committed.get(index as usize - 1);
        // A leader must have all that was committed before its term.
        let owed = committed.filter(|one| leads && one.in_term < disk.current_term);
        let Some(own) = disk.log.entry(index) else {
            return match owed {
                Some(owed) => piece(index, &owed.entry).under("missing").fill(Fill::Struck),
                None => Piece::default().id(u64::from(index) << 32).fill(Fill::Empty),
            };
        };

        let is_other = committed.is_some_and(|one| one.entry != *own);
        let is_harm = unmatched == Some(index) || (is_other && (index <= known || owed.is_some()));
        // A crashed node has forgotten its commitIndex, but its entries stay committed.
        let stays_committed = memory.is_none() && committed.is_some() && !is_other;
        let fill = if index <= known || stays_committed { Fill::Solid } else { Fill::Outline };
        let piece = piece(index, own).fill(fill);
        match () {
            () if is_harm => piece.fill(Fill::Harm),
            () if conflict.is_some_and(|first| index >= first) => {
                piece.tone(Tone::Bad).under("conflict")
            }
            () => piece,
        }
    };

    let pieces = Vec::from_iter((skipped + 1..=longest.max(PLACES_MIN)).map(place));
    let committed = (1..).zip(ghost.committed.iter());
    let safe =
        committed.take_while(|(index, committed)| disk.log.entry(*index) == Some(&committed.entry));
    let line = (!ghost.committed.is_empty()).then(|| safe.count());
    Some(Log::default().skipped(skipped as usize).pieces(pieces).line_after(line))
}

fn piece(index: Index, entry: &Entry, is_spelled_out: bool) -> Piece {
    let piece = Piece::new(piece_id(index, entry), entry_in_words(entry), tone(entry.term));
    match Change::decode(entry.op) {
        Some(_) => piece.under("members"),
        None if is_spelled_out => piece.text(format!("term {}", entry.term)),
        None => piece,
    }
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
        Standing::Follower if !members.contains(node) => Some("not a member".to_owned()),
        _ if has_outsiders(cluster) => Some(format!("members {}", in_words(members))),
        Standing::Leader(_) => Some(format!("leads term {term}")),
        _ => {
            let (_, leaders_disk, leaders_memory) = leader?;
            let progress = leaders_memory.leadership()?.progress.get(node.index())?;
            (disk.log != leaders_disk.log).then(|| format!("nextIndex {}", progress.next_index))
        }
    }
}
