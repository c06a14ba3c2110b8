//! Transport cost is zero: an order passes two services, each of which decodes what arrives and
//! encodes what leaves, on a processor that does one thing at a time.
//!
//! ```text
//!   shop ──order──▶ gateway: decode, work, encode ──order──▶ warehouse: decode, work, encode ──receipt──▶ shop
//! ```
//!
//! The bytes are real: text with all field names, or numbers and lengths in a fixed order. A byte
//! takes the same time in either form, which favors text.

mod free_play;

use super::{SAME_TIMING, SYNCHRONY, Trouble, figure, figures, trouble};
use crate::common::sources::FIXED_SETTING;
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cluster, Context, Env, Exhibit, Fact, Figure,
    Invariant, Item, ItemKind, Items, Liveness, Messages, Never, Node, NodeId, NodeView, Observe,
    ParamSpec, Params, Protocol, Role, Timers, Tone, Trace, Transition, Tuning, params,
};
use std::ops::Range;

/// The protocol.
pub struct Encodings;

const SHOP: NodeId = NodeId(0);
const GATEWAY: NodeId = NodeId(1);
const WAREHOUSE: NodeId = NodeId(2);
/// How many orders may wait at a service; further ones are turned away.
const WAITING_MAX: usize = 4;

params! {
    /// How often the shop sends an order.
    EVERY = every_ms("Time between orders"): 20..=2_000 ms, default 160;

    /// How fast a processor decodes and encodes, in slow motion.
    CODING_SPEED = coding_speed("Coding speed"): 200..=100_000 "bytes/s", default 1_000;

    /// How long an order keeps a service busy excluding coding.
    WORK = work_ms("Work for an order"): 0..=500 ms, default 50;

    /// An order is numbers and lengths in a fixed order. Without this rule it is text, with the
    /// name of every field.
    COMPACT = compact("Compact encoding"): rule protects "room-for-all";
}

const TUNING: Tuning = Tuning::new(&["every_ms", "coding_speed", "work_ms"]);

#[derive(Clone, PartialEq, Eq, Debug)]
struct Order {
    number: u32,
    article: u32,
    quantity: u32,
    street: String,
}

/// The fields of an order as text names them.
const NAMES: [&str; 4] = ["orderNumber", "articleIdentifier", "quantityOrdered", "deliveryStreet"];
const STREETS: [&str; 3] = ["12 Harbour Street", "3 Mill Lane", "40 Station Road"];

impl Order {
    fn of(number: u32) -> Self {
        let street = STREETS.get(number as usize % STREETS.len()).copied().unwrap_or_default();
        Order {
            number,
            article: 4_000 + number * 37 % 500,
            quantity: 1 + number % 4,
            street: street.to_owned(),
        }
    }

    fn encode(&self, is_compact: bool) -> Vec<u8> {
        let numbers = [self.number, self.article, self.quantity];
        if !is_compact {
            let mut text = String::from("{");
            for (name, value) in NAMES.iter().zip(numbers) {
                text.push_str(&format!("\"{name}\": {value}, "));
            }
            text.push_str(&format!("\"{}\": \"{}\"}}", NAMES[3], self.street));
            return text.into_bytes();
        }
        let mut bytes: Vec<u8> = numbers.iter().flat_map(|number| number.to_le_bytes()).collect();
        bytes.push(u8::try_from(self.street.len()).unwrap_or(u8::MAX));
        bytes.extend(self.street.as_bytes());
        bytes
    }

    fn decode(bytes: &[u8]) -> Option<Order> {
        if is_text(bytes) {
            let text = std::str::from_utf8(bytes).ok()?;
            let field = |name: &str| text.split_once(name)?.1.strip_prefix("\": ");
            let number = |name: &str| field(name)?.split(',').next()?.parse().ok();
            let street = field(NAMES[3])?.strip_prefix('"')?.strip_suffix("\"}")?;
            return Some(Order {
                number: number(NAMES[0])?,
                article: number(NAMES[1])?,
                quantity: number(NAMES[2])?,
                street: street.to_owned(),
            });
        }
        let number = |at: usize| Some(u32::from_le_bytes(bytes.get(at..at + 4)?.try_into().ok()?));
        let street = std::str::from_utf8(bytes.get(13..)?).ok()?;
        Some(Order {
            number: number(0)?,
            article: number(4)?,
            quantity: number(8)?,
            street: street.to_owned(),
        })
    }
}

/// One byte is not enough to tell: in the compact encoding, order 123 begins with `{` too.
fn is_text(bytes: &[u8]) -> bool {
    bytes.starts_with(b"{\"order")
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// With the number of its last order.
    Shop(u32),
    Service(Service),
}

/// A service and its one processor.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Service {
    /// Encoded orders; the processor is at the first.
    waiting: Vec<Vec<u8>>,
    done: u32,
    turned_away: u32,
    /// How long the processor has been decoding and encoding, in microseconds.
    coding_us: u64,
    /// How long it has been doing anything else.
    working_us: u64,
}

/// With an encoded order.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// An encoded order.
    #[request("ORD", Candidate)]
    #[says((bytes) => "Order: {}", words(bytes))]
    Order(Vec<u8>),
    /// The goods are on their way.
    #[reply("OK", Good)]
    #[says((bytes) => "Receipt: {}", words(bytes))]
    Receipt(Vec<u8>),
    /// Too many orders are waiting.
    #[reply("FULL", Bad)]
    #[says("Turned away: too many orders are waiting")]
    #[label("Turned away")]
    TurnedAway,
}

/// JSON as it is, and the binary encoding by its size.
fn words(bytes: &[u8]) -> String {
    match std::str::from_utf8(bytes) {
        Ok(text) if is_text(bytes) => text.to_owned(),
        _ => Order::decode(bytes).map_or_else(String::new, |order| {
            format!("order {} in {} bytes", order.number, bytes.len())
        }),
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("next order", "order now")]
    Order,
    /// The processor is done with an order.
    #[timer("processor", "finish the order now")]
    Done,
}

type Cx<'a> = Context<'a, Encodings>;

impl Protocol for Encodings {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Totals;

    const PARAMS: &'static [ParamSpec] = PARAMS;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        if cx.me() != SHOP {
            return Volatile::Service(Service::default());
        }
        cx.set_timer(Timer::Order, cx.us(EVERY));
        Volatile::Shop(0)
    }
    fn on_message(node: &mut Node<'_, Self>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let (Volatile::Service(service), Message::Order(bytes)) = (&mut *node.volatile, message)
        else {
            return;
        };
        if service.waiting.len() >= WAITING_MAX {
            cx.rule("turn an order away");
            service.turned_away += 1;
            return cx.send(from, Message::TurnedAway);
        }
        service.waiting.push(bytes.clone());
        if service.waiting.len() == 1 {
            service.begin(cx);
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (timer, &mut *node.volatile) {
            (Timer::Order, Volatile::Shop(number)) => {
                cx.set_timer(Timer::Order, cx.us(EVERY));
                *number += 1;
                cx.rule("send an order");
                cx.send(GATEWAY, Message::Order(Order::of(*number).encode(cx.on(COMPACT))));
            }
            (Timer::Done, Volatile::Service(service)) => service.finish(cx),
            _ => {}
        }
    }
}

impl Service {
    /// The processor starts on the first order that waits.
    fn begin(&mut self, cx: &mut Cx<'_>) {
        let Some(bytes) = self.waiting.first() else { return };
        cx.rule("decode, work, encode");
        let decoded = bytes.len();
        let encoded = Order::decode(bytes).map_or(0, |order| order.encode(cx.on(COMPACT)).len());
        let speed = u64::from(cx.params().count(CODING_SPEED)).max(1);
        let coding_us = (decoded + encoded) as u64 * 1_000_000 / speed;
        let working_us = cx.us(WORK);
        self.coding_us += coding_us;
        self.working_us += working_us;
        cx.say(|| {
            let (coding_ms, working_ms) = (coding_us / 1_000, working_us / 1_000);
            format!("{decoded} bytes to decode and {encoded} to encode take {coding_ms} ms, the work {working_ms} ms.")
        });
        cx.set_timer(Timer::Done, coding_us + working_us);
    }

    /// The processor is done with the first order.
    fn finish(&mut self, cx: &mut Cx<'_>) {
        if self.waiting.is_empty() {
            return;
        }
        if let Some(order) = Order::decode(&self.waiting.remove(0)) {
            let bytes = order.encode(cx.on(COMPACT));
            cx.rule("pass the order on");
            self.done += 1;
            match cx.me() {
                GATEWAY => cx.send(WAREHOUSE, Message::Order(bytes)),
                _ => cx.send(SHOP, Message::Receipt(bytes)),
            }
        }
        self.begin(cx);
    }
}

const ORDERED: ItemKind = ItemKind::new(
    "order",
    "orders",
    "An order, by its last digits. The first one is being worked on.",
);

fn item(bytes: impl AsRef<[u8]>) -> Item {
    Item::new(Order::decode(bytes.as_ref()).map_or(0, |order| order.number), Tone::Pending)
}

const ROOM: &[&str] = &["room-for-all"];
/// The size of the longest order in the compact encoding.
const COMPACT_BYTES_MAX: u64 = 30;

impl Observe for Encodings {
    const TUNING: Tuning = TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = &[Invariant {
        name: "room-for-all",
        sentence: "No order is turned away.",
        check: |_, totals| {
            totals.turned_away.never(|node| Broken {
                nodes: vec![*node],
                says: format!(
                    "Node {node} turns an order away: {WAITING_MAX} are already waiting."
                ),
            })
        },
    }];
    const ASSUMPTIONS: &'static [Assumption] = &[
        Assumption::given(
            [
                "enough-capacity",
                "A service finishes a compact order before the next one is due.",
                "even compact orders come too fast",
            ],
            "Kleinrock 1975: a queue is stable only below full load",
            |params, _| {
                let speed = u64::from(params.count(CODING_SPEED));
                2 * COMPACT_BYTES_MAX * 1_000_000 / speed + params.us(WORK) <= params.us(EVERY)
            },
        )
        .only(ROOM),
        Assumption::no_duplicates(
            "Kleinrock 1975: a queue is stable only below full load, and copies add to it",
        )
        .only(ROOM),
        Assumption::no_pauses(SYNCHRONY).only(ROOM),
        Assumption::right_timers(SYNCHRONY).only(ROOM),
        Assumption::delay_at_most(SYNCHRONY, |params, _| params.us(EVERY))
            .worded("A message takes at most the time between orders.", "a message took too long")
            .only(ROOM),
        Assumption::fixed(
            SAME_TIMING,
            FIXED_SETTING,
            &[EVERY.index(), CODING_SPEED.index(), WORK.index()],
        )
        .only(ROOM),
    ];
    const LIVENESS: &'static [Liveness] = &[Liveness::new(
        "orders-done",
        "The shop gets receipts.",
        |_, _| 10_000_000,
        |world| world.ghost::<Self>().is_none_or(|totals| !totals.is_waiting),
    )];
    const FACTS: &'static [Fact<Self>] = &[
        Fact::milestone(
            "turned-away",
            "Node {node} has no room for another order and turns it away.",
            |seen| {
                let (id, _) = seen.sent().find(|(_, message)| **message == Message::TurnedAway)?;
                Some(Bindings::node(id.from))
            },
        ),
        Fact::detail("order-done", "Order {order} is done.", |seen| match seen.delivered()? {
            (id, Message::Receipt(bytes)) => {
                Some(Bindings::node(id.to).with("order", Order::decode(bytes)?.number))
            }
            _ => None,
        }),
    ];

    fn clients(_: u16) -> Range<u16> {
        0..1
    }
    const ITEMS: &'static [ItemKind] = &[ORDERED];
    fn holds(cluster: &Cluster<'_, Self>, id: NodeId) -> Vec<Items> {
        let Some(Volatile::Service(service)) = cluster.memory(id) else { return Vec::new() };
        vec![Items::new(&ORDERED, &service.waiting, item)]
    }
    fn carries(message: &Message) -> Vec<Items> {
        match message {
            Message::Order(bytes) | Message::Receipt(bytes) => {
                vec![Items::new(&ORDERED, [bytes], item)]
            }
            Message::TurnedAway => Vec::new(),
        }
    }
    fn observe(totals: &mut Totals, seen: &Transition<'_, Self>) {
        totals.is_waiting &= !matches!(seen.delivered(), Some((_, Message::Receipt(_))));
        for (id, message) in seen.sent() {
            match message {
                Message::Order(bytes) if id.from == SHOP => {
                    totals.sent += 1;
                    totals.is_waiting = true;
                    totals.bytes = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
                }
                Message::TurnedAway => totals.turned_away.note(id.from),
                Message::Receipt(_) if id.from == WAREHOUSE => totals.done += 1,
                _ => {}
            }
        }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("shop", Figure::Shop),
            Actor::the("gateway", Figure::Gateway),
            Actor::the("warehouse", Figure::Mail),
        ];
        Cast::new(CAST)
    }
    fn role((): &(), node: &Volatile) -> Role {
        match node {
            Volatile::Shop(_) => Role::client("ordering", "S", Tone::Follower),
            Volatile::Service(service) if service.waiting.is_empty() => {
                Role::member("idle", "P", Tone::Neutral)
            }
            Volatile::Service(_) => Role::member("busy", "P", Tone::Leader),
        }
    }
    fn view(cluster: &Cluster<'_, Self>, id: NodeId) -> NodeView {
        match cluster.memory(id) {
            None => NodeView::default(),
            Some(Volatile::Shop(number)) => NodeView::new(format!("order {number}")),
            Some(Volatile::Service(service)) => {
                let waiting = service.waiting.len();
                NodeView::new(format!("{waiting} waiting"))
                    .memory(
                        "waiting",
                        waiting,
                        "Orders that it has accepted; it is working on the first.",
                    )
                    .memory("done", service.done, "Orders that it has passed on.")
                    .memory("turned away", service.turned_away, "Orders it had no room for.")
                    .memory(
                        "coding",
                        share(service.coding_us, service.working_us),
                        "The share of its processor's time that went into decoding and encoding.",
                    )
                    .countdown(Timer::Done)
            }
        }
    }
    fn exhibits(cluster: &Cluster<'_, Self>, totals: &Totals, _: &Trace) -> Vec<Exhibit> {
        let services = || {
            cluster.up().filter_map(|(.., node)| match node {
                Volatile::Service(service) => Some(service),
                Volatile::Shop(_) => None,
            })
        };
        let coding_us = services().map(|service| service.coding_us).sum();
        let working_us = services().map(|service| service.working_us).sum();
        figures([
            figure("bytes of an order", totals.bytes, "the last one that the shop sent"),
            figure(
                "time for coding",
                share(coding_us, working_us),
                "how much of the processors' time went into decoding and encoding",
            ),
            figure("orders sent", totals.sent, "by the shop"),
            figure("done", totals.done, "by both services"),
            trouble(
                "turned away",
                totals.turned_away.count,
                "because too many orders were waiting",
            ),
        ])
    }
}

/// What became of all orders.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    sent: u32,
    /// Whether the shop has sent an order since its last receipt.
    is_waiting: bool,
    done: u32,
    /// With the service that had no room.
    turned_away: Trouble<NodeId>,
    /// Of the last order that was sent.
    bytes: u32,
}

/// `part` of the sum of both, in whole percent.
fn share(part: u64, rest: u64) -> String {
    match part + rest {
        0 => "none yet".to_owned(),
        whole => format!("{}%", (part * 100 + whole / 2) / whole),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_order_comes_out_of_either_encoding_as_it_went_in() {
        for order in (0..9_000).map(Order::of) {
            for is_compact in [false, true] {
                assert_eq!(Order::decode(&order.encode(is_compact)), Some(order.clone()));
            }
        }
    }

    #[test]
    fn what_is_no_order_is_not_decoded() {
        for bytes in [&b""[..], b"{", b"{\"orderNumber\": x", &[1, 2, 3], &[0xff; 14]] {
            assert_eq!(Order::decode(bytes), None);
        }
    }
}
