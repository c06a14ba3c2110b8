//! A node's steps: Raft's rules, run among the members that its own log names.

use super::{contact, membership};
use crate::leader_election::raft::members::Members;
use crate::leader_election::raft::message::Message as RaftMessage;
use crate::leader_election::raft::rules::{self, replication};
use crate::leader_election::raft::state::{Stable, Standing, Volatile};
use crate::leader_election::raft::{self, Index, Log, Raft, Server, Timer};
use crate::raft_log::configuration::Configuration;
use crate::raft_log::message::Message;
use crate::raft_log::params::{self, PREVIOUS_TERM_CHECKED};
use crate::raft_log::{Cx, This};
use engine::sim::{CommandId, Context, NodeId, Outcome, Protocol};

pub const NOT_THE_LEADER: &str = "not the leader";

pub fn configuration(node: &This<'_>, cx: &Cx<'_>) -> Configuration {
    Configuration::of(&node.stable.log, cx.nodes(), cx.params())
}

/// Runs some of Raft's rules, and passes on their answers to clients.
pub fn with_raft(cx: &mut Cx<'_>, rules: &mut dyn FnMut(&mut Context<'_, Raft>)) {
    let answers = cx.within(cx.nodes(), &params::of_raft(cx.params()), Message, rules);
    for (id, outcome) in answers {
        cx.reply(id, outcome);
    }
}

/// A step of Raft among these members.
pub fn step(
    node: &mut This<'_>,
    members: Members,
    cx: &mut Cx<'_>,
    rules: &dyn Fn(&mut Server<'_>, &mut Context<'_, Raft>),
) {
    let mut server = Server { stable: node.stable, volatile: node.volatile, members };
    with_raft(cx, &mut |cx| rules(&mut server, cx));
    membership::leave_if_removed(&mut server, cx);
    contact::watch_majority(&mut server, cx);
}

pub fn start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
    let mut memory = Volatile::default();
    with_raft(cx, &mut |cx| memory = Raft::on_restart(stable, cx));
    memory
}

pub fn handle_message(node: &mut This<'_>, from: NodeId, message: &RaftMessage, cx: &mut Cx<'_>) {
    let members = configuration(node, cx).members;
    if let RaftMessage::RequestVote { last_log_term, .. } = message
        && (contact::ignores_candidate(node, members, from, *last_log_term, cx)
            || contact::ignores_all_candidates(node, cx))
    {
        return;
    }

    let misread = check_previous_term(&node.stable.log, message, cx);
    let message = misread.as_ref().unwrap_or(message);
    step(node, members, cx, &|server, cx| {
        rules::handle_message(server, from, message, cx);
        contact::note_message(server, from, message);
    });
}

/// Without the rule, a follower takes whatever it has at prevLogIndex for the leader's entry. Returns
/// the message as such a follower reads it.
fn check_previous_term(log: &Log, message: &RaftMessage, cx: &mut Cx<'_>) -> Option<RaftMessage> {
    let RaftMessage::AppendEntries { prev_log_index, prev_log_term, .. } = message else {
        return None;
    };
    let own_term = log.term_at(*prev_log_index).filter(|own| own != prev_log_term)?;
    cx.rule("compare the previous term");
    if cx.on(PREVIOUS_TERM_CHECKED) {
        return None;
    }

    let mut misread = message.clone();
    if let RaftMessage::AppendEntries { prev_log_term, .. } = &mut misread {
        *prev_log_term = own_term;
    }
    Some(misread)
}

pub fn handle_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
    let latest = configuration(node, cx);
    if timer == Timer::QuorumCheck {
        return contact::step_down_unheard(node, latest.members, cx);
    }
    if timer == Timer::Election && membership::stays_out(node, latest, cx) {
        return;
    }
    step(node, latest.members, cx, &|server, cx| rules::handle_timer(server, timer, cx));
}

/// Appends a client's entry. It holds the leader's number, so that the entries of two leaders differ.
pub fn write(node: &mut This<'_>, id: CommandId, cx: &mut Cx<'_>) -> Result<(), &'static str> {
    node.volatile.leadership().ok_or(NOT_THE_LEADER)?;
    let members = configuration(node, cx).members;
    append(node, members, id, cx.me().0, cx);
    Ok(())
}

/// The leader appends an entry, and sends it to these members.
pub fn append(node: &mut This<'_>, members: Members, id: CommandId, number: u16, cx: &mut Cx<'_>) {
    let command = raft::Command::Write(number.into());
    step(node, members, cx, &|server, cx| replication::handle_command(server, id, command, cx));
}

/// Any nextIndex is safe: a follower refuses one that is too high, and keeps the entries that it gets
/// again from one that is too low.
pub fn send(
    node: &mut This<'_>,
    id: CommandId,
    to: NodeId,
    next_index: Index,
    cx: &mut Cx<'_>,
) -> Result<(), &'static str> {
    let members = configuration(node, cx).members;
    let Standing::Leader(leadership) = &mut node.volatile.standing else {
        return Err(NOT_THE_LEADER);
    };
    let is_follower = members.contains(to) && to != cx.me();
    let progress = leadership.progress.get_mut(to.index()).filter(|_| is_follower);
    let progress = progress.ok_or("that node is not one of its followers")?;
    if next_index > node.stable.log.last_index() + 1 {
        return Err("the leader's log is not that long");
    }

    progress.next_index = next_index;
    cx.say(|| format!("I set the nextIndex of node {to} to {next_index}"));
    step(node, members, cx, &|server, cx| replication::send_append(server, to, cx));
    cx.reply(id, Outcome::Done(next_index.into()));
    Ok(())
}
