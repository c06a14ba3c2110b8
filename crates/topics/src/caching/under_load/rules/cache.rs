//! The cache: least-recently-used eviction, a lease for each missing key, and its count of hits.

use crate::caching::FIRST_SERVER as SERVER;
use crate::caching::under_load::params::{KEYS, ONE_LEASE, SIZE};
use crate::caching::under_load::{Cx, Key, Message, Read};
use engine::sim::sorted::SortedMap;
use engine::sim::{CommandId, Outcome, Params};

/// How long the other requests wait for a lease's holder. It is the paper's default.
const LEASE_US: i64 = 10_000_000;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Cache {
    /// The least recently used comes first.
    pub keys: Vec<Key>,
    /// When each lease ends, by the monotonic clock.
    pub leases: SortedMap<Key, i64>,
    /// Whether a lease has run out and gone to another request.
    pub has_replaced_lease: bool,
    /// The lookups in a full cache, for each number of keys and size that the run has had.
    pub measured: SortedMap<(u32, u32), Lookups>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug, Default)]
pub struct Lookups {
    pub count: u32,
    hits: u32,
}

impl Lookups {
    pub fn hit_rate(self) -> f64 {
        f64::from(self.hits) / f64::from(self.count.max(1))
    }
}

/// How many keys a full cache holds.
pub fn capacity(params: &Params) -> usize {
    params.count(SIZE).min(params.count(KEYS)) as usize
}

impl Cache {
    /// A run opens with all keys cached if they fit. Choosing only some would bias the hit rate.
    pub fn opening(params: &Params) -> Self {
        let mut cache = Cache::default();
        if params.count(KEYS) <= params.count(SIZE) {
            cache.keys.extend(1..=params.count(KEYS));
        }
        cache
    }

    pub fn get(&mut self, read: Read, is_retry: bool, cx: &mut Cx<'_>) {
        cx.rule("get");
        // The size may have been lowered since the last refill.
        self.evict(cx.params());

        let is_hit = self.keys.contains(&read.key);
        if !is_retry {
            self.count(is_hit, cx.params());
        }

        if is_hit {
            self.mark_used(read.key);
            cx.send(SERVER, Message::Hit(read));
        } else {
            self.grant_lease(read, cx);
        }
    }

    fn grant_lease(&mut self, read: Read, cx: &mut Cx<'_>) {
        cx.rule("grant a lease");
        if cx.on(ONE_LEASE) {
            let now_us = cx.monotonic_us();
            match self.leases.get(&read.key) {
                Some(ends_us) if now_us < *ends_us => return cx.send(SERVER, Message::Wait(read)),
                Some(_) => self.has_replaced_lease = true,
                None => {}
            }
            self.leases.insert(read.key, now_us + LEASE_US);
        }
        cx.send(SERVER, Message::Miss(read));
    }

    pub fn set(&mut self, key: Key, cx: &mut Cx<'_>) {
        cx.rule("set");
        self.leases.remove(&key);
        self.mark_used(key);
        self.evict(cx.params());
    }

    pub fn release(&mut self, key: Key, cx: &mut Cx<'_>) {
        cx.rule("take a lease back");
        self.leases.remove(&key);
    }

    pub fn flush(&mut self, client: CommandId, cx: &mut Cx<'_>) {
        cx.rule("flush");
        cx.reply(client, Outcome::Done(i64::from(self.keys.len() as u32)));
        self.keys.clear();
    }

    /// What was measured with the present settings.
    pub fn lookups(&self, params: &Params) -> Option<Lookups> {
        self.measured.get(&(params.count(KEYS), params.count(SIZE))).copied()
    }

    fn mark_used(&mut self, key: Key) {
        self.keys.retain(|other| *other != key);
        self.keys.push(key);
    }

    fn evict(&mut self, params: &Params) {
        let excess = self.keys.len().saturating_sub(capacity(params));
        self.keys.drain(..excess);
    }

    fn count(&mut self, is_hit: bool, params: &Params) {
        if self.keys.len() == capacity(params) {
            let settings = (params.count(KEYS), params.count(SIZE));
            let lookups = self.measured.get_or_insert_with(settings, Lookups::default);
            lookups.count += 1;
            lookups.hits += u32::from(is_hit);
        }
    }
}
