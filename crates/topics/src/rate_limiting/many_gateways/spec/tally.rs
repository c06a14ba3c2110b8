//! What an observer counts over all gateways. Its times are those of the run, which stands still in a
//! search.

use crate::common::samples::Samples;
use crate::rate_limiting::limits::Limit;
use crate::rate_limiting::many_gateways::message::Message;
use crate::rate_limiting::many_gateways::params::{self, Counting};
use crate::rate_limiting::many_gateways::rules::gateway::Counts;
use crate::rate_limiting::many_gateways::{STORE, Shared, Volatile};
use engine::sim::sorted::SortedMap;
use engine::sim::{Broken, Choice, Cluster, NodeId, Params, Transition};
use std::collections::VecDeque;

/// Samples of the chart, and how far apart the first are.
const SAMPLES: usize = 240;
const APART_MS: u32 = 20;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Tally {
    /// The limit that `arrived`, `passed`, and `most` were counted under.
    limit: Option<Limit>,
    /// When that last changed.
    changed_us: Option<u64>,
    /// The counts of each gateway, as they were last seen.
    known: Vec<(NodeId, Counts)>,
    pub totals: Counts,
    /// Messages between gateways and store.
    pub messages: u32,
    /// Requests refused although fewer than the limit had passed in the last window.
    pub early: u32,
    /// When requests of the last window arrived, in microseconds.
    pub arrived: VecDeque<u64>,
    /// When those that passed did.
    pub passed: VecDeque<u64>,
    /// The most that passed in any window.
    pub most: u32,
    /// What the store has counted since its counter last expired.
    counted: u32,
    /// When it counted the first of those, and whether it has crashed since.
    window: (u64, bool),
    /// Whether the store's clock was ever set back.
    pub was_set_back: bool,
    /// If the last request was refused: whether that was for lack of an answer from the store.
    pub refusal: Option<bool>,
    /// For each gateway whose last request was refused for that lack: how many in a row were.
    pub failed_closed: SortedMap<NodeId, u32>,
    /// Requests that arrived and that passed, in the window that ends at each moment.
    pub samples: Samples<(u32, u32), SAMPLES>,
}

fn length(times: &VecDeque<u64>) -> u32 {
    u32::try_from(times.len()).unwrap_or(u32::MAX)
}

impl Tally {
    pub fn observe(&mut self, seen: &Transition<'_, Shared>) {
        let (limit, now_us) = (params::limit(seen.params()), seen.time_us());
        if self.limit.is_some_and(|old| old != limit) {
            self.changed_us = Some(now_us);
            self.arrived.clear();
            self.passed.clear();
            self.most = 0;
        }
        self.limit = Some(limit);

        for times in [&mut self.arrived, &mut self.passed] {
            while times.front().is_some_and(|at| now_us - at >= limit.window_us.unsigned_abs()) {
                times.pop_front();
            }
        }
        self.count_at_store(seen);
        let actor = seen.actor().and_then(|node| Some((node, seen.memory(node)?)));
        if let Some((node, Volatile::Gateway(gateway))) = actor {
            self.take_in(node, gateway.counts, now_us, &limit);
        }
        let clock_us = i64::try_from(now_us).unwrap_or(i64::MAX);
        if self.samples.taken.is_empty() {
            self.samples = Samples::every(APART_MS);
        }
        if self.samples.is_due(clock_us) {
            self.samples.take(clock_us, (length(&self.arrived), length(&self.passed)));
        }
    }

    /// How far back `arrived` and `passed` reach: a window, or less just after the limit has changed.
    pub fn span_us(&self, cluster: &Cluster<'_, Shared>) -> i64 {
        let window_us = params::limit(cluster.params()).window_us;
        let Some(changed_us) = self.changed_us else { return window_us };
        window_us.min(cluster.world().now_us().saturating_sub(changed_us).cast_signed())
    }

    /// Whether they cover a whole window.
    pub fn is_whole(&self, cluster: &Cluster<'_, Shared>) -> bool {
        self.span_us(cluster) == params::limit(cluster.params()).window_us
    }

    /// What the store counts, from one expiry of its counter to the next.
    fn count_at_store(&mut self, seen: &Transition<'_, Shared>) {
        let (began_us, has_crashed) = self.window;
        let window_us = params::limit(seen.params()).window_us.unsigned_abs();
        let is_expiry = matches!(seen.step().choice, Choice::Fire(timer) if timer.node == STORE);
        // A crash takes the counter's expiry along, but does not end its window.
        if is_expiry || has_crashed && seen.time_us() - began_us >= window_us {
            self.counted = 0;
        }
        if self.counted == 0 {
            self.window = (seen.time_us(), false);
        }
        match seen.step().choice {
            Choice::Crash(STORE) => self.window.1 = true,
            Choice::ClockJump { node: STORE, by_us: ..0 } => self.was_set_back = true,
            _ => {}
        }
        let counts_hits = params::counting(seen.params()) != Counting::Gcra;
        for (_, message) in seen.sent() {
            self.messages = self.messages.saturating_add(1);
            let is_counted = match message {
                Message::Verdict { passes, .. } => *passes && counts_hits,
                Message::Stored { done, .. } => *done,
                _ => false,
            };
            self.counted += u32::from(is_counted);
        }
    }

    /// Adds what is new in a gateway's counts. They begin at 0 again when it restarts.
    fn take_in(&mut self, node: NodeId, counts: Counts, now_us: u64, limit: &Limit) {
        let was = match self.known.iter_mut().find(|(of, _)| *of == node) {
            Some((_, known)) => std::mem::replace(known, counts),
            None => {
                self.known.push((node, counts));
                Counts::default()
            }
        };
        if counts.arrived < was.arrived {
            return;
        }
        let (passed, refused) = (counts.passed - was.passed, counts.refused - was.refused);
        self.arrived.extend((was.arrived..counts.arrived).map(|_| now_us));
        self.passed.extend((0..passed).map(|_| now_us));
        if passed + refused > 0 {
            self.refusal = (passed == 0).then_some(counts.alone > was.alone);
            if self.refusal == Some(true) {
                *self.failed_closed.get_or_insert_with(node, || 0) += 1;
            } else {
                self.failed_closed.remove(&node);
            }
        }
        self.most = self.most.max(length(&self.passed));
        if length(&self.passed) < limit.requests {
            self.early += refused;
        }
        self.totals.arrived += counts.arrived - was.arrived;
        self.totals.passed += passed;
        self.totals.refused += refused;
        self.totals.alone += counts.alone - was.alone;
    }

    /// Whether the store counts no more than the limit in a window.
    pub fn is_within(&self, params: &Params) -> Result<(), Broken> {
        let limit = params::limit(params).requests;
        if self.counted <= limit {
            return Ok(());
        }
        let says = format!(
            "{} requests were admitted in one window of the store, and the limit is {limit}.",
            self.counted
        );
        Err(Broken { nodes: vec![STORE], says })
    }

    /// Whether too many requests have passed in the last window's time. That time straddles two of a
    /// counter's windows, so under steady traffic a counter that works lets a few more through.
    pub fn is_flooded(&self, params: &Params) -> bool {
        let limit = params::limit(params).requests as usize;
        let slack = if params::counting(params) == Counting::OneStep { limit / 2 } else { 0 };
        self.passed.len() > limit + slack
    }
}
