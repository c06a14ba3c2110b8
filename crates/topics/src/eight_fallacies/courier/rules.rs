//! The rules of the sealed order.

use super::params::{ALTER, ONCE, REPLAY, SEAL};
use super::{BANK, Cx, Message, Order, ROUTER, Stable, Timer};
use crate::eight_fallacies::{KEPT_MAX, make_room};

/// How long the router waits before it sends a copy.
const REPLAY_US: u64 = 350_000;

pub fn send_order(number: u32, cx: &mut Cx<'_>) {
    cx.rule("send the order");
    let order = Order::of(number);
    let plain = Message::Plain(order.number, order.payee, order.amount);
    cx.send(ROUTER, if cx.on(SEAL) { order.seal() } else { plain });
}

/// The router passes an order on, as it came or altered, and may keep a copy.
pub fn forward(count: &mut u32, copy: &mut Option<Message>, message: &Message, cx: &mut Cx<'_>) {
    *count += 1;
    let is_turn = |every: u32| every > 0 && count.is_multiple_of(every);
    if is_turn(cx.params().count(ALTER)) {
        cx.rule("alter an order");
        return cx.send(BANK, message.altered());
    }
    cx.send(BANK, message.clone());
    if is_turn(cx.params().count(REPLAY)) {
        cx.rule("replay an order");
        *copy = Some(message.clone());
        cx.set_timer(Timer::Replay, REPLAY_US);
    }
}

/// The bank checks an order and carries it out, or refuses it.
pub fn carry_out(stable: &mut Stable, refused: &mut u32, message: &Message, cx: &mut Cx<'_>) {
    cx.rule("check the order");
    let order = match *message {
        Message::Plain(number, payee, amount) => {
            (!cx.on(SEAL)).then_some(Order { number, payee, amount })
        }
        Message::Sealed(number, body, tag) => Order::unseal(number, body, tag),
        Message::Receipt(_) | Message::Refused(_) => return,
    };
    let Some(Order { number, payee, amount }) = order else {
        *refused += 1;
        return cx.send(ROUTER, Message::Refused(message.number()));
    };
    // It may have forgotten a number that is this far behind (RFC 4303, §3.4.3).
    let is_far_ahead = |other: &u32| other.saturating_sub(number) as usize >= KEPT_MAX / 2;
    if cx.on(ONCE) && stable.accepted.iter().any(is_far_ahead) {
        *refused += 1;
        return;
    }
    if cx.on(ONCE) && stable.accepted.contains(&number) {
        *refused += 1;
        return cx.send(ROUTER, Message::Receipt(number));
    }
    make_room(&mut stable.accepted);
    stable.accepted.push(number);
    stable.payments += 1;
    stable.last = Some((number, payee, amount));
    cx.send(ROUTER, Message::Receipt(number));
}
