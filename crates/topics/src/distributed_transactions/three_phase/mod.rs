//! Three-phase commit with its termination protocol: Skeen, "Nonblocking Commit Protocols", 1981.
//!
//! ```text
//!   phase 1   Prepare ─▶ all banks,      Yes or No ◀─
//!   phase 2   PreCommit ─▶ all banks,    Ack ◀─           all know that all have voted yes
//!   phase 3   Commit ─▶ all banks
//!
//!   the coordinator is silent: the first bank that is up takes over
//!     it is uncertain        StepBack ─▶ all others,   Ack ◀─,   Abort ─▶
//!     it is pre-committed    PreCommit ─▶ all others,  Ack ◀─,   Commit ─▶
//! ```
//!
//! It rests on three assumptions: messages arrive in time, a node that is silent has crashed, and the
//! network doesn't split. A node that comes back after a crash takes no part in the termination
//! protocol. It only asks for the outcome.

mod message;
mod rules;

use super::atomic::{Atomic, Commit, Cx, This, Tx, params, show, wait};
use super::joined;
use engine::sim::sorted::SortedMap;
use engine::sim::{Fact, NodeId, ParamSpec, Params, params};
use message::Message;

/// The protocol's own part.
pub struct ThreePhase;

/// What a node keeps in memory of who leads a transfer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    pub rounds: SortedMap<Tx, Round>,
}

/// Who leads a transfer, as a node sees it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Round {
    /// The coordinator, or the backup that the node has heard of last.
    pub leader: NodeId,
    /// If the node itself leads: who has answered since its last message to all.
    pub answers: Vec<NodeId>,
    /// Whether the node was down in the meantime, and may only ask.
    pub is_recovering: bool,
}

params! {
    ..params::PARAMS;

    /// A backup is Skeen's termination protocol. The other way is what many descriptions say: after
    /// a yes, abort; after a pre-commit, commit.
    TERMINATION = termination("If the coordinator is silent"):
        choice ["a backup takes over", "each bank decides by its own timer"];

    /// Only when all are uncertain, or all pre-committed, does a backup decide. Without this rule
    /// the next backup may decide otherwise.
    pub ALIGN = align("A backup first brings all to its own state"):
        rule protects params::AGREEMENT;
}

/// Whether each bank decides by its own timer, which is not Skeen's protocol.
pub fn each_decides_alone(params: &Params) -> bool {
    params.choice(TERMINATION) == 1
}

const FACTS: [Fact<Atomic<ThreePhase>>; 15] = joined(&[
    &show::facts(),
    &[
        Fact::detail(
            "pre-committed",
            "Node {node} knows that all have voted yes on {tx}.",
            |seen| show::came_to(seen, super::atomic::State::Precommitted),
        ),
        Fact::milestone(
            "backup-took-over",
            "The coordinator is silent, so node {node} takes over {tx}. It is {state}.",
            message::backup_took_over,
        ),
        Fact::milestone(
            "stepped-back",
            "Node {node} reverts from pre-committed to uncertain, like backup node {other}.",
            message::stepped_back,
        ),
    ],
]);

impl Commit for ThreePhase {
    type Disk = ();
    type Memory = Memory;
    type Message = Message;

    const NAME: &'static str = "Three-phase commit";
    const PARAMS: &'static [ParamSpec] = PARAMS;
    const FACTS: &'static [Fact<Atomic<Self>>] = &FACTS;
    const PRECOMMITS: bool = true;

    fn prepare(tx: Tx, change: i32) -> Message {
        Message::Prepare { tx, change }
    }
    fn vote(tx: Tx, yes: bool) -> Message {
        if yes { Message::Yes(tx) } else { Message::No(tx) }
    }
    fn await_votes(node: &mut This<'_, Self>, tx: Tx, cx: &mut Cx<'_, Self>) {
        node.volatile.own.rounds.insert(tx, Round::default());
        wait(tx, cx);
    }
    fn await_outcome(tx: Tx, cx: &mut Cx<'_, Self>) {
        rules::follow(tx, cx);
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
    fn leads(memory: &Memory, me: NodeId) -> bool {
        memory.rounds.values().any(|round| round.leader == me && !round.is_recovering)
    }
}
