//! The rules of the caches.

use super::params::{self, ASKED, COUNT, DIGEST_EVERY, FORGET, REQUEST_EVERY};
use super::{ASKED_BY_DIGEST, Cache, Cx, Message, ORIGIN, Request, Summary, TIMEOUT_US, Timer};
use engine::sim::{CommandId, NodeId, Outcome, Packed};

/// How many requests a cache may have under way; a further one replaces the oldest.
const OPEN_MAX: usize = 16;

const ASKED_ALL: usize = 1;

pub fn wait_for_request(cx: &mut Cx<'_>) {
    let every_us = cx.us(REQUEST_EVERY);
    cx.set_timer_between(Timer::Request, every_us / 2, every_us * 3 / 2);
}

/// A user requests an object.
pub fn request(cache: &mut Cache, object: u64, id: Option<CommandId>, cx: &mut Cx<'_>) {
    cache.requests.0 += 1;
    if let Some(at) = cache.objects.iter().position(|held| *held == object) {
        cx.rule("answer from the cache");
        cache.objects.remove(at);
        cache.objects.push(object);
        cache.requests.1 += 1;
        cx.say(|| format!("Object {object} is here."));
        return id.into_iter().for_each(|id| cx.reply(id, Outcome::Done(1)));
    }
    cx.rule("choose whom to ask");
    let rest = match cx.params().choice(ASKED) {
        ASKED_BY_DIGEST => cache
            .digests
            .iter()
            .filter(|(_, digest)| digest.covers(object))
            .map(|(node, _)| *node)
            .collect(),
        ASKED_ALL => cx.peers().filter(|node| *node != ORIGIN).collect(),
        _ => Vec::new(),
    };
    cx.say(|| {
        format!("Object {object} is not here. Caches to ask before the origin: {}.", rest.len())
    });
    if cache.open.len() >= OPEN_MAX
        && let Some(id) = cache.open.remove(0).id
    {
        cx.reply(id, Outcome::Refused("too many requests are under way"));
    }

    let number = cache.requests.0;
    let now_us = cx.monotonic_us();
    cache.open.push(Request { number, object, id, rest, began_us: now_us, asked_us: now_us });
    ask_next(cache, number, cx);
}

/// Asks the next cache for the object of a request, and the origin last.
fn ask_next(cache: &mut Cache, number: u32, cx: &mut Cx<'_>) {
    let Some(open) = cache.open.iter_mut().find(|open| open.number == number) else { return };
    cx.rule("ask the next cache");
    open.asked_us = cx.monotonic_us();
    match open.rest.pop() {
        Some(node) => cx.send(node, Message::Query(number, open.object)),
        None => cx.send(ORIGIN, Message::Fetch(number, open.object)),
    }
}

/// Goes on with the requests that have had no answer for too long.
pub fn time_out(cache: &mut Cache, cx: &mut Cx<'_>) {
    let late =
        cache.open.iter().filter(|open| open.asked_us.abs_diff(cx.monotonic_us()) >= TIMEOUT_US);
    for number in late.map(|open| open.number).collect::<Vec<_>>() {
        cx.rule("stop waiting");
        ask_next(cache, number, cx);
    }
}

pub fn handle(cache: &mut Cache, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
    match message {
        Message::Digest(digest) => {
            cx.rule("keep the latest digest");
            cache.digests.retain(|(node, _)| *node != from);
            cache.digests.push((from, digest.clone()));
            cache.digests.sort_by_key(|(node, _)| *node);
        }
        Message::Query(number, object) => {
            cx.rule("answer another cache");
            let has = cache.objects.contains(object);
            cx.send(
                from,
                if has { Message::Hit(*number, *object) } else { Message::Miss(*number, *object) },
            );
        }
        Message::Miss(number, _) => ask_next(cache, *number, cx),
        Message::Hit(number, object) | Message::Object(number, object) => {
            // Numbers begin again after a crash.
            let is_it = |open: &Request| (open.number, open.object) == (*number, *object);
            let Some(at) = cache.open.iter().position(is_it) else { return };
            let open = cache.open.remove(at);
            keep(cache, *object, cx);
            open.id.into_iter().for_each(|id| cx.reply(id, Outcome::Done(1)));
        }
        Message::Fetch(..) => {}
    }
}

/// Stores an object, and evicts the least recently used one if there is no room.
fn keep(cache: &mut Cache, object: u64, cx: &mut Cx<'_>) {
    if cache.objects.contains(&object) {
        return;
    }
    cx.rule("store an object");
    cache.objects.push(object);
    for cell in cache.summary.cells_of(object) {
        let cells = &mut cache.summary.cells;
        // A full counter stays full. Without the rule a cell is 0 or 1.
        let next = if cx.on(COUNT) { (cells.get(cell) + 1).min(cells.max()) } else { 1 };
        cells.set(cell, next);
    }
    while cache.objects.len() as u64 > params::capacity(cx.params()) {
        let evicted = cache.objects.remove(0);
        cx.rule("evict an object");
        cx.say(|| format!("It evicts object {evicted}."));
        forget(cache, evicted, cx);
    }
}

/// Takes an evicted object out of the summary.
fn forget(cache: &mut Cache, object: u64, cx: &mut Cx<'_>) {
    if !cx.on(FORGET) {
        return;
    }
    for cell in cache.summary.cells_of(object) {
        let cells = &mut cache.summary.cells;
        let value = cells.get(cell);
        if value < cells.max() {
            cells.set(cell, value.saturating_sub(1));
        }
    }
}

/// Tells the others what it holds, in one bit per counter.
pub fn send_digest(cache: &mut Cache, cx: &mut Cx<'_>) {
    cx.rule("send a digest");
    let Summary { cells: counters, hashes } = &cache.summary;
    let mut cells = Packed::new(1, counters.len());
    for (cell, value) in (0..).zip(counters.values()) {
        cells.set(cell, u64::from(value != 0));
    }
    let digest = Summary { cells, hashes: *hashes };
    cache.digests_sent += 1;
    cx.say(|| {
        format!(
            "It tells the others what it holds: {} objects in {} bits.",
            cache.objects.len(),
            digest.cells.len()
        )
    });
    for node in cx.peers().filter(|node| *node != ORIGIN).collect::<Vec<_>>() {
        cx.send(node, Message::Digest(digest.clone()));
    }
    cx.set_timer(Timer::Digest, cx.us(DIGEST_EVERY));
}
