//! The obvious way, which fails: read the seat from a quorum, and write it to one if it was free.

use super::log::is_taken;
use crate::raft_seat::claim::{Answer, Buyer};
use crate::raft_seat::message::Message;
use crate::raft_seat::{Cx, This, params};
use engine::sim::{CommandId, NodeId};

/// A claim that waits for a quorum.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Sale {
    id: CommandId,
    pub buyer: Buyer,
    pub phase: Phase,
    /// Who has answered in this phase, in order.
    answered: Vec<NodeId>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub enum Phase {
    Reading,
    Writing,
}

pub fn read_seat(node: &mut This<'_>, id: CommandId, buyer: Buyer, cx: &mut Cx<'_>) {
    cx.rule("read the seat");
    node.volatile.sales.push(Sale { id, buyer, phase: Phase::Reading, answered: Vec::new() });
    send_to_others(&Message::Read(id), cx);
    let own = node.stable.copy;
    on_copy(node, cx.me(), id, own, cx);
}

pub fn on_read(node: &This<'_>, from: NodeId, id: CommandId, cx: &mut Cx<'_>) {
    cx.rule("say who has the seat");
    cx.send(from, Message::Copy(id, node.stable.copy));
}

pub fn on_copy(
    node: &mut This<'_>,
    from: NodeId,
    id: CommandId,
    copy: Option<Buyer>,
    cx: &mut Cx<'_>,
) {
    let Some(sale) = count(node, from, id, Phase::Reading) else { return };
    cx.rule("write a seat that was free");
    let buyer = sale.buyer;
    if is_taken(copy, buyer) {
        finish(node, id, buyer, Answer::Refused, cx);
    } else if has_quorum(sale, cx) {
        sale.phase = Phase::Writing;
        sale.answered = vec![cx.me()];
        node.stable.copy = Some(buyer);
        send_to_others(&Message::Write(id, buyer), cx);
    }
}

pub fn on_write(node: &mut This<'_>, from: NodeId, id: CommandId, buyer: Buyer, cx: &mut Cx<'_>) {
    cx.rule("store the seat's owner");
    node.stable.copy = Some(buyer);
    cx.send(from, Message::Stored(id));
}

pub fn on_stored(node: &mut This<'_>, from: NodeId, id: CommandId, cx: &mut Cx<'_>) {
    let Some(sale) = count(node, from, id, Phase::Writing) else { return };
    cx.rule("confirm the seat");
    if has_quorum(sale, cx) {
        let buyer = sale.buyer;
        finish(node, id, buyer, Answer::Granted, cx);
    }
}

/// Counts an answer once. `None` if its claim is past that phase.
fn count<'a>(
    node: &'a mut This<'_>,
    from: NodeId,
    id: CommandId,
    phase: Phase,
) -> Option<&'a mut Sale> {
    let sale = node.volatile.sales.iter_mut().find(|sale| sale.id == id && sale.phase == phase)?;
    if let Err(place) = sale.answered.binary_search(&from) {
        sale.answered.insert(place, from);
    }
    Some(sale)
}

fn has_quorum(sale: &Sale, cx: &Cx<'_>) -> bool {
    sale.answered.len() >= usize::from(params::needed(cx.params(), cx.nodes()))
}

fn finish(node: &mut This<'_>, id: CommandId, buyer: Buyer, answer: Answer, cx: &mut Cx<'_>) {
    node.volatile.sales.retain(|sale| sale.id != id);
    node.volatile.answer(id, buyer, answer, cx);
}

fn send_to_others(message: &Message, cx: &mut Cx<'_>) {
    let me = cx.me();
    for other in (0..cx.nodes()).map(NodeId).filter(|other| *other != me) {
        cx.send(other, message.clone());
    }
}
