//! What the reader may set.

use engine::sim::{Duration, Number, ParamSpec, Protects, Switch};

/// Nobody speaks of an incarnation that the member has not reached.
pub const OWN_INCARNATION: &str = "own-incarnation";
/// What a member knows of another is never replaced by older news.
pub const NEWER_COUNTS: &str = "newer-counts";
/// The fact that a rule for the accused protects against.
pub const EVICTED_ALIVE: &str = "evicted-alive";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "period_ms",
        "Period",
        200..=5_000,
        "ms",
        "How often a member pings another one.",
    )
    .with_step(50)
    .with_default(300),
    ParamSpec::number(
        "answer_ms",
        "Wait for an answer",
        50..=2_000,
        "ms",
        "If a ping has no answer after this long, the member asks others to try.",
    )
    .with_step(10)
    .with_default(100),
    ParamSpec::number(
        "helpers",
        "Helpers",
        0..=5,
        "members",
        "How many others are asked to ping a member that does not answer. The paper calls it k.",
    )
    .with_default(2),
    ParamSpec::number(
        "suspicion_ms",
        "Suspect for",
        100..=20_000,
        "ms",
        "A suspected member that has not refuted it by then is declared dead.",
    )
    .with_step(100)
    .with_default(2_000),
    ParamSpec::number(
        "multiplier",
        "Repeat updates",
        1..=8,
        "",
        "A member passes each update on this many times for each digit of the number of members. The paper calls it λ.",
    )
    .with_default(4),
    ParamSpec::toggle(
        "dead_may_return",
        "The dead may return",
        "Not in the paper: members go on pinging the dead, and a dead member that hears of its death may refute it, as in memberlist.",
    ),
    ParamSpec::rule(
        "suspect",
        "Suspect first",
        Protects::Against(EVICTED_ALIVE),
        "A member that doesn't answer is suspected, and has time to refute it. Without this rule it's declared dead at once.",
    ),
    ParamSpec::rule(
        "refute",
        "Refute suspicions",
        Protects::Against(EVICTED_ALIVE),
        "A member that hears that it is suspected raises its incarnation and says that it is alive. Without this rule it keeps silent.",
    ),
    ParamSpec::rule(
        "own_incarnation",
        "Only the member raises its incarnation",
        Protects::Invariant(OWN_INCARNATION),
        "Without this rule, any member that hears a late answer from a suspect speaks for it. The suspect may be dead by then.",
    ),
    ParamSpec::rule(
        "newer_counts",
        "The newer news counts",
        Protects::Invariant(NEWER_COUNTS),
        "News is ordered by incarnation, and then alive, suspected, dead. Without this rule, whatever arrives last counts.",
    ),
];

pub const PERIOD: Duration = Duration::named(PARAMS, "period_ms");
pub const ANSWER: Duration = Duration::named(PARAMS, "answer_ms");
pub const HELPERS: Number = Number::named(PARAMS, "helpers");
pub const SUSPICION: Duration = Duration::named(PARAMS, "suspicion_ms");
pub const MULTIPLIER: Number = Number::named(PARAMS, "multiplier");
pub const DEAD_MAY_RETURN: Switch = Switch::named(PARAMS, "dead_may_return");
pub const SUSPECT_FIRST: Switch = Switch::named(PARAMS, "suspect");
pub const REFUTE: Switch = Switch::named(PARAMS, "refute");
pub const ONLY_ITSELF: Switch = Switch::named(PARAMS, "own_incarnation");
pub const NEWER: Switch = Switch::named(PARAMS, "newer_counts");
