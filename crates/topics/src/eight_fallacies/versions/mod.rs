//! The network is homogeneous: half of the nodes run a new version, and all send each other sales.
//!
//! ```text
//!   old   1: total                       new, new meaning   1: net   2: tax      the total is their sum
//!                                        new, new field     1: total 2: tax
//! ```
//!
//! A reader of the old version knows only field 1. Whether it reads what the writer meant depends
//! on what the new version does to that field; whether it reads anything depends on how it treats a
//! field that it does not know.

mod params;
mod show;
mod spec;

use engine::sim::{
    Context, Env, MessageKind, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers, Tone,
    capital, list,
};
use params::{EVERY, KEEP, SKIP};
use spec::Totals;

/// The protocol.
pub struct Versions;

/// A sale as its writer means it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Sale {
    number: u32,
    total: u32,
    tax: u32,
}

impl Sale {
    fn of(number: u32) -> Self {
        let net = 100 + 5 * (number * 37 % 60);
        Sale { number, total: net + net / 5, tax: net / 5 }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// How many sales the node has sent.
    sales: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Volatile {
    is_new: bool,
    /// The last sale that it read: number and total.
    last: Option<(u32, u32)>,
    refused: u32,
}

/// A sale as tagged fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Message(Vec<(u8, u32)>);

const NUMBER: u8 = 0;
const AMOUNT: u8 = 1;
const TAX: u8 = 2;

const OLD: MessageKind =
    MessageKind::request("Old", "V1", Tone::Follower, "A sale, written by the old version.");
const NEW: MessageKind =
    MessageKind::request("New", "V2", Tone::Candidate, "A sale, written by the new version.");

impl Messages for Message {
    const KINDS: &'static [MessageKind] = &[OLD, NEW];

    fn kind(&self) -> &'static MessageKind {
        if self.field(TAX).is_some() { &NEW } else { &OLD }
    }
    fn describe(&self) -> String {
        format!("Sale {}", list(self.0.iter().map(|(tag, value)| format!("{tag}: {value}")), ""))
    }
    fn label(&self) -> String {
        capital(self.kind().name)
    }
}

impl Message {
    fn field(&self, tag: u8) -> Option<u32> {
        self.0.iter().find(|(known, _)| *known == tag).map(|(_, value)| *value)
    }
}

/// The next sale.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("next sale", "sell now")]
pub struct Timer;

type Cx<'a> = Context<'a, Versions>;

impl Protocol for Versions {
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
        wait_for_sale(cx);
        // An upgrade is under way: every other node has the new version.
        Volatile { is_new: cx.me().0.is_multiple_of(2), last: None, refused: 0 }
    }
    fn on_message(node: &mut Node<'_, Self>, _: NodeId, message: &Message, cx: &mut Cx<'_>) {
        cx.rule("read a sale");
        match read(message, node.volatile.is_new, cx) {
            Some(sale) => node.volatile.last = Some(sale),
            None => {
                node.volatile.refused += 1;
                cx.say(|| {
                    "This version does not know one of the fields: it refuses the sale.".to_owned()
                });
            }
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, Timer: Timer, cx: &mut Cx<'_>) {
        wait_for_sale(cx);
        let others: Vec<NodeId> = cx.peers().collect();
        let Some(to) = others.get(cx.choose(u32::try_from(others.len()).unwrap_or(1)) as usize)
        else {
            return;
        };
        let number = node.stable.sales * u32::from(cx.nodes()) + u32::from(cx.me().0);
        node.stable.sales += 1;
        cx.rule("write a sale");
        cx.send(*to, written(Sale::of(number), node.volatile.is_new, cx));
    }
}

fn wait_for_sale(cx: &mut Cx<'_>) {
    let every_us = cx.us(EVERY);
    cx.set_timer_between(Timer, every_us / 2, every_us * 3 / 2);
}

/// A sale as a version writes it.
fn written(sale: Sale, is_new: bool, cx: &Cx<'_>) -> Message {
    let amount = if is_new && !cx.on(KEEP) { sale.total - sale.tax } else { sale.total };
    let mut fields = vec![(NUMBER, sale.number), (AMOUNT, amount)];
    fields.extend(is_new.then_some((TAX, sale.tax)));
    Message(fields)
}

/// A sale as a version reads it: number and total. `None` if it refuses it.
fn read(message: &Message, is_new: bool, cx: &Cx<'_>) -> Option<(u32, u32)> {
    let (number, amount) = (message.field(NUMBER)?, message.field(AMOUNT)?);
    match message.field(TAX) {
        None => Some((number, amount)),
        Some(tax) if is_new => Some((number, if cx.on(KEEP) { amount } else { amount + tax })),
        Some(_) => cx.on(SKIP).then_some((number, amount)),
    }
}
