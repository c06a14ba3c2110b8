//! What the idle connection promises: invariants, liveness, assumptions, and facts.

use super::params::{IDLE, PING_EVERY, QUERY_EVERY, WAIT};
use super::{APPLICATION, Administrators, DATABASE, GATEWAY, Message, Timer, Volatile};
use crate::common::reach::why_line_is_cut;
use crate::common::timing::TRIES_IN_VAIN;
use crate::eight_fallacies::Trouble;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Duration, Fact, Invariant, Liveness, NodeId, Observation,
    Timers, Transition,
};

const KEPT_OPEN: &[&str] = &["not-forgotten"];
const HOLD_TIME: &str = "RFC 4271, section 6.5: a session ends unless keepalives arrive in time";

pub const INVARIANTS: &[Invariant<Administrators>] = &[Invariant {
    name: "not-forgotten",
    sentence: "No query reaches a gateway that has forgotten its connection.",
    check: |_, totals| {
        totals.lost.never(|number| Broken {
            nodes: vec![APPLICATION, GATEWAY],
            says: format!("The gateway has forgotten the connection of query {number}."),
        })
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_loss(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
    Assumption::no_crashes(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
    Assumption::no_pauses(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
    Assumption::right_timers(HOLD_TIME).except(|_, node| node == DATABASE).only(KEPT_OPEN),
    // Less than a third of the lowest limit that can be set.
    Assumption::delay_at_most(HOLD_TIME, |_, _| 250_000)
        .worded("A message takes 250 ms at most.", "a message took too long")
        .except(|_, node| node == DATABASE)
        .only(KEPT_OPEN),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "queries-answered",
    "The application gets answers.",
    // Timers that were set under other settings last up to 20 s together.
    |params, _| 3 * (params.us(QUERY_EVERY) + params.us(WAIT)) + 20_000_000,
    |world| world.ghost::<Administrators>().is_none_or(|totals| !totals.is_waiting),
)
.holding_up_work()
.behind_when(why_line_is_cut)
.in_vain_when(&["query-lost"], &["answered"], |_, tries| {
    (tries.count >= TRIES_IN_VAIN).then_some("the gateway drops one query after another")
})];

/// What became of all queries.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Totals {
    pub asked: u32,
    pub answered: u32,
    pub pings: u32,
    /// Whether a query was sent since the last answer.
    pub is_waiting: bool,
    /// Queries whose connection the gateway had forgotten.
    pub lost: Trouble<u32>,
}

/// The query that has just reached a gateway that has forgotten its connection.
fn lost_query(seen: &Transition<'_, Administrators>) -> Option<u32> {
    let (id, Message::Query(number)) = seen.delivered()? else { return None };
    let has_forgotten = matches!(seen.memory(id.to)?, Volatile::Gateway { is_open: false, .. });
    has_forgotten.then_some(*number)
}

pub const FACTS: &[Fact<Administrators>] = &[
    Fact::detail("opened", "The application has a connection through the gateway.", |seen| {
        match seen.delivered()? {
            (id, Message::Opened(_)) => Some(Bindings::node(id.to)),
            _ => None,
        }
    }),
    Fact::milestone(
        "forgotten",
        "The gateway forgets the connection, which was idle for {ms} ms.",
        |seen| match (seen.step().choice, seen.memory(GATEWAY)?) {
            (Choice::Fire(id), Volatile::Gateway { limit_us, .. })
                if id.code == Timer::Idle.code() =>
            {
                Some(Bindings::node(GATEWAY).with("ms", limit_us / 1_000))
            }
            _ => None,
        },
    ),
    Fact::milestone(
        "query-lost",
        "The gateway has forgotten the connection and drops query {query}.",
        |seen| Some(Bindings::node(GATEWAY).with("query", lost_query(seen)?)),
    ),
    Fact::milestone(
        "idle-limit-set",
        "Administrator A has the gateway forget a connection after {ms} ms.",
        |seen| set_now(seen, IDLE, GATEWAY),
    ),
    Fact::milestone(
        "ping-time-set",
        "Administrator B has the application ping every {ms} ms.",
        |seen| set_now(seen, PING_EVERY, APPLICATION),
    ),
    Fact::detail("answered", "Query {query} is answered.", |seen| match seen.delivered()? {
        (id, Message::Answer(number)) if id.to == APPLICATION => {
            Some(Bindings::node(APPLICATION).with("query", number))
        }
        _ => None,
    }),
];

/// What an administrator has just set, if it is that param; it belongs to that node.
fn set_now(
    seen: &Observation<'_, Administrators>,
    param: Duration,
    node: NodeId,
) -> Option<Bindings> {
    match seen.step().choice {
        Choice::Param { index, value } if *index == param.index() => {
            Some(Bindings::node(node).with("ms", value))
        }
        _ => None,
    }
}

pub fn observe(totals: &mut Totals, seen: &Transition<'_, Administrators>) {
    match seen.delivered() {
        Some((id, Message::Query(_))) if id.to == GATEWAY => totals.asked += 1,
        Some((id, Message::Answer(_))) if id.to == APPLICATION => {
            totals.answered += 1;
            totals.is_waiting = false;
        }
        Some((_, Message::Ping)) => totals.pings += 1,
        _ => {}
    }
    totals.is_waiting |= seen.sent().any(|(_, sent)| matches!(sent, Message::Query(_)));
    if let Some(number) = lost_query(seen) {
        totals.lost.note(number);
    }
}
