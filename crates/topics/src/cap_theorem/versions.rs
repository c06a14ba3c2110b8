//! A replica's copy of the register, and how two copies are merged.

use super::state::{REPLICAS_MAX, Stable};
use crate::common::quorum_register::{Disk, Register, Stamp};

/// Of each replica the highest number of a write that has arrived, directly or because it was
/// overwritten by one that has: a version vector (Parker et al. 1983).
pub type Seen = [u32; REPLICAS_MAX as usize];

/// Whether that write has been seen.
fn has_seen(seen: &Seen, (number, replica): Stamp) -> bool {
    seen.get(usize::from(replica)).is_some_and(|highest| *highest >= number)
}

/// A copy.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Versions {
    /// The values that no write has overwritten, the latest last. There are several only if their writers
    /// did not know of each other; none before the first write.
    pub values: Vec<Register>,
    pub seen: Seen,
}

impl Versions {
    /// The value with the highest stamp.
    pub fn latest(&self) -> Register {
        self.values.last().copied().unwrap_or_default()
    }

    /// A value that takes the place of all others.
    pub fn overwrite(&mut self, register: Register) {
        self.values = vec![register];
        let (number, replica) = register.stamp;
        if let Some(highest) = self.seen.get_mut(usize::from(replica)) {
            *highest = number.max(*highest);
        }
    }

    /// Takes in another copy: any order will do, and any number of times. Of values whose writers did not
    /// know of each other it keeps all, or the latest if not `keep_both`.
    pub fn merge(&mut self, other: &Versions, keep_both: bool) {
        self.values = if keep_both {
            let mut values = standing(self, other);
            values.extend(standing(other, self));
            values.sort_unstable();
            values.dedup();
            values
        } else {
            self.values.last().max(other.values.last()).copied().into_iter().collect()
        };
        self.seen.iter_mut().zip(other.seen).for_each(|(highest, other)| {
            *highest = other.max(*highest);
        });
    }
}

/// The values of one copy that the other does not know to be overwritten.
fn standing(one: &Versions, other: &Versions) -> Vec<Register> {
    let stands =
        |value: &&Register| other.values.contains(value) || !has_seen(&other.seen, value.stamp);
    one.values.iter().filter(stands).copied().collect()
}

impl Disk for Stable {
    fn register(&self, _: u8) -> Register {
        self.copy.latest()
    }
    fn set_later(&mut self, _: u8, register: Register) {
        if register.stamp > self.copy.latest().stamp {
            self.copy.overwrite(register);
        }
    }
    fn next_number(&mut self, above: u32) -> u32 {
        // What it writes it has seen, so it gives no number again.
        self.copy.seen.iter().copied().fold(above, u32::max) + 1
    }
    fn next_round(&mut self) -> u32 {
        self.rounds += 1;
        self.rounds
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(mut copy: Versions, number: u32, replica: u16) -> Versions {
        copy.overwrite(Register { stamp: (number, replica), value: i64::from(10 * number) });
        copy
    }
    fn merged(one: &Versions, other: &Versions, keep_both: bool) -> Versions {
        let mut merged = one.clone();
        merged.merge(other, keep_both);
        merged
    }

    #[test]
    fn copies_come_to_the_same_in_any_order_and_any_number_of_times() {
        let first = written(Versions::default(), 1, 0);
        let copies = [
            written(first.clone(), 2, 0),
            written(Versions::default(), 1, 1),
            written(first.clone(), 2, 2),
            first,
            Versions::default(),
        ];
        for keep_both in [true, false] {
            let all = |order: [usize; 7]| {
                let empty = Versions::default();
                order.iter().fold(empty, |sum, at| merged(&sum, &copies[*at], keep_both))
            };
            let sum = all([0, 1, 2, 3, 4, 0, 1]);
            assert_eq!(sum, all([4, 3, 2, 1, 0, 2, 3]));
            assert_eq!(sum, all([1, 3, 0, 4, 1, 2, 2]));
            let stamps: Vec<Stamp> = sum.values.iter().map(|value| value.stamp).collect();
            assert_eq!(stamps, if keep_both { vec![(1, 1), (2, 0), (2, 2)] } else { vec![(2, 2)] });
        }
    }

    #[test]
    fn who_has_seen_two_values_overwrites_both() {
        let conflict =
            merged(&written(Versions::default(), 1, 0), &written(Versions::default(), 1, 1), true);
        assert_eq!(conflict.values.len(), 2);
        let settled = written(conflict.clone(), 2, 1);
        assert_eq!(merged(&conflict, &settled, true), settled);
    }
}
