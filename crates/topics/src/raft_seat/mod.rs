//! One seat that two buyers want: a compare-and-set as a replicated state machine. Ongaro &
//! Ousterhout, "In Search of an Understandable Consensus Algorithm", 2014, §2 and §5.3.
//!
//! All nodes are members, and run lesson 8's Raft rule for rule. For comparison, they can instead
//! read the seat from a quorum and write it to one. Left out: retries, and giving the seat back.
//!
//! - `claim`, `message`, `params`: what there is.
//! - `log`, `quorum`: what happens.
//! - `spec`, `show`: what an observer sees.

mod claim;
mod message;
mod params;
mod rules {
    pub mod log;
    pub mod quorum;
}
mod show;
mod spec;

use crate::Entry;
use crate::leader_election::raft::state::{Stable, Volatile};
use crate::leader_election::raft::{Raft, Timer};
use claim::{Answer, Buyer};
use engine::sim::{
    CommandId, Conditions, Context, Env, Erased, Latency, Node, NodeId, ParamSpec, Protocol,
};
use message::Message;
use rules::{log, quorum};

type Cx<'a> = Context<'a, SeatSale>;
type This<'a> = Node<'a, SeatSale>;

static SEAT_SALE: Erased<SeatSale> = Erased::new();

/// It belongs to `raft_store`'s topic, so that lesson 8's page does not load it.
pub const ENTRY: Entry = Entry {
    id: "raft-seat",
    name: "Selling a seat once",
    source: "Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014, sections 2 and 5.3",
    summary: "Each claim is an entry of Raft's log. The first gets the seat, and the other buyer is refused.",
    algorithm: &SEAT_SALE,
    workload: None,
    nodes: (2, 3, 5),
    network: Conditions::faultless(Latency::Uniform(20_000, 40_000)),
};

/// The protocol.
pub struct SeatSale;

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Disk {
    raft: Stable,
    /// With quorums: the buyer who was written last.
    copy: Option<Buyer>,
}

#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Memory {
    /// `None` with quorums.
    raft: Option<Volatile>,
    /// The state machine: who has the seat after the applied entries.
    owner: Option<Buyer>,
    /// With quorums: the claims that this node coordinates.
    sales: Vec<quorum::Sale>,
    /// Its last answer to each buyer, for observers.
    told: [Option<Answer>; Buyer::ALL.len()],
}

impl Memory {
    fn answer(&mut self, id: CommandId, buyer: Buyer, answer: Answer, cx: &mut Cx<'_>) {
        self.told[buyer.index()] = Some(answer);
        cx.reply(id, answer.outcome());
    }

    fn is_leader(&self) -> bool {
        self.raft.as_ref().is_some_and(Volatile::is_leader)
    }
}

impl Protocol for SeatSale {
    type Stable = Disk;
    type Volatile = Memory;
    type Message = Message;
    type Timer = Timer;
    type Command = Buyer;
    type Ghost = spec::Owners;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) -> Disk {
        Disk::default()
    }
    fn on_start(disk: &mut Disk, cx: &mut Cx<'_>) -> Memory {
        let raft = params::has_log(cx.params()).then(|| log::start(disk, cx));
        Memory { raft, ..Memory::default() }
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Raft(ref message) => {
                log::step(node, cx, &|raft, cx| Raft::on_message(raft, from, message, cx));
            }
            Message::Read(id) => quorum::on_read(node, from, id, cx),
            Message::Copy(id, copy) => quorum::on_copy(node, from, id, copy, cx),
            Message::Write(id, buyer) => quorum::on_write(node, from, id, buyer, cx),
            Message::Stored(id) => quorum::on_stored(node, from, id, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        log::step(node, cx, &|raft, cx| Raft::on_timer(raft, timer, cx));
    }
    fn on_command(node: &mut This<'_>, id: CommandId, buyer: &Buyer, cx: &mut Cx<'_>) {
        if node.volatile.raft.is_some() {
            log::take_claim(node, id, *buyer, cx);
        } else {
            quorum::read_seat(node, id, *buyer, cx);
        }
    }
}
