//! What a replica knows of a slot in a view: who has said what, and how far that is. And who has
//! committed what, over all of a run.

use crate::common::letter::Letter;
use engine::sim::{Broken, NodeId};
use std::fmt;

/// v.
pub type View = u32;
/// n, the number of a request.
pub type Slot = u32;

/// What a slot may hold.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Request {
    /// "A special null request" whose "execution is a no-op" (§4.4).
    Null,
    /// Appends a letter to the text that all replicas keep.
    Append(Letter),
}

impl fmt::Display for Request {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Request::Null => f.write_str("null"),
            Request::Append(letter) => letter.fmt(f),
        }
    }
}

/// How far a slot is at one replica, in one view.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Stage {
    /// Others have spoken of it, the primary has not.
    #[default]
    Rumored,
    /// The primary has said what it holds.
    PrePrepared,
    /// A quorum was told the same.
    Prepared,
    /// A quorum knows that a quorum was told the same.
    Committed,
}

/// Who has said what: a vote a node, by node.
pub type Votes = Vec<(NodeId, Request)>;

/// A slot in a view, at one replica.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Entry {
    /// What the primary said.
    pub request: Option<Request>,
    /// How far it is.
    pub stage: Stage,
    /// What others were told; the primary's own word is among them.
    pub prepares: Votes,
    /// Who has a quorum for what.
    pub commits: Votes,
}

/// Notes a vote, unless it is for another request than the one that counts, or the node has voted.
pub fn vote(votes: &mut Votes, request: Option<Request>, node: NodeId, vote: Request) {
    let place = votes.partition_point(|(other, _)| *other < node);
    let has_voted = votes.get(place).is_some_and(|(other, _)| *other == node);
    if !has_voted && request.is_none_or(|request| request == vote) {
        votes.insert(place, (node, vote));
    }
}

/// That a request was prepared: a pre-prepare, and matching prepares of 2f backups.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Certificate {
    /// Where.
    pub slot: Slot,
    /// When.
    pub view: View,
    /// What.
    pub request: Request,
    /// Whether the signatures fit.
    pub is_genuine: bool,
}

/// What correct replicas have committed, by slot and request, with a bit for each of them. No replica
/// knows this.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Committed(Vec<(Slot, Request, u16)>);

impl Committed {
    /// A replica has committed this.
    pub fn note(&mut self, slot: Slot, request: Request, node: NodeId) {
        let key = (slot, request);
        let place = self.0.partition_point(|(slot, request, _)| (*slot, *request) < key);
        if self.0.get(place).is_none_or(|(slot, request, _)| (*slot, *request) != key) {
            self.0.insert(place, (slot, request, 0));
        }
        if let Some((.., nodes)) = self.0.get_mut(place) {
            *nodes |= 1 << node.0;
        }
    }
    /// The last slot that some replica has committed, and what it holds.
    pub fn last(&self) -> Option<(Slot, Request)> {
        self.0.last().map(|(slot, request, _)| (*slot, *request))
    }
    /// "Replicas agree on the sequence numbers of requests that commit locally" (§4.5.1).
    pub fn agree(&self) -> Result<(), Broken> {
        let pair = self.0.windows(2).find_map(|pair| match pair {
            [one, other] if one.0 == other.0 => Some((one, other)),
            _ => None,
        });
        let Some(((slot, one, these), (_, other, those))) = pair else { return Ok(()) };
        let is_among = |node: &NodeId| (these | those) & (1 << node.0) != 0;
        Err(Broken {
            nodes: (0..16).map(NodeId).filter(is_among).collect(),
            says: format!(
                "Slot {slot} holds {one} at one correct replica, and {other} at another."
            ),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_requests_in_one_slot_are_told_apart_and_two_slots_are_not_mixed() {
        let mut committed = Committed::default();
        let letters = [0, 1].map(|place| Request::Append(Letter::nth(place)));
        committed.note(2, letters[1], NodeId(3));
        committed.note(1, letters[0], NodeId(0));
        committed.note(1, letters[0], NodeId(2));
        assert_eq!((committed.agree(), committed.last()), (Ok(()), Some((2, letters[1]))));
        committed.note(1, letters[1], NodeId(1));
        let broken = committed.agree().unwrap_err();
        assert_eq!(broken.nodes, [0, 1, 2].map(NodeId));
    }

    #[test]
    fn a_vote_counts_once_and_only_for_what_the_primary_said() {
        let [a, b] = [0, 1].map(|place| Request::Append(Letter::nth(place)));
        let mut votes = Votes::new();
        vote(&mut votes, Some(a), NodeId(2), b);
        vote(&mut votes, None, NodeId(2), a);
        vote(&mut votes, None, NodeId(2), b);
        vote(&mut votes, Some(a), NodeId(1), a);
        assert_eq!(votes, [(NodeId(1), a), (NodeId(2), a)]);
    }
}
