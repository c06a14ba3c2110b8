//! How old copies become new without a client: hinted handoff and anti-entropy. One function a rule.

use crate::replication::leaderless::params::{ANTI_ENTROPY, HANDOFF, Quorums, REPAIR};
use crate::replication::leaderless::{Cx, Message, Record, Stable, This, Timer, is_older, newer};
use engine::sim::NodeId;

/// Sets the time of the next attempt, if there is anything to hand over.
pub fn expect_handoff(stable: &Stable, cx: &mut Cx<'_>) {
    if !stable.hints.is_empty() {
        cx.set_timer(Timer::Handoff, cx.us(REPAIR));
    }
}

/// "Upon detecting that A has recovered, D will attempt to deliver the replica to A" (§4.6). Here D
/// simply keeps trying.
pub fn hand_over(stable: &Stable, cx: &mut Cx<'_>) {
    cx.rule("hand over");
    if cx.on(HANDOFF) {
        for (home, record) in &stable.hints {
            cx.send(*home, Message::Handoff(*record));
        }
    }
    expect_handoff(stable, cx);
}

/// "Once the transfer succeeds, D may delete the object from its local store without decreasing the
/// total number of replicas in the system" (§4.6).
pub fn forget_hint(stable: &mut Stable, home: NodeId, record: Record) {
    if stable.hints.get(&home) == Some(&record) {
        stable.hints.remove(&home);
    }
}

/// Sets the time of the next comparison.
pub fn expect_comparison(cx: &mut Cx<'_>) {
    if cx.me().0 < Quorums::of(cx.params(), cx.nodes()).n {
        cx.set_timer(Timer::Compare, cx.us(REPAIR));
    }
}

/// A replica compares its copy with that of each other one in turn (§4.7).
pub fn compare(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("compare copies");
    let n = Quorums::of(cx.params(), cx.nodes()).n;
    if cx.on(ANTI_ENTROPY) && n > 1 {
        let skipped = node.volatile.turn % (n - 1);
        node.volatile.turn = (skipped + 1) % (n - 1);
        let partner = NodeId((cx.me().0 + 1 + skipped) % n);
        cx.send(partner, Message::Compare(node.stable.record));
    }
    expect_comparison(cx);
}

/// Both keep the newer copy.
pub fn handle_comparison(
    stable: &mut Stable,
    from: NodeId,
    theirs: Option<Record>,
    cx: &mut Cx<'_>,
) {
    cx.rule("compare copies");
    if let Some(mine) = stable.record.filter(|_| is_older(theirs, stable.record)) {
        cx.say(|| format!("Node {from} has an old copy: I send it {}.", mine.value));
        cx.send(from, Message::Repair(mine));
    }
    stable.record = newer(stable.record, theirs);
}
