//! What the outbox assumes, when orders must be charged, and what is seen of it from outside.

use super::params::Mailing;
use super::{BILLING, MAIL, Number, Outbox, SHOP, TOPIC};
use crate::common::absence::absent;
use crate::exactly_once::pace::Pace;
use engine::sim::sorted::SortedMap;
use engine::sim::{Assumption, Choice, Liveness, NodeId, Transition, World};

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Richardson, Transactional Outbox: events are in the database")];

/// The time allows for the longest patience.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-charged",
    "While a committed order isn't charged, the billing service gets through another event.",
    |_, _| 10_000_000,
    |world| {
        let cluster = world.cluster::<Outbox>();
        let orders = cluster.disk(SHOP).map(|disk| disk.shop.orders.len());
        orders <= cluster.disk(BILLING).map(|disk| disk.billing.charges.len())
            || world.ghost::<Outbox>().is_some_and(|outside| outside.pace.has_moved)
    },
)
.moves_with(&["charged", "event-known"])
.holding_up_work()
.behind_when(|world| {
    let (from, to) = broken_link(world)?;
    if world.is_cut(from, to) || world.is_cut(to, from) {
        return Some("a link on the orders' way is cut");
    }
    // The other nodes are vital, so the picture names them by itself.
    (to == MAIL).then_some("the mail service isn't running")
})];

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
