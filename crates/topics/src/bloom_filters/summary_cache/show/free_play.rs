//! What a fault does to the caches: a digest is only a hint, so a wrong or missing one costs time.

use crate::bloom_filters::summary_cache::params::ASKED;
use crate::bloom_filters::summary_cache::spec::caches;
use crate::bloom_filters::summary_cache::{
    ASKED_BY_DIGEST, Message, ORIGIN, SummaryCache, TIMEOUT_US,
};
use crate::common::absence::{absent, lost_anyway, out_of_reach};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, SummaryCache>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if caches(after).next().is_none() {
        return Some(
            "No cache is running, and users don't ask the origin themselves, so nobody is served."
                .to_owned(),
        );
    }
    match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Crash(ORIGIN) => no_origin(after),
        Fault::Crash(cache) => no_neighbor(after).or_else(|| unmissed(after, cache)),
        Fault::Cut => no_origin(after).or_else(|| no_neighbor(after)),
        Fault::Restart(cache) if cache != ORIGIN => {
            cold_start(after, cache).or_else(|| no_origin(after))
        }
        _ => freed(after).or_else(|| no_origin(after)),
    }
}

/// The number and the object of the request that a message serves.
fn request_of(message: &Message) -> Option<(u32, u64)> {
    match *message {
        Message::Digest(_) => None,
        Message::Query(number, object)
        | Message::Hit(number, object)
        | Message::Miss(number, object)
        | Message::Fetch(number, object)
        | Message::Object(number, object) => Some((number, object)),
    }
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (lost, dropped) = after.dropped()?;
    let Some(request @ (_, object)) = request_of(dropped) else {
        return Some(format!(
            "Node {} misses node {}'s changes until the next digest. That can cost a query or a fetch, but never a wrong answer.",
            lost.to, lost.from
        ));
    };

    let is_question = matches!(dropped, Message::Query(..) | Message::Fetch(..));
    let asker = if is_question { lost.from } else { lost.to };
    let (id, _) = after
        .sent()
        .find(|(id, message)| id.from == asker && request_of(message) == Some(request))?;
    Some(format!(
        "Node {asker} got no answer about object {object}. After its timeout, it asks node {}.",
        id.to
    ))
}

fn no_origin(after: &After<'_>) -> Option<String> {
    let (id, Message::Fetch(_, object)) = after.lost()? else { return None };
    let absent = out_of_reach(after, id.from, ORIGIN).filter(|_| !after.is_down(id.from))?;
    let has_neighbor =
        caches(after).any(|(node, _)| node != id.from && after.can_talk(id.from, node));
    let holder = if has_neighbor { "some cache" } else { "it" };
    Some(format!(
        "{absent}, so node {} waits for object {object}. It can serve only what {holder} has.",
        id.from
    ))
}

fn no_neighbor(after: &After<'_>) -> Option<String> {
    let (id, Message::Query(_, object)) = after.lost()? else { return None };
    let is_new = [Fault::Cut, Fault::Crash(id.to)].contains(&after.fault());
    let absent =
        absent(after.world(), id.from, [id.to]).filter(|_| is_new && !after.is_down(id.from))?;
    let why = match after.params().choice(ASKED) {
        ASKED_BY_DIGEST => "its last digest still says “probably present”",
        _ => "the others don't know",
    };
    Some(format!("{absent}, but {why}: node {} asks it for object {object} in vain.", id.from))
}

/// Any query to the crashed cache would have been told of by now.
fn unmissed(after: &After<'_>, cache: NodeId) -> Option<String> {
    (after.elapsed_us() > TIMEOUT_US).then(|| {
        format!("Node {cache} has lost its objects, but no other cache has asked it for one since.")
    })
}

fn cold_start(after: &After<'_>, cache: NodeId) -> Option<String> {
    match after.delivered()? {
        (id, Message::Miss(_, object)) if id.from == cache => Some(format!(
            "Node {cache} came back empty, so node {} has asked it for object {object} in vain.",
            id.to
        )),
        (id, Message::Object(_, object)) if id.to == cache => Some(format!(
            "Node {cache} came back with no objects and no digests, so it gets object {object} from the origin."
        )),
        _ => None,
    }
}

/// An object reaches the cache that has waited longest.
fn freed(after: &After<'_>) -> Option<String> {
    let (id, Message::Object(_, object) | Message::Hit(_, object)) = after.delivered()? else {
        return None;
    };
    let (neediest, _) = caches(&after.at_fault())
        .min_by_key(|(_, cache)| cache.open.first().map_or(i64::MAX, |open| open.asked_us))?;
    let is_telling = id.to == neediest && (id.from == ORIGIN || after.is_down(ORIGIN));
    is_telling.then(|| format!("Node {neediest} gets object {object} from node {}. Requests that were lost are retried after their timeout.", id.from))
}
