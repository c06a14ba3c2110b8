//! What an observer of the ring keeps: how far each number traveled, who swallowed it, and whether
//! a victory was deserved.

use crate::leader_election::ring::{Message, Ring, Token, Volatile};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{Broken, Cluster, MessageId, NodeId, Transition};

/// One candidate's number on its way.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Journey {
    /// Election messages that carried it.
    pub messages: u32,
    /// The node that swallowed it.
    pub swallowed_by: Option<NodeId>,
    /// Nodes that have been up ever since it set out.
    witnesses: SortedSet<NodeId>,
}

/// The journeys of the present election, and its cost.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Tokens {
    /// By the candidate's number.
    pub journeys: SortedMap<u32, Journey>,
    /// Messages that announced a victory.
    pub elected_messages: u32,
    /// An undeserved victory: the winner, and a larger process that was up all the time.
    pub undeserved: Option<(NodeId, NodeId)>,
}

impl Tokens {
    /// Election messages of all journeys.
    pub fn election_messages(&self) -> u32 {
        self.journeys.values().map(|journey| journey.messages).sum()
    }

    /// Takes one step in.
    pub fn observe(&mut self, seen: &Transition<'_, Ring>) {
        if let Some(node) = seen.crashed() {
            for journey in self.journeys.values_mut() {
                journey.witnesses.remove(&node);
            }
        }
        if let Some((id, Message::Token(Token::Election(number)))) = seen.delivered() {
            self.arrive(seen, id.to, *number);
        }
        let is_decided = self.elected_messages > 0;
        if is_decided && seen.sent().any(|(id, message)| sets_out(seen, id, *message)) {
            *self = Tokens { undeserved: self.undeserved, ..Tokens::default() };
        }
        for (id, message) in seen.sent() {
            self.depart(seen, id, *message);
        }
    }

    fn depart(&mut self, cluster: &Cluster<'_, Ring>, id: MessageId, message: Message) {
        match message {
            Message::Token(Token::Election(number)) => {
                let is_new = sets_out(cluster, id, message) && !self.journeys.contains_key(&number);
                let journey = self.journeys.get_or_insert_with(number, Journey::default);
                journey.messages += 1;
                if is_new && !is_still_out(cluster, id, Token::Election(number)) {
                    journey.witnesses = cluster.up().map(|(id, ..)| id).collect();
                }
            }
            Message::Token(Token::Elected(_)) => self.elected_messages += 1,
            Message::Ack(_) => {}
        }
    }

    fn arrive(&mut self, cluster: &Cluster<'_, Ring>, node: NodeId, number: u32) {
        let Some(mine) = cluster.disk(node).map(|disk| disk.number) else { return };
        let Some(journey) = self.journeys.get_mut(&number) else { return };
        if mine > number {
            journey.swallowed_by = Some(node);
        }
        if mine == number && cluster.memory(node).is_some_and(|state: &Volatile| state.leads) {
            let is_larger =
                |id: &&NodeId| cluster.disk(**id).is_some_and(|disk| disk.number > number);
            let larger = journey.witnesses.iter().find(is_larger).copied();
            self.undeserved = self.undeserved.or(larger.map(|larger| (node, larger)));
        }
    }

    /// The invariant `largest-elected`.
    pub fn check_deserved(&self) -> Result<(), Broken> {
        match self.undeserved {
            None => Ok(()),
            Some((winner, larger)) => Err(Broken {
                nodes: vec![winner, larger],
                says: format!(
                    "Node {winner} was elected, although node {larger} has a larger number and was up the whole time."
                ),
            }),
        }
    }
}

/// Whether this is a candidate's number leaving home.
fn sets_out(cluster: &Cluster<'_, Ring>, id: MessageId, message: Message) -> bool {
    let is_next = id.to.0 == (id.from.0 + 1) % cluster.nodes();
    let is_own = |number| cluster.disk(id.from).is_some_and(|disk| disk.number == number);
    matches!(message, Message::Token(Token::Election(number)) if is_next && is_own(number))
}

/// Whether an earlier copy of the token that leaves as `id` is still on its way. If that one comes
/// home, it may rightly have skipped a node that has restarted since.
fn is_still_out(cluster: &Cluster<'_, Ring>, id: MessageId, token: Token) -> bool {
    let is_earlier = |other: MessageId| MessageId { copy: id.copy, ..other } != id;
    let repeats = |node: &Volatile| node.unacknowledged.iter().any(|(other, _)| *other == token);
    cluster
        .messages()
        .any(|(other, message)| is_earlier(other) && *message == Message::Token(token))
        || cluster.up().any(|(other, _, node)| other != id.from && repeats(node))
}
