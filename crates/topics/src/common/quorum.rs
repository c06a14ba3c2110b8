//! How many nodes are enough. Pure functions, for every algorithm that counts votes.

use engine::sim::{Choices, Params};

/// The smallest number of nodes that is more than half of them.
pub const fn majority(nodes: u16) -> u16 {
    nodes / 2 + 1
}

/// Whether every set of `phase_1` nodes shares a node with every set of `phase_2` nodes. That is all
/// that Paxos asks of its quorums: neither has to be a majority (Howard, Malkhi & Spiegelman,
/// "Flexible Paxos: Quorum Intersection Revisited", 2016, §3).
pub const fn intersect(nodes: u16, phase_1: u16, phase_2: u16) -> bool {
    phase_1 + phase_2 > nodes
}

/// Sizes of a quorum that a reader may choose; the place of each is its size.
pub const SIZES: &[&str] = &["a majority", "1", "2", "3", "4", "5", "6", "7"];

/// How many nodes a quorum has, of the size that the reader has chosen out of [`SIZES`].
pub fn quorum(params: &Params, size: Choices, nodes: u16) -> u16 {
    match u16::try_from(params.choice(size)) {
        Ok(size @ 1..) => size.min(nodes),
        _ => majority(nodes),
    }
}

/// The share of time in which at least `needed` of `nodes` machines are up, if each is down for a share
/// `down` of the time and no failure has to do with another: the upper tail of the binomial
/// distribution.
pub fn share_up(nodes: u16, needed: u16, down: f64) -> f64 {
    // After each machine: how likely it is that this many are up.
    let mut likely = vec![1.0];
    for _ in 0..nodes {
        let stays = likely.iter().map(|share| share * down).chain([0.0]);
        let rises = [0.0].into_iter().chain(likely.iter().map(|share| share * (1.0 - down)));
        likely = stays.zip(rises).map(|(stays, rises)| stays + rises).collect();
    }
    likely.iter().skip(usize::from(needed)).sum()
}

/// How many nodes may be down while a quorum of that size is still there.
pub const fn crashes_survived(nodes: u16, quorum: u16) -> u16 {
    nodes.saturating_sub(quorum)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// All sets of `size` out of `nodes`, as bits.
    fn sets(nodes: u16, size: u16) -> impl Iterator<Item = u32> {
        (0..1u32 << nodes).filter(move |set| set.count_ones() == u32::from(size))
    }

    #[test]
    fn quorums_intersect_exactly_if_no_two_sets_of_their_sizes_are_apart() {
        for nodes in 1..=7 {
            for (one, two) in (1..=nodes).flat_map(|one| (1..=nodes).map(move |two| (one, two))) {
                let meet = sets(nodes, one).all(|a| sets(nodes, two).all(|b| a & b != 0));
                assert_eq!(intersect(nodes, one, two), meet, "{one} and {two} of {nodes}");
            }
            assert!(intersect(nodes, majority(nodes), majority(nodes)));
            assert!(!intersect(nodes, majority(nodes) - 1, majority(nodes) - 1));
        }
    }

    #[test]
    fn a_majority_is_up_as_often_as_the_binomial_distribution_says() {
        // Each machine is down 5% of the time.
        for (nodes, percent) in
            [(1, 95.0), (2, 90.25), (3, 99.275), (4, 98.598_125), (5, 99.884_187_5)]
        {
            let share = share_up(nodes, majority(nodes), 0.05);
            assert!((100.0 * share - percent).abs() < 1e-9, "{nodes} nodes: {share}");
        }
        assert!((share_up(2, 1, 0.05) - 0.9975).abs() < 1e-12);
        assert!((share_up(5, 0, 0.3) - 1.0).abs() < 1e-12);
    }

    #[test]
    fn tigerbeetles_table_of_quorums_intersects() {
        // Replicas, replication quorum, view-change quorum.
        let table = [(1, 1, 1), (2, 2, 2), (3, 2, 2), (4, 2, 3), (5, 3, 3), (6, 3, 4)];
        assert!(table.iter().all(|(nodes, two, one)| intersect(*nodes, *one, *two)));
        assert_eq!(crashes_survived(6, 3), 3);
    }
}
