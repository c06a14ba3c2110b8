//! A priority queue that yields the earliest entry first.
//!
//! The earliest few entries are kept in a sorted list. Insertion scans from the end, since a new
//! entry is usually among the latest. Most runs need nothing more; later entries overflow into a
//! binary heap, which keeps a flood of messages cheap.

/// An entry, ordered by its unique key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Entry {
    /// The time, followed by a tiebreaker.
    pub(super) key: u128,
    /// Identifies the subject; opaque to the queue.
    pub(super) name: u64,
    /// The subject's last known slot.
    pub(super) hint: u32,
    /// The message's copy number.
    pub(super) copy: u8,
}

/// Entries in the sorted list.
const NEAR_MAX: usize = 32;

/// Entries in order of their keys.
#[derive(Clone, Default)]
pub(super) struct Queue {
    /// The earliest entries, sorted. The first `taken` are already consumed.
    near: Vec<Entry>,
    /// The number of consumed entries in `near`.
    taken: usize,
    /// A binary min-heap of all later entries.
    far: Vec<Entry>,
}

impl Queue {
    /// The earliest.
    #[inline(always)]
    pub(super) fn first(&mut self) -> Option<&Entry> {
        if self.taken == self.near.len() {
            self.refill();
        }
        self.near.get(self.taken)
    }

    /// Removes the entry that [`first`](Self::first) just returned.
    #[inline(always)]
    pub(super) fn take_first(&mut self) {
        self.taken = self.near.len().min(self.taken + 1);
    }

    pub(super) fn push(&mut self, entry: Entry) {
        if self.near.len() == 2 * NEAR_MAX {
            self.make_room();
        }
        if !self.far.is_empty()
            && self
                .near
                .get(self.taken..)
                .and_then(<[Entry]>::last)
                .is_none_or(|latest| latest.key < entry.key)
        {
            return self.push_far(entry);
        }
        let (mut place, taken) = (self.near.len(), self.taken);
        self.near.push(entry);
        let near = self.near.as_mut_slice();
        while place > taken && near[place - 1].key > entry.key {
            near[place] = near[place - 1];
            place -= 1;
        }
        near[place] = entry;
    }

    /// Keeps only the entries for which `keeps` returns `true`.
    pub(super) fn retain(&mut self, keeps: impl Fn(&Entry) -> bool) {
        let old = std::mem::take(self);
        old.near
            .into_iter()
            .skip(old.taken)
            .chain(old.far)
            .filter(keeps)
            .for_each(|entry| self.push(entry));
    }

    /// Drops consumed entries and moves any excess to the heap.
    #[cold]
    fn make_room(&mut self) {
        self.near.drain(..self.taken);
        self.taken = 0;
        while self.near.len() > NEAR_MAX
            && let Some(latest) = self.near.pop()
        {
            self.push_far(latest);
        }
    }

    #[cold]
    fn refill(&mut self) {
        self.near.clear();
        self.taken = 0;
        while self.near.len() < NEAR_MAX
            && let Some(entry) = self.pop_far()
        {
            self.near.push(entry);
        }
    }

    fn push_far(&mut self, entry: Entry) {
        let mut place = self.far.len();
        self.far.push(entry);
        let far = self.far.as_mut_slice();
        while place > 0 && far[(place - 1) / 2].key > entry.key {
            far[place] = far[(place - 1) / 2];
            place = (place - 1) / 2;
        }
        far[place] = entry;
    }

    fn pop_far(&mut self) -> Option<Entry> {
        let last = self.far.pop()?;
        let far = self.far.as_mut_slice();
        let Some(first) = far.first().copied() else { return Some(last) };
        // Move the last entry to the root and sift it down.
        let (mut place, mut child) = (0, 1);
        while child < far.len() {
            if child + 1 < far.len() && far[child + 1].key < far[child].key {
                child += 1;
            }
            if last.key < far[child].key {
                break;
            }
            far[place] = far[child];
            (place, child) = (child, 2 * child + 1);
        }
        far[place] = last;
        Some(first)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::hash::fold;
    use std::collections::BTreeSet;

    fn entry(key: u64) -> Entry {
        Entry { key: u128::from(key) << 40, name: key, hint: 0, copy: 0 }
    }

    #[test]
    fn it_gives_what_a_sorted_set_would_give_in_whatever_order_it_is_asked() {
        // Filled and emptied in waves: within the list, past it, and far past it.
        for wave in [10, 40, 500] {
            let (mut queue, mut model, mut bits) = (Queue::default(), BTreeSet::new(), wave);
            for round in 0..6_000 {
                bits = fold(bits, round);
                assert_eq!(
                    queue.first().map(|entry| entry.name),
                    model.first().copied(),
                    "{wave} {round}"
                );
                let fills = round % (3 * wave) < wave;
                if !fills || bits % 3 == 0 {
                    queue.take_first();
                    model.pop_first();
                }
                for key in (0..if fills { 3 } else { 0 })
                    .map(|i| fold(bits, i))
                    .filter(|key| model.insert(*key))
                {
                    queue.push(entry(key));
                }
                if round % 1_000 == 0 {
                    queue.retain(|entry| entry.name % 8 > 0);
                    model.retain(|key| key % 8 > 0);
                }
            }
        }
    }
}
