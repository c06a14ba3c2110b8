//! The rules, one function each, with what the papers say above it.

use super::params::{
    self, APART, Filter, HALF_DELAY, JITTER, MATCH_ANSWERS, Method, OUTVOTE, POLL, ROOT_DISTANCE,
    SLEW_ONLY,
};
use super::{Claim, Cx, Measured, Message, Root, This, Timer, UNSYNCHRONIZED, Volatile};
use crate::clock_synchronization::exchange::Exchange;
use crate::clock_synchronization::readings::{signed, signed_ms};
use crate::clock_synchronization::selection::{
    Interval, agreed, certain, fault_tolerant_mean_us, shared_by,
};
use crate::common::text::ms;
use engine::sim::NodeId;

/// Exchanges that a client keeps of each server (RFC 5905, §10).
pub const KEPT_MAX: usize = 8;

/// What a node concludes from its exchanges with one other.
#[derive(Clone, Copy, Debug)]
struct Estimate {
    /// How far the other is ahead of the own oscillator.
    offset_us: i64,
    /// How wrong that can be.
    error_us: i64,
}

/// Whom a node asks for the time: the stratum above it, or everybody if it is the master of Berkeley.
fn sources(cx: &Cx<'_>) -> Vec<NodeId> {
    match params::method(cx.params()) {
        Method::Berkeley if cx.me() == NodeId(0) => cx.peers().collect(),
        _ => params::upstream(cx.params(), cx.nodes(), cx.me()).map(NodeId).collect(),
    }
}

/// A node that knows nothing yet. The clock of a time server is its reference.
pub fn blank(cx: &Cx<'_>) -> Volatile {
    let is_reference = cx.me().0 < params::servers(cx.params(), cx.nodes());
    Volatile { is_reference, ..Volatile::default() }
}

/// A client asks its servers at regular intervals, and notes when.
pub fn poll(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.set_timer(Timer::Poll, cx.us(POLL));
    let sources = sources(cx);
    if sources.is_empty() {
        // The reader may have made a server of a client.
        let blank = blank(cx);
        if blank.is_reference {
            *node.volatile = blank;
        }
        return;
    }
    cx.rule("ask for the time");
    node.volatile.is_reference = false;
    let t1 = cx.clock_us();
    for source in sources {
        node.volatile.asked.insert(source, t1);
        let missed = node.volatile.missed.get_or_insert_with(source, || 0);
        *missed = missed.saturating_add(1);
        cx.send(source, Message::Request { t1 });
    }
    if params::method(cx.params()) == Method::Berkeley {
        cx.set_timer(Timer::Average, cx.us(POLL) / 2);
    }
}

/// The server copies T1 into its answer, and adds when the request came and when the answer leaves
/// (RFC 5905, §8). It also reports its stratum, and how wrong it may be itself (§7.3).
pub fn answer(node: &mut This<'_>, from: NodeId, t1: i64, cx: &mut Cx<'_>) {
    cx.rule("answer");
    let told_us = node.volatile.correction.at(cx.clock_us());
    let jitter_us = signed(cx.us(JITTER));
    // In eleven steps, so that a search has few answers to try.
    let noise_us = if jitter_us > 0 { jitter_us * (i64::from(cx.choose(11)) - 5) / 5 } else { 0 };
    let now_us = cx.clock_us() + told_us + noise_us;
    let distance_us = node.volatile.error_us(cx.params(), cx.clock_us()).unwrap_or(0) + jitter_us;
    let root = Root { stratum: node.volatile.stratum(), distance_us };
    cx.send(from, Message::Answer { t1, t2: now_us, t3: now_us, told_us, root });
}

/// From four timestamps a client learns how far the server is ahead, and how long the messages took
/// (RFC 5905, §8). Cristian's algorithm adds half of the round trip to the server's time, which comes to
/// the same while the server answers at once.
///
/// An answer that does not repeat the timestamp of the latest request is old, or a copy.
pub fn measure(
    node: &mut This<'_>,
    from: NodeId,
    [t1, t2, t3, told_us]: [i64; 4],
    root: Root,
    cx: &mut Cx<'_>,
) {
    let latest = node.volatile.asked.get(&from).copied();
    let Some(asked_us) = latest.filter(|asked_us| *asked_us == t1 || !cx.on(MATCH_ANSWERS)) else {
        return cx
            .say(|| format!("This is no answer to my last request to node {from}: I ignore it."));
    };
    cx.rule("measure offset and delay");
    if cx.on(MATCH_ANSWERS) {
        node.volatile.asked.remove(&from);
    }
    if root.stratum >= UNSYNCHRONIZED && params::method(cx.params()) != Method::Berkeley {
        return cx
            .say(|| format!("Node {from} doesn't know the time itself: I ignore its answer."));
    }
    let exchange = Exchange { t1: asked_us, t2, t3, t4: cx.clock_us() };
    let offset_us = if cx.on(HALF_DELAY) { exchange.offset_us() } else { t3 - exchange.t4 };
    node.volatile.missed.remove(&from);
    let kept = node.volatile.exchanges.get_or_insert_with(from, Vec::new);
    kept.push(Measured { exchange, offset_us, told_us, root });
    if kept.len() > KEPT_MAX {
        kept.remove(0);
    }
    cx.say(|| {
        let (offset, delay) = (signed_ms(offset_us), ms(exchange.delay_us()));
        format!(
            "Node {from}'s clock seems {offset} off my uncorrected one. The round trip took {delay}."
        )
    });
    if params::method(cx.params()) != Method::Berkeley {
        select(node, cx);
    }
}

/// The clock filter: of the last exchanges the one with the smallest delay counts (RFC 5905, §10). A
/// message that was held up was rarely held up as long on the other way.
fn filter(kept: &[Measured], cx: &mut Cx<'_>) -> Option<Estimate> {
    cx.rule("choose an exchange");
    let (now_us, params) = (cx.clock_us(), cx.params());
    let estimate = |measured: &Measured| Estimate {
        offset_us: measured.offset_us,
        error_us: measured.exchange.error_us()
            + if params.on(ROOT_DISTANCE) { measured.root.distance_us } else { 0 }
            + params::drifted_us(params, now_us - measured.exchange.t1),
    };
    match params::filter(params) {
        // The latest of those that were equally fast.
        Filter::Fastest => {
            kept.iter().rev().min_by_key(|one| one.exchange.delay_us()).map(estimate)
        }
        Filter::Last => kept.last().map(estimate),
        Filter::Mean => {
            let count = i64::try_from(kept.len()).ok().filter(|count| *count > 0)?;
            let all = || kept.iter().map(estimate);
            Some(Estimate {
                offset_us: all().map(|one| one.offset_us).sum::<i64>() / count,
                error_us: all().map(|one| one.error_us).sum::<i64>() / count + 1,
            })
        }
    }
}

/// Servers that disagree with the majority are falsetickers, and do not count (RFC 5905, §11.2.1).
/// Only servers that can be reached have a vote.
fn select(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let mut servers = sources(cx);
    servers.retain(|server| node.volatile.can_reach(*server));
    let mut estimates = Vec::new();
    for (server, kept) in
        node.volatile.exchanges.iter().filter(|(server, _)| servers.contains(server))
    {
        estimates.extend(filter(kept, cx).map(|estimate| (*server, estimate)));
    }
    if estimates.is_empty() {
        return;
    }
    let interval = |estimate: &Estimate| Interval::around(estimate.offset_us, estimate.error_us);
    if !cx.on(OUTVOTE) {
        node.volatile.falsetickers.clear();
        node.volatile.is_undecided = false;
        let all: Vec<Estimate> = estimates.into_iter().map(|(_, estimate)| estimate).collect();
        let mean_us = combine(&all, cx);
        let errors: i64 = all.iter().map(|estimate| estimate.error_us).sum();
        let error_us = errors / i64::try_from(all.len()).unwrap_or(1).max(1);
        return believe(node, mean_us, Interval::around(mean_us, error_us), cx);
    }
    cx.rule("outvote falsetickers");
    let intervals: Vec<Interval> =
        estimates.iter().map(|(_, estimate)| interval(estimate)).collect();
    let sources = servers.len();
    // Uneven links can fail the RFC's test of midpoints. A majority of intervals is still enough.
    let agreed = agreed(&intervals, sources).or_else(|| certain(&intervals, sources));
    // Fewer than half of all may be wrong, and they may all be among those that have answered.
    let right = intervals.len().saturating_sub((sources - 1) / 2);
    let agreed = agreed.zip(shared_by(&intervals, right));
    node.volatile.is_undecided = agreed.is_none() && estimates.len() == sources;
    let Some((shared, certain)) = agreed else {
        node.volatile.claim = None;
        let heard = intervals.len();
        return cx.say(|| {
            format!("I have heard from {heard} of {sources} servers, and no majority agrees yet.")
        });
    };
    let (believed, others): (Vec<_>, Vec<_>) =
        estimates.into_iter().partition(|(_, estimate)| interval(estimate).meets(shared));
    node.volatile.falsetickers = others.into_iter().map(|(server, _)| server).collect();
    let believed: Vec<Estimate> = believed.into_iter().map(|(_, estimate)| estimate).collect();
    let offset_us = combine(&believed, cx);
    believe(node, offset_us, certain, cx);
}

/// The mean of all that are believed; one that is known twice as exactly counts twice (RFC 5905,
/// §11.2.3).
fn combine(estimates: &[Estimate], cx: &mut Cx<'_>) -> i64 {
    cx.rule("combine");
    let weight = |estimate: &Estimate| 1_000_000_000 / i128::from(estimate.error_us.max(1));
    let sum: i128 = estimates.iter().map(|one| i128::from(one.offset_us) * weight(one)).sum();
    let weights: i128 = estimates.iter().map(weight).sum();
    i64::try_from(sum / weights.max(1)).unwrap_or(0)
}

/// Corrects the clock, and notes its stratum and how wrong it can be.
fn believe(node: &mut This<'_>, offset_us: i64, certain: Interval, cx: &mut Cx<'_>) {
    let error_us = (certain.high_us - offset_us).max(offset_us - certain.low_us);
    let latest = |server| node.volatile.exchanges.get(&server)?.last();
    let above =
        sources(cx).into_iter().filter_map(latest).map(|measured| measured.root.stratum).min();
    let stratum = above.map_or(UNSYNCHRONIZED, |stratum| stratum + 1);
    node.volatile.claim = Some(Claim { since_us: cx.clock_us(), error_us, stratum });
    correct(node, offset_us, cx);
}

/// A small error is corrected by *slewing*: the clock runs a little faster or slower for a while. ntpd
/// *steps* if the error is 128 ms or more (RFC 5905, §11.3), chrony only if it is told to.
fn correct(node: &mut This<'_>, to_us: i64, cx: &mut Cx<'_>) {
    cx.rule("correct the clock");
    let (now_us, memory) = (cx.clock_us(), &mut *node.volatile);
    if cx.on(SLEW_ONLY) {
        memory.correction.slew(now_us, to_us, params::slew_ppm(cx.params()));
    } else {
        memory.correction.step(to_us);
    }
}

/// The master averages all clocks, its own included, but for those that are far from the others. It
/// sends each node a difference and not a time, which would be old on arrival.
pub fn average(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if params::method(cx.params()) != Method::Berkeley {
        return;
    }
    cx.rule("average");
    let mut clocks = vec![(cx.me(), node.volatile.correction.at(cx.clock_us()))];
    let exchanges = std::mem::take(&mut node.volatile.exchanges);
    let latest = || exchanges.iter().filter_map(|(peer, kept)| Some((*peer, kept.last()?)));
    clocks.extend(latest().map(|(peer, measured)| (peer, measured.offset_us)));
    let offsets: Vec<i64> = clocks.iter().map(|(_, offset_us)| *offset_us).collect();
    let apart_us = signed(cx.us(APART));
    let Some(mean_us) = fault_tolerant_mean_us(&offsets, apart_us) else { return };
    let is_far = |offset_us: i64| (offset_us - mean_us).abs() > apart_us;
    let far = clocks.iter().filter(|(_, offset_us)| is_far(*offset_us)).map(|(node, _)| *node);
    node.volatile.falsetickers = far.collect();
    node.volatile.claim = None;
    cx.say(|| {
        "I average the clocks that agree, and tell everybody how far to change theirs.".to_owned()
    });
    for (peer, &Measured { offset_us, told_us, .. }) in latest() {
        cx.send(peer, Message::Adjust { by_us: mean_us - offset_us, told_us });
    }
    correct(node, mean_us, cx);
}

/// A node changes its clock by as much as the master says. That counts from the answer that the master
/// went by: an earlier change may have gone on since, and the node may have answered again.
pub fn adjust(node: &mut This<'_>, by_us: i64, told_us: i64, cx: &mut Cx<'_>) {
    cx.rule("adjust");
    cx.say(|| format!("I change my clock by {}.", signed_ms(by_us)));
    correct(node, told_us + by_us, cx);
}
