//! Counters (Shapiro et al. 2011, §3.1): a count for each replica, which only that replica raises.

use engine::sim::sorted::SortedMap;

/// A counter that only grows (Specification 6).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct GCounter {
    counts: SortedMap<u16, u64>,
}

impl GCounter {
    /// Raises the count of a replica. One at 0 has no entry, so that counters with the same counts
    /// are equal.
    pub fn increment(&mut self, replica: u16, amount: u64) {
        if amount == 0 {
            return;
        }
        let count = self.counts.get_or_insert_with(replica, || 0);
        *count = count.saturating_add(amount);
    }
    /// The sum of all counts.
    pub fn value(&self) -> u64 {
        self.counts.values().fold(0, |sum, count| sum.saturating_add(*count))
    }
    /// The count of one replica.
    pub fn of(&self, replica: u16) -> u64 {
        self.counts.get(&replica).copied().unwrap_or(0)
    }
    /// Only the count of one replica: the delta of an increment.
    pub fn only(&self, replica: u16) -> Self {
        let mut only = GCounter::default();
        only.increment(replica, self.of(replica));
        only
    }
    /// The least upper bound: the larger of each count. Without the rule `max_merge`, the sum.
    pub fn merge(&mut self, other: &Self, max_merge: bool) {
        for (replica, theirs) in other.counts.iter() {
            let mine = self.counts.get_or_insert_with(*replica, || 0);
            *mine = if max_merge { (*mine).max(*theirs) } else { mine.saturating_add(*theirs) };
        }
    }
}

/// A counter that can also go down: two that only grow (Specification 7).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct PnCounter {
    /// Increments.
    pub up: GCounter,
    /// Decrements.
    pub down: GCounter,
}

impl PnCounter {
    /// Increments minus decrements.
    pub fn value(&self) -> i64 {
        let whole = |counter: &GCounter| i64::try_from(counter.value()).unwrap_or(i64::MAX);
        whole(&self.up).saturating_sub(whole(&self.down))
    }
    /// Only the counts of one replica: the delta of what it did last.
    pub fn only(&self, replica: u16) -> Self {
        PnCounter { up: self.up.only(replica), down: self.down.only(replica) }
    }
    /// Merges both parts.
    pub fn merge(&mut self, other: &Self, max_merge: bool) {
        self.up.merge(&other.up, max_merge);
        self.down.merge(&other.down, max_merge);
    }
}
