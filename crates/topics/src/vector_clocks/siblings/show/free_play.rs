//! What a fault does to the versions. Each server takes writes alone, and tells the other afterward.

use crate::common::absence::{absent, lost_anyway, named};
use crate::common::reach::running;
use crate::common::text::several;
use crate::vector_clocks::siblings::params::server_of;
use crate::vector_clocks::siblings::spec::writes::Writes;
use crate::vector_clocks::siblings::{Message, SERVERS, Store, is_server};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, Store>;
type Nodes<'a> = Cluster<'a, Store>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let lost = after.lost().map(|(id, _)| id);
    match after.fault() {
        Fault::Crash(node) if !is_server(node) => Some(format!(
            "Node {node} stops writing, and no server waits for that client: the vectors have an entry for \
             each server, and none for clients."
        )),
        Fault::Drop(_) => lost_anyway(after).or_else(|| missed(after)),
        _ if clients(after).next().is_none() => Some(
            "No client is running, and the servers compare their versions only after a write."
                .to_owned(),
        ),
        Fault::Crash(node) if lost?.to == node || served(after).is_empty() => missed(after),
        Fault::Cut if !after.can_talk(lost?.from, lost?.to) => missed(after),
        Fault::Heal | Fault::Restart(_) => repaired(after),
        _ => None,
    }
}

pub fn next_work(cluster: &Nodes<'_>, writes: &Writes) -> Work {
    if clients(cluster).all(|client| cluster.disk(client).is_some_and(|disk| disk.left > 0)) {
        return Work::Ongoing;
    }

    // From 100 on, so that they differ from the values that clients write on their own.
    let values = (100_u16..).skip(writes.count() % 800);
    let asks = clients(cluster)
        .zip(values)
        .map(|(client, value)| Ask::new(200, client, "write").number(value));
    Work::Requests(asks.collect())
}

fn missed(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let sender = id.from;
    let misses = match absent(after.world(), sender, [id.to]) {
        Some(absence) => format!("{absence} and misses"),
        None => format!("Node {} misses", id.to),
    };

    Some(match message {
        Message::Write { value, .. } => format!(
            "{misses} node {sender}'s write of {value}. It never becomes a version: clients don't \
             retry."
        ),
        Message::Read { .. } => {
            format!("{misses} node {sender}'s read, so that client's vector stays as it was.")
        }
        Message::Versions { .. } => format!(
            "{misses} the reply, so that client's vector doesn't count the versions that were new in it."
        ),
        Message::Sync(_) => format!(
            "{misses} node {sender}'s versions. The write still counts: each server accepts \
             writes alone."
        ),
    })
}

fn repaired(after: &After<'_>) -> Option<String> {
    let served = served(after);
    let Some(first) = served.first() else {
        let client = clients(after).next()?;
        let absence = absent(after.world(), client, [server_of(client, after.params())])?;
        return Some(format!("This repair isn't enough for node {client} to write: {absence}."));
    };
    let has_news = |client: &NodeId| {
        after
            .disk(*client)
            .zip(after.at_fault().disk(*client))
            .is_some_and(|(now, then)| now.siblings != then.siblings)
    };
    if !served.iter().all(has_news) {
        return None;
    }

    let who = named(after.world(), &served);
    let servers = || (0..SERVERS).map(NodeId);
    let server = server_of(*first, after.params());
    if let Some(absence) = absent(after.world(), server, servers()) {
        return Some(format!(
            "{who} can write, but the servers can't merge their versions: {absence}."
        ));
    }

    let siblings = &after.disk(server)?.siblings;
    let agree =
        servers().all(|other| after.disk(other).is_some_and(|disk| disk.siblings == *siblings));
    if !agree && after.is_silent() && served.len() == 1 {
        return Some(format!(
            "{who} can write, but the servers still differ: each sends its versions only after a write."
        ));
    }
    agree.then(|| {
        format!(
            "Writes of {who} get through, and the servers merge by their vectors: they agree \
             on {}.",
            several(siblings.versions.len(), "version")
        )
    })
}

fn clients(cluster: &Nodes<'_>) -> impl Iterator<Item = NodeId> {
    running(cluster.world(), SERVERS..cluster.nodes())
}

/// The clients that can reach their server.
fn served(after: &After<'_>) -> Vec<NodeId> {
    clients(after)
        .filter(|client| after.can_talk(*client, server_of(*client, after.params())))
        .collect()
}
