//! Compares what customers were told with what the shop did. Reports symptoms, never causes.

use super::message::{Action, Answer, Event, Message};
use super::params::{self, safeguards};
use super::rules::coupons::BALANCES;
use super::rules::customers::{CART, NEW_ADDRESS, Visit};
use super::rules::participant::Part;
use super::rules::replica::{Record, Row};
use super::rules::warehouse::Parcel;
use super::{Account, CUSTOMERS, GATEWAY, REPLICAS, SERVICES, Shop, Timer, WAREHOUSE, prices};
use crate::common::absence::absent;
use engine::sim::scene::Gauge;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, NodeId, Switch, Timers, World,
};

pub type Nodes<'a> = Cluster<'a, Shop>;

/// An incident is over after this many satisfied customers in a row.
const STREAK: u32 = 10;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Complaint {
    Lost,
    ChargedTwice,
    ShippedAnyway,
    SoldTwice,
    OldAddress,
    MissingItem,
    Forgotten,
    HalfDone,
    MissingCoupon,
    /// The customer got an error or a timeout, which does not say whether the write took effect. It did.
    DoneAnyway,
    Unserved,
}

impl Complaint {
    const ALL: [Self; 11] = [
        Self::Lost,
        Self::ChargedTwice,
        Self::ShippedAnyway,
        Self::SoldTwice,
        Self::OldAddress,
        Self::MissingItem,
        Self::Forgotten,
        Self::HalfDone,
        Self::MissingCoupon,
        Self::DoneAnyway,
        Self::Unserved,
    ];

    /// The complaint of a customer, if there is one.
    pub fn of(nodes: &Nodes<'_>, account: Account, visit: &Visit) -> Option<Self> {
        Self::ALL.into_iter().find(|complaint| complaint.applies(nodes, account, visit))
    }

    fn applies(self, nodes: &Nodes<'_>, account: Account, visit: &Visit) -> bool {
        let has_ordered = || visit.confirmed(Action::Order) > 0;
        match self {
            Self::Lost => {
                has_ordered()
                    && !parcel(nodes, account).is_placed
                    && !is_pending(nodes.world(), Event::Placed(account))
            }
            Self::ChargedTwice => {
                let mut records = REPLICAS.iter().filter_map(|node| record(nodes, *node, account));
                records.any(|record| record.charges() > 1)
            }
            Self::ShippedAnyway => {
                visit.confirmed(Action::Cancel) > 0
                    && parcel(nodes, account).ships
                    && !is_pending(nodes.world(), Event::Canceled(account))
            }
            Self::SoldTwice => visit.confirmed(Action::BuyLastCopy) > 1,
            Self::OldAddress => {
                visit.shown(Action::ShowAddress).is_some_and(|address| address != NEW_ADDRESS)
            }
            Self::MissingItem => {
                visit.shown(Action::ShowCart).is_some_and(|cart| cart != CART.join(", "))
            }
            Self::Forgotten => {
                visit.confirmed(Action::Preorder) > 0 && !has_preorder(nodes, account)
            }
            Self::HalfDone => {
                let parts =
                    || REPLICAS.map(|node| row(nodes, node, account).and_then(|row| row.part));
                let is_promised =
                    |part: &Option<Part>| matches!(part, Some(Part::Prepared | Part::Committed));
                match visit.requests.first() {
                    Some((Action::PayByGiftCard, Some(Answer::Ok))) => {
                        !parts().iter().all(is_promised)
                    }
                    Some((Action::PayByGiftCard, Some(_))) => [Part::Committed, Part::Aborted]
                        .iter()
                        .all(|part| parts().contains(&Some(*part))),
                    _ => false,
                }
            }
            Self::MissingCoupon => (0..).zip(&visit.requests).any(|(step, request)| {
                let wallet = || row(nodes, BALANCES, account)?.wallet.as_ref();
                *request == (Action::RedeemCoupon, Some(Answer::Ok))
                    && !wallet().is_some_and(|wallet| wallet.balance.includes(step))
            }),
            Self::DoneAnyway => {
                REPLICAS.iter().filter_map(|node| record(nodes, *node, account)).any(|record| {
                    record.charges() > 0 && visit.was_denied(Action::Order)
                        || record.is_canceled && visit.was_denied(Action::Cancel)
                        || record.is_sold && visit.was_denied(Action::BuyLastCopy)
                        || record.is_preordered && visit.was_denied(Action::Preorder)
                })
            }
            Self::Unserved => visit.has_failed(),
        }
    }

    /// Whether the shop confirmed or showed something that is not so.
    fn is_wrong_result(self) -> bool {
        !matches!(self, Self::DoneAnyway | Self::Unserved)
    }

    /// Completes "Customer 3 …".
    pub fn text(self) -> &'static str {
        match self {
            Self::Lost => "paid for an order that will never ship",
            Self::ChargedTwice => "was charged twice",
            Self::ShippedAnyway => "canceled an order that ships anyway",
            Self::SoldTwice => "and a second buyer both got the last copy",
            Self::OldAddress => "changed the address but doesn't see the change",
            Self::MissingItem => "is missing an item from the cart",
            Self::Forgotten => "has a confirmation for a pre-order that the shop doesn't know",
            Self::HalfDone => "paid by gift card, and the card and the stock don't agree",
            Self::MissingCoupon => "redeemed a coupon that is missing from the balance",
            Self::DoneAnyway => "got an error, but the shop carried out the request",
            Self::Unserved => "left without being served",
        }
    }
}

/// The most recent complaint among those that are `wanted`.
fn latest(nodes: &Nodes<'_>, wanted: fn(Complaint) -> bool) -> Option<(Account, Complaint)> {
    visits(nodes).find_map(|(account, visit)| {
        let complaint = Complaint::of(nodes, account, visit)?;
        wanted(complaint).then_some((account, complaint))
    })
}

fn complaint(nodes: &Nodes<'_>, wanted: fn(Complaint) -> bool) -> Option<Bindings> {
    let (account, complaint) = latest(nodes, wanted)?;
    Some(customer(account).with("complaint", complaint.text()))
}

/// The recent visits, newest first.
pub fn visits<'a>(nodes: &Nodes<'a>) -> impl Iterator<Item = (Account, &'a Visit)> {
    let visits =
        nodes.disk(CUSTOMERS).into_iter().flat_map(|disk| disk.customers.visits.iter().rev());
    visits.map(|(account, visit)| (*account, visit))
}

pub fn row<'a>(nodes: &Nodes<'a>, replica: NodeId, account: Account) -> Option<&'a Row> {
    nodes.disk(replica)?.replica.rows.get(&account)
}

fn record<'a>(nodes: &Nodes<'a>, replica: NodeId, account: Account) -> Option<&'a Record> {
    Some(&row(nodes, replica, account)?.record)
}

/// Whether a pre-order is on a replica, or on its way from one to the other.
fn has_preorder(nodes: &Nodes<'_>, account: Account) -> bool {
    let mut records = REPLICAS.iter().filter_map(|node| record(nodes, *node, account));
    records.any(|record| record.is_preordered)
        || nodes.world().in_flight_unordered().any(|flight| {
            matches!(flight.payload.downcast_ref(), Some(Message::Replicate(of, _)) if *of == account)
        })
}

pub fn parcel(nodes: &Nodes<'_>, account: Account) -> Parcel {
    nodes.disk(WAREHOUSE).and_then(|disk| disk.parcels.get(&account)).copied().unwrap_or_default()
}

/// Whether an event is in flight or in an outbox.
pub fn is_pending(world: &World, event: Event) -> bool {
    let mut replicas = REPLICAS.iter().filter_map(|node| world.parts::<Shop>(*node));
    let mut payloads = world.in_flight_unordered().map(|flight| &flight.payload);
    replicas.any(|parts| parts.stable.replica.outbox.contains(&event))
        || payloads.any(|payload| payload.downcast_ref() == Some(&Message::Event(event)))
}

/// Whether a visit is over, the warehouse agrees with the customer, and nothing went wrong.
pub fn is_satisfied(nodes: &Nodes<'_>, account: Account, visit: &Visit) -> bool {
    let (orders, cancellations) = (visit.confirmed(Action::Order), visit.confirmed(Action::Cancel));
    let Parcel { is_placed, ships, .. } = parcel(nodes, account);
    !visit.is_waiting()
        && (is_placed, ships) == (orders > 0, orders > cancellations)
        && Complaint::of(nodes, account, visit).is_none()
}

/// Holds if enough customers in a row were satisfied under the present safeguards, provided that
/// those are `wanted`.
fn recovered(nodes: &Nodes<'_>, wanted: &dyn Fn(u32) -> bool) -> Option<Bindings> {
    let on = Some(safeguards(nodes.params())).filter(|on| wanted(*on))?;
    let is_over = streaks(nodes, on).any(|streak| streak == STREAK);
    is_over.then(|| Bindings::nodes([CUSTOMERS]).with("price", prices::of(on)))
}

/// For each visit, how many customers in a row were satisfied up to it, under the safeguards `on`.
fn streaks(nodes: &Nodes<'_>, on: u32) -> impl Iterator<Item = u32> {
    visits(nodes).scan(0, move |streak, (account, visit)| {
        let counts = visit.safeguards == on && is_satisfied(nodes, account, visit);
        *streak = if counts { *streak + 1 } else { 0 };
        Some(*streak)
    })
}

/// The longest streak under the present safeguards, if any is on.
pub fn gauges(nodes: &Nodes<'_>) -> Vec<Gauge> {
    let on = Some(safeguards(nodes.params())).filter(|on| *on != 0);
    let longest = on.and_then(|on| streaks(nodes, on).max()).unwrap_or(0);
    let gauge = |fact| {
        Gauge::new(fact, "customers", "best streak with your fix")
            .value(f64::from(longest))
            .needs(f64::from(STREAK))
    };
    vec![gauge("fixed"), gauge("fixed-by-one-or-two")]
}

fn fixed_by(nodes: &Nodes<'_>, safeguard: Switch) -> Option<Bindings> {
    recovered(nodes, &|on| on == 1 << safeguard.index())
}

fn customer(account: Account) -> Bindings {
    Bindings::nodes([CUSTOMERS]).with("customer", account)
}

pub const INVARIANTS: &[Invariant<Shop>] = &[Invariant {
    name: "safeguards-suffice",
    sentence: "What the shop confirms or shows is true. After an error or a timeout, the outcome is open.",
    check: |nodes, _| safeguards_suffice(nodes),
}];

fn safeguards_suffice(nodes: &Nodes<'_>) -> Result<(), Broken> {
    let wronged = latest(nodes, Complaint::is_wrong_result);
    let Some((account, complaint)) = wronged else { return Ok(()) };
    Err(Broken {
        nodes: vec![CUSTOMERS],
        says: format!("Customer {account} {}.", complaint.text()),
    })
}

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["all-safeguards", "All safeguards are on.", "a safeguard was off"],
        "The lesson that each safeguard comes from",
        |params, _| params::has_all_safeguards(params),
    ),
    Assumption::durable_disks("Richardson 2018, chapter 3: the outbox relies on an ACID database"),
    Assumption::given(
        ["lasting-disk", "Replica 4's disk lasts forever.", "the life of a disk was limited"],
        "Richardson 2018, chapter 3: the outbox relies on an ACID database",
        |params, _| params.us(params::DISK_LIFE) == 0,
    ),
];

/// How many of the latest visits show whether some customers get errors.
const VISITS_WATCHED: usize = 8;

pub const LIVENESS: &[Liveness] = &[
    Liveness::new(
        "events-arrive",
        "Every event reaches the queue.",
        |_, _| 20_000_000,
        |world| {
            let nodes: Nodes<'_> = world.cluster();
            let newest = nodes.disk(CUSTOMERS).map_or(0, |disk| disk.customers.count);
            // Under load, the events of the last two customers may always be on their way.
            let is_new = |(Event::Placed(account) | Event::Canceled(account)): &Event| {
                nodes.params().us(params::EVERY) > 0 && account + 2 > newest
            };
            let mut disks = REPLICAS.iter().filter_map(|node| nodes.disk(*node));
            disks.all(|disk| disk.replica.outbox.iter().all(is_new))
        },
    )
    .starved_when(|world| {
        let nodes: Nodes<'_> = world.cluster();
        let has_events =
            |node| nodes.disk(node).is_some_and(|disk| !disk.replica.outbox.is_empty());
        let is_held_up =
            |node: &NodeId| has_events(*node) && absent(world, *node, [WAREHOUSE]).is_some();
        REPLICAS
            .iter()
            .any(is_held_up)
            .then_some("a replica with events has lost touch with the queue")
    }),
    Liveness::new(
        "customers-served",
        "While customers keep coming, some are served.",
        |_, _| 20_000_000,
        |world| {
            let mut timers = world.slot(CUSTOMERS).into_iter().flat_map(|slot| slot.timers());
            let nodes = world.cluster();
            let mut over = visits(&nodes).filter(|(_, visit)| !visit.is_waiting());
            !timers.any(|timer| timer.code == Timer::Arrival.code())
                || over.next().is_none_or(|(_, visit)| !visit.has_failed())
        },
    )
    .moves_with(&["satisfied"])
    .behind_when(|world| {
        absent(world, CUSTOMERS, [GATEWAY]).map(|_| "customers have lost touch with the gateway")
    })
    .starved_when(|world| {
        let nodes: Nodes<'_> = world.cluster();
        let lacks_a_replica = SERVICES.iter().any(|node| absent(world, *node, REPLICAS).is_some());
        let mut latest =
            visits(&nodes).filter(|(_, visit)| !visit.is_waiting()).take(VISITS_WATCHED);
        if lacks_a_replica && latest.any(|(_, visit)| visit.has_failed()) {
            return Some("a replica is out of touch, and some visits fail");
        }
        let over = visits(&nodes).filter(|(_, visit)| !visit.is_waiting());
        let failed = over.take(VISITS_WATCHED).take_while(|(_, visit)| visit.has_failed());
        (failed.count() == VISITS_WATCHED).then_some("one visit after another fails")
    })
    .stuck_when(|world| {
        let nodes: Nodes<'_> = world.cluster();
        let mut services = SERVICES.iter().filter_map(|node| nodes.memory(*node));
        let is_overloaded = services.any(|memory| memory.service.pages.len() > 1);
        is_overloaded.then_some("more pages are requested than can be rendered")
    }),
];

const FIXED: &str = "Ten customers in a row are satisfied with only this safeguard on.";

pub const FACTS: &[Fact<Shop>] = &[
    Fact::detail("satisfied", "Customer {customer} is satisfied.", |seen| {
        let (account, _) =
            visits(seen).find(|(account, visit)| is_satisfied(seen, *account, visit))?;
        Some(customer(account))
    }),
    Fact::milestone("complaint", "Customer {customer} {complaint}.", |seen| {
        complaint(seen, |_| true)
    }),
    Fact::detail(params::WRONG_RESULT, "A customer gets a wrong result.", |seen| {
        complaint(seen, Complaint::is_wrong_result)
    }),
    Fact::detail(params::LEFT_UNSERVED, "A customer gets a timeout or an error.", |seen| {
        complaint(seen, |kind| !kind.is_wrong_result())
    }),
    Fact::detail(
        "fixed",
        "Ten customers in a row are satisfied with one safeguard on. The price: {price}.",
        |seen| recovered(seen, &u32::is_power_of_two),
    ),
    Fact::detail(
        "fixed-by-several",
        "Ten customers in a row are satisfied with several safeguards on.",
        |seen| recovered(seen, &|on| on.count_ones() > 1),
    ),
    Fact::milestone("fixed-by-causal-delivery", FIXED, |seen| {
        fixed_by(seen, params::CAUSAL_DELIVERY)
    }),
    Fact::milestone("fixed-by-health-checks", FIXED, |seen| fixed_by(seen, params::HEALTH_CHECKS)),
    Fact::milestone("fixed-by-hybrid-clocks", FIXED, |seen| fixed_by(seen, params::HYBRID_CLOCKS)),
    Fact::milestone("fixed-by-idempotency-keys", FIXED, |seen| {
        fixed_by(seen, params::IDEMPOTENCY_KEYS)
    }),
    Fact::milestone("fixed-by-least-requests", FIXED, |seen| {
        fixed_by(seen, params::LEAST_REQUESTS)
    }),
    Fact::milestone("fixed-by-merge-carts", FIXED, |seen| fixed_by(seen, params::MERGE_CARTS)),
    Fact::milestone("fixed-by-outbox", FIXED, |seen| fixed_by(seen, params::OUTBOX)),
    Fact::milestone("fixed-by-rate-limit", FIXED, |seen| fixed_by(seen, params::RATE_LIMIT)),
    Fact::milestone("fixed-by-read-your-writes", FIXED, |seen| {
        fixed_by(seen, params::READ_YOUR_WRITES)
    }),
    Fact::milestone("fixed-by-stock-primary", FIXED, |seen| fixed_by(seen, params::STOCK_PRIMARY)),
    Fact::milestone("fixed-by-atomic-commit", FIXED, |seen| fixed_by(seen, params::ATOMIC_COMMIT)),
    Fact::milestone("fixed-by-fencing-tokens", FIXED, |seen| {
        fixed_by(seen, params::FENCING_TOKENS)
    }),
    Fact::milestone("fixed-by-two-copies", FIXED, |seen| fixed_by(seen, params::TWO_COPIES)),
    Fact::detail(
        "fixed-by-one-or-two",
        "Ten customers in a row are satisfied with at most two safeguards on.",
        |seen| recovered(seen, &|on| matches!(on.count_ones(), 1 | 2)),
    ),
];
