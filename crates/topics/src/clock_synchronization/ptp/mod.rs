//! The Precision Time Protocol: IEEE 1588-2019. A master tells its slaves the time through a switch that
//! holds packets up, and says for how long.
//!
//! ```text
//!   master                switch                slave
//!     t1 ── Sync ────────▶ holds it ───────────▶ t2
//!     t4 ◀──────────────── holds it ◀─ Delay_Req ── t3
//!        ── Delay_Resp(t4) ────────────────────▶     offset = ((t2 − t1) − (t4 − t3)) / 2
//! ```
//!
//! The switch is an end-to-end transparent clock. All clocks are one-step: a timestamp leaves in the
//! packet that it is of. The master is given; nobody elects it.

mod params;
mod rules;
mod show;
mod spec;

use super::discipline::Correction;
use crate::common::text::{clock_ms, ms};
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Context, Env, MessageKind, Messages, Never, Node, NodeId, ParamSpec, Protocol, Timers, Tone,
};
use spec::truth;

type Cx<'a> = Context<'a, Ptp>;

/// The protocol.
pub struct Ptp;

const MASTER: NodeId = NodeId(0);
const SWITCH: NodeId = NodeId(1);
const FIRST_SLAVE: u16 = 2;
/// When the master sends its first Sync, after it has started.
const FIRST_SYNC_US: u64 = 10_000;

/// What a node has in memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Volatile {
    /// The number of its last Sync.
    Master(u32),
    /// Packets that it holds, each in a place of its own.
    Switch(SortedMap<u16, Held>),
    Slave(Slave),
}

/// A packet in the switch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Held {
    pub packet: Packet,
    /// When it arrived, by the monotonic clock of the switch.
    pub since_us: i64,
}

/// A node that follows the master.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Slave {
    /// What makes a clock of its oscillator.
    pub correction: Correction,
    /// The last Sync, while the master has not answered.
    pub synced: Option<Synced>,
    /// The last complete exchange.
    pub last: Option<Measured>,
}

/// What a slave knows once a Sync has arrived.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Synced {
    pub number: u32,
    /// t1, t2 and t3.
    pub times: [i64; 3],
    pub corrected_us: i64,
}

/// A complete exchange.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Measured {
    pub number: u32,
    /// t1 to t4.
    pub times: [i64; 4],
    /// How long the Sync and the Delay_Req were in the switch, as it says.
    pub corrections_us: [i64; 2],
    /// How far the own oscillator is ahead of the master's clock.
    pub offset_us: i64,
}

/// What nodes send each other. The switch passes on what is not for itself.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Packet {
    /// The slave that it comes from or goes to.
    pub slave: NodeId,
    /// The number of the Sync that began the exchange.
    pub number: u32,
    /// Tells apart the requests after Syncs of one number, as their *sequenceId* does: t3, or 0 in a Sync.
    pub request: i64,
    /// How long it was held up on its way: the *correctionField*.
    pub corrected_us: i64,
    pub body: Body,
}

const SYNC: MessageKind = MessageKind::request(
    "Sync",
    "S",
    Tone::Leader,
    "The time at which it left the grandmaster: t1.",
);
const DELAY_REQ: MessageKind = MessageKind::request(
    "Delay_Req",
    "?",
    Tone::Candidate,
    "When does this packet reach the grandmaster?",
);
const DELAY_RESP: MessageKind =
    MessageKind::reply("Delay_Resp", "t4", Tone::Leader, "When the Delay_Req arrived: t4.");

impl Messages for Packet {
    const KINDS: &'static [MessageKind] = &[SYNC, DELAY_REQ, DELAY_RESP];

    fn kind(&self) -> &'static MessageKind {
        match self.body {
            Body::Sync(_) => &SYNC,
            Body::DelayReq => &DELAY_REQ,
            Body::DelayResp(_) => &DELAY_RESP,
        }
    }
    fn describe(&self) -> String {
        let held = ms(self.corrected_us);
        let slave = self.slave;
        match self.body {
            Body::Sync(t1) => {
                format!("Sync for clock {slave}: it left at {}, held for {held}", clock_ms(t1))
            }
            Body::DelayReq => format!("Delay_Req of clock {slave}, held for {held}"),
            Body::DelayResp(t4) => {
                format!(
                    "Delay_Resp for clock {slave}: it arrived at {}, held for {held}",
                    clock_ms(t4)
                )
            }
        }
    }
    fn label(&self) -> String {
        let word = match self.body {
            Body::Sync(_) => "Sync",
            Body::DelayReq => "Delay request",
            Body::DelayResp(_) => "Delay response",
        };
        word.to_owned()
    }
}

/// What a packet says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Body {
    /// "It is t1."
    Sync(i64),
    /// "When does this reach you?"
    DelayReq,
    /// "At t4."
    DelayResp(i64),
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    /// It is time for the next Sync.
    #[timer("Sync", "send a Sync now")]
    Sync,
    /// The packet in that place of the switch is next.
    #[timer("packet in the switch", "forward it now", first_code = 16)]
    Forward(u16),
}

impl Protocol for Ptp {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Packet;
    type Timer = Timer;
    type Command = Never;
    type Ghost = truth::Truth;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;
    const EVENTS_VERSION: u16 = 6;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        match cx.me() {
            MASTER => {
                cx.set_timer(Timer::Sync, FIRST_SYNC_US);
                Volatile::Master(0)
            }
            SWITCH => Volatile::Switch(SortedMap::new()),
            _ => Volatile::Slave(Slave::default()),
        }
    }
    fn on_message(node: &mut Node<'_, Self>, _: NodeId, packet: &Packet, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, packet.body) {
            (Volatile::Switch(held), _) => rules::hold(held, *packet, cx),
            (Volatile::Master(_), Body::DelayReq) => rules::answer(*packet, cx),
            (Volatile::Slave(slave), Body::Sync(t1)) => rules::ask(slave, *packet, t1, cx),
            (Volatile::Slave(slave), Body::DelayResp(t4)) => {
                rules::measure(slave, *packet, t4, cx);
            }
            _ => {}
        }
    }
    fn on_timer(node: &mut Node<'_, Self>, timer: Timer, cx: &mut Cx<'_>) {
        match (&mut *node.volatile, timer) {
            (Volatile::Master(number), Timer::Sync) => rules::send_syncs(number, cx),
            (Volatile::Switch(held), Timer::Forward(place)) => rules::forward(held, place, cx),
            _ => {}
        }
    }
}
