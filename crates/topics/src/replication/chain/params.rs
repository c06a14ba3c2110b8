//! What the reader may set, and what a client may ask.

use crate::replication::commands::commands;
use engine::sim::{Duration, ParamSpec, Protects, Switch};

/// Each server has everything that the servers behind it have.
pub const PREFIX: &str = "prefix";
/// No read is older than what some client knew before.
pub const FORWARD: &str = "reads-go-forward";

pub const PARAMS: &[ParamSpec] = &[
    ParamSpec::number(
        "patience_ms",
        "Patience of the master",
        100..=20_000,
        "ms",
        "The master takes a server out of the chain if it hears nothing from it for this long.",
    )
    .with_step(100)
    .with_default(500),
    ParamSpec::number(
        "alive_ms",
        "Sign of life",
        20..=5_000,
        "ms",
        "How often each server tells the master that it is there.",
    )
    .with_step(20)
    .with_default(100),
    ParamSpec::toggle(
        "any_reads",
        "Any server may answer reads",
        "CRAQ: a server whose last update is complete answers by itself, and otherwise asks the tail first. Turned off, only the tail answers.",
    ),
    ParamSpec::rule(
        "resend",
        "Send a new successor what it may lack",
        Protects::Invariant(PREFIX),
        "When the chain closes a gap, a server first sends its new successor every update that isn't complete. Without this rule it goes on with the \
         next update.",
    ),
    ParamSpec::rule(
        "complete",
        "Answer only with complete updates",
        Protects::Invariant(FORWARD),
        "A read never sees an update that the tail doesn't have yet. Without this rule any server answers from its own copy.",
    ),
    ParamSpec::rule(
        "lease",
        "Answer only while the master answers",
        Protects::Against("stale-read"),
        "A server that the master doesn't answer may have been taken out of the chain, so it stops answering reads. Without this rule an old tail goes \
         on, with old answers.",
    ),
];

pub const PATIENCE: Duration = Duration::named(PARAMS, "patience_ms");
pub const ALIVE: Duration = Duration::named(PARAMS, "alive_ms");
pub const ANY_READS: Switch = Switch::named(PARAMS, "any_reads");
pub const RESEND: Switch = Switch::named(PARAMS, "resend");
pub const COMPLETE: Switch = Switch::named(PARAMS, "complete");
pub const LEASE: Switch = Switch::named(PARAMS, "lease");

commands! {
    write: "Asks the head to add this letter. The tail answers, once the letter has gone through the whole chain.",
    read: "Asks a server how many letters there are. Usually only the tail answers.",
}
