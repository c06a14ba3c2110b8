//! What captions and goals can wait for. A price is stale if the database has a newer one.

use super::cost::READS;
use crate::caching::cache_aside::params::LEASES;
use crate::caching::cache_aside::{Cache, CacheAside, Message, Price, RequestId, true_price};
use crate::caching::{CACHE, DATABASE};
use engine::sim::{Bindings, Choice, Fact, NodeId, Observation};

type Seen<'a> = Observation<'a, CacheAside>;

pub const FACTS: &[Fact<CacheAside>] = &[
    Fact::detail("missed", "The cache has no price for node {node}.", |seen| {
        let (id, Message::Miss { .. }) = seen.sent().next()? else { return None };
        Some(Bindings::node(id.to))
    }),
    Fact::detail("lease-granted", "The cache gives node {node} lease {lease}.", |seen| {
        let (id, Message::Miss { lease, .. }) = seen.sent().next()? else { return None };
        Some(Bindings::node(id.to).with("lease", (*lease)?))
    }),
    Fact::detail("fetched", "Node {node} reads ${price} from the database.", |seen| {
        let (id, Message::Row { price, .. }) = seen.sent().next()? else { return None };
        Some(about(id.to, *price))
    }),
    Fact::detail("refilled", "The cache stores the current price, ${price}.", |seen| {
        let price = stored(seen)?;
        (price == true_price(seen)).then(|| about(CACHE, price))
    }),
    Fact::milestone(
        "stale-set",
        "The cache stores ${price}, but the database has ${current}.",
        |seen| if_stale(seen, stored(seen)?),
    ),
    Fact::milestone(
        "set-refused",
        "The cache refuses ${price}, which has no valid lease.",
        |seen| Some(about(CACHE, refused(seen)?)),
    ),
    Fact::detail(
        "stale-set-refused",
        "The cache refuses ${price}, and the database has ${current}.",
        |seen| if_stale(seen, refused(seen)?),
    ),
    Fact::detail("written", "The database raises the price to ${price}.", |seen| {
        Some(about(DATABASE, seen.changed(|disk, _| disk.price)?))
    }),
    Fact::detail("deleted", "A delete leaves the cache empty.", |seen| {
        matches!(seen.delivered()?, (_, Message::Delete { .. })).then(|| Bindings::node(CACHE))
    }),
    Fact::milestone("lease-voided", "A delete voids lease {lease}.", |seen| {
        let (_, Message::Delete { .. }) = seen.delivered()? else { return None };
        Some(Bindings::node(CACHE).with("lease", cache_before(seen)?.lease?))
    }),
    Fact::milestone("delete-lost", "A delete from node {node} is lost.", |seen| {
        let (id, Message::Delete { .. }) = seen.dropped()? else { return None };
        Some(Bindings::node(id.from))
    }),
    Fact::milestone("confirmed", "Node {node} confirms the change to ${price}.", |seen| {
        let price = seen.changed(|_, memory| memory.as_server()?.confirmed)??;
        Some(about(seen.actor()?, price))
    }),
    Fact::detail("expired", "The cached ${price} expires.", |seen| {
        Some(about(CACHE, expired(seen)?))
    }),
    Fact::milestone(
        "stale-expired",
        "The cached ${price} expires, and the database has ${current}.",
        |seen| if_stale(seen, expired(seen)?),
    ),
    Fact::detail("current-read", "Node {node} shows the current price, ${price}.", |seen| {
        let (_, price) = answered(seen)?;
        (price == true_price(seen)).then_some(about(seen.actor()?, price))
    }),
    Fact::milestone(
        "stale-read",
        "Node {node} shows ${price}, although ${confirmed} was confirmed.",
        |seen| {
            let server = seen.actor()?;
            let (request, price) = answered(seen)?;
            Some(about(server, price).with("confirmed", seen.ghost().missed_by(server, request)?))
        },
    ),
    Fact::milestone(
        "reads-counted",
        "Of {reads} reads after the stale set, {stale} showed the old price. Queries: {queries}.",
        |seen| {
            let cost = seen.ghost().cost;
            (cost.reads == READS).then(|| {
                let about = Bindings::default().with("reads", READS);
                about.with("stale", cost.stale).with("queries", cost.queries)
            })
        },
    ),
];

fn about(node: NodeId, price: Price) -> Bindings {
    Bindings::node(node).with("price", price)
}

fn if_stale(seen: &Seen<'_>, price: Price) -> Option<Bindings> {
    let current = true_price(seen);
    (price < current).then(|| about(CACHE, price).with("current", current))
}

/// The cache as it was before this step, if the step was its own.
fn cache_before<'a>(seen: &Seen<'a>) -> Option<&'a Cache> {
    seen.acted()?.before.volatile.as_ref()?.as_cache()
}

fn refused(seen: &Seen<'_>) -> Option<Price> {
    let (_, Message::Set { price, lease }) = seen.delivered()? else { return None };
    (seen.params().on(LEASES) && !cache_before(seen)?.honors(*lease)).then_some(*price)
}

fn stored(seen: &Seen<'_>) -> Option<Price> {
    let (_, Message::Set { price, .. }) = seen.delivered()? else { return None };
    refused(seen).is_none().then_some(*price)
}

fn expired(seen: &Seen<'_>) -> Option<Price> {
    let Choice::Fire(_) = seen.step().choice else { return None };
    cache_before(seen)?.price
}

fn answered(seen: &Seen<'_>) -> Option<(RequestId, Price)> {
    seen.changed(|_, memory| memory.as_server()?.shown)?
}
