//! The rules, one function each, with the words of "Paxos Made Simple" above it.

use super::params::{
    ADOPT_ACCEPTED, FILL_GAPS, HEARTBEAT, KEEP_PROMISES, PATIENCE, PHASE_1, PHASE_2, WINDOW,
};
use super::{Accepted, Cx, Leading, Message, Own, Phase, Stable, This, Timer, Value};
use crate::common::letter::Letter;
use crate::common::quorum::quorum;
use crate::common::votes;
use crate::paxos::ballot::Ballot;
use crate::paxos::rules::is_still_allowed;
use crate::paxos::spec::tally::Slot;
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, NodeId, Outcome};

const NOT_THE_LEADER: &str = "not the leader";
/// The most values that an answer to [`Message::Ask`] carries.
const VALUES_MAX: usize = 16;

/// "In normal operation, a single server is elected to be the leader" (§3). A node that hears from
/// none for a random time stands for election.
pub fn wait_for_leader(cx: &mut Cx<'_>) {
    let patience = cx.us(PATIENCE);
    cx.set_timer_between(Timer::Patience, patience, 2 * patience);
}

/// "It then executes phase 1 of instances 135–137 and of all instances greater than 139" (§3). Here it
/// asks for all slots from the first that it doesn't know.
pub fn start_ballot(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("stand for election");
    let stable = &mut *node.stable;
    stable.highest = stable.highest.max(stable.promised.number) + 1;
    let ballot = Ballot { number: stable.highest, node: cx.me() };
    let first = node.volatile.executed + 1;
    let phase = Phase::Preparing { first, promises: Vec::new(), reported: SortedMap::new() };
    (node.volatile.own, node.volatile.leader) = (Some(Own { ballot, phase }), None);
    cx.say(|| {
        format!("I hear from no leader, so I start ballot {ballot} for all slots from {first} on.")
    });
    wait_for_leader(cx);
    cx.broadcast(Message::Prepare(ballot, first));
    // Its own acceptor answers immediately.
    if let Some(accepted) = promise(node.stable, ballot, first, cx) {
        handle_promise(node, cx.me(), ballot, &accepted, cx);
    }
}

/// Makes a promise for all slots, if it breaks none, and says what was accepted from `first` on.
fn promise(
    stable: &mut Stable,
    ballot: Ballot,
    first: Slot,
    cx: &mut Cx<'_>,
) -> Option<SortedMap<Slot, Accepted>> {
    if !is_still_allowed(stable.promised, ballot) {
        return None;
    }
    cx.rule("promise for all slots");
    stable.promised = ballot;
    Some(stable.accepted.range(first..).map(|(slot, accepted)| (*slot, *accepted)).collect())
}

/// "A server (acting as acceptor) can respond for all instances with a single reasonably short
/// message" (§3).
pub fn handle_prepare(
    node: &mut This<'_>,
    from: NodeId,
    ballot: Ballot,
    first: Slot,
    cx: &mut Cx<'_>,
) {
    let Some(accepted) = promise(node.stable, ballot, first, cx) else {
        return refuse(node.stable, from, ballot, cx);
    };
    give_up(node, cx);
    let count = accepted.len();
    cx.say(|| {
        format!("I promise ballot {ballot} for all slots, and report {count} accepted values.")
    });
    cx.send(from, Message::Promise(ballot, accepted));
}

fn refuse(stable: &Stable, from: NodeId, ballot: Ballot, cx: &mut Cx<'_>) {
    cx.rule("refuse");
    let promised = stable.promised;
    cx.say(|| format!("I refuse ballot {ballot}: I have promised {promised}."));
    cx.send(from, Message::Nack { ballot, promised });
}

/// Leads no longer, if it did, and waits for a leader. Its clients get no answer: their commands may
/// be chosen or not.
fn give_up(node: &mut This<'_>, cx: &mut Cx<'_>) {
    node.volatile.own = None;
    cx.cancel_timer(Timer::Heartbeat);
    wait_for_leader(cx);
}

/// A quorum of promises makes a leader.
pub fn handle_promise(
    node: &mut This<'_>,
    from: NodeId,
    ballot: Ballot,
    accepted: &SortedMap<Slot, Accepted>,
    cx: &mut Cx<'_>,
) {
    let needed = quorum(cx.params(), PHASE_1, cx.nodes());
    let Some(Own { phase: Phase::Preparing { first, promises, reported }, .. }) = own(node, ballot)
    else {
        return;
    };
    if !votes::add(promises, from) {
        return;
    }
    for (slot, accepted) in accepted {
        let latest = reported.get_or_insert_with(*slot, || *accepted);
        if accepted.ballot > latest.ballot {
            *latest = *accepted;
        }
    }
    if promises.len() >= usize::from(needed) {
        let (first, reported) = (*first, std::mem::take(reported));
        take_over(node, ballot, first, reported, cx);
    }
}

/// "The leader then executes phase 2 for instances 135 and 140", for which values were reported. "We
/// let it fill the gap immediately by proposing, as commands 136 and 137, a special 'no-op' command
/// that leaves the state unchanged" (§3).
fn take_over(
    node: &mut This<'_>,
    ballot: Ballot,
    first: Slot,
    mut reported: SortedMap<Slot, Accepted>,
    cx: &mut Cx<'_>,
) {
    cx.rule("finish open slots");
    if !cx.on(ADOPT_ACCEPTED) {
        reported.clear();
    }
    let chosen = &node.stable.chosen;
    let last = chosen.keys().chain(reported.keys()).max().copied().unwrap_or(0).max(first - 1);
    let open = (first..=last).filter(|slot| !chosen.contains_key(slot));
    let values = open.filter_map(|slot| match reported.get(&slot) {
        Some(accepted) => Some((slot, accepted.value)),
        None => cx.on(FILL_GAPS).then_some((slot, Value::Noop)),
    });
    let values: Vec<(Slot, Value)> = values.collect();
    let phase = Phase::Leading(Leading { next: last + 1, ..Leading::default() });
    node.volatile.own = Some(Own { ballot, phase });
    cx.cancel_timer(Timer::Patience);
    let count = values.len();
    cx.say(|| {
        format!(
            "A quorum has promised, so I lead with ballot {ballot}. I finish {count} open slots."
        )
    });
    for (slot, value) in values {
        propose(node, slot, value, cx);
    }
    send_heartbeat(node, cx);
}

/// Phase 2 for one slot. This is all that a command takes while the leader stays.
fn propose(node: &mut This<'_>, slot: Slot, value: Value, cx: &mut Cx<'_>) {
    let Some((ballot, leading)) = leading(node) else { return };
    leading.proposed.insert(slot, (value, Vec::new()));
    let chosen = node.volatile.executed;
    cx.broadcast(Message::Accept { ballot, slot, value, chosen });
    if accept(node.stable, slot, Accepted { ballot, value }, cx) {
        handle_accepted(node, cx.me(), ballot, slot, cx);
    }
}

/// "Suppose a leader can get α commands ahead—that is, it can propose commands i + 1 through i + α
/// after commands 1 through i are chosen" (§3). More have to wait.
pub fn handle_command(node: &mut This<'_>, id: CommandId, letter: Letter, cx: &mut Cx<'_>) {
    let Some((_, leading)) = leading(node) else {
        cx.say(|| "I am not the leader.".to_owned());
        return cx.reply(id, Outcome::Refused(NOT_THE_LEADER));
    };
    cx.rule("propose a command");
    leading.queue.push((id, letter));
    propose_waiting(node, cx);
}

fn propose_waiting(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let last = node.volatile.executed + cx.params().count(WINDOW) as Slot;
    while let Some((_, leading)) = leading(node)
        && leading.next <= last
        && !leading.queue.is_empty()
    {
        let (id, letter) = leading.queue.remove(0);
        let slot = leading.next;
        leading.next += 1;
        leading.clients.insert(slot, id);
        cx.say(|| format!("I propose {letter} in slot {slot}."));
        propose(node, slot, Value::Append(letter), cx);
    }
}

/// Accepts a proposal, if it breaks no promise.
fn accept(stable: &mut Stable, slot: Slot, accepted: Accepted, cx: &mut Cx<'_>) -> bool {
    if !is_still_allowed(stable.promised, accepted.ballot) && cx.on(KEEP_PROMISES) {
        return false;
    }
    cx.rule("accept");
    stable.promised = stable.promised.max(accepted.ballot);
    stable.accepted.insert(slot, accepted);
    true
}

/// The acceptor's half of phase 2, as for a single value (§2.2).
pub fn handle_accept(
    node: &mut This<'_>,
    from: NodeId,
    slot: Slot,
    accepted: Accepted,
    chosen: Slot,
    cx: &mut Cx<'_>,
) {
    let Accepted { ballot, value } = accepted;
    if !accept(node.stable, slot, accepted, cx) {
        return refuse(node.stable, from, ballot, cx);
    }
    cx.say(|| format!("I accept {value} in slot {slot}."));
    cx.send(from, Message::Accepted(ballot, slot));
    follow(node, from, ballot, chosen, cx);
}

/// A quorum that accepts a proposal chooses its value.
pub fn handle_accepted(
    node: &mut This<'_>,
    from: NodeId,
    ballot: Ballot,
    slot: Slot,
    cx: &mut Cx<'_>,
) {
    let needed = quorum(cx.params(), PHASE_2, cx.nodes());
    let Some((own, leading)) = leading(node) else { return };
    let Some((value, acceptors)) = leading.proposed.get_mut(&slot).filter(|_| own == ballot) else {
        return;
    };
    votes::add(acceptors, from);
    if acceptors.len() < usize::from(needed) {
        return;
    }
    cx.rule("choose");
    let value = *value;
    leading.proposed.remove(&slot);
    node.stable.chosen.insert(slot, value);
    cx.say(|| format!("{needed} acceptors have {value} in slot {slot}: it is chosen."));
    execute(node, cx);
    propose_waiting(node, cx);
}

/// Each server executes the commands in order. "It can't execute commands 138–140, which it also knows,
/// because commands 136 and 137 have yet to be chosen" (§3).
pub fn execute(node: &mut This<'_>, cx: &mut Cx<'_>) {
    while let Some(value) = node.stable.chosen.get(&(node.volatile.executed + 1)) {
        cx.rule("execute in order");
        node.volatile.executed += 1;
        if let Value::Append(letter) = value {
            node.volatile.text.push_str(&letter.to_string());
        }
        let slot = node.volatile.executed;
        if let Some(id) = leading(node).and_then(|(_, leading)| leading.clients.remove(&slot)) {
            cx.reply(id, Outcome::Done(slot.into()));
        }
    }
}

/// The leader says that it is there, and repeats what may have been lost.
pub fn send_heartbeat(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let chosen = node.volatile.executed;
    let Some((ballot, leading)) = leading(node) else { return };
    for (slot, (value, acceptors)) in &leading.proposed {
        for peer in cx.peers().filter(|peer| !acceptors.contains(peer)) {
            cx.send(peer, Message::Accept { ballot, slot: *slot, value: *value, chosen });
        }
    }
    cx.broadcast(Message::Heartbeat(ballot, chosen));
    cx.set_timer(Timer::Heartbeat, cx.us(HEARTBEAT));
}

/// A leader is there.
pub fn handle_heartbeat(
    node: &mut This<'_>,
    from: NodeId,
    ballot: Ballot,
    chosen: Slot,
    cx: &mut Cx<'_>,
) {
    if is_still_allowed(node.stable.promised, ballot) {
        follow(node, from, ballot, chosen, cx);
    } else {
        refuse(node.stable, from, ballot, cx);
    }
}

/// A follower learns what its leader knows to be chosen. What it has accepted in the leader's own
/// ballot is that; for anything else it has to ask.
fn follow(node: &mut This<'_>, from: NodeId, ballot: Ballot, chosen: Slot, cx: &mut Cx<'_>) {
    give_up(node, cx);
    node.volatile.leader = Some(from);
    cx.rule("learn from the leader");
    for slot in node.volatile.executed + 1..=chosen {
        if node.stable.chosen.contains_key(&slot) {
            continue;
        }
        match node.stable.accepted.get(&slot).filter(|accepted| accepted.ballot == ballot) {
            Some(accepted) => {
                node.stable.chosen.insert(slot, accepted.value);
            }
            None => {
                cx.say(|| format!("I don't know what is chosen in slot {slot}, so I ask."));
                cx.send(from, Message::Ask(slot));
                break;
            }
        }
    }
    execute(node, cx);
}

/// Any node that has executed a slot knows what was chosen there, unless it has discarded the slot.
pub fn handle_ask(node: &This<'_>, from: NodeId, first: Slot, cx: &mut Cx<'_>) {
    let known = node.stable.chosen.range(first..=node.volatile.executed.max(first));
    let values: Vec<Value> = known.map(|(_, value)| *value).take(VALUES_MAX).collect();
    if first > node.stable.discarded && !values.is_empty() {
        cx.rule("catch up");
        cx.send(from, Message::Chosen(first, values));
    }
}

/// What another node knows to be chosen is chosen. A leader must not take it: a higher ballot may have
/// chosen it against the leader's own proposal, which followers and clients would then take as chosen.
pub fn handle_chosen(node: &mut This<'_>, first: Slot, values: &[Value], cx: &mut Cx<'_>) {
    if leading(node).is_some() {
        return cx.say(|| "I lead now, so I learn only from my own ballot.".to_owned());
    }
    cx.rule("catch up");
    for (slot, value) in (first..).zip(values) {
        node.stable.chosen.get_or_insert_with(slot, || *value);
    }
    execute(node, cx);
}

/// An acceptor has promised a higher ballot: somebody else leads, or is about to.
pub fn handle_nack(node: &mut This<'_>, ballot: Ballot, promised: Ballot, cx: &mut Cx<'_>) {
    if own(node, ballot).is_some() {
        cx.rule("give up");
        node.stable.highest = node.stable.highest.max(promised.number);
        cx.say(|| format!("I give up ballot {ballot}: an acceptor has promised {promised}."));
        give_up(node, cx);
    }
}

/// The node's own ballot, if it is that one.
fn own<'a>(node: &'a mut This<'_>, ballot: Ballot) -> Option<&'a mut Own> {
    node.volatile.own.as_mut().filter(|own| own.ballot == ballot)
}

/// What the node keeps as the leader, if it leads, and its ballot.
fn leading<'a>(node: &'a mut This<'_>) -> Option<(Ballot, &'a mut Leading)> {
    match &mut node.volatile.own {
        Some(Own { ballot, phase: Phase::Leading(leading) }) => Some((*ballot, leading)),
        _ => None,
    }
}
