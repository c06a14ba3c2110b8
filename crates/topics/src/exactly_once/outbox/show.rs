//! What the outbox shows: invariants, facts, node views, and who knows of which order.

use super::params::{CHARGED_ONCE, MAILED_ONCE, NOBODY_FORGOTTEN};
use super::promises::{self, Outside};
use super::rules::is_to_be_sent;
use super::{
    BILLING, MAIL, Message, Number, Outbox, SHOP, Stable, TOPIC, Timer, Volatile, free_play,
};
use crate::common::text::how_often;
use crate::exactly_once::number_of;
use engine::sim::free_play::FreePlay;
use engine::sim::scene::{Scene, Seats, Staging};
use engine::sim::sorted::{SortedMap, SortedSet};
use engine::sim::{
    Actor, Assumption, Bindings, Broken, Cast, Cell, Cluster, EventMark, Exhibit, Fact, Figure,
    Invariant, Item, ItemKind, Items, Layout, Ledger, LedgerRow, Liveness, NodeId, NodeView,
    Observation, Observe, Params, Role, Shape, Tone, Trace, Transition, Tuning, list,
};

type Seen<'a> = Observation<'a, Outbox>;

const ORDER: ItemKind = ItemKind::new(
    "order",
    "orders",
    "An order by its number: at the shop, as an event in the topic, as a charge, and as a mail. Red: again. An outline: it hasn't been passed on yet.",
);

fn item(order: Number) -> Item {
    Item::new(order, Tone::Candidate)
}

/// An item for each time that something happened to an order.
fn each_time(counts: &SortedMap<Number, u32>) -> Items {
    let all =
        counts.iter().flat_map(|(order, times)| (0..*times).map(move |before| (*order, before)));
    let all: Vec<_> = all.collect();
    Items::last(&ORDER, all.into_iter(), |(order, before)| {
        Item::new(order, if before > 0 { Tone::Bad } else { Tone::Good })
    })
}

impl Observe for Outbox {
    const TUNING: Tuning = super::params::TUNING;
    const INVARIANTS: &'static [Invariant<Self>] = &[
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
                    format!(
                        "The customer of order {order} gets the same mail {}.",
                        how_often(times)
                    )
                })
            },
        },
    ];
    const ASSUMPTIONS: &'static [Assumption] = promises::ASSUMPTIONS;
    const LIVENESS: &'static [Liveness] = promises::LIVENESS;
    const FACTS: &'static [Fact<Self>] = FACTS;
    const FREE_PLAY: Option<FreePlay<Self>> =
        Some(FreePlay::new(free_play::consequence, free_play::next_work));

    fn observe(outside: &mut Outside, seen: &Transition<'_, Self>) {
        outside.observe(seen);
    }
    fn layout(_: u16, _: &Params) -> Layout {
        // The line turns back half way, so that there is room for messages between its nodes.
        let shape = Shape::Columns(vec![vec![SHOP, MAIL], vec![TOPIC, BILLING]]);
        Layout { shape, ..Layout::columns([0..1, 1..2, 2..3, 3..4]) }
    }
    fn cast(_: u16, _: &Params) -> Cast {
        const CAST: &[Actor] = &[
            Actor::the("shop", Figure::Shop),
            Actor::the("topic", Figure::Log),
            Actor::the("billing service", Figure::Money).titled("Billing"),
            Actor::the("mail service", Figure::Mail).titled("Mail"),
        ];
        Cast::new(CAST)
    }
    const ITEMS: &'static [ItemKind] = &[ORDER];
    fn holds(cluster: &Cluster<'_, Self>, node: NodeId) -> Vec<Items> {
        let Some(Stable { shop, topic, billing, mails }) = cluster.disk(node) else {
            return Vec::new();
        };
        vec![match node {
            SHOP => Items::last(&ORDER, shop.orders.iter(), |order| {
                let is_waiting = shop.outbox.contains(order) && !shop.sent.contains(order);
                item(*order).settled_if(!is_waiting)
            }),
            TOPIC => Items::last(&ORDER, (0..).zip(&topic.events), |(place, event)| {
                item(*event).settled_if(place < topic.read)
            }),
            BILLING => each_time(&billing.charges),
            _ => each_time(mails),
        }]
    }
    fn carries(message: &Message) -> Vec<Items> {
        let order = match message {
            Message::Publish(order) | Message::Deliver(_, order) | Message::Mail(order) => {
                Some(*order)
            }
            Message::Published(_) | Message::Ack(_) | Message::Mailed(_) => None,
        };
        vec![Items::new(&ORDER, order, item)]
    }
    fn is_vital(_: &Cluster<'_, Self>, node: NodeId) -> bool {
        node != MAIL
    }
    fn role(_: &Stable, memory: &Volatile) -> Role {
        match memory.node {
            SHOP if memory.sending.is_none() => Role::member("ready", "S", Tone::Neutral),
            SHOP => Role::member("publishing", "S", Tone::Candidate),
            TOPIC if !memory.is_delivering => Role::member("ready", "T", Tone::Neutral),
            TOPIC => Role::member("delivering", "T", Tone::Neutral),
            BILLING => Role::member("listening", "B", Tone::Follower),
            _ => Role::member("listening", "M", Tone::Neutral),
        }
    }
    const MARKS: &'static str =
        "A mark shows where an order is committed, published, charged, or mailed, with its number.";
    fn mark(seen: &Seen<'_>) -> Option<EventMark> {
        let acted = seen.acted()?;
        let (before, after) = (&acted.before.stable, &acted.after.stable);
        let raised = |old: &SortedMap<Number, u32>, new: &SortedMap<Number, u32>| {
            new.iter()
                .find(|(order, times)| old.get(*order) < Some(*times))
                .map(|(order, _)| *order)
        };
        let effects = [
            ("commit", after.shop.orders.get(before.shop.orders.len()).copied()),
            ("publish", after.topic.events.get(before.topic.events.len()).copied()),
            ("charge", raised(&before.billing.charges, &after.billing.charges)),
            ("mail", raised(&before.mails, &after.mails)),
        ];
        effects
            .into_iter()
            .find_map(|(verb, order)| Some(EventMark::new(format!("{verb} #{}", order?))))
    }
    fn view(cluster: &Cluster<'_, Self>, node: NodeId) -> NodeView {
        let Some(disk) = cluster.disk(node) else { return NodeView::default() };
        let memory = cluster.memory(node);
        match node {
            SHOP => shop_view(disk, memory),
            TOPIC => NodeView::new(number_of(disk.topic.events.len(), "event"))
                .disk("events", disk.topic.events.len(), "How many events it holds.")
                .disk(
                    "read",
                    disk.topic.read,
                    "How many of them the billing service has confirmed.",
                )
                .countdown(Timer::Deliver),
            BILLING => billing_view(disk, memory),
            _ => {
                let mails: u32 = disk.mails.values().sum();
                NodeView::new(number_of(mails, "email")).disk("mails", mails, "Emails it has sent.")
            }
        }
    }
    fn staging(_: u16, _: &Params) -> Staging {
        Staging::default().seats(Seats::Inside(116, 80)).has_knobs(true)
    }
    fn scene(cluster: &Cluster<'_, Self>, _: &Self::Ghost, _: &Trace, _: u64) -> Scene {
        super::scene::scene(cluster)
    }
    fn exhibits(cluster: &Cluster<'_, Self>, _: &Outside, _: &Trace) -> Vec<Exhibit> {
        vec![who_knows(cluster).into()]
    }
}

fn shop_view(disk: &Stable, memory: Option<&Volatile>) -> NodeView {
    let shop = &disk.shop;
    let view = NodeView::new(number_of(shop.orders.len(), "order"))
        .disk("orders", shop.orders.len(), "Orders that are committed.")
        .disk("outbox", shop.outbox.len(), "Events that were committed with their orders.")
        .disk("sent", shop.sent.len(), "Events that are marked as sent.");
    let Some(memory) = memory else { return view };
    view.memory("open", list(memory.open.keys(), "none"), "Orders whose transactions have begun.")
        .memory(
            "sending",
            list(memory.sending, "nothing"),
            "The event that the topic has not confirmed.",
        )
        .countdown(Timer::Relay)
}

fn billing_view(disk: &Stable, memory: Option<&Volatile>) -> NodeView {
    let billing = &disk.billing;
    let charges: u32 = billing.charges.values().sum();
    let view = NodeView::new(number_of(charges, "charge"))
        .disk("charges", charges, "How many charges it has made.")
        .disk("inbox", billing.inbox.len(), "Events whose charge is committed.");
    let Some(memory) = memory else { return view };
    let mails = list(&memory.mails, "none");
    view.memory("mails", mails, "Orders whose mail is not confirmed.").countdown(Timer::Mail)
}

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

const FACTS: &[Fact<Outbox>] = &[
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

/// The most orders that the table shows: the last ones.
const ORDERS_MAX: u32 = 12;

/// A column for each order, a row for each place that may know of it.
fn who_knows(cluster: &Cluster<'_, Outbox>) -> Ledger {
    let last = cluster.disk(SHOP).map_or(0, |disk| disk.shop.sequence);
    let orders = || last.saturating_sub(ORDERS_MAX) + 1..=last;
    let row = |label: &str, node: NodeId, note: &str, times: &dyn Fn(&Stable, Number) -> u32| {
        let cell = |order: Number| match cluster.disk(node).map_or(0, |disk| times(disk, order)) {
            0 => Cell::default(),
            1 => Cell::new("✓").tone(Tone::Good).hint(format!("order {order}: once")),
            times => {
                let hint = format!("order {order}: {times} times");
                Cell::new(format!("{times} ×")).tone(Tone::Bad).hint(hint)
            }
        };
        let row = LedgerRow::new(label).note(note).cells(orders().map(cell));
        LedgerRow { node: Some(node), ..row }
    };
    let count = |list: &[Number], order: Number| {
        u32::try_from(list.iter().filter(|other| **other == order).count()).unwrap_or(u32::MAX)
    };
    let times =
        |counts: &SortedMap<Number, u32>, order: Number| counts.get(&order).copied().unwrap_or(0);
    Ledger::new(
        "Who knows of which order",
        "A column for each order, a row for each place. Every order should reach every row, and the customer should notice it once.",
    )
    .columns(orders().map(|order| format!("#{order}")))
    .rows([
        row("orders", SHOP, "the shop's database", &|disk, order| count(&disk.shop.orders, order)),
        row("outbox", SHOP, "the same database", &|disk, order| count(&disk.shop.outbox, order)),
        row("topic", TOPIC, "events", &|disk, order| count(&disk.topic.events, order)),
        row("inbox", BILLING, "the billing database", &|disk, order| {
            u32::from(disk.billing.inbox.contains(&order))
        }),
        row("charged", BILLING, "the same database", &|disk, order| {
            times(&disk.billing.charges, order)
        }),
        row("mailed", MAIL, "the customer's mailbox", &|disk, order| times(&disk.mails, order)),
    ])
}
