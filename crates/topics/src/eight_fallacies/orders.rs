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

mod free_play;

use super::{KEPT_MAX, figure, figures, follow, make_room, trouble};
use crate::common::timing::TRIES_IN_VAIN;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::tuning::SIZE;
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Choice, Cluster, Context, Env, Exhibit, Fact,
    Figure, Invariant, Layout, Liveness, Messages, Never, Node, NodeId, NodeView, Observe,
    ParamSpec, Params, Protocol, Role, Timers, Tone, Trace, Transition, Tuning, params,
};
use std::ops::Range;

/// The protocol.
pub struct Orders;

/// The bank; every other node is a shop.
const BANK: NodeId = NodeId(0);
/// How often a shop sends the same order at most.
const TRIES_MAX: u32 = 6;
const STRIPE: &str = "Stripe, Idempotent requests: keys are stored, and pruned after a day";

params! {
    /// How often a shop places an order, unless one is still under way.
    EVERY = every_ms("Time between orders"): 200..=5_000 ms, default 700;

    /// How long a shop waits before it assumes that its message, or the answer, was lost.
    WAIT = wait_ms("Wait for a receipt"): 100..=5_000 ms, default 400;

    /// A shop without a receipt sends the order again, up to six times in all. Off: it gives up at
    /// once.
    RETRY = retry("Try again"): toggle, default on;

    /// The bank remembers on disk which orders it has charged, and answers a retry with the receipt
    /// alone. Without this rule a retry is a second charge.
    KEY = key("Charge each key once"): rule protects "charged-once";
}

const TUNING: Tuning = Tuning::new(&[SIZE, "every_ms", "wait_ms"])
    .counting("shop", "shops", 1)
    .with_live(&["every_ms", "wait_ms", "retry"]);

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

    const PARAMS: &'static [ParamSpec] = PARAMS;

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
            Message::Charge(order) if cx.me() == BANK => charge(node.stable, (from, order), cx),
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
                    send_order(node, cx);
                }
            }
            Timer::Receipt if cx.on(RETRY) && node.volatile.attempt < TRIES_MAX => {
                send_order(node, cx)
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

/// Sends the order under way, for the first time or again.
fn send_order(node: &mut Node<'_, Orders>, cx: &mut Cx<'_>) {
    cx.rule("send the order");
    node.volatile.attempt += 1;
    cx.send(BANK, Message::Charge(node.stable.number));
    cx.set_timer(Timer::Receipt, cx.us(WAIT));
}

/// The bank charges an order, unless it knows its key.
fn charge(stable: &mut Stable, key: (NodeId, u32), cx: &mut Cx<'_>) {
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

impl Observe for Orders {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "charged-once",
        sentence: "No order is charged twice.",
        check: |_, totals| match totals.orders.iter().find(|(_, _, times, _)| *times > 1) {
            None => Ok(()),
            Some((shop, order, times, _)) => Err(Broken {
                nodes: vec![*shop, BANK],
                says: format!("Order {order} of node {shop} is charged {times} times."),
            }),
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::durable_disks(STRIPE).only(&["charged-once"]),
        Assumption::custom(
            [
                "keys-kept",
                "No order arrives 500 orders late: the bank forgets old keys.",
                "an order arrived 500 orders late",
            ],
            STRIPE,
            |world, step| match (step.delivered::<Self>(), world.ghost::<Self>()) {
                (Some((id, Message::Charge(order))), Some(totals)) => {
                    let mut recent = totals.orders.iter().rev().take(KEPT_MAX / 2);
                    recent.any(|known| (known.0, known.1) == (id.from, *order))
                }
                _ => true,
            },
        )
        .only(&["charged-once"]),
    ];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "orders-end",
        "Each order gets its receipt, or is given up.",
        // A wait that began under another setting lasts up to 5 s.
        |params, _| u64::from(TRIES_MAX) * params.us(WAIT) + 6_000_000,
        |world| world.ghost::<Self>().is_none_or(|totals| totals.round == 0),
    )
    .holding_up_work()
    .in_vain_when(
        &["given-up-uncharged", "given-up-charged"],
        &["order-paid"],
        |world, tries| {
            // Without retries, a few orders in a row may be given up on a line that mostly works.
            let sends = if world.params().on(RETRY) { TRIES_MAX } else { 1 };
            (tries.count.saturating_mul(sends) >= TRIES_IN_VAIN * TRIES_MAX)
                .then_some("one order after another is given up without a receipt")
        },
    )];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::detail("order-charged", "The bank charges order {order}.", |seen| {
            seen.ghost().showed(|event| event == Event::Charged(1))
        }),
        Fact::milestone("charged-twice", "The bank charges order {order} again.", |seen| {
            seen.ghost().showed(|event| matches!(event, Event::Charged(2..)))
        }),
        Fact::detail(
            "tried-again",
            "Node {node} has no answer and sends order {order} again.",
            |seen| {
                // The timer for the next order also fires during a retry, and sends nothing.
                seen.sent().next()?;
                seen.ghost().showed(|event| matches!(event, Event::Retried(_)))
            },
        ),
        Fact::detail("order-paid", "Node {node} has the receipt for order {order}.", |seen| {
            seen.ghost().showed(|event| event == Event::Paid)
        }),
        Fact::milestone(
            "given-up-uncharged",
            "Node {node} gives up on order {order}, which the bank has not seen.",
            |seen| seen.ghost().showed(|event| event == Event::GivenUp(0)),
        ),
        Fact::milestone(
            "given-up-charged",
            "Node {node} gives up on order {order}, which is charged.",
            |seen| seen.ghost().showed(|event| matches!(event, Event::GivenUp(1..))),
        ),
    ];

    fn layout(nodes: u16, _: &Params) -> Layout {
        Layout::columns([1..nodes, 0..1])
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] =
            &[Actor::the("bank", Figure::Money), Actor::the("shop", Figure::Shop)];
        Cast::new(CAST)
    }
    fn clients(nodes: u16) -> Range<u16> {
        1..nodes
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        totals.last = match (seen.step().choice, seen.delivered()) {
            (_, Some((id, Message::Charge(order)))) => totals.charged(seen, id.from, *order),
            (_, Some((id, Message::Receipt(order)))) => totals.ended(id.to, *order).then(|| {
                totals.paid += 1;
                (Event::Paid, id.to, *order)
            }),
            (Choice::Fire(id), _) => totals.fired(seen, id.node),
            _ => None,
        };
        if *seen.step().choice == Choice::Wipe(BANK) {
            totals.charges = 0;
        }
        let waiting = seen.up().map(|(id, _, shop)| u32::from(shop.attempt > 0) << id.0);
        follow(&mut totals.round, waiting.sum());
    }
    fn role(_: &Stable, node: &Volatile) -> Role {
        match node {
            Volatile { is_bank: true, .. } => Role::member("open", "B", Tone::Neutral),
            Volatile { attempt: 0, .. } => Role::client("idle", "S", Tone::Follower),
            Volatile { .. } => Role::client("waiting", "S", Tone::Pending),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(id) else { return NodeView::default() };
        if id == BANK {
            return NodeView::new(format!("charged {}", disk.charges))
                .disk("charges", disk.charges, "How many charges it has made.")
                .disk("keys", disk.keys.len(), "Orders that it remembers having charged.");
        }
        let attempt = cluster.memory(id).map_or(0, |node| node.attempt);
        let badge = match attempt {
            0 => format!("order {}", disk.number),
            _ => format!("order {}, try {attempt}", disk.number),
        };
        NodeView::new(badge)
            .disk("order", disk.number, "The number of its last order.")
            .memory(
                "try",
                attempt,
                "How often it has sent the order under way; 0 if there is none.",
            )
            .countdown(Timer::Receipt)
    }
    fn exhibits(_: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        figures([
            figure("orders placed", totals.placed, "by all shops"),
            figure("receipts", totals.paid, "orders that the shop knows are charged"),
            trouble("given up", totals.given_up, "the shop does not know whether they are charged"),
            trouble("charged twice", totals.doubled, "orders that were charged more than once"),
        ])
    }
}

/// What became of all orders.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    charges: u32,
    placed: u32,
    paid: u32,
    given_up: u32,
    doubled: u32,
    /// Shops whose order has yet to end.
    round: u32,
    /// Of the last orders: whose, which, how often charged, whether it has ended.
    orders: Vec<(NodeId, u32, u32, bool)>,
    /// What the last step showed: of which shop, which order.
    last: Option<(Event, NodeId, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
enum Event {
    /// For the nth time.
    Charged(u32),
    /// In the nth attempt.
    Retried(u32),
    Paid,
    /// With how often it was charged.
    GivenUp(u32),
}

impl Totals {
    /// What the last step showed, if it is what is wanted.
    fn showed(&self, is_wanted: fn(Event) -> bool) -> Option<Bindings> {
        let (event, shop, order) = self.last?;
        is_wanted(event).then(|| Bindings::node(shop).with("order", order))
    }

    fn order(&mut self, shop: NodeId, order: u32) -> Option<&mut (NodeId, u32, u32, bool)> {
        self.orders.iter_mut().rev().find(|(whose, which, ..)| (*whose, *which) == (shop, order))
    }

    fn charged(
        &mut self,
        cluster: &Cluster<'_, Orders>,
        shop: NodeId,
        order: u32,
    ) -> Option<(Event, NodeId, u32)> {
        let charges = cluster.disk(BANK)?.charges;
        if charges == self.charges {
            return None;
        }
        self.charges = charges;
        let times = &mut self.order(shop, order)?.2;
        *times += 1;
        let times = *times;
        self.doubled += u32::from(times == 2);
        Some((Event::Charged(times), shop, order))
    }

    /// Marks an order as ended; says whether it was under way.
    fn ended(&mut self, shop: NodeId, order: u32) -> bool {
        self.order(shop, order).is_some_and(|order| !std::mem::replace(&mut order.3, true))
    }

    /// A shop's timer has fired: it placed an order, sent it again, or gave up on it.
    fn fired(
        &mut self,
        cluster: &Cluster<'_, Orders>,
        shop: NodeId,
    ) -> Option<(Event, NodeId, u32)> {
        let (number, attempt) = (cluster.disk(shop)?.number, cluster.memory(shop)?.attempt);
        if attempt == 0 {
            let times = self.order(shop, number)?.2;
            return self.ended(shop, number).then(|| {
                self.given_up += 1;
                (Event::GivenUp(times), shop, number)
            });
        }
        if self.order(shop, number).is_none() {
            make_room(&mut self.orders);
            self.orders.push((shop, number, 0, false));
            self.placed += 1;
        }
        (attempt > 1).then_some((Event::Retried(attempt), shop, number))
    }
}
