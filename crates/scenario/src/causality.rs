//! What led to what in a run, and whether a cut through it is consistent: Lamport, "Time, Clocks, and
//! the Ordering of Events in a Distributed System", 1978; Chandy & Lamport, "Distributed Snapshots",
//! 1985.

use engine::sim::sorted::SortedMap;
use engine::sim::{Choice, Event, Flight, NodeId};
use std::rc::Rc;

/// A causal path from `first` to `last` with the fewest messages, as the steps at which those
/// messages arrived. `None` if the events are concurrent.
///
/// `events` are in order, and none is missing between the two.
pub fn causal_path<'a>(
    events: impl Iterator<Item = &'a Rc<Event>>,
    first: u64,
    last: u64,
) -> Option<Vec<u64>> {
    // For each event that `first` led to: the number of messages on the path, and its predecessor.
    let mut led: SortedMap<u64, (u32, u64)> = SortedMap::from([(first, (0, first))]);
    // The last of these events on each node.
    let mut latest: SortedMap<NodeId, u64> = SortedMap::new();
    let between = events.skip_while(|event| event.step < first);
    for event in between.take_while(|event| event.step <= last) {
        if event.step != first {
            let after = |step: &u64, more: u32| Some((led.get(step)?.0 + more, *step));
            let here = event.actor.and_then(|node| after(latest.get(&node)?, 0));
            let sending = event.cause.filter(|_| event.message.is_some());
            let sent = sending.and_then(|sending| after(&sending, 1));
            let Some(shortest) = here.into_iter().chain(sent).min() else { continue };
            led.insert(event.step, shortest);
        }
        event.actor.map(|node| latest.insert(node, event.step));
    }
    let (mut receipts, mut at) = (Vec::new(), last);
    while at != first {
        let (messages, before) = *led.get(&at)?;
        if led.get(&before)?.0 < messages {
            receipts.push(at);
        }
        at = before;
    }
    receipts.reverse();
    Some(receipts)
}

/// The messages that cross a cut.
#[derive(Default)]
pub struct Crossings<'a> {
    /// Received before the cut and sent after it. Each one proves that the cut is inconsistent.
    pub backward: Vec<&'a Flight>,
    /// Sent before the cut and not received before it: the state of the channels.
    pub in_flight: Vec<&'a Flight>,
}

/// Finds the messages that cross a cut. A node's events are before the cut if their step is below
/// `cut_step` of that node. Steps are used because several events can share a microsecond. Lost
/// messages are ignored, and so are those of a node without a `cut_step`.
///
/// `events` reach up to the present, and `flights` are the messages in flight at present.
pub fn crossings<'a>(
    events: impl Iterator<Item = &'a Rc<Event>>,
    flights: impl Iterator<Item = &'a Flight>,
    cut_step: impl Fn(NodeId) -> Option<u64>,
) -> Crossings<'a> {
    let delivered = events.filter(|event| matches!(event.choice(), Some(Choice::Deliver(_))));
    let delivered = delivered.filter_map(|event| Some((event.message.as_ref()?, event.step)));
    let mut crossings = Crossings::default();
    for (flight, received) in delivered.chain(flights.map(|flight| (flight, u64::MAX))) {
        let Some((sender, receiver)) = cut_step(flight.id.from).zip(cut_step(flight.id.to)) else {
            continue;
        };
        match (flight.cause < sender, received < receiver) {
            (false, true) => crossings.backward.push(flight),
            (true, false) => crossings.in_flight.push(flight),
            _ => {}
        }
    }
    crossings
}
