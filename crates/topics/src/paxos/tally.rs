//! Who accepted what, over all of a run. No node knows this: an acceptor keeps only its last
//! acceptance, and a value is chosen the moment a quorum has accepted it, before anybody hears of it.

use super::ballot::Ballot;
use engine::sim::{Broken, NodeId};

/// A place in the log. Where a single value is chosen there is one, 0.
pub type Slot = u32;

/// A proposal: one value in one ballot.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Proposal<V> {
    pub slot: Slot,
    pub ballot: Ballot,
    pub value: V,
    /// The acceptors that have accepted it, a bit for each.
    acceptors: u16,
}

impl<V> Proposal<V> {
    /// Whether that acceptor has accepted it.
    pub fn is_accepted_by(&self, node: NodeId) -> bool {
        self.acceptors & bit(node) != 0
    }
    /// How many have.
    pub fn accepted(&self) -> u16 {
        self.acceptors.count_ones() as u16
    }
}

/// All proposals that were made, by slot and ballot.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Tally<V>(Vec<Proposal<V>>);

impl<V> Default for Tally<V> {
    fn default() -> Self {
        Tally(Vec::new())
    }
}

fn bit(node: NodeId) -> u16 {
    1u16.checked_shl(u32::from(node.0)).unwrap_or(0)
}

impl<V: Clone + PartialEq + ToString> Tally<V> {
    /// All of them.
    pub fn proposals(&self) -> &[Proposal<V>] {
        &self.0
    }

    /// Notes a proposal.
    pub fn propose(&mut self, slot: Slot, ballot: Ballot, value: &V) -> Option<&mut Proposal<V>> {
        let key = (slot, ballot);
        let first = self.0.partition_point(|other| (other.slot, other.ballot) < key);
        let after = self.0.partition_point(|other| (other.slot, other.ballot) <= key);
        // Two values share a ballot only if proposers do.
        let known =
            (first..after).find(|at| self.0.get(*at).is_some_and(|other| other.value == *value));
        if known.is_none() {
            let new = Proposal { slot, ballot, value: value.clone(), acceptors: 0 };
            self.0.insert(after, new);
        }
        self.0.get_mut(known.unwrap_or(after))
    }

    /// Notes an acceptance.
    pub fn accept(&mut self, slot: Slot, ballot: Ballot, value: &V, node: NodeId) {
        if let Some(proposal) = self.propose(slot, ballot, value) {
            proposal.acceptors |= bit(node);
        }
    }

    /// What is chosen: each proposal that `quorum` acceptors have accepted, in one ballot.
    pub fn chosen(&self, quorum: u16) -> impl Iterator<Item = &Proposal<V>> + Clone {
        self.0.iter().filter(move |proposal| proposal.accepted() >= quorum)
    }

    /// "Only a single value is chosen" (§2.1).
    pub fn one_value(&self, quorum: u16) -> Result<(), Broken> {
        self.conflict(
            quorum,
            |other| other.accepted() >= quorum,
            |one, other| {
                let in_slot = in_slot(one.slot);
                format!(
                    "{} is chosen{in_slot} in ballot {}, and {} in ballot {}.",
                    one.value.to_string(),
                    one.ballot,
                    other.value.to_string(),
                    other.ballot
                )
            },
        )
    }

    /// "If a proposal with value v is chosen, then every higher-numbered proposal issued by any
    /// proposer has value v" (§2.2, P2b).
    pub fn later_ballots_agree(&self, quorum: u16) -> Result<(), Broken> {
        self.conflict(
            quorum,
            |_| true,
            |one, other| {
                let in_slot = in_slot(one.slot);
                format!(
                    "{} is chosen{in_slot} in ballot {}, yet ballot {} proposes {}.",
                    one.value.to_string(),
                    one.ballot,
                    other.ballot,
                    other.value.to_string()
                )
            },
        )
    }

    /// A chosen proposal, and one that comes after it in the same slot and has another value.
    fn conflict(
        &self,
        quorum: u16,
        counts: impl Fn(&Proposal<V>) -> bool,
        says: impl Fn(&Proposal<V>, &Proposal<V>) -> String,
    ) -> Result<(), Broken> {
        let after = |at: usize| self.0.iter().skip(at + 1);
        let chosen = self.0.iter().enumerate().filter(|(_, one)| one.accepted() >= quorum);
        let pair = chosen.into_iter().find_map(|(at, one)| {
            let mut others = after(at).take_while(|other| other.slot == one.slot);
            Some((one, others.find(|other| other.value != one.value && counts(other))?))
        });
        let Some((one, other)) = pair else { return Ok(()) };
        let accepts = |node: &NodeId| one.is_accepted_by(*node) || other.is_accepted_by(*node);
        Err(Broken { nodes: (0..16).map(NodeId).filter(accepts).collect(), says: says(one, other) })
    }
}

fn in_slot(slot: Slot) -> String {
    if slot == 0 { String::new() } else { format!(" in slot {slot}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn ballot(number: u32, node: u16) -> Ballot {
        Ballot { number, node: NodeId(node) }
    }

    #[test]
    fn a_value_is_chosen_by_a_quorum_of_one_ballot_not_of_several() {
        let mut tally = Tally::default();
        tally.accept(0, ballot(1, 0), &'x', NodeId(0));
        tally.accept(0, ballot(3, 2), &'x', NodeId(2));
        assert_eq!(tally.chosen(2).count(), 0);
        tally.accept(0, ballot(3, 2), &'x', NodeId(0));
        assert_eq!(tally.chosen(2).map(|chosen| chosen.ballot).collect::<Vec<_>>(), [ballot(3, 2)]);
        assert_eq!((tally.one_value(2), tally.later_ballots_agree(2)), (Ok(()), Ok(())));
    }

    #[test]
    fn a_later_proposal_of_another_value_breaks_the_promise_before_it_is_chosen() {
        let mut tally = Tally::default();
        (0..2).for_each(|node| tally.accept(7, ballot(1, 0), &'x', NodeId(node)));
        tally.accept(7, ballot(2, 1), &'y', NodeId(2));
        assert!(tally.one_value(2).is_ok());
        let says = tally.later_ballots_agree(2).unwrap_err().says;
        assert_eq!(says, "x is chosen in slot 7 in ballot 1.0, yet ballot 2.1 proposes y.");
        tally.accept(7, ballot(2, 1), &'y', NodeId(1));
        assert!(tally.one_value(2).is_err());
    }
}
