//! All customers of a run: their open requests, and what is due when. The clock makes a step of each
//! thing that is due.

use super::route::{Home, Route, Way};
use super::{Customers, FIRST_VALUE, Leg, Store, Use, Visit};
use crate::sim::account::{Account, Reply};
use crate::sim::network::Network;
use crate::sim::rng::{self, Luck, Purpose};
use crate::sim::sorted::SortedMap;
use crate::sim::{CommandId, MessageId, NodeId, Outcome, Status, World, limits};
use std::collections::VecDeque;
use std::rc::Rc;

/// How long a customer waits before it tries a node at a guess, in microseconds.
const PAUSE_US: u64 = 50_000;
/// It follows this many referrals in a row without that pause.
const REFERRALS: u8 = 2;

#[derive(Clone, Copy)]
enum Due {
    /// The customer makes this request.
    Begin,
    /// It sends the request again, after a refusal.
    Send(NodeId),
    Arrive(NodeId),
    /// The node's answer arrives.
    Answer(NodeId, Reply),
    /// The node's refusal arrives, with the node that it names.
    Refusal(NodeId, Option<NodeId>),
    Timeout,
}

/// A request, without the step that it is at.
#[derive(Clone, Copy)]
struct Request {
    place: u8,
    k: u32,
    writes: Option<u32>,
}

impl Request {
    fn at(self, leg: Leg) -> Visit {
        Visit { place: self.place, k: self.k, writes: self.writes, leg }
    }
    fn id(self) -> CommandId {
        self.at(Leg::Sends(NodeId(0))).id()
    }
}

/// A request whose customer still waits.
#[derive(Clone, Copy)]
struct Open {
    request: Request,
    began_us: u64,
    /// The node that was asked last.
    node: NodeId,
    tries: u8,
}

/// The crowd as the clock sees it: see [`Equipment`](super::Equipment).
pub(in crate::sim) trait Clientele {
    fn copy(&self) -> Box<dyn Clientele>;
    /// When its next step is due, in virtual microseconds.
    fn next_us(&mut self, now_us: u64) -> Option<u64>;
    /// Does the customer's part of the step that [`next_us`](Self::next_us) has found.
    fn step(&mut self, world: &World, network: &Network, account: &mut Account) -> Option<Visit>;
    /// Puts a node's answer on its way, if it is for a customer who still waits.
    fn carry(
        &mut self,
        answer: &(CommandId, Outcome),
        node: NodeId,
        world: &World,
        network: &Network,
    );
    /// Releases what has waited at a node that resumes or crashes.
    fn unpark(&mut self, node: NodeId, now_us: u64);
}

impl Clone for Box<dyn Clientele> {
    fn clone(&self) -> Self {
        self.copy()
    }
}

#[derive(Clone)]
struct Crowd {
    seed: u64,
    customers: Customers,
    store: &'static Store,
    homes: Rc<[Home]>,
    /// For each place, the routes of reads and of writes.
    routes: Vec<[Route; 2]>,
    open: SortedMap<CommandId, Open>,
    /// In order of time, and among equal times in order of arrival.
    queue: VecDeque<(u64, Request, Due)>,
    /// What waits at paused nodes.
    parked: Vec<(NodeId, Request)>,
    next_value: u32,
}

/// `None` if the world has no customers.
pub(super) fn gather(world: &World, seed: u64) -> Option<Box<dyn Clientele>> {
    let customers = world.params().customers()?;
    let store = world.algorithm().store()?;
    let servers = (store.servers)(world.nodes());
    let homes = world.places().into_iter().map(|place| Home::new(place.nodes, servers));
    let homes: Rc<[Home]> = homes.collect();

    let mut crowd = Crowd {
        seed,
        customers,
        store,
        routes: vec![Default::default(); homes.len()],
        homes,
        open: SortedMap::new(),
        queue: VecDeque::new(),
        parked: Vec::new(),
        next_value: FIRST_VALUE,
    };
    for place in 0..crowd.homes.len() {
        crowd.expect_request(limits::narrow(place), 0, 0);
    }
    Some(Box::new(crowd))
}

impl Clientele for Crowd {
    fn copy(&self) -> Box<dyn Clientele> {
        Box::new(self.clone())
    }

    fn next_us(&mut self, now_us: u64) -> Option<u64> {
        loop {
            let (time_us, request, due) = self.queue.front()?;
            // A request still arrives after its customer has given up.
            if matches!(due, Due::Begin | Due::Arrive(_)) || self.open.contains_key(&request.id()) {
                return Some(now_us.max(*time_us));
            }
            self.queue.pop_front();
        }
    }

    fn step(&mut self, world: &World, network: &Network, account: &mut Account) -> Option<Visit> {
        let (_, mut request, due) = self.queue.pop_front()?;
        let home = &self.homes[usize::from(request.place)];
        let leg = match due {
            Due::Begin => {
                let node = self.begin(&mut request, world, account);
                self.send(request, node, world, network)
            }
            Due::Send(node) => self.send(request, node, world, network),
            Due::Arrive(node) if home.is_cut(world, Way::To(node)) => Leg::Misses(node),
            Due::Arrive(node) => match world.status(node) {
                Status::Up => Leg::Reaches(node),
                Status::Down => Leg::Misses(node),
                Status::Paused => {
                    self.parked.push((node, request));
                    Leg::Waits(node)
                }
            },
            Due::Answer(node, _) | Due::Refusal(node, _) if home.is_cut(world, Way::From(node)) => {
                Leg::Misses(node)
            }
            Due::Answer(_, reply) => self.end(request, reply, world, account)?,
            Due::Refusal(node, named) => match self.try_elsewhere(request, node, named, world) {
                true => Leg::Refused(node),
                false => self.end(request, Reply::Refused, world, account)?,
            },
            Due::Timeout => {
                let node = self.open.get(&request.id())?.node;
                route(&mut self.routes, request).time_out(node, world.now_us());
                self.end(request, Reply::Silence, world, account)?
            }
        };
        Some(request.at(leg))
    }

    fn carry(
        &mut self,
        (id, outcome): &(CommandId, Outcome),
        node: NodeId,
        world: &World,
        network: &Network,
    ) {
        let Some(open) = self.open.get(id).copied() else { return };
        let is_write = open.request.writes.is_some();
        let due = match outcome {
            Outcome::Done(answer) => {
                Due::Answer(node, Reply::of(self.store, world, node, is_write, *answer))
            }
            Outcome::Refused(_) => {
                let named = (self.store.instead)(world, node, is_write);
                Due::Refusal(node, named.filter(|named| *named != node))
            }
        };
        self.travel(open, Way::From(node), due, world, network);
    }

    fn unpark(&mut self, node: NodeId, now_us: u64) {
        let waiting = Vec::from_iter(self.parked.extract_if(.., |(at, _)| *at == node));
        for (_, request) in waiting {
            self.expect(now_us, request, Due::Arrive(node));
        }
    }
}

impl Crowd {
    /// Decides what a request does, and returns whom to ask.
    fn begin(&mut self, request: &mut Request, world: &World, account: &mut Account) -> NodeId {
        let now_us = world.now_us();
        let bits = self.draw(Purpose::Reading, *request, NodeId(0), 0);
        if rng::below(bits, 100) >= u64::from(self.customers.read_percent) {
            request.writes = Some(self.next_value);
            self.next_value += 1;
        }

        let request = *request;
        let what = Use { key: 0, writes: request.writes.map(u64::from) };
        account.begin(request.id(), Some(request.place), Some(what), world.moment());
        self.expect_request(request.place, request.k + 1, now_us);
        self.expect(now_us + self.customers.timeout_us(), request, Due::Timeout);

        let home = &self.homes[usize::from(request.place)];
        let node = route(&mut self.routes, request).first(home, world);
        self.open.insert(request.id(), Open { request, began_us: now_us, node, tries: 0 });
        node
    }

    fn send(&mut self, request: Request, node: NodeId, world: &World, network: &Network) -> Leg {
        if let Some(open) = self.open.get_mut(&request.id()) {
            open.node = node;
            open.tries = open.tries.saturating_add(1);
            let open = *open;
            self.travel(open, Way::To(node), Due::Arrive(node), world, network);
        }
        Leg::Sends(node)
    }

    /// Plans the next try after a refusal. Returns `false` if too little time is left for one.
    fn try_elsewhere(
        &mut self,
        request: Request,
        refuser: NodeId,
        named: Option<NodeId>,
        world: &World,
    ) -> bool {
        let Some(open) = self.open.get(&request.id()).copied() else { return false };
        let home = &self.homes[usize::from(request.place)];
        let route = route(&mut self.routes, request);
        let named = route.follow(home, world, named);
        let node = named.unwrap_or_else(|| route.after(home, refuser));

        let pause_us = if named.is_some() && open.tries <= REFERRALS { 0 } else { PAUSE_US };
        let time_us = world.now_us() + pause_us;
        // A try in the last quarter would likely time out, and turn a certain failure into a doubt.
        let has_time = time_us - open.began_us <= self.customers.timeout_us() * 3 / 4;
        if has_time {
            self.expect(time_us, request, Due::Send(node));
        }
        has_time
    }

    fn end(
        &mut self,
        request: Request,
        reply: Reply,
        world: &World,
        account: &mut Account,
    ) -> Option<Leg> {
        self.open.remove(&request.id());
        account.end(request.id(), reply, world.moment(), world).map(Leg::Ends)
    }

    /// Draws whether a message arrives, and when.
    fn travel(&mut self, open: Open, way: Way, due: Due, world: &World, network: &Network) {
        let home = &self.homes[usize::from(open.request.place)];
        let Some(conditions) = home.conditions(world, network, way) else { return };
        let (Way::To(node) | Way::From(node)) = way;
        let trip = open.tries.wrapping_mul(2) + u8::from(way == Way::From(node));

        let draw = |purpose| self.draw(purpose, open.request, node, trip);
        if !rng::happens(draw(Purpose::TripLoss), conditions.loss_ppm) {
            let travel_us = conditions.latency.draw(draw(Purpose::Trip));
            self.expect(world.now_us() + travel_us, open.request, due);
        }
    }

    /// The gap between a customer's requests is even, give or take a half.
    fn expect_request(&mut self, place: u8, k: u32, now_us: u64) {
        let request = Request { place, k, writes: None };
        let mean_us = 1_000_000 * self.homes.len() as u64 / u64::from(self.customers.per_s);
        let bits = self.draw(Purpose::Gap, request, NodeId(0), 0);
        self.expect(now_us + rng::between(bits, mean_us / 2, mean_us * 3 / 2), request, Due::Begin);
    }

    fn expect(&mut self, time_us: u64, request: Request, due: Due) {
        let index = self.queue.partition_point(|(other_us, ..)| *other_us <= time_us);
        self.queue.insert(index, (time_us, request, due));
    }

    fn draw(&self, purpose: Purpose, request: Request, node: NodeId, trip: u8) -> u64 {
        let from = NodeId(request.place.into());
        Luck::new(self.seed, purpose).message(MessageId {
            from,
            to: node,
            k: request.k,
            copy: trip,
        })
    }
}

fn route(routes: &mut [[Route; 2]], request: Request) -> &mut Route {
    &mut routes[usize::from(request.place)][usize::from(request.writes.is_some())]
}
