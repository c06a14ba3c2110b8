//! What the reader may set, and what a client may ask.

use super::spec::ghost::{KEPT, MATCH};
use crate::common::fit::refuse_if;
use crate::replication::commands::commands;
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Params, Tuning, params};

params! {
    /// The leader acknowledges a write once this many followers have it. The more followers it
    /// waits for, the more nodes may fail without losing the write, and the more often a slow or
    /// dead follower holds up everybody.
    pub WAIT_FOR = wait_for("Followers to wait for"):
        choice ["none: asynchronous", "one: semi-synchronous", "two", "all: synchronous"],
        default "one: semi-synchronous";

    /// A follower that hears nothing from the leader for this long, or up to twice as long, takes
    /// over.
    pub PATIENCE = patience_ms("Failover timeout"): 100..=20_000 ms, default 600;

    /// How often the leader says that it is there, and repeats what may be lost. If it waits for no
    /// follower, it sends new writes only then. A follower then lags by the latency plus up to one
    /// heartbeat. Copies that are on their way still arrive after the leader crashes.
    pub HEARTBEAT = heartbeat_ms("Heartbeat"): 20..=5_000 ms, default 100;

    /// How long the leader waits for followers before it answers without them. Only used with “Wait
    /// for as long as it takes” turned off. MySQL's default is 10 s.
    pub GIVE_UP = give_up_ms("Semi-sync timeout"): 100..=20_000 ms, step 100, default 1_000;

    /// The leader takes this many writes a second in addition to yours. The stream ends after
    /// 1,000.
    pub WRITES = writes_per_s("Background writes"): 0..=100 "per s";

    /// A follower that says it has a write still has it after a crash. Without this rule the write
    /// may only be in its memory.
    pub FLUSH = flush("Write to disk before acknowledging"): rule protects KEPT;

    /// The client gets no answer until enough followers have the write. Without this rule the
    /// leader gives up after the semi-sync timeout and answers anyway, as MySQL does.
    pub WAIT = wait("Wait for as long as it takes"): rule protects KEPT;

    /// A node that takes over first asks the others what they have. Without this rule it leads with
    /// its own log, whatever that lacks.
    pub COMPARE = compare("Promote the most complete log"): rule protects KEPT;

    /// A node that has heard of a new leader takes nothing from earlier ones, and an old leader
    /// that hears of it resigns. Without this rule both go on.
    pub FENCE = fence("Ignore old leaders"): rule protects KEPT;

    /// A leader that hears from no follower for half their timeout stops taking writes, since they
    /// may be about to replace it. That limits what is lost. Without this rule it goes on alone.
    pub RESIGN = resign("Resign when nobody answers"): rule against "split-brain";

    /// A node that follows a new leader cuts its log back to where both agree. Without this rule it
    /// keeps its own writes, and the logs differ from then on.
    pub CUT_BACK = cut_back("Drop what the new leader lacks"): rule protects MATCH;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&[SIZE, "wait_for", "writes_per_s", "patience_ms", "heartbeat_ms"])
        .counting("replica", "replicas", 0)
        .with_live(&["writes_per_s", "give_up_ms"])
        .with_fit(fit);

fn fit(settings: &mut Settings, _: Changed) -> Result<(), String> {
    let lacks_followers = settings.params.choice(WAIT_FOR) == 2 && settings.nodes < 3;
    refuse_if(lacks_followers, "To wait for two followers, there must be at least 3 replicas.")
}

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
