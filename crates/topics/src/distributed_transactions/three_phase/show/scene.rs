//! The banks that have confirmed the pre-commit to the coordinator.

use crate::common::scene::{arrived, initials, places};
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, Tx, banks};
use crate::distributed_transactions::three_phase::ThreePhase;
use crate::distributed_transactions::three_phase::message::Message;
use engine::sim::scene::{Piece, Slots};
use engine::sim::{Cluster, NodeId, Tone, Trace};

pub fn confirmations(cluster: &Cluster<'_, Atomic<ThreePhase>>, tx: Tx, trace: &Trace) -> Slots {
    let has_confirmed = |bank: &NodeId| {
        arrived::<Atomic<ThreePhase>>(trace).any(|(_, flight, message)| {
            flight.id.from == *bank && flight.id.to == COORDINATOR && *message == Message::Ack(tx)
        })
    };
    let piece = |bank: NodeId| Piece::new(bank.0, initials(cluster.names(), bank), Tone::Candidate);
    let pieces = Vec::from_iter(banks(cluster.nodes()).filter(has_confirmed).map(piece));

    let count = banks(cluster.nodes()).count();
    let label = format!("{} of {count} pre-commit", pieces.len());
    places(pieces, count).is_round(true).label(label)
}
