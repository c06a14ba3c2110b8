//! What the reader may set, and what a client may be told to send.

use crate::rate_limiting::limits::{Limit, Limiter};
use engine::sim::{
    ArgumentKind, Choices, Commands, Duration, Number, ParamSpec, Params, Protects, Request, Switch,
};

/// The invariant that a limiter lets through no more than its theory says.
pub const BOUND: &str = "bound";
/// The invariant that clients don't pay for each other.
pub const ISOLATION: &str = "isolation";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "limiter",
        "Limiter",
        &Limiter::NAMES,
        "How the gateway counts. A change starts all counts over.",
    ),
    ParamSpec::number(
        "limit",
        "Limit",
        1..=1_000,
        "requests",
        "How many requests each client may send in a window.",
    )
    .with_default(10),
    ParamSpec::number("window_s", "Window", 1..=600, "s", "How long a window is.").with_default(10),
    ParamSpec::number(
        "burst",
        "Burst",
        0..=1_000,
        "requests",
        "Capacity of a bucket, and places in a queue. At 0 it is as large as the limit.",
    ),
    ParamSpec::number(
        "rate_per_min",
        "Each client sends",
        0..=6_000,
        "requests a minute",
        "How many requests a client sends by itself. At 0 it sends only what you tell it to.",
    )
    .with_step(10)
    .with_default(120),
    ParamSpec::choice(
        "retry",
        "A refused client",
        &["gives up", "tries again at once", "tries again when told", "adds a random wait"],
        "The gateway says how soon a request would fit (Retry-After). The random wait is added to that, and is at most a window.",
    ),
    ParamSpec::rule(
        "per_client",
        "Count each client by itself",
        Protects::Invariant(ISOLATION),
        "Each client has a limit of its own. Without this rule one client can use up the requests of all others.",
    ),
    ParamSpec::rule(
        "cap_idle",
        "Cap what idle clients save up",
        Protects::Invariant(BOUND),
        "A bucket holds no more than a burst, and GCRA schedules from now on. Without this rule a client that was idle for an hour may send an \
         hour's worth at once.",
    ),
    ParamSpec::rule(
        "forgive_refused",
        "Don't count refused requests",
        Protects::Against("locked-out"),
        "A refused request costs nothing. Without this rule a client that keeps trying may never get through again.",
    ),
    ParamSpec::rule(
        "steady_clock",
        "Never turn time back",
        Protects::Invariant(BOUND),
        "If its clock jumps back, the gateway waits until it has caught up. Without this rule a bucket is filled twice for the same time.",
    ),
];

const LIMITER: Choices = Choices::named(PARAMS, "limiter");
const LIMIT: Number = Number::named(PARAMS, "limit");
const WINDOW: Duration = Duration::named(PARAMS, "window_s");
const BURST: Number = Number::named(PARAMS, "burst");
pub const RATE_PER_MIN: Number = Number::named(PARAMS, "rate_per_min");
const RETRY: Choices = Choices::named(PARAMS, "retry");
pub const PER_CLIENT: Switch = Switch::named(PARAMS, "per_client");
const CAP_IDLE: Switch = Switch::named(PARAMS, "cap_idle");
const FORGIVE_REFUSED: Switch = Switch::named(PARAMS, "forgive_refused");
pub const STEADY_CLOCK: Switch = Switch::named(PARAMS, "steady_clock");

/// How the gateway counts.
pub fn limiter(params: &Params) -> Limiter {
    Limiter::ALL.get(params.choice(LIMITER)).copied().unwrap_or(Limiter::FixedWindow)
}

/// The limit of each client.
pub fn limit(params: &Params) -> Limit {
    let requests = params.count(LIMIT).max(1);
    let burst = Some(params.count(BURST)).filter(|burst| *burst > 0).unwrap_or(requests);
    Limit {
        requests,
        window_us: i64::try_from(params.us(WINDOW)).unwrap_or(i64::MAX).max(1),
        burst,
        caps_idle: params.on(CAP_IDLE),
        forgives_refused: params.on(FORGIVE_REFUSED),
    }
}

/// What a client does with a request that was refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Retry {
    Never,
    AtOnce,
    WhenTold,
    WithJitter,
}

/// What a client does with a request that was refused.
pub fn retry(params: &Params) -> Retry {
    match params.choice(RETRY) {
        0 => Retry::Never,
        1 => Retry::AtOnce,
        2 => Retry::WhenTold,
        _ => Retry::WithJitter,
    }
}

/// A client sends this many requests at once.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SendRequests(pub u32);

impl Commands for SendRequests {
    const COMMANDS: &'static [Request<Self>] = &[Request::new(
        "send",
        "Send requests",
        "The client sends this many requests at once. The gateway sends none.",
        |given| Ok(SendRequests(given.number(0))),
    )
    .taking(&[("requests", ArgumentKind::Number { min: 1, max: 200, default: 10 })])];
}
