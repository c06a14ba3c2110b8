//! Raft as logs beside their nodes, colored by term, and the votes that a candidate gathers.

use super::invariants::Ghost;
use super::log::Index;
use super::params::election_timeout_us;
use super::state::{Stable, Standing, Volatile, quorum};
use super::view::{op, tone};
use super::{Raft, Timer};
use crate::common::scene::{
    armed_for_us, asking, crashing, meaning, or_blank, ran_for_us, tally, time_left,
};
use crate::common::text::whole_ms;
use engine::sim::scene::{Drawing, Fill, Knob, Level, Log, Piece, Scene, Seat, Slots};
use engine::sim::{Choice, Cluster, NodeId, TimerId, Timers, Tone, Trace};

/// How many entries before the end of the longest log are described. No row has room for more.
const ENTRIES_MAX: Index = 32;

pub fn scene(cluster: &Cluster<'_, Raft>, ghost: &Ghost, trace: &Trace, now_us: u64) -> Scene {
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let longest = disks().map(|(_, disk)| disk.log.last_index()).max().unwrap_or(0);
    let mut scene = Scene::default();
    scene.flows = longest == 0;
    for (node, disk) in disks() {
        let memory = cluster.memory(node);
        let log = log(disk, memory, ghost, longest.saturating_sub(ENTRIES_MAX));
        let is_harmed =
            log.pieces.iter().any(|piece| matches!(piece.fill, Fill::Harm | Fill::Struck));
        let is_leader = memory.is_some_and(Volatile::is_leader);
        if is_harmed && is_leader {
            scene.harms.push((node, "lacks committed entries".to_owned()));
        }
        let note = memory.filter(|_| !is_harmed).and_then(|memory| copies(node, disk, memory));
        let log = log.note(note.unwrap_or_default());
        // Until there is a log, the timeouts race in its place. Votes stand where the log will be, or else at the end of the row until the election is won.
        let row = match memory.and_then(|memory| votes(cluster, node, disk, memory)) {
            votes if longest == 0 => {
                let timeout = memory.and_then(|_| timeout(cluster, node, trace, now_us));
                [(1, or_blank(timeout)), (1, or_blank(votes))]
            }
            Some(votes) if log.length() == 0 => [(4, votes.into()), (5, Drawing::Blank)],
            Some(votes) if !is_leader => [(5, log.into()), (2, votes.into())],
            _ => [(5, log.into()), (2, Drawing::Blank)],
        };
        scene.put(Seat::Node(node), Drawing::Row(row.into()));
    }
    let legend = [
        meaning(Tone::Neutral, Fill::Solid, "known to be committed"),
        meaning(Tone::Neutral, Fill::Outline, "not yet"),
        meaning(tone(2), Fill::Solid, "color: its term"),
    ];
    scene.legend.extend(legend.into_iter().filter(|_| longest > 0));
    let leaders = cluster.up().filter(|(_, _, memory)| memory.is_leader());
    if let Some((node, disk, _)) = leaders.max_by_key(|(_, disk, _)| disk.current_term) {
        let write =
            asking("Write", node, "write").numbers([i64::from(disk.log.last_index() % 1_000)]);
        scene.knobs.extend([Knob::Press(write), crashing(cluster, node)]);
    } else {
        scene.knobs.extend(cluster.ids().find_map(|node| timing_out(cluster, node)));
    }
    scene
}

/// A button that lets a node's election timeout run out now.
fn timing_out(cluster: &Cluster<'_, Raft>, node: NodeId) -> Option<Knob> {
    let world = cluster.world();
    let timer = world
        .slot(node)?
        .timers()
        .find(|timer| timer.armed && timer.code == Timer::Election.code())?;
    let fire = Choice::Fire(TimerId { node, code: timer.code, generation: timer.generation });
    world.enabled(&fire).ok()?;
    Some(Knob::Deed(format!("Let node {node} time out"), fire))
}

/// A node's election timeout, as a bar that rises toward it. A leader keeps the one that made it stand.
fn timeout(cluster: &Cluster<'_, Raft>, node: NodeId, trace: &Trace, now_us: u64) -> Option<Level> {
    let (label, tone, whole_us, passed) = match time_left(cluster, node, Timer::Election, now_us) {
        Some((_, left)) => (
            "timeout (drawn at random)",
            Tone::Follower,
            armed_for_us(cluster, node, Timer::Election)?,
            1.0 - left,
        ),
        None => ("timed out", Tone::Leader, ran_for_us(trace, node, Timer::Election)?, 1.0),
    };
    let end = whole_us as f64 / election_timeout_us(cluster.params()).1.max(1) as f64;
    Some(
        Level::default()
            .label(label)
            .says(whole_ms(whole_us))
            .tone(tone)
            .threshold(end)
            .share(end * passed),
    )
}

fn log(disk: &Stable, memory: Option<&Volatile>, ghost: &Ghost, hidden: Index) -> Log {
    let (log, is_leader) = (&disk.log, memory.is_some_and(Volatile::is_leader));
    let known = memory.map_or(0, |memory| memory.commit_index).max(log.snapshot().last_index);
    let skipped = hidden.max(log.snapshot().last_index).min(log.last_index());
    let entry = |index: Index| {
        let committed = ghost.committed.get(index as usize - 1);
        // A leader must have all that was committed before its term.
        let owed = committed.filter(|one| is_leader && one.in_term < disk.current_term);
        let (entry, fill) = match log.entry(index) {
            Some(own)
                if committed.is_some_and(|one| one.in_term < own.term && one.entry != *own) =>
            {
                (own, Fill::Harm)
            }
            Some(own) => (own, if index <= known { Fill::Solid } else { Fill::Outline }),
            None => (&owed?.entry, Fill::Struck),
        };
        // An entry that replaces another is a new piece.
        let id = (u64::from(index) << 32) + u64::from(entry.term);
        Some(
            Piece::new(id, op(entry.op), tone(entry.term))
                .under(format!("t{}", entry.term))
                .fill(fill),
        )
    };
    Log::default()
        .skipped(skipped as usize)
        .pieces(Vec::from_iter((skipped + 1..).map_while(entry)))
}

/// How many nodes have a leader's last entry, as far as it knows, until that is committed.
fn copies(node: NodeId, disk: &Stable, memory: &Volatile) -> Option<String> {
    let (progress, last) = (&memory.leadership()?.progress, disk.log.last_index());
    let have = progress
        .iter()
        .enumerate()
        .filter(|(at, one)| *at == node.index() || one.match_index >= last);
    (memory.commit_index < last).then(|| format!("{} of {} have it", have.count(), progress.len()))
}

/// The votes that a candidate has received, or that a leader still holds in its term.
fn votes(
    cluster: &Cluster<'_, Raft>,
    node: NodeId,
    disk: &Stable,
    memory: &Volatile,
) -> Option<Slots> {
    let (nodes, needs) = (cluster.nodes(), quorum(cluster.nodes()));
    let voted = |other: &NodeId| {
        cluster
            .disk(*other)
            .is_some_and(|its| (its.current_term, its.voted_for) == (disk.current_term, Some(node)))
    };
    let voters: Vec<NodeId> = match &memory.standing {
        Standing::Follower => return None,
        Standing::PreCandidate(voters) | Standing::Candidate(voters) => voters.clone(),
        Standing::Leader(_) => {
            Some(cluster.ids().filter(voted).collect()).filter(|all: &Vec<_>| all.len() >= needs)?
        }
    };
    let votes = voters.iter().map(|voter| Piece::new(voter.0, voter, tone(disk.current_term)));
    Some(tally(votes, nodes, needs, "votes"))
}
