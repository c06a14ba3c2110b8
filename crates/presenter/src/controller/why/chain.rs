//! Chooses the few events that tell how a run came to a finding.

use super::finding::{Finding, Kind};
use super::mattered::Mattered;
use super::moves::Move;
use super::past::{Happening, Past};
use super::weights::{FULL, Weights, interest, is_routine};
use engine::sim::{Choice, Fired, Flight, Loss, Status};

/// Scores are an event's weight times its interest. Below this one, it is not worth a stop.
const SCORE_MIN: u32 = 2 * FULL;
/// The score of an event without which the finding makes no sense: the request that is answered, the
/// step that gave a node its role, the event that a violation conflicts with.
const SCORE_SUBJECT: u32 = 60 * FULL;
/// The score of a fault or a setting that mattered. It is above that of any other event.
const SCORE_DECISIVE: u32 = 40 * FULL;
/// The score of a late message, and of a fault that only set the scene for the reader's moves.
const SCORE_CAUSE: u32 = 13 * FULL;
/// The score of a request or a repair that mattered.
const SCORE_PREMISE: u32 = 6 * FULL;
/// The interest of a message that did not come.
const INTEREST_MISSING: u32 = 12;
/// The most moves that share a stop.
const MOVES_PER_STOP: usize = 3;
/// How many direct causes of the finding are checked for a message that came too late for them.
const DIRECT_CAUSES: usize = 4;

/// Something to tell.
#[derive(Clone, Copy)]
pub enum Link<'a> {
    Move(&'a Move),
    Event(&'a Happening),
    Lost(&'a Happening, &'a Flight),
    /// A message that has not arrived before this step.
    Late(&'a Flight, u64),
}

impl Link<'_> {
    /// Orders links in time.
    fn place(self) -> (u64, bool) {
        match self {
            Link::Move(one) => (one.step, true),
            Link::Event(one) | Link::Lost(one, _) => (one.event.step, true),
            Link::Late(_, step) => (step, false),
        }
    }

    /// The percentage of its score that it keeps once `other` is told.
    fn share_beside(self, other: Self) -> u32 {
        match (self, other) {
            (Link::Event(a), Link::Event(b)) if a.shape == b.shape => 33,
            (Link::Move(a), Link::Move(b)) if a.deed == b.deed && a.nodes == b.nodes => 33,
            (Link::Move(_), Link::Move(_)) => 80,
            (Link::Lost(..) | Link::Late(..), Link::Lost(..) | Link::Late(..)) => 33,
            _ => 100,
        }
    }
}

/// The links of each stop: moves with nothing between them share one.
pub fn by_stop<'a, 'b>(links: &'b [Link<'a>]) -> impl Iterator<Item = &'b [Link<'a>]> {
    let groups = links.chunk_by(|a, b| matches!((a, b), (Link::Move(_), Link::Move(_))));
    groups.flat_map(|group| group.chunks(MOVES_PER_STOP))
}

/// Whether an event is the loss of a message in a way that this earlier fault brings about.
fn can_lose(fault: &Move, one: &Happening) -> bool {
    let Some((flight, loss)) = one.lost().zip(one.event.loss()) else { return false };
    match fault.deed {
        _ if fault.step > one.event.step => false,
        "crash" => loss == Loss::ReceiverDown && fault.nodes.contains(&flight.id.to),
        "cut" | "partition" => loss == Loss::Cut,
        "network" => loss == Loss::Network,
        _ => false,
    }
}

/// All that is known of a finding.
pub struct Inquiry<'a> {
    pub finding: &'a Finding,
    pub past: &'a Past,
    pub moves: &'a [Move],
    pub mattered: &'a Mattered<'a>,
    /// Steps that are known to be on the way, such as those of a goal's conditions.
    pub landmarks: Vec<u64>,
    /// Whether the finding sums up many events, so that single messages explain nothing.
    pub is_amount: bool,
}

impl<'a> Inquiry<'a> {
    /// The event in which the finding came about. `None` if the question is why something lasts: a
    /// wait, or a role that the node would have left but for a later move.
    pub fn end(&self) -> Option<&'a Happening> {
        match self.finding.kind {
            Kind::Role(..) => self
                .role_change()
                .filter(|change| self.needed().all(|one| one.step <= change.event.step)),
            _ => self.past.all.last().filter(|_| !self.finding.is_wait()),
        }
    }

    /// The event that gave the node in question its role; `None` if that was no event of its own.
    fn role_change(&self) -> Option<&'a Happening> {
        let Kind::Role(node, _) = self.finding.kind else { return None };
        let world = self.past.world();
        if world.status(node) == Status::Paused {
            return self
                .past
                .last_at(node, &|one| one.event.choice() == Some(&Choice::Pause(node)));
        }
        let now = world.algorithm().role(world, node).map(|role| role.label);
        let change = self.past.last_at(node, &|one| one.changes_role)?;
        (change.event.role.clone().map(|role| role.label) == now).then_some(change)
    }

    fn needed(&self) -> impl Iterator<Item = &'a Move> {
        self.moves.iter().filter(|one| self.mattered.is_needed(one))
    }

    /// What leads to the end, in order, for at most this many stops.
    pub fn links(&self, stops_max: usize) -> Vec<Link<'a>> {
        let mut candidates = self.candidates();
        let mut links: Vec<Link<'a>> = Vec::new();
        // Of equals, a wait is told by the first, and anything else by the last.
        if self.finding.is_wait() {
            candidates.reverse();
        }
        loop {
            candidates.retain(|(score, _)| *score >= SCORE_MIN);
            let Some(&(_, best)) = candidates.iter().max_by_key(|(score, _)| *score) else {
                return links;
            };
            let place = links.partition_point(|link| link.place() < best.place());
            links.insert(place, best);
            if by_stop(&links).count() > stops_max {
                links.remove(place);
                candidates.retain(|(_, link)| matches!(link, Link::Move(_)));
            }

            candidates.retain(|(_, link)| link.place() != best.place());
            for (score, link) in &mut candidates {
                *score = *score * link.share_beside(best) / 100;
            }
        }
    }

    fn candidates(&self) -> Vec<(u32, Link<'a>)> {
        let past = self.past;
        let end = self.end();
        // A fault that sets a role needs no further cause.
        if matches!(self.finding.kind, Kind::Role(..))
            && end.and_then(|end| end.event.choice()).is_some_and(Choice::is_fault)
        {
            return Vec::new();
        }
        let end_step = end.map_or(past.end_step(), |end| end.event.step);
        let rival = end.and_then(|end| self.rival(end));
        let weights = self.weights(rival);
        let asking = self.finding.request_step(past).map(|step| past.at(step));
        let subject = asking.or(self.role_change()).or(rival).filter(|one| !one.is_start());

        let mut all = Vec::from_iter(subject.map(|one| (SCORE_SUBJECT, Link::Event(one))));
        all.extend(self.moves.iter().filter_map(|one| self.of_move(one, weights.of(one.step))));
        all.extend(self.events(&weights));
        all.retain(|(_, link)| link.place().0 < end_step);
        if self.is_amount {
            all.extend(self.first_loss().map(|link| (SCORE_CAUSE, link)));
        } else {
            all.extend(self.loss(&weights, end_step));
            all.extend(self.delay(&weights));
        }
        all
    }

    fn of_move(&self, one: &'a Move, weight: u32) -> Option<(u32, Link<'a>)> {
        let event = self.past.at(one.step);
        let is_scenery = !one.is_readers && self.moves.iter().any(|other| other.is_readers);
        let score = match self.mattered.is_needed(one) {
            _ if self.mattered.is_idle(one) => return None,
            true if !one.is_fault_or_setting() => SCORE_PREMISE,
            true if is_scenery => SCORE_CAUSE,
            true => SCORE_DECISIVE,
            false => 4 * weight,
        };
        let is_handled =
            one.entries.len() == 1 && matches!(one.deed, "command" | "timeout" | "deliver");
        Some((score + weight, if is_handled { Link::Event(event) } else { Link::Move(one) }))
    }

    /// The steps that nodes took.
    fn events(&self, weights: &Weights) -> Vec<(u32, Link<'a>)> {
        let end = self.end();
        let sending = end.and_then(Happening::delivered).map(|flight| flight.cause);
        let last_changes: Vec<u64> =
            self.needed().filter_map(|one| self.last_change(one)).collect();
        let first_needed = self.needed().next().map_or(0, |one| one.step);
        // If a fault has broken a promise, the nodes' first start only sets the scene.
        let has_culprit =
            self.past.timeline.broke_now() && self.needed().any(Move::is_fault_or_setting);

        let mut all = Vec::new();
        for one in &self.past.all {
            let step = one.event.step;
            let is_fault = one.event.choice().is_none_or(Choice::is_fault) && !one.is_start();
            let plain = weights.of(step) * interest(one, self.past);
            let score = match one.event.actor {
                None => continue,
                _ if is_fault => continue,
                _ if self.landmarks.contains(&step) => plain + SCORE_PREMISE,
                _ if self.is_amount => continue,
                _ if has_culprit && one.is_start() && one.event.time_us == 0 => continue,
                _ if last_changes.contains(&step) => plain + SCORE_PREMISE,
                _ if sending == Some(step) => plain + SCORE_PREMISE / 2,
                _ if end.is_some_and(|end| end.shape == one.shape) => plain / 3,
                _ if step < first_needed => plain / 2,
                _ => plain,
            };
            all.push((score, Link::Event(one)));
        }
        all
    }

    /// The step of a node's last change: before its restart, as it may have forgotten that, or after a
    /// request whose work has stalled, as that is where it stopped. Of a crash that broke a promise, it is
    /// the last thing that the node achieved.
    fn last_change(&self, cause: &Move) -> Option<u64> {
        let steps = match cause.deed {
            "crash" if self.past.timeline.broke_now() => {
                let is_result = |one: &Happening| {
                    let has_fact = !self.past.fired(one.event.step).is_empty();
                    one.event.step < cause.step
                        && !one.is_start()
                        && (has_fact || one.answered.is_some())
                };
                return Some(self.past.last_at(*cause.nodes.first()?, &is_result)?.event.step);
            }
            "restart" => 0..cause.step,
            "command" if self.finding.is_wait() => cause.step..u64::MAX,
            _ => return None,
        };
        let is_change = |one: &Happening| {
            steps.contains(&one.event.step)
                && one.changes_state
                && one.event.role.is_some()
                && !one.is_start()
        };
        Some(self.past.last_at(*cause.nodes.first()?, &is_change)?.event.step)
    }

    fn weights(&self, rival: Option<&Happening>) -> Weights {
        let past = self.past;
        let mut weights = Weights::new(past);
        let roots = self.end().into_iter().chain(rival).map(|one| one.event.step);
        for step in roots.chain(self.landmarks.iter().copied()) {
            weights.raise(step, FULL);
        }

        for one in self.needed() {
            weights.follow(one.step, FULL * 2 / 3, past);
        }
        if let Some(step) = self.finding.request_step(past) {
            weights.follow(step, if self.finding.is_wait() { FULL } else { FULL / 2 }, past);
        } else if self.finding.is_wait() {
            // No one event is missing, so all that the nodes have tried since the cause may tell.
            let from = self.needed().next().map_or(past.first_step, |one| one.step);
            (from..past.end_step()).for_each(|step| weights.raise(step, FULL / 2));
        }

        let is_role = matches!(self.finding.kind, Kind::Role(..)) && self.end().is_some();
        weights.spread(if is_role { &[] } else { &self.finding.record.nodes }, past);
        weights
    }

    /// An invariant often breaks when something happens a second time. This is the earlier event of
    /// that kind: by preference a milestone, at another node of the violation, with the same values.
    fn rival(&self, end: &Happening) -> Option<&'a Happening> {
        let past = self.past;
        if !past.timeline.broke_now()
            || self.is_amount
            || end.moment() != self.finding.record.moment
        {
            return None;
        }
        let own = past.fired(end.event.step);
        let twin = |fired: &Fired| own.iter().find(|own| own.fact == fired.fact);
        let is_alike = |one: &&Happening| {
            past.fired(one.event.step).iter().any(|fired| twin(fired).is_some())
                || (one.event.rules == end.event.rules && !end.event.rules.is_empty())
                || (one.shape == end.shape && !end.event.said.is_empty())
                || (past.is_script && end.answered.is_some() && one.answered.is_some())
        };

        let facts = past.world().algorithm().facts();
        let shared_values = |fired: &Fired| {
            let values = twin(fired).map_or(&[][..], |own| &own.bindings.values);
            fired.bindings.values.iter().filter(|value| values.contains(value)).count()
        };
        let likeness = |one: &&Happening| {
            let other = one.event.actor.filter(|node| Some(*node) != end.event.actor);
            let is_witness = other.is_some_and(|node| self.finding.record.nodes.contains(&node));
            let shared: usize = past.fired(one.event.step).iter().map(shared_values).sum();
            let is_milestone = |fired: &Fired| facts[usize::from(fired.fact)].mark;
            let has_milestone = past.fired(one.event.step).iter().any(is_milestone);
            (has_milestone, is_witness, one.shape == end.shape, shared)
        };
        past.until(end.event.step).iter().filter(is_alike).max_by_key(likeness)
    }

    /// The first message that is lost to a fault that mattered. In a flow, it stands for many.
    pub fn first_loss(&self) -> Option<Link<'a>> {
        let mut losses = self.past.all.iter().filter(|one| one.lost().is_some());
        let first = losses.find(|one| self.needed().any(|fault| can_lose(fault, one)))?;
        Some(Link::Lost(first, first.lost()?))
    }

    /// Whether a message was sent in a routine step.
    fn is_routine(&self, flight: &Flight) -> bool {
        self.past.get(flight.cause).is_some_and(|sending| is_routine(sending, self.past))
    }

    /// The lost message that weighs most, with its sending. Losses to a fault that didn't matter don't count.
    fn loss(&self, weights: &Weights, end_step: u64) -> Option<(u32, Link<'a>)> {
        let scored = |one: &'a Happening| {
            let flight =
                one.lost().filter(|flight| one.entry.is_none() && !self.past.has_copy(flight))?;
            one.event.loss()?;
            let mut faults = self.moves.iter().filter(|fault| can_lose(fault, one)).peekable();
            if faults.peek().is_some() && faults.all(|fault| self.mattered.is_idle(fault)) {
                return None;
            }

            let is_plain = self.is_routine(flight);
            let of_sending = if is_plain { 0 } else { weights.of(flight.cause) };
            let weight = (2 * weights.of(one.event.step) + of_sending) / 3;
            let ends = [flight.id.from, flight.id.to];
            let is_between_named = ends.iter().all(|node| self.finding.record.nodes.contains(node));
            let weight = if is_between_named { 2 * weight } else { weight };
            Some((weight * INTEREST_MISSING, Link::Lost(one, flight)))
        };
        let before = self.past.until(end_step).iter().rev();
        before.filter_map(scored).max_by_key(|(score, _)| *score)
    }

    /// A message that a direct cause of the end overtook, or the oldest that is on its way during a wait.
    fn delay(&self, weights: &Weights) -> Option<(u32, Link<'a>)> {
        let past = self.past;
        let score = |flight: &Flight| weights.of(flight.cause) * INTEREST_MISSING;
        let Some(end) = self.end() else {
            let flying = past
                .world()
                .in_flight()
                .filter(|flight| score(flight) >= SCORE_MIN && !past.has_copy(flight))
                .filter(|flight| past.world().status(flight.id.to) != Status::Down);
            let oldest = flying.min_by_key(|flight| flight.sent_us)?;
            let is_stopped = oldest.ends_us == u64::MAX || oldest.ends_us < past.world().now_us();
            let link = Link::Late(oldest, past.end_step());
            let tells = is_stopped || matches!(self.finding.kind, Kind::Answer { .. });
            return tells.then_some((SCORE_CAUSE, link));
        };

        // A message that passes a client's request on tells, however many like it there are.
        let is_of_request =
            |flight: &Flight| past.get(flight.cause).is_some_and(Happening::is_request);
        let score = |flight: &Flight| match past.timeline.clock().is_manual() {
            // Where steps are chosen by hand, most messages are left waiting.
            true => score(flight) / 3,
            false if is_of_request(flight) => SCORE_CAUSE,
            false => score(flight),
        };

        let mut all = Vec::new();
        let causes = std::iter::successors(Some(end), |one| past.get(one.delivered()?.cause));
        for one in causes.take(DIRECT_CAUSES) {
            let step = one.event.step;
            let is_overtaken = |flight: &&Flight| {
                Some(flight.id.to) == one.event.actor
                    && flight.id.from != flight.id.to
                    && !past.has_copy(flight)
                    && flight.cause < one.delivered().map_or(step, |own| own.cause)
                    && flight.sent_us < one.event.time_us
                    && one.delivered().is_none_or(|own| past.kind(own) != past.kind(flight))
                    && (!self.is_routine(flight) || is_of_request(flight))
            };
            let later = past.since(step).iter().filter_map(Happening::delivered);
            let late = later.chain(past.world().in_flight()).filter(is_overtaken);
            all.extend(late.map(|flight| (score(flight), Link::Late(flight, step))));
        }
        all.into_iter().max_by_key(|(score, _)| *score)
    }
}
