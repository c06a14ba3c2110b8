//! Transport cost is zero: an order passes two services, each of which decodes what arrives and
//! encodes what leaves, on a processor that does one thing at a time.
//!
//! ```text
//!   shop ──order──▶ gateway: decode, work, encode ──order──▶ warehouse: decode, work, encode ──receipt──▶ shop
//! ```
//!
//! The bytes are real: text with all field names, or numbers and lengths in a fixed order. A byte
//! takes the same time in either form, which favors text.

mod params;
mod rules;
mod show;
mod spec;

use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};
use params::{COMPACT, EVERY};
use spec::Totals;

/// The protocol.
pub struct Encodings;

const SHOP: NodeId = NodeId(0);
const GATEWAY: NodeId = NodeId(1);
const WAREHOUSE: NodeId = NodeId(2);
/// How many orders may wait at a service; further ones are turned away.
const WAITING_MAX: usize = 4;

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

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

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
