//! Two-phase commit with presumed abort and cooperative termination: Gray, "Notes on Data Base
//! Operating Systems", 1978, §5.8.3.3; Bernstein, Hadzilacos & Goodman, "Concurrency Control and
//! Recovery in Database Systems", 1987, §7.4; Mohan, Lindsay & Obermarck, "Transaction Management in
//! the R* Distributed Database Management System", 1986.
//!
//! ```text
//!   phase 1   Prepare ─▶ all banks      a bank writes "yes" to its log, and may no longer decide alone
//!             Yes or No ◀─
//!   phase 2   the coordinator writes "commit" to its log: this is the decision
//!             Commit ─▶ all banks       a bank writes "commit", and unlocks the account
//!             Ack ◀─                    once all have come, the coordinator may forget
//! ```

mod message;
mod params;
mod rules;
mod show {
    pub mod free_play;
}
mod spec;

use super::atomic::show::free_play::undecided;
use super::atomic::{Atomic, COORDINATOR, Commit, Cx, This, Tx, wait};
use engine::sim::free_play::FreePlay;
use engine::sim::sorted::SortedMap;
use engine::sim::{Assumption, Cluster, Fact, NodeId, ParamSpec, Status, Tuning, World};
use message::Message;
use show::free_play;

/// The protocol's own part.
pub struct TwoPhase;

/// What the coordinator keeps in memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Coordinator {
    /// The banks that have answered: with a yes until the decision, with an acknowledgment after it.
    /// What has no entry is forgotten.
    pub answers: SortedMap<Tx, Vec<NodeId>>,
}

impl Commit for TwoPhase {
    type Disk = ();
    type Memory = Coordinator;
    type Message = Message;

    const NAME: &'static str = "Two-phase commit";
    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;
    const TUNING: Tuning = params::TUNING;
    const FACTS: &'static [Fact<Atomic<Self>>] = &spec::FACTS;
    const ASSUMPTIONS: &'static [Assumption] = spec::ASSUMPTIONS;
    const FREE_PLAY: FreePlay<Atomic<Self>> =
        FreePlay::marked(free_play::consequence, free_play::next_work);
    const TIMEOUTS: u64 = 8;

    fn prepare(tx: Tx, change: i32) -> Message {
        Message::Prepare { tx, change }
    }
    fn vote(tx: Tx, yes: bool) -> Message {
        if yes { Message::Yes(tx) } else { Message::No(tx) }
    }
    fn await_votes(node: &mut This<'_, Self>, tx: Tx, cx: &mut Cx<'_, Self>) {
        node.volatile.own.answers.insert(tx, Vec::new());
        wait(tx, cx);
    }
    fn on_message(
        node: &mut This<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<'_, Self>,
    ) {
        rules::on_message(node, from, *message, cx);
    }
    fn on_patience(node: &mut This<'_, Self>, tx: Tx, cx: &mut Cx<'_, Self>) {
        rules::on_patience(node, tx, cx);
    }
    fn on_recovery(node: &mut This<'_, Self>, cx: &mut Cx<'_, Self>) {
        rules::recover(node, cx);
    }
    fn why_blocked(cluster: &Cluster<'_, Atomic<Self>>) -> Option<&'static str> {
        let is_blocked = |(node, tx)| free_play::is_blocked(cluster, node, tx);
        let why = match cluster.status(COORDINATOR) {
            Status::Down => "the coordinator is down",
            _ => "a bank has lost touch with the coordinator",
        };
        undecided(cluster).into_iter().any(is_blocked).then_some(why)
    }

    fn why_stuck(world: &World) -> Option<&'static str> {
        (world.status(COORDINATOR) == Status::Down)
            .then_some("the coordinator is down, and a bank that voted yes must wait")
    }
}
