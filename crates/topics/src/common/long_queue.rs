//! A queue that is cheap to copy at any length, for the requests that pile up at a leader which is cut off.

use engine::sim::pages::Pages;
use std::hash::{Hash, Hasher};

/// First in, first out. It hashes and compares like a `Vec` of the items that are left.
#[derive(Clone, Debug)]
pub struct LongQueue<T> {
    items: Pages<T>,
    /// How many of them have been taken.
    taken: usize,
}

impl<T: Clone> LongQueue<T> {
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        self.items.iter_from(self.taken)
    }

    pub fn push(&mut self, item: T) {
        self.items.push(item);
    }

    /// Takes the first item, if it passes the test.
    pub fn pop_if(&mut self, passes: impl FnOnce(&T) -> bool) -> Option<T> {
        let first = self.items.get(self.taken).filter(|first| passes(first))?.clone();
        self.taken += 1;
        // Copying only once half are gone keeps the cost of each item constant.
        if 2 * self.taken >= self.items.len() {
            *self = LongQueue { items: self.iter().cloned().collect(), taken: 0 };
        }
        Some(first)
    }
}

impl<T> Default for LongQueue<T> {
    fn default() -> Self {
        LongQueue { items: Pages::new(), taken: 0 }
    }
}

impl<T: Clone + PartialEq> PartialEq for LongQueue<T> {
    fn eq(&self, other: &Self) -> bool {
        self.iter().eq(other.iter())
    }
}

impl<T: Clone + Hash> Hash for LongQueue<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.iter().len());
        self.iter().for_each(|item| item.hash(state));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::sim::hash::stable_hash;

    #[test]
    fn it_gives_items_back_in_order_and_hashes_like_those_that_are_left() {
        let mut queue = LongQueue::default();
        (0..200_u32).for_each(|n| queue.push((n, n)));
        assert_eq!(queue.pop_if(|(n, _)| *n == 1), None);
        for n in 0..200 {
            assert_eq!(stable_hash(&queue), stable_hash(&Vec::from_iter((n..200).map(|n| (n, n)))));
            assert!(!queue.is_empty());
            assert_eq!(queue.pop_if(|_| true), Some((n, n)));
        }
        assert!(queue.is_empty());
    }
}
