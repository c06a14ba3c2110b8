//! What captions and goals may wait for.

use crate::common::roles;
use crate::raft_seat::SeatSale;
use crate::raft_seat::claim::{Answer, Buyer};
use crate::raft_seat::rules::quorum::Phase;
use engine::sim::{Bindings, Fact, Observation};

type Seen<'a> = Observation<'a, SeatSale>;

pub const ALL: &[Fact<SeatSale>] = &[
    Fact::milestone("leader-elected", "Node {node} takes over.", roles::leader_elected),
    Fact::milestone("leader-crashed", "Node {node}, a leader, crashes.", roles::leader_crashed),
    Fact::detail("seat-read-free", "Node {node} finds the seat free for {buyer}.", read_free),
    Fact::milestone("seat-granted", "Node {node} gives {buyer} the seat.", |seen| {
        told(seen, Answer::Granted)
    }),
    Fact::milestone("seat-refused", "Node {node} refuses {buyer}: the seat is taken.", |seen| {
        told(seen, Answer::Refused)
    }),
    Fact::detail(
        "claim-turned-away",
        "Node {node} doesn't lead, and turns {buyer} away.",
        |seen| told(seen, Answer::NotLeader),
    ),
];

/// In this step a node gave a buyer this answer, and had not just before.
fn told(seen: &Seen<'_>, answer: Answer) -> Option<Bindings> {
    let is_new =
        |buyer: &Buyer| seen.changed(|_, memory| memory.told[buyer.index()]) == Some(Some(answer));
    let buyer = Buyer::ALL.into_iter().find(is_new)?;
    Some(Bindings::node(seen.actor()?).with("buyer", buyer.name()))
}

/// In this step a claim went from reading to writing.
fn read_free(seen: &Seen<'_>) -> Option<Bindings> {
    let buyer = seen.changed(|_, memory| {
        memory.sales.iter().rfind(|sale| sale.phase == Phase::Writing).map(|sale| sale.buyer)
    })??;
    Some(Bindings::node(seen.actor()?).with("buyer", buyer.name()))
}
