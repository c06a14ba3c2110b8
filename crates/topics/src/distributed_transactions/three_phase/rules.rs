//! The rules, one function each.

use super::message::Message;
use super::params::ALIGN;
use super::{Round, ThreePhase, each_decides_alone};
use crate::common::votes;
use crate::distributed_transactions::atomic::log::Record;
use crate::distributed_transactions::atomic::params::{ALL_VOTES, PATIENCE};
use crate::distributed_transactions::atomic::{
    self, COORDINATOR, Patience, State, Tx, banks, rules, wait,
};
use engine::sim::NodeId;

type Cx<'a> = atomic::Cx<'a, ThreePhase>;
type This<'a> = atomic::This<'a, ThreePhase>;

pub fn on_message(node: &mut This<'_>, from: NodeId, message: Message, cx: &mut Cx<'_>) {
    match message {
        Message::Prepare { tx, change } => rules::prepare(node, tx, change, cx),
        Message::Yes(tx) => handle_yes(node, from, tx, cx),
        Message::No(tx) if node.volatile.state(tx) == Some(State::Working) => finish(node, tx, cx),
        Message::PreCommit(tx) => move_to(node, from, tx, State::Precommitted, cx),
        Message::StepBack(tx) => move_to(node, from, tx, State::Uncertain, cx),
        Message::Ack(tx) => handle_ack(node, from, tx, cx),
        Message::Commit(tx) => learn(node, tx, true, cx),
        Message::Abort(tx) => learn(node, tx, false, cx),
        Message::TakeOver(tx) => handle_take_over(node, from, tx, cx),
        Message::Ask(tx) => handle_ask(node, from, tx, cx),
        Message::No(_) => {}
    }
}

/// A node that follows waits twice as long as the one that leads: it must not lose patience first.
pub fn follow(tx: Tx, cx: &mut Cx<'_>) {
    cx.set_timer(Patience(tx), 2 * cx.us(PATIENCE));
}

/// Phase 2 begins once all have voted yes.
fn handle_yes(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    if node.volatile.state(tx) == Some(State::Working) && count(node, tx, from, cx) {
        precommit(node, tx, cx);
    }
}

/// Notes an answer to the node that leads. Says whether all have come.
fn count(node: &mut This<'_>, tx: Tx, from: NodeId, cx: &Cx<'_>) -> bool {
    let leads = |round: &&mut Round| round.leader == cx.me() && !round.is_recovering;
    let Some(round) = node.volatile.own.rounds.get_mut(&tx).filter(leads) else {
        return false;
    };
    votes::add(&mut round.answers, from);
    banks(cx.nodes()).all(|bank| bank == cx.me() || round.answers.contains(&bank))
}

fn precommit(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    node.volatile.set_state(tx, State::Precommitted);
    rules::force(node, tx, Record::Precommit, cx);
    cx.say(|| {
        format!("All have voted yes on {tx}. Before anybody commits, all have to know that.")
    });
    bring_to_own_state(node, tx, cx);
}

/// The node that leads brings all others to the state that it is in, and waits until they are there.
fn bring_to_own_state(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("bring all to one state");
    let is_precommitted = node.volatile.state(tx) == Some(State::Precommitted);
    if let Some(round) = node.volatile.own.rounds.get_mut(&tx) {
        round.answers.clear();
    }
    let message = if is_precommitted { Message::PreCommit(tx) } else { Message::StepBack(tx) };
    let me = cx.me();
    let mut is_alone = true;
    for bank in banks(cx.nodes()).filter(|bank| *bank != me) {
        cx.send(bank, message);
        is_alone = false;
    }
    if is_alone { finish(node, tx, cx) } else { wait(tx, cx) }
}

/// A bank goes to the state of the node that leads. To one that led before, it no longer listens.
fn move_to(node: &mut This<'_>, from: NodeId, tx: Tx, state: State, cx: &mut Cx<'_>) {
    let round = node.volatile.own.rounds.get_or_insert_with(tx, Round::default);
    if round.is_recovering || from < round.leader {
        return;
    }
    round.leader = from;
    let is_precommitted = state == State::Precommitted;
    let goes_along = match node.volatile.state(tx) {
        Some(State::Uncertain | State::Precommitted) => true,
        // It has not voted. Nobody pre-commits before that, unless silence counts as yes.
        Some(State::Working) => is_precommitted,
        Some(State::Committed | State::Aborted) | None => false,
    };
    if !goes_along {
        return answer(node, from, tx, cx);
    }
    cx.rule("bring all to one state");
    node.volatile.set_state(tx, state);
    let record = if is_precommitted { Record::Precommit } else { Record::Yes };
    rules::force(node, tx, record, cx);
    cx.send(from, Message::Ack(tx));
    follow(tx, cx);
}

fn handle_ack(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    let is_open = !node.volatile.state(tx).is_none_or(State::is_decided);
    if is_open && count(node, tx, from, cx) {
        finish(node, tx, cx);
    }
}

/// Phase 3. "Pre-committed" means commit, anything else means abort.
fn finish(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("decide");
    let commit = node.volatile.state(tx) == Some(State::Precommitted);
    rules::decide(node, tx, commit, cx);
    cx.say(|| format!("I lead, and I {} {tx}.", if commit { "commit" } else { "abort" }));
    cx.broadcast(if commit { Message::Commit(tx) } else { Message::Abort(tx) });
}

fn learn(node: &mut This<'_>, tx: Tx, commit: bool, cx: &mut Cx<'_>) {
    cx.rule("learn the outcome");
    rules::learn(node, tx, commit, cx);
}

/// The node has waited long enough. Under the assumptions, the silent node has crashed.
pub fn on_patience(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    let Some(round) = node.volatile.own.rounds.get(&tx) else {
        return suspect(node, tx, cx);
    };
    if round.is_recovering {
        ask_around(tx, cx);
    } else if round.leader != cx.me() {
        suspect(node, tx, cx);
    } else if node.volatile.state(tx) == Some(State::Working) && !cx.on(ALL_VOTES) {
        precommit(node, tx, cx);
    } else {
        cx.say(|| "Those who don't answer have crashed. I go on without them.".to_owned());
        finish(node, tx, cx);
    }
}

/// The node that led has crashed. The banks take over in order; each asks the next one first.
fn suspect(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    if each_decides_alone(cx.params()) {
        cx.rule("decide by a timer");
        let commit = node.volatile.state(tx) == Some(State::Precommitted);
        cx.say(|| {
            format!("I hear nothing, so I {} {tx}.", if commit { "commit" } else { "abort" })
        });
        return rules::decide(node, tx, commit, cx);
    }
    let round = node.volatile.own.rounds.get_or_insert_with(tx, Round::default);
    let next = NodeId(round.leader.0 + 1);
    if next >= cx.me() {
        return take_over(node, tx, cx);
    }
    cx.rule("take over");
    round.leader = next;
    cx.say(|| format!("The node that led {tx} has crashed. Node {next} is next."));
    cx.send(next, Message::TakeOver(tx));
    follow(tx, cx);
}

fn handle_take_over(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    let round = node.volatile.own.rounds.get_or_insert_with(tx, Round::default);
    if round.is_recovering || round.leader == cx.me() {
        return;
    }
    match node.volatile.state(tx) {
        Some(State::Uncertain | State::Precommitted) => take_over(node, tx, cx),
        _ => answer(node, from, tx, cx),
    }
}

/// The decision rule for backup coordinators: the backup decides by its own state, and by nothing else
/// (Skeen, 1981). First it brings all others to that state, in case it crashes too.
fn take_over(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("take over");
    let me = cx.me();
    node.volatile.own.rounds.insert(tx, Round { leader: me, ..Round::default() });
    let state = node.volatile.state(tx).unwrap_or_default();
    cx.say(|| format!("I run the termination protocol for {tx}. I am {}.", state.words()));
    if cx.on(ALIGN) { bring_to_own_state(node, tx, cx) } else { finish(node, tx, cx) }
}

/// After a crash a node that is in doubt only asks: the others may have decided without it. A transfer
/// that it has no record of was never pre-committed, so it was aborted.
pub fn recover(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("recover");
    let open: Vec<Tx> = rules::in_doubt(&node.volatile.transfers).collect();
    for tx in open {
        node.volatile.own.rounds.insert(tx, Round { is_recovering: true, ..Round::default() });
        ask_around(tx, cx);
    }
}

fn ask_around(tx: Tx, cx: &mut Cx<'_>) {
    cx.say(|| format!("I was down. What became of {tx}?"));
    cx.broadcast(Message::Ask(tx));
    follow(tx, cx);
}

/// Only a node that was down asks. If all ask, none has a commit on its disk, and none will lead again,
/// so it is safe to abort.
fn handle_ask(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    let is_open = !node.volatile.state(tx).is_none_or(State::is_decided);
    if let Some(round) = node.volatile.own.rounds.get_mut(&tx)
        && is_open
        && round.is_recovering
        && votes::add(&mut round.answers, from)
        && round.answers.len() == cx.peers().count()
    {
        cx.rule("end a total failure");
        cx.say(|| "All were down, and all are in doubt: nobody has committed.".to_owned());
        rules::decide(node, tx, false, cx);
        return cx.broadcast(Message::Abort(tx));
    }
    answer(node, from, tx, cx);
}

/// A node that has decided says so, and one that has not voted aborts. The others cannot help.
fn answer(node: &mut This<'_>, from: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("answer");
    match node.volatile.state(tx) {
        Some(State::Uncertain | State::Precommitted) => {}
        Some(State::Working) if cx.me() == COORDINATOR => {}
        Some(State::Committed) => cx.send(from, Message::Commit(tx)),
        Some(State::Aborted | State::Working) | None => {
            rules::decide(node, tx, false, cx);
            // Others will rely on this, so it must not be forgotten.
            rules::force(node, tx, Record::Abort, cx);
            cx.send(from, Message::Abort(tx));
        }
    }
}
