//! The driver that keeps time: next event first, with latencies, losses and drift drawn from a
//! seed.
//!
//! There are no ticks: the [`agenda`](super::agenda) has the ends of flights and the firing of
//! timers, ordered by (time, class, sequence).

mod requests;

use super::Algorithm;
use super::account::Account;
use super::agenda::{Agenda, Due, Next};
use super::customers::Clientele;
use super::erased::{Answers, Effects};
use super::hash::{Fingerprint, finish, fold, stable_hash};
use super::network::{Network, Scope};
use super::observe::{Bindings, Holders};
use super::promise::{Lapse, Stall, Standing, Watch};
use super::trace::{Event, EventMark, Fired, Loss, Mark, MarkKind, Record, Trace, Violation};
use super::world::{Slot, Status, Step};
use super::{Choice, Conditions, Error, Flight, MessageId, NodeId, Params, World, error, limits};
use crate::sim::sorted::SortedMap;
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// A change that a reader, scenario, or fault schedule makes to a run: an unscheduled choice, or an
/// adjustment to the network.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub enum Intervention {
    /// A choice, now.
    Do(Choice),
    /// A message in flight takes longer by this many microseconds.
    Delay {
        /// The message to delay.
        message: MessageId,
        /// How much longer.
        by_us: u64,
    },
    /// A message in flight is held back until it is released, delivered or dropped.
    Hold(MessageId),
    /// A held message travels on and arrives after what was left of its flight.
    Release(MessageId),
    /// Conditions of the network change; `None` takes back what was set for the scope.
    Network {
        /// The links affected.
        scope: Scope,
        /// The new conditions.
        conditions: Option<Conditions>,
    },
    /// Turns manual mode on or off. While it is on, messages and timers wait to be delivered or
    /// fired explicitly. Turning it off schedules them as if they had just been sent or armed.
    Manual(bool),
    /// A choice, now, with the answers that its handler's questions get.
    Scripted(Choice, Vec<u32>),
}

/// What a run starts from.
#[derive(Clone)]
pub struct Setup {
    /// The algorithm.
    pub algorithm: &'static dyn Algorithm,
    /// Size of the membership.
    pub nodes: u16,
    /// The seed for all random draws.
    pub seed: u64,
    /// Values of the params.
    pub params: Params,
    /// The network at the start.
    pub network: Conditions,
    /// Whether invariants and facts are watched.
    pub checked: bool,
}

/// Messages and bytes of one kind so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// Sent, copies by the network included.
    pub sent: u64,
    /// Arrived.
    pub delivered: u64,
    /// Lost, on the way or at a node that is down.
    pub lost: u64,
    /// Bytes sent.
    pub bytes: u64,
}

/// A fact that is true.
#[derive(Clone, Copy)]
struct Held {
    fact: u16,
    /// The hash of its bindings.
    bindings: u64,
    /// The step at which it fired.
    since: u64,
}

/// A world and its schedule.
pub struct Clock {
    world: World,
    seed: u64,
    agenda: Agenda,
    /// Events at exactly the present instant.
    at_this_instant: u32,
    fingerprint: Fingerprint,
    tallies: Vec<Tally>,
    /// For each fact that is about each node, the nodes where it holds.
    holders: Vec<Holders>,
    /// The facts that held after the last recorded step.
    held: Vec<Held>,
    /// For each fact that has lasted and then ended, the step at which it had last fired.
    ended: SortedMap<u16, u64>,
    /// Each node before the last step that changed it.
    before: SortedMap<NodeId, Rc<Slot>>,
    effects: Effects,
    /// Only in a checked run of an algorithm that declares assumptions or progress.
    watch: Option<Box<Watch>>,
    /// Only in a run with customers.
    crowd: Option<Box<dyn Clientele>>,
}

impl Clone for Clock {
    fn clone(&self) -> Self {
        Clock {
            world: self.world.clone(),
            seed: self.seed,
            agenda: self.agenda.clone(),
            at_this_instant: self.at_this_instant,
            fingerprint: self.fingerprint,
            tallies: self.tallies.clone(),
            holders: self.holders.clone(),
            held: self.held.clone(),
            ended: self.ended.clone(),
            before: self.before.clone(),
            watch: self.watch.clone(),
            crowd: self.crowd.clone(),
            effects: Effects::answering(Answers::Drawn { seed: self.seed }),
        }
    }
}

impl Clock {
    /// A run at its beginning: all nodes start at time 0.
    pub fn new(setup: &Setup) -> Result<Self, Error> {
        setup.network.validate()?;
        setup.params.validate_places(setup.algorithm, setup.nodes)?;
        let mut world =
            World::new(setup.algorithm, setup.nodes, setup.params.clone(), setup.checked)?;
        if setup.checked || setup.params.customers().is_some() {
            world.account = Some(Rc::new(Account::new(&world)));
        }
        let network = Network::new(setup.network).with_regions(setup.params.regions(), setup.nodes);
        Ok(Clock {
            tallies: vec![Tally::default(); setup.algorithm.kinds().len()],
            holders: vec![
                Holders::new();
                if setup.checked { setup.algorithm.facts().len() } else { 0 }
            ],
            held: Vec::new(),
            ended: SortedMap::new(),
            watch: if setup.checked { Watch::new(&world) } else { None },
            crowd: setup
                .algorithm
                .equipment()
                .and_then(|equipment| (equipment.crowd)(&world, setup.seed)),
            world,
            seed: setup.seed,
            agenda: Agenda::new(setup.seed, network, setup.nodes),
            at_this_instant: 0,
            fingerprint: Fingerprint::default(),
            before: SortedMap::new(),
            effects: Effects::answering(Answers::Drawn { seed: setup.seed }),
        })
    }

    /// The world now.
    pub fn world(&self) -> &World {
        &self.world
    }
    pub(super) fn show_names(&mut self, names: super::DisplayNames) {
        self.world.display_names = names;
    }
    /// The network's conditions now.
    pub fn network(&self) -> &Network {
        &self.agenda.network
    }
    /// Messages and bytes so far, for each kind of message.
    pub fn tallies(&self) -> &[Tally] {
        &self.tallies
    }
    /// Number of events applied at exactly the present instant.
    pub fn at_this_instant(&self) -> u32 {
        self.at_this_instant
    }
    /// The world as it was for `node` before the last step that touched it, for showing what
    /// changed. Kept only when recording.
    pub fn world_before(&self, node: NodeId) -> Option<World> {
        self.slot_before(node).map(|slot| self.world.with_slot(node, Rc::clone(slot)))
    }
    pub(super) fn slot_before(&self, node: NodeId) -> Option<&Rc<Slot>> {
        self.before.get(&node)
    }

    /// The fingerprint of the whole run so far: every step with its time, and the state it led to.
    pub fn fingerprint(&self) -> u64 {
        finish(fold(self.fingerprint.value(), fold(self.world.fingerprint(), self.world.now_us())))
    }

    /// The fingerprint of what has happened so far: every event with its time, which messages are on
    /// their way, and the answers to clients. It leaves out what nodes, messages, and the ghost
    /// hold. Links store it, so its definition never changes.
    pub fn events_fingerprint(&self) -> u64 {
        let sent = self
            .world
            .in_flight_unordered()
            .fold(0u64, |sum, flight| sum.wrapping_add(stable_hash(&(flight.id, flight.sent_us))));
        let answers =
            self.world.operations().iter().fold(0, |hash, operation| {
                fold(hash, stable_hash(&(operation.id, &operation.done)))
            });
        finish(
            [self.world.now_us(), sent, answers].into_iter().fold(self.fingerprint.value(), fold),
        )
    }

    /// The messages that the last step sent and that are still on their way.
    pub fn sent(&self) -> impl Iterator<Item = &Flight> {
        self.effects.sent().iter().filter_map(|id| self.world.flight(*id))
    }

    /// Whether a fact was about a state, and that state is over: it stayed true beyond the step at which
    /// it fired, and has become false since. A fact about a single event never ends.
    pub fn has_ended(&self, fact: u16, fired_step: u64) -> bool {
        self.ended.get(&fact) == Some(&fired_step)
    }

    /// The promises that have ended so far, in order.
    pub fn lapses(&self) -> &[Lapse] {
        self.watch.as_ref().map_or(&[], |watch| watch.lapses())
    }
    /// The first assumption of a promise that a fault had ended for good by this step. Unlike a lapse,
    /// it counts even if the settings had ruled the promise out before.
    pub fn first_fault(&self, promise: &str, step: u64) -> Option<&'static super::Assumption> {
        self.watch.as_ref()?.first_fault(promise, step)
    }
    /// The first time that each promise of progress was stuck for each reason, in order.
    pub fn stalls(&self) -> Vec<Stall> {
        let stalls = |watch: &Watch| watch.stalls(&self.world, self.is_manual());
        self.watch.as_deref().map_or_else(Vec::new, stalls)
    }
    /// Where the promise of progress with this index stands, whether or not it is in force.
    pub fn progress(&self, index: usize) -> Standing {
        let standing = |watch: &Watch| watch.progress(index, &self.world, self.is_manual());
        self.watch.as_deref().map_or(Standing::Holds, standing)
    }

    /// Makes [`rules`](Self::rules) work from now on. A clone does not inherit this.
    pub fn note_rules(&mut self) {
        self.effects.notes_rules = true;
    }
    /// The rules that the last choice applied, in a run that is not recorded.
    pub fn rules(&self) -> &[&'static str] {
        &self.effects.rules
    }

    /// The node whose handler ran last.
    pub fn actor(&self) -> NodeId {
        self.effects.asking.0
    }

    /// When the next thing happens by itself, in virtual microseconds; `None` if nothing is due.
    pub fn next_us(&mut self) -> Option<u64> {
        let customers_us = self.customers_next_us();
        let next = self.agenda.next(&mut self.world, customers_us.unwrap_or(u64::MAX));
        next.map(|next| next.time_us).or(customers_us)
    }

    /// Whether automatic scheduling is off.
    pub fn is_manual(&self) -> bool {
        self.agenda.is_manual()
    }

    /// In manual mode, records when each message will be delivered or dropped, so that it can be
    /// animated. `future` yields (message, virtual microseconds, is dropped) in time order.
    pub(super) fn predict(&mut self, future: impl Iterator<Item = (MessageId, u64, bool)>) {
        let mut ends: SortedMap<MessageId, (u64, bool)> = SortedMap::new();
        for (id, time_us, is_dropped) in future {
            ends.get_or_insert_with(id, || (time_us, is_dropped));
        }
        let ids: Vec<MessageId> = self.world.in_flight().map(|flight| flight.id).collect();
        for id in ids {
            if let Some(flight) = self.world.flight_mut(id) {
                (flight.ends_us, flight.will_be_lost) =
                    ends.get(&id).copied().unwrap_or((u64::MAX, false));
            }
        }
    }

    /// Applies the next event if it is due by `until_us`; says whether there was one. `record` is
    /// written if given.
    pub fn step(&mut self, until_us: u64, record: Option<&mut Record>) -> Result<bool, Error> {
        // At the same microsecond, the cluster's events come before the customers'.
        let customers_us = self.customers_next_us().filter(|time_us| *time_us <= until_us);
        let next = self.agenda.next(&mut self.world, customers_us.unwrap_or(until_us));
        let Some(Next { time_us, due, place }) = next else {
            let Some(time_us) = customers_us else { return Ok(false) };
            self.advance(time_us);
            self.step_customers(record)?;
            return Ok(true);
        };
        self.agenda.take(&mut self.world);
        self.advance(time_us);
        let (choice, reason) = self.choice(due);
        self.apply(&choice, place, reason, false, record)?;
        Ok(true)
    }

    /// Lets time pass up to `to_us` without an event.
    pub fn advance(&mut self, to_us: u64) {
        if to_us > self.world.now_us() {
            self.world.advance(to_us);
            self.at_this_instant = 0;
        }
    }

    fn choice(&self, due: Due) -> (Choice, Option<&'static str>) {
        let lost = |id, loss: Loss| (Choice::Drop(id), Some(loss.reason()));
        match due {
            Due::Start(node) => (Choice::Restart(node), None),
            Due::Copy(id) => (Choice::Duplicate(id), Some("by the network")),
            Due::Fire(id) => (Choice::Fire(id), None),
            Due::End(id) | Due::Loss(id) if self.world.is_cut(id.from, id.to) => {
                lost(id, Loss::Cut)
            }
            Due::Loss(id) if self.network().conditions(id.from, id.to).loss_ppm == 0 => {
                lost(id, Loss::BeforeRepair)
            }
            Due::Loss(id) => lost(id, Loss::Network),
            Due::End(id) if self.world.status(id.to) == Status::Down => {
                lost(id, Loss::ReceiverDown)
            }
            Due::End(id) => (Choice::Deliver(id), None),
        }
    }

    /// Does what a reader or a scenario asks, now.
    pub fn intervene(
        &mut self,
        intervention: &Intervention,
        record: Option<&mut Record>,
    ) -> Result<(), Error> {
        if let Some(watch) = &mut self.watch {
            watch.catch_up(&self.world, self.agenda.is_manual());
        }
        match intervention {
            Intervention::Do(choice) => {
                self.world.enabled(choice)?;
                return self.apply(choice, None, None, true, record);
            }
            Intervention::Scripted(choice, answers) => {
                self.world.enabled(choice)?;
                self.effects.answers = Answers::Given(answers.clone());
                let applied = self.apply(choice, None, None, choice.is_fault(), record);
                self.effects.answers = Answers::Drawn { seed: self.seed };
                return applied;
            }
            Intervention::Manual(on) => self.agenda.set_manual(&mut self.world, *on),
            Intervention::Delay { .. } | Intervention::Hold(_) | Intervention::Release(_)
                if self.agenda.is_manual() =>
            {
                return Err(Error::Range(
                    "Nothing here happens by itself: deliver the message or drop it.".to_owned(),
                ));
            }
            Intervention::Delay { message, by_us } => {
                error::check_delay(*by_us)?;
                let flight = self.world.flight_mut(*message).ok_or(Error::NoMessage(*message))?;
                if flight.ends_us == u64::MAX {
                    return Err(Error::Range(
                        "The message is held back. Release it, then delay it.".to_owned(),
                    ));
                }
                flight.ends_us = flight.ends_us.saturating_add(*by_us);
                let ends_us = flight.ends_us;
                self.agenda.expect_end(*message, ends_us);
            }
            Intervention::Hold(message) => {
                let flight = self.world.flight_mut(*message).ok_or(Error::NoMessage(*message))?;
                flight.ends_us = u64::MAX;
            }
            Intervention::Release(message) => {
                let now_us = self.world.now_us();
                let fate = self
                    .agenda
                    .fate(&mut self.world, *message)
                    .ok_or(Error::NoMessage(*message))?;
                let ends_us = now_us + (fate.ends_us - now_us) / 2;
                self.world.flight_mut(*message).ok_or(Error::NoMessage(*message))?.ends_us =
                    ends_us;
                self.agenda.expect_end(*message, ends_us);
            }
            Intervention::Network { scope, conditions } => {
                self.agenda.network.set(*scope, *conditions)?
            }
        }
        self.fingerprint.fold(fold(stable_hash(intervention), self.world.now_us()));
        self.at_this_instant = self.at_this_instant.saturating_add(1);
        self.world.count_step();
        if let Some(watch) = &mut self.watch {
            watch.disturb(&self.world);
        }
        if let Some(record) = record {
            let message = match intervention {
                Intervention::Delay { message, .. }
                | Intervention::Hold(message)
                | Intervention::Release(message) => self.world.flight(*message).cloned(),
                Intervention::Do(_)
                | Intervention::Scripted(..)
                | Intervention::Network { .. }
                | Intervention::Manual(_) => None,
            };
            let (step, time_us) = (self.world.steps() - 1, self.world.now_us());
            if step >= record.known {
                record.known = step + 1;
                record.mark(Mark { step, time_us, kind: MarkKind::Fault });
            }
            record.trace.push(Event {
                step,
                time_us,
                what: intervention.clone(),
                actor: None,
                cause: None,
                message,
                reason: None,
                said: Vec::new(),
                mark: None,
                rules: Vec::new(),
                sent: 0,
                role: None,
                epoch: None,
                answers: Vec::new(),
                by_hand: true,
            });
        }
        Ok(())
    }

    /// Applies an enabled choice, schedules what it led to, and writes down what happened.
    fn apply(
        &mut self,
        choice: &Choice,
        place: Option<usize>,
        reason: Option<&'static str>,
        by_hand: bool,
        record: Option<&mut Record>,
    ) -> Result<(), Error> {
        let is_watched = record.is_some() && self.crowd.is_none();
        let most = if is_watched { limits::EVENTS_MAX } else { limits::EVENTS_UNWATCHED_MAX };
        if self.world.steps() >= most {
            return Err(Error::limit("events", most));
        }
        if let (Some(actor), true) = (choice.actor(), record.is_some()) {
            self.remember(actor);
        }
        let drifting = if let Choice::ClockDrift { node, .. } = choice {
            self.world.slot(*node).map(|slot| (*node, slot.clock))
        } else {
            None
        };
        self.effects.listening = record.is_some();
        if self.watch.is_some() {
            self.perform_watched(choice, place, by_hand)?;
        } else {
            self.world.perform(choice, place, &mut self.agenda, &mut self.effects)?;
        }
        self.keep_account(choice);
        if let Choice::Resume(node) | Choice::Crash(node) = choice {
            self.agenda.unpark(&mut self.world, *node);
            self.unpark_customers(*node);
        }
        if let Choice::Restart(_) | Choice::Mend { .. } | Choice::Partition(_) | Choice::Heal =
            choice
        {
            self.agenda.send_stranded(&mut self.world);
        }
        if let Some((node, before)) = drifting {
            self.agenda.reschedule_timers(&mut self.world, node, before);
        }
        self.fingerprint.fold(fold(choice.digest(), self.world.now_us()));
        self.at_this_instant = self.at_this_instant.saturating_add(1);
        if let Some(record) = record {
            self.write(choice, reason, by_hand, record);
        }
        if self.effects.overflow {
            Err(Error::limit("messages in flight", limits::IN_FLIGHT_MAX))
        } else {
            Ok(())
        }
    }

    /// Keeps a node's state before its step, in the memory of the last copy if no snapshot has that.
    fn remember(&mut self, node: NodeId) {
        let Some(slot) = self.world.slot(node) else { return };
        match self.before.get_mut(&node).and_then(Rc::get_mut) {
            Some(old) => old.copy_from(slot),
            None => _ = self.before.insert(node, Rc::new(slot.clone())),
        }
    }

    #[inline(never)]
    fn perform_watched(
        &mut self,
        choice: &Choice,
        place: Option<usize>,
        by_hand: bool,
    ) -> Result<(), Error> {
        let Clock { world, agenda, effects, watch: Some(watch), .. } = self else { return Ok(()) };
        watch.catch_up(world, agenda.is_manual());
        watch.before(world, choice, by_hand);
        let (number, time_us) = (world.steps(), world.now_us());
        world.perform(choice, place, agenda, effects)?;
        let (message, sent) = (effects.message(), effects.sent());
        watch.after(world, &Step { number, time_us, choice, message, sent, before: None });
        Ok(())
    }

    /// Writes down the step that has just been performed.
    fn write(
        &mut self,
        choice: &Choice,
        reason: Option<&'static str>,
        by_hand: bool,
        record: &mut Record,
    ) {
        self.count_messages(choice);

        let algorithm = self.world.algorithm();
        let before = choice.actor().and_then(|actor| self.before.get(&actor));
        let step = Step {
            number: self.last_step(),
            time_us: self.world.now_us(),
            choice,
            message: self.effects.message(),
            sent: self.effects.sent(),
            before: before.map(Rc::as_ref),
        };
        let mark = algorithm.mark(&self.world, &step).map(Rc::new);
        let true_facts = algorithm.true_facts(&self.world, &step, &mut self.holders);
        let fired = self.hold_facts(true_facts);

        // A step that is replayed after a rewind is in the record already, except in its trace.
        if self.last_step() >= record.known {
            record.known = self.last_step() + 1;
            self.write_milestones(fired, by_hand, record);
            self.write_violations(record);
        }

        self.write_event(choice, reason, by_hand, mark, &mut record.trace);
    }

    /// The number of the step that has just been performed.
    fn last_step(&self) -> u64 {
        self.world.steps() - 1
    }

    /// Adds what the last step sent, delivered, or lost to the tallies.
    fn count_messages(&mut self, choice: &Choice) {
        let Clock { world, effects, tallies, .. } = self;
        let kind = |flight: &Flight| usize::from(world.algorithm().kind(&*flight.payload));

        for flight in effects.sent().iter().filter_map(|id| world.flight(*id)) {
            if let Some(tally) = tallies.get_mut(kind(flight)) {
                tally.sent += 1;
                tally.bytes += u64::from(flight.payload.wire_bytes());
            }
        }

        if let Some(flight) = effects.message()
            && let Some(tally) = tallies.get_mut(kind(flight))
        {
            match choice {
                Choice::Deliver(_) => tally.delivered += 1,
                Choice::Drop(_) => tally.lost += 1,
                _ => {}
            }
        }
    }

    /// Replaces the held facts with those that are true after the last step, and notes which have
    /// ended. Returns those that fire: they did not hold with these bindings before.
    fn hold_facts(&mut self, true_facts: Vec<(usize, Bindings)>) -> Vec<Fired> {
        let step = self.last_step();
        let time_us = self.world.now_us();

        // The present facts go behind the earlier ones, so that no step allocates a second list.
        let earlier_count = self.held.len();
        let mut fired = Vec::new();
        for (index, bindings) in true_facts {
            let fact = limits::narrow(index);
            let hash = stable_hash(&(&bindings.nodes, &bindings.values));
            let is_same = |held: &&Held| held.fact == fact && held.bindings == hash;
            let since = match self.held[..earlier_count].iter().find(is_same) {
                Some(earlier) => earlier.since,
                None => {
                    fired.push(Fired { fact, step, time_us, bindings });
                    step
                }
            };
            self.held.push(Held { fact, bindings: hash, since });
        }

        // A fact that held for a single step was about an event, and an event does not end.
        let (earlier, present) = self.held.split_at(earlier_count);
        for lasting in earlier.iter().filter(|held| held.since + 1 < step) {
            if present.iter().all(|held| held.fact != lasting.fact) {
                self.ended.insert(lasting.fact, lasting.since);
            }
        }

        self.held.drain(..earlier_count);
        fired
    }

    /// Records the facts that the last step fired, and marks the step if it is a fault or a milestone.
    fn write_milestones(&self, mut fired: Vec<Fired>, by_hand: bool, record: &mut Record) {
        if by_hand {
            record.mark(self.mark(MarkKind::Fault));
        }

        // Most steps fire nothing, and the list of facts is rebuilt each time.
        if fired.is_empty() {
            return;
        }
        let infos = self.world.algorithm().facts();
        let is_milestone =
            |fired: &Fired| infos.get(usize::from(fired.fact)).is_some_and(|info| info.mark);
        if fired.iter().any(is_milestone) {
            record.mark(self.mark(MarkKind::Milestone));
        }
        record.fired.append(&mut fired);
    }

    /// Records each invariant that the last step was the first to break.
    fn write_violations(&self, record: &mut Record) {
        // Skip invariants that are already broken: only the first violation is kept, and
        // describing one can be slow.
        while let Some((index, mut broken)) = self.world.check_those(&|index| {
            record.violations.iter().all(|known| usize::from(known.invariant) != index)
        }) {
            record.mark(self.mark(MarkKind::Violation));
            self.world.names().put(&mut broken.says);
            record.violations.push(Violation {
                invariant: limits::narrow(index),
                step: self.last_step(),
                time_us: self.world.now_us(),
                broken,
            });
        }
    }

    /// A mark at the last step.
    fn mark(&self, kind: MarkKind) -> Mark {
        Mark { step: self.last_step(), time_us: self.world.now_us(), kind }
    }

    /// Moves the effects of the last step into an event of the trace.
    fn write_event(
        &mut self,
        choice: &Choice,
        reason: Option<&'static str>,
        by_hand: bool,
        mark: Option<Rc<EventMark>>,
        trace: &mut Trace,
    ) {
        let algorithm = self.world.algorithm();
        let actor = choice.actor();
        let names = self.world.names();
        let mut said = std::mem::take(&mut self.effects.said);
        said.iter_mut().for_each(|sentence| names.put(sentence));

        let oldest = trace.push(Event {
            step: self.last_step(),
            time_us: self.world.now_us(),
            actor,
            cause: self.effects.cause,
            message: self.effects.message.take(),
            reason,
            sent: limits::narrow(self.effects.sent().len()),
            said,
            mark,
            rules: std::mem::take(&mut self.effects.rules),
            role: actor.and_then(|node| algorithm.role(&self.world, node)),
            epoch: actor.and_then(|node| algorithm.epoch(&self.world, node)),
            answers: self.effects.asked().iter().map(|(_, answer)| *answer).collect(),
            by_hand,
            what: Intervention::Do(choice.clone()),
        });

        // A full trace gives up its oldest event, whose lists serve the next step.
        if let Some(oldest) = oldest {
            self.effects.reuse(oldest);
        }
    }
}
