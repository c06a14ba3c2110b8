//! A payment service and its shops. A shop that gets no answer asks again, so the service may get a
//! request any number of times. An idempotency key tells it which requests are the same one (Helland,
//! "Idempotence Is Not a Medical Condition", 2012; Jena and Dalal, "The Idempotency-Key HTTP Header
//! Field", IETF draft).
//!
//! ```text
//!   shop ── Charge(key, order, amount) ──▶ service
//!                                             key known          the same answer again
//!                                             key at work        "ask again later"
//!                                             new                charge, and store the key: one transaction
//!   shop ◀─ Receipt(order, amount) ──────── service
//! ```
//!
//! Node 0 is the service, the others are shops.

pub(super) mod export;
mod params;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers};
pub use params::Command;
use std::fmt;

type Cx<'a> = Context<'a, Payment>;
type This<'a> = Node<'a, Payment>;

/// The protocol.
pub struct Payment;

/// The payment service; every other node is a shop.
const SERVICE: NodeId = NodeId(0);

/// An order: whose, and its number there, from 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Order {
    pub shop: NodeId,
    pub number: u32,
}

/// "order 3 of node 1"
impl fmt::Display for Order {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "order {} of node {}", self.number, self.shop)
    }
}

/// An idempotency key: whose, and which one of those that it made. Real keys are random numbers of 128
/// bits; a counter on the shop's disk is as unique.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Key {
    pub shop: NodeId,
    pub number: u32,
}

/// An amount, and the order that it is for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Charge {
    pub order: Order,
    pub amount: u32,
}

/// What a shop asks of the service.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct KeyedCharge {
    pub key: Key,
    pub charge: Charge,
}

/// What survives a crash. Each node has the part of its role.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    pub shop: Shop,
    pub service: Service,
}

/// The disk of a shop.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Shop {
    /// What each of its orders costs, in the order of their numbers.
    pub orders: Vec<u32>,
    /// How many keys it has made.
    pub keys: u32,
    /// Requests without an answer. The first is under way.
    pub open: Vec<KeyedCharge>,
    /// What it has receipts for: the number of the order, and the amount.
    pub receipts: SortedMap<u32, u32>,
}

/// The database of the service.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Service {
    /// What customers were charged.
    pub charges: SortedMap<Order, Charged>,
    /// The idempotency keys that it remembers.
    pub keys: SortedMap<Key, Stored>,
    /// How many keys it has stored, those included that it has forgotten.
    pub stored: u32,
}

/// What became of an order.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Charged {
    /// The amount of the first charge.
    pub amount: u32,
    /// How often it was charged. More than once is what this lesson is about.
    pub times: u32,
}

/// What is stored under a key.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Stored {
    /// What was charged.
    pub charge: Charge,
    /// Its place among all keys that were ever stored, from 1.
    pub place: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// Whether it is the service, and no shop.
    pub is_service: bool,
    /// Of a shop: how often it has sent the request under way.
    pub tries: u32,
    /// Of a shop: clients that wait for the receipt of an order.
    pub waiting: Vec<(u32, CommandId)>,
    /// Of the service: requests that it works on, by the number of the handler.
    pub handlers: SortedMap<u32, Handler>,
}

/// The service at work on a request.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Handler {
    pub request: KeyedCharge,
    /// Whether the charge is committed, and only the key is still missing.
    pub is_charged: bool,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Charge this amount, under this idempotency key.
    #[request("PAY", Candidate)]
    #[says(
        (KeyedCharge { key, charge }) => "Charge {} for order {}, key {}",
        charge.amount,
        charge.order.number,
        key.number
    )]
    #[label((request) => "Charge ${}", request.charge.amount)]
    Charge(KeyedCharge),
    /// The amount has been charged.
    #[reply("OK", Good)]
    #[says((Charge { order, amount }) => "Receipt: {amount} charged for order {}", order.number)]
    Receipt(Charge),
    /// A request with this key is being worked on: ask again later.
    ///
    /// HTTP services answer 409.
    #[reply("409", Pending)]
    #[says((order) => "Order {} is in progress", order.number)]
    #[label("In progress")]
    InProgress(Order),
    /// This key was used for another amount, which has been charged.
    ///
    /// HTTP services answer 422.
    #[reply("422", Bad)]
    #[says(
        (Charge { order, amount }) => "This key was used for {amount}, charged for order {}",
        order.number
    )]
    #[label("Key was used")]
    Mismatch(Charge),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Shop: time for the next order.
    #[timer("next order", "order now")]
    Next,
    /// Shop: there is no answer.
    #[timer("patience", "try again now")]
    Retry,
    /// Service: this handler is done with its work.
    #[timer("work", "finish the work now", first_code = 16)]
    Work(u32),
    /// Service: the key of that place has been kept for long enough.
    #[timer("key expiry", "let the key expire", first_code = 24)]
    Expiry(u32),
}

/// How many requests the service works on at a time. `Timer::Work` has that many codes.
const HANDLERS: u32 = 8;

impl Protocol for Payment {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Command;
    type Ghost = super::spec::Pace;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        rules::wait_for_next(cx);
        Volatile { is_service: cx.me() == SERVICE, ..Volatile::default() }
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Self::on_start(stable, cx);
        let mut node = Node { stable, volatile: &mut volatile };
        if cx.me() == SERVICE {
            rules::load_keys(&mut node, cx);
        } else {
            rules::resume(&mut node, cx);
        }
        volatile
    }
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Charge(request) => rules::handle_charge(node, request, cx),
            Message::Receipt(charge) => rules::handle_receipt(node, charge, cx),
            Message::Mismatch(charge) => rules::handle_mismatch(node, charge, cx),
            // The request goes out again when the shop's patience ends.
            Message::InProgress(_) => {}
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        rules::wait_for_next(cx);
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Next => rules::order_unasked(node, cx),
            Timer::Retry => rules::try_again(node, cx),
            Timer::Work(handler) => rules::finish_work(node, handler, cx),
            Timer::Expiry(place) => rules::forget(node, place, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, command: &Command, cx: &mut Cx<'_>) {
        rules::handle_command(node, id, *command, cx);
    }
}
