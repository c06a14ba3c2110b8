//! Versions of a value that several nodes write without asking each other, and which of them has seen
//! which: version vectors (Parker et al., "Detection of Mutual Inconsistency in Distributed Systems",
//! 1983). Knows nothing of what the values are.

/// Whether every entry of `a` is at most that of `b`: in version vectors, `a` happened before `b`
/// or is `b`.
pub fn at_most(a: &[u32], b: &[u32]) -> bool {
    a.iter().enumerate().all(|(node, count)| *count <= b.get(node).copied().unwrap_or(0))
}

/// The larger of each entry: everything that either has seen.
pub fn join(a: &mut Vec<u32>, b: &[u32]) {
    a.resize(a.len().max(b.len()), 0);
    a.iter_mut().zip(b).for_each(|(a, b)| *a = (*a).max(*b));
}

/// Values that no write has overwritten, each with its version vector, sorted.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Versions<T>(Vec<(T, Vec<u32>)>);

impl<T> Default for Versions<T> {
    fn default() -> Self {
        Versions(Vec::new())
    }
}

impl<T: Clone + Ord> Versions<T> {
    /// The values.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.0.iter().map(|(value, _)| value)
    }
    /// The values with their vectors.
    pub fn all(&self) -> &[(T, Vec<u32>)] {
        &self.0
    }
    /// What all of them together have seen.
    pub fn seen(&self) -> Vec<u32> {
        let mut seen = Vec::new();
        self.0.iter().for_each(|(_, vector)| join(&mut seen, vector));
        seen
    }
    /// A vector above all that were seen here.
    pub fn next_vector(&self, node: u16, nodes: u16) -> Vec<u32> {
        let mut next = vec![0; usize::from(nodes)];
        join(&mut next, &self.seen());
        if let Some(count) = next.get_mut(usize::from(node)) {
            *count += 1;
        }
        next
    }
    /// A single value.
    pub fn one(value: T, vector: Vec<u32>) -> Self {
        Versions(vec![(value, vector)])
    }
    /// Writes.
    pub fn assign(&mut self, value: T, vector: Vec<u32>) {
        self.merge(&Versions::one(value, vector));
    }
    /// Keeps the values of either that the other has not overwritten.
    pub fn merge(&mut self, other: &Self) {
        let mut merged = survivors(&self.0, &other.0);
        merged.extend(survivors(&other.0, &self.0));
        merged.sort_unstable();
        merged.dedup();
        self.0 = merged;
    }
}

/// The values in `of` that no vector in `others` is above.
fn survivors<T: Clone>(of: &[(T, Vec<u32>)], others: &[(T, Vec<u32>)]) -> Vec<(T, Vec<u32>)> {
    let is_overwritten = |vector: &Vec<u32>| {
        others.iter().any(|(_, other)| other != vector && at_most(vector, other))
    };
    of.iter().filter(|(_, vector)| !is_overwritten(vector)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_write_replaces_what_it_has_seen_and_stands_beside_what_it_has_not() {
        let (mut one, mut other) = (Versions::default(), Versions::default());
        one.assign("a", one.next_vector(0, 2));
        other.assign("b", other.next_vector(1, 2));
        one.merge(&other);
        assert_eq!(one.all(), [("a", vec![1, 0]), ("b", vec![0, 1])]);
        one.assign("c", one.next_vector(0, 2));
        assert_eq!(one.all(), [("c", vec![2, 1])]);
        other.merge(&one);
        assert_eq!(other, one);
    }
}
