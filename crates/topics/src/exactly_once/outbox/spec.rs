//! What the outbox promises: invariants, liveness, assumptions, and facts.

use super::params::{CHARGED_ONCE, MAILED_ONCE, Mailing, NOBODY_FORGOTTEN};
use super::rules::is_to_be_sent;
use super::{BILLING, MAIL, Message, Number, Outbox, SHOP, Stable, TOPIC};
use crate::common::absence::absent;
use crate::common::text::how_often;
use crate::exactly_once::spec::Pace;
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Observation,
    Transition, World,
};

pub type Seen<'a> = Observation<'a, Outbox>;

pub const INVARIANTS: &[Invariant<Outbox>] = &[
    Invariant {
        name: CHARGED_ONCE,
        sentence: "No order is charged twice.",
        check: |cluster, _| {
            let charges = cluster.disk(BILLING).map(|disk| &disk.billing.charges);
            once(charges, BILLING, |order, times| {
                format!("The customer of order {order} is charged {}.", how_often(times))
            })
        },
    },
    Invariant {
        name: NOBODY_FORGOTTEN,
        sentence: "The event of every committed order is in the topic, or on its way there.",
        check: |cluster, _| match forgotten(cluster) {
            None => Ok(()),
            Some(order) => Err(Broken {
                nodes: vec![SHOP, TOPIC],
                says: format!("Order {order} is committed, and nobody will ever hear of it."),
            }),
        },
    },
    Invariant {
        name: "no-phantom",
        sentence: "Every event in the topic is for an existing order.",
        check: |cluster, _| match phantom(cluster) {
            None => Ok(()),
            Some(event) => Err(Broken {
                nodes: vec![SHOP, TOPIC],
                says: format!("The topic mentions order {event}, which was never committed."),
            }),
        },
    },
    Invariant {
        name: MAILED_ONCE,
        sentence: "No customer gets the same mail twice.",
        check: |_, outside| {
            once(Some(&outside.mails), MAIL, |order, times| {
                format!("The customer of order {order} gets the same mail {}.", how_often(times))
            })
        },
    },
];

/// Nothing that is counted by order happened twice.
fn once(
    counts: Option<&SortedMap<Number, u32>>,
    node: NodeId,
    says: fn(Number, u32) -> String,
) -> Result<(), Broken> {
    match counts.and_then(|counts| counts.iter().find(|(_, times)| **times > 1)) {
        None => Ok(()),
        Some((order, times)) => Err(Broken { nodes: vec![node], says: says(*order, *times) }),
    }
}

/// A committed order whose event is neither in the topic nor on its way there.
pub(super) fn forgotten(cluster: &Cluster<'_, Outbox>) -> Option<Number> {
    let shop = &cluster.disk(SHOP)?.shop;
    let topic: SortedSet<Number> = cluster.disk(TOPIC)?.topic.events.iter().copied().collect();
    let is_on_its_way = |order: Number| {
        let is_held = cluster.memory(SHOP).is_some_and(|memory| {
            memory.open.contains_key(&order) || memory.sending == Some(order)
        });
        let is_in_outbox = shop.outbox.contains(&order);
        let is_sent = |(_, message): (_, &Message)| *message == Message::Publish(order);
        is_held
            || is_in_outbox && is_to_be_sent(shop, order, cluster.params())
            || cluster.messages().any(is_sent)
    };
    let mut missing = shop.orders.iter().copied().filter(|order| !topic.contains(order));
    missing.find(|order| !is_on_its_way(*order))
}

/// An event in the topic without an order, which is not about to be committed either.
pub(super) fn phantom(cluster: &Cluster<'_, Outbox>) -> Option<Number> {
    let orders: SortedSet<Number> = cluster.disk(SHOP)?.shop.orders.iter().copied().collect();
    let open = cluster.memory(SHOP).map(|memory| &memory.open);
    let is_open = |order: &Number| open.is_some_and(|open| open.contains_key(order));
    let mut events = cluster.disk(TOPIC)?.topic.events.iter();
    events.find(|event| !orders.contains(*event) && !is_open(event)).copied()
}

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Richardson, Transactional Outbox: events are in the database")];

/// The time allows for the longest patience.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-charged",
    "While a committed order isn't charged, the billing service gets through another event.",
    |_, _| 10_000_000,
    |world| {
        is_all_charged(world)
            || world.ghost::<Outbox>().is_some_and(|outside| outside.pace.has_moved)
    },
)
.moves_with(&["charged", "event-known"])
.holding_up_work()
.in_vain_when(&["event-known"], &["charged"], |world, tries| {
    let is_held_up = tries.count > 1 && !is_all_charged(world) && is_next_a_repeat(world)?;
    is_held_up.then_some("repeats of old events hold up new orders")
})
.starved_when(|world| {
    let (from, to) = broken_link(world)?;
    if world.is_cut(from, to) || world.is_cut(to, from) {
        return Some("a link on the orders' way is cut");
    }
    // The other nodes are vital, so the picture names them by itself.
    (to == MAIL).then_some("the mail service isn't running")
})];

fn is_all_charged(world: &World) -> bool {
    let cluster = world.cluster::<Outbox>();
    let orders = cluster.disk(SHOP).map(|disk| disk.shop.orders.len());
    orders <= cluster.disk(BILLING).map(|disk| disk.billing.charges.len())
}

/// Whether the order of the topic's next event has been charged already.
fn is_next_a_repeat(world: &World) -> Option<bool> {
    let cluster = world.cluster::<Outbox>();
    let topic = &cluster.disk(TOPIC)?.topic;
    let next = topic.events.get(topic.read as usize)?;
    Some(cluster.disk(BILLING)?.billing.charges.contains_key(next))
}

/// The first link on an order's way whose receiver cannot answer.
pub fn broken_link(world: &World) -> Option<(NodeId, NodeId)> {
    let to_mail = (Mailing::of(world.params()) != Mailing::Never).then_some((BILLING, MAIL));
    let mut links = [(SHOP, TOPIC), (TOPIC, BILLING)].into_iter().chain(to_mail);
    links.find(|(from, to)| absent(world, *from, [*to]).is_some())
}

/// The ghost.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Outside {
    pace: Pace,
    /// How many mails the customer of each order has got. No wipe takes one back.
    pub mails: SortedMap<Number, u32>,
    /// How many of them the mail service has forgotten.
    forgotten: SortedMap<Number, u32>,
}

impl Outside {
    /// Takes a step in.
    pub fn observe(&mut self, seen: &Transition<'_, Outbox>) {
        self.pace.note(seen.disk(TOPIC).map_or(0, |disk| disk.topic.read as usize));
        if matches!(seen.step().choice, Choice::Wipe(MAIL)) {
            self.forgotten = self.mails.clone();
        }
        if let Some((_, super::Message::Mail(order))) = seen.delivered() {
            let known = seen.disk(MAIL).and_then(|disk| disk.mails.get(order));
            self.mails.insert(*order, known.into_iter().chain(self.forgotten.get(order)).sum());
        }
    }
}

pub const FACTS: &[Fact<Outbox>] = &[
    Fact::detail("order-committed", "Order {order} is committed.", |seen| {
        let order = committed(seen)?;
        Some(Bindings::node(SHOP).with("order", order))
    }),
    Fact::milestone(
        "overtaken",
        "Order {order} is committed after order {later}, which took its number later.",
        |seen| {
            let order = committed(seen)?;
            let later = seen.disk(SHOP)?.shop.orders.iter().find(|other| **other > order)?;
            Some(Bindings::node(SHOP).with("order", order).with("later", later))
        },
    ),
    Fact::detail("published", "The topic has the event of order {order}.", |seen| {
        appended(seen, |times| times == 1)
    }),
    Fact::milestone(
        "published-twice",
        "The topic gets the event of order {order} again.",
        |seen| appended(seen, |times| times > 1),
    ),
    Fact::detail("charged", "The customer of order {order} is charged.", |seen| {
        counted(seen, BILLING, |disk| &disk.billing.charges, |times| times == 1)
    }),
    Fact::milestone("charged-twice", "The customer of order {order} is charged again.", |seen| {
        counted(seen, BILLING, |disk| &disk.billing.charges, |times| times > 1)
    }),
    Fact::milestone(
        "event-known",
        "Event {order} is in the inbox already, so nobody is charged.",
        |seen| {
            let (_, Message::Deliver(_, event)) = seen.delivered()? else { return None };
            let inbox = &seen.acted()?.before.stable.billing.inbox;
            let is_skipped = seen.sent().any(|(_, answer)| matches!(answer, Message::Ack(_)));
            let is_known = is_skipped && inbox.contains(event) && !is_charged_now(seen);
            is_known.then(|| Bindings::node(BILLING).with("order", event))
        },
    ),
    Fact::milestone(
        "order-forgotten",
        "Order {order} is committed, and its event will never be published.",
        |seen| {
            let order = forgotten(seen)?;
            Some(Bindings::nodes([SHOP, TOPIC]).with("order", order))
        },
    ),
    Fact::milestone("phantom", "The topic mentions order {order}, which does not exist.", |seen| {
        let event = phantom(seen)?;
        Some(Bindings::nodes([SHOP, TOPIC]).with("order", event))
    }),
    Fact::detail("mailed", "The customer of order {order} gets a mail.", |seen| {
        counted(seen, MAIL, |disk| &disk.mails, |times| times == 1)
    }),
    Fact::milestone(
        "mailed-twice",
        "The customer of order {order} gets the same mail again.",
        |seen| counted(seen, MAIL, |disk| &disk.mails, |times| times > 1),
    ),
    Fact::milestone(
        "never-mailed",
        "The customer of order {order} is charged, and will never get a mail.",
        |seen| {
            let acted = seen.acted().filter(|_| seen.crashed() == Some(BILLING))?;
            let disk = &acted.after.stable.billing;
            let mails = &seen.disk(MAIL)?.mails;
            let is_sent = |order: &Number| {
                seen.messages().any(|(_, message)| *message == Message::Mail(*order))
            };
            let is_lost = |order: &&Number| {
                disk.charges.contains_key(*order) && !mails.contains_key(*order) && !is_sent(order)
            };
            let order = acted.before.volatile.as_ref()?.mails.iter().find(is_lost)?;
            Some(Bindings::nodes([BILLING, MAIL]).with("order", order))
        },
    ),
];

/// The order that this step committed.
fn committed(seen: &Seen<'_>) -> Option<Number> {
    let acted = seen.acted()?;
    let (was, is) = (&acted.before.stable.shop.orders, &acted.after.stable.shop.orders);
    is.last().copied().filter(|_| is.len() > was.len())
}

/// This step appended an event, for the how many-th time.
fn appended(seen: &Seen<'_>, wanted: fn(usize) -> bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = (&acted.before.stable.topic.events, &acted.after.stable.topic.events);
    let event = is.last().filter(|_| is.len() > was.len())?;
    let times = is.iter().filter(|other| *other == event).count();
    wanted(times).then(|| Bindings::node(TOPIC).with("order", event))
}

/// This step counted one more for an order.
fn counted(
    seen: &Seen<'_>,
    node: NodeId,
    counts: fn(&Stable) -> &SortedMap<Number, u32>,
    wanted: fn(u32) -> bool,
) -> Option<Bindings> {
    let acted = seen.acted().filter(|acted| acted.node == node)?;
    let (was, is) = (counts(&acted.before.stable), counts(&acted.after.stable));
    let (order, times) = is.iter().find(|(order, times)| was.get(*order) != Some(*times))?;
    wanted(*times).then(|| Bindings::node(node).with("order", order))
}

fn is_charged_now(seen: &Seen<'_>) -> bool {
    counted(seen, BILLING, |disk| &disk.billing.charges, |_| true).is_some()
}
