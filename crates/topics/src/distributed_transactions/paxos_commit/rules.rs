//! The rules, one function each.

use super::message::Message;
use super::params::{ADOPT, MAJORITY};
use super::{Acceptor, Ballot, Disk, Leading, PaxosCommit, failures};
use crate::common::quorum::majority;
use crate::common::votes;
use crate::distributed_transactions::atomic::log::Record;
use crate::distributed_transactions::atomic::params::{ALL_VOTES, FORCE, PATIENCE};
use crate::distributed_transactions::atomic::{
    self, COORDINATOR, Patience, State, Tx, banks, rules,
};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

type Cx<'a> = atomic::Cx<'a, PaxosCommit>;
type This<'a> = atomic::This<'a, PaxosCommit>;

pub fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    match message {
        Message::Prepare { tx, change } => rules::prepare(node, *tx, *change, cx),
        Message::Yes(tx) => accept_vote(node, from, *tx, cx),
        Message::No(tx) if node.volatile.state(*tx) == Some(State::Working) => {
            conclude(node, *tx, false, cx);
        }
        Message::No(_) => {}
        Message::Accepted(tx, ballot) => handle_accepted(node, from, *tx, *ballot, cx),
        Message::NewBallot(tx, ballot) => promise(node, from, *tx, *ballot, cx),
        Message::Promise(tx, ballot, votes) => handle_promise(node, from, *tx, *ballot, votes, cx),
        Message::Propose(tx, ballot, votes) => accept_proposal(node, from, *tx, *ballot, votes, cx),
        Message::Commit(tx) => learn(node, *tx, true, cx),
        Message::Abort(tx) => learn(node, *tx, false, cx),
        Message::TooLow(tx, promised) => {
            let started = node.stable.own.started.get_or_insert_with(*tx, || 0);
            *started = (*started).max(*promised);
        }
    }
}

/// The acceptors of a cluster: the coordinator, and the first banks.
fn acceptors(cx: &Cx<'_>) -> impl Iterator<Item = NodeId> + use<> {
    (0..=2 * failures(cx.params(), cx.nodes())).map(NodeId)
}

/// How many of them are enough.
fn needed(cx: &Cx<'_>) -> usize {
    let acceptors = 2 * failures(cx.params(), cx.nodes()) + 1;
    if cx.on(MAJORITY) { majority(acceptors).into() } else { 1 }
}

/// What a node says to itself needs no message.
fn tell(node: &mut This<'_>, to: NodeId, message: Message, cx: &mut Cx<'_>) {
    if to == cx.me() {
        on_message(node, to, &message, cx);
    } else {
        cx.send(to, message);
    }
}

/// Two nodes that lose patience at the same moment would get in each other's way, so each waits a random
/// time longer.
fn wait(tx: Tx, cx: &mut Cx<'_>) {
    let patience_us = cx.us(PATIENCE);
    cx.set_timer_between(Patience(tx), patience_us, 2 * patience_us);
}

/// Ballot 0 needs no phase 1, so the coordinator only counts acceptances.
pub fn lead_first_ballot(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    let votes = banks(cx.nodes()).map(|bank| (bank, (0, true))).collect();
    let leading = Leading { ballot: 0, answers: Vec::new(), votes, is_proposed: true };
    node.volatile.own.leading.insert(tx, leading);
    wait(tx, cx);
}

/// A bank proposes its own vote in ballot 0: a yes goes to all acceptors. A no settles the transfer
/// whatever becomes of the message, so only the coordinator is told.
pub fn send_vote(node: &mut This<'_>, tx: Tx, yes: bool, cx: &mut Cx<'_>) {
    if !yes {
        return cx.send(COORDINATOR, Message::No(tx));
    }
    wait(tx, cx);
    for acceptor in acceptors(cx) {
        tell(node, acceptor, Message::Yes(tx), cx);
    }
}

/// Phase 2b of ballot 0. An acceptor waits until it has all votes, and then writes and answers once.
fn accept_vote(node: &mut This<'_>, bank: NodeId, tx: Tx, cx: &mut Cx<'_>) {
    let is_late =
        |acceptor: &Acceptor| acceptor.promised > 0 || acceptor.accepted.contains_key(&bank);
    if node.stable.own.acceptors.get(&tx).is_some_and(is_late) {
        return;
    }
    let votes = node.volatile.own.votes.get_or_insert_with(tx, Vec::new);
    if !votes::add(votes, bank) {
        return;
    }
    if votes.len() == banks(cx.nodes()).count() {
        cx.rule("accept");
        store_votes(node, tx);
        rules::force(node, tx, Record::Accept, cx);
        cx.say(|| format!("I have accepted every bank's yes on {tx}."));
        tell(node, COORDINATOR, Message::Accepted(tx, 0), cx);
    }
}

/// The votes that have come in ballot 0 go to disk.
fn store_votes<'a>(node: &'a mut This<'_>, tx: Tx) -> &'a mut Acceptor {
    let votes = node.volatile.own.votes.remove(&tx).unwrap_or_default();
    let acceptor = node.stable.own.acceptors.get_or_insert_with(tx, Acceptor::default);
    for bank in votes {
        acceptor.accepted.insert(bank, (0, true));
    }
    acceptor
}

/// The node has waited long enough: it leads the transfer in a higher ballot of its own (phase 1a).
pub fn start_ballot(node: &mut This<'_>, tx: Tx, cx: &mut Cx<'_>) {
    cx.rule("start a ballot");
    let (nodes, me) = (Ballot::from(cx.nodes()), Ballot::from(cx.me().0));
    let promised = node.stable.own.acceptors.get(&tx).map_or(0, |acceptor| acceptor.promised);
    let last = node.stable.own.started.get(&tx).copied().unwrap_or(0);
    let ballot = (promised.max(last) / nodes + 1) * nodes + me;
    node.stable.own.started.insert(tx, ballot);
    let leading =
        Leading { ballot, answers: Vec::new(), votes: SortedMap::new(), is_proposed: false };
    node.volatile.own.leading.insert(tx, leading);
    cx.say(|| format!("I hear nothing of {tx}, so I ask the acceptors which votes they have."));
    wait(tx, cx);
    for acceptor in acceptors(cx) {
        tell(node, acceptor, Message::NewBallot(tx, ballot), cx);
    }
}

/// Phase 1b. A leader that is more than a round behind is told so, or it would need a timeout for each
/// round that it missed.
fn promise(node: &mut This<'_>, from: NodeId, tx: Tx, ballot: Ballot, cx: &mut Cx<'_>) {
    let promised = node.stable.own.acceptors.get(&tx).map_or(0, |acceptor| acceptor.promised);
    if promised >= ballot + Ballot::from(cx.nodes()) {
        tell(node, from, Message::TooLow(tx, promised), cx);
    }
    if promised >= ballot {
        return;
    }
    cx.rule("promise");
    let acceptor = store_votes(node, tx);
    acceptor.promised = ballot;
    let accepted = acceptor.accepted.clone();
    rules::force(node, tx, Record::Accept, cx);
    cx.say(|| {
        format!("I take part in no ballot below {ballot}, and report {} votes.", accepted.len())
    });
    tell(node, from, Message::Promise(tx, ballot, accepted), cx);
}

/// Phase 2a: for each bank, the vote that was accepted in the highest ballot. Where none was, nobody can
/// have counted one, so the leader is free, and proposes a no.
fn handle_promise(
    node: &mut This<'_>,
    from: NodeId,
    tx: Tx,
    ballot: Ballot,
    reported: &SortedMap<NodeId, (Ballot, bool)>,
    cx: &mut Cx<'_>,
) {
    let needed = needed(cx);
    let Some(leading) = current(node, tx, ballot).filter(|leading| !leading.is_proposed) else {
        return;
    };
    if !votes::add(&mut leading.answers, from) {
        return;
    }
    for (bank, vote) in reported {
        let latest = leading.votes.get_or_insert_with(*bank, || *vote);
        *latest = (*latest).max(*vote);
    }
    if leading.answers.len() < needed {
        return;
    }
    cx.rule("propose");
    if !cx.on(ADOPT) {
        leading.votes.clear();
    }
    let missing = !cx.on(ALL_VOTES);
    for bank in banks(cx.nodes()) {
        leading.votes.get_or_insert_with(bank, || (ballot, missing));
    }
    leading.answers.clear();
    leading.is_proposed = true;
    let votes: SortedMap<NodeId, bool> =
        leading.votes.iter().map(|(bank, (_, yes))| (*bank, *yes)).collect();
    cx.say(|| match votes.iter().find(|(_, yes)| !**yes) {
        Some((bank, _)) => format!("Nobody has node {bank}'s yes, so I propose a no."),
        None => "All have voted yes. It may be committed already, so I propose that.".to_owned(),
    });
    for acceptor in acceptors(cx) {
        tell(node, acceptor, Message::Propose(tx, ballot, votes.clone()), cx);
    }
}

/// The ballot that the node leads, if it is that one.
fn current<'a>(node: &'a mut This<'_>, tx: Tx, ballot: Ballot) -> Option<&'a mut Leading> {
    node.volatile.own.leading.get_mut(&tx).filter(|leading| leading.ballot == ballot)
}

/// Phase 2b of a higher ballot.
fn accept_proposal(
    node: &mut This<'_>,
    from: NodeId,
    tx: Tx,
    ballot: Ballot,
    votes: &SortedMap<NodeId, bool>,
    cx: &mut Cx<'_>,
) {
    let acceptor = node.stable.own.acceptors.get_or_insert_with(tx, Acceptor::default);
    if acceptor.promised > ballot {
        return;
    }
    cx.rule("accept");
    // Votes of ballot 0 that wait in memory must not replace these later.
    node.volatile.own.votes.remove(&tx);
    acceptor.promised = ballot;
    acceptor.accepted = votes.iter().map(|(bank, yes)| (*bank, (ballot, *yes))).collect();
    rules::force(node, tx, Record::Accept, cx);
    tell(node, from, Message::Accepted(tx, ballot), cx);
}

/// A transfer is committed if and only if a yes is chosen for every bank (§4.2).
fn handle_accepted(node: &mut This<'_>, from: NodeId, tx: Tx, ballot: Ballot, cx: &mut Cx<'_>) {
    let needed = needed(cx);
    let Some(leading) = current(node, tx, ballot).filter(|leading| leading.is_proposed) else {
        return;
    };
    votes::add(&mut leading.answers, from);
    if leading.answers.len() >= needed {
        let commit = leading.votes.values().all(|(_, yes)| *yes);
        conclude(node, tx, commit, cx);
    }
}

/// The leader knows the outcome, and tells everybody. Nobody has to acknowledge it: the acceptors will
/// still know.
fn conclude(node: &mut This<'_>, tx: Tx, commit: bool, cx: &mut Cx<'_>) {
    cx.rule("decide");
    node.volatile.own.leading.remove(&tx);
    rules::decide(node, tx, commit, cx);
    cx.say(|| format!("{tx} is {}.", if commit { "committed" } else { "aborted" }));
    cx.broadcast(if commit { Message::Commit(tx) } else { Message::Abort(tx) });
}

fn learn(node: &mut This<'_>, tx: Tx, commit: bool, cx: &mut Cx<'_>) {
    cx.rule("learn the outcome");
    node.volatile.own.leading.remove(&tx);
    rules::learn(node, tx, commit, cx);
}

/// After a crash a bank that is in doubt finds out for itself.
pub fn recover(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("recover");
    if !cx.on(FORCE) {
        node.stable.own = Disk::default();
    }
    let open: Vec<Tx> = rules::in_doubt(&node.volatile.transfers).collect();
    for tx in open {
        start_ballot(node, tx, cx);
    }
}
