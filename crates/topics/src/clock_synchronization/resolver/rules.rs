//! What the visitor, the server, and the resolvers do: one function for each rule.

use super::params::{FORGET, MONOTONIC, RETRIES, WEIGHT};
use super::{
    Cx, FIRST_RESOLVER, Message, Moment, Pending, SERVER, Server, Timer, Timing, Upstream, VISITOR,
    Visitor,
};
use crate::common::text::ms;
use engine::sim::NodeId;

/// More than there are resolvers by default, so that one of them has several lookups under way.
pub const QUERIES_AT_ONCE: u32 = 3;
pub const QUERIES_EVERY_US: u64 = 400_000;
const ENDED_KEPT: usize = 6;
const TIMINGS_KEPT: usize = 3;
/// Beyond this many open lookups, the server abandons the oldest.
const PENDING_MAX: usize = 32;
/// What a resolver without an average counts as.
const GUESS_US: i64 = 80_000;
/// How many values a draw can have. Few, because a search tries them all.
const DRAW_STEPS: u32 = 4;

pub fn ask(visitor: &mut Visitor, cx: &mut Cx<'_>) {
    cx.rule("ask");
    for _ in 0..QUERIES_AT_ONCE {
        visitor.asked += 1;
        cx.send(SERVER, Message::Query { query: visitor.asked, retries: 0 });
    }
    cx.set_timer(Timer::Ask, QUERIES_EVERY_US);
}

pub fn take_answer(visitor: &mut Visitor, query: u32, cx: &mut Cx<'_>) {
    cx.rule("take an answer");
    if end_query(visitor, query) {
        visitor.answered += 1;
        visitor.failed_in_a_row = 0;
    }
}

pub fn retry_or_give_up(visitor: &mut Visitor, query: u32, retries: u8, cx: &mut Cx<'_>) {
    cx.rule("retry or give up");
    if i64::from(retries) < cx.params().number(RETRIES) {
        cx.send(SERVER, Message::Query { query, retries: retries + 1 });
    } else if end_query(visitor, query) {
        visitor.failed += 1;
        visitor.failed_in_a_row += 1;
    }
}

/// False for a second reply to a recent query.
fn end_query(visitor: &mut Visitor, query: u32) -> bool {
    let is_new = !visitor.ended.contains(&query);
    if is_new {
        push_within(&mut visitor.ended, query, ENDED_KEPT);
    }
    is_new
}

pub fn start(cx: &mut Cx<'_>) -> Server {
    cx.rule("start without averages");
    let unknown = |node| Upstream { resolver: NodeId(node), average_us: None, timings: Vec::new() };
    Server { upstreams: (FIRST_RESOLVER..cx.nodes()).map(unknown).collect(), ..Server::default() }
}

pub fn choose_resolver(server: &mut Server, query: u32, retries: u8, cx: &mut Cx<'_>) {
    cx.rule("choose a resolver");
    let draws = server.upstreams.iter().map(|upstream| {
        Some((random_up_to(upstream.average_us.unwrap_or(GUESS_US), cx)?, upstream.resolver))
    });
    let draws: Option<Vec<_>> = draws.collect();
    let Some((_, resolver)) = draws.into_iter().flatten().min() else {
        cx.say(|| "An average is negative, so the draw panics. No resolver is asked.".to_owned());
        cx.send(VISITOR, Message::Failure { query, retries });
        return;
    };
    server.pending.retain(|lookup| lookup.query != query);
    push_within(&mut server.pending, Pending { query, resolver, start: now(cx) }, PENDING_MAX);
    cx.send(resolver, Message::Lookup { query });
}

/// `None` for a negative limit, at which Go's `rand.Int63n` panics.
fn random_up_to(limit_us: i64, cx: &mut Cx<'_>) -> Option<i64> {
    let step_us = limit_us / i64::from(DRAW_STEPS);
    (limit_us >= 0).then(|| step_us * i64::from(1 + cx.choose(DRAW_STEPS)))
}

pub fn resolve(query: u32, cx: &mut Cx<'_>) {
    cx.rule("resolve");
    cx.send(SERVER, Message::Found { query });
}

pub fn time_lookup(server: &mut Server, resolver: NodeId, query: u32, cx: &mut Cx<'_>) {
    cx.rule("time a lookup");
    let is_it = |lookup: &Pending| lookup.query == query && lookup.resolver == resolver;
    let Some(at) = server.pending.iter().position(is_it) else { return };
    let lookup = server.pending.remove(at);
    let timing = Timing { lookup, end: now(cx), is_monotonic: cx.on(MONOTONIC) };
    cx.say(|| format!("It times the lookup at {}.", ms(timing.took_us())));
    server.last = Some(timing);
    if let Some(upstream) = server.upstreams.iter_mut().find(|one| one.resolver == resolver) {
        push_within(&mut upstream.timings, timing, TIMINGS_KEPT);
        update_average(upstream, timing.took_us(), cx);
    }
    cx.send(VISITOR, Message::Answer { query });
}

fn update_average(upstream: &mut Upstream, took_us: i64, cx: &mut Cx<'_>) {
    cx.rule("update the average");
    if took_us < 0 && cx.on(FORGET) {
        upstream.average_us = None;
        return;
    }
    let old_us = upstream.average_us.unwrap_or(took_us);
    upstream.average_us = Some(old_us + (took_us - old_us) / 100 * cx.params().number(WEIGHT));
}

fn now(cx: &Cx<'_>) -> Moment {
    Moment { wall_us: cx.clock_us(), monotonic_us: cx.monotonic_us() }
}

/// Appends an item, and drops the oldest if there are then more than `most`.
fn push_within<T>(items: &mut Vec<T>, item: T, most: usize) {
    items.push(item);
    items.drain(..items.len().saturating_sub(most));
}
