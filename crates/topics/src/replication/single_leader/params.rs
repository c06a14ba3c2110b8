//! What the reader may set, and what a client may ask.

use super::ghost::{KEPT, MATCH};
use crate::replication::commands::commands;
use engine::sim::{Choices, Duration, Number, ParamSpec, Params, Protects, Switch};

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::choice(
        "wait_for",
        "A write is acknowledged once this many followers have it",
        &["none: asynchronous", "one: semi-synchronous", "two", "all: synchronous"],
        "The leader answers the client only then. The more followers it waits for, the more nodes may fail without losing the write, and the \
         more often a slow or dead follower holds up everybody.",
    )
    .with_default(1),
    ParamSpec::number(
        "patience_ms",
        "Patience of followers",
        100..=20_000,
        "ms",
        "A follower that hears nothing from the leader for this long, or up to twice as long, takes over.",
    )
    .with_step(100)
    .with_default(600),
    ParamSpec::number("heartbeat_ms", "Heartbeat", 20..=5_000, "ms", "How often the leader says that it is there, and repeats what may be lost. If it waits for no follower, it sends new writes only then.")
        .with_step(20)
        .with_default(100),
    ParamSpec::number(
        "give_up_ms",
        "Semi-sync timeout",
        100..=20_000,
        "ms",
        "How long the leader waits for followers before it answers without them. Only used with “Wait for as long as it takes” turned off. MySQL's \
         default is 10 s.",
    )
    .with_step(100)
    .with_default(1_000),
    ParamSpec::number(
        "writes_per_s",
        "Writes of other clients",
        0..=100,
        "per s",
        "The leader takes this many writes a second in addition to yours. The stream ends after 1,000.",
    ),
    ParamSpec::rule(
        "flush",
        "Write to disk before acknowledging",
        Protects::Invariant(KEPT),
        "A follower that says it has a write still has it after a crash. Without this rule the write may only be in its memory.",
    ),
    ParamSpec::rule(
        "wait",
        "Wait for as long as it takes",
        Protects::Invariant(KEPT),
        "The client gets no answer until enough followers have the write. Without this rule the leader gives up after the semi-sync timeout and \
         answers anyway, as MySQL does.",
    ),
    ParamSpec::rule(
        "compare",
        "Promote the most complete log",
        Protects::Invariant(KEPT),
        "A node that takes over first asks the others what they have. Without this rule it leads with its own log, whatever that lacks.",
    ),
    ParamSpec::rule(
        "fence",
        "Ignore old leaders",
        Protects::Invariant(KEPT),
        "A node that has heard of a new leader takes nothing from earlier ones, and an old leader that hears of it resigns. Without this rule \
         both go on.",
    ),
    ParamSpec::rule(
        "resign",
        "Resign when nobody answers",
        Protects::Against("split-brain"),
        "A leader that hears from no follower for half their timeout stops taking writes, since \
         they may be about to replace it. Without this rule it goes on alone.",
    ),
    ParamSpec::rule(
        "cut_back",
        "Drop what the new leader lacks",
        Protects::Invariant(MATCH),
        "A node that follows a new leader cuts its log back to where both agree. Without this rule it keeps its own writes, and the logs differ \
         from then on.",
    ),
];

const WAIT_FOR: Choices = Choices::named(PARAMS, "wait_for");
pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const HEARTBEAT: Duration = Duration::named(PARAMS, "heartbeat_ms");
pub const GIVE_UP: Duration = Duration::named(PARAMS, "give_up_ms");
pub const WRITES: Number = Number::named(PARAMS, "writes_per_s");
pub const FLUSH: Switch = Switch::named(PARAMS, "flush");
pub const WAIT: Switch = Switch::named(PARAMS, "wait");
pub const COMPARE: Switch = Switch::named(PARAMS, "compare");
pub const FENCE: Switch = Switch::named(PARAMS, "fence");
pub const RESIGN: Switch = Switch::named(PARAMS, "resign");
pub const CUT_BACK: Switch = Switch::named(PARAMS, "cut_back");

/// How many followers must have a write before it counts.
pub fn wait_for(params: &Params, nodes: u16) -> u16 {
    let followers = nodes.saturating_sub(1);
    match params.choice(WAIT_FOR) {
        0 => 0,
        1 => 1.min(followers),
        2 => 2.min(followers),
        _ => followers,
    }
}

commands! {
    write: "Asks the leader to add this letter to the log. It answers once enough followers have it.",
    read: "Any node answers from its own copy: with the number of writes that it has.",
}
