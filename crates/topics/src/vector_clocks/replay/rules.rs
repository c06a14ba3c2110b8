//! The rules of a replayed log.

use super::{Cx, Host, MERGE_VECTORS};
use crate::vector_clocks::clocks::Message;
use engine::sim::NodeId;

/// Both clocks catch up with a message (Lamport 1978, IR2 b).
pub fn merge(host: &mut Host, message: &Message, cx: &mut Cx<'_>) {
    cx.rule("merge the clocks");
    host.lamport = host.lamport.max(message.lamport);
    if cx.on(MERGE_VECTORS) {
        host.vector.merge(&message.vector);
    }
}

/// Both clocks count the event, and its messages carry them (IR1 and IR2 a).
pub fn log(host: &mut Host, text: &str, recipients: &[NodeId], cx: &mut Cx<'_>) {
    cx.rule("log the event");
    host.lamport += 1;
    text.clone_into(&mut host.last);
    let event = host.vector.count(cx.me());
    for to in cx.peers().filter(|peer| recipients.contains(peer)) {
        cx.send(
            to,
            Message {
                event,
                lamport: host.lamport,
                vector: host.vector.clone(),
                shows_vector: true,
            },
        );
    }
}
