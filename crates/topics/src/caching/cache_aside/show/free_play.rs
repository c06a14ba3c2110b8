//! What a fault does to the shop: a read that hangs, a change that is retried, or an old price.

use crate::caching::cache_aside::params::AWAIT_DELETE;
use crate::caching::cache_aside::spec::{Audit, request_of};
use crate::caching::cache_aside::{CacheAside, Message, Price, Server, cache, true_price};
use crate::caching::{CACHE, DATABASE, FIRST_SERVER};
use crate::common::absence::{absent, lost_anyway, out_of_reach};
use crate::common::reach::running;
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, CacheAside>;
type Nodes<'a> = Cluster<'a, CacheAside>;

/// Long enough for a miss and its refill.
const PAUSE_MS: u32 = 200;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if servers(after).all(|node| after.is_down(node)) {
        return Some("Every server is down, so nobody can read or raise the price.".to_owned());
    }
    lost_anyway(after)
        .or_else(|| stalled(after))
        .or_else(|| old_price(after))
        .or_else(|| dropped_refill(after))
        .or_else(|| confirmed(after))
        .or_else(|| current_price(after))
}

/// A read, a change at another server, and a read that should show the change.
pub fn next_work(cluster: &Nodes<'_>, _: &Audit) -> Work {
    let mut servers = running(cluster.world(), FIRST_SERVER.0..cluster.nodes());
    let reader = servers.next().unwrap_or(FIRST_SERVER);
    let writer = servers.last().unwrap_or(reader);
    Work::Requests(vec![
        Ask::new(PAUSE_MS, reader, "read"),
        Ask::new(PAUSE_MS, writer, "raise"),
        Ask::new(PAUSE_MS, reader, "read"),
    ])
}

fn servers(cluster: &Nodes<'_>) -> impl Iterator<Item = NodeId> {
    (FIRST_SERVER.0..cluster.nodes()).map(NodeId)
}

fn server<'a>(cluster: &Nodes<'a>, node: NodeId) -> Option<&'a Server> {
    cluster.memory(node)?.as_server()
}

/// The server that answered a read in this step, the price, and where the price came from.
fn shown(after: &After<'_>) -> Option<(NodeId, Price, NodeId)> {
    let (id, &(Message::Hit { request, price } | Message::Row { request, price })) =
        after.delivered()?
    else {
        return None;
    };
    (server(after, id.to)?.shown == Some((request, price))).then_some((id.to, price, id.from))
}

fn stalled(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let request = request_of(message)?;
    let store = id.from.min(id.to);
    let node = id.from.max(id.to);
    let server = server(after, node)?;
    let absent = out_of_reach(after, node, store);

    if server.reads.contains_key(&request) {
        let cause = absent.unwrap_or_else(|| format!("no answer comes from node {store}"));
        return Some(match store {
            CACHE => format!(
                "Node {node}'s read hangs: {cause}, and there is no timeout or fallback to the database."
            ),
            _ => format!(
                "Node {node}'s read hangs after its cache miss: {cause}, and reads have no timeout."
            ),
        });
    }
    let absent = absent?;
    Some(match server.changes.get(&request)?.written {
        Some(price) => format!(
            "The database has ${price}, but node {node} can't confirm it without its delete: {absent}."
        ),
        None => format!(
            "Node {node}'s price change stalls: {absent}, so the server has to keep retrying."
        ),
    })
}

fn old_price(after: &After<'_>) -> Option<String> {
    let (node, price, _) = shown(after)?;
    let current = true_price(after);
    if price >= current || cache(after)?.price != Some(price) {
        return None;
    }

    let had_change = after
        .forgotten()
        .and_then(|memory| memory.as_server())
        .is_some_and(|lost| !lost.changes.is_empty());
    let is_changing = servers(after)
        .filter_map(|node| server(after, node))
        .any(|server| !server.changes.is_empty());
    let why = match (after.fault(), after.dropped()) {
        (_, Some((_, Message::Delete { .. }))) => "the delete never reached the cache".to_owned(),
        (_, Some((id, Message::Updated { .. }))) => {
            format!("node {} won't delete it until the database answers", id.to)
        }
        (Fault::Crash(writer), _) if had_change => {
            format!("node {writer} crashed between its update and its delete")
        }
        _ if is_changing => return None,
        _ => "it is still cached, and no server is deleting it".to_owned(),
    };
    Some(format!("Node {node} shows the old ${price} instead of ${current}: {why}."))
}

fn dropped_refill(after: &After<'_>) -> Option<String> {
    let (_, Message::Set { price, .. }) = after.dropped()? else { return None };
    if let Some(cached) = cache(after)?.price {
        return Some(format!("Another refill has got through, so the cache holds ${cached}."));
    }
    match after.delivered()? {
        (id, Message::Get { .. }) => Some(format!(
            "The cache never got ${price}, so node {} misses: a lost refill only costs another database query.",
            id.from
        )),
        (_, Message::Delete { .. }) => {
            Some(format!("No harm: this delete would have removed ${price} from the cache anyway."))
        }
        _ => None,
    }
}

fn confirmed(after: &After<'_>) -> Option<String> {
    let price = after.fired("confirmed")?.value("price")?;
    let node = after.event().actor?;
    let request = request_of(after.delivered()?.1)?;

    if let Some((id, message)) = after.dropped() {
        if id.from.max(id.to) != node || request_of(message) != Some(request) {
            return None;
        }
        let retry = match message {
            Message::Update { .. } => "it timed out, and sent its update again",
            Message::Updated { .. } => {
                "it repeated its update, which the database applied only once"
            }
            _ if !after.params().on(AWAIT_DELETE) => return None,
            Message::Delete { .. } => "it timed out, and sent its delete again",
            _ => "it repeated its delete, which is safe to do twice",
        };
        return Some(format!("Node {node} confirms ${price} late: {retry}."));
    }

    let was_waiting = server(&after.at_fault(), node)?.changes.contains_key(&request);
    match after.fault() {
        Fault::Crash(down) if down >= FIRST_SERVER => {
            without_server(after, down, &format!("node {node} still raises the price to ${price}"))
        }
        Fault::Heal | Fault::Restart(CACHE | DATABASE) if was_waiting => Some(format!(
            "Node {node}'s waiting change gets through now, and it confirms ${price}."
        )),
        Fault::Heal | Fault::Restart(DATABASE) => Some(format!(
            "New requests get through: node {node} updates the database, and confirms ${price}."
        )),
        Fault::Restart(back) if back == node => Some(format!(
            "Node {node} raises the price to ${price}: a server has no data to recover first."
        )),
        _ => None,
    }
}

fn without_server(after: &After<'_>, down: NodeId, success: &str) -> Option<String> {
    Some(if after.forgotten()?.as_server()?.reads.is_empty() {
        format!("Node {down} is down, but {success}: the servers share the cache and the database.")
    } else {
        format!("Node {down}'s open read is lost with it, but {success}.")
    })
}

fn current_price(after: &After<'_>) -> Option<String> {
    let (node, price, source) = shown(after).filter(|(_, price, _)| *price == true_price(after))?;
    let reaches_stores = |server| after.can_talk(server, CACHE) && after.can_talk(server, DATABASE);
    match (after.fault(), source) {
        (Fault::Crash(down), _) if down >= FIRST_SERVER => {
            without_server(after, down, &format!("node {node} still shows ${price}"))
        }
        (Fault::Cut, _)
            if servers(after).all(|node| after.is_down(node) || reaches_stores(node)) =>
        {
            Some(format!(
                "No harm: every running server still reaches cache and database, and node {node} shows ${price}."
            ))
        }
        (Fault::Crash(DATABASE) | Fault::Cut, CACHE) if after.can_talk(node, CACHE) => {
            let absent = absent(after.world(), node, [DATABASE])?;
            Some(format!(
                "{absent}, but node {node} still shows ${price}: a cache hit hides the outage."
            ))
        }
        (Fault::Restart(CACHE), DATABASE) => Some(format!(
            "The cache came back empty, so node {node} has to fetch ${price} from the database."
        )),
        (Fault::Restart(DATABASE), DATABASE) => Some(format!(
            "The database has ${price} on disk, so node {node}'s new read gets its answer."
        )),
        (Fault::Restart(back), _) if back == node => Some(format!(
            "Node {node} shows ${price}, from node {source}: a server has no data to recover first."
        )),
        (Fault::Heal, _) if !server(after, node)?.reads.is_empty() => Some(format!(
            "Node {node}'s new read shows ${price}, but another is still unanswered: reads are never retried."
        )),
        _ => None,
    }
}
