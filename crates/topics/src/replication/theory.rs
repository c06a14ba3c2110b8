//! Formulas of the lesson, for anybody to check against published tables.

/// Chance that a read misses a write that was just acknowledged, if no copy arrives after that: none of
/// the `r` nodes that answer the read, out of `n`, is among the `w` that acknowledged the write. That is
/// C(n − w, r) / C(n, r) (Bailis et al., "Probabilistically Bounded Staleness for Practical Partial
/// Quorums", VLDB 2012, equation 1).
///
/// ```
/// # use topics::replication::theory::stale_probability;
/// assert_eq!(stale_probability(3, 1, 1), 2.0 / 3.0);
/// assert_eq!(stale_probability(3, 2, 2), 0.0);
/// ```
pub fn stale_probability(n: u16, w: u16, r: u16) -> f64 {
    // The first node that answers is none of the w with chance (n − w) / n, the second with
    // (n − w − 1) / (n − 1), and so on.
    (0..r.min(n)).map(|k| f64::from(n.saturating_sub(w + k)) / f64::from(n - k)).product()
}

/// The most hashes that cross between two copies of `keys` keys that differ in `wrong` of them, if each
/// node of a binary hash tree is compared only where its parent differed: the root, and two for each
/// level and wrong key (Merkle, 1987). `keys` is a power of two.
pub const fn hashes_compared(keys: u32, wrong: u32) -> u32 {
    1 + 2 * keys.ilog2() * wrong
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Shares of stale reads, in thousandths, worked out by counting sets.
    #[test]
    fn staleness_is_what_the_formula_says_for_small_clusters() {
        for (n, w, r, expect) in [
            (3, 1, 1, 667),
            (3, 1, 2, 333),
            (3, 2, 1, 333),
            (3, 2, 2, 0),
            (5, 1, 1, 800),
            (5, 2, 2, 300),
            (5, 3, 2, 100),
            (5, 3, 3, 0),
        ] {
            let thousandths = (stale_probability(n, w, r) * 1_000.0 + 0.5) as u32;
            assert_eq!(thousandths, expect, "{n} {w} {r}");
        }
    }

    #[test]
    fn quorums_that_overlap_are_never_stale() {
        for n in 1..=7 {
            for (w, r) in (1..=n).flat_map(|w| (1..=n).map(move |r| (w, r))) {
                let is_fresh = stale_probability(n, w, r) == 0.0;
                assert_eq!(is_fresh, crate::common::quorum::intersect(n, w, r), "{n} {w} {r}");
            }
        }
    }
}
