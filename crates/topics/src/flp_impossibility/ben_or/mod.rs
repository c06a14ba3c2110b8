//! Ben-Or's randomized consensus (Ben-Or, "Another Advantage of Free Choice: Completely
//! Asynchronous Agreement Protocols", PODC 1983), protocol A, for n nodes of which t < n/2 may
//! crash.
//!
//! There is no timer in it: a node waits for votes, never for time.
//!
//! ```text
//!   round r:  Report(r, x) ─▶ all     wait for n − t      more than n/2 say v: propose v, else "?"
//!             Proposal(r, v) ─▶ all   wait for n − t      more than t say v: decide v
//!                                                         some says v: x := v;   none does: x := a coin
//! ```
//!
//! Without its coin, a node that saw no proposal takes the value of the lowest-numbered node that
//! it heard. Such a protocol is deterministic and keeps agreement and validity; so by the theorem of
//! Fischer, Lynch and Paterson a scheduler can keep it from ever deciding.
//!
//! A node that decides tells all others and stops, where the paper's goes on voting; and one that
//! is restarted goes on from its disk, where the paper's stays down.

mod params;
mod rules;
mod show;
mod spec;

use super::consensus::{self, Bit, Consensus};
use super::spec::past::Past;
use engine::sim::{
    Context, Env, MessageKind, Messages, Never, Node, NodeId, ParamSpec, Params, Protocol, Tone,
    list,
};
use params::{FLIP_COIN, INPUTS};

/// The protocol.
pub struct BenOr;

/// The two phases of a round.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Phase {
    /// Reports are gathered.
    #[default]
    Report,
    /// Proposals are gathered.
    Proposal,
}

/// A vote of a node, which is its message of a phase of a round.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Vote {
    /// r, from 1.
    pub round: u32,
    /// Which of the round's two votes.
    pub phase: Phase,
    /// Whose.
    pub from: NodeId,
    /// The value; `None` is "?", which only a proposal may be.
    pub value: Option<Bit>,
}

/// All of a node. It is on disk, so a crash takes nothing.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// What the node was given to propose.
    pub input: Bit,
    /// x, its value now.
    pub x: Bit,
    /// r, from 1; 0 before the start.
    pub round: u32,
    /// Where in the round it is.
    pub phase: Phase,
    /// What it takes without a coin: the value reported by the lowest-numbered node that it heard
    /// in this round.
    pub lowest: Bit,
    /// Votes of this phase and of later ones, sorted, its own among them.
    pub votes: Vec<Vote>,
    /// The value and the round in which it decided.
    pub decided: Option<(Bit, u32)>,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// (1, r, x): "my value is x".
    Report {
        /// r.
        round: u32,
        /// x.
        value: Bit,
    },
    /// (2, r, v, D): "more than half of all nodes reported v"; or (2, r, ?): "neither value had a
    /// majority".
    Proposal {
        /// r.
        round: u32,
        /// v, or `None` for "?".
        value: Option<Bit>,
    },
    /// The sender has decided. Not in the paper, where nodes go on voting forever.
    Decided {
        /// The round in which the first node did.
        round: u32,
        /// The value.
        value: Bit,
    },
}

// A kind for each value, so that the moving marks show it.
const REPORT_0: MessageKind = report("Report 0", "R0", 0);
const REPORT_1: MessageKind = report("Report 1", "R1", 1);
const PROPOSAL_0: MessageKind = proposal("Proposal 0", "P0", 0);
const PROPOSAL_1: MessageKind = proposal("Proposal 1", "P1", 1);
const NO_PROPOSAL: MessageKind = MessageKind::request(
    "Proposal ?",
    "P?",
    Tone::Candidate,
    "(2, r, ?): neither value was reported by more than half of all nodes.",
);
const DECIDED_0: MessageKind = decided("Decided 0", "D0");
const DECIDED_1: MessageKind = decided("Decided 1", "D1");

const fn report(name: &'static str, short: &'static str, value: Bit) -> MessageKind {
    let help = "(1, r, x): the sender's value in this round.";
    MessageKind::request(name, short, Tone::Series(value), help)
}
const fn proposal(name: &'static str, short: &'static str, value: Bit) -> MessageKind {
    let help = "(2, r, v, D): more than half of all nodes reported v in this round.";
    MessageKind::request(name, short, Tone::Series(value), help)
}
const fn decided(name: &'static str, short: &'static str) -> MessageKind {
    MessageKind::request(name, short, Tone::Good, "The sender has decided, and stops.")
}

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[REPORT_0, REPORT_1, PROPOSAL_0, PROPOSAL_1, NO_PROPOSAL, DECIDED_0, DECIDED_1];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Report { value: 0, .. } => &REPORT_0,
            Message::Report { .. } => &REPORT_1,
            Message::Proposal { value: Some(0), .. } => &PROPOSAL_0,
            Message::Proposal { value: Some(_), .. } => &PROPOSAL_1,
            Message::Proposal { value: None, .. } => &NO_PROPOSAL,
            Message::Decided { value: 0, .. } => &DECIDED_0,
            Message::Decided { .. } => &DECIDED_1,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Report { round, value } => format!("Report {value} of round {round}"),
            Message::Proposal { round, value } => {
                format!("Proposal {} of round {round}", value_words(*value))
            }
            Message::Decided { round, value } => format!("Decided {value} in round {round}"),
        }
    }
    fn label(&self) -> String {
        match self {
            Self::Report { value, .. } => format!("I hold {value}"),
            Self::Proposal { value: Some(value), .. } => format!("I propose {value}"),
            Self::Proposal { value: None, .. } => "No majority".to_owned(),
            Self::Decided { value, .. } => format!("Decided {value}"),
        }
    }
}

impl Consensus for BenOr {
    fn input(stable: &Stable) -> Bit {
        stable.input
    }
    fn round(stable: &Stable) -> u32 {
        stable.round
    }
    fn decided(stable: &Stable) -> Option<(Bit, u32)> {
        stable.decided
    }
    fn flips_coins(params: &Params) -> bool {
        params.on(FLIP_COIN)
    }
}

impl Protocol for BenOr {
    type Stable = Stable;
    type Volatile = ();
    type Message = Message;
    /// There are no timers.
    type Timer = Never;
    type Command = Never;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn is_reliable(_: &Message) -> bool {
        true
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        let input = consensus::input(env.params.choice(INPUTS), env.me);
        Stable { input, x: input, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Context<'_, Self>) {
        rules::start_round(stable, 1, cx);
        rules::go_on(stable, cx);
    }
    fn on_restart(_: &mut Stable, cx: &mut Context<'_, Self>) {
        cx.say(|| "It goes on from what is on its disk.".to_owned());
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        let vote = match *message {
            Message::Report { round, value } => {
                Vote { round, phase: Phase::Report, from, value: Some(value) }
            }
            Message::Proposal { round, value } => {
                Vote { round, phase: Phase::Proposal, from, value }
            }
            Message::Decided { round, value } => {
                return rules::handle_decided(node.stable, value, round, cx);
            }
        };
        rules::handle_vote(node.stable, vote, cx);
    }
    fn on_timer(_: &mut Node<'_, Self>, timer: Never, _: &mut Context<'_, Self>) {
        match timer {}
    }
}

fn value_words(value: Option<Bit>) -> String {
    list(value, "?")
}
