//! What a fault does to a payment order. No seal helps against a loss.

use crate::common::absence::{lost_anyway, repaired};
use crate::eight_fallacies::courier::{BANK, CUSTOMER, Courier, Message, ROUTER, Volatile};
use crate::eight_fallacies::show::{blocked, clear, obstacle};
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Courier>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        _ => customer_down(after).or_else(|| lost(after)).or_else(|| arrived(after)),
    }
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (_, message) = after.dropped()?;
    let order = message.number();
    let is_paid = after.disk(BANK)?.accepted.contains(&order);
    let may_arrive = kept_copy(after) == Some(order)
        || after.messages().any(|(_, other)| other.number() == order);

    Some(match message {
        Message::Receipt(_) => format!(
            "Only a receipt was dropped: the bank has paid order {order}, and the customer \
             doesn't wait for receipts."
        ),
        _ if is_paid => {
            format!("Despite the drop, the bank has paid another copy of order {order}.")
        }
        _ if may_arrive => return None,
        Message::Refused(_) => format!(
            "The refusal was dropped, so the customer doesn't send order {order} again. \
             It stays unpaid."
        ),
        Message::Plain(..) | Message::Sealed(..) => format!(
            "Order {order} was dropped, and stays unpaid: the customer resends an order only if \
             the bank refuses it."
        ),
    })
}

fn customer_down(after: &After<'_>) -> Option<String> {
    if !after.is_down(CUSTOMER) {
        return None;
    }
    let threat = kept_copy(after).map(|order| format!(" The router still holds order {order}."));
    let start = repaired(after, "but");
    Some(format!(
        "{start}the customer is down, so no new order is sent.{}",
        threat.unwrap_or_default()
    ))
}

fn lost(after: &After<'_>) -> Option<String> {
    let (id, message) = after.lost()?;
    let cause = blocked(after, &[id.from, id.to])?;
    let order = message.number();
    match message {
        Message::Plain(..) | Message::Sealed(..) => {
            let is_lost =
                !after.disk(BANK)?.accepted.contains(&order) && kept_copy(after) != Some(order);
            is_lost.then(|| format!("{cause}, so order {order} is lost. Nobody is told."))
        }
        // A lost order is the greater harm, so the answer waits for one.
        _ if obstacle(after, &[CUSTOMER, ROUTER, BANK]).is_some() => None,
        Message::Receipt(_) | Message::Refused(_) => {
            Some(format!("{cause}, so the bank's answer to order {order} is lost."))
        }
    }
}

fn arrived(after: &After<'_>) -> Option<String> {
    let (_, message) = after.delivered().filter(|(id, _)| id.to == BANK)?;
    let order = message.number();
    let start = clear(after, &[CUSTOMER, ROUTER, BANK, ROUTER, CUSTOMER])?;
    let is_new = order > after.at_fault().disk(CUSTOMER)?.number;
    is_new
        .then(|| format!("{start}order {order} reaches the bank, through the same hostile router."))
}

/// The number of the order that the router is going to replay.
fn kept_copy(after: &After<'_>) -> Option<u32> {
    let Volatile::Router(_, copy) = after.memory(ROUTER)? else { return None };
    copy.as_ref().map(Message::number)
}
