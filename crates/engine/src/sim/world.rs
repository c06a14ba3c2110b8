//! Nodes, messages in flight, armed timers. A world changes in one way only: [`World::apply`].
//!
//! A world has no schedule: any message in flight may arrive next, and any armed timer may fire. A
//! driver chooses which. Nodes are copy-on-write (`Rc`), so cloning a world is cheap.

mod apply;
mod enabled;
pub(crate) mod exchange;
mod local_clock;
mod slot;
mod step;
mod wake;

pub use local_clock::LocalClock;
pub(super) use slot::NEVER;
pub use slot::{Slot, Status, TimerSlot};
pub use step::Step;

use super::account::{Account, Moment};
use super::erased::{Algorithm, Env, Part, PartsOf, Payload};
use super::flights::Flights;
use super::hash::{finish, fold, stable_hash};
use super::protocol::Protocol;
use super::sorted::{SortedMap, SortedSet};
use super::{
    Broken, CommandId, DisplayNames, Error, MessageId, Names, NodeId, Operation, Params, TimerId,
    limits,
};
use std::cell::Cell;
use std::rc::Rc;

/// A message in flight.
#[derive(Clone)]
pub struct Flight {
    /// Its name.
    pub id: MessageId,
    /// What it says.
    pub payload: Rc<dyn Payload>,
    /// When it was sent, in true microseconds.
    pub sent_us: u64,
    /// The step whose handler sent it.
    pub cause: u64,
    /// When its flight ends (`u64::MAX` if held back). Set by the driver.
    pub ends_us: u64,
    /// Whether it will be lost at that time. Set by the driver.
    pub will_be_lost: bool,
}

/// Which links let nothing through.
#[derive(Clone, Copy)]
struct LinkState<'a> {
    cuts: &'a SortedSet<(NodeId, NodeId)>,
    groups: &'a [u8],
}

impl LinkState<'_> {
    #[inline(always)]
    fn is_cut(self, from: NodeId, to: NodeId) -> bool {
        (!self.groups.is_empty() && self.groups.get(from.index()) != self.groups.get(to.index()))
            || (!self.cuts.is_empty() && self.cuts.contains(&(from, to)))
    }
}

/// What a message's fate depends on, besides the network's conditions.
#[derive(Clone, Copy)]
pub(super) struct Way<'a> {
    /// Whether its link lets nothing through at present.
    pub(super) is_cut: bool,
    pub(super) algorithm: &'static dyn Algorithm,
    pub(super) params: &'a Params,
}

impl Way<'_> {
    /// Whether a cut loses this message.
    #[inline(always)]
    pub(super) fn loses(self, flight: &Flight) -> bool {
        self.is_cut && !self.algorithm.is_reliable(&*flight.payload)
    }
}

/// Schedules the messages and timers that a step creates. The world passes each one directly, which
/// saves a lookup.
pub(super) trait Driver {
    /// A message is on its way, in that place of the table of flights.
    fn sent(&mut self, flight: &mut Flight, place: usize, way: Way<'_>, now_us: u64);
    /// A timer was armed at `node`, whose local clock is `clock`.
    fn armed(&mut self, node: NodeId, timer: &mut TimerSlot, clock: &LocalClock, now_us: u64);
}

/// Nodes + messages in flight + armed timers.
#[derive(Clone)]
pub struct World {
    algorithm: &'static dyn Algorithm,
    params: Rc<Params>,
    now_us: u64,
    steps: u64,
    deliveries: u64,
    slots: Vec<Rc<Slot>>,
    flights: Flights,
    /// Copies made so far of a message, by the original's name.
    copies: Rc<SortedMap<MessageId, u8>>,
    cuts: Rc<SortedSet<(NodeId, NodeId)>>,
    /// The group of each node; empty when there is no partition.
    groups: Rc<Vec<u8>>,
    operations: Rc<Vec<Operation>>,
    ghost: Option<Rc<Box<dyn Part>>>,
    /// The clock keeps it. Other drivers have none.
    pub(super) account: Option<Rc<Account>>,
    /// They change only the words about the run.
    pub(super) display_names: DisplayNames,
}

impl World {
    /// A world of `nodes` nodes that are all down, on blank disks. `checked` keeps the ghost that
    /// invariants and facts need.
    pub fn new(
        algorithm: &'static dyn Algorithm,
        nodes: u16,
        params: Params,
        checked: bool,
    ) -> Result<Self, Error> {
        if nodes == 0 || nodes > limits::NODES_MAX {
            return Err(Error::limit("nodes", limits::NODES_MAX));
        }
        let slots = (0..nodes)
            .map(|i| {
                let env = Env { me: NodeId(i), nodes, params: &params, clock_us: 0 };
                Rc::new(Slot {
                    parts: algorithm.blank(&env),
                    status: Status::Down,
                    clock: LocalClock::default(),
                    started: false,
                    timers: Vec::new(),
                    sent: Vec::new(),
                    asked: 0,
                    hash: Cell::new(0),
                })
            })
            .collect();
        Ok(World {
            algorithm,
            params: Rc::new(params),
            now_us: 0,
            steps: 0,
            deliveries: 0,
            slots,
            flights: Flights::default(),
            copies: Rc::default(),
            cuts: Rc::default(),
            groups: Rc::default(),
            operations: Rc::default(),
            ghost: checked.then(|| Rc::new(algorithm.ghost())),
            account: None,
            display_names: DisplayNames::NONE,
        })
    }
    /// The algorithm that the nodes run.
    pub fn algorithm(&self) -> &'static dyn Algorithm {
        self.algorithm
    }
    /// Size of the membership.
    pub fn nodes(&self) -> u16 {
        limits::narrow(self.slots.len())
    }
    /// What its nodes are called.
    pub fn names(&self) -> Names {
        let nodes = self.nodes();
        let cast = self.algorithm.cast(nodes, &self.params);
        self.algorithm.names(nodes).with_cast(cast, nodes).with_display(self.display_names)
    }
    /// What the reader has set.
    pub fn params(&self) -> &Params {
        &self.params
    }
    /// True time, in microseconds since the start of the run. Always 0 where a driver keeps no
    /// time.
    pub fn now_us(&self) -> u64 {
        self.now_us
    }
    /// Steps applied so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }
    /// The steps so far that delivered a message. A search does not keep this count.
    pub fn deliveries(&self) -> u64 {
        self.deliveries
    }
    /// One node.
    pub fn slot(&self, node: NodeId) -> Option<&Slot> {
        self.slots.get(node.index()).map(|slot| &**slot)
    }
    /// Whether a node runs; one that does not exist is down.
    pub fn status(&self, node: NodeId) -> Status {
        self.slot(node).map_or(Status::Down, |slot| slot.status)
    }
    /// What a node's own clock shows.
    pub fn clock_us(&self, node: NodeId) -> i64 {
        self.slot(node).map_or(0, |slot| slot.clock.read(self.now_us))
    }
    /// What a node's monotonic clock shows: its own clock without the jumps.
    pub fn monotonic_us(&self, node: NodeId) -> i64 {
        let jumped_us = self.slot(node).map_or(0, |slot| slot.clock.jumped_us());
        self.clock_us(node).saturating_sub(jumped_us)
    }
    /// Messages in flight, by id.
    pub fn in_flight(&self) -> impl Iterator<Item = &Flight> {
        self.flights.in_order()
    }
    /// The same without the cost of sorting, where the order does not matter.
    pub fn in_flight_unordered(&self) -> impl Iterator<Item = &Flight> {
        self.flights.unordered()
    }
    /// One message in flight.
    pub fn flight(&self, id: MessageId) -> Option<&Flight> {
        self.flights.get(id)
    }
    /// How many messages have ended their flight so far, copies included: almost always by
    /// arriving.
    pub fn arrivals(&self) -> u64 {
        let sent: u64 =
            self.slots.iter().flat_map(|slot| &slot.sent).map(|(_, count)| u64::from(*count)).sum();
        let copies: u64 = self.copies.values().map(|count| u64::from(*count)).sum();
        (sent + copies).saturating_sub(self.flights.len() as u64)
    }
    /// The step that comes next, at the present time.
    pub(super) fn moment(&self) -> Moment {
        Moment { step: self.steps, time_us: self.now_us }
    }
    /// What every request so far has got. Only a clock keeps this, in a run that is checked or has
    /// customers.
    #[inline(always)]
    pub fn account(&self) -> Option<&Account> {
        self.account.as_deref()
    }
    /// The commands so far, in order of invocation. The requests of customers are not among them.
    pub fn operations(&self) -> &[Operation] {
        &self.operations
    }
    /// Whether messages from `from` to `to` are kept from arriving.
    pub fn is_cut(&self, from: NodeId, to: NodeId) -> bool {
        LinkState { cuts: &self.cuts, groups: &self.groups }.is_cut(from, to)
    }
    /// Whether any link is cut, or the cluster is partitioned.
    pub fn has_cuts(&self) -> bool {
        !self.cuts.is_empty() || self.groups.windows(2).any(|pair| pair[0] != pair[1])
    }
    /// Whether a cut link will lose this message, as things stand.
    pub fn is_lost_to_cut(&self, flight: &Flight) -> bool {
        let is_cut = self.is_cut(flight.id.from, flight.id.to);
        Way { is_cut, algorithm: self.algorithm, params: &self.params }.loses(flight)
    }
    /// Whether this message is [reliable](Protocol::is_reliable), and can't arrive until its link is
    /// healed or its addressee is restarted.
    #[inline(always)]
    pub fn awaits_repair(&self, flight: &Flight) -> bool {
        let MessageId { from, to, .. } = flight.id;
        (self.is_cut(from, to) || self.status(to) == Status::Down)
            && self.algorithm.is_reliable(&*flight.payload)
    }
    /// The group of each node in a partition; empty when there is none.
    pub fn groups(&self) -> &[u8] {
        &self.groups
    }
    /// A node's parts, typed.
    pub fn parts<P: Protocol>(&self, node: NodeId) -> Option<&PartsOf<P>> {
        self.slot(node)?.parts.downcast_ref()
    }
    /// The ghost, typed; `None` in a world that is not checked.
    pub fn ghost<P: Protocol>(&self) -> Option<&P::Ghost> {
        self.ghost.as_ref()?.downcast_ref()
    }
    /// The ghost, untyped; `None` in a world that is not checked.
    pub fn ghost_part(&self) -> Option<&dyn Part> {
        self.ghost.as_deref().map(|ghost| &**ghost)
    }
    /// The next unused id for an operation of `client`.
    pub fn next_command(&self, client: u16) -> CommandId {
        let k = self
            .operations
            .iter()
            .filter(|op| op.id.client == client)
            .map(|op| op.id.k.saturating_add(1))
            .max()
            .unwrap_or(0);
        CommandId { client, k }
    }
    /// The first broken invariant from index `from` on; none in a world that is not checked.
    pub fn check(&self, from: usize) -> Option<(usize, Broken)> {
        self.check_those(&|index| index >= from)
    }
    /// The first broken invariant among those whose index `asks` accepts.
    pub fn check_those(&self, asks: &dyn Fn(usize) -> bool) -> Option<(usize, Broken)> {
        self.algorithm.check(self, asks)
    }
    /// A stable hash of the state: what nodes hold, what is in flight between whom, what is armed,
    /// cuts, params, history. Names of messages and times are not part of it, so two ways to
    /// the same situation have the same fingerprint.
    pub fn fingerprint(&self) -> u64 {
        let mut hash = stable_hash(&(&*self.params, &*self.cuts, &*self.groups));
        for slot in &self.slots {
            hash = fold(hash, slot.fingerprint());
        }
        // A sum: the set of messages has no order.
        let messages = self.flights.unordered().fold(0u64, |sum, flight| {
            let link = (u64::from(flight.id.from.0) << 16) | u64::from(flight.id.to.0);
            sum.wrapping_add(finish(fold(flight.payload.fingerprint(), link)))
        });
        hash = fold(hash, messages);
        for operation in self.operations.iter() {
            let outcome = operation.done.as_ref().map(|(_, outcome)| outcome);
            hash =
                fold(hash, stable_hash(&(operation.id, operation.node, &operation.call, outcome)));
        }
        if let Some(ghost) = &self.ghost {
            hash = fold(hash, ghost.fingerprint());
        }
        finish(hash)
    }
    /// Lets true time pass; it never goes back.
    pub(super) fn advance(&mut self, to_us: u64) {
        self.now_us = self.now_us.max(to_us);
    }
    /// Counts a change to the driver's schedule as a step, so that every event has a step number.
    pub(super) fn count_step(&mut self) {
        self.steps += 1;
    }
    /// Lets a driver update a message's scheduling fields.
    pub(super) fn flight_mut(&mut self, id: MessageId) -> Option<&mut Flight> {
        self.flights.get_mut(id)
    }
    /// The same, with the way that lies ahead of it.
    pub(super) fn flight_and_way(&mut self, id: MessageId) -> Option<(&mut Flight, Way<'_>)> {
        let is_cut = self.is_cut(id.from, id.to);
        let way = Way { is_cut, algorithm: self.algorithm, params: &self.params };
        Some((self.flights.get_mut(id)?, way))
    }
    /// Finds a message and its slot, trying `hint` first.
    pub(super) fn flight_near(&self, id: MessageId, hint: usize) -> Option<(usize, &Flight)> {
        let place = self.flights.locate(id, hint)?;
        Some((place, self.flights.at(place)?))
    }
    /// Lets a driver update a timer's scheduling fields, which are not fingerprinted. Ignores the
    /// generation.
    pub(super) fn timer_slot_mut(&mut self, id: TimerId) -> Option<&mut TimerSlot> {
        Rc::make_mut(self.slots.get_mut(id.node.index())?).timer_mut(id.code)
    }
    /// The timer of that node and code, whatever its generation.
    pub(super) fn timer_slot(&self, id: TimerId) -> Option<&TimerSlot> {
        let slot = self.slot(id.node)?;
        slot.timers.get(slot.timers.binary_search_by_key(&id.code, |timer| timer.code).ok()?)
    }
    /// The armed timer of that name.
    pub fn timer(&self, id: TimerId) -> Option<&TimerSlot> {
        self.timer_slot(id).filter(|timer| timer.armed && timer.generation == id.generation)
    }
    pub(crate) fn shared_slot(&self, node: NodeId) -> Option<Rc<Slot>> {
        self.slots.get(node.index()).cloned()
    }
    /// This world with another state of one node: for showing what a node was before a step.
    pub(super) fn with_slot(&self, node: NodeId, slot: Rc<Slot>) -> World {
        let mut world = self.clone();
        if let Some(place) = world.slots.get_mut(node.index()) {
            *place = slot;
        }
        world
    }
    fn slot_mut(&mut self, node: NodeId) -> Option<&mut Slot> {
        let slot = Rc::make_mut(self.slots.get_mut(node.index())?);
        slot.hash.set(0);
        Some(slot)
    }
    fn expect_slot(&mut self, node: NodeId) -> Result<&mut Slot, Error> {
        self.slot_mut(node).ok_or(Error::NoNode(node))
    }
}
