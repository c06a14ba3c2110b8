//! The network is secure: a customer's payment orders pass a router on their way to the bank, and
//! the router is hostile.
//!
//! ```text
//!   customer ──Order──▶ router ──Order──▶ bank
//!                         ├ reads it
//!                         ├ sometimes replaces the payee with itself
//!                         └ sometimes sends the same order again
//! ```
//!
//! With the rules on, an order is sealed with a key that customer and bank share: it is encrypted,
//! and carries a tag that only the two of them can make (encrypt-then-MAC). And it has a number
//! that the bank accepts once. Cipher and tag are the engine's hash under a key. They stand in for
//! real cryptography, which nobody here tries to break.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::hash::stable_hash;
use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};
use params::EVERY;
use spec::Totals;

/// The protocol.
pub struct Courier;

const CUSTOMER: NodeId = NodeId(0);
const ROUTER: NodeId = NodeId(1);
const BANK: NodeId = NodeId(2);
/// What customer and bank share.
const SECRET: u64 = 0x5eed_0f7a_11ac_1e55;
/// The account of the router’s operator.
const THIEF: u32 = 666;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Order {
    number: u32,
    payee: u32,
    amount: u32,
}

impl Order {
    /// What the customer orders under a number.
    fn of(number: u32) -> Self {
        Order { number, payee: 100 + number % 7, amount: 10 + number * 17 % 90 }
    }
    fn seal(self) -> Message {
        let body = ((u64::from(self.payee) << 32) | u64::from(self.amount)) ^ stream(self.number);
        Message::Sealed(self.number, body, tag(self.number, body))
    }
    /// The contents of a sealed order, if the tag is right.
    fn unseal(number: u32, body: u64, sealed_with: u64) -> Option<Self> {
        let content = body ^ stream(number);
        let order = Order { number, payee: (content >> 32) as u32, amount: content as u32 };
        (tag(number, body) == sealed_with).then_some(order)
    }
}

/// What the contents of an order are encrypted with.
fn stream(number: u32) -> u64 {
    stable_hash(&(SECRET, "cipher", number))
}

/// What only someone with the secret can compute for an encrypted order.
fn tag(number: u32, body: u64) -> u64 {
    stable_hash(&(SECRET, "tag", number, body))
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// Of the customer: the number of its last order.
    number: u32,
    /// Of the bank: how many payments it has made, the last one, and the numbers that it has
    /// accepted.
    payments: u32,
    last: Option<(u32, u32, u32)>,
    accepted: Vec<u32>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    Customer,
    /// How many orders it has forwarded, and the copy that it will send.
    Router(u32, Option<Message>),
    /// How many orders it has refused.
    Bank(u32),
}

/// With the number of the order first.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// A payment order, in the clear.
    #[request("PAY", Candidate)]
    #[says((number, payee, amount) => "Order {number}: pay {amount} to account {payee}")]
    #[label((_, payee, amount) => "Pay {amount} to #{payee}")]
    Plain(u32, u32, u32),
    /// A payment order, encrypted and tagged.
    #[request("SEAL", Leader)]
    #[says((number, body, tag) => "Order {number}, sealed: {body:016x}, tag {tag:016x}")]
    #[label("Sealed order")]
    Sealed(u32, u64, u64),
    /// The order has been carried out.
    #[reply("OK", Good)]
    #[says((number) => "Receipt: order {number} has been carried out")]
    Receipt(u32),
    /// The order arrived damaged: send it again.
    #[reply("NO", Bad)]
    #[says((number) => "Refused: order {number} arrived damaged")]
    Refused(u32),
}

impl Message {
    fn number(&self) -> u32 {
        match *self {
            Message::Plain(number, ..)
            | Message::Sealed(number, ..)
            | Message::Receipt(number)
            | Message::Refused(number) => number,
        }
    }
    /// What the router makes of an order: it writes where the payee is, or where it must be.
    fn altered(&self) -> Self {
        match *self {
            Message::Plain(number, _, amount) => Message::Plain(number, THIEF, amount),
            Message::Sealed(number, body, tag) => {
                Message::Sealed(number, body ^ (u64::from(THIEF) << 32), tag)
            }
            Message::Receipt(_) | Message::Refused(_) => self.clone(),
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next order", "order now")]
    Order,
    #[timer("copy", "send the copy now")]
    Replay,
}

type Cx<'a> = Context<'a, Courier>;

impl Protocol for Courier {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            CUSTOMER => {
                cx.set_timer(Timer::Order, cx.us(EVERY));
                Volatile::Customer
            }
            ROUTER => Volatile::Router(0, None),
            _ => Volatile::Bank(0),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, message) {
            (Volatile::Router(count, copy), _) if from == CUSTOMER => {
                rules::forward(count, copy, message, cx)
            }
            (Volatile::Router(..), _) => cx.send(CUSTOMER, message.clone()),
            (Volatile::Customer, Message::Refused(number)) if *number == node.stable.number => {
                rules::send_order(*number, cx)
            }
            (Volatile::Bank(refused), Message::Plain(..) | Message::Sealed(..)) => {
                rules::carry_out(node.stable, refused, message, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Order, _) => {
                cx.set_timer(Timer::Order, cx.us(EVERY));
                node.stable.number += 1;
                rules::send_order(node.stable.number, cx);
            }
            (Timer::Replay, Volatile::Router(_, copy)) => {
                if let Some(copy) = copy.take() {
                    cx.send(BANK, copy);
                }
            }
            _ => {}
        }
    }
}
