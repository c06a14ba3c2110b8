//! A shop tells a billing service of its orders through a topic. The order is in the shop's database, the
//! event in the topic, and no transaction spans both. So the event is written to the database first, in
//! the transaction of the order: the outbox (Richardson, "Microservices Patterns", 2018, §3.3; as a queue
//! in the database already in Bernstein, Hsu and Mann, "Implementing Recoverable Requests Using Queues",
//! 1990).
//!
//! ```text
//!   shop: commit order and event ─▶ outbox
//!         relay ── Publish ──▶ topic ── Deliver ──▶ billing: commit charge and inbox ── Mail ──▶ mail service
//!               ◀─ Published ─       ◀─── Ack ────                                  ◀─ Mailed ─
//! ```
//!
//! Each arrow is repeated until it is answered, so whatever is behind it happens at least once. The
//! inbox makes the charge happen once. The relay runs on the shop's node.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Protocol, Timers};
pub use params::PlaceOrder;

type Cx<'a> = Context<'a, Outbox>;
type This<'a> = Node<'a, Outbox>;

/// The protocol.
pub struct Outbox;

const SHOP: NodeId = NodeId(0);
const TOPIC: NodeId = NodeId(1);
const BILLING: NodeId = NodeId(2);
const MAIL: NodeId = NodeId(3);

/// The number of an order, from 1, and of the event that tells of it.
pub type Number = u32;

/// What survives a crash. Each node has the part of its role.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    pub shop: Shop,
    pub topic: Log,
    pub billing: Billing,
    /// How often the mail service wrote to the customer of each order.
    pub mails: SortedMap<Number, u32>,
}

/// The shop's database.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Shop {
    /// The last number that a transaction has taken. It is taken when the transaction begins, and not
    /// given back.
    pub sequence: Number,
    /// The orders, in the order of their commits.
    pub orders: Vec<Number>,
    /// The events, in the order of their commits.
    pub outbox: Vec<Number>,
    /// The events that are marked as sent.
    pub sent: SortedSet<Number>,
}

/// The topic, and how far the billing service has read it.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Log {
    pub events: Vec<Number>,
    pub read: u32,
}

/// The database of the billing service.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Billing {
    /// Events whose charge is committed.
    pub inbox: SortedSet<Number>,
    /// How often each order was charged.
    pub charges: SortedMap<Number, u32>,
}

/// What a crash takes. Each node has the part of its role.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// Which node it is.
    pub node: NodeId,
    /// Shop: transactions that have begun.
    pub open: SortedMap<Number, Transaction>,
    /// Relay: the event that the topic has not confirmed.
    pub sending: Option<Number>,
    /// Topic: whether the billing service has been sent the next event.
    pub is_delivering: bool,
    /// Billing: the event that it commits as soon as its mail is out, with the place in the topic.
    pub reading: Option<(u32, Number)>,
    /// Billing: mails that are not confirmed.
    pub mails: Vec<Number>,
}

/// A transaction of the shop.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Transaction {
    /// How many of its steps are done.
    pub done: usize,
    /// Who waits for the commit.
    pub client: Option<CommandId>,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Append this event to the topic.
    #[request("EV", Candidate)]
    #[says((event) => "Publish: order {event} was placed")]
    #[label((order) => "Publish order {order}")]
    Publish(Number),
    /// The event is in the topic.
    #[reply("OK", Candidate)]
    #[says((event) => "Event {event} is in the topic")]
    #[label("Published")]
    Published(Number),
    /// The next event of the topic.
    #[request("EV", Leader)]
    #[says((place, event) => "Event at place {place}: order {event} was placed")]
    #[label((_, order) => "Order {order} placed")]
    Deliver(u32, Number),
    /// The billing service is done with this event.
    #[reply("OK", Leader)]
    #[says((place) => "Done with the event at place {place}")]
    #[label("Done")]
    Ack(u32),
    /// Email the customer of this order.
    #[request("MAIL", Pending)]
    #[says((order) => "Email the customer of order {order}")]
    #[label((order) => "Email order {order}")]
    Mail(Number),
    /// The customer has been emailed.
    #[reply("OK", Pending)]
    #[says((order) => "The customer of order {order} got email")]
    #[label("Email sent")]
    Mailed(Number),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// Shop: time for the next order.
    #[timer("next order", "order now")]
    Next,
    /// Relay: the topic has not answered.
    #[timer("relay", "publish again now")]
    Relay,
    /// Topic: the billing service has not answered.
    #[timer("delivery", "deliver again now")]
    Deliver,
    /// Billing: time to send its mails, or to send them again.
    #[timer("mail", "send the mail now")]
    Mail,
    /// Shop: the next step of this transaction.
    #[timer("transaction", "go on with the transaction", first_code = 16)]
    Transaction(Number),
}

impl Protocol for Outbox {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = PlaceOrder;
    type Ghost = spec::Outside;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 7;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile { node: cx.me(), ..Volatile::default() };
        let mut node = Node { stable, volatile: &mut volatile };
        // After a crash the relay and the topic go on with what their disks hold.
        match cx.me() {
            SHOP => {
                rules::wait_for_next(cx);
                rules::publish_next(&mut node, cx);
            }
            TOPIC => rules::deliver_next(&mut node, cx),
            _ => {}
        }
        volatile
    }
    fn on_message(node: &mut This<'_>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Publish(event) => rules::append(node, event, cx),
            Message::Published(event) => rules::mark_as_sent(node, event, cx),
            Message::Deliver(place, event) => rules::take_event(node, place, event, cx),
            Message::Ack(place) => rules::move_on(node, place, cx),
            Message::Mail(order) => rules::write_to_customer(node, order, cx),
            Message::Mailed(order) => rules::mail_is_out(node, order, cx),
        }
    }
    fn wanted_timers(_: &Stable, _: &Volatile, cx: &mut Cx<'_>) {
        if cx.me() == SHOP {
            rules::wait_for_next(cx);
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Next => {
                rules::wait_for_next(cx);
                rules::begin(node, None, cx);
            }
            Timer::Relay => {
                node.volatile.sending = None;
                rules::publish_next(node, cx);
            }
            Timer::Deliver => {
                node.volatile.is_delivering = false;
                rules::deliver_next(node, cx);
            }
            Timer::Mail => rules::send_mails(node, cx),
            Timer::Transaction(number) => rules::go_on(node, number, cx),
        }
    }
    fn on_command(node: &mut This<'_>, id: CommandId, _: &PlaceOrder, cx: &mut Cx<'_>) {
        rules::handle_order(node, id, cx);
    }
}
