//! A replica that asks nobody before it answers, and tells the others afterward: immediately, and
//! again when they compare copies, for what was lost on the way (anti-entropy; Demers et al.,
//! "Epidemic Algorithms for Replicated Database Maintenance", 1987).

use crate::cap_theorem::params::{ANTI_ENTROPY, Asks, COMPARE, KEEP_BOTH};
use crate::cap_theorem::state::{Message, Timer};
use crate::cap_theorem::versions::{Seen, Versions};
use crate::cap_theorem::{Cx, This};
use crate::common::quorum_register::{Disk, Register};
use engine::sim::NodeId;

/// Writes, or reads if `writes` is `None`, and gives what the register then holds. A write takes the place
/// of every value that its replica holds.
pub fn serve(node: &mut This<'_>, writes: Option<i64>, cx: &mut Cx<'_>) -> Register {
    cx.rule("answer immediately");
    if let Some(value) = writes {
        let stamp = (node.stable.next_number(0), cx.me().0);
        node.stable.copy.overwrite(Register { stamp, value });
        cx.broadcast(Message::Push(node.stable.copy.clone()));
    }
    node.stable.copy.latest()
}

/// The copy of another replica arrives.
pub fn merge(node: &mut This<'_>, other: &Versions, cx: &mut Cx<'_>) {
    cx.rule("merge two copies");
    let before = node.stable.copy.values.clone();
    node.stable.copy.merge(other, cx.on(KEEP_BOTH));
    if node.stable.copy.values == before {
        cx.say(|| "I know all of this already, or have something newer.".to_owned());
    }
}

/// Asks the next of the other replicas for what this one lacks.
pub fn compare(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Compare, cx.us(COMPARE));
    let others = cx.nodes().saturating_sub(1);
    if others == 0 || Asks::of(cx.params()) == Asks::Quorum || !cx.on(ANTI_ENTROPY) {
        return;
    }
    cx.rule("compare copies");
    node.volatile.compared = node.volatile.compared % others + 1;
    let peer = NodeId((cx.me().0 + node.volatile.compared) % cx.nodes());
    cx.send(peer, Message::Compare(node.stable.copy.seen));
}

/// Another replica asks for what it lacks.
pub fn tell(node: &This<'_>, from: NodeId, seen: &Seen, cx: &mut Cx<'_>) {
    cx.rule("send what the other lacks");
    let copy = &node.stable.copy;
    if copy.seen.iter().zip(seen).any(|(mine, other)| mine > other) {
        cx.send(from, Message::Push(copy.clone()));
    } else {
        cx.say(|| "It lacks nothing that I have.".to_owned());
    }
}
