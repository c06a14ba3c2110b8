//! How computers that can only ask each other set their clocks: Cristian, "Probabilistic Clock
//! Synchronization", 1989; Gusella & Zatti, the time service of Berkeley UNIX, 1989; Mills et al.,
//! NTP version 4, RFC 5905, 2010.
//!
//! ```text
//!   Request(T1) ─▶           a client, or the master of Berkeley, asks
//!   Answer(T1, T2, T3) ◀─    the clock of the other, and how long the question was there
//!   Adjust(by) ─▶            Berkeley only: what the master tells the others
//! ```
//!
//! A node has an oscillator that runs as it pleases, and a correction that makes a clock of it. What it
//! measures is how far others are ahead of the oscillator, so a measurement stays good while the
//! clock is corrected.

mod params;
mod rules;
mod show;
mod spec;

use super::discipline::Correction;
use super::exchange::Exchange;
use super::readings::signed_ms;
use crate::common::text::clock_ms;
use engine::sim::sorted::SortedMap;
use engine::sim::{
    Context, Env, Messages, Never, Node, NodeId, ParamSpec, Params, Protocol, Timers,
};
use spec::truth;

type Cx<'a> = Context<'a, Synchronization>;
type This<'a> = Node<'a, Synchronization>;

/// The most servers and clients together.
pub(super) const NODES_MAX: u16 = 8;

/// The protocol.
pub struct Synchronization;

/// When a node first asks for the time, after it has started.
const FIRST_POLL_US: u64 = 10_000;

/// What a node has in memory. Nothing is on disk: NTP keeps the drift of its oscillator there, which
/// nobody measures here.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Volatile {
    /// What makes a clock of the oscillator.
    pub correction: Correction,
    /// Polls of each node since its last usable answer.
    pub missed: SortedMap<NodeId, u8>,
    /// Requests without an answer: when the latest one to each node left, by the own oscillator.
    pub asked: SortedMap<NodeId, i64>,
    /// The last exchanges with each node, the latest at the end.
    pub exchanges: SortedMap<NodeId, Vec<Measured>>,
    /// What the node says of its own error.
    pub claim: Option<Claim>,
    /// Whom it does not believe.
    pub falsetickers: Vec<NodeId>,
    /// Every server has answered, and no majority agrees.
    pub is_undecided: bool,
    /// It is a time server: its oscillator is a reference clock.
    pub is_reference: bool,
}

/// A server is unreachable after this many polls without an answer (RFC 5905, §13).
const MISSED_MAX: u8 = 8;

impl Volatile {
    fn can_reach(&self, server: NodeId) -> bool {
        self.missed.get(&server).is_none_or(|missed| *missed <= MISSED_MAX)
    }

    fn stratum(&self) -> u8 {
        if self.is_reference { 1 } else { self.claim.map_or(UNSYNCHRONIZED, |claim| claim.stratum) }
    }

    fn error_us(&self, params: &Params, now_us: i64) -> Option<i64> {
        Some(self.claim?.error_us(params, &self.correction, now_us))
    }
}

/// An exchange, and what the node made of it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Measured {
    pub exchange: Exchange,
    /// How far the other clock is ahead of the own oscillator.
    pub offset_us: i64,
    /// The correction that was part of the other clock then.
    pub told_us: i64,
    pub root: Root,
}

/// How far a clock is from a reference clock (RFC 5905, §7.3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Root {
    /// 1 with a reference clock, and one more for each server in between.
    pub stratum: u8,
    /// The most that the clock can be wrong. NTP sends this in two parts, root delay and root dispersion.
    pub distance_us: i64,
}

/// The stratum of a clock that does not know the time.
const UNSYNCHRONIZED: u8 = 16;

/// "At that moment of my oscillator I knew the true time to within this."
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Claim {
    pub since_us: i64,
    pub error_us: i64,
    pub stratum: u8,
}

impl Claim {
    /// The error that the node admits to: that of its last measurement, plus possible drift since, plus
    /// what it has yet to correct.
    fn error_us(&self, params: &Params, correction: &Correction, now_us: i64) -> i64 {
        let drifted_us = params::drifted_us(params, now_us - self.since_us);
        self.error_us + drifted_us + correction.pending_us(now_us).abs()
    }
}

/// What nodes send each other.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Messages)]
pub enum Message {
    /// What time is it?
    #[request("?", Candidate)]
    #[says("What time is it? Sent at T1 = {} (uncorrected)", clock_ms(*t1))]
    #[label("What time?")]
    Request { t1: i64 },
    /// When the request arrived and when the answer left, by the server's clock.
    #[reply("T", Leader)]
    #[says(
        "Asked at T1 = {} (uncorrected); heard at T2 = {}; answered at T3 = {}; stratum {}",
        clock_ms(*t1),
        clock_ms(*t2),
        clock_ms(*t3),
        root.stratum
    )]
    #[label("It is {}", time_of_day(*t3))]
    Answer { t1: i64, t2: i64, t3: i64, told_us: i64, root: Root },
    /// How much the node should adjust its clock.
    ///
    /// `told_us` comes back from the answer that the master went by.
    #[request("±", Good)]
    #[says("Change your clock by {}", signed_ms(*by_us))]
    #[label("Adjust {}", signed_ms(*by_us))]
    Adjust { by_us: i64, told_us: i64 },
}

/// What nodes wait for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Timers)]
pub enum Timer {
    #[timer("poll", "ask for the time now")]
    Poll,
    /// The master of Berkeley has waited long enough for answers.
    #[timer("average", "average now")]
    Average,
}

impl Protocol for Synchronization {
    type Stable = ();
    type Volatile = Volatile;
    type Message = Message;
    type Timer = Timer;
    type Command = Never;
    type Ghost = truth::Truth;

    const PARAMS: &'static [ParamSpec] = params::PARAMS;

    fn blank_disk(_: &Env<'_>) {}
    fn on_start((): &mut (), cx: &mut Cx<'_>) -> Volatile {
        cx.set_timer(Timer::Poll, FIRST_POLL_US);
        rules::blank(cx)
    }
    fn on_message(node: &mut This<'_>, from: NodeId, message: &Message, cx: &mut Cx<'_>) {
        match *message {
            Message::Request { t1 } => rules::answer(node, from, t1, cx),
            Message::Answer { t1, t2, t3, told_us, root } => {
                rules::measure(node, from, [t1, t2, t3, told_us], root, cx)
            }
            Message::Adjust { by_us, told_us } => rules::adjust(node, by_us, told_us, cx),
        }
    }
    fn on_timer(node: &mut This<'_>, timer: Timer, cx: &mut Cx<'_>) {
        match timer {
            Timer::Poll => rules::poll(node, cx),
            Timer::Average => rules::average(node, cx),
        }
    }
}

/// What the clocks show as the run begins, in milliseconds of the day.
const NOON_MS: i64 = 12 * 3_600_000;

/// A clock's reading, as its face shows it: "12:00:07.004".
fn time_of_day(clock_us: i64) -> String {
    let ms = (NOON_MS + (clock_us + 500).div_euclid(1_000)).rem_euclid(2 * NOON_MS);
    let seconds = ms / 1_000;
    format!("{}:{:02}:{:02}.{:03}", seconds / 3_600, seconds / 60 % 60, seconds % 60, ms % 1_000)
}
