//! Paxos for a single value: Lamport, "Paxos Made Simple", 2001, §2.
//!
//! ```text
//!   phase 1   Prepare(b) ─▶ all       an acceptor promises b, and says what it has accepted
//!             Promise(b, (b', v)) ◀─  from a quorum: take the v of the highest b', or a value of one's own
//!   phase 2   Accept(b, v) ─▶ all     an acceptor accepts, unless it has promised a higher ballot
//!             Accepted(b) ◀─          from a quorum: v is chosen
//!             Chosen(v) ─▶ all
//! ```
//!
//! Each node is acceptor and learner, and a proposer too once somebody asks it to propose. A refusal
//! is a message of its own (`Nack`), which the paper recommends but doesn't need (§2.2).

pub(super) mod export;
pub(super) mod params;
mod rules;
mod show;
pub(super) mod spec;

use super::ballot::Ballot;
use super::spec::tally::Tally;
use crate::common::letter::Letter;
use engine::sim::{
    CommandId, Context, Env, Messages, Node, NodeId, ParamSpec, Params, Protocol, Timers,
};
pub use params::Propose;

type Cx<'a> = Context<'a, Synod>;
type This<'a> = Node<'a, Synod>;

/// The protocol.
pub struct Synod;

/// An accepted proposal.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Accepted {
    pub ballot: Ballot,
    pub value: Letter,
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// The acceptor's promise: it takes part in no lower ballot.
    pub promised: Ballot,
    /// The last proposal that the acceptor accepted.
    pub accepted: Option<Accepted>,
    /// The highest number of a ballot that the proposer has started or heard of.
    pub highest: u32,
    /// What the learner knows to be chosen.
    pub learned: Option<Letter>,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// What the proposer is doing, if it proposes.
    pub proposer: Option<Proposer>,
    /// Clients that wait to hear what is chosen.
    pub waiting: Vec<CommandId>,
}

/// A proposer at work.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Proposer {
    /// The value that it was asked to propose.
    pub own: Letter,
    /// Its present ballot.
    pub ballot: Ballot,
    /// How far that is.
    pub phase: Phase,
}

/// Who has promised, and what it had accepted.
pub type Answer = (NodeId, Option<Accepted>);

/// How far a ballot is.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Phase {
    /// Phase 1: the promises, by node.
    Preparing(Vec<Answer>),
    /// Phase 2: the value, and who has accepted it.
    Proposing(Letter, Vec<NodeId>),
    /// An acceptor refused it: it has promised a higher one.
    Refused,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// Phase 1: will you take part in this ballot, and in no lower one?
    #[request("P", Candidate)]
    #[says((ballot) => "Prepare ballot {ballot}")]
    #[label((ballot) => "Prepare {ballot}")]
    Prepare(Ballot),
    /// The acceptor will, and says which proposal it has accepted, if any.
    #[reply("OK", Candidate)]
    #[says((ballot, None) => "Promise for ballot {ballot}: I have accepted nothing")]
    #[says(
        (ballot, Some(accepted)) => "Promise for ballot {ballot}: I have accepted {}",
        words(accepted)
    )]
    #[label((ballot, None) => "Promise {ballot}")]
    #[label((_, Some(accepted)) => "Promise, has {}", accepted.value)]
    Promise(Ballot, Option<Accepted>),
    /// Phase 2: please accept this value in this ballot.
    #[request("A", Leader)]
    #[says((ballot, value) => "Accept {value} in ballot {ballot}")]
    #[label((_, value) => "Accept {value}")]
    Accept(Ballot, Letter),
    /// The acceptor has accepted the value.
    #[reply("AD", Leader)]
    #[says((ballot) => "Accepted in ballot {ballot}")]
    #[label((ballot) => "Accepted {ballot}")]
    Accepted(Ballot),
    /// Too late: the acceptor has promised a higher ballot.
    #[reply("NO", Bad)]
    #[says("No to ballot {ballot}: I have promised {promised}")]
    #[label("No to {ballot}")]
    Nack { ballot: Ballot, promised: Ballot },
    /// A quorum has accepted this value.
    #[request("CH", Good)]
    #[says((value) => "{value} is chosen")]
    #[label((value) => "{value} is chosen")]
    Chosen(Letter),
}

/// What a proposer waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
#[timer("retry", "start a new ballot now")]
pub struct Retry;

impl Protocol for Synod {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Retry;
    type Command = Propose;
    type Ghost = Tally<Letter>;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    /// Promises only rise, and a proposer never returns to an earlier ballot, unless a crash makes
    /// them forget.
    fn late_is_gone(params: &Params) -> bool {
        params.on(params::PERSIST)
    }

    /// What an acceptor would only confirm now, it may refuse later, which stops a proposer that is
    /// still at that ballot. An acceptor that breaks a rule may accept an old proposal again.
    fn may_matter_later(message: &Message, sender: Option<&Volatile>, params: &Params) -> bool {
        let (Message::Prepare(ballot) | Message::Accept(ballot, _)) = message else { return false };
        let proposer = sender.and_then(|sender| sender.proposer.as_ref());
        let rules = [params::KEEP_PROMISES, params::ACCEPTING_PROMISES, params::UNIQUE_BALLOTS];
        proposer
            .is_some_and(|proposer| proposer.ballot == *ballot && proposer.phase != Phase::Refused)
            || !rules.into_iter().all(|rule| params.on(rule))
    }

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Volatile::default();
        if cx.me().0 < params::proposers(cx.params()) {
            let own = params::own_value(cx.me());
            rules::propose(&mut Node { stable, volatile: &mut volatile }, own, cx);
        }
        volatile
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        if !cx.on(params::PERSIST) {
            (stable.promised, stable.accepted) = (Ballot::default(), None);
            cx.say(|| "I no longer know what I promised and accepted.".to_owned());
        }
        Volatile::default()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Prepare(ballot) => rules::handle_prepare(node, from, ballot, cx),
            Message::Promise(ballot, accepted) => {
                rules::handle_promise(node, from, ballot, accepted, cx);
            }
            Message::Accept(ballot, value) => rules::handle_accept(node, from, ballot, value, cx),
            Message::Accepted(ballot) => rules::handle_accepted(node, from, ballot, cx),
            Message::Nack { ballot, promised } => rules::give_up(node, ballot, promised, cx),
            Message::Chosen(value) => rules::learn(node, value, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, Retry: Retry, cx: &mut Cx<'_>) {
        rules::start_ballot(node, cx);
    }
    fn on_command(node: &mut This<'_>, id: CommandId, Propose(own): &Propose, cx: &mut Cx<'_>) {
        node.volatile.waiting.push(id);
        rules::propose(node, *own, cx);
    }
}

fn words(accepted: &Accepted) -> String {
    format!("{} in ballot {}", accepted.value, accepted.ballot)
}
