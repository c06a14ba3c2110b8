//! What a fault does to an order: where its event waits, and who recognizes a second copy.

use crate::common::absence::{absent, lost_anyway, out_of_reach, repaired};
use crate::exactly_once::outbox::params::{EVERY, Mailing};
use crate::exactly_once::outbox::rules::is_to_be_sent;
use crate::exactly_once::outbox::spec::{Outside, broken_link, forgotten};
use crate::exactly_once::outbox::{BILLING, MAIL, Message, Number, Outbox, SHOP, TOPIC};
use engine::sim::free_play::{Aftermath, Ask, Fault, Work};
use engine::sim::{Choice, Cluster};

type After<'a> = Aftermath<'a, Outbox>;

const PAUSE_MS: u32 = 300;

pub fn consequence(after: &After<'_>) -> Option<String> {
    event_lost(after)
        .or_else(|| lost_anyway(after))
        .or_else(|| needless_answer(after))
        .or_else(|| event_repeated(after))
        .or_else(|| mail_lost_or_repeated(after))
        .or_else(|| charged(after))
        .or_else(|| shop_down(after))
        .or_else(|| retries_in_vain(after))
}

pub fn next_work(cluster: &Cluster<'_, Outbox>, _: &Outside) -> Work {
    let is_ordering = cluster.memory(SHOP).is_some_and(|memory| !memory.open.is_empty());
    if cluster.params().us(EVERY) > 0 || is_ordering {
        return Work::Ongoing;
    }
    Work::Requests(vec![Ask::new(PAUSE_MS, SHOP, "order")])
}

/// The order that a fact of this step is about.
fn order_in(after: &After<'_>, fact: &str) -> Option<Number> {
    after.fired(fact)?.value("order")?.parse().ok()
}

fn is_in_outbox(after: &After<'_>, order: Number) -> bool {
    after.disk(SHOP).is_some_and(|disk| {
        disk.shop.outbox.contains(&order) && is_to_be_sent(&disk.shop, order, after.params())
    })
}

fn event_lost(after: &After<'_>) -> Option<String> {
    let (_, Message::Publish(order)) = after.lost()? else { return None };
    let is_gone = !is_in_outbox(after, *order) && !after.disk(TOPIC)?.topic.events.contains(order);
    is_gone.then(|| format!("The event of order {order} never reaches the topic. The shop sends it only once, so that order will never be charged."))
}

fn needless_answer(after: &After<'_>) -> Option<String> {
    let before = after.at_fault();
    let (id, answer) = after.dropped()?;
    let is_awaited = match *answer {
        Message::Published(order) => before.memory(SHOP)?.sending == Some(order),
        Message::Ack(place) => before.disk(TOPIC)?.topic.read == place,
        Message::Mailed(order) => before.memory(BILLING)?.mails.contains(&order),
        _ => return None,
    };
    (!is_awaited).then(|| {
        format!(
            "No harm: node {} has done its part, and node {} wasn't waiting for that answer.",
            id.from, id.to
        )
    })
}

fn event_repeated(after: &After<'_>) -> Option<String> {
    let (order, effect) = match order_in(after, "event-known") {
        Some(order) => (order, "finds it in its inbox, and charges nothing"),
        None => (order_in(after, "charged-twice")?, "has no record of it, and charges again"),
    };
    let copies = after.disk(TOPIC)?.topic.events.iter().filter(|event| **event == order).count();
    let repeats = if copies > 1 { "the relay published" } else { "the topic delivered" };
    Some(format!("Without an acknowledgment, {repeats} order {order} again. Billing {effect}."))
}

fn mail_lost_or_repeated(after: &After<'_>) -> Option<String> {
    if let Some(order) = order_in(after, "never-mailed") {
        return Some(format!(
            "Order {order} is charged, but its email was only in billing's memory, and is lost in the crash."
        ));
    }

    let (_, Message::Mail(order)) = after.delivered()? else { return None };
    let is_known = after.actor_before()?.stable.mails.contains_key(order);
    let effect = if after.fired("mailed-twice").is_some() {
        "checks no key, and sends it a second time"
    } else if is_known {
        "knows the key, and sends no second one"
    } else if after.dropped()?.1 == &Message::Mail(*order) {
        "never saw the lost request, and sends it once"
    } else {
        return None;
    };
    Some(format!("Billing asks again for the email of order {order}. The mail service {effect}."))
}

fn charged(after: &After<'_>) -> Option<String> {
    let order = order_in(after, "charged")?;
    if after.fault().is_repair() {
        let start = repaired(after, "and");
        return Some(match forgotten(after) {
            Some(lost) => format!(
                "{start}order {order} is charged, but order {lost} never will be: its event is gone."
            ),
            None => {
                format!("{start}the event of order {order} gets through: billing charges it once.")
            }
        });
    }

    let keeper = match after.dropped() {
        Some((_, Message::Publish(lost))) if *lost == order => "The outbox",
        Some((_, Message::Deliver(_, lost))) if *lost == order => "The topic",
        Some(_) => return None,
        None if after.is_down(SHOP) || broken_link(after.world()).is_some() => return None,
        None => {
            let absent = absent(after.world(), BILLING, [MAIL])?;
            return Some(format!(
                "{absent}, but this shop sends no emails, so order {order} is charged as usual."
            ));
        }
    };
    Some(format!(
        "{keeper} still had the event of order {order}, so it was sent again, and billing charges it once."
    ))
}

fn retries_in_vain(after: &After<'_>) -> Option<String> {
    let Choice::Fire(_) = after.event().choice()? else { return None };
    let (id, message) = after.sent().next()?;
    let absent = out_of_reach(after, id.from, id.to)?;
    let published = &after.disk(TOPIC)?.topic.events;
    let waits = match *message {
        Message::Publish(order) if is_in_outbox(after, order) && published.contains(&order) => {
            return Some(format!(
                "{absent}. It already has order {order}, but the relay never heard so, and retries."
            ));
        }
        Message::Publish(order) if is_in_outbox(after, order) => {
            format!("order {order} waits in the outbox while the relay retries")
        }
        Message::Deliver(_, order) => {
            format!("the topic keeps the event of order {order}, and retries")
        }
        Message::Mail(order) if Mailing::of(after.params()) == Mailing::BeforeCommit => {
            format!("order {order} waits: billing charges only after a confirmed email")
        }
        Message::Mail(order) => format!("billing keeps retrying the email of order {order}"),
        _ => return None,
    };
    Some(format!("{absent}, so {waits}."))
}

fn shop_down(after: &After<'_>) -> Option<String> {
    if !after.is_down(SHOP) || !after.is_silent() {
        return None;
    }
    let shop = &after.disk(SHOP)?.shop;
    let topic = &after.disk(TOPIC)?.topic;
    // Any other move is answered by what becomes of the events that have left the shop.
    let has_unread = (topic.read as usize) < topic.events.len() && !after.is_down(TOPIC);
    if has_unread && after.fault() != Fault::Crash(SHOP) {
        return None;
    }

    if let Some(order) = after.forgotten().and_then(|memory| memory.open.keys().next()) {
        let effect = match (shop.orders.contains(order), topic.events.contains(order)) {
            (true, _) => "is committed, but its event is lost, so nobody will charge it",
            (false, true) => "was never committed, and yet its event is in the topic",
            (false, false) => {
                "was never committed, and has no event either, so nothing is half done"
            }
        };
        return Some(format!("The crash interrupted order {order}. It {effect}."));
    }

    let down = out_of_reach(after, SHOP, SHOP)?;
    Some(match shop.outbox.iter().find(|order| is_in_outbox(after, **order)) {
        Some(order) => {
            format!("{down}, so order {order} stays in its outbox until the relay runs again.")
        }
        None => format!("{down}, so no order comes in. It has nothing left to publish."),
    })
}
