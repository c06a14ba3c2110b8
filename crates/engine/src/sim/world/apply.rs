//! What each choice does to a world.

use super::{Driver, Flight, LinkState, LocalClock, Slot, Status, Step, TimerSlot, Way, World};
use crate::sim::customers::{Leg, Visit};
use crate::sim::erased::{Algorithm, Effects, Env, Input, Payload, Requested};
use crate::sim::{Choice, Error, MessageId, NodeId, Operation, TimerId, limits};
use std::borrow::Cow;
use std::rc::Rc;

fn crash(algorithm: &dyn Algorithm, slot: &mut Slot) {
    algorithm.crash(&mut *slot.parts);
    slot.status = Status::Down;
    for timer in &mut slot.timers {
        timer.armed = false;
    }
}

impl World {
    /// The one way in which a world changes. `effects` then holds what the step did: what it sent
    /// ([`Effects::sent`]) and armed ([`Effects::armed`]), for the driver to schedule, and
    /// more. An error means that nothing changed.
    pub fn apply(&mut self, choice: &Choice, effects: &mut Effects) -> Result<(), Error> {
        self.enabled(choice)?;
        self.perform(choice, None, &mut Nobody, effects)
    }

    /// [`apply`](Self::apply) for a driver that has made sure that the choice is enabled, knows the
    /// place of the message that it is about, and keeps a schedule.
    pub(in crate::sim) fn perform(
        &mut self,
        choice: &Choice,
        place: Option<usize>,
        driver: &mut dyn Driver,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        debug_assert!(matches!(
            (choice, self.enabled(choice)),
            (Choice::Customer(_), _) | (_, Ok(()) | Err(Error::Limit { .. }))
        ));
        effects.clear();
        match choice {
            Choice::Deliver(id) => {
                if let Some(flight) = self.take(*id, place) {
                    self.run(id.to, Input::Message(id.from, &*flight.payload), driver, effects)?;
                    effects.cause = Some(flight.cause);
                    effects.message = Some(flight);
                }
            }
            Choice::Drop(id) => {
                effects.message = self.take(*id, place);
                effects.cause = effects.message.as_ref().map(|flight| flight.cause);
            }
            Choice::Duplicate(id) => self.duplicate(*id, driver, effects)?,
            Choice::Tamper(id) => self.tamper(*id, effects)?,
            Choice::Fire(id) => {
                if let Some(timer) = self.slot_mut(id.node).and_then(|slot| slot.timer_mut(id.code))
                {
                    timer.armed = false;
                    effects.cause = Some(timer.cause);
                }
                self.run(id.node, Input::Timer(id.code), driver, effects)?;
            }
            Choice::Command { id, node, call } => {
                let operation = Operation {
                    id: *id,
                    node: *node,
                    call: call.clone(),
                    invoked_us: self.now_us,
                    done: None,
                };
                Rc::make_mut(&mut self.operations).push(operation);
                self.run(*node, Input::Command(*id, call), driver, effects)?;
            }
            Choice::Customer(visit @ Visit { leg: Leg::Reaches(node), writes, .. }) => {
                self.run(*node, Input::Customer(visit.id(), *writes), driver, effects)?;
            }
            Choice::Customer(_) => {}
            Choice::Crash(node) => {
                let algorithm = self.algorithm;
                crash(algorithm, self.expect_slot(*node)?);
            }
            Choice::Restart(node) => {
                let slot = self.expect_slot(*node)?;
                slot.status = Status::Up;
                let input = if slot.started { Input::Restart } else { Input::Start };
                slot.started = true;
                self.run(*node, input, driver, effects)?;
            }
            Choice::Wipe(node) => {
                let clock_us = self.clock_us(*node);
                let env = Env { me: *node, nodes: self.nodes(), params: &self.params, clock_us };
                let wiped = self.algorithm.wiped(&env);
                let slot = self.expect_slot(*node)?;
                slot.parts = wiped;
                slot.started = false;
            }
            Choice::Pause(node) => self.expect_slot(*node)?.status = Status::Paused,
            Choice::Resume(node) => self.expect_slot(*node)?.status = Status::Up,
            Choice::Cut { from, to } => {
                Rc::make_mut(&mut self.cuts).insert((*from, *to));
            }
            Choice::Mend { from, to } => {
                Rc::make_mut(&mut self.cuts).remove(&(*from, *to));
            }
            Choice::Partition(groups) => self.groups = Rc::new(groups.clone()),
            Choice::Heal => {
                self.cuts = Rc::default();
                self.groups = Rc::default();
            }
            Choice::ClockJump { node, by_us } => self.expect_slot(*node)?.clock.jump(*by_us),
            Choice::ClockDrift { node, ppm } => {
                let now_us = self.now_us;
                self.expect_slot(*node)?.clock.drift(now_us, *ppm);
            }
            Choice::Param { index, value } => {
                let old = Rc::clone(&self.params);
                Rc::make_mut(&mut self.params).set(*index, *value);
                self.wake_timers(&old, driver, effects);
            }
        }
        self.deliveries += u64::from(matches!(choice, Choice::Deliver(_)));
        self.observe(choice, effects);
        self.steps += 1;
        Ok(())
    }

    /// The world as the other nodes see it if they are cut off from these: these are down, no message
    /// travels to or from them, and no link is cut. The ghost is told nothing.
    pub(in crate::sim) fn without(&self, nodes: &[NodeId]) -> Cow<'_, World> {
        if nodes.is_empty() {
            return Cow::Borrowed(self);
        }
        let mut side = World { cuts: Rc::default(), groups: Rc::default(), ..self.clone() };
        for node in nodes {
            if let Some(slot) = side.slot_mut(*node) {
                crash(self.algorithm, slot);
            }
        }
        for Flight { id, .. } in self.in_flight_unordered() {
            if nodes.contains(&id.from) || nodes.contains(&id.to) {
                side.flights.remove(*id);
            }
        }
        Cow::Owned(side)
    }

    #[inline(always)]
    fn take(&mut self, id: MessageId, place: Option<usize>) -> Option<Flight> {
        self.flights.remove_at(place.or_else(|| self.flights.find(id))?)
    }

    fn duplicate(
        &mut self,
        id: MessageId,
        driver: &mut dyn Driver,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        self.room_in_flight()?;
        let Some(original) = self.flights.get(id).cloned() else { return Ok(()) };
        let copies =
            Rc::make_mut(&mut self.copies).get_or_insert_with(MessageId { copy: 0, ..id }, || 0);
        if *copies >= limits::COPIES_MAX {
            return Err(Error::limit("copies of one message", limits::COPIES_MAX));
        }
        *copies += 1;
        let copy = Flight {
            id: MessageId { copy: *copies, ..id },
            ends_us: u64::MAX,
            will_be_lost: false,
            ..original.clone()
        };
        effects.sent.push(copy.id);
        let is_cut = self.is_cut(id.from, id.to);
        let way = Way { is_cut, algorithm: self.algorithm, params: &self.params };
        self.flights.launch(copy, way, self.now_us, driver);
        effects.cause = Some(original.cause);
        effects.message = Some(original);
        Ok(())
    }

    /// What a message in flight would say after [`Choice::Tamper`].
    pub(super) fn tampered(&self, id: MessageId) -> Result<Rc<dyn Payload>, Error> {
        let flight = self.flights.get(id).ok_or(Error::NoMessage(id))?;
        let clock_us = self.clock_us(id.from);
        let sender = Env { me: id.from, nodes: self.nodes(), params: &self.params, clock_us };
        self.algorithm.tampered(&*flight.payload, &sender).ok_or(Error::Status(
            id.from,
            "can't lie in this message. Pick a message from a node that may lie",
        ))
    }

    #[cold]
    fn tamper(&mut self, id: MessageId, effects: &mut Effects) -> Result<(), Error> {
        let lie = self.tampered(id)?;
        let flight = self.flights.get_mut(id).ok_or(Error::NoMessage(id))?;
        flight.payload = lie;
        effects.cause = Some(flight.cause);
        effects.message = Some(flight.clone());
        Ok(())
    }

    /// Runs one handler and applies its effects.
    fn run(
        &mut self,
        node: NodeId,
        input: Input<'_>,
        driver: &mut dyn Driver,
        effects: &mut Effects,
    ) -> Result<(), Error> {
        let (now_us, cause, nodes, algorithm) =
            (self.now_us, self.steps, self.nodes(), self.algorithm);
        let links = LinkState { cuts: &self.cuts, groups: &self.groups };
        let Some(slot) = self.slots.get_mut(node.index()) else { return Err(Error::NoNode(node)) };
        let slot = Rc::make_mut(slot);
        slot.hash.set(0);
        effects.asking = (node, slot.asked);
        effects.jumped_us = slot.clock.jumped_us();
        let env = Env { me: node, nodes, params: &self.params, clock_us: slot.clock.read(now_us) };
        algorithm.handle(&mut *slot.parts, input, env, effects).map_err(Error::Command)?;
        slot.asked = slot.asked.wrapping_add(limits::narrow(effects.asked.len()));
        effects.requested = Requested {
            messages: !effects.sends.is_empty(),
            timers: !effects.timers.is_empty(),
            replies: !effects.replies.is_empty(),
        };

        if !effects.timers.is_empty() && self.params.customers().is_some() {
            slot.forget_spent_timers();
        }
        // Iterating is cheaper than draining for lists this short. The next step clears them.
        for request in &effects.timers {
            match request.between_us {
                Some(between_us) => {
                    let generation = slot.arm(request.code, between_us, now_us, cause);
                    let id = TimerId { node, code: request.code, generation };
                    // Armed twice in one step: the later one counts.
                    forget(&mut effects.armed, id.code);
                    effects.armed.push((id, between_us));
                }
                None => {
                    if let Some(timer) = slot.timer_mut(request.code) {
                        timer.armed = false;
                    }
                    forget(&mut effects.armed, request.code);
                }
            }
        }
        for (id, _) in &effects.armed {
            if let Some(timer) = slot.timers.iter_mut().find(|timer| timer.code == id.code) {
                driver.armed(node, timer, &slot.clock, now_us);
            }
        }
        let room = limits::IN_FLIGHT_MAX.saturating_sub(self.flights.len());
        effects.overflow = effects.sends.len() > room;
        effects.sends.truncate(room);
        for (to, payload) in &mut effects.sends {
            let to = *to;
            let Some(payload) = payload.take().filter(|_| to.0 < nodes) else { continue };
            let id = MessageId { from: node, to, k: slot.next_k(to), copy: 0 };
            let flight = Flight {
                id,
                payload,
                sent_us: now_us,
                cause,
                ends_us: u64::MAX,
                will_be_lost: false,
            };
            effects.sent.push(id);
            let way = Way { is_cut: links.is_cut(node, to), algorithm, params: &self.params };
            self.flights.launch(flight, way, now_us, driver);
        }
        for (id, outcome) in effects.replies.iter().cloned() {
            let open = self
                .operations
                .iter()
                .rposition(|operation| operation.id == id && operation.done.is_none());
            if let Some(operation) =
                open.and_then(|at| Rc::make_mut(&mut self.operations).get_mut(at))
            {
                operation.done = Some((now_us, outcome));
                effects.answered.push(id);
            }
        }
        Ok(())
    }

    fn observe(&mut self, choice: &Choice, effects: &Effects) {
        let Some(mut ghost) = self.ghost.take() else { return };
        let step = Step {
            number: self.steps,
            time_us: self.now_us,
            choice,
            message: effects.message.as_ref(),
            sent: &effects.sent,
            before: None,
        };
        self.algorithm.observe(&mut **Rc::make_mut(&mut ghost), self, &step);
        self.ghost = Some(ghost);
    }
}

/// A driver that schedules nothing.
struct Nobody;

impl Driver for Nobody {
    fn sent(&mut self, _: &mut Flight, _: usize, _: Way<'_>, _: u64) {}
    fn armed(&mut self, _: NodeId, _: &mut TimerSlot, _: &LocalClock, _: u64) {}
}

/// Takes out a timer of the acting node that this step had armed.
fn forget(armed: &mut Vec<(TimerId, (u64, u64))>, code: u32) {
    if let Some(at) = armed.iter().position(|(id, _)| id.code == code) {
        armed.remove(at);
    }
}
