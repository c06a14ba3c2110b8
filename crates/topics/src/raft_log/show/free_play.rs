//! What a fault does to the log: an entry is committed anyway, is stuck, or is overwritten. Elections
//! and lost messages get lesson 8's answers.

use crate::common::absence::absent;
use crate::common::quorum::majority;
use crate::leader_election::raft::message::range;
use crate::leader_election::raft::show::free_play::{
    disrupter, elected, is_stuck, leader, of_leadership,
};
use crate::leader_election::raft::spec::invariants::Ghost;
use crate::leader_election::raft::{Index, Log};
use crate::raft_log::RaftLog;
use crate::raft_log::configuration::Configuration;
use engine::sim::free_play::{Aftermath, Answer, Ask, Fault, Outcome, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, RaftLog>;
type Nodes<'a> = Cluster<'a, RaftLog>;

/// Short, so that the entry is committed before a follower that is cut off times out.
const PAUSE_MS: u32 = 10;

pub fn consequence(after: &After<'_>) -> Option<Answer> {
    let answer = succeeded_leader(after)
        .or_else(|| of_leadership(after))
        .or_else(|| repaired(after))
        .or_else(|| committed(after))
        .or_else(|| uncommitted(after));
    // The sentences count a majority of all nodes.
    answer.filter(|_| are_all_members(after))
}

/// One more entry, if there is a leader to take it.
pub fn next_work(cluster: &Nodes<'_>, _: &Ghost) -> Work {
    match leader(cluster) {
        Some(leader) => Work::Requests(vec![Ask::new(PAUSE_MS, leader, "write")]),
        None => Work::Ongoing,
    }
}

fn are_all_members(cluster: &Nodes<'_>) -> bool {
    let nodes = cluster.nodes();
    let mut disks = cluster.ids().filter_map(|node| cluster.disk(node));
    disks.all(|disk| Configuration::of(&disk.log, nodes, cluster.params()).members.count() == nodes)
}

/// The first entry of `log` that `other` doesn't have.
fn first_missing(log: &Log, other: &Log) -> Option<Index> {
    log.entries().find(|(index, entry)| !other.holds(*index, entry.term)).map(|(index, _)| index)
}

fn succeeded_leader(after: &After<'_>) -> Option<Answer> {
    let node = elected(after).filter(|_| after.forgotten().is_some_and(|old| old.is_leader()))?;
    let disk = after.disk(node)?;
    let (index, last) = (1..).zip(after.ghost().committed.iter()).last()?;
    disk.log.holds(index, last.entry.term).then(|| {
        let term = disk.current_term;
        Answer::harmless(format!(
            "Node {node} takes over in term {term}, and nothing committed is lost: its log has {}.",
            range(1, index)
        ))
    })
}

/// Whether a repair has brought this node back, or has given the leader a log to mend there.
fn is_returning(after: &After<'_>, node: NodeId, leader: NodeId) -> bool {
    let at_fault = after.at_fault();
    let end = |node| at_fault.disk(node).map(|disk| (disk.log.last_index(), disk.log.last_term()));
    match after.fault() {
        Fault::Restart(back) => back == node,
        Fault::Heal => after.can_talk(node, leader) && end(node) != end(leader),
        _ => false,
    }
}

fn repaired(after: &After<'_>) -> Option<Answer> {
    let (id, _) = after.delivered()?;
    let leader = id.from;
    let node = id.to;
    if !is_returning(after, node, leader) {
        return None;
    }

    let before = &after.actor_before()?.stable.log;
    let log = &after.disk(node)?.log;
    if let Some(index) = first_missing(before, log) {
        let committed = after.ghost().committed.get(index as usize - 1);
        let was_committed = committed.is_some_and(|known| before.holds(index, known.entry.term));
        let (outcome, kind) = if was_committed {
            (Outcome::Harmful, "committed")
        } else {
            (Outcome::Harmless, "uncommitted")
        };
        return Some(Answer::new(
            outcome,
            format!(
                "Node {node} now follows node {leader}, which overwrites its {kind} entry {index}."
            ),
        ));
    }
    let entries = range(first_missing(log, before)?, log.last_index());
    Some(Answer::harmless(format!(
        "Node {node} catches up: it keeps the log that it had, and leader {leader} sends it \
         {entries}."
    )))
}

fn committed(after: &After<'_>) -> Option<Answer> {
    let leader = leader(after).filter(|leader| after.event().actor == Some(*leader))?;
    let index = after.memory(leader)?.commit_index;
    let is_new = index > after.actor_before()?.volatile.as_ref()?.commit_index;
    let has_more_to_show = after.dropped().is_some()
        || is_stuck(after)
        || disrupter(after).is_some()
        || after.ids().any(|node| is_returning(after, node, leader));
    if !is_new || has_more_to_show {
        return None;
    }

    let copies = format!("{} of {} copies", majority(after.nodes()), after.nodes());
    Some(Answer::harmless(match absent(after.world(), leader, after.ids()) {
        Some(absent) => {
            format!("{absent}, but node {leader} commits entry {index}: {copies} are enough.")
        }
        None => format!(
            "Node {leader} reaches every follower, and commits entry {index} once it has {copies}."
        ),
    }))
}

fn uncommitted(after: &After<'_>) -> Option<Answer> {
    let leader = leader(after).filter(|_| after.is_silent() && is_stuck(after))?;
    let index = after.disk(leader)?.log.last_index();
    if index <= after.memory(leader)?.commit_index {
        return None;
    }
    let needed = majority(after.nodes());
    let absent = absent(after.world(), leader, after.ids())?;
    Some(Answer::waiting(format!(
        "Node {leader} can't commit entry {index}: {needed} nodes must confirm it, but {absent}."
    )))
}
