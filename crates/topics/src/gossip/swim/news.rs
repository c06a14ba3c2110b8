//! What one member says of another, and which of two such sayings counts.

use std::fmt;

/// How a member is. In this order: of two sayings about one incarnation, the worse counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum State {
    #[default]
    Alive,
    Suspected,
    Dead,
}

/// "Member m is alive, in incarnation 2."
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct News {
    pub state: State,
    /// How often the member has refuted a suspicion.
    pub incarnation: u32,
}

/// "alive (2)".
impl fmt::Display for News {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let state = match self.state {
            State::Alive => "alive",
            State::Suspected => "suspected",
            State::Dead => "dead",
        };
        write!(f, "{state} ({})", self.incarnation)
    }
}

impl News {
    /// Where it stands in the order of all sayings about a member: the highest counts, in whatever
    /// order they arrive.
    ///
    /// Alive in incarnation i overrides alive and suspected in a lower one. Suspected in i overrides
    /// suspected in a lower one, and alive in i too. Dead overrides both in any (SWIM, §4.2). If the
    /// dead may return, dead is overridden by a higher incarnation like everything else, which is how
    /// memberlist has it.
    pub fn rank(self, dead_may_return: bool) -> (bool, u32, State) {
        (self.state == State::Dead && !dead_may_return, self.incarnation, self.state)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use State::{Alive, Dead, Suspected};

    #[test]
    fn sayings_override_each_other_as_the_paper_has_it() {
        let overrides = |(one, i), (other, j)| {
            let rank = |state, incarnation| News { state, incarnation }.rank(false);
            rank(one, i) > rank(other, j)
        };
        for (i, j) in (0..3).flat_map(|i| (0..3).map(move |j| (i, j))) {
            assert_eq!(overrides((Alive, i), (Alive, j)), i > j);
            assert_eq!(overrides((Alive, i), (Suspected, j)), i > j);
            assert_eq!(overrides((Suspected, i), (Suspected, j)), i > j);
            assert_eq!(overrides((Suspected, i), (Alive, j)), i >= j);
            assert!(overrides((Dead, i), (Alive, j)) && overrides((Dead, i), (Suspected, j)));
            assert!(!overrides((Alive, i), (Dead, j)) && !overrides((Suspected, i), (Dead, j)));
        }
    }

    #[test]
    fn no_two_different_sayings_are_equal_so_any_order_of_arrival_ends_at_the_same() {
        let states = [Alive, Suspected, Dead];
        let all = states
            .into_iter()
            .flat_map(|state| (0..3).map(move |incarnation| News { state, incarnation }));
        for dead_may_return in [false, true] {
            let mut ranks: Vec<_> = all.clone().map(|news| news.rank(dead_may_return)).collect();
            ranks.sort_unstable();
            ranks.dedup();
            assert_eq!(ranks.len(), 9);
        }
    }
}
