//! Which kinds of message still get through since the faults last changed.
//!
//! A request that only ever reaches a dead server leaves no open job behind, so a promise of progress
//! may not see it. Here it shows as a route on which every message is lost.

use crate::sim::sorted::{SortedMap, SortedSet};
use crate::sim::{Choice, Clock, Event, Flight, MessageId, NodeId, Status, World};

/// How many of the latest arrivals show which links are in use.
const LINKS_KEPT: usize = 8;

/// A kind of message, and the kind of node that it is for.
type Route = (u16, &'static str);

#[derive(Clone, Default)]
pub(super) struct Traffic {
    /// When a fault last began or ended; `None` before the first.
    changed_us: Option<u64>,
    /// When a message last arrived, or else the last change.
    arrived_us: u64,
    /// The longest time without an arrival since the last change.
    silence_us: u64,
    /// The senders and receivers of the messages that arrived last, the latest first.
    links: [Option<(NodeId, NodeId)>; LINKS_KEPT],
    /// When a message was last lost.
    lost_us: Option<u64>,
    /// The routes on which a message has arrived that was sent since the last change.
    open: SortedSet<Route>,
    /// The nodes at which one has.
    reached: SortedSet<NodeId>,
    /// For the other routes: since when they lose messages, and one that shows why.
    losing: SortedMap<Route, (u64, MessageId)>,
}

fn route(world: &World, flight: &Flight) -> Route {
    (world.algorithm().kind(&*flight.payload), world.names().noun(flight.id.to))
}

impl Traffic {
    /// A fault has begun or ended.
    pub(super) fn change(&mut self, now_us: u64) {
        self.changed_us = Some(now_us);
        self.arrived_us = now_us;
        self.silence_us = 0;
        self.open.clear();
        self.reached.clear();
    }

    /// When a fault last began or ended, in virtual microseconds.
    pub(super) fn changed_us(&self) -> u64 {
        self.changed_us.unwrap_or(0)
    }

    /// Whether a message was lost, or a fault began or ended, at that moment or later.
    pub(super) fn is_disturbed_since(&self, time_us: u64) -> bool {
        self.lost_us.max(self.changed_us) >= Some(time_us)
    }

    pub(super) fn take_in(&mut self, world: &World, event: &Event) {
        match event.choice() {
            Some(Choice::Drop(_)) => self.lost_us = Some(event.time_us),
            Some(Choice::Deliver(id)) if id.from != id.to => {
                self.links.rotate_right(1);
                self.links[0] = Some((id.from, id.to));
            }
            _ => {}
        }
        let (Some(changed_us), Some(flight)) = (self.changed_us, &event.message) else { return };
        let route = route(world, flight);
        match event.choice() {
            Some(Choice::Deliver(id)) => {
                self.silence_us = self.silence_us.max(event.time_us - self.arrived_us);
                self.arrived_us = event.time_us;
                self.losing.remove(&route);
                if flight.sent_us > changed_us {
                    self.open.insert(route);
                    self.reached.insert(id.to);
                }
            }
            Some(Choice::Drop(id)) if !self.open.contains(&route) => {
                let (_, example) = self.losing.get_or_insert_with(route, || (event.time_us, *id));
                // The reason that the reader sees should not alternate between two faults.
                let MessageId { from, to, .. } = *example;
                let is_down = world.status(to) == Status::Down && !world.names().is_client(to);
                if !world.is_cut(from, to) && !is_down {
                    *example = *id;
                }
            }
            _ => {}
        }
    }

    /// The median round trips on the fastest and the slowest link in use, as the network is now.
    pub(super) fn round_trips_us(&self, clock: &Clock) -> [u64; 2] {
        let median_us = |from, to| clock.network().conditions(from, to).latency.draw(u64::MAX / 2);
        let trip_us = |&(from, to): &(NodeId, NodeId)| median_us(from, to) + median_us(to, from);
        let trips_us = || self.links.iter().flatten().map(trip_us);
        [trips_us().min().unwrap_or(0), trips_us().max().unwrap_or(0)]
    }

    /// Whether any node but these has got a new message.
    pub(super) fn reaches_others_than(&self, nodes: &[NodeId]) -> bool {
        self.reached.iter().any(|node| !nodes.contains(node))
    }

    /// The messages of routes that have let nothing through since `before_us`, or longer.
    fn stopped<'a>(&'a self, world: &'a World, before_us: u64) -> impl Iterator<Item = MessageId> {
        let lost = self.losing.values().filter(move |(since_us, _)| *since_us < before_us);
        // What goes around may get through at first, and then pile up at a paused node. A retry
        // that breaks the silence changes nothing about that.
        let silence_us = self.silence_us.max(world.now_us() - self.arrived_us);
        let is_silent = silence_us > 2 * (world.now_us() - before_us);
        let parked = world.in_flight_unordered().filter(move |flight| {
            flight.sent_us < before_us
                && world.status(flight.id.to) == Status::Paused
                && (is_silent || !self.open.contains(&route(world, flight)))
        });
        lost.map(|(_, id)| *id).chain(parked.map(|flight| flight.id).min())
    }

    /// A sender and a receiver on a route that is closed because a node has stopped or a link is
    /// cut. A client that has stopped wants nothing.
    pub(super) fn blocked(&self, world: &World, before_us: u64) -> Option<(NodeId, NodeId)> {
        let mut links = self.stopped(world, before_us).map(|id| (id.from, id.to));
        links.find(|(from, to)| match world.status(*to) {
            Status::Up => world.is_cut(*from, *to),
            _ => !world.names().is_client(*to),
        })
    }

    /// Whether a route is closed because the network loses all of its messages.
    pub(super) fn is_all_lost(&self, clock: &Clock, before_us: u64) -> bool {
        let mut stopped = self.stopped(clock.world(), before_us);
        stopped.any(|id| clock.network().conditions(id.from, id.to).loss_ppm >= 1_000_000)
    }
}
