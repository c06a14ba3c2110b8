//! What a fault does to the orders on their way, in either encoding.

use crate::common::absence::{lost_anyway, repaired};
use crate::common::text::several;
use crate::eight_fallacies::encodings::{
    Encodings, GATEWAY, Message, Order, SHOP, Volatile, WAREHOUSE,
};
use crate::eight_fallacies::show::{blocked, clear};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Encodings>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    if let Some((id, message)) = after.dropped() {
        return lost_anyway(after).or_else(|| dropped(id.from, message));
    }
    queue_lost(after).or_else(|| shop_down(after)).or_else(|| lost(after)).or_else(|| done(after))
}

fn dropped(sender: NodeId, message: &Message) -> Option<String> {
    Some(match message {
        Message::Order(bytes) => format!(
            "Order {} was dropped, and nobody sends it again. Node {sender} encoded its {} bytes \
             for nothing.",
            Order::decode(bytes)?.number,
            bytes.len()
        ),
        Message::Receipt(bytes) => format!(
            "Only the receipt was dropped: order {} is done, but the shop doesn't hear of it.",
            Order::decode(bytes)?.number
        ),
        Message::TurnedAway => {
            "The drop changes nothing: nobody resends an order that was turned away.".to_owned()
        }
    })
}

fn queue_lost(after: &After<'_>) -> Option<String> {
    let Fault::Crash(node) = after.fault() else { return None };
    let Volatile::Service(service) = after.forgotten()? else { return None };
    let orders = several(service.waiting.len(), "order");
    (!service.waiting.is_empty())
        .then(|| format!("Node {node} kept its queue in memory, so the crash loses {orders}."))
}

fn shop_down(after: &After<'_>) -> Option<String> {
    let start = after.is_down(SHOP).then(|| repaired(after, "but"))?;
    Some(format!("{start}the shop is down, so it sends no new orders, and gets no receipts."))
}

fn lost(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let cause = blocked(after, &[id.from, id.to])?;
    let (what, bytes) = match message {
        Message::Order(bytes) => ("order", bytes),
        Message::Receipt(bytes) => ("the receipt for order", bytes),
        Message::TurnedAway => return None,
    };
    Some(format!("{cause}, so {what} {} is lost for good.", Order::decode(bytes)?.number))
}

fn done(after: &After<'_>) -> Option<String> {
    let order = after.fired("order-done")?.value("order")?;
    let start = clear(after, &[SHOP, GATEWAY, WAREHOUSE, SHOP])?;
    Some(format!("{start}the receipt for order {order} arrives."))
}
