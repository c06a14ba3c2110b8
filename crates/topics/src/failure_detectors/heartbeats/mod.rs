//! Heartbeats: every node tells all others again and again that it is alive, and each of them decides
//! for itself how much silence is too much.
//!
//! ```text
//!   heartbeat ──▶ learn from it: gap since the last one, delay
//!                 how long may it be silent now?  ──▶ timer
//!   timer ends ─▶ suspect          heartbeat after all ─▶ trust again
//! ```
//!
//! All detectors of the lesson are this one with another answer to that question: a timeout (Chandra &
//! Toueg 1996, figure 10), the time at which the next heartbeat is due (Chen, Toueg & Aguilera 2002), or
//! the moment at which φ reaches a threshold (Hayashibara et al. 2004).

mod params;
mod rules;
mod show;
mod spec;
mod watch;

use super::classes::Suspects;
use crate::common::text::whole_ms;
use engine::sim::{
    Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, TimerInfo, Timers,
};
use watch::Watch;

type Cx<'a> = Context<'a, Heartbeats>;
type This<'a> = Node<'a, Heartbeats>;

/// The protocol.
pub struct Heartbeats;

/// “I am alive.”
///
/// The paper's "p-is-alive".
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
#[request("hb", Follower)]
#[says("Heartbeat {number}, sent at {}", whole_ms(*sent_us))]
#[label("Heartbeat")]
pub struct Heartbeat {
    /// When its sender started, by its own clock. After a restart this is another.
    pub born_us: i64,
    /// Counted from that start.
    pub number: u32,
    /// When it was sent, by the clock of its sender.
    pub sent_us: i64,
}

/// All of a node: nothing needs to survive a crash.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Memory {
    /// When it started, by its own clock.
    pub born_us: i64,
    /// Heartbeats that it has sent.
    pub sent: u32,
    /// What it knows of each node, by number. Its own entry is unused.
    pub watches: Vec<Watch>,
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The next heartbeat of its own.
    Heartbeat,
    /// A heartbeat of that node.
    Silence(NodeId),
}

const SILENCE_CODES: u32 = 16;

/// For each node of the largest cluster.
const SILENCES: [TimerInfo; 5] = [
    TimerInfo { name: "silence of node 0", action: "suspect node 0" },
    TimerInfo { name: "silence of node 1", action: "suspect node 1" },
    TimerInfo { name: "silence of node 2", action: "suspect node 2" },
    TimerInfo { name: "silence of node 3", action: "suspect node 3" },
    TimerInfo { name: "silence of node 4", action: "suspect node 4" },
];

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
        Some((Timer::Silence(node), *SILENCES.get(node.index())?))
    }
}

impl Suspects for Heartbeats {
    fn suspects(memory: &Memory, other: NodeId) -> bool {
        memory.watches.get(other.index()).is_some_and(|watch| watch.suspected_us.is_some())
    }
}

impl Protocol for Heartbeats {
    type Stable = ();
    type Volatile = Memory;
    type Message = Heartbeat;
    type Timer = Timer;
    type Command = Never;
    type Ghost = spec::Story;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 4;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start(stable: &mut (), cx: &mut Cx<'_>) -> Memory {
        let born_us = cx.clock_us();
        let watch = Watch::new(cx.monotonic_us(), cx.us(params::INTERVAL));
        let watches = vec![watch; usize::from(cx.nodes())];
        let mut memory = Memory { born_us, sent: 0, watches };
        let node = &mut Node { stable, volatile: &mut memory };
        rules::send_heartbeat(node, cx);
        for other in cx.peers() {
            rules::listen(node, other, cx);
        }
        memory
    }
    fn on_message(node: &mut This<'_>, from: NodeId, beat: &Heartbeat, cx: &mut Cx<'_>) {
        rules::handle_heartbeat(node, from, *beat, cx);
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Heartbeat => rules::send_heartbeat(node, cx),
            Timer::Silence(silent) => rules::suspect(node, silent, cx),
        }
    }
}
