//! What a cache under load shows: its cast, roles, and views.

mod exhibits;
mod scene;

use super::params::WORK;
use super::spec::{self, facts};
use super::{Message, Stable, UnderLoad, Volatile, server};
use crate::caching::DATABASE;
use crate::common::text::several;
use engine::sim::scene::{Scene, Staging};
use engine::sim::{
    Actor, Assumption, Cast, Cluster, Exchange, Exhibit, Fact, Figure, Invariant, Layout, Liveness,
    NodeId, NodeView, Observe, Params, PlainName, Role, Tone, Trace, Tuning,
};

impl Observe for UnderLoad {
    const INVARIANTS: &'static [Invariant<Self>] = spec::INVARIANTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = spec::LIVENESS;
    const TUNING: Tuning = super::params::TUNING;
    const FACTS: &'static [Fact<Self>] = facts::FACTS;

    fn layout(nodes: u16, _: &Params) -> Layout {
        crate::caching::layout(nodes)
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("cache", Figure::Server),
            Actor::the("database", Figure::Database),
            Actor::the("server", Figure::Shop),
        ];
        Cast::new(CAST)
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node != DATABASE
    }
    fn shortfall(cluster: &Cluster<'_, Self>, (): &()) -> Option<String> {
        (server(cluster)?.last_second().failed > 0).then(|| "Requests are failing".to_owned())
    }
    fn amounts(cluster: &Cluster<'_, Self>, (): &()) -> Option<String> {
        let queries = server(cluster)?.last_second().queries;
        let capacity = 1_000_000_u64.checked_div(cluster.params().us(WORK))?;
        Some(format!("Queries in the last second: {queries}. The database can answer {capacity}."))
    }
    fn exchange(message: &Message) -> Option<Exchange> {
        match message {
            Message::Get { .. } => Some(Exchange::Asks),
            Message::Hit(_) | Message::Row(_) => Some(Exchange::Serves),
            _ => None,
        }
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory {
            Volatile::Cache(cache) if cache.keys.is_empty() => {
                Role::member("empty", "C", Tone::Pending)
            }
            Volatile::Cache(_) => Role::member("in use", "C", Tone::Follower),
            Volatile::Database(database) if database.line.is_empty() => {
                Role::member("idle", "D", Tone::Neutral)
            }
            Volatile::Database(_) => Role::member("working", "D", Tone::Candidate),
            Volatile::Server(server) if server.last_second().failed > 0 => {
                Role::member("failing", "!", Tone::Bad)
            }
            Volatile::Server(_) => Role::member("serving", "S", Tone::Good),
        }
    }
    const PLAIN_NAMES: &'static [PlainName] =
        &[("open", Some("open requests")), ("line", Some("queued queries"))];
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        match cluster.memory(node) {
            Some(Volatile::Cache(cache)) => NodeView::new(several(cache.keys.len(), "key"))
                .memory("keys", cache.keys.len(), "How many keys it holds.")
                .memory("leases", cache.leases.len(), "The missing keys that have a lease."),
            Some(Volatile::Database(database)) => NodeView::new(format!(
                "{} queued",
                database.line.len()
            ))
            .memory("line", database.line.len(), "The queries that it holds."),
            Some(Volatile::Server(server)) => NodeView::new(format!("{} open", server.open.len()))
                .memory("open", server.open.len(), "The requests that haven't ended.")
                .memory(
                    "failed",
                    server.last_second().failed,
                    "The requests that failed in the last second.",
                ),
            None => NodeView::default(),
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        scene::staging()
    }
    fn scene(cluster: &Cluster<'_, Self>, (): &(), _: &Trace, _: u64) -> Scene {
        scene::scene(cluster)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, (): &(), _: &Trace) -> Vec<Exhibit> {
        vec![
            Exhibit::Series(exhibits::requests(cluster)),
            Exhibit::Series(exhibits::hit_rates(cluster)),
            exhibits::totals(cluster).into(),
        ]
    }
}
