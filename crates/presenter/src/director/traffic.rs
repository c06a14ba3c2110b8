//! Tells the messages that matter from routine traffic, by their kind and by how near they are to
//! a key moment. How long they take to show has no part in that.

use crate::gather::gather;
use engine::sim::{Choice, Event, Flight, Intervention, MessageId, Timeline};
use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

/// What a message adds to its distance if it does not lead to a key moment, but only goes with one.
const ASIDE: u8 = 2;
/// A message that is further than this from every key moment has nothing to do with them.
pub const NEAR_MAX: u8 = 6;
/// A kind of message that is sent no more often than this in a segment is not routine.
const RARE_MAX: usize = 12;
/// The distance of routine traffic.
const FAR: u8 = u8::MAX;
/// The distance of a message of a rare kind that has nothing to do with a key moment.
pub const RARE: u8 = NEAR_MAX + 1;

/// The time for which a message moves. One that is held and released makes two trips.
pub struct Trip {
    /// The message.
    pub id: MessageId,
    /// When it sets out, in virtual microseconds.
    pub from_us: u64,
    /// When it arrives, is lost, or is touched.
    pub to_us: u64,
    /// How many messages lie between it and a key moment, or [`RARE`], or more.
    pub distance: u8,
    kind: u16,
    sent_step: u64,
    /// `None` if it is still under way.
    end_step: Option<u64>,
}

/// The trips in a run's trace, and those still under way, in the order of their ends. All are routine.
/// `due_us` says when each message was due as it was sent: at a paused node, it waits from then on.
pub fn trips(timeline: &Timeline, due_us: &BTreeMap<MessageId, u64>) -> Vec<Trip> {
    let world = timeline.clock().world();
    let events = timeline.record().trace.events();
    let ended = events.filter_map(|event| Some((event.message.as_ref()?, Some(&**event))));
    let moving = world.in_flight_unordered().filter(|flight| flight.ends_us < u64::MAX);

    let mut touched_us = BTreeMap::new();
    let mut trips = Vec::new();
    for (flight, end) in ended.chain(moving.map(|flight| (flight, None))) {
        let Flight { id, sent_us, ends_us, cause, .. } = *flight;
        let original = MessageId { copy: 0, ..id };
        let due_us = due_us.get(&id).filter(|_| !touched_us.contains_key(&original));
        let ends_us = due_us.map_or(ends_us, |due_us| ends_us.min(*due_us));
        trips.push(Trip {
            id,
            from_us: touched_us.get(&original).copied().unwrap_or(sent_us),
            to_us: end.map_or(ends_us, |end| end.time_us.min(ends_us)),
            distance: FAR,
            kind: world.algorithm().kind(&*flight.payload),
            sent_step: cause,
            end_step: end.map(|end| end.step),
        });
        if let Some(end) = end.filter(|end| end.by_hand) {
            touched_us.insert(original, end.time_us);
        }
    }

    // A message that has waited for the reader's hand sets out when the clock takes over.
    let mut events = timeline.record().trace.events();
    if let Some(handover) = events.rfind(|event| event.what == Intervention::Manual(false)) {
        for trip in trips.iter_mut().filter(|trip| trip.to_us > handover.time_us) {
            trip.from_us = trip.from_us.max(handover.time_us);
        }
    }
    trips
}

/// The step that armed the timer, if the event is a timeout. What that step sent was waited for.
pub fn armed_by(event: &Event) -> Option<u64> {
    event.cause.filter(|_| matches!(event.choice(), Some(Choice::Fire(_))))
}

/// When the timer that led to a step was set, if the trace still has that, and when it fired.
pub fn timer_behind(timeline: &Timeline, step: u64) -> Option<(Option<u64>, u64)> {
    let trace = &timeline.record().trace;
    let chain = successors(trace.event(step), |event| trace.event(event.message.as_ref()?.cause));
    let first = chain.last()?;
    Some((trace.event(armed_by(first)?).map(|armed| armed.time_us), first.time_us))
}

/// Measures each trip's distance from the `key_steps`. The `named` messages matter in any case.
pub fn measure(
    trips: &mut [Trip],
    key_steps: impl Iterator<Item = u64>,
    named: &BTreeSet<MessageId>,
) {
    let mut distances: BTreeMap<u64, u8> = gather(key_steps.map(|step| (step, 0)));

    // Backward, along the chains of messages that lead to those steps.
    for trip in trips.iter_mut().rev() {
        if let Some(&distance) = trip.end_step.and_then(|step| distances.get(&step)) {
            trip.distance = distance;
            reach(&mut distances, trip.sent_step, distance + 1);
        }
    }

    let mut counts = BTreeMap::new();
    for trip in trips.iter() {
        *counts.entry(trip.kind).or_insert(0) += 1;
    }
    let is_rare = |trip: &Trip| counts[&trip.kind] <= RARE_MAX;

    // Forward, to what was sent along with them, and to the replies. Of a kind that is sent all the
    // time, only what goes with the key moment itself is more than routine.
    for trip in trips.iter_mut() {
        let Some(&distance) = distances.get(&trip.sent_step) else { continue };
        let reach_max = if is_rare(trip) { NEAR_MAX } else { ASIDE + 1 };
        if distance + ASIDE <= reach_max {
            trip.distance = trip.distance.min(distance + ASIDE);
        }
        if let Some(step) = trip.end_step {
            reach(&mut distances, step, distance + 1);
        }
    }

    for trip in trips {
        if named.contains(&trip.id) {
            trip.distance = 0;
        } else if is_rare(trip) {
            trip.distance = trip.distance.min(RARE);
        }
    }
}

fn reach(distances: &mut BTreeMap<u64, u8>, step: u64, distance: u8) {
    if distance <= NEAR_MAX {
        let known = distances.entry(step).or_insert(distance);
        *known = distance.min(*known);
    }
}
