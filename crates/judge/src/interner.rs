//! Numbers things in the order in which they first appear.
//!
//! Only a 128-bit fingerprint of each thing is kept, so one table type serves values, names, and
//! search states. Among a billion things, the chance of an accidental collision is below 10⁻²⁰.

use std::hash::{Hash, Hasher};

/// A hash table with open addressing, from fingerprints to 0, 1, 2, and so on.
#[derive(Default)]
pub struct Interner {
    fingerprints: Vec<u128>,
    /// An id plus one, or 0 if the bucket is empty. The length is a power of two.
    buckets: Vec<u32>,
}

impl Interner {
    pub fn len(&self) -> usize {
        self.fingerprints.len()
    }

    /// The id of a thing. A new thing gets the next id.
    pub fn intern(&mut self, thing: impl Hash) -> usize {
        self.insert(fingerprint(thing))
    }

    pub fn get(&self, thing: impl Hash) -> Option<usize> {
        self.probe(fingerprint(thing)).ok()
    }

    fn insert(&mut self, fingerprint: u128) -> usize {
        if self.len() * 2 >= self.buckets.len() {
            self.buckets = vec![0; (self.buckets.len() * 2).max(16)];
            for id in 0..self.len() {
                if let Err(bucket) = self.probe(self.fingerprints[id]) {
                    self.buckets[bucket] = id as u32 + 1;
                }
            }
        }
        self.probe(fingerprint).unwrap_or_else(|bucket| {
            self.fingerprints.push(fingerprint);
            self.buckets[bucket] = self.len() as u32;
            self.len() - 1
        })
    }

    /// The fingerprint's id, or the empty bucket where it belongs.
    fn probe(&self, fingerprint: u128) -> Result<usize, usize> {
        let mask = self.buckets.len().saturating_sub(1);
        let mut bucket = fingerprint as usize & mask;
        while let Some(id) = self.buckets.get(bucket).and_then(|entry| entry.checked_sub(1)) {
            if self.fingerprints[id as usize] == fingerprint {
                return Ok(id as usize);
            }
            bucket = (bucket + 1) & mask;
        }
        Err(bucket)
    }
}

pub fn fingerprint(thing: impl Hash) -> u128 {
    let mut hasher = WideHasher(0x243f_6a88_85a3_08d3, 0x1319_8a2e_0370_7344);
    thing.hash(&mut hasher);
    u128::from(hasher.0) << 64 | u128::from(hasher.1)
}

struct WideHasher(u64, u64);

impl Hasher for WideHasher {
    fn write(&mut self, bytes: &[u8]) {
        for chunk in bytes.chunks(7) {
            self.write_u64(chunk.iter().fold(1, |word, byte| word << 8 | u64::from(*byte)));
        }
    }

    fn write_u64(&mut self, word: u64) {
        self.0 = mix(self.0 ^ word).wrapping_add(self.1);
        self.1 = mix(self.1.rotate_left(29) ^ self.0);
    }

    fn write_usize(&mut self, word: usize) {
        self.write_u64(word as u64);
    }

    fn write_u128(&mut self, words: u128) {
        self.write_u64(words as u64);
        self.write_u64((words >> 64) as u64);
    }

    fn finish(&self) -> u64 {
        self.1
    }
}

/// The finalizer of SplitMix64.
fn mix(word: u64) -> u64 {
    let word = (word ^ word >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let word = (word ^ word >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    word ^ word >> 31
}

/// The entry for an id in a table that grows with an [`Interner`].
pub fn entry<T: Default>(table: &mut Vec<T>, id: usize) -> &mut T {
    if id >= table.len() {
        table.resize_with(id + 1, T::default);
    }
    &mut table[id]
}
