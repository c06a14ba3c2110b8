//! What nodes say to each other, in types and in words.

use super::ThreePhase;
use crate::distributed_transactions::atomic::{self, Atomic, COORDINATOR, State, Tx};
use engine::sim::{Bindings, Messages, Observation};

type Seen<'a> = Observation<'a, Atomic<ThreePhase>>;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Phase 1: can you commit your part?
    #[request("P", Candidate)]
    #[says(atomic::prepare_words(*tx, *change))]
    #[label(if *change < 0 => "Prepare −{}", -change)]
    #[label("Prepare +{change}")]
    Prepare { tx: Tx, change: i32 },
    /// The bank can, and no longer decides alone.
    #[reply("YES", Pending)]
    #[says((tx) => "Yes to {tx}")]
    #[label("Vote yes")]
    Yes(Tx),
    /// The bank can't. That settles it.
    #[reply("NO", Bad)]
    #[says((tx) => "No to {tx}")]
    #[label("Vote no")]
    No(Tx),
    /// Phase 2: all have voted yes.
    #[request("PC", Leader)]
    #[says((tx) => "All have voted yes on {tx}")]
    #[label("Pre-commit")]
    PreCommit(Tx),
    /// The backup coordinator is uncertain, so all must be too.
    #[request("SB", Pending)]
    #[says((tx) => "Be uncertain about {tx} again")]
    #[label("Undo pre-commit")]
    StepBack(Tx),
    /// The bank is in the state that was asked for.
    #[reply("ACK", Neutral)]
    #[says((tx) => "Acknowledged, for {tx}")]
    Ack(Tx),
    /// Phase 3: all know that all have voted yes. Do it.
    #[request("C", Good)]
    #[says((tx) => "Commit {tx}")]
    Commit(Tx),
    /// The transfer doesn't happen.
    #[request("A", Bad)]
    #[says((tx) => "Abort {tx}")]
    Abort(Tx),
    /// The leader is silent. The next bank has to take over, and run the termination protocol.
    #[request("TO", Leader)]
    #[says((tx) => "Take over {tx}")]
    #[label("Take over")]
    TakeOver(Tx),
    /// A node that was down wants to know the outcome.
    #[request("ASK", Pending)]
    #[says((tx) => "What became of {tx}?")]
    #[label("Outcome?")]
    Ask(Tx),
}

/// In this step a bank took over.
pub fn backup_took_over(seen: &Seen<'_>) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let leads = |round: &super::Round| round.leader == acted.node;
    let (tx, _) = is.own.rounds.iter().find(|(tx, round)| {
        leads(round) && was.own.rounds.get(tx).is_none_or(|before| !leads(before))
    })?;
    let state = was.state(*tx)?;
    (acted.node != COORDINATOR)
        .then(|| Bindings::node(acted.node).with("tx", tx).with("state", state.words()))
}

/// In this step a bank that was pre-committed became uncertain again.
pub fn stepped_back(seen: &Seen<'_>) -> Option<Bindings> {
    let (id, Message::StepBack(tx)) = seen.delivered()? else { return None };
    let before = seen.acted()?.before.volatile.as_ref()?.state(*tx)?;
    (before == State::Precommitted && seen.memory(id.to)?.state(*tx) == Some(State::Uncertain))
        .then(|| {
            Bindings::nodes([id.to, id.from])
                .with("node", id.to)
                .with("other", id.from)
                .with("tx", tx)
        })
}
