//! Whether the clients that an algorithm runs itself are served.

use super::patience::{SECOND_US, seconds};
use crate::sim::sorted::SortedMap;
use crate::sim::{Choice, Clock, Event, NodeId, Status, World};

/// So many requests in a row without a success are no accident, even on a lossy line.
const ASKED_IN_VAIN: u32 = 12;
/// The same for the lost and late messages of a client that competes with others.
const SETBACKS: u32 = 6;
/// A message that takes longer than this is late, in microseconds.
const LATE_US: u64 = SECOND_US / 2;
/// A client no longer asks once it has been quiet for so many of its longest pauses.
const PAUSES: u64 = 4;

/// A message's part in the work: see [`Observe::exchange`](crate::sim::Observe::exchange).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Exchange {
    /// Its sender asks for work.
    Asks,
    /// If a client sends it, that client asks for its turn. Others may rightly come first, so only its
    /// lost and late messages count against it.
    Competes,
    /// Its receiver gets what it asked for, or a refusal that is the algorithm's job.
    Serves,
}

/// What a client has been through since its last success.
#[derive(Clone, Copy, Default)]
struct Unserved {
    since_us: u64,
    asked_us: u64,
    longest_pause_us: u64,
    asked: u32,
    /// `None` unless it competes.
    setbacks: Option<u32>,
}

impl Unserved {
    fn is_starved(&self, now_us: u64, patience_us: u64) -> bool {
        let keeps_asking = now_us - self.asked_us <= PAUSES * self.longest_pause_us + patience_us;
        let is_in_vain =
            self.setbacks.map_or(self.asked >= ASKED_IN_VAIN, |count| count >= SETBACKS);
        keeps_asking && is_in_vain && now_us - self.since_us > patience_us
    }
}

/// The clients that have asked since their last success.
#[derive(Clone, Default)]
pub(super) struct Clients(SortedMap<NodeId, Unserved>);

impl Clients {
    pub(super) fn take_in(&mut self, clock: &Clock, event: &Event) {
        let world = clock.world();
        let algorithm = world.algorithm();
        match (event.choice(), &event.message) {
            (None, _) => return,
            (Some(Choice::Crash(node)), _) => _ = self.0.remove(node),
            (Some(Choice::Deliver(id)), Some(flight)) => {
                if algorithm.exchange(&*flight.payload) == Some(Exchange::Serves) {
                    self.0.remove(&id.to);
                } else if event.time_us - flight.sent_us > LATE_US {
                    self.set_back([id.from, id.to]);
                }
            }
            // Other servers may stand in for one that is dead or cut off. Only the algorithm can tell.
            (Some(Choice::Drop(id)), _)
                if world.status(id.to) != Status::Down && !world.is_cut(id.from, id.to) =>
            {
                self.set_back([id.from, id.to]);
            }
            _ => {}
        }

        for flight in clock.sent().filter(|flight| flight.id.copy == 0) {
            let client = flight.id.from;
            let setbacks = match algorithm.exchange(&*flight.payload) {
                Some(Exchange::Asks) => None,
                Some(Exchange::Competes) if world.names().is_client(client) => Some(0),
                _ => continue,
            };
            let now_us = event.time_us;
            let first =
                Unserved { since_us: now_us, asked_us: now_us, setbacks, ..Unserved::default() };
            let unserved = self.0.get_or_insert_with(client, || first);
            unserved.longest_pause_us = unserved.longest_pause_us.max(now_us - unserved.asked_us);
            unserved.asked_us = now_us;
            unserved.asked = unserved.asked.saturating_add(1);
        }
    }

    /// What was seen, if a running client has kept asking for longer than this without a success.
    pub(super) fn stall(&self, world: &World, patience_us: u64) -> Option<String> {
        let now_us = world.now_us();
        let (node, unserved) = self.0.iter().find(|(node, unserved)| {
            world.status(**node) == Status::Up && unserved.is_starved(now_us, patience_us)
        })?;
        let name = world.names().full(*node);
        Some(format!(
            "no request from {name} has succeeded for {}",
            seconds(now_us - unserved.since_us)
        ))
    }

    fn set_back(&mut self, ends: [NodeId; 2]) {
        for node in ends {
            if let Some(Unserved { setbacks: Some(count), .. }) = self.0.get_mut(&node) {
                *count = count.saturating_add(1);
            }
        }
    }
}
