//! How a run is exported as a history.

use super::{Payment, SERVICE};
use crate::run_history::{Change, Clients, KEY, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, DataType, Value};

pub const CLIENTS: Clients = Clients {
    on_event: Some(on_event),
    final_read: Some(final_read),
    ..Clients::new(
        Object::Replayed(DataType::Counter, Some(0)),
        "The number of charges as a counter: each order adds 1, and a final read asks the payment service.",
    )
};

fn on_event(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.parts::<Payment>()?;
    let (before, after, shop) = (&before.stable.shop, &after.stable.shop, change.node.0.into());
    if after.orders.len() > before.orders.len() {
        recorder.call((shop, after.orders.len() as u32), KEY, Action::Add(Value::Int(1)));
    }
    if after.receipts.len() > before.receipts.len() {
        recorder.complete((shop, before.open.first()?.charge.order.number), Value::Nil);
    }
    Some(())
}

fn final_read(world: &World, node: NodeId, _: &str) -> Option<Value> {
    let charges = world.parts::<Payment>(node)?.stable.service.charges.values();
    (node == SERVICE).then(|| Value::Int(charges.map(|charged| i64::from(charged.times)).sum()))
}
