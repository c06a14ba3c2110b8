//! What the sealed order shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{CUSTOMER, Courier, Message, ROUTER, Stable, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Liveness, Messages,
    NodeId, NodeView, Observe, Params, Role, Tone, Trace, Transition, Tuning, list,
};
use std::ops::Range;

impl Observe for Courier {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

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
        spec::observe(totals, seen);
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node != CUSTOMER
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
