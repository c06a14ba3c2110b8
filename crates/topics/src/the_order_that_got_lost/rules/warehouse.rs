//! The queue that tells the warehouse what to pack.

use super::checkout::{Step, Work};
use crate::the_order_that_got_lost::message::{Event, Message, RequestId};
use crate::the_order_that_got_lost::params::{CAUSAL_DELIVERY, OUTBOX};
use crate::the_order_that_got_lost::{Account, Cx, STEPS};
use engine::sim::NodeId;
use engine::sim::sorted::SortedMap;

/// What the warehouse knows about an order.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Parcel {
    pub is_placed: bool,
    /// Whether a cancellation has arrived, whatever became of it.
    pub got_cancellation: bool,
    /// Whether the order is on the packing list.
    pub ships: bool,
    /// The events that wait for the decision of a two-phase commit, by the step of their request.
    prepared: [Option<Event>; STEPS],
}

pub fn receive(
    parcels: &mut SortedMap<Account, Parcel>,
    from: NodeId,
    event: Event,
    cx: &mut Cx<'_>,
) {
    if cx.on(OUTBOX) {
        cx.send(from, Message::Ack(event));
    }
    update(parcels, event, cx);
}

/// The queue's part of a two-phase commit. It never has a reason to say no.
pub fn take_part(
    parcels: &mut SortedMap<Account, Parcel>,
    service: NodeId,
    id: RequestId,
    step: &Step,
    cx: &mut Cx<'_>,
) {
    cx.rule("prepare an event");
    let parcel = parcels.get_or_insert_with(id.account, Parcel::default);
    let Some(prepared) = parcel.prepared.get_mut(id.step as usize) else { return };
    let answer = match step {
        Step::Prepare(Work::Enqueue(event)) => {
            *prepared = Some(*event);
            Step::Vote(true)
        }
        Step::Decision(commits) => {
            if let Some(event) = prepared.take().filter(|_| *commits) {
                update(parcels, event, cx);
            }
            Step::Done
        }
        _ => return,
    };
    cx.send(service, Message::Checkout(id, answer));
}

/// Ignores duplicates. Under causal delivery, a cancellation takes effect only after its order.
fn update(parcels: &mut SortedMap<Account, Parcel>, event: Event, cx: &mut Cx<'_>) {
    cx.rule("update the packing list");
    let (Event::Placed(account) | Event::Canceled(account)) = event;
    // An outbox may deliver an event at any time, so no order is too old.
    let parcel = parcels.get_or_insert_with(account, Parcel::default);
    match event {
        Event::Placed(_) if !parcel.is_placed => {
            parcel.is_placed = true;
            parcel.ships = !(cx.on(CAUSAL_DELIVERY) && parcel.got_cancellation);
        }
        Event::Canceled(_) if !parcel.got_cancellation => {
            parcel.got_cancellation = true;
            parcel.ships = false;
            if !parcel.is_placed {
                let verb = if cx.on(CAUSAL_DELIVERY) { "hold" } else { "ignore" };
                cx.say(|| format!("I don't know order {account}, so I {verb} the cancellation."));
            }
        }
        _ => {}
    }
}
