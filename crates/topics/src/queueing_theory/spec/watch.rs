//! What an observer sees who reads every message: who stands in which line, and how many customers
//! each server has.

use super::past::Past;
use super::target::Unserved;
use super::{desk, stations};
use crate::queueing_theory::Queueing;
use crate::queueing_theory::params::{self, COMPARED, Dispatch, ROOM};
use crate::queueing_theory::round_trip::RoundTrips;
use crate::queueing_theory::rules::desk::position;
use crate::queueing_theory::state::{DISPATCHER, FIRST_SERVER, Message, server};
use engine::sim::{NodeId, Status, Transition};
use std::collections::VecDeque;

/// The lines of customers, as the messages show them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Watch {
    /// By node: the customers there, in order of arrival.
    lines: Vec<VecDeque<u32>>,
    /// By server: the customers there, on their way there, or whose answer is on its way back.
    open: Vec<u32>,
    pub(super) breach: Option<Breach>,
    /// A bit for each server that has been idle beside the shared queue since this round began. It is 0
    /// between two rounds.
    pub round: u32,
    pub unserved: Unserved,
    pub round_trips: RoundTrips,
    pub past: Past,
}

/// What went wrong in the last step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Breach {
    /// A customer went to the first server, with so many customers, although the second had fewer.
    Longer(u32, (NodeId, u32), (NodeId, u32)),
    /// At this node, the first customer was served before the second.
    Overtook(NodeId, u32, u32),
    /// This node let a customer in without room.
    NoRoom(NodeId, u32),
}

type Step<'a> = Transition<'a, Queueing>;

impl Watch {
    pub fn observe(&mut self, seen: &Step<'_>) {
        self.breach = None;
        self.round_trips.observe(seen);
        self.lines.resize(seen.nodes().into(), VecDeque::new());
        self.open.resize(seen.nodes().saturating_sub(FIRST_SERVER).into(), 0);
        if let Some((id, _)) = seen.dropped().filter(|(_, lost)| **lost != Message::Ready) {
            self.close(id.from.max(id.to), 1);
        }
        let mut crashed = 0;
        if let Some(node) = seen.crashed() {
            crashed = std::mem::take(&mut self.lines[node.index()]).len();
            self.close(node, crashed as u32);
        }
        match seen.actor() {
            Some(DISPATCHER) => self.dispatch(seen),
            Some(node) if node.0 >= FIRST_SERVER => self.serve(node, seen),
            _ => {}
        }
        let longest = self.lines.iter().map(VecDeque::len).max().unwrap_or(0);
        let is_dropped =
            matches!(seen.dropped(), Some((_, Message::Arrival { .. } | Message::Serve { .. })));
        let lost = crashed as u64 + u64::from(is_dropped);
        self.unserved.observe(seen, lost, longest);
        // The first in a server's line is being served.
        let waiting = |(node, line): (usize, &VecDeque<u32>)| {
            line.len().saturating_sub(usize::from(node != DISPATCHER.index()))
        };
        self.past.observe(seen, lost, self.lines.iter().enumerate().map(waiting));

        let mut idle = 0;
        if !self.lines[DISPATCHER.index()].is_empty() {
            let works = |id| seen.disk(id).is_some_and(|disk| !disk.is_failing);
            let free = stations(seen).filter(|(id, station)| station.present() == 0 && works(*id));
            idle = free.map(|(id, _)| 1 << id.0).sum();
        }
        self.round = if self.round == 0 { idle } else { self.round & idle };
    }

    fn close(&mut self, node: NodeId, customers: u32) {
        if node.0 >= FIRST_SERVER {
            let open = &mut self.open[position(node)];
            *open = open.saturating_sub(customers);
        }
    }

    /// A customer leaves a line, and should be the first in it.
    fn take(&mut self, node: NodeId, number: u32) {
        let line = &mut self.lines[node.index()];
        let Some(place) = line.iter().position(|other| *other == number) else { return };
        if place > 0 {
            self.breach = Some(Breach::Overtook(node, number, line[0]));
        }
        line.remove(place);
    }

    fn serve(&mut self, node: NodeId, seen: &Step<'_>) {
        match (seen.delivered(), seen.sent().next()) {
            (Some((_, Message::Serve { number, .. })), None) => {
                let line = &mut self.lines[node.index()];
                line.push_back(*number);
                let is_shared = params::dispatch(seen.params()) == Dispatch::Shared;
                if !is_shared && is_beyond_room(line.len(), seen) {
                    self.breach = Some(Breach::NoRoom(node, *number));
                }
            }
            (_, Some((_, Message::Done { number, .. }))) => self.take(node, *number),
            _ => {}
        }
    }

    fn dispatch(&mut self, seen: &Step<'_>) {
        let is_shared = params::dispatch(seen.params()) == Dispatch::Shared;
        let mut arrived = None;
        match seen.delivered() {
            Some((_, Message::Arrival { number })) => arrived = Some(*number),
            Some((_, Message::Ready)) | None => {}
            Some((id, _)) => self.close(id.from, 1),
        }
        let queued = arrived.filter(|_| is_shared);
        self.lines[DISPATCHER.index()].extend(queued);
        let mut sent = seen.sent().peekable();
        while let Some((id, Message::Serve { number, .. })) = sent.next() {
            // The one who has just arrived is sent last.
            if arrived.is_some() && !is_shared && sent.peek().is_none() {
                self.compare(*number, id.to, seen);
            } else {
                self.take(DISPATCHER, *number);
            }
            self.open[position(id.to)] += 1;
        }
        let Some((number, desk)) = queued.zip(desk(seen)) else { return };
        let line = &mut self.lines[DISPATCHER.index()];
        if line.len() > desk.queue.len() {
            // It was turned away, which takes no message.
            line.pop_back();
        } else if is_beyond_room(line.len() + self.open.iter().sum::<u32>() as usize, seen) {
            self.breach = Some(Breach::NoRoom(DISPATCHER, number));
        }
    }

    /// The best of d different servers has no more customers than d − 1 others. A recent error counts
    /// as a customer.
    fn compare(&mut self, number: u32, to: NodeId, seen: &Step<'_>) {
        let servers = self.open.len();
        let compared = match params::dispatch(seen.params()) {
            Dispatch::Shortest => servers,
            Dispatch::BestOf => servers.min(seen.params().count(COMPARED) as usize),
            _ => return,
        };
        let errors = |node| {
            desk(seen).map_or(0, |desk| desk.errors.iter().filter(|(of, _)| *of == node).count())
        };
        let load = |node| (node, self.open[position(node)] + errors(node) as u32);
        let chosen = load(to);
        // A server that has crashed or is cut off has no customers, but it is no better choice.
        let is_usable = |node: &NodeId| {
            let world = seen.world();
            world.status(*node) != Status::Down
                && !world.is_cut(DISPATCHER, *node)
                && !world.is_cut(*node, DISPATCHER)
        };
        let fewer =
            (0..servers).map(server).filter(is_usable).map(load).filter(|(_, has)| *has < chosen.1);
        if fewer.clone().count() > servers - compared
            && let Some(best) = fewer.min_by_key(|(_, has)| *has)
        {
            self.breach = Some(Breach::Longer(number, chosen, best));
        }
    }
}

fn is_beyond_room(customers: usize, seen: &Step<'_>) -> bool {
    (1..customers).contains(&(seen.params().count(ROOM) as usize))
}
