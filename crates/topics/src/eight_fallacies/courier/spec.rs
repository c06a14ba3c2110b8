//! What the sealed order promises: invariants, liveness, assumptions, and facts.

use super::params::ALTER;
use super::{BANK, CUSTOMER, Courier, Message, Order, ROUTER};
use crate::common::reach::why_line_is_cut;
use crate::eight_fallacies::make_room;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, Transition,
};

pub const INVARIANTS: &[Invariant<Courier>] = &[
    Invariant {
        name: "as-written",
        sentence: "The bank pays only what the customer wrote.",
        check: |_, totals| match totals.first_forged {
            None => Ok(()),
            Some((number, payee, amount)) => {
                let wanted = Order::of(number).payee;
                let says = format!(
                    "The bank pays {amount} to account {payee}, but the customer wrote account {wanted} (order {number})."
                );
                Err(Broken { nodes: vec![BANK], says })
            }
        },
    },
    Invariant {
        name: "paid-once",
        sentence: "No order is paid twice.",
        check: |_, totals| match totals.times.iter().find(|(_, times)| *times > 1) {
            None => Ok(()),
            Some((number, times)) => Err(Broken {
                nodes: vec![BANK],
                says: format!("Order {number} is paid {times} times."),
            }),
        },
    },
    Invariant {
        name: "unread",
        sentence: "Nobody on the way can read an order.",
        check: |_, totals| match totals.read {
            0 => Ok(()),
            _ => Err(Broken {
                nodes: vec![ROUTER],
                says: "The router reads whom the customer pays, and how much.".to_owned(),
            }),
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::durable_disks(
    "RFC 4303, section 3.3.3: a sender's counter must survive a reboot",
)
.except(|_, node| node == ROUTER)
.only(&["paid-once", "orders-paid"])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-paid",
    "The bank carries out new orders.",
    |_, _| 15_000_000,
    |world| world.ghost::<Courier>().is_none_or(|totals| !totals.is_waiting),
)
.behind_when(why_line_is_cut)
.stuck_when(|world| (world.params().count(ALTER) == 1).then_some("the router alters every order"))];

/// What an observer sees who knows what the customer wrote.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    pub payments: u32,
    /// The payments that the bank's disk has counted.
    known: u32,
    /// Whether the customer has sent an order since the last payment.
    is_waiting: bool,
    pub read: u32,
    pub forged: u32,
    pub doubled: u32,
    pub refused: u32,
    /// The first payment that the customer did not order: number, payee, amount.
    first_forged: Option<(u32, u32, u32)>,
    /// How often each of the last numbers was paid as it was written.
    times: Vec<(u32, u32)>,
    /// What the last step showed, with the number of the order.
    pub last: Option<(Event, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Event {
    Paid,
    Forged,
    PaidAgain,
    Altered,
    Replayed,
    SealBroken,
    NumberKnown,
}

impl Totals {
    /// What the last step showed, if it is what is wanted.
    fn showed(&self, wanted: Event) -> Option<Bindings> {
        let (event, number) = self.last?;
        let node = if matches!(event, Event::Altered | Event::Replayed) { ROUTER } else { BANK };
        (event == wanted).then(|| Bindings::node(node).with("order", number))
    }

    /// The bank has checked an order and answered.
    fn answered(
        &mut self,
        cluster: &Cluster<'_, Courier>,
        number: u32,
        answer: Option<&Message>,
    ) -> Option<(Event, u32)> {
        let bank = cluster.disk(BANK)?;
        if bank.payments == self.known {
            self.refused += u32::from(answer.is_some());
            let is_damaged = matches!(answer?, Message::Refused(_));
            return Some((if is_damaged { Event::SealBroken } else { Event::NumberKnown }, number));
        }
        self.known = bank.payments;
        self.payments += 1;
        let (_, payee, amount) = bank.last?;
        if (Order { number, payee, amount }) != Order::of(number) {
            self.forged += 1;
            self.first_forged = self.first_forged.or(bank.last);
            return Some((Event::Forged, number));
        }
        match self.times.iter_mut().rev().find(|(paid, _)| *paid == number) {
            Some((_, times)) => {
                *times += 1;
                self.doubled += 1;
                Some((Event::PaidAgain, number))
            }
            None => {
                make_room(&mut self.times);
                self.times.push((number, 1));
                Some((Event::Paid, number))
            }
        }
    }
}

pub const FACTS: &[Fact<Courier>] = &[
    Fact::detail("carried-out", "The bank carries out order {order}.", |seen| {
        seen.ghost().showed(Event::Paid)
    }),
    Fact::milestone("forged", "The bank pays the thief for order {order}.", |seen| {
        seen.ghost().showed(Event::Forged)
    }),
    Fact::milestone("paid-again", "The bank pays order {order} again.", |seen| {
        seen.ghost().showed(Event::PaidAgain)
    }),
    Fact::detail("altered", "The router alters order {order}.", |seen| {
        seen.ghost().showed(Event::Altered)
    }),
    Fact::detail("replayed", "The router sends order {order} again.", |seen| {
        seen.ghost().showed(Event::Replayed)
    }),
    Fact::milestone(
        "seal-broken",
        "The seal of order {order} is broken: the bank refuses it.",
        |seen| seen.ghost().showed(Event::SealBroken),
    ),
    Fact::milestone(
        "number-known",
        "The bank has already accepted number {order} and pays nothing.",
        |seen| seen.ghost().showed(Event::NumberKnown),
    ),
];

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Courier>) {
    totals.last = match (seen.delivered(), seen.sent().next()) {
        (Some((id, message)), Some((_, passed))) if id.to == ROUTER && id.from == CUSTOMER => {
            totals.read += u32::from(matches!(message, Message::Plain(..)));
            (passed != message).then_some((Event::Altered, message.number()))
        }
        (None, Some((id, copy))) if id.to == BANK => Some((Event::Replayed, copy.number())),
        (Some((id, order)), answer) if id.to == BANK => {
            totals.answered(seen, order.number(), answer.map(|(_, answer)| answer))
        }
        _ => None,
    };
    if *seen.step().choice == Choice::Wipe(BANK) {
        totals.known = 0;
    }
    totals.is_waiting |= seen.sent().any(|(id, _)| id.from == CUSTOMER);
    totals.is_waiting &= !matches!(totals.last, Some((Event::Paid, _)));
}
