//! When a leader is replaced, and what keeps the old one from doing harm. One function a rule.

use super::shipping;
use crate::common::samples::Samples;
use crate::common::votes;
use crate::replication::single_leader::params::{
    COMPARE, FENCE, HEARTBEAT, PATIENCE, RESIGN, wait_for,
};
use crate::replication::single_leader::{
    Cx, Epoch, History, Leading, Message, SAMPLES_APART_MS, This, Timer, Volatile, end,
};
use engine::sim::{NodeId, Params};

/// How many nodes a new leader must hear from, itself included, so that at least one of them has each
/// write that counts. A write is on the leader and on `wait_for` followers, so one more than all the
/// others is enough. Where the leader waits for nobody no number is: then it asks all but one.
pub fn needed_to_take_over(params: &Params, nodes: u16) -> u16 {
    nodes.saturating_sub(wait_for(params, nodes).max(1)).max(1)
}

/// A follower that hears nothing for a random time takes over.
pub fn wait_for_leader(cx: &mut Cx<'_>) {
    let patience = cx.us(PATIENCE);
    cx.set_timer_between(Timer::Patience, patience, 2 * patience);
}

/// Follows a leader, or waits for one. Clients that waited for this node get no answer: their writes may
/// count or not.
pub fn follow(node: &mut This<'_>, leader: Option<NodeId>, cx: &mut Cx<'_>) {
    if node.volatile.leading().is_some() {
        cx.say(|| "I no longer lead.".to_owned());
        for timer in [Timer::Heartbeat, Timer::GiveUp, Timer::Stream] {
            cx.cancel_timer(timer);
        }
    }
    cx.cancel_timer(Timer::Contact);
    *node.volatile = Volatile::Following(leader);
    wait_for_leader(cx);
}

/// The first epoch after `last` that is this node's own.
fn next_epoch(last: Epoch, me: NodeId, nodes: u16) -> Epoch {
    let (nodes, next) = (Epoch::from(nodes.max(1)), last + 1);
    next + (Epoch::from(me.0) + nodes - next % nodes) % nodes
}

/// A node starts a new epoch and asks the others what they have (StartViewChange and DoViewChange in
/// Viewstamped Replication).
pub fn take_over(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("take over");
    let epoch = next_epoch(node.stable.epoch, cx.me(), cx.nodes());
    let own = node.stable.history.clone();
    if !cx.on(COMPARE) {
        return lead(node, epoch, own, cx);
    }
    node.stable.epoch = epoch;
    *node.volatile = Volatile::TakingOver { answered: Vec::new(), best: History::default() };
    cx.say(|| format!("I hear from no leader, so I take over in epoch {epoch}. Who has what?"));
    wait_for_leader(cx);
    cx.broadcast(Message::TakeOver(epoch));
    handle_history(node, cx.me(), epoch, &own, cx);
}

/// A follower has more of the leader's log than the leader, which must have lost its disk. Its
/// positions would be taken for the old ones, so it needs a new epoch and the others' logs.
pub fn start_over(node: &mut This<'_>, follower: NodeId, cx: &mut Cx<'_>) {
    cx.say(|| format!("Node {follower} has more of my log than I do."));
    follow(node, None, cx);
    take_over(node, cx);
}

/// "If the sender is behind, the receiver drops the message" (§4.1). So a leader of an earlier epoch gets
/// nothing acknowledged. Here it is also told why.
pub fn is_outdated(node: &This<'_>, from: NodeId, epoch: Epoch, cx: &mut Cx<'_>) -> bool {
    let latest = node.stable.epoch;
    let is_outdated = epoch < latest && cx.on(FENCE);
    if is_outdated {
        cx.rule("ignore old leaders");
        cx.say(|| format!("I have heard of epoch {latest}, and ignore a leader of epoch {epoch}."));
        cx.send(from, Message::Refused(latest));
    }
    is_outdated
}

/// A node says what it has, and from then on takes nothing from earlier leaders.
pub fn handle_take_over(node: &mut This<'_>, from: NodeId, epoch: Epoch, cx: &mut Cx<'_>) {
    if is_outdated(node, from, epoch, cx) {
        return;
    }
    cx.rule("say what I have");
    if cx.on(FENCE) {
        node.stable.epoch = epoch;
        follow(node, None, cx);
    }
    cx.send(from, Message::History(epoch, node.stable.history.clone()));
}

/// The new leader takes the log of the node that has followed the latest leader, and among several
/// the longest: it has every write that counts.
pub fn handle_history(
    node: &mut This<'_>,
    from: NodeId,
    epoch: Epoch,
    history: &History,
    cx: &mut Cx<'_>,
) {
    let needed = needed_to_take_over(cx.params(), cx.nodes());
    let is_current = node.stable.epoch == epoch;
    let Volatile::TakingOver { answered, best } = &mut *node.volatile else { return };
    if !is_current || !votes::add(answered, from) {
        return;
    }
    cx.rule("lead with the most complete log");
    if (history.followed, history.log.len()) >= (best.followed, best.log.len()) {
        best.clone_from(history);
    }
    if answered.len() >= usize::from(needed) {
        let best = std::mem::take(best);
        lead(node, epoch, best, cx);
    }
}

/// Leads, with that log.
pub fn lead(node: &mut This<'_>, epoch: Epoch, history: History, cx: &mut Cx<'_>) {
    let stable = &mut *node.stable;
    stable.epoch = stable.epoch.max(epoch);
    shipping::follow_log(stable, epoch, &history.log, cx);
    stable.flushed = end(&stable.history.log);
    *node.volatile = Volatile::Leading(Leading {
        epoch,
        has: vec![0; cx.nodes().into()],
        acknowledged: stable.flushed,
        clients: Vec::new(),
        deadlines_us: Vec::new(),
        gave_up: false,
        streamed: 0,
        lag: Samples::every(SAMPLES_APART_MS),
    });
    cx.say(|| format!("I lead in epoch {epoch}."));
    cx.cancel_timer(Timer::Patience);
    stay_in_contact(cx);
    shipping::send_heartbeat(node, cx);
    // The next one comes at any time, so that no two runs beat in step.
    cx.set_timer_between(Timer::Heartbeat, 0, cx.us(HEARTBEAT));
    shipping::expect_others(cx);
}

/// A follower has answered, so nobody is about to replace this leader for a while: followers wait for
/// at least their patience, and the leader for half of that.
pub fn stay_in_contact(cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Contact, cx.us(PATIENCE) / 2);
}

/// A leader that hears from no follower can't tell whether they are gone or have a new leader. It stops
/// taking writes, and leaves it to the others to go on. They may have resigned too, so it keeps telling
/// them its epoch: a node with an earlier one then waits for a leader, and takes over.
pub fn resign(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.leading().is_none() {
        cx.broadcast(Message::Refused(node.stable.epoch));
    } else if cx.on(RESIGN) {
        cx.rule("resign");
        cx.say(|| "No follower answers. They may have a new leader, so I resign.".to_owned());
        follow(node, None, cx);
        cx.cancel_timer(Timer::Patience);
    } else {
        return;
    }
    cx.set_timer(Timer::Contact, cx.us(PATIENCE));
}

/// There is a later leader, or a node that wants to be it.
pub fn handle_refused(node: &mut This<'_>, epoch: Epoch, cx: &mut Cx<'_>) {
    if epoch > node.stable.epoch && cx.on(FENCE) {
        node.stable.epoch = epoch;
        follow(node, None, cx);
    }
}
