//! What the repeated order promises: invariants, liveness, assumptions, and facts.

use super::params::{RETRY, WAIT};
use super::{BANK, Message, Orders, TRIES_MAX};
use crate::common::absence::absent;
use crate::common::reach::running;
use crate::common::timing::TRIES_IN_VAIN;
use crate::eight_fallacies::{KEPT_MAX, follow, make_room};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Transition,
};

const STRIPE: &str = "Stripe, Idempotent requests: keys are stored, and pruned after a day";

pub const INVARIANTS: &[Invariant<Orders>] = &[Invariant {
    name: "charged-once",
    sentence: "No order is charged twice.",
    check: |_, totals| match totals.orders.iter().find(|(_, _, times, _)| *times > 1) {
        None => Ok(()),
        Some((shop, order, times, _)) => Err(Broken {
            nodes: vec![*shop, BANK],
            says: format!("Order {order} of node {shop} is charged {times} times."),
        }),
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks(STRIPE).only(&["charged-once"]),
    Assumption::custom(
        [
            "keys-kept",
            "No order arrives 500 orders late: the bank forgets old keys.",
            "an order arrived 500 orders late",
        ],
        STRIPE,
        |world, step| match (step.delivered::<Orders>(), world.ghost::<Orders>()) {
            (Some((id, Message::Charge(order))), Some(totals)) => {
                let mut recent = totals.orders.iter().rev().take(KEPT_MAX / 2);
                recent.any(|known| (known.0, known.1) == (id.from, *order))
            }
            _ => true,
        },
    )
    .only(&["charged-once"]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-end",
    "Each order gets its receipt, or is given up.",
    // A wait that began under another setting lasts up to 5 s.
    |params, _| u64::from(TRIES_MAX) * params.us(WAIT) + 6_000_000,
    |world| world.ghost::<Orders>().is_none_or(|totals| totals.round == 0),
)
.holding_up_work()
.starved_when(|world| {
    running(world, 1..world.nodes())
        .any(|shop| absent(world, shop, [BANK]).is_some())
        .then_some("a shop has lost touch with the bank")
})
.in_vain_when(&["given-up-uncharged", "given-up-charged"], &["order-paid"], |world, tries| {
    // Without retries, a few orders in a row may be given up on a line that mostly works.
    let sends = if world.params().on(RETRY) { TRIES_MAX } else { 1 };
    (tries.count.saturating_mul(sends) >= TRIES_IN_VAIN * TRIES_MAX)
        .then_some("one order after another is given up without a receipt")
})];

/// What became of all orders.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    pub charges: u32,
    pub placed: u32,
    pub paid: u32,
    pub given_up: u32,
    pub doubled: u32,
    /// Shops whose order has yet to end.
    round: u32,
    /// Of the last orders: whose, which, how often charged, whether it has ended.
    pub orders: Vec<(NodeId, u32, u32, bool)>,
    /// What the last step showed: of which shop, which order.
    pub last: Option<(Event, NodeId, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    /// For the nth time.
    Charged(u32),
    /// In the nth attempt.
    Retried(u32),
    Paid,
    /// With how often it was charged.
    GivenUp(u32),
}

impl Totals {
    /// What the last step showed, if it is what is wanted.
    fn showed(&self, is_wanted: fn(Event) -> bool) -> Option<Bindings> {
        let (event, shop, order) = self.last?;
        is_wanted(event).then(|| Bindings::node(shop).with("order", order))
    }

    fn order(&mut self, shop: NodeId, order: u32) -> Option<&mut (NodeId, u32, u32, bool)> {
        self.orders.iter_mut().rev().find(|(whose, which, ..)| (*whose, *which) == (shop, order))
    }

    fn charged(
        &mut self,
        cluster: &Cluster<'_, Orders>,
        shop: NodeId,
        order: u32,
    ) -> Option<(Event, NodeId, u32)> {
        let charges = cluster.disk(BANK)?.charges;
        if charges == self.charges {
            return None;
        }
        self.charges = charges;
        let times = &mut self.order(shop, order)?.2;
        *times += 1;
        let times = *times;
        self.doubled += u32::from(times == 2);
        Some((Event::Charged(times), shop, order))
    }

    /// Marks an order as ended; says whether it was under way.
    fn ended(&mut self, shop: NodeId, order: u32) -> bool {
        self.order(shop, order).is_some_and(|order| !std::mem::replace(&mut order.3, true))
    }

    /// A shop's timer has fired: it placed an order, sent it again, or gave up on it.
    pub fn fired(
        &mut self,
        cluster: &Cluster<'_, Orders>,
        shop: NodeId,
    ) -> Option<(Event, NodeId, u32)> {
        let (number, attempt) = (cluster.disk(shop)?.number, cluster.memory(shop)?.attempt);
        if attempt == 0 {
            let times = self.order(shop, number)?.2;
            return self.ended(shop, number).then(|| {
                self.given_up += 1;
                (Event::GivenUp(times), shop, number)
            });
        }
        if self.order(shop, number).is_none() {
            make_room(&mut self.orders);
            self.orders.push((shop, number, 0, false));
            self.placed += 1;
        }
        (attempt > 1).then_some((Event::Retried(attempt), shop, number))
    }
}

pub const FACTS: &[Fact<Orders>] = &[
    Fact::detail("order-charged", "The bank charges order {order}.", |seen| {
        seen.ghost().showed(|event| event == Event::Charged(1))
    }),
    Fact::milestone("charged-twice", "The bank charges order {order} again.", |seen| {
        seen.ghost().showed(|event| matches!(event, Event::Charged(2..)))
    }),
    Fact::detail(
        "tried-again",
        "Node {node} has no answer and sends order {order} again.",
        |seen| {
            // The timer for the next order also fires during a retry, and sends nothing.
            seen.sent().next()?;
            seen.ghost().showed(|event| matches!(event, Event::Retried(_)))
        },
    ),
    Fact::detail("order-paid", "Node {node} has the receipt for order {order}.", |seen| {
        seen.ghost().showed(|event| event == Event::Paid)
    }),
    Fact::milestone(
        "given-up-uncharged",
        "Node {node} gives up on order {order}, which the bank has not seen.",
        |seen| seen.ghost().showed(|event| event == Event::GivenUp(0)),
    ),
    Fact::milestone(
        "given-up-charged",
        "Node {node} gives up on order {order}, which is charged.",
        |seen| seen.ghost().showed(|event| matches!(event, Event::GivenUp(1..))),
    ),
];

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Orders>) {
    totals.last = match (seen.step().choice, seen.delivered()) {
        (_, Some((id, Message::Charge(order)))) => totals.charged(seen, id.from, *order),
        (_, Some((id, Message::Receipt(order)))) => totals.ended(id.to, *order).then(|| {
            totals.paid += 1;
            (Event::Paid, id.to, *order)
        }),
        (Choice::Fire(id), _) => totals.fired(seen, id.node),
        _ => None,
    };
    if *seen.step().choice == Choice::Wipe(BANK) {
        totals.charges = 0;
    }
    let waiting = seen.up().map(|(id, _, shop)| u32::from(shop.attempt > 0) << id.0);
    follow(&mut totals.round, waiting.sum());
}
