//! A saga without an orchestrator. Each bank does its step when it hears that the one before has done its
//! own, and tells the next. No node knows how far the saga is.

use super::steps::{self, Result};
use crate::distributed_transactions::atomic::change;
use crate::distributed_transactions::saga::message::Message;
use crate::distributed_transactions::saga::params::{OUTBOX, PATIENCE};
use crate::distributed_transactions::saga::{Cx, FIRST, Id, Patience, STARTER, This, end};
use engine::sim::NodeId;

/// Puts an event into the outbox, in the same local transaction as the step that it tells of, and sends it.
pub fn pass(node: &mut This<'_>, id: Id, to: NodeId, event: Message, cx: &mut Cx<'_>) {
    cx.rule("tell the next bank");
    if cx.on(OUTBOX) {
        node.stable.outbox.insert(id, (to, event));
        send(node, id, cx);
    } else {
        cx.send(to, event);
    }
}

/// Sends the event of the outbox, once more.
pub fn send(node: &This<'_>, id: Id, cx: &mut Cx<'_>) {
    if let Some((to, event)) = node.stable.outbox.get(&id) {
        cx.send(*to, *event);
        cx.set_timer(Patience(id), cx.us(PATIENCE));
    }
}

/// An acknowledgment may come so late that the outbox has another event by then, for another node.
pub fn handle_ack(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    if node.stable.outbox.get(&id).is_some_and(|(to, _)| *to == from) {
        node.stable.outbox.remove(&id);
        cx.cancel_timer(Patience(id));
    }
}

/// The step before is done, so it is this bank's turn. An event that comes again is acknowledged, and
/// nothing else.
pub fn handle_next(node: &mut This<'_>, from: NodeId, id: Id, amount: i32, cx: &mut Cx<'_>) {
    cx.send(from, Message::Ack(id));
    let was_known = node.stable.steps.contains_key(&id);
    let me = cx.me();
    let result = steps::act(node, id, change(me, amount, cx.nodes()), cx);
    if was_known {
        return;
    }
    let (to, event) = match result {
        Result::Done if me.0 + 1 == cx.nodes() => (STARTER, Message::Over { id, done: true }),
        Result::Done => (NodeId(me.0 + 1), Message::Next { id, amount }),
        Result::Refused => back(me, id),
    };
    pass(node, id, to, event, cx);
}

/// Whom a bank tells that the saga has to be undone: the one before it.
fn back(me: NodeId, id: Id) -> (NodeId, Message) {
    if me == FIRST {
        (STARTER, Message::Over { id, done: false })
    } else {
        (NodeId(me.0 - 1), Message::Back(id))
    }
}

/// A later step was refused. A bank that can't undo its own gives no acknowledgment, so it will be told
/// again.
pub fn handle_back(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    let is_new = node.stable.steps.get(&id).is_some_and(|step| step.net != 0);
    if steps::undo(node, id, cx) {
        cx.send(from, Message::Ack(id));
        if is_new {
            let (to, event) = back(cx.me(), id);
            pass(node, id, to, event, cx);
        }
    }
}

/// The last bank, or the first on the way back, tells the starter.
pub fn handle_over(node: &mut This<'_>, from: NodeId, id: Id, done: bool, cx: &mut Cx<'_>) {
    cx.send(from, Message::Ack(id));
    if node.stable.sagas.get(&id).is_some_and(|progress| !progress.phase.is_over()) {
        end(node, id, done, cx);
    }
}

/// After a crash a node sends what is in its outbox.
pub fn resume(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let open: Vec<Id> = node.stable.outbox.keys().copied().collect();
    for id in open {
        send(node, id, cx);
    }
}
