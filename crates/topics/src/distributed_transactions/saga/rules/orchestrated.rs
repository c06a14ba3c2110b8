//! A saga with an orchestrator. It tells each bank in turn what to do, and writes down how far it is before
//! it goes on.

use super::steps::{self, Result};
use crate::distributed_transactions::atomic::change;
use crate::distributed_transactions::saga::message::Message;
use crate::distributed_transactions::saga::params::{LOG, PATIENCE, TRIES};
use crate::distributed_transactions::saga::{Cx, FIRST, Id, Patience, Phase, This, end, set_phase};
use engine::sim::NodeId;

/// Asks the bank whose turn it is.
pub fn ask(node: &mut This<'_>, id: Id, cx: &mut Cx<'_>) {
    let Some(progress) = node.stable.sagas.get(&id).copied() else { return };
    let (bank, message) = match progress.phase {
        Phase::Forward(bank) => {
            (bank, Message::Do { id, change: change(bank, progress.amount, cx.nodes()) })
        }
        Phase::Back(bank) => (bank, Message::Undo(id)),
        Phase::Passed | Phase::Done | Phase::Undone => return,
    };
    cx.rule("tell the next bank");
    *node.volatile.tries.get_or_insert_with(id, || 0) += 1;
    cx.send(bank, message);
    cx.set_timer(Patience(id), cx.us(PATIENCE));
}

/// The saga goes on to this phase: first it is written down, then the next bank is told.
fn go_on(node: &mut This<'_>, id: Id, phase: Phase, cx: &mut Cx<'_>) {
    set_phase(node, id, phase);
    node.volatile.tries.remove(&id);
    ask(node, id, cx);
}

/// Back from this bank to the first, in reverse order.
fn go_back(node: &mut This<'_>, id: Id, from: NodeId, cx: &mut Cx<'_>) {
    if from < FIRST {
        end(node, id, false, cx);
    } else {
        go_on(node, id, Phase::Back(from), cx);
    }
}

fn phase(node: &This<'_>, id: Id) -> Option<Phase> {
    node.stable.sagas.get(&id).map(|progress| progress.phase)
}

pub fn handle_do(node: &mut This<'_>, from: NodeId, id: Id, change: i32, cx: &mut Cx<'_>) {
    let answer = match steps::act(node, id, change, cx) {
        Result::Done => Message::Done(id),
        Result::Refused => Message::Refused(id),
    };
    cx.send(from, answer);
}

/// A bank that can't undo its step gives no answer. It will be asked again, until it can.
pub fn handle_undo(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    if steps::undo(node, id, cx) {
        cx.send(from, Message::Undone(id));
    }
}

pub fn handle_done(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    if phase(node, id) != Some(Phase::Forward(from)) {
        return;
    }
    if from.0 + 1 == cx.nodes() {
        end(node, id, true, cx);
    } else {
        go_on(node, id, Phase::Forward(NodeId(from.0 + 1)), cx);
    }
}

/// A step can't be done: all before it have to be undone.
pub fn handle_refused(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    if phase(node, id) == Some(Phase::Forward(from)) {
        cx.rule("turn back");
        cx.say(|| format!("Node {from} refuses, so {id} has to be undone."));
        go_back(node, id, NodeId(from.0 - 1), cx);
    }
}

pub fn handle_undone(node: &mut This<'_>, from: NodeId, id: Id, cx: &mut Cx<'_>) {
    if phase(node, id) == Some(Phase::Back(from)) {
        go_back(node, id, NodeId(from.0 - 1), cx);
    }
}

/// No answer came. The orchestrator asks again, and after a few times it gives up. Then the step that it has
/// no answer for has to be undone too, since it may have been done.
pub fn on_patience(node: &mut This<'_>, id: Id, cx: &mut Cx<'_>) {
    let tries = node.volatile.tries.get(&id).copied().unwrap_or(0);
    match phase(node, id) {
        Some(Phase::Forward(bank)) if tries >= cx.params().count(TRIES) => {
            cx.rule("turn back");
            cx.say(|| format!("Node {bank} doesn't answer. I undo {id}, its step included."));
            go_back(node, id, bank, cx);
        }
        _ => ask(node, id, cx),
    }
}

/// After a crash the orchestrator goes on with what its log says is under way.
pub fn resume(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if !cx.on(LOG) {
        node.stable.sagas.clear();
    }
    let is_open = |phase: Phase| matches!(phase, Phase::Forward(_) | Phase::Back(_));
    let sagas = node.stable.sagas.iter();
    let open: Vec<Id> = sagas.filter(|(_, one)| is_open(one.phase)).map(|(id, _)| *id).collect();
    for id in open {
        cx.rule("go on after a crash");
        cx.say(|| format!("My log says that {id} is under way. I ask the same bank again."));
        ask(node, id, cx);
    }
}
