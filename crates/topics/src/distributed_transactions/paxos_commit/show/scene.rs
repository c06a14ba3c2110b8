//! The acceptors that have stored every yes of ballot 0, as far as the coordinator knows.

use crate::common::scene::{arrived, tally};
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, Tx, banks};
use crate::distributed_transactions::paxos_commit::message::Message;
use crate::distributed_transactions::paxos_commit::{PaxosCommit, failures};
use engine::sim::scene::{Piece, Slots};
use engine::sim::{Cluster, NodeId, Tone, Trace};

pub fn confirmations(cluster: &Cluster<'_, Atomic<PaxosCommit>>, tx: Tx, trace: &Trace) -> Slots {
    let has_come = |from: NodeId, wanted: Message| {
        arrived::<Atomic<PaxosCommit>>(trace).any(|(_, flight, message)| {
            flight.id.from == from && flight.id.to == COORDINATOR && *message == wanted
        })
    };
    let has_stored = |acceptor: &NodeId| match *acceptor {
        // The coordinator is an acceptor too, and sends itself no message.
        COORDINATOR => banks(cluster.nodes()).all(|bank| has_come(bank, Message::Yes(tx))),
        _ => has_come(*acceptor, Message::Accepted(tx, 0)),
    };

    let failures = failures(cluster.params(), cluster.nodes());
    let acceptors = 2 * failures + 1;
    let stored = (0..acceptors).map(NodeId).filter(has_stored);
    let pieces = stored.map(|acceptor| Piece::new(acceptor.0, "✓", Tone::Leader));
    tally(pieces, acceptors, usize::from(failures) + 1, "accepted")
}
