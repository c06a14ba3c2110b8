//! What the encoded order promises: invariants, liveness, assumptions, and facts.

use super::params::{CODING_SPEED, EVERY, WORK};
use super::{Encodings, Message, Order, SHOP, WAITING_MAX, WAREHOUSE};
use crate::common::reach::why_line_is_cut;
use crate::common::sources::FIXED_SETTING;
use crate::eight_fallacies::{SAME_TIMING, SYNCHRONY, Trouble};
use engine::sim::{
    Assumption, Bindings, Broken, Exchange, Fact, Invariant, Liveness, NodeId, Transition,
};

const ROOM: &[&str] = &["room-for-all"];
/// The size of the longest order in the compact encoding.
const COMPACT_BYTES_MAX: u64 = 30;

pub const INVARIANTS: &[Invariant<Encodings>] = &[Invariant {
    name: "room-for-all",
    sentence: "No order is turned away.",
    check: |_, totals| {
        totals.turned_away.never(|node| Broken {
            nodes: vec![*node],
            says: format!("Node {node} turns an order away: {WAITING_MAX} are already waiting."),
        })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "enough-capacity",
            "A service finishes a compact order before the next one is due.",
            "even compact orders come too fast",
        ],
        "Kleinrock 1975: a queue is stable only below full load",
        |params, _| {
            let speed = u64::from(params.count(CODING_SPEED));
            2 * COMPACT_BYTES_MAX * 1_000_000 / speed + params.us(WORK) <= params.us(EVERY)
        },
    )
    .only(ROOM),
    Assumption::no_duplicates(
        "Kleinrock 1975: a queue is stable only below full load, and copies add to it",
    )
    .only(ROOM),
    Assumption::no_pauses(SYNCHRONY).only(ROOM),
    Assumption::right_timers(SYNCHRONY).only(ROOM),
    Assumption::delay_at_most(SYNCHRONY, |params, _| params.us(EVERY))
        .worded("A message takes at most the time between orders.", "a message took too long")
        .only(ROOM),
    Assumption::fixed(
        SAME_TIMING,
        FIXED_SETTING,
        &[EVERY.index(), CODING_SPEED.index(), WORK.index()],
    )
    .only(ROOM),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "orders-done",
    "The shop gets receipts.",
    |_, _| 10_000_000,
    |world| world.ghost::<Encodings>().is_none_or(|totals| !totals.is_waiting),
)
.behind_when(why_line_is_cut)];

pub fn exchange(message: &Message) -> Option<Exchange> {
    match message {
        Message::Order(_) => Some(Exchange::Asks),
        Message::Receipt(_) => Some(Exchange::Serves),
        Message::TurnedAway => None,
    }
}

/// What became of all orders.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    pub sent: u32,
    /// Whether the shop has sent an order since its last receipt.
    is_waiting: bool,
    pub done: u32,
    /// With the service that had no room.
    pub turned_away: Trouble<NodeId>,
    /// Of the last order that was sent.
    pub bytes: u32,
}

pub const FACTS: &[Fact<Encodings>] = &[
    Fact::milestone(
        "turned-away",
        "Node {node} has no room for another order and turns it away.",
        |seen| {
            let (id, _) = seen.sent().find(|(_, message)| **message == Message::TurnedAway)?;
            Some(Bindings::node(id.from))
        },
    ),
    Fact::detail("order-done", "Order {order} is done.", |seen| match seen.delivered()? {
        (id, Message::Receipt(bytes)) => {
            Some(Bindings::node(id.to).with("order", Order::decode(bytes)?.number))
        }
        _ => None,
    }),
];

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Encodings>) {
    totals.is_waiting &= !matches!(seen.delivered(), Some((_, Message::Receipt(_))));
    for (id, message) in seen.sent() {
        match message {
            Message::Order(bytes) if id.from == SHOP => {
                totals.sent += 1;
                totals.is_waiting = true;
                totals.bytes = u32::try_from(bytes.len()).unwrap_or(u32::MAX);
            }
            Message::TurnedAway => totals.turned_away.note(id.from),
            Message::Receipt(_) if id.from == WAREHOUSE => totals.done += 1,
            _ => {}
        }
    }
}
