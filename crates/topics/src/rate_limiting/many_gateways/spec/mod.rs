//! What several gateways promise: invariants, liveness, assumptions, and facts.

pub mod tally;

use super::message::Message;
use super::params::{self, COUNTED, Counting, LIMIT, RATE_PER_S, WINDOW};
use super::rules::gateway::Counts;
use super::rules::store::Store;
use super::{STORE, Shared, Volatile};
use crate::common::reach::running;
use crate::common::sources::{FIXED_SETTING, PLAYGROUND_LIMIT};
use crate::common::text::seconds;
use crate::rate_limiting::limits::Answer;
use engine::sim::{
    Acted, Assumption, Bindings, Cluster, Fact, Invariant, Liveness, NodeId, Observation, World,
};
use tally::Tally;

type Seen<'a> = Observation<'a, Shared>;

/// GCRA refuses for longer than this many windows only if somebody's clock is wrong.
const LONG_WINDOWS: i64 = 2;
/// Requests that must have come before it is said that none goes through.
const IN_VAIN: usize = 5;

/// The longest window, in microseconds. After it, no counter from earlier settings is left.
const WINDOW_US_MAX: u64 = 60_000_000;

const REDIS: &str = "Redis, INCR: the counter is kept in memory";

pub const INVARIANTS: &[Invariant<Shared>] = &[Invariant {
    name: COUNTED,
    sentence: "The store counts no more requests in a window than the limit allows.",
    check: |cluster, tally| tally.is_within(cluster.params()),
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "one-counter",
            "A counter in the store decides.",
            "the page can only check a counter in the store",
        ],
        PLAYGROUND_LIMIT,
        |params, _| matches!(params::counting(params), Counting::OneStep | Counting::ReadAndWrite),
    )
    .renewed_after(|_, _| WINDOW_US_MAX)
    .only(&[COUNTED]),
    Assumption::no_crashes(REDIS)
        .except(|_, node| node != STORE)
        .worded("The store keeps its counter.", "the store crashed and lost its counter")
        .only(&[COUNTED]),
    Assumption::fixed(
        [
            "same-limit",
            "Limit and window stay the same.",
            "the limit changed, but the current window began under the old one",
        ],
        FIXED_SETTING,
        &[LIMIT.index(), WINDOW.index()],
    )
    .renewed_after(|_, _| WINDOW_US_MAX),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "requests-pass",
    "While requests keep coming, some go through.",
    // At the lowest rate, some gateway gets a request at least every 12 s.
    |params, _| 2 * params.us(WINDOW) + 13_000_000,
    |world| {
        world.params().count(RATE_PER_S) == 0
            || world.ghost::<Shared>().is_none_or(|tally| tally.refusal.is_none())
    },
)
.moves_with(&["request-passed", "request-refused"])
.succeeds_with(&["request-passed"])
.stuck_when(|world| {
    let was_set_back = world.ghost::<Shared>()?.was_set_back;
    why_closed(world).or(was_set_back.then_some("the store's clock was set back"))
})
.behind_when(|world| {
    let has_no_gateway = running(world, 1..world.nodes()).next().is_none();
    has_no_gateway.then_some("no gateway is running").or_else(|| why_closed(world))
})
.starved_when(|world| {
    let params = world.params();
    let asks_store = !matches!(params::counting(params), Counting::Reports | Counting::Shares);
    let refuses_alone = asks_store && params.count(RATE_PER_S) > 0 && !params::fails_open(params);
    let failed_closed = &world.ghost::<Shared>()?.failed_closed;
    let is_shut = |node| {
        world.is_cut(node, STORE)
            || world.is_cut(STORE, node)
            || failed_closed.get(&node).is_some_and(|count| *count as usize >= IN_VAIN)
    };
    (refuses_alone && running(world, 1..world.nodes()).any(is_shut))
        .then_some("a gateway gets no answer from the store in time, and fails closed")
})];

/// A refusal over the limit is the limiter's job, but one for lack of the store is a failure.
fn why_closed(world: &World) -> Option<&'static str> {
    let has_failed = world.ghost::<Shared>()?.refusal == Some(true);
    has_failed.then_some("the store doesn't answer in time, and the gateways fail closed")
}

/// Whether the counter will get its expiry once this message has arrived.
fn leads_to_expiry(seen: &Cluster<'_, Shared>, to: NodeId, message: &Message) -> bool {
    match (message, seen.memory(to)) {
        (Message::Expire, _) => true,
        (
            Message::Verdict { number, begins: true, .. }
            | Message::Stored { number, begins: true, .. },
            Some(Volatile::Gateway(gateway)),
        ) => gateway.waits_for(*number),
        _ => false,
    }
}

/// The store's memory, while it is up.
/// Whether the store's counter has no expiry, and no message will give it one.
pub(super) fn lacks_expiry(cluster: &Cluster<'_, Shared>) -> bool {
    store(cluster).is_some_and(|store| store.count > 0 && !store.expires)
        && !cluster.messages().any(|(id, message)| leads_to_expiry(cluster, id.to, message))
}

/// For how long GCRA will refuse everybody, if that is more than [`LONG_WINDOWS`].
pub(super) fn long_refusal_us(cluster: &Cluster<'_, Shared>) -> Option<i64> {
    let is_in_use = params::counting(cluster.params()) == Counting::Gcra;
    let (limit, mut state) = store(cluster).filter(|_| is_in_use)?.gcra.clone()?;
    match state.ask(cluster.world().clock_us(STORE), &limit) {
        Answer::Refuse(us) if us > LONG_WINDOWS * limit.window_us => Some(us),
        _ => None,
    }
}

pub(super) fn store<'a>(cluster: &Cluster<'a, Shared>) -> Option<&'a Store> {
    match cluster.memory(STORE)? {
        Volatile::Store(store) => Some(store),
        Volatile::Gateway(_) => None,
    }
}

pub const FACTS: &[Fact<Shared>] = &[
    Fact::milestone(
        "over-limit",
        "More than {limit} requests have gone through within {window}.",
        |seen| {
            let limit = params::limit(seen.params());
            (seen.ghost().most > limit.requests).then(|| with_limit(Bindings::default(), seen))
        },
    ),
    Fact::milestone(
        "limit-gone",
        "Few requests are refused, if any. There is no limit left.",
        |seen| {
            let (limit, tally) = (params::limit(seen.params()), seen.ghost());
            // Those about which a gateway still asks may go through yet.
            let decided = tally.arrived.len().saturating_sub(undecided(seen));
            let passed = tally.passed.len();
            let is_whole = seen.time_us() >= limit.window_us.unsigned_abs();
            // No limiter that works lets more than twice the limit through.
            let is_flood = passed > 2 * limit.requests as usize;
            // Once the gateways fail closed, the window only remembers the flood.
            let is_open = tally.refusal != Some(true);
            (is_whole && is_flood && is_open && 10 * passed >= 9 * decided).then(Bindings::default)
        },
    ),
    Fact::milestone(
        "never-expires",
        "The counter in the store has no expiry, and nobody is going to set one.",
        |seen| lacks_expiry(seen).then(|| Bindings::node(STORE)),
    ),
    Fact::milestone(
        "shut-for-long",
        "The store will refuse everybody for more than two windows.",
        |seen| long_refusal_us(seen).map(|_| Bindings::node(STORE)),
    ),
    Fact::milestone(
        "nobody-passes",
        "Requests keep coming, and for a whole window none has gone through.",
        |seen| {
            let (limit, tally) = (params::limit(seen.params()), seen.ghost());
            let first_us = *tally.arrived.front()?;
            let waited_us = seen.time_us() - first_us;
            let window_us = limit.window_us.unsigned_abs();
            let is_long = 2 * waited_us >= window_us && seen.time_us() >= window_us;
            (tally.passed.is_empty()
                && is_long
                && tally.is_whole(seen)
                && tally.arrived.len() >= IN_VAIN)
                .then(Bindings::default)
        },
    ),
    Fact::detail(
        "failed-open",
        "Node {node} has no response from the store, and lets the request through.",
        |seen| decided(seen, |was, is| is.alone > was.alone && is.passed > was.passed),
    ),
    Fact::detail(
        "failed-closed",
        "Node {node} has no response from the store, and refuses the request.",
        |seen| decided(seen, |was, is| is.alone > was.alone && is.refused > was.refused),
    ),
    Fact::detail(
        "refused-early",
        "Node {node} refuses a request, though fewer than {limit} have gone through within {window}.",
        |seen| {
            let limit = params::limit(seen.params()).requests as usize;
            decided(seen, |was, is| is.refused > was.refused)
                .filter(|_| seen.ghost().passed.len() < limit && seen.ghost().is_whole(seen))
                .map(|about| with_limit(about, seen))
        },
    ),
    Fact::detail("request-passed", "Node {node} lets a request through.", |seen| {
        decided(seen, |was, is| is.passed > was.passed)
    }),
    Fact::detail("request-refused", "Node {node} refuses a request.", |seen| {
        decided(seen, |was, is| is.refused > was.refused)
    }),
    Fact::detail(
        "count-overwritten",
        "The store's count is {had}, and node {node} overwrites it with {count}.",
        |seen| {
            let (id, Message::Set { count, .. }) = seen.delivered()? else { return None };
            let Some(Volatile::Store(before)) = &seen.acted()?.before.volatile else { return None };
            seen.sent()
                .find(|(_, message)| matches!(message, Message::Stored { done: true, .. }))?;
            let about = || Bindings::node(id.from).with("had", before.count).with("count", count);
            (*count <= before.count).then(about)
        },
    ),
    Fact::detail(
        "most-passed",
        "As many as {most} requests have gone through within {window}. The limit is {limit}.",
        |seen| {
            let most = seen.ghost().most;
            (most > params::limit(seen.params()).requests)
                .then(|| with_limit(Bindings::default().with("most", most), seen))
        },
    ),
];

/// Adds the limit and its window.
fn with_limit(about: Bindings, seen: &Seen<'_>) -> Bindings {
    let limit = params::limit(seen.params());
    let window = seconds(limit.window_us);
    about.with("limit", limit.requests).with("window", window)
}

/// Requests about which gateways wait for the store.
pub(super) fn undecided(cluster: &Cluster<'_, Shared>) -> usize {
    let open = |volatile: &Volatile| match volatile {
        Volatile::Store(_) => 0,
        Volatile::Gateway(gateway) => gateway.open.len(),
    };
    cluster.up().map(|(_, _, volatile)| open(volatile)).sum()
}

/// In this step a gateway's counts changed like that.
fn decided(seen: &Seen<'_>, wanted: fn(&Counts, &Counts) -> bool) -> Option<Bindings> {
    let Acted { node, before, after } = seen.acted()?;
    let (Volatile::Gateway(was), Volatile::Gateway(is)) =
        (before.volatile.as_ref()?, after.volatile.as_ref()?)
    else {
        return None;
    };
    wanted(&was.counts, &is.counts).then(|| Bindings::node(node))
}

pub fn shortfall(cluster: &Cluster<'_, Shared>, tally: &Tally) -> Option<String> {
    if lacks_expiry(cluster) {
        return Some("The counter will never expire".to_owned());
    }
    if !cluster.params().on(params::STORE_CLOCK) && long_refusal_us(cluster).is_some() {
        return Some("The store goes by a wrong time".to_owned());
    }
    tally.is_flooded(cluster.params()).then(|| "More than the limit is getting through".to_owned())
}
