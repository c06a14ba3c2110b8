//! Leader election (§5.2, §5.4.1; pre-vote: thesis §9.6; quorum check: thesis §6.2).

use super::replication;
use crate::common::votes;
use crate::leader_election::raft::log::Term;
use crate::leader_election::raft::message::{Message, Verdict};
use crate::leader_election::raft::params::{
    self, CHECK_QUORUM, LOG_UP_TO_DATE_CHECK, NOOP_ON_ELECTION, PRE_VOTE, VOTE_ONCE_A_TERM,
};
use crate::leader_election::raft::state::{Leadership, Standing, quorum};
use crate::leader_election::raft::{Cx, This, Timer};
use engine::sim::NodeId;

/// Starts the election timer over, with a new random time.
pub fn reset_election_timer(cx: &mut Cx<'_>) {
    let (low_us, high_us) = params::election_timeout_us(cx.params());
    cx.set_timer_between(Timer::Election, low_us, high_us);
}

/// "If election timeout elapses without receiving AppendEntries RPC from current leader or granting
/// vote to candidate: convert to candidate."
pub fn election_timeout(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.is_leader() {
        return;
    }
    cx.rule("time out");
    match node.volatile.leader {
        Some(leader) => cx.say(|| format!("I stop waiting for leader {leader}")),
        None => cx.say(|| "I know of no leader, and my election timeout expired".to_owned()),
    }
    node.volatile.leader = None;
    node.volatile.leader_alive = false;
    if cx.on(PRE_VOTE) { start_pre_vote(node, cx) } else { start_election(node, cx) }
}

/// Asks everyone whether it could win, before it disturbs them with a new term (thesis §9.6).
fn start_pre_vote(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("ask for pre-votes");
    let next_term = node.stable.current_term + 1;
    node.volatile.standing = Standing::PreCandidate(vec![cx.me()]);
    reset_election_timer(cx);
    if quorum(cx.nodes()) == 1 {
        return start_election(node, cx);
    }
    let (last_log_index, last_log_term) =
        (node.stable.log.last_index(), node.stable.log.last_term());
    cx.say(|| {
        format!("I ask whether I could win term {next_term}; my own term stays {}", next_term - 1)
    });
    cx.broadcast(Message::PreVote { next_term, last_log_index, last_log_term });
}

/// "Increment currentTerm, vote for self, reset election timer, send RequestVote RPCs to all other
/// servers."
pub fn start_election(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("start an election");
    let me = cx.me();
    node.stable.current_term += 1;
    node.stable.voted_for = Some(me);
    node.volatile.leader = None;
    // A server that is being removed does not count its own vote (thesis §4.2.2).
    let votes = if node.members.contains(me) { vec![me] } else { Vec::new() };
    let got = votes.len();
    node.volatile.standing = Standing::Candidate(votes);
    reset_election_timer(cx);
    let (term, needed) = (node.stable.current_term, node.members.quorum());
    let nodes = node.members.count();
    cx.say(|| {
        format!("I stand for term {term}, vote for myself, and need {needed} of {nodes} votes")
    });
    if got >= needed {
        return become_leader(node, cx);
    }
    let (last_log_index, last_log_term) =
        (node.stable.log.last_index(), node.stable.log.last_term());
    for peer in node.members.except(me) {
        cx.send(peer, Message::RequestVote { term, last_log_index, last_log_term });
    }
}

/// Whether a candidate's log may lead: it is at least as up to date as the voter's (§5.4.1), unless
/// that rule is off.
fn may_lead(node: &This<'_>, last_log_index: u32, last_log_term: Term, cx: &Cx<'_>) -> bool {
    !cx.on(LOG_UP_TO_DATE_CHECK) || node.stable.log.is_no_newer_than(last_log_index, last_log_term)
}

/// "If votedFor is null or candidateId, and candidate's log is at least as up-to-date as receiver's
/// log, grant vote."
pub fn handle_request_vote(
    node: &mut This<'_>,
    from: NodeId,
    last_log_index: u32,
    last_log_term: Term,
    cx: &mut Cx<'_>,
) {
    cx.rule("decide on a vote");
    let term = node.stable.current_term;
    let taken = node.stable.voted_for.filter(|other| *other != from && cx.on(VOTE_ONCE_A_TERM));
    let verdict = if let Some(other) = taken {
        cx.say(|| format!("no: I already voted for node {other} in term {term}"));
        Verdict::AlreadyVoted(other)
    } else if !may_lead(node, last_log_index, last_log_term, cx) {
        let (index, last_term) = (node.stable.log.last_index(), node.stable.log.last_term());
        cx.say(|| format!("no: my log ends with entry {index} of term {last_term}, and node {from}'s is less up to date"));
        Verdict::StaleLog
    } else {
        cx.say(|| format!("yes: node {from} has my vote in term {term}"));
        node.stable.voted_for = Some(from);
        if !node.volatile.is_leader() {
            reset_election_timer(cx);
        }
        Verdict::Granted
    };
    cx.send(from, Message::Vote { term, verdict });
}

/// "If votes received from majority of servers: become leader."
pub fn handle_vote(node: &mut This<'_>, from: NodeId, verdict: Verdict, cx: &mut Cx<'_>) {
    let term = node.stable.current_term;
    let Standing::Candidate(votes) = &mut node.volatile.standing else {
        return cx.say(|| {
            format!("I am no longer a candidate, so the answer of node {from} changes nothing")
        });
    };
    cx.rule("count votes");
    if verdict != Verdict::Granted {
        return cx.say(|| format!("node {from} does not vote for me in term {term}"));
    }
    votes::add(votes, from);
    let (got, needed) = (votes.len(), node.members.quorum());
    cx.say(|| format!("node {from} votes for me: I have {got} of the {needed} votes I need"));
    if got >= needed {
        become_leader(node, cx);
    }
}

/// "Upon election: send initial empty AppendEntries RPCs (heartbeat) to each server"; nextIndex
/// starts after the leader's last entry.
fn become_leader(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("take over as leader");
    let (me, term) = (cx.me(), node.stable.current_term);
    cx.say(|| format!("I have a majority: I lead term {term}"));
    node.volatile.standing = Standing::Leader(Leadership::new(&node.stable.log, cx.nodes()));
    node.volatile.leader = Some(me);
    node.volatile.leader_alive = false;
    cx.cancel_timer(Timer::Election);
    if cx.on(PRE_VOTE) {
        cx.cancel_timer(Timer::LeaderLease);
    }
    if cx.on(NOOP_ON_ELECTION) {
        replication::append_noop(node, cx);
    }
    replication::heartbeat(node, cx);
}

/// Drops what only a candidate or a leader has. A leader's clients get no answer: their entries
/// may still be committed.
pub fn become_follower(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.is_leader() {
        cx.cancel_timer(Timer::Heartbeat);
        cx.cancel_timer(Timer::QuorumCheck);
        node.volatile.leader = None;
        reset_election_timer(cx);
    }
    node.volatile.standing = Standing::Follower;
}

/// "If RPC request or response contains term T > currentTerm: set currentTerm = T, convert to
/// follower."
pub fn adopt_term(node: &mut This<'_>, from: NodeId, term: Term, cx: &mut Cx<'_>) {
    cx.rule("adopt a newer term");
    let old = node.stable.current_term;
    if node.volatile.is_leader() {
        cx.say(|| format!("node {from} is in term {term}, so my term {old} is over: I step down"));
    } else {
        cx.say(|| format!("node {from} is in term {term}: I leave term {old}"));
    }
    become_follower(node, cx);
    node.stable.current_term = term;
    node.stable.voted_for = None;
    node.volatile.leader = None;
    node.volatile.leader_alive = false;
}

/// A valid message from a leader arrived: the node follows it and its election timer starts over
/// (§5.2). Returns whether it does: one that leads the same term itself ignores the other.
pub fn follow(node: &mut This<'_>, leader: NodeId, cx: &mut Cx<'_>) -> bool {
    let term = node.stable.current_term;
    if node.volatile.is_leader() {
        // Election safety rules this out while all rules are on.
        cx.say(|| format!("node {leader} claims to lead, but I lead term {term}: I ignore it"));
        return false;
    }
    if !matches!(node.volatile.standing, Standing::Follower) {
        cx.rule("give way to a leader");
        cx.say(|| format!("node {leader} leads term {term}: I stop standing for election"));
        become_follower(node, cx);
    }
    cx.rule("hear from the leader");
    node.volatile.leader = Some(leader);
    reset_election_timer(cx);
    if cx.on(PRE_VOTE) {
        node.volatile.leader_alive = true;
        let (least_us, _) = params::election_timeout_us(cx.params());
        cx.set_timer(Timer::LeaderLease, least_us);
    }
    true
}

/// The shortest election timeout has passed since the node heard from the leader.
pub fn leader_lease_ends(node: &mut This<'_>, cx: &mut Cx<'_>) {
    node.volatile.leader_alive = false;
    cx.say(|| {
        "I have not heard from the leader for a while: from now on I grant pre-votes".to_owned()
    });
}

/// Thesis §9.6: yes only if the log is up to date and the node heard from no leader within the
/// shortest election timeout. It promises nothing: neither term nor vote change.
pub fn handle_pre_vote(
    node: &This<'_>,
    from: NodeId,
    next_term: Term,
    last_log_index: u32,
    last_log_term: Term,
    cx: &mut Cx<'_>,
) {
    cx.rule("answer a pre-vote");
    let term = node.stable.current_term;
    let verdict = if next_term <= term {
        cx.say(|| format!("no: I am already in term {term}"));
        Verdict::StaleTerm
    } else if node.volatile.is_leader() || node.volatile.leader_alive {
        cx.say(|| {
            format!("no: term {term} has a leader, so there is no need for term {next_term}")
        });
        Verdict::LeaderAlive
    } else if !may_lead(node, last_log_index, last_log_term, cx) {
        cx.say(|| "no: my log is more up to date".to_owned());
        Verdict::StaleLog
    } else {
        cx.say(|| format!("yes: node {from} could have my vote in term {next_term}"));
        Verdict::Granted
    };
    cx.send(from, Message::PreVoteReply { term, next_term, verdict });
}

/// With pre-votes from a majority, the election is worth a new term.
pub fn handle_pre_vote_reply(
    node: &mut This<'_>,
    from: NodeId,
    next_term: Term,
    verdict: Verdict,
    cx: &mut Cx<'_>,
) {
    let asked = node.stable.current_term + 1;
    let votes = match &mut node.volatile.standing {
        Standing::PreCandidate(votes) if next_term == asked => votes,
        _ => return cx.say(|| format!("I no longer ask about term {next_term}")),
    };
    cx.rule("count pre-votes");
    if verdict != Verdict::Granted {
        return cx.say(|| format!("node {from} says I could not win term {next_term}"));
    }
    votes::add(votes, from);
    let (got, needed) = (votes.len(), quorum(cx.nodes()));
    cx.say(|| format!("node {from} says I could win: {got} of the {needed} I need"));
    if got >= needed {
        start_election(node, cx);
    }
}

/// Arms a leader's quorum check, unless it is armed or turned off.
pub fn arm_quorum_check(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let Standing::Leader(leadership) = &mut node.volatile.standing else { return };
    if cx.on(CHECK_QUORUM) && !leadership.checks_quorum {
        leadership.checks_quorum = true;
        let (_, most_us) = params::election_timeout_us(cx.params());
        cx.set_timer(Timer::QuorumCheck, most_us);
    }
}

/// "A leader steps down if an election timeout elapses without a successful round of heartbeats to
/// a majority" (thesis §6.2).
pub fn check_quorum(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let Standing::Leader(leadership) = &mut node.volatile.standing else { return };
    leadership.checks_quorum = false;
    if !cx.on(CHECK_QUORUM) {
        return;
    }
    cx.rule("check the quorum");
    let heard = 1 + leadership.progress.iter().filter(|progress| progress.heard).count();
    let needed = quorum(cx.nodes());
    if heard < needed {
        cx.say(|| {
            format!(
                "I heard from {heard} of the {needed} nodes I need, myself included: I step down"
            )
        });
        return become_follower(node, cx);
    }
    for progress in &mut leadership.progress {
        progress.heard = false;
    }
    arm_quorum_check(node, cx);
}
