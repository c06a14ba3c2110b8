//! What charges with a key promise: invariants, liveness, assumptions, and facts.

use super::params::{CHARGED_ONCE, RECEIPT_IS_TRUE};
use super::{Charge, Charged, Message, Order, Payment, SERVICE, Stable};
use crate::common::reach::running;
use crate::common::text::how_often;
use crate::common::timing::TRIES_IN_VAIN;
use crate::exactly_once::spec::Pace;
use engine::sim::{
    Assumption, Bindings, Broken, Cluster, Fact, Invariant, Liveness, Observation, Transition,
    capital,
};

pub type Seen<'a> = Observation<'a, Payment>;

pub const INVARIANTS: &[Invariant<Payment>] = &[
    Invariant {
        name: CHARGED_ONCE,
        sentence: "No order is charged twice.",
        check: |cluster, _| match charged_twice(cluster) {
            None => Ok(()),
            Some((order, times)) => Err(Broken {
                nodes: vec![order.shop, SERVICE],
                says: capital(&format!("{order} is charged {}.", how_often(times))),
            }),
        },
    },
    Invariant {
        name: RECEIPT_IS_TRUE,
        sentence: "Every receipt is for an amount that was charged, or is being charged.",
        check: |cluster, _| match false_receipt(cluster) {
            None => Ok(()),
            Some((Charge { order, amount }, charged)) => {
                let charged = charged.map_or("nothing".to_owned(), |one| one.amount.to_string());
                let says = format!(
                    "Node {} has a receipt for {amount}, and {charged} was charged (order {}).",
                    order.shop, order.number
                );
                Err(Broken { nodes: vec![order.shop, SERVICE], says })
            }
        },
    },
];

fn charged_twice(cluster: &Cluster<'_, Payment>) -> Option<(Order, u32)> {
    let charges = &cluster.disk(SERVICE)?.service.charges;
    let (order, charged) = charges.iter().find(|(_, charged)| charged.times > 1)?;
    Some((*order, charged.times))
}

/// A receipt for something else than what was charged, or is being charged.
pub(super) fn false_receipt(cluster: &Cluster<'_, Payment>) -> Option<(Charge, Option<Charged>)> {
    let charges = &cluster.disk(SERVICE)?.service.charges;
    let is_at_work = |order: Order| {
        let mut handlers =
            cluster.memory(SERVICE).into_iter().flat_map(|one| one.handlers.values());
        handlers.any(|handler| handler.request.charge.order == order)
    };
    let receipts = cluster.ids().filter_map(|shop| Some((shop, cluster.disk(shop)?))).flat_map(
        |(shop, disk)| {
            disk.shop.receipts.iter().map(move |(number, amount)| Charge {
                order: Order { shop, number: *number },
                amount: *amount,
            })
        },
    );
    let mut with_charge = receipts.map(|receipt| (receipt, charges.get(&receipt.order).copied()));
    with_charge.find(|(receipt, charged)| match charged {
        Some(charged) => charged.amount != receipt.amount,
        None => !is_at_work(receipt.order),
    })
}

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Helland 2007, Remembering Messages as State")];

// The time allows for the longest patience and the longest work.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-end",
    "While orders are open, another one gets its receipt or is given up.",
    |_, _| 10_000_000,
    |world| {
        world.ghost::<Payment>().is_some_and(|pace| pace.has_moved)
            || world.cluster::<Payment>().up().all(|(_, disk, _)| disk.shop.open.is_empty())
    },
)
.moves_with(&["paid", "gave-up-charged", "gave-up-uncharged"])
.holding_up_work()
.behind_when(|world| {
    running(world, 1..world.nodes()).next().is_none().then_some("no shop is running")
})
.starved_when(|world| {
    let is_cut_off = |shop| world.is_cut(shop, SERVICE) || world.is_cut(SERVICE, shop);
    running(world, 1..world.nodes())
        .any(is_cut_off)
        .then_some("a shop has lost touch with the service")
})
.in_vain_when(&["gave-up-charged", "gave-up-uncharged"], &["paid"], |_, tries| {
    (tries.count >= TRIES_IN_VAIN)
        .then_some("one order after another is given up without a receipt")
})];

pub const FACTS: &[Fact<Payment>] = &[
    Fact::detail("order-placed", "Node {node} places order {order} for {amount}.", |seen| {
        let acted = seen.acted()?;
        let (was, is) = (&acted.before.stable.shop.orders, &acted.after.stable.shop.orders);
        let amount = is.last().filter(|_| is.len() > was.len())?;
        Some(Bindings::node(acted.node).with("order", is.len()).with("amount", amount))
    }),
    Fact::milestone(
        "tried-again",
        "Node {node} has no response, and sends order {order} again.",
        |seen| {
            let (id, order) = seen.sent().find_map(|(id, message)| match message {
                Message::Charge(request) => Some((id, request.charge.order)),
                _ => None,
            })?;
            let is_retry = seen.memory(id.from).is_some_and(|memory| memory.tries > 1);
            is_retry.then(|| Bindings::node(id.from).with("order", order.number))
        },
    ),
    Fact::detail(
        "charged",
        "The service charges {amount} for order {order} of node {node}.",
        |seen| {
            let (charge, times) = charged(seen)?;
            (times == 1).then(|| about(charge))
        },
    ),
    Fact::milestone(
        "charged-twice",
        "The service charges {amount} again for order {order} of node {node}.",
        |seen| {
            let (charge, times) = charged(seen)?;
            (times > 1).then(|| about(charge).with("times", times))
        },
    ),
    Fact::milestone(
        "key-known",
        "The service knows the key of order {order}, and only repeats its response.",
        |seen| {
            answered(seen, |answer| match answer {
                Message::Receipt(charge) => Some(charge.order),
                _ => None,
            })
        },
    ),
    Fact::milestone(
        "key-at-work",
        "The service is still working on order {order}, and refuses a second request.",
        |seen| {
            answered(seen, |answer| match answer {
                Message::InProgress(order) => Some(*order),
                _ => None,
            })
        },
    ),
    Fact::milestone(
        "other-amount",
        "The key of order {order} was used for another amount: the service refuses the new one.",
        |seen| {
            answered(seen, |answer| match answer {
                Message::Mismatch(charge) => Some(charge.order),
                _ => None,
            })
        },
    ),
    Fact::detail("paid", "Node {node} has the receipt for order {order}.", |seen| {
        let acted = seen.acted()?;
        let receipts = &acted.after.stable.shop.receipts;
        let is_new = receipts.len() > acted.before.stable.shop.receipts.len();
        let (order, _) = receipts.iter().next_back().filter(|_| is_new)?;
        Some(Bindings::node(acted.node).with("order", order))
    }),
    Fact::milestone(
        "receipt-lost",
        "The receipt for order {order} of node {node} is lost.",
        |seen| match seen.dropped()? {
            (_, Message::Receipt(charge)) => Some(about(*charge)),
            _ => None,
        },
    ),
    Fact::milestone("request-lost", "Order {order} of node {node} is lost on its way.", |seen| {
        match seen.dropped()? {
            (_, Message::Charge(request)) => Some(about(request.charge)),
            _ => None,
        }
    }),
    Fact::milestone(
        "gave-up-charged",
        "Node {node} gives up on order {order}, which has been charged.",
        |seen| given_up(seen, true),
    ),
    Fact::milestone(
        "gave-up-uncharged",
        "Node {node} gives up on order {order}, which is uncharged so far.",
        |seen| given_up(seen, false),
    ),
    Fact::milestone("keys-forgotten", "The service forgets {keys} of its keys.", |seen| {
        let acted = seen.acted()?;
        let (was, is) = (&acted.before.stable.service.keys, &acted.after.stable.service.keys);
        let forgotten = was.len().checked_sub(is.len()).filter(|count| *count > 0)?;
        Some(Bindings::node(SERVICE).with("keys", forgotten))
    }),
    Fact::detail(
        "hundred-orders",
        "100 orders of node {node} have ended: {charges} charges, and {customers} customers charged.",
        |seen| {
            let acted = seen.acted()?;
            let ended = |disk: &Stable| disk.shop.orders.len() - disk.shop.open.len();
            let is_it = ended(&acted.before.stable) < 100 && ended(&acted.after.stable) == 100;
            let charges = &seen.disk(SERVICE).filter(|_| is_it)?.service.charges;
            let total: u32 = charges.values().map(|charged| charged.times).sum();
            let about = Bindings::node(acted.node).with("charges", total);
            Some(about.with("customers", charges.len()))
        },
    ),
];

fn about(charge: Charge) -> Bindings {
    let Charge { order, amount } = charge;
    Bindings::node(order.shop).with("order", order.number).with("amount", amount)
}

/// What this step charged, and for the how many-th time.
fn charged(seen: &Seen<'_>) -> Option<(Charge, u32)> {
    let acted = seen.acted()?;
    let (before, after) = (acted.before.volatile.as_ref()?, acted.after.volatile.as_ref()?);
    let is_charged =
        |number: &u32| after.handlers.get(number).is_none_or(|handler| handler.is_charged);
    let mut open = before.handlers.iter().filter(|(_, handler)| !handler.is_charged);
    let (_, handler) = open.find(|(number, _)| is_charged(number))?;
    let charge = handler.request.charge;
    Some((charge, acted.after.stable.service.charges.get(&charge.order)?.times))
}

/// The service answered a request immediately, in this way.
fn answered(seen: &Seen<'_>, wanted: fn(&Message) -> Option<Order>) -> Option<Bindings> {
    let (_, Message::Charge(_)) = seen.delivered()? else { return None };
    let order = seen.sent().find_map(|(_, answer)| wanted(answer))?;
    let is_new =
        seen.memory(SERVICE)?.handlers.values().any(|one| one.request.charge.order == order);
    let is_refusal = seen.sent().any(|(_, answer)| matches!(answer, Message::InProgress(_)));
    (is_refusal || !is_new)
        .then(|| Bindings::nodes([order.shop, SERVICE]).with("order", order.number))
}

/// A shop stopped asking in this step, and this is whether its customer was charged by then.
fn given_up(seen: &Seen<'_>, is_charged: bool) -> Option<Bindings> {
    let acted = seen.acted()?;
    let (was, is) = (&acted.before.stable.shop, &acted.after.stable.shop);
    let request = was.open.first().filter(|request| is.open.first() != Some(request))?;
    let Charge { order, amount } = request.charge;
    // Another amount for the same order is no other request.
    let is_open = is.open.first().is_some_and(|request| request.charge.order == order);
    let has_ended = !is_open && !is.receipts.contains_key(&order.number);
    let charges = &seen.disk(SERVICE)?.service.charges;
    (has_ended && charges.contains_key(&order) == is_charged)
        .then(|| about(Charge { order, amount }))
}

pub fn observe(pace: &mut Pace, seen: &Transition<'_, Payment>) {
    let disks = seen.ids().filter_map(|node| seen.disk(node));
    pace.note(disks.map(|disk| disk.shop.orders.len() - disk.shop.open.len()).sum());
}
