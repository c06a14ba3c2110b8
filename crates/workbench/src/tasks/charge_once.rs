//! One charge for each order, however often it is sent.

use super::{outside, task};
use crate::history::{Exchange, both_told, conflict};
use crate::task::{Ask, Due, Invariant, Request, Task, budget, number};
use engine::sim::sorted::SortedSet;
use engine::sim::{Actor, Figure};

pub const TASK: Task = Task {
    cast: &[Actor::numbered("bank", Figure::Money), Actor::numbered("shop", Figure::Shop)],
    requests: &[Request::new(
        "pay",
        "Pay an order",
        Due::Eventually,
        "Have the order charged, and answer with the number of its receipt.",
    )
    .taking(&[("order", number(21, 29, 21))])],
    invariants: &[Invariant::new(
        "one-charge-per-order",
        "Each order has one receipt of its own, and no receipt is higher than the number of orders.",
        one_charge,
    )],
    example: &[(20, Ask(1, 0, &[21])), (150, Ask(2, 0, &[22])), (300, Ask(2, 0, &[21]))],
    clients: &[&[Ask(1, 0, &[21])], &[Ask(2, 0, &[22]), Ask(2, 0, &[21])]],
    hunt: budget(1, 1, 2),
    search: budget(1, 1, 1),
    ..task!("charge-once", "Charge once", &[12])
};

fn one_charge(history: &[Exchange<'_>]) -> Option<String> {
    let orders = history.iter().map(|one| one.argument(0)).collect::<SortedSet<_>>().len();
    let mismatch =
        conflict(history, |a, b| (a.argument(0) == b.argument(0)) != (a.answer == b.answer));
    mismatch.map(both_told).or_else(|| {
        let one = outside(history, orders as i64)?;
        Some(format!(
            "{}, but one charge for each order makes receipts only up to {orders}",
            one.told()
        ))
    })
}
