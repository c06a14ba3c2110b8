//! What cache-aside promises: invariants, liveness, and assumptions.

mod cost;
pub mod facts;

use super::{CacheAside, Message, Price, RequestId};
use crate::caching::{CACHE, DATABASE, FIRST_SERVER};
use crate::common::absence::absent;
use crate::common::reach::can_ask;
use crate::common::sources::PLAYGROUND_LIMIT;
use cost::Cost;
use engine::sim::sorted::SortedMap;
use engine::sim::{Assumption, Broken, Invariant, Liveness, NodeId, Transition, World};

pub const FRESH_READS: &str = "fresh-reads";

pub const INVARIANTS: &[Invariant<CacheAside>] = &[Invariant {
    name: FRESH_READS,
    sentence: "A read that begins after a change was confirmed never returns an older price.",
    check: |_, audit| {
        let Some(StaleRead { server, price, confirmed, .. }) = audit.stale else { return Ok(()) };
        let says = format!("Node {server} shows ${price}, although ${confirmed} was confirmed.");
        Err(Broken { nodes: vec![server], says })
    },
}];

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks(PLAYGROUND_LIMIT).only(&[FRESH_READS])];

pub const LIVENESS: &[Liveness] = &[Liveness::answers(|_, _| 4_000_000)
    .behind_when(|world| why_cut_off(world).or_else(|| why_stalled(world)))];

fn why_cut_off(world: &World) -> Option<&'static str> {
    let servers = FIRST_SERVER.0..world.nodes();
    let stores = 0..FIRST_SERVER.0;
    let can_work = can_ask(world, servers, &stores, stores.end);
    (!can_work).then_some("no server is in touch with both cache and database")
}

/// A read that hangs counts until its server answers a later one.
fn why_stalled(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<CacheAside>();
    cluster.up().find_map(|(node, _, memory)| {
        let server = memory.as_server()?;
        if !server.changes.is_empty() && absent(world, node, [CACHE, DATABASE]).is_some() {
            return Some("a price change gets no answer from the cache or the database");
        }

        let mut recent =
            server.reads.keys().filter(|read| server.shown.is_none_or(|(shown, _)| shown < **read));
        let is_in_flight = |read: &RequestId| {
            let mut own = cluster.messages().filter(|(id, _)| id.from == node || id.to == node);
            own.any(|(_, message)| request_of(message) == Some(*read))
        };
        (!recent.all(is_in_flight)).then_some("a read has lost a message, and is never retried")
    })
}

/// The ghost. It judges reads only by what servers tell their clients.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Audit {
    /// The newest price that any server has confirmed.
    confirmed: Price,
    /// What was confirmed when each open read began.
    open: SortedMap<(NodeId, RequestId), Price>,
    /// The latest read that broke the promise.
    stale: Option<StaleRead>,
    pub cost: Cost,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct StaleRead {
    server: NodeId,
    request: RequestId,
    price: Price,
    confirmed: Price,
}

impl Audit {
    pub fn observe(&mut self, seen: &Transition<'_, CacheAside>) {
        self.cost.observe(seen);
        if let Some(crashed) = seen.crashed() {
            self.open.retain(|(node, _), _| *node != crashed);
        }
        let Some(node) = seen.actor() else { return };
        let Some(server) = seen.memory(node).and_then(|memory| memory.as_server()) else { return };

        self.confirmed = self.confirmed.max(server.confirmed.unwrap_or(0));
        for request in server.reads.keys() {
            self.open.get_or_insert_with((node, *request), || self.confirmed);
        }

        let Some((request, price)) = server.shown else { return };
        let Some(confirmed) = self.open.remove(&(node, request)) else { return };
        self.cost.count_read(price < confirmed);
        if price < confirmed {
            self.stale = Some(StaleRead { server: node, request, price, confirmed });
        }
    }

    /// The confirmed price that a read should have shown, if it is the latest stale one.
    pub fn missed_by(&self, server: NodeId, request: RequestId) -> Option<Price> {
        let stale = self.stale?;
        (stale.server == server && stale.request == request).then_some(stale.confirmed)
    }
}

pub fn request_of(message: &Message) -> Option<RequestId> {
    match *message {
        Message::Set { .. } => None,
        Message::Get { request }
        | Message::Hit { request, .. }
        | Message::Miss { request, .. }
        | Message::Query { request }
        | Message::Row { request, .. }
        | Message::Update { request }
        | Message::Updated { request, .. }
        | Message::Delete { request }
        | Message::Deleted { request } => Some(request),
    }
}
