//! What a fault does to the queries, and to what the server has timed.

use crate::clock_synchronization::resolver::spec::{Truth, server};
use crate::clock_synchronization::resolver::{
    FIRST_RESOLVER, Message, SERVER, UpstreamTiming, VISITOR,
};
use crate::common::absence::{absent, lost_anyway, present};
use engine::sim::free_play::{Aftermath, Fault, Work};
use engine::sim::{Cluster, NodeId};

type After<'a> = Aftermath<'a, UpstreamTiming>;

/// A cut is answered after several rounds of queries, once it shows whether any get through.
const ROUNDS_US: u64 = 1_500_000;

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        Fault::Crash(VISITOR) => Some(
            "With the visitor down, no new queries come, and the server times its resolvers only \
             when it has a query."
                .to_owned(),
        ),
        Fault::Crash(SERVER) => Some(
            "The DNS server's averages were only in memory, and are gone. No new query is \
             answered while it is down."
                .to_owned(),
        ),
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Cut if after.elapsed_us() < ROUNDS_US && !after.is_down(VISITOR) => None,
        Fault::Crash(_) | Fault::Cut => match obstacle(after) {
            Some(obstacle) => Some(format!("No new query gets an answer: {obstacle}.")),
            None => chosen_in_vain(after),
        },
        _ => match obstacle(after) {
            Some(obstacle) => {
                Some(format!("This repair isn't enough to answer a query: {obstacle}."))
            }
            None => timed_again(after),
        },
    }
}

pub fn next_work(_: &Cluster<'_, UpstreamTiming>, _: &Truth) -> Work {
    Work::Ongoing
}

fn dropped(after: &After<'_>) -> Option<String> {
    Some(match after.dropped()?.1 {
        Message::Query { query, .. } => {
            format!("The server never sees query {query}, so it times nothing for it.")
        }
        Message::Lookup { query } | Message::Found { query } => format!(
            "The lookup for query {query} never returns, so it isn't timed: the loss doesn't \
             count against the resolver's average."
        ),
        Message::Answer { query } => format!(
            "The visitor misses the address for query {query}. The server had already timed that \
             lookup, and notices nothing."
        ),
        Message::Failure { query, .. } => format!(
            "The visitor never learns that query {query} failed, so it doesn't try that query \
             again."
        ),
    })
}

fn chosen_in_vain(after: &After<'_>) -> Option<String> {
    let (id, _) = after.lost()?;
    let resolver = id.from.max(id.to);
    let absence = absent(after.world(), SERVER, [resolver])?;
    let is_news = after.fault() == Fault::Cut || after.fault() == Fault::Crash(resolver);
    is_news.then(|| {
        format!(
            "{absence}, but the server keeps choosing it: a lost lookup isn't timed, so its \
             average stays."
        )
    })
}

fn timed_again(after: &After<'_>) -> Option<String> {
    let timed = after.fired("lookup-timed")?;
    let resolver = *timed.nodes.last()?;
    let took = timed.value("took")?;

    match after.fault() {
        Fault::Restart(SERVER) => Some(format!(
            "The server starts without averages, and takes its first timing of node {resolver}: \
             {took}."
        )),
        Fault::Restart(node) if node != VISITOR && node != resolver => {
            absent(after.world(), SERVER, [node])
                .map(|absence| format!("{absence}, so the server can't tell that it is back."))
        }
        Fault::Heal => has_timed_all(after).then(|| {
            "Queries get through, and the server has a new timing of every resolver in reach. Lost \
             queries aren't sent again."
                .to_owned()
        }),
        _ => Some(format!(
            "Queries get through, and the server times node {resolver} at {took}. Lost queries \
             aren't sent again."
        )),
    }
}

fn has_timed_all(after: &After<'_>) -> bool {
    server(after).zip(server(&after.at_fault())).is_some_and(|(now, then)| {
        let mut upstreams = now.upstreams.iter().zip(&then.upstreams);
        upstreams.all(|(now, then)| now != then || !after.can_talk(SERVER, now.resolver))
    })
}

/// What stops every query, as a clause.
fn obstacle(after: &After<'_>) -> Option<String> {
    let world = after.world();
    let resolvers = FIRST_RESOLVER..after.nodes();
    let is_cut = !after.can_talk(VISITOR, SERVER);
    let has_none = present(world, SERVER, resolvers.clone()) == 0;

    absent(world, VISITOR, [VISITOR])
        .or_else(|| absent(world, SERVER, [SERVER]))
        .or_else(|| is_cut.then(|| "a cut separates the visitor from the DNS server".to_owned()))
        .or_else(|| absent(world, SERVER, resolvers.map(NodeId)).filter(|_| has_none))
}
