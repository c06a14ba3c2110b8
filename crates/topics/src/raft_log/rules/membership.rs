//! Changes of members, one server at a time (thesis §4.1, §4.2).

use super::server::{self, NOT_THE_LEADER};
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::{self, Server};
use crate::raft_log::configuration::{Change, Configuration, in_words};
use crate::raft_log::params::{ONE_CHANGE_AT_A_TIME, OWN_TERM_FIRST};
use crate::raft_log::{Cx, This};
use engine::sim::CommandId;

pub const CHANGE_IS_OPEN: &str = "the last change is not committed yet";
pub const TERM_IS_NEW: &str = "no entry of this term is committed yet";

/// The leader appends the change. It counts the new members at once, for this very entry too.
pub fn change(
    node: &mut This<'_>,
    id: CommandId,
    change: Change,
    cx: &mut Cx<'_>,
) -> Result<(), &'static str> {
    node.volatile.leadership().ok_or(NOT_THE_LEADER)?;
    let old = server::configuration(node, cx);
    let members = members_after(change, old.members, cx.nodes())?;
    wait_for_last_change(node, old, cx)?;
    wait_for_own_term(node, cx)?;

    cx.rule("change the members");
    cx.say(|| format!("from now on I count these members: {}", in_words(members)));
    server::append(node, members, id, change.encode(), cx);
    Ok(())
}

fn members_after(change: Change, old: Members, nodes: u16) -> Result<Members, &'static str> {
    match change {
        Change::Add(node) if node.0 >= nodes => Err("there is no such node"),
        Change::Add(node) if old.contains(node) => Err("that node is a member already"),
        Change::Remove(node) if !old.contains(node) => Err("that node is no member"),
        Change::Remove(_) if old.count() == 1 => Err("the last member has to stay"),
        _ => Ok(change.applied_to(old)),
    }
}

/// Majorities are certain to overlap only if their members differ by one server (§4.1).
fn wait_for_last_change(
    node: &This<'_>,
    last: Configuration,
    cx: &mut Cx<'_>,
) -> Result<(), &'static str> {
    cx.rule("wait for the last change");
    let is_open = last.index > node.volatile.commit_index;
    if is_open && cx.on(ONE_CHANGE_AT_A_TIME) { Err(CHANGE_IS_OPEN) } else { Ok(()) }
}

/// An earlier leader may have left a change that this one never saw. Once a majority has an entry of
/// this term, no node with that change can win (Ongaro's correction of 2015).
fn wait_for_own_term(node: &This<'_>, cx: &mut Cx<'_>) -> Result<(), &'static str> {
    cx.rule("commit in this term first");
    let committed_term = node.stable.log.term_at(node.volatile.commit_index);
    let is_new = committed_term != Some(node.stable.current_term);
    if is_new && cx.on(OWN_TERM_FIRST) { Err(TERM_IS_NEW) } else { Ok(()) }
}

/// A leader that removes itself steps down once that change is committed (§4.2.2).
pub fn leave_if_removed(server: &mut Server<'_>, cx: &mut Cx<'_>) {
    if !server.volatile.is_leader() || server.members.contains(cx.me()) {
        return;
    }
    let latest = Configuration::of(&server.stable.log, cx.nodes(), cx.params());
    if latest.excludes(cx.me(), server.volatile.commit_index) {
        cx.rule("step down when removed");
        cx.say(|| "I am no member, and that is committed: I step down".to_owned());
        server::with_raft(cx, &mut |cx| raft::become_follower(server, cx));
    }
}

/// A node that is no member starts no election, unless its removal may still need it to lead (§4.2.2).
/// Its timer stays off until it hears from a leader or grants a vote.
pub fn stays_out(node: &mut This<'_>, latest: Configuration, cx: &mut Cx<'_>) -> bool {
    if !latest.excludes(cx.me(), node.volatile.commit_index) {
        return false;
    }
    cx.rule("stay out of elections");
    cx.say(|| "I am no member, so I start no election".to_owned());
    node.volatile.leader = None;
    node.volatile.leader_alive = false;
    true
}
