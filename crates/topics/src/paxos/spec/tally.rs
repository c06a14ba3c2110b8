//! Who accepted what, over all of a run. No node knows this: an acceptor keeps only its last
//! acceptance, and a value is chosen the moment a quorum has accepted it, before anybody hears of it.

use crate::paxos::ballot::Ballot;
use engine::sim::{Broken, NodeId, Operation, Outcome, World};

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
    /// Whether a quorum has accepted it, by the size that quorums had at the time.
    pub is_chosen: bool,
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
            let new =
                Proposal { slot, ballot, value: value.clone(), acceptors: 0, is_chosen: false };
            self.0.insert(after, new);
        }
        self.0.get_mut(known.unwrap_or(after))
    }

    /// Notes an acceptance. One that is known already changes nothing, whatever the `quorum`.
    pub fn accept(&mut self, slot: Slot, ballot: Ballot, value: &V, node: NodeId, quorum: u16) {
        if let Some(proposal) = self.propose(slot, ballot, value)
            && !proposal.is_accepted_by(node)
        {
            proposal.acceptors |= bit(node);
            self.count(slot, ballot, quorum);
        }
    }

    /// Counts a ballot's acceptances, as its proposer does on each answer. Other ballots keep their
    /// verdict if the size of a quorum has changed.
    pub fn count(&mut self, slot: Slot, ballot: Ballot, quorum: u16) {
        let first = self.0.partition_point(|other| (other.slot, other.ballot) < (slot, ballot));
        let later = self.0.iter_mut().skip(first);
        for proposal in later.take_while(|other| (other.slot, other.ballot) == (slot, ballot)) {
            proposal.is_chosen |= proposal.accepted() >= quorum;
        }
    }

    /// What is chosen: each proposal that a quorum has accepted, in one ballot.
    pub fn chosen(&self) -> impl DoubleEndedIterator<Item = &Proposal<V>> + Clone {
        self.0.iter().filter(|proposal| proposal.is_chosen)
    }

    /// "A process never learns that a value has been chosen unless it actually has been" (§2.1), for
    /// the clients that were answered at this moment. `told` gives the slot and the value that an
    /// answer stands for.
    pub fn answers_are_true(
        &self,
        world: &World,
        told: fn(&Operation, u32) -> Option<(Slot, V)>,
    ) -> Result<(), Broken> {
        for operation in world.operations() {
            if let Some((time_us, Outcome::Done(answer))) = operation.done
                && time_us == world.now_us()
                && let Some((slot, value)) = told(operation, answer.try_into().unwrap_or(0))
                && !self.chosen().any(|chosen| chosen.slot == slot && chosen.value == value)
            {
                let (node, value, in_slot) = (operation.node, value.to_string(), in_slot(slot));
                let says = format!(
                    "Node {node} told a client that {value} is chosen{in_slot}, but it isn't."
                );
                return Err(Broken { nodes: vec![node], says });
            }
        }
        Ok(())
    }

    /// "Only a single value is chosen" (§2.1).
    pub fn one_value(&self) -> Result<(), Broken> {
        self.conflict(
            |other| other.is_chosen,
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
    pub fn later_ballots_agree(&self) -> Result<(), Broken> {
        self.conflict(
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
        counts: impl Fn(&Proposal<V>) -> bool,
        says: impl Fn(&Proposal<V>, &Proposal<V>) -> String,
    ) -> Result<(), Broken> {
        let after = |at: usize| self.0.iter().skip(at + 1);
        let chosen = self.0.iter().enumerate().filter(|(_, one)| one.is_chosen);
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
        tally.accept(0, ballot(1, 0), &'x', NodeId(0), 2);
        tally.accept(0, ballot(3, 2), &'x', NodeId(2), 2);
        assert_eq!(tally.chosen().count(), 0);
        tally.accept(0, ballot(3, 2), &'x', NodeId(0), 2);
        assert_eq!(tally.chosen().map(|chosen| chosen.ballot).collect::<Vec<_>>(), [ballot(3, 2)]);
        assert_eq!((tally.one_value(), tally.later_ballots_agree()), (Ok(()), Ok(())));
    }

    #[test]
    fn a_later_proposal_of_another_value_breaks_the_promise_before_it_is_chosen() {
        let mut tally = Tally::default();
        (0..2).for_each(|node| tally.accept(7, ballot(1, 0), &'x', NodeId(node), 2));
        tally.accept(7, ballot(2, 1), &'y', NodeId(2), 2);
        assert!(tally.one_value().is_ok());
        let says = tally.later_ballots_agree().unwrap_err().says;
        assert_eq!(says, "x is chosen in slot 7 in ballot 1.0, yet ballot 2.1 proposes y.");
        tally.accept(7, ballot(2, 1), &'y', NodeId(1), 2);
        assert!(tally.one_value().is_err());
    }
}
