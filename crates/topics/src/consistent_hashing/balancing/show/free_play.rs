//! What a fault does to the caches: the balancer checks nobody's health, and retries nothing.

use crate::common::absence::{absent, lost_anyway};
use crate::common::text::several;
use crate::consistent_hashing::balancing::{
    BALANCER, Balancing, Desk, Message, Open, Volatile, desk,
};
use engine::sim::Cluster;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Balancing>;

/// Long enough for lost requests to pile up.
const PILE_UP_US: u64 = 500_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    let Some(desk) = desk(after) else { return Some(no_balancer(after)) };
    lost_anyway(after)
        .or_else(|| dropped(after))
        .or_else(|| repaired(after))
        .or_else(|| without_server(after, desk))
}

fn no_balancer(after: &After<'_>) -> String {
    let first = match after.fault() {
        Fault::Crash(BALANCER) => "Every request goes through the balancer".to_owned(),
        Fault::Crash(server) => format!("Node {server} has lost its cache"),
        Fault::Restart(server) => format!("Node {server} is back, with an empty cache"),
        Fault::Heal => "The link is back".to_owned(),
        _ => "That changes nothing".to_owned(),
    };
    format!("{first}. While the balancer is down, no client gets a response.")
}

fn dropped(after: &After<'_>) -> Option<String> {
    Some(match after.dropped()? {
        (id, Message::Request(_, key)) => format!(
            "That one request for key {key} fails: the balancer doesn't retry. It counts toward \
             node {}'s load until it times out.",
            id.to
        ),
        (id, Message::Response(_, key, _)) => format!(
            "Node {} did the work for key {key}, but that one client gets no response: the balancer \
             doesn't retry.",
            id.from
        ),
    })
}

fn repaired(after: &After<'_>) -> Option<String> {
    let (id, &Message::Response(number, key, is_hit)) = after.delivered()? else { return None };
    let server = id.from;
    let then = after.at_fault();
    let before = desk(&then)?;
    if !(before.next..desk(after)?.next).contains(&number) {
        return None;
    }

    match after.fault() {
        Fault::Restart(BALANCER) if is_hit => Some(format!(
            "The balancer needs no saved table: hashing leads it to node {server}, which has key \
             {key} cached."
        )),
        Fault::Restart(back) if back == server && !is_hit => Some(format!(
            "Node {server} answers again, but its cache is cold: key {key} had to be fetched."
        )),
        Fault::Heal => {
            // The server that was cut off is the one with the oldest lost request.
            let mut lost = before.open.iter().filter(|open| !is_under_way(&then, open));
            let oldest = lost.find(|open| after.can_talk(BALANCER, open.server));
            let Volatile::Server(memory) = after.memory(server)? else { return None };
            let keys = several(memory.cache.len(), "key");
            oldest.is_none_or(|open| open.server == server).then(|| {
                format!(
                    "Node {server}'s answers get through. Unlike a crash, a cut empties no cache: \
                     it has {keys}."
                )
            })
        }
        _ => None,
    }
}

/// Whether a request is in its server's queue, or it or its answer is in flight.
fn is_under_way(cluster: &Cluster<'_, Balancing>, open: &Open) -> bool {
    if let Some(Volatile::Server(server)) = cluster.memory(open.server)
        && server.queue.iter().any(|(number, _)| *number == open.number)
    {
        return true;
    }
    cluster.messages().any(|(_, message)| match *message {
        Message::Request(number, _) | Message::Response(number, ..) => number == open.number,
    })
}

fn without_server(after: &After<'_>, desk: &Desk) -> Option<String> {
    let silent = match after.fault() {
        Fault::Crash(node) | Fault::Restart(node) if desk.out.contains(&node) => {
            return Some(format!(
                "No key changes its server: node {node} is out of service anyway."
            ));
        }
        Fault::Crash(node) => vec![node],
        _ => Vec::from_iter(
            desk.members(after.nodes()).filter(|node| !after.can_talk(BALANCER, *node)),
        ),
    };
    let Some(absent) = absent(after.world(), BALANCER, silent.iter().copied()) else {
        return (after.fault() == Fault::Cut).then(|| {
            "No harm: the balancer still reaches every server that is in service.".to_owned()
        });
    };

    let has_sent = after.sent().any(|(id, _)| id.from == BALANCER);
    let last = desk.decision.filter(|last| has_sent && silent.contains(&last.owner))?;
    if after.can_talk(BALANCER, last.to) {
        return Some(format!(
            "{absent}. Unanswered requests fill node {}'s share, so key {} goes on to node {}.",
            last.owner, last.key, last.to
        ));
    }
    (after.elapsed_us() >= PILE_UP_US).then(|| {
        let open = several(silent.iter().map(|node| desk.held(*node)).sum(), "request");
        format!(
            "{absent}, with {open} unanswered. Without a health check, the balancer keeps sending \
             more."
        )
    })
}
