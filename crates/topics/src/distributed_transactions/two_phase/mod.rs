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

mod free_play;
mod message;
mod rules;

use super::atomic::free_play::undecided;
use super::atomic::{Atomic, COORDINATOR, Commit, Cx, This, Tx, params, promises, show, wait};
use super::joined;
use engine::sim::free_play::FreePlay;
use engine::sim::sorted::SortedMap;
use engine::sim::tuning::SIZE;
use engine::sim::{Assumption, Cluster, Fact, NodeId, ParamSpec, Status, Tuning, World, params};
use message::Message;

/// The protocol's own part.
pub struct TwoPhase;

/// What the coordinator keeps in memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Coordinator {
    /// The banks that have answered: with a yes until the decision, with an acknowledgment after it.
    /// What has no entry is forgotten.
    pub answers: SortedMap<Tx, Vec<NodeId>>,
}

params! {
    ..params::PARAMS;

    /// A bank that has voted yes keeps the account locked until it knows the outcome. Without this
    /// rule it aborts when it loses patience.
    pub WAIT_FOR_OUTCOME = wait_for_outcome("After a yes, wait for the outcome"):
        rule protects params::AGREEMENT;

    /// The coordinator presumes a transfer aborted if it has no record of it. Without this rule it
    /// forgets commits at once, and then denies them.
    pub REMEMBER = remember("Remember a commit until all have acknowledged it"):
        rule protects params::AGREEMENT;

    /// A bank that waits for the outcome asks the other banks too, not only the coordinator.
    pub ASK_BANKS = ask_banks("Banks ask each other"): toggle, default on;
}

const TUNING: Tuning = Tuning::new(&[SIZE, "refuses", "patience_ms"])
    .counting("participant", "participants", 1)
    .with_live(&["patience_ms", "ask_banks"])
    .with_fit(params::fit);

const FACTS: [Fact<Atomic<TwoPhase>>; 17] = joined(&[
    &show::facts(),
    &[
        Fact::milestone(
            "blocked",
            "No running bank can say what became of {tx}. Accounts that stay locked: {locked}.",
            message::blocked,
        ),
        Fact::detail("asked-around", "Node {node} asks what became of {tx}.", message::asked),
        Fact::detail(
            "told-nothing",
            "Node {other} can't tell node {node} what became of {tx}.",
            message::told_nothing,
        ),
        Fact::milestone(
            "told-by-a-bank",
            "Node {node} learns from node {other}, and not from the coordinator, what became of {tx}.",
            message::told_by_a_bank,
        ),
        Fact::detail(
            "still-blocked",
            "The banks ask about {tx} in vain, and {accounts} can't be unlocked.",
            message::still_blocked,
        ),
    ],
]);

impl Commit for TwoPhase {
    type Disk = ();
    type Memory = Coordinator;
    type Message = Message;

    const NAME: &'static str = "Two-phase commit";
    const PARAMS: &'static [ParamSpec] = PARAMS;
    const TUNING: Tuning = TUNING;
    const FACTS: &'static [Fact<Atomic<Self>>] = &FACTS;
    const ASSUMPTIONS: &'static [Assumption] = &[promises::DISKS, promises::TIMERS_FIT];
    const FREE_PLAY: FreePlay<Atomic<Self>> =
        FreePlay::new(free_play::consequence, free_play::next_work);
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
        undecided(cluster)
            .into_iter()
            .any(is_blocked)
            .then_some("a bank can't reach the coordinator")
    }

    fn why_stuck(world: &World) -> Option<&'static str> {
        (world.status(COORDINATOR) == Status::Down)
            .then_some("the coordinator is down, and a bank that voted yes must wait")
    }
}
