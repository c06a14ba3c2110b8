//! Who has answered in a round of votes, promises, or acknowledgments.

use engine::sim::NodeId;

/// Adds a voter, and returns whether it is new: a duplicated message counts once.
///
/// `voters` stays sorted, so the order of arrival makes no new state for the Explorer.
pub fn add(voters: &mut Vec<NodeId>, voter: NodeId) -> bool {
    let Err(place) = voters.binary_search(&voter) else { return false };
    voters.insert(place, voter);
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_voter_counts_once_in_any_order() {
        let mut voters = Vec::new();
        let are_new = [2, 0, 2, 1].map(|voter| add(&mut voters, NodeId(voter)));
        assert_eq!(are_new, [true, true, false, true]);
        assert_eq!(voters, [0, 1, 2].map(NodeId));
    }
}
