//! What the repeated order shows: roles, node views, and exhibits.

mod free_play;

use super::spec::{self, Totals};
use super::{BANK, Message, Orders, Stable, Timer, Volatile, params};
use crate::eight_fallacies::{figure, figures, trouble};
use engine::sim::free_play::{FreePlay, Work};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Layout, Liveness,
    NodeId, NodeView, Observe, Params, PlainName, Role, Tone, Trace, Transition, Tuning,
};
use std::ops::Range;

impl Observe for Orders {
    const TUNING: Tuning = params::TUNING;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, |_, _| Work::Ongoing));
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FACTS: &'static [Fact<Self>] = spec::FACTS;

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
        spec::observe(totals, seen);
    }
    fn exchange(message: &Message) -> Option<Exchange> {
        match message {
            Message::Charge(_) => Some(Exchange::Asks),
            Message::Receipt(_) => Some(Exchange::Serves),
        }
    }
    fn role(_: &Stable, node: &Volatile) -> Role {
        match node {
            Volatile { is_bank: true, .. } => Role::member("open", "B", Tone::Neutral),
            Volatile { attempt: 0, .. } => Role::client("idle", "S", Tone::Follower),
            Volatile { .. } => Role::client("waiting", "S", Tone::Pending),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("keys", Some("keys remembered")), ("order", Some("latest order"))];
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
