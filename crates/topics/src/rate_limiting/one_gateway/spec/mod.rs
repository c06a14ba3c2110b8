//! What one gateway promises: invariants, liveness, assumptions, and facts.

pub mod record;
pub mod slices;

use super::params::{self, BOUND, ISOLATION, Retry};
use super::{Client, GATEWAY, Message, OneGateway, Timer, Volatile};
use crate::common::reach::running;
use crate::common::text::seconds;
use crate::rate_limiting::limits::{Limit, Limiter};
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Fact, Invariant, Liveness, NodeId, Observation, Observe,
    Params, Timers, World,
};
use record::gateway;

type Seen<'a> = Observation<'a, OneGateway>;

/// So many queued requests are a burst.
const BURST: usize = 5;
/// How many requests are decided before the buckets are compared, and between two comparisons.
const COMPARED: u32 = 100;
/// Requests that arrive within this many microseconds are one burst.
const BURST_US: i64 = 50_000;

pub const INVARIANTS: &[Invariant<OneGateway>] = &[
    Invariant {
        name: BOUND,
        sentence: "In no window of the gateway's clock does a client get more requests through than the theory of its limiter says.",
        check: |_, record| record.keeps_bound(),
    },
    Invariant {
        name: ISOLATION,
        sentence: "No client is refused for what another one has sent.",
        check: |_, record| match record.blamed {
            None => Ok(()),
            Some(client) => Err(Broken {
                nodes: vec![client],
                says: format!("Node {client} has sent no more than it may, and is refused."),
            }),
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::no_crashes("NGINX, limit_req_zone: counts are kept in memory")
        .except(|_, node| node != GATEWAY)
        .worded("The gateway keeps its counts.", "the gateway crashed and lost its counts")
        .only(&[BOUND]),
    Assumption::custom(
        [
            "punctual-queue",
            "The gateway's clock is right, and its timers fire on time.",
            "the queue's clock or a timer was off",
        ],
        "NGINX, limit_req: each delayed request has a timer of its own",
        |world, step| {
            let now_us = step.time_us.cast_signed();
            let mut sent = step.sent.iter().filter_map(|id| world.flight(*id));
            world.clock_us(GATEWAY) == now_us
                && sent.all(|flight| match flight.payload.downcast_ref() {
                    Some(Message::Passed { at_us, .. }) => *at_us == now_us,
                    _ => true,
                })
        },
    )
    .when(|params, _| params::limiter(params) == Limiter::Queue)
    .only(&[BOUND]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "requests-pass",
    "A client that keeps sending gets a request through.",
    |params, _| 2 * params::limit(params).window_us.unsigned_abs() + gap_us(params) + 1_000_000,
    |world| world.ghost::<OneGateway>().is_none_or(|record| record.round == 0),
)
.moves_with(&["request-passed", "request-refused"])
.succeeds_with(&["request-passed"])
.stuck_when(|world| {
    if world.ghost::<OneGateway>()?.was_set_back {
        return Some("the gateway's clock was set back");
    }
    has_old_timer(world).then_some("a client still waits as long as at its earlier rate")
})
.behind_when(|world| {
    running(world, OneGateway::clients(world.nodes()))
        .next()
        .is_none()
        .then_some("no client is running")
})
.starved_when(|world| {
    let is_cut_off = |node| world.is_cut(node, GATEWAY) || world.is_cut(GATEWAY, node);
    let is_waiting =
        |memory: &Volatile| matches!(memory, Volatile::Client(Client { open: 1.., .. }));
    world
        .cluster::<OneGateway>()
        .up()
        .any(|(node, (), memory)| is_cut_off(node) && is_waiting(memory))
        .then_some("a client has lost touch with the gateway")
})];

/// The longest gap between a client's requests that the promise of progress allows for.
fn gap_us(params: &Params) -> u64 {
    // Requests are up to one and a half times their average distance apart.
    let rate_per_min = params.count(params::RATE_PER_MIN).into();
    90_000_000_u64.checked_div(rate_per_min).unwrap_or(0).max(9_000_000)
}

/// Whether a client's next request was timed under a lower rate than the present one.
fn has_old_timer(world: &World) -> bool {
    let slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
    let mut timers = slots.flat_map(|slot| slot.timers());
    timers.any(|timer| {
        timer.code == Timer::Next.code() && timer.between_us.1 > gap_us(world.params())
    })
}

pub const FACTS: &[Fact<OneGateway>] = &[
    Fact::milestone(
        "over-limit",
        "More than {limit} requests by node {node} went through within {window}.",
        |seen| busier_than(seen, |limit| limit.requests + 1),
    ),
    Fact::milestone(
        "twice-the-limit",
        "At least {twice} requests by node {node} went through within {window}: twice the limit.",
        |seen| {
            let bindings = busier_than(seen, |limit| 2 * limit.requests)?;
            let (_, limit) = seen.ghost().rule?;
            Some(bindings.with("twice", 2 * limit.requests))
        },
    ),
    Fact::detail("request-passed", "A request by node {node} goes through.", |seen| {
        answered(seen, |message| matches!(message, Message::Passed { .. }))
    }),
    Fact::detail("request-refused", "A request by node {node} is refused.", |seen| {
        answered(seen, |message| matches!(message, Message::Refused { .. }))
    }),
    Fact::milestone(
        "locked-out",
        "Node {node} keeps trying, and nothing has gone through for two windows.",
        |seen| {
            let account = seen.ghost().accounts.iter().find(|account| account.is_locked_out)?;
            Some(Bindings::node(account.client))
        },
    ),
    Fact::milestone("all-done", "Every request has gone through, or was given up.", |seen| {
        is_all_done(seen).then(Bindings::default)
    }),
    Fact::milestone(
        "buckets-agree",
        "Of the last {count} requests, token bucket, leaky bucket, and GCRA refuse the same ones.",
        |seen| compared(seen, true),
    ),
    Fact::milestone(
        "buckets-differ",
        "Of the last {count} requests, token bucket, leaky bucket, and GCRA refuse different ones.",
        |seen| compared(seen, false),
    ),
    Fact::detail("burst-queued", "Five requests or more wait in the gateway's queue.", |seen| {
        let Volatile::Gateway(gateway) = seen.memory(GATEWAY)? else { return None };
        (gateway.waiting.len() >= BURST).then(|| Bindings::node(GATEWAY))
    }),
    Fact::detail(
        "limit-held",
        "Node {node} has flooded the gateway, and never got more than {limit} requests through within {window}.",
        limit_held,
    ),
    Fact::detail(
        "burst-drained",
        "Since a burst of {sent} requests arrived, the queue has let {passed} through, the last after {ms} ms.",
        burst_drained,
    ),
    Fact::detail(
        "requests-counted",
        "No request is open. Under this limit, {passed} of {arrived} went through.",
        requests_counted,
    ),
    Fact::detail(
        "most-passed",
        "Node {node} got {most} requests through within {window}. The limit is {limit}.",
        |seen| {
            let about = busier_than(seen, |limit| limit.requests + 1)?;
            Some(about.with("most", seen.ghost().busiest()?.most.0))
        },
    ),
];

/// Whether the response that has arrived in this step leaves no request open.
fn is_all_done(seen: &Seen<'_>) -> bool {
    // A client that crashes forgets its open requests, but only an answer ends one.
    let is_response = seen.delivered().is_some_and(|(id, _)| id.to != GATEWAY);
    // Clients that send by themselves are never done.
    let sends_on = seen.params().count(params::RATE_PER_MIN) > 0;
    let asked = || seen.ghost().accounts.iter().any(|account| account.arrived > 0);
    let is_done = |volatile: &Volatile| match volatile {
        Volatile::Client(client) => client.open == 0,
        Volatile::Gateway(_) => true,
    };
    is_response && !sends_on && asked() && seen.up().all(|(_, (), volatile)| is_done(volatile))
}

fn requests_counted(seen: &Seen<'_>) -> Option<Bindings> {
    // A full record has begun to forget what passed.
    if !is_all_done(seen) || seen.ghost().is_full() {
        return None;
    }
    let accounts = &seen.ghost().accounts;
    let passed: usize = accounts.iter().map(|account| account.passed.len()).sum();
    let arrived: u32 = accounts.iter().map(|account| account.arrived).sum();
    Some(Bindings::default().with("passed", passed).with("arrived", arrived))
}

/// A client has sent over twice its limit in a window and a half or more, and still sends too fast,
/// but no window was too full. That is long enough for any refill to show.
fn limit_held(seen: &Seen<'_>) -> Option<Bindings> {
    let record = seen.ghost();
    let (_, limit) = record.rule.filter(|_| !record.has_jumped)?;
    let account = record.busiest()?;
    let (first_us, _) = record.arrivals.front()?;
    let (last_us, _) = record.arrivals.back()?;

    let is_flood = account.arrived > 2 * limit.requests
        && 2 * (last_us - first_us) >= 3 * limit.window_us
        && account.slices.last_window(*last_us, limit.window_us).arrived > limit.requests;
    (is_flood && account.most.0 <= limit.requests).then(|| {
        Bindings::node(account.client)
            .with("limit", limit.requests)
            .with("window", seconds(limit.window_us))
    })
}

/// In this step the last request left the queue: what became of the latest burst.
fn burst_drained(seen: &Seen<'_>) -> Option<Bindings> {
    let Choice::Fire(_) = seen.step().choice else { return None };
    answered(seen, |message| matches!(message, Message::Passed { .. }))?;
    gateway(seen).filter(|gateway| gateway.waiting.is_empty())?;

    let record = seen.ghost();
    let &(arrived_us, client) = record.arrivals.back().filter(|_| !record.has_jumped)?;
    let is_since = |at_us: i64| at_us > arrived_us - BURST_US;
    let sent = record.arrivals.iter().filter(|(at_us, of)| *of == client && is_since(*at_us));
    let passed = &record.accounts.iter().find(|account| account.client == client)?.passed;
    let waited_us = passed.back().map(|left_us| left_us - arrived_us).filter(|us| *us > 0)?;

    let about = Bindings::node(client).with("sent", sent.count()).with("ms", waited_us / 1_000);
    Some(about.with("passed", passed.iter().filter(|at_us| is_since(**at_us)).count()))
}

/// The client with the fullest window, if that many requests passed in it.
fn busier_than(seen: &Seen<'_>, least: fn(&Limit) -> u32) -> Option<Bindings> {
    let (_, limit) = seen.ghost().rule?;
    let account = seen.ghost().busiest().filter(|account| account.most.0 >= least(&limit))?;
    Some(
        Bindings::node(account.client)
            .with("limit", limit.requests)
            .with("window", seconds(limit.window_us)),
    )
}

/// In this step the gateway sent such an answer.
fn answered(seen: &Seen<'_>, wanted: fn(&Message) -> bool) -> Option<Bindings> {
    let (id, _) = seen.sent().find(|(_, message)| wanted(message))?;
    Some(Bindings::node(id.to))
}

/// With this step enough requests have arrived to compare the three buckets again, and they agree or
/// don't. It takes a reader who sends them: clients that send by themselves would be compared forever.
fn compared(seen: &Seen<'_>, agree: bool) -> Option<Bindings> {
    let sends_on = seen.params().count(params::RATE_PER_MIN) > 0;
    if sends_on || params::retry(seen.params()) != Retry::Never {
        return None;
    }
    let (record, (_, Message::Request { .. })) = (seen.ghost(), seen.delivered()?) else {
        return None;
    };
    let arrived: u32 = record.accounts.iter().map(|account| account.arrived).sum();
    let (_, limit) = record.rule.filter(|_| arrived > 0 && arrived.is_multiple_of(COMPARED))?;
    let [tokens, water, tat] = [Limiter::TokenBucket, Limiter::LeakyBucket, Limiter::Gcra]
        .map(|limiter| record.replay(limiter, &limit));
    let count = record.arrivals.len();
    ((tokens == water && water == tat) == agree)
        .then(|| Bindings::node(GATEWAY).with("count", count))
}
