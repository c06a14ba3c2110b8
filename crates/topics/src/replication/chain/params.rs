//! What the reader may set, and what a client may ask.

use crate::replication::commands::commands;
use engine::sim::tuning::SIZE;
use engine::sim::{Tuning, params};

/// Each server has everything that the servers behind it have.
pub const PREFIX: &str = "prefix";
/// No read is older than what some client knew before.
pub const FORWARD: &str = "reads-go-forward";

params! {
    /// The master takes a server out of the chain if it hears nothing from it for this long.
    pub PATIENCE = patience_ms("Failure timeout"): 100..=20_000 ms, default 500;

    /// How often each server tells the master that it is there.
    pub ALIVE = alive_ms("Heartbeat"): 20..=5_000 ms, default 100;

    /// CRAQ: a server whose last update is complete answers by itself, and otherwise asks the tail
    /// first. Turned off, only the tail answers.
    pub ANY_READS = any_reads("Any server may answer reads"): toggle;

    /// When the chain closes a gap, a server first sends its new successor every update that isn't
    /// complete. Without this rule it goes on with the next update.
    pub RESEND = resend("Send a new successor what it may lack"): rule protects PREFIX;

    /// A read never sees an update that the tail doesn't have yet. Without this rule any server
    /// answers from its own copy.
    pub COMPLETE = complete("Answer only with complete updates"): rule protects FORWARD;

    /// A server that the master doesn't answer may have been taken out of the chain, so it stops
    /// answering reads. Without this rule an old tail goes on, with old answers.
    pub LEASE = lease("Answer only while the master answers"): rule protects FORWARD;
}

pub(super) const TUNING: Tuning = Tuning::new(&[SIZE, "patience_ms", "alive_ms"])
    .counting("server", "servers", 1)
    .with_live(&["any_reads"]);

commands! {
    write: "Asks the head to add this letter. The tail answers, once the letter has gone through the whole chain.",
    read: "Asks a server how many letters there are. Usually only the tail answers.",
}
