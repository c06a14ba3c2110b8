//! What cache-aside shows: its cast, roles, views, and the table of prices.

mod free_play;
mod scene;

use super::spec::{self, Audit, facts};
use super::{CacheAside, Price, Stable, Timer, Volatile, true_price};
use crate::caching::{CACHE, DATABASE};
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Gauge, Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cell, Cluster, Exhibit, Fact, Figure, Invariant, Layout, Ledger,
    LedgerRow, Liveness, NodeId, NodeView, Observe, Params, PlainName, Role, Tone, Trace,
    Transition, Tuning, list,
};
use std::ops::Range;

impl Observe for CacheAside {
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));
    const TUNING: Tuning = super::params::TUNING;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn observe(audit: &mut Audit, seen: &Transition<'_, Self>) {
        audit.observe(seen);
    }
    fn layout(nodes: u16, _: &Params) -> Layout {
        crate::caching::layout(nodes)
    }
    fn clients(nodes: u16) -> Range<u16> {
        crate::caching::FIRST_SERVER.0..nodes
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("cache", Figure::Server),
            Actor::the("database", Figure::Database),
            Actor::lettered("server", Figure::Shop),
        ];
        Cast::new(CAST)
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node == CACHE || node == DATABASE
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory {
            Volatile::Cache(cache) if cache.price.is_some() => {
                Role::member("filled", "C", Tone::Follower)
            }
            Volatile::Cache(_) => Role::member("empty", "C", Tone::Neutral),
            Volatile::Database => Role::member("ready", "D", Tone::Neutral),
            Volatile::Server(server) if !server.changes.is_empty() => {
                Role::client("writing", "W", Tone::Candidate)
            }
            Volatile::Server(server) if !server.reads.is_empty() => {
                Role::client("reading", "R", Tone::Pending)
            }
            Volatile::Server(_) => Role::client("idle", "S", Tone::Follower),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("reads", Some("unanswered reads")), ("changes", Some("unconfirmed changes"))];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let price = price_at(cluster, node).map(dollars);
        let view = NodeView::new(price.clone().unwrap_or_default());
        let price = list(price, "none");

        match cluster.memory(node) {
            _ if node == DATABASE => view.disk("price", price, "The current price."),
            Some(Volatile::Cache(cache)) => view
                .memory("price", price, "Its copy of the price.")
                .memory("lease", list(cache.lease, "none"), "The lease that is still valid.")
                .countdown(Timer::Expiry),
            Some(Volatile::Server(server)) => view
                .memory("price", price, "What its last read returned.")
                .memory("reads", server.reads.len(), "The reads that it hasn't answered.")
                .memory("changes", server.changes.len(), "The changes that it hasn't confirmed.")
                .countdown(Timer::Retry),
            _ => NodeView::default(),
        }
    }
    fn gauges(_: &Cluster<'_, Self>, audit: &Self::Ghost) -> Vec<Gauge> {
        audit.cost.gauges()
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, audit: &Audit, _: &Trace, now_us: u64) -> Scene {
        scene::scene(cluster, audit, now_us)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Audit, _: &Trace) -> Vec<Exhibit> {
        let rows = cluster.ids().map(|node| {
            let price = list(price_at(cluster, node).map(dollars), "none");
            LedgerRow::new(cluster.names().title(node)).cell(Cell::new(price))
        });
        let caption = "What the cache and the database hold, and what each server read last.";
        vec![Ledger::new("Prices", caption).columns(["price"]).rows(rows).into()]
    }
}

fn price_at(cluster: &Cluster<'_, CacheAside>, node: NodeId) -> Option<Price> {
    match node {
        DATABASE => Some(true_price(cluster)),
        CACHE => super::cache(cluster)?.price,
        _ => cluster.memory(node)?.as_server()?.shown.map(|(_, price)| price),
    }
}

fn dollars(price: Price) -> String {
    format!("${price}")
}
