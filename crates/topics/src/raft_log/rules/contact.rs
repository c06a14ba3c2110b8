//! How long a leader counts as alive. While it does, removed servers are ignored (thesis §4.2.3). That
//! has to end when it loses its majority (§6.2): a candidate may have joined without its knowledge.

use super::server;
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::message::Message;
use crate::leader_election::raft::state::Standing;
use crate::leader_election::raft::{self, Server, Term, Timer};
use crate::raft_log::params::{self, SLOW_TIMERS};
use crate::raft_log::{Cx, This};
use engine::sim::NodeId;

/// A removed server hears no heartbeats, and its elections would depose each leader. The thesis ignores
/// all candidates while a leader is heard (§4.2.3); here members may still stand, so that the reader
/// can force an election.
pub fn ignores_candidate(
    node: &This<'_>,
    members: Members,
    candidate: NodeId,
    last_log_term: Term,
    cx: &mut Cx<'_>,
) -> bool {
    // Only a later leader can have made an entry of a later term.
    let is_leader_replaced = last_log_term > node.stable.current_term;
    if members.contains(candidate) || node.volatile.leader.is_none() || is_leader_replaced {
        return false;
    }
    cx.rule("ignore an outsider");
    cx.say(|| format!("node {candidate} is no member, and I know a leader: I ignore it"));
    true
}

/// A follower that is behind cannot tell who was removed. If it passed a removed server's term on to
/// the leader, a long repair would start over with each election. Slow timers leave time for a repair.
pub fn ignores_all_candidates(node: &This<'_>, cx: &mut Cx<'_>) -> bool {
    if !node.volatile.leader_alive || cx.on(SLOW_TIMERS) {
        return false;
    }
    cx.rule("let a repair finish");
    cx.say(|| "a leader is repairing my log: I ignore all candidates".to_owned());
    true
}

/// Notes who has answered a leader, and whether a follower's log is under repair.
pub fn note_message(server: &mut Server<'_>, from: NodeId, message: &Message) {
    if message.term() != server.stable.current_term {
        return;
    }
    match (message, &mut server.volatile.standing) {
        (Message::AppendReply { .. }, Standing::Leader(leadership)) if leadership.checks_quorum => {
            if let Some(progress) = leadership.progress.get_mut(from.index()) {
                progress.heard = true;
            }
        }
        (Message::AppendEntries { prev_log_index, prev_log_term, .. }, Standing::Follower) => {
            server.volatile.leader_alive =
                !server.stable.log.holds(*prev_log_index, *prev_log_term);
        }
        _ => {}
    }
}

/// A leader's time starts when it takes over, and again whenever a majority of the members has answered.
pub fn watch_majority(server: &mut Server<'_>, cx: &mut Cx<'_>) {
    let Standing::Leader(leadership) = &mut server.volatile.standing else { return };
    // A leader that counts every node has no outsider to ignore, and behaves as in lesson 8.
    if server.members == Members::all(cx.nodes()) {
        leadership.checks_quorum = false;
        return cx.cancel_timer(Timer::QuorumCheck);
    }

    let has_answered = |member: &NodeId| {
        let progress = leadership.progress.get(member.index());
        *member == cx.me() || progress.is_some_and(|progress| progress.heard)
    };
    let answered = server.members.iter().filter(has_answered).count();
    if leadership.checks_quorum && answered < server.members.quorum() {
        return;
    }

    leadership.checks_quorum = true;
    for progress in &mut leadership.progress {
        progress.heard = false;
    }
    let (_, most_us) = raft::election_timeout_us(&params::of_raft(cx.params()));
    cx.set_timer(Timer::QuorumCheck, most_us);
}

/// That time is up. Without its heartbeats, its followers soon stop ignoring candidates too.
pub fn step_down_unheard(node: &mut This<'_>, members: Members, cx: &mut Cx<'_>) {
    cx.rule("step down without a majority");
    cx.say(|| "no majority of the members has answered in time: I step down".to_owned());
    server::step(node, members, cx, &raft::become_follower);
}
