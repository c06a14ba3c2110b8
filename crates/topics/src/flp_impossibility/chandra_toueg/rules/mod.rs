//! The phases of figure 6, a function each.

pub mod detector;

use super::params::{ASK_MAJORITY, LARGEST_TIMESTAMP, MAJORITY_OF_ACKS, SUSPECT};
use super::{Body, ChandraToueg, Message, Phase, Received, Stable};
use crate::common::quorum::majority;
use crate::flp_impossibility::consensus::Bit;
use engine::sim::{Context, Node, NodeId, Switch};
use std::cmp::Reverse;

type Cx<'a> = Context<'a, ChandraToueg>;
type Me<'a> = Node<'a, ChandraToueg>;

/// c, whose turn this round is.
pub fn coordinator(round: u32, nodes: u16) -> NodeId {
    let turn = round.saturating_sub(1) % u32::from(nodes.max(1));
    NodeId(u16::try_from(turn).unwrap_or(0))
}

/// How many messages the coordinator waits for under a rule; without it, its own is enough.
fn needed(rule: Switch, cx: &Cx<'_>) -> usize {
    if cx.on(rule) { usize::from(majority(cx.nodes())) } else { 1 }
}

/// "r := r + 1. Phase 1: all processes send their estimate to the current coordinator."
pub fn phase_1(node: &mut Me<'_>, round: u32, cx: &mut Cx<'_>) {
    cx.rule("send the estimate");
    let stable = &mut *node.stable;
    let c = coordinator(round, cx.nodes());
    stable.round = round;
    stable.phase = if c == cx.me() { Phase::Estimates } else { Phase::Proposal };
    stable.inbox.retain(|received| received.round >= round);
    tell(stable, c, Body::Estimate { value: stable.estimate, ts: stable.ts }, cx);
}

/// Messages of past rounds are ignored, those of future ones kept.
pub fn receive(node: &mut Me<'_>, received: Received, cx: &mut Cx<'_>) {
    if node.stable.decided.is_some() || received.round < node.stable.round {
        return;
    }
    keep(node.stable, received);
    go_on(node, cx);
}

/// "While not decided": goes from phase to phase until there is something to wait for.
pub fn go_on(node: &mut Me<'_>, cx: &mut Cx<'_>) {
    while node.stable.decided.is_none() {
        let went_on = match node.stable.phase {
            Phase::Estimates => phase_2(node.stable, cx),
            Phase::Proposal => phase_3(node, cx),
            Phase::Replies => phase_4(node, cx),
        };
        if !went_on {
            return;
        }
    }
}

/// "Phase 2: the current coordinator gathers ⌈(n + 1)/2⌉ estimates and proposes a new estimate":
/// one with the largest timestamp.
fn phase_2(stable: &mut Stable, cx: &mut Cx<'_>) -> bool {
    let round = stable.round;
    let estimates: Vec<(u32, NodeId, Bit)> = now(stable)
        .filter_map(|received| match received.body {
            Body::Estimate { value, ts } => Some((ts, received.from, value)),
            _ => None,
        })
        .collect();
    if estimates.len() < needed(ASK_MAJORITY, cx) {
        return false;
    }
    let latest = estimates.iter().max_by_key(|(ts, from, _)| (*ts, Reverse(*from)));
    let last = estimates.iter().max_by_key(|(_, from, _)| *from);
    let Some((ts, from, value)) = (if cx.on(LARGEST_TIMESTAMP) { latest } else { last }).copied()
    else {
        return false;
    };
    cx.rule("propose an estimate");
    stable.estimate = value;
    stable.phase = Phase::Proposal;
    cx.say(|| {
        format!(
            "Of {} estimates it proposes {value}, node {from}'s with timestamp {ts}.",
            estimates.len()
        )
    });
    cx.broadcast(Message::Round { round, body: Body::Proposal { value } });
    keep(stable, Received { round, body: Body::Proposal { value }, from: cx.me() });
    true
}

/// "Phase 3: all processes wait for the new estimate proposed by the current coordinator", or until
/// the detector suspects it.
fn phase_3(node: &mut Me<'_>, cx: &mut Cx<'_>) -> bool {
    let stable = &mut *node.stable;
    let round = stable.round;
    let c = coordinator(round, cx.nodes());
    let proposed = now(stable).find_map(|received| match received.body {
        Body::Proposal { value } => Some(value),
        _ => None,
    });
    match proposed {
        Some(value) => {
            cx.rule("adopt the proposal");
            (stable.estimate, stable.ts) = (value, round);
            cx.say(|| format!("It adopts {value} with timestamp {round}."));
            tell(stable, c, Body::Ack, cx);
        }
        None if cx.on(SUSPECT) && node.volatile.suspects(c) => {
            cx.rule("give the coordinator up");
            cx.say(|| format!("It suspects node {c} and no longer waits for its proposal."));
            tell(stable, c, Body::Nack, cx);
        }
        None => return false,
    }
    if c == cx.me() {
        stable.phase = Phase::Replies;
    } else {
        phase_1(node, round + 1, cx);
    }
    true
}

/// "Phase 4: the current coordinator waits for ⌈(n + 1)/2⌉ replies. If they indicate that ⌈(n +
/// 1)/2⌉ processes adopted its estimate, it R-broadcasts a decide message."
fn phase_4(node: &mut Me<'_>, cx: &mut Cx<'_>) -> bool {
    let (round, value) = (node.stable.round, node.stable.estimate);
    let replies =
        |wanted: Body| now(node.stable).filter(|received| received.body == wanted).count();
    let (acks, nacks, needed) =
        (replies(Body::Ack), replies(Body::Nack), needed(MAJORITY_OF_ACKS, cx));
    if acks + nacks < needed {
        return false;
    }
    cx.rule("count the replies");
    if acks >= needed {
        cx.say(|| format!("{acks} nodes have adopted {value}, so {value} is decided."));
        r_deliver(node, value, round, cx);
    } else {
        cx.say(|| format!("Of {needed} replies, {nacks} are refusals. It cannot know what the others have adopted."));
        phase_1(node, round + 1, cx);
    }
    true
}

/// "If p R-delivers a decide message, p decides accordingly." It is passed on first, so that all
/// that stay up get it if any does.
pub fn r_deliver(node: &mut Me<'_>, value: Bit, round: u32, cx: &mut Cx<'_>) {
    if node.stable.decided.is_some() {
        return;
    }
    cx.rule("decide");
    cx.broadcast(Message::Decide { round, value });
    node.stable.decided = Some((value, round));
    node.stable.estimate = value;
    node.stable.inbox.clear();
}

/// Sends a message of this round, or keeps it if it is for the node itself.
fn tell(stable: &mut Stable, to: NodeId, body: Body, cx: &mut Cx<'_>) {
    let round = stable.round;
    if to == cx.me() {
        keep(stable, Received { round, body, from: to });
    } else {
        cx.send(to, Message::Round { round, body });
    }
}

/// What has arrived of this round.
pub fn now(stable: &Stable) -> impl Iterator<Item = &Received> {
    stable.inbox.iter().filter(|received| received.round == stable.round)
}

/// Keeps a message. Duplicates do not count.
fn keep(stable: &mut Stable, received: Received) {
    if let Err(place) = stable.inbox.binary_search(&received) {
        stable.inbox.insert(place, received);
    }
}
