//! What an observer sees of each breaker: its state, the calls that leave, and how they end.

use crate::circuit_breaker::breaker::{Results, State};
use crate::circuit_breaker::guarded_calls::params::{self, CALLS_PER_S, Health};
use crate::circuit_breaker::guarded_calls::{
    Caller, Calls, Message, SERVICE, Status, Timer, Volatile,
};
use engine::sim::sorted::SortedMap;
use engine::sim::{NodeId, Timers, Transition};

/// Enough to take in the slow end of a latency that varies.
const LATENCIES_KEPT: usize = 8;

/// How a breaker went against one of its rules.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Breach {
    /// It let a call through while it was open.
    SentWhileOpen,
    /// It is half-open, and has let this many calls through.
    Crowd(u32),
    /// It opened after this many results.
    Hasty(u32),
    /// It counted the result of a call that it had let through in an earlier state.
    Stray,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Watch {
    callers: SortedMap<NodeId, CallerRecord>,
    /// What the last step showed.
    pub breach: Option<(NodeId, Breach)>,
    /// A bit for each breaker that should have closed since this round began, and has not. It is 0
    /// between two rounds.
    pub round: u32,
    /// For each caller, how long its last calls and answers took, the latest first. An open breaker
    /// sends nothing, so the traffic of others must not displace them.
    latencies_us: SortedMap<NodeId, [u64; LATENCIES_KEPT]>,
}

/// A breaker since it last changed its state.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
struct CallerRecord {
    state: State,
    /// The numbers of the calls under way that left in this state.
    own: Vec<u32>,
    /// Those of the calls under way that left before.
    earlier: Vec<u32>,
    /// How many of this state's calls have ended with a result about the service.
    results: u32,
    /// The trial calls that the settings allowed when this state began.
    permits: u32,
    /// The sum of its window after its last step.
    window: Results,
}

impl Watch {
    pub fn observe(&mut self, seen: &Transition<'_, Calls>) {
        self.breach = None;
        if let Some(flight) = seen.step().message.filter(|_| seen.delivered().is_some()) {
            let caller = if flight.id.from == SERVICE { flight.id.to } else { flight.id.from };
            self.note_latency(caller, seen.time_us().saturating_sub(flight.sent_us));
        }
        if let Some(node) = seen.actor() {
            if let Some(Volatile::Caller(caller)) = seen.memory(node) {
                let watched = self.callers.get_or_insert_with(node, CallerRecord::default);
                self.breach = watched.follow(caller, seen).map(|breach| (node, breach));
            } else {
                self.callers.remove(&node);
            }
        }
        let is_due = params::health(seen.params()) == Health::Healthy
            && seen.params().count(CALLS_PER_S) > 0;
        let keeps_calling = |node| {
            let mut timers = seen.world().slot(node).into_iter().flat_map(|slot| slot.timers());
            timers.any(|timer| timer.code == Timer::NextCall.code())
        };
        let owed = self.callers.iter().map(|(node, watched)| {
            u32::from(is_due && watched.state != State::Closed && keeps_calling(*node)) << node.0
        });
        let owed = owed.sum();
        self.round = if self.round == 0 { owed } else { self.round & owed };
    }

    fn note_latency(&mut self, caller: NodeId, latency_us: u64) {
        // No time passes in the Explorer, where a message that changes nothing must leave no trace here.
        if latency_us == 0 && self.latencies_us.get(&caller).is_none() {
            return;
        }

        let latencies_us = self.latencies_us.get_or_insert_with(caller, Default::default);
        latencies_us.rotate_right(1);
        latencies_us[0] = latency_us;
    }

    /// How long a call of this caller and its answer may take at present.
    pub fn round_trip_us(&self, caller: NodeId) -> u64 {
        2 * self.latencies_us.get(&caller).into_iter().flatten().copied().max().unwrap_or(0)
    }

    /// Whether a call that left in its breaker's present state is under way.
    pub fn awaits_own_call(&self, node: NodeId) -> bool {
        self.callers.get(&node).is_some_and(|watched| !watched.own.is_empty())
    }
}

impl CallerRecord {
    /// Takes in a step of its caller.
    fn follow(&mut self, caller: &Caller, seen: &Transition<'_, Calls>) -> Option<Breach> {
        let (state, window) = (caller.breaker.state, caller.breaker.seen());
        let settings = params::settings(seen.params());
        let mut breach = None;
        let end = |numbers: &mut Vec<u32>| {
            let before = numbers.len();
            numbers.retain(|number| caller.calls.iter().any(|call| call.number == *number));
            numbers.len() < before
        };
        let says_nothing =
            matches!(seen.delivered(), Some((_, Message::Answer(_, Status::BadRequest))));
        self.results += u32::from(end(&mut self.own) && !says_nothing);
        if end(&mut self.earlier) && (state, window) != (self.state, self.window) {
            breach = Some(Breach::Stray);
        } else if (self.state, state) == (State::Closed, State::Open)
            && self.results < settings.needed()
        {
            breach = Some(Breach::Hasty(self.results));
        }
        if state != self.state {
            self.earlier.append(&mut self.own);
            (self.state, self.results, self.permits) = (state, 0, settings.trials);
        }
        self.window = window;
        if let Some((_, Message::Call(number))) = seen.sent().next() {
            self.own.push(*number);
            let calls = self.results.saturating_add(self.own.len() as u32);
            match state {
                State::Open => breach = Some(Breach::SentWhileOpen),
                State::HalfOpen if calls > self.permits => breach = Some(Breach::Crowd(calls)),
                _ => {}
            }
        }
        breach
    }
}
