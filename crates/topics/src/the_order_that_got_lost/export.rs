//! How a run is exported as a history.

use super::message::{self, Answer, Event};
use super::rules::customers::CART;
use super::spec::is_pending;
use super::{CUSTOMERS, Shop, WAREHOUSE};
use crate::run_history::{Change, Clients, Object, Recorder};
use engine::sim::{NodeId, World};
use judge::{Action, DataType, Value};

pub const CLIENTS: Clients = Clients {
    on_event: Some(on_event),
    final_read: Some(final_read),
    ..Clients::new(
        Object::Replayed(DataType::Register, None),
        "Each customer's order, address, cart items, and claim on the last copy, as registers, with a final read of recent orders at the warehouse. Charges, page views, pre-orders, gift cards, and coupons are left out.",
    )
};

fn on_event(change: &Change<'_>, recorder: &mut Recorder) -> Option<()> {
    let (before, after) = change.parts::<Shop>()?;
    for (&account, visit) in after.stable.customers.visits.iter() {
        let earlier = before.stable.customers.visits.get(&account);
        for (step, request @ (action, answer)) in visit.requests.iter().enumerate() {
            let earlier = earlier.and_then(|visit| visit.requests.get(step));
            if earlier == Some(request) {
                continue;
            }
            let shown = match answer {
                Some(Answer::Ok) => Some(""),
                Some(Answer::Value(value)) => Some(value.as_str()),
                _ => None,
            };
            let numbers = (step * CART.len()) as u32..;
            for (number, (name, action)) in numbers.zip(operations(*action, shown.unwrap_or(""))) {
                if earlier.is_none() {
                    recorder.call((account, number), &format!("{account}/{name}"), action);
                } else if shown.is_some() {
                    recorder.complete((account, number), action.value()?.clone());
                }
            }
        }
    }
    Some(())
}

/// What a request does to which of its customer's registers, given what the shop has `shown`.
fn operations(request: message::Action, shown: &str) -> Vec<(&'static str, Action)> {
    use message::Action::{
        AddToCart, BuyLastCopy, Cancel, Order, SetAddress, ShowAddress, ShowCart,
    };
    let text = |text: &str| if text.is_empty() { Value::Nil } else { Value::Text(text.to_owned()) };
    let count = |item| if shown.contains(item) { Value::Int(1) } else { Value::Nil };
    match request {
        Order => vec![("order", Action::Write(text("placed")))],
        Cancel => vec![("order", Action::Write(text("canceled")))],
        SetAddress(address) => vec![("address", Action::Write(text(address)))],
        ShowAddress => vec![("address", Action::Read(text(shown)))],
        AddToCart(item) => vec![(item, Action::Write(Value::Int(1)))],
        ShowCart => CART.map(|item| (item, Action::Read(count(item)))).into(),
        BuyLastCopy => vec![("last-copy", Action::Cas(Value::Nil, text("sold")))],
        _ => Vec::new(),
    }
}

/// Skips an order that is too old to be remembered, or whose events are still on their way.
fn final_read(world: &World, node: NodeId, key: &str) -> Option<Value> {
    let account = key.strip_suffix("/order").filter(|_| node == WAREHOUSE)?.parse().ok()?;
    world.parts::<Shop>(CUSTOMERS)?.stable.customers.visits.get(&account)?;
    if is_pending(world, Event::Placed(account)) || is_pending(world, Event::Canceled(account)) {
        return None;
    }
    let parcel = world.parts::<Shop>(node)?.stable.parcels.get(&account);
    let status = parcel.map(|parcel| if parcel.ships { "placed" } else { "canceled" });
    Some(status.map_or(Value::Nil, |status| Value::Text(status.to_owned())))
}
