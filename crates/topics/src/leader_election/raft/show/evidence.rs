//! What the nodes have forgotten and the picture still shows, read from the recent trace.

use crate::common::scene::{arrived, recent, sent};
use crate::leader_election::raft::Raft;
use crate::leader_election::raft::log::{Entry, Index, Log, Term};
use crate::leader_election::raft::message::{Message, Verdict};
use engine::sim::sorted::sort_by_key;
use engine::sim::{Cluster, NodeId, Trace};

/// The nodes whose votes have reached a candidate in a term, in their order, each with its time.
pub fn votes_for(node: NodeId, term: Term, trace: &Trace) -> Vec<(NodeId, u64)> {
    let granted = Message::Vote { term, verdict: Verdict::Granted };
    let mut votes: Vec<(NodeId, u64)> = Vec::new();
    for (event, flight, message) in arrived::<Raft>(trace) {
        if flight.id.to == node && *message == granted {
            votes.retain(|(voter, _)| *voter != flight.id.from);
            votes.insert(0, (flight.id.from, event.time_us));
        }
    }
    votes
}

/// The entries that a node has deleted, until its log grows again.
pub fn deleted(
    cluster: &Cluster<'_, Raft>,
    node: NodeId,
    log: &Log,
    trace: &Trace,
) -> Vec<(Index, Entry)> {
    let has_grown = |rules: &[&str]| rules.iter().any(|rule| rule.starts_with("append "));
    let last = recent(trace).find(|event| event.actor == Some(node) && has_grown(&event.rules));
    if !last.is_some_and(|event| event.rules.contains(&"delete conflicting entries")) {
        return Vec::new();
    }

    // It held what it sent as a leader, and what it took as a follower.
    let own = sent(cluster, trace).filter(|(flight, _)| flight.id.from == node);
    let taken = arrived::<Raft>(trace)
        .filter(|(event, flight, _)| flight.id.to == node && has_grown(&event.rules));
    let mut gone = Vec::new();
    for message in own.map(|(_, message)| message).chain(taken.map(|(.., message)| message)) {
        if let Message::AppendEntries { prev_log_index, entries, .. } = message {
            let held = (prev_log_index + 1..).zip(entries.iter().copied());
            gone.extend(held.filter(|(index, entry)| !log.holds(*index, entry.term)));
        }
    }
    sort_by_key(&mut gone, |(index, entry)| (*index, entry.term));
    gone.dedup();
    gone
}
