//! A log that is cheap to copy and to compare at any length. Invariants compare logs after every step.

use engine::sim::hash::{fold, stable_hash};
use engine::sim::pages::{PAGE, Pages};
use std::hash::{Hash, Hasher};
use std::ops::Deref;

/// A list that only grows, or is cut back.
#[derive(PartialEq, Eq, Debug)]
pub struct LongLog<T> {
    entries: Pages<T>,
    /// For each full page, a hash of the log up to its end.
    digests: Pages<u64>,
}

impl<T: Clone + Hash + PartialEq> LongLog<T> {
    pub fn push(&mut self, entry: T) {
        self.entries.push(entry);
        if self.entries.len().is_multiple_of(PAGE) {
            let page = stable_hash(self.entries.page(self.digests.len()));
            self.digests.push(fold(self.digests.last().copied().unwrap_or(0), page));
        }
    }

    /// Keeps at most this many entries.
    pub fn truncate(&mut self, len: usize) {
        self.entries.truncate(len);
        self.digests.truncate(self.entries.len() / PAGE);
    }

    /// How many entries two logs have in common at their beginning.
    pub fn shared_len(&self, other: &Self) -> usize {
        // Two logs mostly part near their ends, if at all.
        let full = self.digests.len().min(other.digests.len());
        let is_equal = |page: &usize| self.digests.get(*page) == other.digests.get(*page);
        let equal = (0..full).rfind(is_equal).map_or(0, |page| page + 1);

        let pairs = self.entries.page(equal).iter().zip(other.entries.page(equal));
        equal * PAGE + pairs.take_while(|(own, theirs)| own == theirs).count()
    }

    /// Whether the other log is a prefix of this one.
    pub fn starts_with(&self, other: &Self) -> bool {
        self.shared_len(other) == other.len()
    }
}

impl<T> Deref for LongLog<T> {
    type Target = Pages<T>;

    fn deref(&self) -> &Pages<T> {
        &self.entries
    }
}

impl<T> Default for LongLog<T> {
    fn default() -> Self {
        LongLog { entries: Pages::new(), digests: Pages::new() }
    }
}

impl<T: Clone> Clone for LongLog<T> {
    fn clone(&self) -> Self {
        LongLog { entries: self.entries.clone(), digests: self.digests.clone() }
    }
}

/// The digests follow from the entries, and are not sent.
impl<T: Hash> Hash for LongLog<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.entries.hash(state);
    }
}

impl<T: Clone + Hash + PartialEq> Extend<T> for LongLog<T> {
    fn extend<I: IntoIterator<Item = T>>(&mut self, entries: I) {
        entries.into_iter().for_each(|entry| self.push(entry));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_logs_share_everything_before_their_first_difference() {
        let mut whole = LongLog::default();
        whole.extend(0..300);
        for fork in 0..=300 {
            let mut other = whole.clone();
            other.truncate(fork);
            assert!(whole.starts_with(&other));

            other.push(-1);
            other.extend(fork as i32 + 1..280);
            assert_eq!((whole.shared_len(&other), other.shared_len(&whole)), (fork, fork));
            assert!(!whole.starts_with(&other));
        }
    }
}
