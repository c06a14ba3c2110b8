//! What the reader may set: the load, the services, and what callers do about failures.

use crate::circuit_breaker::backoff::{BACKOFFS, Backoff};
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "requests_per_s",
        "Requests",
        0..=400,
        "a second",
        "How many requests the users send on average. 0 means only when you ask. Read at the start, and at each request.",
    )
    .with_default(80),
    ParamSpec::number(
        "work_ms",
        "Work on a request",
        1..=200,
        "ms",
        "How long each service works on a request itself, on average.",
    )
    .with_default(20),
    ParamSpec::number(
        "threads",
        "Threads of a service",
        1..=64,
        "threads",
        "How many requests a service works on at once. A thread that waits for the next service is taken.",
    )
    .with_default(20),
    ParamSpec::number(
        "room",
        "Room in the queue",
        0..=1_000,
        "requests",
        "How many requests may wait for a thread. The service rejects all others at once.",
    )
    .with_default(1_000),
    ParamSpec::number(
        "last_percent",
        "Requests that need the last service",
        0..=100,
        "%",
        "The service before the last one can answer all other requests by itself.",
    )
    .with_default(25),
    ParamSpec::number(
        "timeout_ms",
        "Timeout",
        10..=5_000,
        "ms",
        "A caller gives up on a call after this long.",
    )
    .with_step(10)
    .with_default(1_000),
    ParamSpec::number(
        "attempts",
        "Attempts",
        1..=10,
        "attempts",
        "The maximum number of attempts, including the first.",
    )
    .with_default(3),
    ParamSpec::choice(
        "retried_by",
        "Retries are made by",
        &["the users", "every caller"],
        "Only the users' clients try again, or each service does so too.",
    ),
    ParamSpec::choice(
        "backoff",
        "Pause before a retry",
        &["none", "exponential", "full jitter", "equal jitter", "decorrelated jitter"],
        "How long a caller waits before it tries again.",
    )
    .with_default(2),
    ParamSpec::number(
        "first_pause_ms",
        "First pause",
        10..=5_000,
        "ms",
        "The base of the backoff. Later pauses grow from it, to at most a hundred times as much.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "bulkhead",
        "Bulkhead: calls to the last service",
        0..=64,
        "at once",
        "How many threads may wait for the last service. Further requests that need it fail at once. 0 means no limit.",
    ),
    ParamSpec::toggle(
        "breaker",
        "Circuit breakers",
        "Every caller has a breaker, with the defaults of Hystrix: it opens when half of at least 20 calls in 10 s fail, and tries one call after 5 s.",
    ),
    ParamSpec::toggle(
        "newest_first",
        "Newest request first",
        "A free thread takes the request that came last. Otherwise it takes the one that has waited longest.",
    ),
    ParamSpec::rule(
        "time_out",
        "Give up after the timeout",
        Protects::Against("waited-10-s"),
        "A caller stops waiting for an answer. Without this rule its thread may wait forever.",
    ),
    ParamSpec::rule(
        "deadlines",
        "Deadlines travel with the call",
        Protects::Against("worked-for-nobody"),
        "A call says how long its caller will wait. Nobody begins to work on it after that. Without this rule services work for callers that have gone.",
    ),
    ParamSpec::rule(
        "retry_budget",
        "Retry budget",
        Protects::Against("retry-storm"),
        "Ten successful calls pay for one retry, and at most ten retries are saved up. Without this rule every failed call is tried again.",
    ),
];

pub const REQUESTS_PER_S: Number = Number::named(PARAMS, "requests_per_s");
pub const WORK: Duration = Duration::named(PARAMS, "work_ms");
pub const THREADS: Number = Number::named(PARAMS, "threads");
pub const ROOM: Number = Number::named(PARAMS, "room");
pub const LAST_PERCENT: Number = Number::named(PARAMS, "last_percent");
pub const TIMEOUT: Duration = Duration::named(PARAMS, "timeout_ms");
pub const ATTEMPTS: Number = Number::named(PARAMS, "attempts");
const RETRIED_BY: Choices = Choices::named(PARAMS, "retried_by");
const BACKOFF: Choices = Choices::named(PARAMS, "backoff");
pub const FIRST_PAUSE: Duration = Duration::named(PARAMS, "first_pause_ms");
pub const BULKHEAD: Number = Number::named(PARAMS, "bulkhead");
pub const BREAKER: Switch = Switch::named(PARAMS, "breaker");
pub const NEWEST_FIRST: Switch = Switch::named(PARAMS, "newest_first");
pub const TIME_OUT: Switch = Switch::named(PARAMS, "time_out");
pub const DEADLINES: Switch = Switch::named(PARAMS, "deadlines");
pub const RETRY_BUDGET: Switch = Switch::named(PARAMS, "retry_budget");

/// Whether services try again too, and not only the users' clients.
pub fn all_retry(params: &Params) -> bool {
    params.choice(RETRIED_BY) == 1
}

/// The pause before a retry.
pub fn backoff(params: &Params) -> Backoff {
    BACKOFFS.get(params.choice(BACKOFF)).copied().unwrap_or(Backoff::None)
}
