//! Membership by gossip: Das, Gupta & Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process
//! Group Membership Protocol", 2002.
//!
//! ```text
//!   each period    Ping ─▶ a random member            Ack ◀─
//!   no answer      PingReq ─▶ k others ─▶ Ping ─▶ it   Ack ◀─ by way of them
//!   still none     the member is suspected; if nobody refutes that in time, it is declared dead
//! ```
//!
//! Every message carries a few updates: who is alive, suspected, or dead. Failure detection is section 3
//! of the paper, updates on pings and suspicion are section 4.

mod news;
mod params;
mod rules;
mod show;
mod spec;

use engine::sim::sorted::SortedMap;
use engine::sim::{
    Context, Env, Messages, Never, Node, NodeId, ParamSpec, Protocol, TimerInfo, Timers, list,
};
use news::News;
use spec::views::Views;

type Cx<'a> = Context<'a, Swim>;
type This<'a> = Node<'a, Swim>;

/// The largest group.
pub const MEMBERS_MAX: u16 = 10;

/// The protocol.
pub struct Swim;

/// What survives a crash.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Stable {
    /// Raised by the member itself, and by nobody else.
    pub incarnation: u32,
    /// The number of the last period. If a restart reused one, an old answer would fit it.
    pub period: u32,
}

/// What a crash takes.
#[derive(Clone, PartialEq, Hash, Debug, Default)]
pub struct Volatile {
    /// What it thinks of the others.
    pub members: SortedMap<NodeId, News>,
    /// Updates that it still passes on, by whom they are about, each with how often it was sent.
    pub updates: SortedMap<NodeId, u32>,
    /// Members that it has not pinged yet in this pass over the list.
    pub turn: Vec<NodeId>,

    /// Whom it has pinged in this period, until there is an answer.
    pub waits_for: Option<NodeId>,
}

/// Updates, each about one member.
pub type Updates = Vec<(NodeId, News)>;

/// What members send each other.
#[derive(Clone, PartialEq, Hash, Debug, Messages)]
pub enum Message {
    /// Are you there? It carries updates too.
    ///
    /// Sent on behalf of `asker`, whose period has that number.
    #[request("P", Follower)]
    #[says("Ping for node {asker}; {}", about(updates))]
    Ping { asker: NodeId, period: u32, updates: Updates },
    /// Please ping that member for me.
    #[request("PR", Pending)]
    #[says("Please ping node {target}; {}", about(updates))]
    #[label("Ping node {target}")]
    PingReq { target: NodeId, period: u32, updates: Updates },
    /// The member is there. It carries updates too.
    #[reply("OK", Good)]
    #[says("Node {member} is there; {}", about(updates))]
    #[label("Node {member} is up")]
    Ack { member: NodeId, asker: NodeId, period: u32, updates: Updates },
}

fn about(updates: &Updates) -> String {
    list(updates.iter().map(|(member, news)| format!("node {member} is {news}")), "no updates")
}

/// What members wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Timer {
    /// The next period.
    Period,
    /// The answer to a ping.
    Answer,
    /// That member is suspected until then.
    Suspicion(NodeId),
}

const SUSPICION_CODES: u32 = 16;

impl Timers for Timer {
    const PLAIN: &'static [(Self, TimerInfo)] = &[
        (Timer::Period, TimerInfo { name: "period", action: "begin the next period" }),
        (Timer::Answer, TimerInfo { name: "answer", action: "stop waiting for the answer" }),
    ];

    fn code(self) -> u32 {
        match self {
            Timer::Period => 0,
            Timer::Answer => 1,
            Timer::Suspicion(member) => SUSPICION_CODES + u32::from(member.0),
        }
    }
    fn with_argument(code: u32) -> Option<(Self, TimerInfo)> {
        let member = NodeId(u16::try_from(code.checked_sub(SUSPICION_CODES)?).ok()?);
        Some((Timer::Suspicion(member), *SUSPICIONS.get(member.index())?))
    }
}

/// For each member of the largest group.
const SUSPICIONS: [TimerInfo; MEMBERS_MAX as usize] = [
    TimerInfo { name: "suspicion of node 0", action: "declare node 0 dead" },
    TimerInfo { name: "suspicion of node 1", action: "declare node 1 dead" },
    TimerInfo { name: "suspicion of node 2", action: "declare node 2 dead" },
    TimerInfo { name: "suspicion of node 3", action: "declare node 3 dead" },
    TimerInfo { name: "suspicion of node 4", action: "declare node 4 dead" },
    TimerInfo { name: "suspicion of node 5", action: "declare node 5 dead" },
    TimerInfo { name: "suspicion of node 6", action: "declare node 6 dead" },
    TimerInfo { name: "suspicion of node 7", action: "declare node 7 dead" },
    TimerInfo { name: "suspicion of node 8", action: "declare node 8 dead" },
    TimerInfo { name: "suspicion of node 9", action: "declare node 9 dead" },
];

impl Protocol for Swim {
    type Stable = Stable;
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = Views;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) -> Stable {
        Stable::default()
    }
    fn on_start(_: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        cx.set_timer(Timer::Period, cx.us(params::PERIOD));
        let members = cx.peers().map(|peer| (peer, News::default())).collect();
        Volatile { members, ..Volatile::default() }
    }
    fn on_restart(stable: &mut Stable, cx: &mut Cx<'_>) -> Volatile {
        let mut volatile = Self::on_start(stable, cx);
        rules::come_back(&mut Node { stable, volatile: &mut volatile }, cx);
        volatile
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        let (Message::Ping { updates, .. }
        | Message::PingReq { updates, .. }
        | Message::Ack { updates, .. }) = message;
        rules::take_in(node, updates, cx);
        match *message {
            Message::Ping { asker, period, .. } => {
                rules::handle_ping(node, from, asker, period, cx);
            }
            Message::PingReq { target, period, .. } => {
                rules::handle_ping_req(node, from, target, period, cx);
            }
            Message::Ack { member, asker, period, .. } => {
                rules::handle_ack(node, member, asker, period, cx);
            }
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Period => rules::begin_period(node, cx),
            Timer::Answer => rules::ask_others(node, cx),
            Timer::Suspicion(member) => rules::end_suspicion(node, member, cx),
        }
    }
}
