//! Open addressing for 64-bit keys: the set of visited states, and maps from keys to small numbers.
//! Nothing iterates over them.

/// The minimum number of slots.
const PLACES_MIN: usize = 1 << 10;
/// The maximum load factor. Above 5/8, probe sequences get long.
const LOAD: (usize, usize) = (5, 8);

fn is_full(len: usize, places: usize) -> bool {
    len * LOAD.1 >= places * LOAD.0
}

/// A set of fingerprints. They are spread evenly already, so they are their own hash.
pub struct Fingerprints {
    /// 0 marks an empty slot.
    places: Vec<u64>,
    len: usize,
}

impl Fingerprints {
    pub fn new() -> Self {
        Fingerprints { places: vec![0; PLACES_MIN], len: 0 }
    }

    /// Inserts a fingerprint. Returns whether it is new.
    pub fn insert(&mut self, fingerprint: u64) -> bool {
        // 0 marks an empty slot, so store it as 1. The extra collision risk is negligible.
        let key = fingerprint.max(1);
        if is_full(self.len, self.places.len()) {
            self.grow();
        }
        let is_new = put(&mut self.places, key);
        self.len += usize::from(is_new);
        is_new
    }

    /// Doubles the table in place. Taken in order, each key moves to the new half or toward the
    /// front, so no later move leaves a gap on the way to it.
    fn grow(&mut self) {
        let old = self.places.len();
        self.places.resize(2 * old, 0);
        // The keys before the first gap may have wrapped around from the end, so they go last.
        let leading: Vec<u64> =
            self.places.iter_mut().map(std::mem::take).take_while(|key| *key != 0).collect();
        for at in 0..old {
            match std::mem::take(&mut self.places[at]) {
                0 => {}
                key => _ = put(&mut self.places, key),
            }
        }
        for key in leading {
            put(&mut self.places, key);
        }
    }

    /// Memory use, in bytes.
    pub fn bytes(&self) -> usize {
        self.places.len() * size_of::<u64>()
    }
    /// Peak memory use during the next insertion, in bytes, including any resize.
    pub fn bytes_next(&self) -> usize {
        if is_full(self.len + 1, self.places.len()) { 3 * self.bytes() } else { self.bytes() }
    }
}

/// Inserts a key and returns whether it is new. There is always an empty slot.
fn put(places: &mut [u64], key: u64) -> bool {
    let mask = places.len() - 1;
    let mut at = (key >> 20) as usize & mask;
    while let Some(place) = places.get_mut(at) {
        if *place == key {
            return false;
        }
        if *place == 0 {
            *place = key;
            return true;
        }
        at = (at + 1) & mask;
    }
    false
}

/// A map from keys to numbers below [`NONE`].
pub struct Numbers {
    places: Vec<(u64, u32)>,
    len: usize,
}

/// No number.
pub const NONE: u32 = u32::MAX;

/// The first slot to try for a key: the top bits of its product with 2⁶⁴ over the golden ratio,
/// which every bit of the key reaches.
fn home(key: u64, mask: usize) -> usize {
    (key.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> (mask as u64).leading_zeros()) as usize
}

impl Numbers {
    pub fn new() -> Self {
        Numbers { places: vec![(0, NONE); PLACES_MIN], len: 0 }
    }

    /// The number of a key, or [`NONE`].
    pub fn get(&self, key: u64) -> u32 {
        let mask = self.places.len() - 1;
        let mut at = home(key, mask);
        while let Some((found, number)) = self.places.get(at) {
            if *number == NONE || *found == key {
                return *number;
            }
            at = (at + 1) & mask;
        }
        NONE
    }

    /// Inserts a key that is not yet in the map.
    pub fn insert(&mut self, key: u64, number: u32) {
        if is_full(self.len, self.places.len()) {
            let old = std::mem::take(&mut self.places);
            self.places = vec![(0, NONE); old.len() * 2];
            for (key, number) in old.into_iter().filter(|(_, number)| *number != NONE) {
                self.place(key, number);
            }
        }
        self.place(key, number);
        self.len += 1;
    }

    fn place(&mut self, key: u64, number: u32) {
        let mask = self.places.len() - 1;
        let mut at = home(key, mask);
        while let Some(place) = self.places.get_mut(at) {
            if place.1 == NONE {
                *place = (key, number);
                return;
            }
            at = (at + 1) & mask;
        }
    }

    /// Memory use, in bytes.
    pub fn bytes(&self) -> usize {
        self.places.len() * size_of::<(u64, u32)>()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::hash::finish;
    use std::collections::{BTreeMap, BTreeSet};

    #[test]
    fn a_set_of_fingerprints_says_of_each_once_that_it_is_new() {
        let (mut set, mut plain) = (Fingerprints::new(), BTreeSet::new());
        for i in 0..20_000u64 {
            let key = finish(i % 9_000 + 1);
            assert_eq!(set.insert(key), plain.insert(key), "{i}");
        }
        assert!(set.insert(0) && !set.insert(0));
    }

    #[test]
    fn fingerprints_that_wrap_around_the_table_are_found_after_it_has_grown() {
        // The first two share the last place until the others make the table grow.
        let size = PLACES_MIN as u64;
        let places = [2 * size - 1, size - 1].into_iter().chain(1..size * 3 / 4);
        let keys: Vec<u64> = places.map(|place| place << 20).collect();
        let mut set = Fingerprints::new();
        assert!(keys.iter().all(|key| set.insert(*key)));
        assert!(keys.iter().all(|key| !set.insert(*key)));
    }

    #[test]
    fn a_map_gives_back_the_numbers_that_were_put_in() {
        let (mut map, mut plain) = (Numbers::new(), BTreeMap::new());
        for i in 0..5_000u32 {
            let key = u64::from(i) << 36 | 7;
            assert_eq!(map.get(key), NONE);
            map.insert(key, i);
            plain.insert(key, i);
        }
        assert!(plain.iter().all(|(key, number)| map.get(*key) == *number));
    }
}
