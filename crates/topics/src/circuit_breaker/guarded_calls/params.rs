//! What the reader may set: how the service is, and how the breakers are configured.

use crate::circuit_breaker::breaker::{Settings, Window};
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

/// How the service is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Health {
    Healthy,
    /// Its answers take long.
    Slow,
    /// It answers with an error.
    Failing,
    /// It doesn't answer.
    Silent,
    /// It answers in any way.
    Unpredictable,
}

const HEALTHS: [Health; 5] =
    [Health::Healthy, Health::Slow, Health::Failing, Health::Silent, Health::Unpredictable];

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "service",
        "The service is",
        &["healthy", "slow", "failing", "silent", "unpredictable"],
        "Slow: answers take 700 ms. Failing: it answers with errors. Unpredictable: each answer is an OK, an error, or “bad request”.",
    ),
    ParamSpec::number(
        "calls_per_s",
        "Calls",
        0..=50,
        "a second",
        "How often each caller calls on average. 0 means only when you ask. Read when a caller starts, and at each call.",
    )
    .with_default(4),
    ParamSpec::number(
        "timeout_ms",
        "Timeout",
        100..=10_000,
        "ms",
        "A caller gives up on a call after this long, and counts it as failed.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::choice(
        "window",
        "The breaker looks at",
        &["the last calls", "the last seconds"],
        "Which results count while the breaker is closed.",
    ),
    ParamSpec::number(
        "size",
        "How many of them",
        1..=100,
        "",
        "The size of the window, in calls or in seconds.",
    )
    .with_default(10),
    ParamSpec::number(
        "minimum",
        "Calls needed",
        1..=100,
        "calls",
        "With fewer results than this in its window, the breaker stays closed.",
    )
    .with_default(5),
    ParamSpec::number(
        "failed_percent",
        "Open at failures of",
        1..=100,
        "%",
        "The breaker opens when at least this share of the calls in its window has failed.",
    )
    .with_default(50),
    ParamSpec::number(
        "slow_ms",
        "A call is slow from",
        50..=10_000,
        "ms",
        "Calls that take at least this long count as slow, whether they succeed or not.",
    )
    .with_step(50)
    .with_default(500),
    ParamSpec::number(
        "slow_percent",
        "Open at slow calls of",
        1..=101,
        "%",
        "The breaker opens when at least this share of the calls in its window was slow. 101 means never.",
    )
    .with_default(100),
    ParamSpec::number(
        "wait_ms",
        "Wait while open",
        100..=60_000,
        "ms",
        "How long an open breaker refuses everything before it tries again.",
    )
    .with_step(100)
    .with_default(3_000),
    ParamSpec::number(
        "trials",
        "Trial calls",
        1..=20,
        "calls",
        "How many calls a half-open breaker lets through.",
    )
    .with_default(2),
    ParamSpec::rule(
        "refuse",
        "Refuse calls while open",
        Protects::Invariant("silent-while-open"),
        "An open breaker sends nothing. Without this rule it only keeps count.",
    ),
    ParamSpec::rule(
        "few_trials",
        "Let only a few trial calls through",
        Protects::Invariant("few-trials"),
        "A half-open breaker gives out a fixed number of permits. Without this rule everybody who waited calls at once.",
    ),
    ParamSpec::rule(
        "enough_calls",
        "Wait for enough calls",
        Protects::Invariant("enough-calls"),
        "A breaker judges once it has enough results. Without this rule the first failure is a failure rate of 100%.",
    ),
    ParamSpec::rule(
        "own_results",
        "Ignore results of earlier states",
        Protects::Invariant("own-results"),
        "A result counts only in the state in which its call was sent. Without this rule an old failure may reopen a breaker.",
    ),
    ParamSpec::rule(
        "return_permits",
        "Give back unused permits",
        Protects::Against("stuck-half-open"),
        "A trial call that says nothing about the service gives its permit back. Without this rule the breaker may stay half-open forever.",
    ),
];

const SERVICE: Choices = Choices::named(PARAMS, "service");
pub const CALLS_PER_S: Number = Number::named(PARAMS, "calls_per_s");
pub const TIMEOUT: Duration = Duration::named(PARAMS, "timeout_ms");
const WINDOW: Choices = Choices::named(PARAMS, "window");
const SIZE: Number = Number::named(PARAMS, "size");
const MINIMUM: Number = Number::named(PARAMS, "minimum");
const FAILED_PERCENT: Number = Number::named(PARAMS, "failed_percent");
pub const SLOW: Duration = Duration::named(PARAMS, "slow_ms");
const SLOW_PERCENT: Number = Number::named(PARAMS, "slow_percent");
pub const WAIT: Duration = Duration::named(PARAMS, "wait_ms");
const TRIALS: Number = Number::named(PARAMS, "trials");
const REFUSE: Switch = Switch::named(PARAMS, "refuse");
const FEW_TRIALS: Switch = Switch::named(PARAMS, "few_trials");
const ENOUGH_CALLS: Switch = Switch::named(PARAMS, "enough_calls");
const OWN_RESULTS: Switch = Switch::named(PARAMS, "own_results");
const RETURN_PERMITS: Switch = Switch::named(PARAMS, "return_permits");

/// How the service is.
pub fn health(params: &Params) -> Health {
    HEALTHS.get(params.choice(SERVICE)).copied().unwrap_or(Health::Healthy)
}

/// How the breakers are configured.
pub fn settings(params: &Params) -> Settings {
    Settings {
        window: if params.choice(WINDOW) == 0 { Window::Calls } else { Window::Seconds },
        size: params.count(SIZE),
        minimum: params.count(MINIMUM),
        failed_percent: params.count(FAILED_PERCENT),
        slow_percent: params.count(SLOW_PERCENT),
        trials: params.count(TRIALS),
        refuse: params.on(REFUSE),
        few_trials: params.on(FEW_TRIALS),
        enough_calls: params.on(ENOUGH_CALLS),
        own_results: params.on(OWN_RESULTS),
        return_permits: params.on(RETURN_PERMITS),
    }
}
