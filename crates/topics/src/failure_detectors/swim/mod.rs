//! SWIM's failure detector: in each period a node probes one other, and if no answer comes, asks a few
//! more to probe it too (Das, Gupta & Motivala 2002, sections 3.1 and 4.3).
//!
//! ```text
//!   0 ── Ping ──▶ 1           no Ack in time?    0 ── PingReq ──▶ 2 ── Ping ──▶ 1
//!   0 ◀── Ack ─── 1                              0 ◀─── Ack ───── 2 ◀── Ack ─── 1
//! ```
//!
//! In SWIM the others hear of a failure by gossip, and a member that is suspected may defend itself.
//! That is lesson 14; here each node believes its own probes only.

mod params;
mod rules;
mod show;
mod spec;

use super::classes::Suspects;
use engine::sim::sorted::SortedSet;
use engine::sim::{Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers};

type Cx<'a> = Context<'a, Swim>;
type This<'a> = Node<'a, Swim>;

/// The protocol.
pub struct Swim;

/// What nodes send each other. A node that only helps keeps nothing: each message says for whom it is.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// “Are you there?”
    #[request("P", Follower)]
    #[says("Ping for node {asker}, its period {period}")]
    Ping {
        /// Who wants to know.
        asker: NodeId,
        /// In which of its periods.
        period: u32,
    },
    /// “It doesn't answer me. Please ping it for me.”
    #[request("PR", Pending)]
    #[says("PingReq: ping node {target} for me, in my period {period}")]
    #[label("Ping node {target}")]
    PingReq {
        /// Whom.
        target: NodeId,
        /// In which period of the asker.
        period: u32,
    },
    /// “I am here”, or “it is”.
    #[reply("OK", Good)]
    #[says("Ack for node {asker}, its period {period}: node {target} is there")]
    #[label("Node {target} is up")]
    Ack {
        /// Who wanted to know.
        asker: NodeId,
        /// In which of its periods.
        period: u32,
        /// Who is there.
        target: NodeId,
    },
}

/// What survives a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {
    /// The present period, from 1. If a restart reused a number, an old answer would fit it.
    pub period: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    /// Those still to be probed in this pass; the next is the last.
    pub left: Vec<NodeId>,

    /// The probe of this period.
    pub probe: Option<Probe>,
    /// Those whose last probe failed.
    pub suspected: SortedSet<NodeId>,
    /// Probes that are over, and how many of them failed.
    pub probes: (u32, u32),
}

/// A probe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Probe {
    /// Who is probed.
    pub target: NodeId,
    /// The answer that counted.
    pub answer: Option<Answer>,
}

/// An answer to a probe.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Answer {
    /// The period whose Ping it answers.
    pub period: u32,
    /// Who passed it on, or the target itself.
    pub by: NodeId,
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// The end of the period.
    #[timer("period", "begin the next period now")]
    Period,
    /// The direct answer.
    #[timer("patience", "give up the direct answer now")]
    Patience,
}

impl Suspects for Swim {
    fn suspects(memory: &Memory, other: NodeId) -> bool {
        memory.suspected.contains(&other)
    }
}

impl Protocol for Swim {
    type Stable = Disk;
    type Volatile = Memory;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = spec::Story;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 3;

    fn blank_disk(_: &Env<'_>) -> Disk {
        Disk::default()
    }
    fn on_start(_: &mut Disk, cx: &mut Cx<'_>) -> Memory {
        // Periods of different nodes need not begin together.
        cx.set_timer_between(Timer::Period, 0, cx.us(params::PERIOD));
        Memory::default()
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Ping { asker, period } => rules::answer(from, asker, period, cx),
            Message::PingReq { target, period } => rules::help(from, target, period, cx),
            Message::Ack { asker, period, target } if asker == cx.me() => {
                rules::handle_ack(node, target, Answer { period, by: from }, cx);
            }
            Message::Ack { asker, .. } => rules::pass_on(asker, *message, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Period => {
                rules::end_period(node, cx);
                rules::begin_period(node, cx);
            }
            Timer::Patience => rules::ask_for_help(node, cx),
        }
    }
}
