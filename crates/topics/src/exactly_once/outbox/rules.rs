//! The rules, one function each, in the order in which an order passes them.

use super::params::{
    COMMIT, EVERY, INBOX, MARK_AFTER_ACK, Mailing, ONE_TRANSACTION, PASS_KEY_ON, PUBLISH_FIRST,
    RETRY, SENT_FLAG,
};
use super::{BILLING, Cx, MAIL, Message, Number, SHOP, Shop, TOPIC, This, Timer, Transaction};
use engine::sim::{CommandId, Outcome, Params};

/// The shop gets an order from time to time, unless the reader wants to place them.
pub fn wait_for_next(cx: &mut Cx<'_>) {
    if cx.us(EVERY) > 0 {
        cx.set_timer(Timer::Next, cx.us(EVERY));
    }
}

/// A client orders.
pub fn handle_order(node: &mut This<'_>, id: CommandId, cx: &mut Cx<'_>) {
    if cx.me() == SHOP {
        begin(node, Some(id), cx);
    } else {
        cx.reply(id, Outcome::Refused("Only the shop takes orders."));
    }
}

/// A transaction takes the number of its order from a sequence when it begins. Who begins first need
/// not commit first.
pub fn begin(node: &mut This<'_>, client: Option<CommandId>, cx: &mut Cx<'_>) {
    cx.rule("begin");
    node.stable.shop.sequence += 1;
    let number = node.stable.shop.sequence;
    node.volatile.open.insert(number, Transaction { done: 0, client });
    cx.set_timer_between(Timer::Transaction(number), 0, cx.us(COMMIT));
}

/// A step of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Step {
    /// Order and event become durable together.
    CommitBoth,
    /// The order alone becomes durable.
    Commit,
    /// The shop tells the topic by itself, once.
    Publish,
}

/// What a transaction does, one after the other. With two steps it is a dual write.
fn steps(params: &Params) -> &'static [Step] {
    match (params.on(ONE_TRANSACTION), params.on(PUBLISH_FIRST)) {
        (true, _) => &[Step::CommitBoth],
        (false, false) => &[Step::Commit, Step::Publish],
        (false, true) => &[Step::Publish, Step::Commit],
    }
}

/// The next step of a transaction. A crash may come between any two.
pub fn go_on(node: &mut This<'_>, number: Number, cx: &mut Cx<'_>) {
    let Some(transaction) = node.volatile.open.get_mut(&number) else { return };
    cx.rule("commit");
    let shop = &mut node.stable.shop;
    // A dual write that is half done does its other half, even if the settings have changed.
    let steps: &[Step] = match (transaction.done, shop.orders.contains(&number)) {
        (0, _) => steps(cx.params()),
        (_, true) => &[Step::Commit, Step::Publish],
        (_, false) => &[Step::Publish, Step::Commit],
    };
    let step = steps.get(transaction.done);
    transaction.done += 1;
    if matches!(step, Some(Step::CommitBoth | Step::Commit)) {
        shop.orders.push(number);
        cx.say(|| format!("Order {number} is committed."));
        if let Some(id) = transaction.client {
            cx.reply(id, Outcome::Done(number.into()));
        }
    }
    match step {
        Some(Step::CommitBoth) => shop.outbox.push(number),
        Some(Step::Publish) => cx.send(TOPIC, Message::Publish(number)),
        Some(Step::Commit) | None => {}
    }
    if transaction.done < steps.len() {
        cx.set_timer_between(Timer::Transaction(number), 0, cx.us(COMMIT));
    } else {
        node.volatile.open.remove(&number);
    }
    publish_next(node, cx);
}

/// The event that the relay reads next: the first to be committed, or that of the lowest number.
fn next_event(shop: &Shop, params: &Params) -> Option<Number> {
    let mut open = shop.outbox.iter().copied().filter(|event| is_to_be_sent(shop, *event, params));
    if params.on(SENT_FLAG) { open.next() } else { open.min() }
}

/// Whether the relay will find this event: by its flag, or only if its number is above all that were
/// sent.
pub fn is_to_be_sent(shop: &Shop, event: Number, params: &Params) -> bool {
    let is_above = shop.sent.last().is_none_or(|last| event > *last);
    if params.on(SENT_FLAG) { !shop.sent.contains(&event) } else { is_above }
}

/// The relay publishes one event at a time, and again until the topic confirms it.
pub fn publish_next(node: &mut This<'_>, cx: &mut Cx<'_>) {
    if node.volatile.sending.is_some() {
        return;
    }
    let Some(event) = next_event(&node.stable.shop, cx.params()) else { return };
    cx.rule("publish");
    cx.send(TOPIC, Message::Publish(event));
    if cx.on(MARK_AFTER_ACK) {
        node.volatile.sending = Some(event);
        cx.set_timer(Timer::Relay, cx.us(RETRY));
    } else {
        node.stable.shop.sent.insert(event);
        publish_next(node, cx);
    }
}

/// The topic has the event, so it need not be sent again.
pub fn mark_as_sent(node: &mut This<'_>, event: Number, cx: &mut Cx<'_>) {
    if node.volatile.sending == Some(event) {
        cx.rule("mark as sent");
        node.stable.shop.sent.insert(event);
        node.volatile.sending = None;
        cx.cancel_timer(Timer::Relay);
        publish_next(node, cx);
    }
}

/// The topic keeps whatever it gets, in the order in which it comes.
pub fn append(node: &mut This<'_>, event: Number, cx: &mut Cx<'_>) {
    cx.rule("append");
    node.stable.topic.events.push(event);
    cx.send(SHOP, Message::Published(event));
    deliver_next(node, cx);
}

/// The billing service gets one event after the other, each until it confirms it.
pub fn deliver_next(node: &mut This<'_>, cx: &mut Cx<'_>) {
    let (topic, place) = (&node.stable.topic, node.stable.topic.read);
    let Some(event) = topic.events.get(place as usize).copied() else { return };
    if node.volatile.is_delivering {
        return;
    }
    cx.rule("deliver");
    node.volatile.is_delivering = true;
    cx.send(BILLING, Message::Deliver(place, event));
    cx.set_timer(Timer::Deliver, cx.us(RETRY));
}

/// The billing service is done with the event at that place.
pub fn move_on(node: &mut This<'_>, place: u32, cx: &mut Cx<'_>) {
    if place == node.stable.topic.read {
        cx.rule("move on");
        node.stable.topic.read += 1;
        node.volatile.is_delivering = false;
        cx.cancel_timer(Timer::Deliver);
        deliver_next(node, cx);
    }
}

/// An event that is in the inbox has been dealt with. Any other is charged, with a mail before or
/// after.
pub fn take_event(node: &mut This<'_>, place: u32, event: Number, cx: &mut Cx<'_>) {
    cx.rule("look into the inbox");
    if cx.on(INBOX) && node.stable.billing.inbox.contains(&event) {
        cx.say(|| format!("Event {event} is in my inbox: it is charged already."));
        return cx.send(TOPIC, Message::Ack(place));
    }
    match Mailing::of(cx.params()) {
        // One event at a time. Another delivery of it, or of the next, comes again.
        _ if node.volatile.reading.is_some() => {}
        Mailing::BeforeCommit => {
            node.volatile.reading = Some((place, event));
            node.volatile.mails.push(event);
            send_mails(node, cx);
        }
        Mailing::AfterCommit => {
            charge(node, place, event, cx);
            // The mails share one timer, and setting it again would postpone the earlier ones.
            if node.volatile.mails.is_empty() {
                cx.set_timer(Timer::Mail, cx.us(COMMIT));
            }
            node.volatile.mails.push(event);
        }
        Mailing::Never => charge(node, place, event, cx),
    }
}

/// The charge and the number of its event are committed in one transaction.
fn charge(node: &mut This<'_>, place: u32, event: Number, cx: &mut Cx<'_>) {
    cx.rule("charge");
    let billing = &mut node.stable.billing;
    *billing.charges.get_or_insert_with(event, || 0) += 1;
    if cx.on(INBOX) {
        billing.inbox.insert(event);
    }
    cx.say(|| format!("I charge the customer of order {event}."));
    cx.send(TOPIC, Message::Ack(place));
}

/// Mails go out again until the mail service confirms them.
pub fn send_mails(node: &mut This<'_>, cx: &mut Cx<'_>) {
    cx.rule("send a mail");
    for order in &node.volatile.mails {
        cx.send(MAIL, Message::Mail(*order));
    }
    cx.set_timer(Timer::Mail, cx.us(RETRY));
}

/// A mail cannot be taken back. The mail service can only refuse to send the same one twice.
pub fn write_to_customer(node: &mut This<'_>, order: Number, cx: &mut Cx<'_>) {
    cx.rule("write to the customer");
    if !(cx.on(PASS_KEY_ON) && node.stable.mails.contains_key(&order)) {
        *node.stable.mails.get_or_insert_with(order, || 0) += 1;
    }
    cx.send(BILLING, Message::Mailed(order));
}

/// A confirmed mail is forgotten, and a charge that waited for it is made.
pub fn mail_is_out(node: &mut This<'_>, order: Number, cx: &mut Cx<'_>) {
    node.volatile.mails.retain(|other| *other != order);
    if node.volatile.mails.is_empty() {
        cx.cancel_timer(Timer::Mail);
    }
    if let Some((place, event)) = node.volatile.reading.take_if(|(_, event)| *event == order) {
        charge(node, place, event, cx);
    }
}
