//! The configurations that a search has already tried (Lowe 2017).
//!
//! A configuration is the set of operations placed so far and the state that they lead to. The
//! operations with an unknown outcome are kept apart, as a bit set: a configuration that has used up
//! more of them can do nothing that one with fewer could not, so it counts as tried too.

use crate::interner::{Interner, entry};

/// Beyond this many entries and words, about 200 MB, the cache starts over. That costs time but
/// never changes a verdict.
const SIZE_MAX: usize = 1 << 22;

#[derive(Default)]
pub struct Cache {
    /// The optional operations that the search has currently placed.
    used: Vec<u64>,
    /// Where `snapshots` has a copy of `used`, if it does.
    snapshot: Option<u32>,
    snapshots: Vec<u64>,
    configurations: Interner,
    /// Each configuration's latest visit, counting from 1.
    latest: Vec<u32>,
    /// A snapshot, and the same configuration's previous visit.
    visits: Vec<(u32, u32)>,
}

impl Cache {
    pub fn new(optional_count: usize) -> Self {
        Cache { used: vec![0; optional_count.div_ceil(64)], ..Cache::default() }
    }

    /// Records that an optional operation was placed or taken back.
    pub fn toggle(&mut self, bit: usize) {
        self.used[bit / 64] ^= 1 << (bit % 64);
        self.snapshot = None;
    }

    /// Records a visit, and returns whether it can lead anywhere new. Adds its effort to `work`.
    pub fn visit(&mut self, fingerprint: u128, work: &mut usize) -> bool {
        if self.visits.len() + self.snapshots.len() / 4 >= SIZE_MAX {
            *self = Cache { used: std::mem::take(&mut self.used), ..Cache::default() };
        }
        let latest = entry(&mut self.latest, self.configurations.intern(fingerprint));
        let mut visit = *latest;
        while visit > 0 {
            let (snapshot, previous) = self.visits[visit as usize - 1];
            let earlier = &self.snapshots[snapshot as usize..];
            *work += 1 + self.used.len() / 16;
            if self.used.iter().zip(earlier).all(|(now, then)| then & !now == 0) {
                return false;
            }
            visit = previous;
        }
        let snapshot = *self.snapshot.get_or_insert_with(|| {
            self.snapshots.extend(&self.used);
            (self.snapshots.len() - self.used.len()) as u32
        });
        self.visits.push((snapshot, *latest));
        *latest = self.visits.len() as u32;
        true
    }
}
