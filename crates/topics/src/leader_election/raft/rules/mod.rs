//! The rules of Raft.

pub mod election;
pub mod replication;
mod snapshot;

use super::message::{Appended, Message, Verdict};
use super::params::TERMS_CHECKED;
use super::state::{Stable, Volatile};
use super::{Cx, Term, This, Timer};
use engine::sim::NodeId;
use replication::Append;

/// A node starts from its disk and knows of no leader.
pub fn wake(stable: &Stable, cx: &mut Cx<'_>) -> Volatile {
    cx.rule("start from disk");
    election::reset_election_timer(cx);
    let snapshot = stable.log.snapshot();
    Volatile {
        commit_index: snapshot.last_index,
        last_applied: snapshot.last_index,
        register: snapshot.register,
        ..Volatile::default()
    }
}

/// Answers a message from an older term, so that its sender learns of the new one (§5.1).
fn reject_stale(from: NodeId, message: &Message, term: Term, cx: &mut Cx<'_>) {
    let old = message.term();
    cx.say(|| format!("this is from term {old}, which is over: I am in term {term}"));
    match message {
        Message::RequestVote { .. } => {
            cx.rule("reject an old candidate");
            cx.send(from, Message::Vote { term, verdict: Verdict::StaleTerm })
        }
        Message::AppendEntries { .. } => {
            cx.rule("reject an old leader");
            cx.send(from, Message::AppendReply { term, appended: Appended::StaleTerm })
        }
        Message::InstallSnapshot { .. } => {
            cx.rule("reject an old leader");
            cx.send(from, Message::SnapshotReply { term, match_index: 0 })
        }
        _ => {}
    }
}

pub(crate) fn handle_message(
    node: &mut This<'_>,
    from: NodeId,
    message: &Message,
    cx: &mut Cx<'_>,
) {
    // A pre-vote must not touch the receiver's term: that is the point of it.
    if let Message::PreVote { next_term, last_log_index, last_log_term } = message {
        return election::handle_pre_vote(
            node,
            from,
            *next_term,
            *last_log_index,
            *last_log_term,
            cx,
        );
    }
    if message.term() > node.stable.current_term {
        election::adopt_term(node, from, message.term(), cx);
    }
    if message.term() < node.stable.current_term && cx.on(TERMS_CHECKED) {
        return reject_stale(from, message, node.stable.current_term, cx);
    }
    match message {
        Message::PreVote { .. } => {}
        Message::RequestVote { last_log_index, last_log_term, .. } => {
            election::handle_request_vote(node, from, *last_log_index, *last_log_term, cx);
        }
        Message::Vote { verdict, .. } => election::handle_vote(node, from, *verdict, cx),
        Message::AppendEntries {
            prev_log_index, prev_log_term, entries, leader_commit, ..
        } => {
            let append = Append {
                prev_log_index: *prev_log_index,
                prev_log_term: *prev_log_term,
                entries,
                leader_commit: *leader_commit,
            };
            replication::handle_append_entries(node, from, &append, cx);
        }
        Message::AppendReply { appended, .. } => {
            replication::handle_append_reply(node, from, *appended, cx)
        }
        Message::InstallSnapshot { snapshot, .. } => {
            snapshot::handle_install_snapshot(node, from, snapshot, cx)
        }
        Message::SnapshotReply { match_index, .. } => {
            replication::handle_snapshot_reply(node, from, *match_index, cx)
        }
        Message::PreVoteReply { next_term, verdict, .. } => {
            election::handle_pre_vote_reply(node, from, *next_term, *verdict, cx)
        }
    }
}

pub(crate) fn handle_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
    match timer {
        Timer::Election => election::election_timeout(node, cx),
        Timer::Heartbeat => replication::heartbeat(node, cx),
        Timer::LeaderLease => election::leader_lease_ends(node, cx),
        Timer::QuorumCheck => election::check_quorum(node, cx),
    }
}
