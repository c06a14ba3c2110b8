//! The network is reliable: shops send orders to a bank over a line that loses requests and answers
//! alike.
//!
//! ```text
//!   shop ──Charge──▶ bank      the request is lost: not charged
//!   shop ◀─Receipt── bank      the answer is lost: charged, and the shop cannot tell the difference
//! ```
//!
//! A shop that hears nothing may try again. Then the bank needs a key to tell a retry from a new
//! order.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};
use params::{EVERY, RETRY};
use spec::Totals;

/// The protocol.
pub struct Orders;

/// The bank; every other node is a shop.
const BANK: NodeId = NodeId(0);
/// How often a shop sends the same order at most.
const TRIES_MAX: u32 = 6;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// Of a shop: the number of its last order.
    number: u32,
    /// Of the bank: how many charges it has made.
    charges: u32,
    /// Of the bank: the orders that it has charged, each a shop and a number.
    keys: Vec<(NodeId, u32)>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// How often a shop has sent the order under way; 0 if there is none.
    attempt: u32,
    is_bank: bool,
}

/// With the number of the order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Charge this order.
    #[request("PAY", Candidate)]
    #[says((order) => "Charge order {order}")]
    #[label((order) => "Charge order {order}")]
    Charge(u32),
    /// The order is charged.
    #[reply("OK", Good)]
    #[says((order) => "Receipt: order {order} is charged")]
    #[label((order) => "Receipt {order}")]
    Receipt(u32),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next order", "order now")]
    Order,
    #[timer("receipt", "stop waiting now")]
    Receipt,
}

type Cx<'a> = Context<'a, Orders>;

impl Protocol for Orders {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if cx.me() != BANK {
            cx.set_timer(Timer::Order, cx.us(EVERY));
        }
        Volatile { attempt: 0, is_bank: cx.me() == BANK }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Charge(order) if cx.me() == BANK => {
                rules::charge(node.stable, (from, order), cx)
            }
            Message::Receipt(order) if order == node.stable.number && node.volatile.attempt > 0 => {
                node.volatile.attempt = 0;
                cx.cancel_timer(Timer::Receipt);
            }
            Message::Charge(_) | Message::Receipt(_) => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Order => {
                cx.set_timer(Timer::Order, cx.us(EVERY));
                if node.volatile.attempt == 0 {
                    node.stable.number += 1;
                    rules::send_order(node, cx);
                }
            }
            Timer::Receipt if cx.on(RETRY) && node.volatile.attempt < TRIES_MAX => {
                rules::send_order(node, cx)
            }
            Timer::Receipt => {
                cx.rule("give up");
                node.volatile.attempt = 0;
                let order = node.stable.number;
                cx.say(|| format!("No receipt for order {order}: it may or may not be charged."));
            }
        }
    }
}
