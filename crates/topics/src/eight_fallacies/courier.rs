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

mod free_play;

use super::{KEPT_MAX, figure, figures, make_room, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::hash::stable_hash;
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Choice, Cluster, Context, Env, Exhibit, Fact,
    Figure, Invariant, Layout, Liveness, Messages, Never, Node, NodeId, NodeView, Observe,
    ParamSpec, Params, Protocol, Role, Timers, Tone, Trace, Transition, Tuning, list, params,
};
use std::ops::Range;

/// The protocol.
pub struct Courier;

const CUSTOMER: NodeId = NodeId(0);
const ROUTER: NodeId = NodeId(1);
const BANK: NodeId = NodeId(2);
/// What customer and bank share.
const SECRET: u64 = 0x5eed_0f7a_11ac_1e55;
/// The account of the router’s operator.
const THIEF: u32 = 666;
/// How long the router waits before it sends a copy.
const REPLAY_US: u64 = 350_000;

params! {
    /// How often the customer sends an order.
    EVERY = every_ms("Time between orders"): 200..=5_000 ms, default 800;

    /// The router replaces the payee with its own account, or flips the bits where the payee must
    /// be. 0 is never.
    ALTER = alter("Alter every nth order"): 0..=10, default 3;

    /// The router keeps a copy of an order and sends it a little later. 0 is never.
    REPLAY = replay("Replay every nth order"): 0..=10, default 2;

    /// Orders are encrypted and carry a tag that only customer and bank can make; the bank accepts
    /// no others. Without this rule anyone on the way can read and alter them.
    SEAL = seal("Seal every order"): rule protects "unread";

    /// The bank remembers on disk which orders it has carried out. Without this rule a sealed order
    /// is paid as often as someone sends it.
    ONCE = number("Accept each number once"): rule protects "paid-once";
}

const TUNING: Tuning =
    Tuning::new(&["every_ms", "alter", "replay"]).with_live(&["every_ms", "alter", "replay"]);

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

    const PARAMS: &'static [ParamSpec] = PARAMS;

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
                forward(count, copy, message, cx)
            }
            (Volatile::Router(..), _) => cx.send(CUSTOMER, message.clone()),
            (Volatile::Customer, Message::Refused(number)) if *number == node.stable.number => {
                send_order(*number, cx)
            }
            (Volatile::Bank(refused), Message::Plain(..) | Message::Sealed(..)) => {
                carry_out(node.stable, refused, message, cx)
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Order, _) => {
                cx.set_timer(Timer::Order, cx.us(EVERY));
                node.stable.number += 1;
                send_order(node.stable.number, cx);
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

fn send_order(number: u32, cx: &mut Cx<'_>) {
    cx.rule("send the order");
    let order = Order::of(number);
    let plain = Message::Plain(order.number, order.payee, order.amount);
    cx.send(ROUTER, if cx.on(SEAL) { order.seal() } else { plain });
}

/// The router passes an order on, as it came or altered, and may keep a copy.
fn forward(count: &mut u32, copy: &mut Option<Message>, message: &Message, cx: &mut Cx<'_>) {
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
fn carry_out(stable: &mut Stable, refused: &mut u32, message: &Message, cx: &mut Cx<'_>) {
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

impl Observe for Courier {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[
        Invariant {
            name: "as-written",
            sentence: "The bank pays only what the customer wrote.",
            check: |_, totals| match totals.first_forged {
                None => Ok(()),
                Some((number, payee, amount)) => {
                    let wanted = Order::of(number).payee;
                    let says = format!(
                        "The bank pays {amount} to account {payee}, but the customer wrote account {wanted} (order {number})."
                    );
                    Err(Broken { nodes: vec![BANK], says })
                }
            },
        },
        Invariant {
            name: "paid-once",
            sentence: "No order is paid twice.",
            check: |_, totals| match totals.times.iter().find(|(_, times)| *times > 1) {
                None => Ok(()),
                Some((number, times)) => Err(Broken {
                    nodes: vec![BANK],
                    says: format!("Order {number} is paid {times} times."),
                }),
            },
        },
        Invariant {
            name: "unread",
            sentence: "Nobody on the way can read an order.",
            check: |_, totals| match totals.read {
                0 => Ok(()),
                _ => Err(Broken {
                    nodes: vec![ROUTER],
                    says: "The router reads whom the customer pays, and how much.".to_owned(),
                }),
            },
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = &[Assumption::durable_disks(
        "RFC 4303, section 3.3.3: a sender's counter must survive a reboot",
    )
    .except(|_, node| node == ROUTER)
    .only(&["paid-once", "orders-paid"])];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "orders-paid",
        "The bank carries out new orders.",
        |_, _| 15_000_000,
        |world| world.ghost::<Self>().is_none_or(|totals| !totals.is_waiting),
    )
    .stuck_when(|world| {
        (world.params().count(ALTER) == 1).then_some("the router alters every order")
    })];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::detail("carried-out", "The bank carries out order {order}.", |seen| {
            seen.ghost().showed(Event::Paid)
        }),
        Fact::milestone("forged", "The bank pays the thief for order {order}.", |seen| {
            seen.ghost().showed(Event::Forged)
        }),
        Fact::milestone("paid-again", "The bank pays order {order} again.", |seen| {
            seen.ghost().showed(Event::PaidAgain)
        }),
        Fact::detail("altered", "The router alters order {order}.", |seen| {
            seen.ghost().showed(Event::Altered)
        }),
        Fact::detail("replayed", "The router sends order {order} again.", |seen| {
            seen.ghost().showed(Event::Replayed)
        }),
        Fact::milestone(
            "seal-broken",
            "The seal of order {order} is broken: the bank refuses it.",
            |seen| seen.ghost().showed(Event::SealBroken),
        ),
        Fact::milestone(
            "number-known",
            "The bank has already accepted number {order} and pays nothing.",
            |seen| seen.ghost().showed(Event::NumberKnown),
        ),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([0..1, 1..2, 2..nodes])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("customer", Figure::Person),
            Actor::the("router", Figure::Gateway),
            Actor::the("bank", Figure::Money),
        ];
        Cast::new(CAST)
    }
    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        totals.last = match (seen.delivered(), seen.sent().next()) {
            (Some((id, message)), Some((_, passed))) if id.to == ROUTER && id.from == CUSTOMER => {
                totals.read += u32::from(matches!(message, Message::Plain(..)));
                (passed != message).then_some((Event::Altered, message.number()))
            }
            (None, Some((id, copy))) if id.to == BANK => Some((Event::Replayed, copy.number())),
            (Some((id, order)), answer) if id.to == BANK => {
                totals.answered(seen, order.number(), answer.map(|(_, answer)| answer))
            }
            _ => None,
        };
        if *seen.step().choice == Choice::Wipe(BANK) {
            totals.known = 0;
        }
        totals.is_waiting |= seen.sent().any(|(id, _)| id.from == CUSTOMER);
        totals.is_waiting &= !matches!(totals.last, Some((Event::Paid, _)));
    }
    fn role(_: &Stable, node: &Volatile) -> Role {
        match node {
            Volatile::Customer => Role::client("paying", "C", Tone::Follower),
            Volatile::Router(..) => Role::member("eavesdropping", "E", Tone::Candidate),
            Volatile::Bank(_) => Role::member("open", "B", Tone::Neutral),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(id) else { return NodeView::default() };
        match (id, cluster.memory(id)) {
            (CUSTOMER, _) => NodeView::new(format!("order {}", disk.number)).disk(
                "order",
                disk.number,
                "The number of its last order.",
            ),
            (_, Some(Volatile::Router(count, copy))) => NodeView::new(format!("passed {count}"))
                .memory("passed", count, "Orders that it has forwarded.")
                .memory(
                    "copy",
                    list(copy.as_ref().map(Message::describe), "none"),
                    "What it will send again.",
                ),
            (ROUTER, _) => NodeView::default(),
            (_, node) => {
                let view = NodeView::new(format!("paid {}", disk.payments))
                    .disk("payments", disk.payments, "Payments so far.")
                    .disk("numbers", disk.accepted.len(), "Numbers that it has accepted.");
                let Some(Volatile::Bank(refused)) = node else { return view };
                view.memory("refused", refused, "Orders that it did not carry out.")
            }
        }
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("payments", totals.payments, "that the bank made"),
            trouble("orders read", totals.read, "by the router’s operator"),
            trouble("paid to the thief", totals.forged, "payments that the customer never ordered"),
            trouble("paid twice", totals.doubled, "payments of an order that was already paid"),
            figure("refused", totals.refused, "orders with a broken seal or a number seen before"),
        ])
    }
}

/// What an observer sees who knows what the customer wrote.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    payments: u32,
    /// The payments that the bank's disk has counted.
    known: u32,
    /// Whether the customer has sent an order since the last payment.
    is_waiting: bool,
    read: u32,
    forged: u32,
    doubled: u32,
    refused: u32,
    /// The first payment that the customer did not order: number, payee, amount.
    first_forged: Option<(u32, u32, u32)>,
    /// How often each of the last numbers was paid as it was written.
    times: Vec<(u32, u32)>,
    /// What the last step showed, with the number of the order.
    last: Option<(Event, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Event {
    Paid,
    Forged,
    PaidAgain,
    Altered,
    Replayed,
    SealBroken,
    NumberKnown,
}

impl Totals {
    /// What the last step showed, if it is what is wanted.
    fn showed(&self, wanted: Event) -> Option<Bindings> {
        let (event, number) = self.last?;
        let node = if matches!(event, Event::Altered | Event::Replayed) { ROUTER } else { BANK };
        (event == wanted).then(|| Bindings::node(node).with("order", number))
    }

    /// The bank has checked an order and answered.
    fn answered(
        &mut self,
        cluster: &Cluster<'_, Courier>,
        number: u32,
        answer: Option<&Message>,
    ) -> Option<(Event, u32)> {
        let bank = cluster.disk(BANK)?;
        if bank.payments == self.known {
            self.refused += u32::from(answer.is_some());
            let is_damaged = matches!(answer?, Message::Refused(_));
            return Some((if is_damaged { Event::SealBroken } else { Event::NumberKnown }, number));
        }
        self.known = bank.payments;
        self.payments += 1;
        let (_, payee, amount) = bank.last?;
        if (Order { number, payee, amount }) != Order::of(number) {
            self.forged += 1;
            self.first_forged = self.first_forged.or(bank.last);
            return Some((Event::Forged, number));
        }
        match self.times.iter_mut().rev().find(|(paid, _)| *paid == number) {
            Some((_, times)) => {
                *times += 1;
                self.doubled += 1;
                Some((Event::PaidAgain, number))
            }
            None => {
                make_room(&mut self.times);
                self.times.push((number, 1));
                Some((Event::Paid, number))
            }
        }
    }
}
