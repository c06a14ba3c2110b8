//! The rules of the repeated order.

use super::params::{KEY, WAIT};
use super::{BANK, Cx, Message, Orders, Stable, Timer};
use crate::eight_fallacies::make_room;
use engine::sim::{Node, NodeId};

/// Sends the order under way, for the first time or again.
pub fn send_order(node: &mut Node<'_, Orders>, cx: &mut Cx<'_>) {
    cx.rule("send the order");
    node.volatile.attempt += 1;
    cx.send(BANK, Message::Charge(node.stable.number));
    cx.set_timer(Timer::Receipt, cx.us(WAIT));
}

/// The bank charges an order, unless it knows its key.
pub fn charge(stable: &mut Stable, key: (NodeId, u32), cx: &mut Cx<'_>) {
    cx.rule("charge once");
    if cx.on(KEY) && stable.keys.contains(&key) {
        cx.say(|| format!("Order {} is already charged: only the receipt is sent again.", key.1));
    } else {
        stable.charges += 1;
        make_room(&mut stable.keys);
        stable.keys.push(key);
    }
    cx.send(key.0, Message::Receipt(key.1));
}
