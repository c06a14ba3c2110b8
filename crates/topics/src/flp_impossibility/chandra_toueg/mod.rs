//! Consensus with a rotating coordinator and a failure detector that may be wrong (Chandra & Toueg,
//! "Unreliable Failure Detectors for Reliable Distributed Systems", JACM 43(2), 1996, figure 6),
//! for n nodes of which f < n/2 may crash.
//!
//! The detector is the one of figure 10, with heartbeats and growing timeouts. Agreement does not
//! depend on it. That all decide does: eventually it must be right about some node (◇S).
//!
//! ```text
//!   round r, coordinator c:
//!   1  all ─▶ c   (r, estimate, ts)
//!   2  c ─▶ all   of ⌈(n+1)/2⌉ estimates, one with the largest ts
//!   3  all ─▶ c   ack, having adopted it with ts := r;   or nack, if the detector suspects c
//!   4  c          ⌈(n+1)/2⌉ replies, all acks: R-broadcast the decision
//! ```
//!
//! Coordinators take turns from node 0, where the paper's first is its second process. In the paper
//! a crashed process stays down; here a node that is restarted goes on from
//! its disk. What a node sends itself counts immediately.

mod params;
mod rules;
mod show;
mod spec;

use super::consensus::{self, Bit, Consensus};
use super::spec::past::Past;
use engine::sim::{
    Context, Env, MessageKind, Messages, Never, Node, NodeId, ParamSpec, Protocol, TimerInfo,
    Timers, Tone,
};
use params::INPUTS;
use rules::detector;
pub use rules::detector::Detector;

/// The protocol.
pub struct ChandraToueg;

/// Where a node is in its round, by the numbers of figure 6. Phase 1 takes no time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum Phase {
    /// 2: the coordinator gathers estimates.
    Estimates,
    /// 3: for the coordinator's proposal.
    #[default]
    Proposal,
    /// 4: the coordinator gathers replies.
    Replies,
}

/// What a message of a round says.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Body {
    /// Phase 1, to the coordinator.
    Estimate {
        /// The sender's estimate.
        value: Bit,
        /// The round in which it adopted that; 0 for its input.
        ts: u32,
    },
    /// Phase 2, of the coordinator to all.
    Proposal {
        /// Its estimate.
        value: Bit,
    },
    /// Phase 3: the sender has adopted it.
    Ack,
    /// Phase 3: the sender suspects the coordinator.
    Nack,
}

/// A message of a round, as it lies in the inbox.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Received {
    /// r.
    pub round: u32,
    /// What it says.
    pub body: Body,
    /// The sender.
    pub from: NodeId,
}

/// All of a node but its detector. It is on disk, so a crash takes none of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Stable {
    /// What the node was given to propose.
    pub input: Bit,
    /// estimate_p.
    pub estimate: Bit,
    /// ts_p: the round in which it adopted its estimate.
    pub ts: u32,
    /// r_p, from 1; 0 before the start.
    pub round: u32,
    /// Where in the round it is.
    pub phase: Phase,
    /// What has arrived of this round and of later ones, sorted, with what the node sent itself.
    pub inbox: Vec<Received>,
    /// The value and the round in which it was settled.
    pub decided: Option<(Bit, u32)>,
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// (p, r, …).
    Round {
        /// r.
        round: u32,
        /// The rest.
        body: Body,
    },
    /// "p-is-alive".
    Alive,
    /// (p, r, estimate, decide), by R-broadcast: each node passes the first copy on.
    Decide {
        /// r.
        round: u32,
        /// The decision.
        value: Bit,
    },
}

// A kind for each value, so that the moving marks show it.
const ESTIMATE_0: MessageKind = estimate("Estimate 0", "E0", 0);
const ESTIMATE_1: MessageKind = estimate("Estimate 1", "E1", 1);
const PROPOSAL_0: MessageKind = proposal("Proposal 0", "P0", 0);
const PROPOSAL_1: MessageKind = proposal("Proposal 1", "P1", 1);
const ACK: MessageKind =
    MessageKind::reply("Ack", "ack", Tone::Good, "Phase 3: the sender has adopted the proposal.");
const NACK: MessageKind =
    MessageKind::reply("Nack", "no", Tone::Bad, "Phase 3: the sender suspects the coordinator.");
const ALIVE: MessageKind = MessageKind::request(
    "Alive",
    "up",
    Tone::Neutral,
    "The sender is alive: for the failure detectors.",
);
const DECIDE_0: MessageKind = decide("Decide 0", "D0");
const DECIDE_1: MessageKind = decide("Decide 1", "D1");

const fn estimate(name: &'static str, short: &'static str, value: Bit) -> MessageKind {
    let help = "Phase 1: the sender's estimate, and the round in which it adopted it.";
    MessageKind::request(name, short, Tone::Series(value), help)
}
const fn proposal(name: &'static str, short: &'static str, value: Bit) -> MessageKind {
    let help = "Phase 2: what the coordinator proposes to adopt.";
    MessageKind::request(name, short, Tone::Series(value), help)
}
const fn decide(name: &'static str, short: &'static str) -> MessageKind {
    let help = "A majority has adopted this value. Each node passes the news on once.";
    MessageKind::request(name, short, Tone::Good, help)
}

impl Messages for Message {
    const KINDS: &'static [MessageKind] =
        &[ESTIMATE_0, ESTIMATE_1, PROPOSAL_0, PROPOSAL_1, ACK, NACK, ALIVE, DECIDE_0, DECIDE_1];

    fn kind(&self) -> &'static MessageKind {
        match self {
            Message::Round { body, .. } => match body {
                Body::Estimate { value: 0, .. } => &ESTIMATE_0,
                Body::Estimate { .. } => &ESTIMATE_1,
                Body::Proposal { value: 0 } => &PROPOSAL_0,
                Body::Proposal { .. } => &PROPOSAL_1,
                Body::Ack => &ACK,
                Body::Nack => &NACK,
            },
            Message::Alive => &ALIVE,
            Message::Decide { value: 0, .. } => &DECIDE_0,
            Message::Decide { .. } => &DECIDE_1,
        }
    }
    fn describe(&self) -> String {
        match self {
            Message::Round { round, body } => format!("{} of round {round}", body_words(body)),
            Message::Alive => "Alive".to_owned(),
            Message::Decide { round, value } => format!("Decide {value} in round {round}"),
        }
    }

    fn label(&self) -> String {
        match self {
            Message::Round { body: Body::Ack, .. } => "Adopted".to_owned(),
            Message::Round { body: Body::Nack, .. } => "I suspect you".to_owned(),
            _ => self.kind().name.to_owned(),
        }
    }
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The next "p-is-alive".
    Heartbeat,
    /// That node has been silent for Δ.
    Silence(NodeId),
}

const SILENCE_CODES: u32 = 16;

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] =
        &[(Timer::Heartbeat, TimerInfo { name: "heartbeat", action: "send a heartbeat now" })];

    fn code(self) -> u32 {
        match self {
            Timer::Heartbeat => 0,
            Timer::Silence(node) => SILENCE_CODES + u32::from(node.0),
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        let node = NodeId(u16::try_from(code.checked_sub(SILENCE_CODES)?).ok()?);
        let info = SILENCES
            .get(node.index())
            .copied()
            .unwrap_or(TimerInfo { name: "silence", action: "suspect it" });
        Some((Timer::Silence(node), info))
    }
}

/// For each node of the largest cluster.
const SILENCES: [TimerInfo; 7] = [
    TimerInfo { name: "silence of node 0", action: "suspect node 0" },
    TimerInfo { name: "silence of node 1", action: "suspect node 1" },
    TimerInfo { name: "silence of node 2", action: "suspect node 2" },
    TimerInfo { name: "silence of node 3", action: "suspect node 3" },
    TimerInfo { name: "silence of node 4", action: "suspect node 4" },
    TimerInfo { name: "silence of node 5", action: "suspect node 5" },
    TimerInfo { name: "silence of node 6", action: "suspect node 6" },
];

impl Consensus for ChandraToueg {
    fn input(stable: &Stable) -> Bit {
        stable.input
    }
    fn round(stable: &Stable) -> u32 {
        stable.round
    }
    fn decided(stable: &Stable) -> Option<(Bit, u32)> {
        stable.decided
    }
}

impl Protocol for ChandraToueg {
    type Stable = Stable;
    type Volatile = Detector;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Past;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    /// The next heartbeat says the same as a lost one, and they would pile up at a crashed node.
    fn is_reliable(message: &Message) -> bool {
        *message != Message::Alive
    }

    fn blank_disk(env: &Env<'_>) -> Stable {
        let input = consensus::input(env.params.choice(INPUTS), env.me);
        Stable { input, estimate: input, ..Stable::default() }
    }
    fn on_start(stable: &mut Stable, cx: &mut Context<'_, Self>) -> Detector {
        let mut detector = Detector::start(cx);
        let node = &mut Node { stable, volatile: &mut detector };
        rules::phase_1(node, 1, cx);
        rules::go_on(node, cx);
        detector
    }
    fn on_restart(_: &mut Stable, cx: &mut Context<'_, Self>) -> Detector {
        cx.say(|| "It goes on from what is on its disk.".to_owned());
        Detector::start(cx)
    }
    fn on_message(
        node: &mut Node<'_, Self>,
        from: NodeId,
        message: &Message,
        cx: &mut Context<'_, Self>,
    ) {
        match *message {
            Message::Round { round, body } => {
                rules::receive(node, Received { round, body, from }, cx)
            }
            Message::Alive => detector::handle_alive(node, from, cx),
            Message::Decide { round, value } => rules::r_deliver(node, value, round, cx),
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Context<'_, Self>) {
        match timer {
            Timer::Heartbeat => detector::say_alive(cx),
            Timer::Silence(silent) => {
                detector::suspect(node, silent, cx);
                rules::go_on(node, cx);
            }
        }
    }
}

fn body_words(body: &Body) -> String {
    match body {
        Body::Estimate { value, ts } => format!("Estimate {value} with ts {ts}"),
        Body::Proposal { value } => format!("Proposal {value}"),
        Body::Ack => "Ack".to_owned(),
        Body::Nack => "Nack".to_owned(),
    }
}
