//! The rules, one function each.

use super::TwoPhase;
use super::message::Message;
use super::params::{ASK_BANKS, REMEMBER, WAIT_FOR_OUTCOME};
use crate::common::votes;
use crate::distributed_transactions::atomic::log::Record;
use crate::distributed_transactions::atomic::params::ALL_VOTES;
use crate::distributed_transactions::atomic::{
    self, COORDINATOR, Patience, State, Tx, banks, rules, wait,
};
use engine::sim::NodeId;

type Cx<'a> = atomic::Cx<'a, TwoPhase>;
type This<'a> = atomic::This<'a, TwoPhase>;

pub fn on_message(node: &mut This<'_>, from: NodeId, message: Message, cx: &mut Cx<'_>) {
    match message {
        Message::Prepare { tx, change } => rules::prepare(node, tx, change, cx),
        Message::Yes(tx) => handle_yes(node, from, tx, cx),
        Message::No(tx) => abort(node, tx, cx),
        Message::Commit(tx) => learn_commit(node, tx, cx),
        Message::Abort(tx) => learn_abort(node, tx, cx),
        Message::Ack(tx) => handle_ack(node, from, tx, cx),
        Message::Ask(tx) => answer(node, from, tx, cx),
        Message::Unsure(tx) => {
            cx.say(|| format!("Node {from} doesn't know the outcome of {tx} either."))
        }
    }
}

/// "The Commit decision can only be reached if all processes voted Yes" (§7.3, AC3).
fn handle_yes(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    if node.volatile.state(tx) != Some(State::Working) {
        return;
    }
    if count(node, tx, from) == banks(cx.nodes()).count() {
        commit(node, tx, cx);
    }
}

/// Notes an answer, and says how many there are.
fn count(node: &mut This<'_>, tx: Tx, from: NodeId) -> usize {
    let Some(answers) = node.volatile.own.answers.get_mut(&tx) else { return 0 };
    votes::add(answers, from);
    answers.len()
}

/// The decision is the record in the coordinator's log. Only then may anybody hear of it.
fn commit(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("decide");
    rules::decide(node, tx, true, cx);
    cx.say(|| format!("I write to my log that {tx} is committed. That is the decision."));
    node.volatile.own.answers.insert(tx, Vec::new());
    send_commit(node, tx, cx);
    if !cx.on(REMEMBER) {
        forget(node, tx, cx);
    }
}

/// To all banks that have not acknowledged it.
fn send_commit(node: &This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    let Some(acknowledged) = node.volatile.own.answers.get(&tx) else { return };
    for bank in banks(cx.nodes()).filter(|bank| !acknowledged.contains(bank)) {
        cx.send(bank, Message::Commit(tx));
    }
    wait(tx, cx);
}

/// A no settles it, and so does a vote that doesn't come. With presumed abort the coordinator forgets
/// the transfer at once, and needs no acknowledgment (Mohan et al., 1986).
fn abort(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    if node.volatile.state(tx) != Some(State::Working) {
        return;
    }
    cx.rule("decide");
    node.volatile.own.answers.remove(&tx);
    rules::decide(node, tx, false, cx);
    cx.say(|| format!("{tx} is aborted. I tell the banks, and forget it."));
    for bank in banks(cx.nodes()) {
        cx.send(bank, Message::Abort(tx));
    }
}

/// A bank learns that the transfer is committed, and may unlock the account. It acknowledges only what
/// is on its disk.
fn learn_commit(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("learn the outcome");
    rules::learn(node, tx, true, cx);
    if node.volatile.state(tx) == Some(State::Committed) {
        cx.send(COORDINATOR, Message::Ack(tx));
    }
}

/// A bank learns that the transfer is aborted. Nobody waits to hear that it has.
fn learn_abort(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("learn the outcome");
    rules::learn(node, tx, false, cx);
}

fn handle_ack(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    let is_committed = node.volatile.state(tx) == Some(State::Committed);
    if is_committed && count(node, tx, from) == banks(cx.nodes()).count() {
        forget(node, tx, cx);
    }
}

/// Nobody will ask about this commit again, so the coordinator need not know it any longer.
fn forget(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("forget");
    node.volatile.own.answers.remove(&tx);
    rules::write(node, tx, Record::End);
    cx.cancel_timer(Patience(tx));
}

/// The answer that the node waits for doesn't come (Bernstein et al., §7.4, timeout actions).
pub fn on_patience(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    match node.volatile.state(tx) {
        Some(State::Working) if cx.on(ALL_VOTES) => {
            cx.say(|| format!("A vote on {tx} is missing. Silence is a no."));
            abort(node, tx, cx);
        }
        Some(State::Working) => commit(node, tx, cx),
        Some(State::Committed) => send_commit(node, tx, cx),
        Some(State::Uncertain) if !cx.on(WAIT_FOR_OUTCOME) => {
            cx.say(|| format!("I stop waiting for the outcome of {tx}. I abort it."));
            rules::decide(node, tx, false, cx);
        }
        Some(State::Uncertain) => ask_around(tx, cx),
        _ => {}
    }
}

/// The cooperative termination protocol: a bank that has waited long enough while it is uncertain asks
/// everybody (Bernstein et al., §7.4: DECISION-REQ), again and again.
fn ask_around(tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("ask around");
    cx.say(|| format!("I have voted yes on {tx} and have no outcome. Does anybody know it?"));
    let asks_banks = cx.on(ASK_BANKS);
    for peer in cx.peers().filter(|peer| asks_banks || *peer == COORDINATOR) {
        cx.send(peer, Message::Ask(tx));
    }
    wait(tx, cx);
}

/// A node that has decided says so, one that has not voted aborts, and an uncertain one cannot help.
fn answer(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("answer");
    let state = node.volatile.state(tx);
    if cx.me() == COORDINATOR {
        return match state {
            Some(State::Working) => {}
            Some(State::Committed) if node.volatile.own.answers.contains_key(&tx) => {
                cx.send(from, Message::Commit(tx));
            }
            _ => {
                cx.say(|| format!("I have no record of {tx}, so it was aborted."));
                cx.send(from, Message::Abort(tx));
            }
        };
    }
    match state {
        Some(State::Uncertain | State::Precommitted) => cx.send(from, Message::Unsure(tx)),
        Some(State::Committed) => cx.send(from, Message::Commit(tx)),
        Some(State::Aborted | State::Working) | None => {
            cx.say(|| format!("I have not voted yes on {tx}, so it is aborted."));
            rules::decide(node, tx, false, cx);
            // Others will rely on this, so it must not be forgotten.
            rules::force(node, tx, Record::Abort, cx);
            cx.send(from, Message::Abort(tx));
        }
    }
}

/// After a crash, the last record of each transfer says what is left to do. A yes without an outcome is a
/// question. A commit without an end is told again. What has no record was aborted.
pub fn recover(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("recover");
    if cx.me() != COORDINATOR {
        let open: Vec<Tx> = rules::in_doubt(&node.volatile.transfers).collect();
        for tx in open {
            ask_around(tx, cx);
        }
        return;
    }
    let log = &node.stable.log;
    let has_ended = |tx| log.iter().any(|entry| entry.tx == tx && entry.record == Record::End);
    let committed = log.iter().filter(|entry| entry.record == Record::Commit).map(|entry| entry.tx);
    let open: Vec<Tx> = committed.filter(|tx| !has_ended(*tx)).collect();
    for tx in open {
        cx.say(|| format!("My log says that {tx} is committed. I tell the banks again."));
        node.volatile.own.answers.insert(tx, Vec::new());
        send_commit(node, tx, cx);
    }
}
