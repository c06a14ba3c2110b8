//! What a fault does to an order, and what its shop can tell.

use crate::common::absence::{lost_anyway, repaired};
use crate::common::text::how_often;
use crate::eight_fallacies::orders::params::KEY;
use crate::eight_fallacies::orders::spec::Event;
use crate::eight_fallacies::orders::{BANK, Message, Orders};
use crate::eight_fallacies::show::{blocked, clear, obstacle, was_dropped};
use engine::sim::NodeId;
use engine::sim::free_play::{Aftermath, Fault};

type After<'a> = Aftermath<'a, Orders>;

pub fn consequence(after: &After<'_>) -> Option<String> {
    match after.fault() {
        Fault::Drop(_) => lost_anyway(after).or_else(|| dropped(after)),
        Fault::Crash(shop) if shop != BANK => shop_crashed(after, shop),
        Fault::Restart(shop) if shop != BANK => {
            shop_back(after, shop).or_else(|| unanswered(after))
        }
        _ if after.ids().skip(1).all(|shop| after.is_down(shop)) => {
            Some(format!("{}no shop is running, so no order is placed.", repaired(after, "but")))
        }
        _ => unanswered(after).or_else(|| all_connected(after)),
    }
}

fn dropped(after: &After<'_>) -> Option<String> {
    let (id, message) = after.dropped()?;
    let (shop, order) = match *message {
        Message::Charge(order) => (id.from, order),
        Message::Receipt(order) => (id.to, order),
    };
    let cause = was_dropped(message);
    let before = after.at_fault();
    let is_waiting = before.memory(shop).is_some_and(|memory| memory.attempt > 0);
    if !is_waiting || before.disk(shop)?.number != order {
        return Some(format!("{cause}, but node {shop} no longer waits for that order."));
    }

    let (event, ..) = after.ghost().last.filter(|last| (last.1, last.2) == (shop, order))?;
    let truth = truth(after, shop, order);
    Some(match event {
        Event::GivenUp(_) => format!("{cause}. Node {shop} gives up, and can't tell that {truth}."),
        Event::Charged(2..) if !after.params().on(KEY) => {
            format!("{cause}, and another try reaches the bank. With no key, {truth}.")
        }
        Event::Paid => format!("{cause}, but another try brings node {shop} a receipt: {truth}."),
        Event::Charged(_) | Event::Retried(_) => return None,
    })
}

fn shop_crashed(after: &After<'_>, shop: NodeId) -> Option<String> {
    let order = after.disk(shop)?.number;
    Some(if after.forgotten()?.attempt > 0 {
        format!(
            "Node {shop} crashed without a receipt, so it will never know whether order {order} \
             was charged."
        )
    } else {
        format!("Node {shop} is down, and places no orders. It wasn't waiting for a receipt.")
    })
}

fn shop_back(after: &After<'_>, shop: NodeId) -> Option<String> {
    after.sent().find(|(id, _)| id.from == shop)?;
    let start = clear(after, &[shop, BANK, shop])?;
    let order = after.disk(shop)?.number;
    Some(format!("{start}places order {order}. It retries nothing from before its crash."))
}

fn unanswered(after: &After<'_>) -> Option<String> {
    let (event, shop, order) = after.ghost().last?;
    let reaction = match event {
        Event::GivenUp(_) => "gives up",
        _ => after.fired("tried-again").map(|_| "retries")?,
    };
    let cause = blocked(after, &[shop, BANK, shop])?;
    Some(format!("{cause}. Node {shop} {reaction}, unaware that {}.", truth(after, shop, order)))
}

fn all_connected(after: &After<'_>) -> Option<String> {
    after.fired("order-paid")?;
    let mut shops = after.ids().skip(1).filter(|shop| !after.is_down(*shop));
    if shops.any(|shop| obstacle(after, &[shop, BANK, shop]).is_some()) {
        return None;
    }

    let rest = match after.ghost().given_up {
        0 => "No order was given up",
        _ => "What was given up stays in doubt",
    };
    Some(format!("{}every running shop can reach the bank. {rest}.", repaired(after, "so")))
}

/// What the bank has done with an order, as a clause.
fn truth(after: &After<'_>, shop: NodeId, order: u32) -> String {
    let known = after.ghost().orders.iter().rfind(|known| (known.0, known.1) == (shop, order));
    match known.map_or(0, |(_, _, times, _)| *times) {
        0 => format!("order {order} isn't charged"),
        1 => format!("order {order} is charged once"),
        times => format!("order {order} is charged {}", how_often(times)),
    }
}
