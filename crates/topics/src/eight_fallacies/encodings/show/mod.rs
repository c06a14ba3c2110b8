//! What the encoded order shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{Encodings, Message, Order, SHOP, Timer, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Item, ItemKind,
    Items, Liveness, NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning,
};
use std::ops::Range;

const ORDERED: ItemKind = ItemKind::new(
    "order",
    "orders",
    "An order, by its last digits. The first one is being worked on.",
);

fn item(bytes: impl AsRef<[u8]>) -> Item {
    Item::new(Order::decode(bytes.as_ref()).map_or(0, |order| order.number), Tone::Pending)
}

impl Observe for Encodings {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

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
        spec::observe(totals, seen);
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("shop", Figure::Shop),
            Actor::the("gateway", Figure::Gateway),
            Actor::the("warehouse", Figure::Mail),
        ];
        Cast::new(CAST)
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node != SHOP
    }
    fn exchange(message: &Self::Message) -> Option<Exchange> {
        spec::exchange(message)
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

/// `part` of the sum of both, in whole percent.
fn share(part: u64, rest: u64) -> String {
    match part + rest {
        0 => "none yet".to_owned(),
        whole => format!("{}%", (part * 100 + whole / 2) / whole),
    }
}
