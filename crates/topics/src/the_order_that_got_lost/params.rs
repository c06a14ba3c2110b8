//! The ten safeguards, the workload, and the one command.

use engine::sim::{
    Choices, Commands, Duration, Number, ParamSpec, Params, Protects, Request, Switch,
};

// The page says beside each switch what it guards against. Anything more specific than these two
// facts would give the answers away.
pub const WRONG_RESULT: &str = "wrong-result";
pub const LEFT_UNSERVED: &str = "left-unserved";

/// The safeguards come first, sorted by name so that their order says nothing about the incidents.
pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::rule(
        "causal_delivery",
        "Deliver events in causal order",
        Protects::Against(WRONG_RESULT),
        "The queue holds an event back until the event that it depends on has arrived.",
    ),
    ParamSpec::rule(
        "health_checks",
        "Route around silent services",
        Protects::Against(LEFT_UNSERVED),
        "The gateway pings both services and skips one that has missed two pings.",
    ),
    ParamSpec::rule(
        "hybrid_clocks",
        "Stamp writes with hybrid clocks",
        Protects::Against(WRONG_RESULT),
        "A write gets a higher timestamp than any write that its customer has seen.",
    ),
    ParamSpec::rule(
        "idempotency_keys",
        "Check idempotency keys",
        Protects::Against(WRONG_RESULT),
        "A replica answers a repeated write with the stored result of the first attempt.",
    ),
    ParamSpec::rule(
        "least_requests",
        "Pick the less busy service",
        Protects::Against(LEFT_UNSERVED),
        "The gateway picks the service with fewer open requests instead of alternating.",
    ),
    ParamSpec::rule(
        "merge_carts",
        "Merge carts as sets",
        Protects::Against(WRONG_RESULT),
        "Replicas take the union of two versions of a cart instead of the newer one.",
    ),
    ParamSpec::rule(
        "outbox",
        "Publish through an outbox",
        Protects::Against(WRONG_RESULT),
        "A replica commits each event with its write and resends it until it is acknowledged.",
    ),
    ParamSpec::rule(
        "rate_limit",
        "Limit each account's rate",
        Protects::Against(LEFT_UNSERVED),
        "The gateway gives each account a token bucket of 4 requests per second.",
    ),
    ParamSpec::rule(
        "read_your_writes",
        "Read your writes",
        Protects::Against(WRONG_RESULT),
        "A replica answers a read only after it has received that customer's writes.",
    ),
    ParamSpec::rule(
        "stock_primary",
        "Keep stock on one primary",
        Protects::Against(WRONG_RESULT),
        "Only node 4 sells limited stock. A service that can't reach it returns an error.",
    ),
    ParamSpec::choice(
        "errand",
        "What customers do",
        &[
            "order",
            "order and cancel",
            "buy the last copy",
            "change their address",
            "fill a cart",
            "browse",
            "a bit of everything",
        ],
        "The requests that make up a visit.",
    )
    .with_default(6),
    ParamSpec::number(
        "every_ms",
        "Time between customers",
        0..=2_000,
        "ms",
        "At 0, customers come only when you send them.",
    )
    .with_step(50)
    .with_default(500),
    ParamSpec::number(
        "crawler",
        "Crawler traffic",
        0..=50,
        "pages/s",
        "How fast a price crawler requests pages.",
    ),
    ParamSpec::number(
        "render_ms",
        "Time per page on node 3",
        20..=1_000,
        "ms",
        "Node 2 always takes 80 ms.",
    )
    .with_step(20)
    .with_default(80),
];

pub const CAUSAL_DELIVERY: Switch = Switch::named(PARAMS, "causal_delivery");
pub const HEALTH_CHECKS: Switch = Switch::named(PARAMS, "health_checks");
pub const HYBRID_CLOCKS: Switch = Switch::named(PARAMS, "hybrid_clocks");
pub const IDEMPOTENCY_KEYS: Switch = Switch::named(PARAMS, "idempotency_keys");
pub const LEAST_REQUESTS: Switch = Switch::named(PARAMS, "least_requests");
pub const MERGE_CARTS: Switch = Switch::named(PARAMS, "merge_carts");
pub const OUTBOX: Switch = Switch::named(PARAMS, "outbox");
pub const RATE_LIMIT: Switch = Switch::named(PARAMS, "rate_limit");
pub const READ_YOUR_WRITES: Switch = Switch::named(PARAMS, "read_your_writes");
pub const STOCK_PRIMARY: Switch = Switch::named(PARAMS, "stock_primary");
pub const ERRAND: Choices = Choices::named(PARAMS, "errand");
pub const EVERY: Duration = Duration::named(PARAMS, "every_ms");
pub const CRAWL_RATE: Number = Number::named(PARAMS, "crawler");
pub const RENDER: Duration = Duration::named(PARAMS, "render_ms");

/// What [`safeguards`] returns when all ten are on.
pub const ALL_SAFEGUARDS: u32 = (1 << 10) - 1;

/// The safeguards that are on, one bit for each, by the index of its param.
pub fn safeguards(params: &Params) -> u32 {
    let rules = (0..).zip(PARAMS).filter(|(_, spec)| spec.protects().is_some());
    rules.map(|(index, _)| u32::from(params.value(index) != 0) << index).sum()
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct NewCustomer;

impl Commands for NewCustomer {
    const COMMANDS: &'static [Request<Self>] =
        &[Request::new("visit", "Send a customer", "One more customer visits the shop.", |_| {
            Ok(NewCustomer)
        })];
}
