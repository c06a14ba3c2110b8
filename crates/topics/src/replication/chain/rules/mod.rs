//! What the servers of the chain do, one function a rule.

pub mod master;

use super::params::{ALIVE, ANY_READS, COMPLETE, LEASE, PATIENCE, RESEND};
use super::{Cx, Message, Position, Servers, This, Timer, Update, Volatile, end, master};
use crate::common::letter::Letter;
use engine::sim::pages::Pages;
use engine::sim::{CommandId, Outcome};

/// With customers, the most updates in one message. Behind a cut link they would pile up without end.
const BATCH_MAX: usize = 128;
const NOT_THE_HEAD: &str = "only the head of the chain takes writes";
const NOT_THE_TAIL: &str = "only the tail of the chain answers reads";
const NO_LEASE: &str = "the master doesn't answer, so this server may be out of the chain";
const OUT: &str = "this server is not in the chain";

/// The head takes all updates (§3).
pub fn handle_update(node: &mut This<'_>, client: CommandId, value: Letter, cx: &mut Cx<'_>) {
    if !node.volatile.is_head(cx.me()) {
        cx.say(|| "I am not the head of the chain.".to_owned());
        return cx.reply(client, Outcome::Refused(NOT_THE_HEAD));
    }
    cx.rule("take updates at the head");
    node.stable.history.push(Update { value, client });
    pass_on(node, cx);
}

/// Each server forwards updates to the next, in order (§3). The paper's links lose and reorder nothing.
/// These may, so each message carries all updates that are not complete. Without the rule it carries the
/// last one only.
fn pass_on(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let (me, volatile) = (cx.me(), &node.volatile);
    let Some(servers) = &volatile.servers else { return };
    let Some(successor) = volatile.successor(me) else { return finish(node, cx) };
    let last = end(&node.stable.history);
    let after = if cx.on(RESEND) { node.stable.complete } else { last.saturating_sub(1) };
    if after < last {
        cx.rule("pass it on");
        let most = if cx.params().customers().is_some() { BATCH_MAX } else { usize::MAX };
        let updates = node.stable.history.iter_from(after as usize).take(most).copied().collect();
        cx.send(successor, Message::Forward { version: servers.version, after, updates });
    }
}

/// A server adds what it lacks, and passes it on.
pub fn handle_forward(
    node: &mut This<'_>,
    version: u32,
    after: Position,
    updates: &Pages<Update>,
    cx: &mut Cx<'_>,
) {
    let is_current =
        node.volatile.servers.as_ref().is_some_and(|servers| version >= servers.version);
    if !is_current {
        return cx.say(|| "That is from an earlier version of the chain.".to_owned());
    }
    let history = &mut node.stable.history;
    let has = end(history);
    // Without the rule a server takes what comes, as the paper does on its reliable links.
    let known = if cx.on(RESEND) { has.saturating_sub(after) } else { 0 };
    if after > has && cx.on(RESEND) {
        return;
    }
    cx.rule("add what is new");
    history.extend(updates.iter_from(known as usize).copied());
    if end(history) > has {
        pass_on(node, cx);
    } else if node.volatile.is_tail(cx.me()) || node.stable.complete > after {
        // The acknowledgment may have been lost.
        acknowledge(node, cx);
    }
}

/// The tail has an update, so everybody has it, and the tail replies to the client (§3).
fn finish(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("answer at the tail");
    let stable = &mut *node.stable;
    let first = stable.complete as usize;
    for (place, update) in (first..).zip(stable.history.iter_from(first)) {
        cx.say(|| format!("{} has gone through the whole chain: I acknowledge it.", update.value));
        cx.reply(update.client, Outcome::Done(i64::try_from(place + 1).unwrap_or(i64::MAX)));
    }
    stable.complete = end(&stable.history);
    acknowledge(node, cx);
}

fn acknowledge(node: &This<'_>, cx: &mut Cx<'_>) {
    if let Some(predecessor) = node.volatile.predecessor(cx.me()) {
        cx.send(predecessor, Message::Ack(node.stable.complete));
    }
}

/// Acknowledgments of the tail go up the chain, and take updates out of Sent (§3).
pub fn handle_ack(node: &mut This<'_>, position: Position, cx: &mut Cx<'_>) {
    let position = position.min(end(&node.stable.history));
    if position > node.stable.complete && node.volatile.servers.is_some() {
        cx.rule("empty Sent");
        node.stable.complete = position;
        acknowledge(node, cx);
    }
}

/// The chain has changed (§3). A server that becomes the tail has replaced a failed one: all that it had
/// sent is complete. One with a new successor first sends it what is in Sent, since the failed server may
/// not have passed that on.
pub fn handle_configure(
    node: &mut This<'_>,
    servers: &Servers,
    asked_us: Option<i64>,
    cx: &mut Cx<'_>,
) {
    let me = cx.me();
    let Some(known) = &mut node.volatile.servers else { return };
    if !servers.order.contains(&me) {
        cx.say(|| "I am no longer in the chain.".to_owned());
        node.volatile.servers = None;
        return;
    }
    if servers.version < known.version {
        return;
    }
    if servers.version > known.version {
        cx.rule("close the chain");
        known.clone_from(servers);
        if cx.on(RESEND) || node.volatile.is_tail(me) {
            pass_on(node, cx);
        }
    }
    if let Some(asked_us) = asked_us {
        renew_lease(node.volatile, asked_us, cx);
    }
}

/// The master takes no server out until its patience has passed since the server last asked. The lease
/// lasts half of that, and counts from the question: the answer may have taken any time.
pub fn renew_lease(memory: &mut Volatile, asked_us: i64, cx: &mut Cx<'_>) {
    let lasts_us = cx.us(PATIENCE) / 2;
    let left_us = lasts_us.saturating_sub(cx.monotonic_us().abs_diff(asked_us));
    let ends_us = asked_us.saturating_add_unsigned(lasts_us);
    if left_us > 0 && (!memory.has_lease || ends_us >= memory.lease_ends_us) {
        (memory.has_lease, memory.lease_ends_us) = (true, ends_us);
        cx.set_timer(Timer::Lease, left_us);
    }
}

/// Whether the server is certain to be in the chain. After a pause, its timer may be overdue.
pub fn may_answer(node: &This<'_>, cx: &Cx<'_>) -> bool {
    !cx.on(LEASE) || (node.volatile.has_lease && cx.monotonic_us() < node.volatile.lease_ends_us)
}

/// Tells the master, and repeats what may have been lost on the way to the successor or the tail.
pub fn say_alive(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.servers.is_none() {
        return;
    }
    cx.send(master(cx.nodes()), Message::Alive(cx.monotonic_us()));
    cx.set_timer(Timer::Alive, cx.us(ALIVE));
    if cx.on(RESEND) && node.stable.complete < end(&node.stable.history) {
        pass_on(node, cx);
    }
    node.volatile.reads.iter().for_each(|read| ask_tail(node, *read, cx));
}

/// The tail answers all reads (§3). In CRAQ any server answers if its latest version is clean, that is,
/// complete. Otherwise it asks the tail which version is (CRAQ, §2.3).
pub fn handle_read(node: &mut This<'_>, id: CommandId, cx: &mut Cx<'_>) {
    cx.rule("answer a read");
    let (me, last) = (cx.me(), end(&node.stable.history));
    if node.volatile.servers.is_none() {
        return cx.reply(id, Outcome::Refused(OUT));
    }
    if !may_answer(node, cx) {
        return cx.reply(id, Outcome::Refused(NO_LEASE));
    }
    if node.volatile.is_tail(me) || !cx.on(COMPLETE) {
        return answer(node, id, last, cx);
    }
    if !cx.on(ANY_READS) {
        return cx.reply(id, Outcome::Refused(NOT_THE_TAIL));
    }
    if node.stable.complete == last {
        return answer(node, id, last, cx);
    }
    cx.say(|| "I have an update that may not be complete, so I ask the tail.".to_owned());
    node.volatile.reads.push(id);
    ask_tail(node, id, cx);
}

fn ask_tail(node: &This<'_>, id: CommandId, cx: &mut Cx<'_>) {
    let tail = node.volatile.servers.as_ref().and_then(|servers| servers.order.last());
    tail.into_iter().for_each(|tail| cx.send(*tail, Message::Ask(id)));
}

fn answer(node: &mut This<'_>, id: CommandId, position: Position, cx: &mut Cx<'_>) {
    node.volatile.answered = Some((id, position));
    cx.reply(id, Outcome::Done(position.into()));
}

/// The tail has said up to where everything is complete.
pub fn handle_complete(node: &mut This<'_>, id: CommandId, position: Position, cx: &mut Cx<'_>) {
    let waiting = node.volatile.reads.len();
    node.volatile.reads.retain(|read| *read != id);
    if node.volatile.reads.len() < waiting {
        answer(node, id, position, cx);
    }
}
