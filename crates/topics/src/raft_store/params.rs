//! What the reader may set: how reads are answered, and the rules that keep them right.

use super::CLIENTS;
use crate::common::fit::keep_ordered;
use crate::leader_election::raft::{self, Raft};
use engine::sim::tuning::{Changed, SIZE, Settings};
use engine::sim::{Params, Protocol, Tuning, params};

params! {
    /// What a leader does before it answers a read: nothing, look at its lease, ask a majority
    /// whether it still leads, or commit the read as an entry.
    pub READS = reads("Way to read"):
        choice ["memory", "lease", "read index", "log"], default 2;

    /// How long a leader answers reads on its own after a majority has confirmed it. Followers
    /// promise not to vote for the shortest election timeout, so keep it well below that.
    pub LEASE = lease_ms("Lease"): 50..=2_000 ms, default 250;

    /// Once in every longest election timeout, a leader checks that a majority has answered since
    /// its last check, and steps down if not. That takes one to two such timeouts.
    pub CHECK_QUORUM = check_quorum("Leader checks its quorum"): toggle;

    /// The state machine skips a write whose id it has seen. Without this rule a retry runs twice,
    /// and may undo a later write.
    pub DEDUPLICATE = deduplicate("Apply each request once"): rule protects "linearizable";

    /// A new leader holds reads back until its empty entry is committed. Without this rule it may
    /// not have applied its predecessor's last writes.
    pub OWN_TERM_FIRST = own_term_first("Commit an entry of this term before reading"):
        rule protects "linearizable";

    /// A confirmation counts from the moment when the leader asked for it. Without this rule a
    /// delayed one vouches for a leader that has been replaced since.
    pub FROM_THE_QUESTION = from_the_question("Date a confirmation by its question"):
        rule protects "linearizable";

    /// A follower that grants a lease neither votes nor stands for election for the shortest
    /// election timeout. Without this rule a new leader can be elected while the lease lasts.
    pub WITHHOLD_VOTES = withhold_votes("No votes during a lease"): rule protects "linearizable";

    /// A server that hears from no leader for a random time, at least this long, starts an
    /// election. A promise not to vote lasts this long too.
    pub ELECTION_TIMEOUT_MIN = election_timeout_min_ms("Min election timeout"):
        10..=20_000 ms, default 300;

    /// The random time is at most this long. The wider the range, the rarer the split votes.
    pub ELECTION_TIMEOUT_MAX = election_timeout_max_ms("Max election timeout"):
        10..=20_000 ms, default 600;
}

pub(super) const TUNING: Tuning =
    Tuning::new(&["reads", "lease_ms", SIZE, "election_timeout_min_ms", "election_timeout_max_ms"])
        .counting("server", "servers", CLIENTS as u16)
        .with_live(&["reads", "check_quorum"])
        .with_range("Election timeout", ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX)
        .with_fit(fit);

fn fit(settings: &mut Settings, changed: Changed) -> Result<(), String> {
    keep_ordered(settings, changed, ELECTION_TIMEOUT_MIN, ELECTION_TIMEOUT_MAX);
    if changed == Changed::Param(LEASE.index()) {
        settings.params.set(READS.index(), Reads::Lease as i64);
    }
    Ok(())
}

/// The options of [`READS`].
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Reads {
    Memory,
    Lease,
    Index,
    Log,
}

impl Reads {
    pub fn of(params: &Params) -> Self {
        match params.choice(READS) {
            0 => Reads::Memory,
            1 => Reads::Lease,
            2 => Reads::Index,
            _ => Reads::Log,
        }
    }
}

/// Raft's params: the reader's, and an empty entry at the start of each term.
pub fn of_raft(params: &Params) -> Params {
    let mut of_raft = Params::defaults(Raft::PARAMS);
    of_raft.set(raft::NOOP_ON_ELECTION.index(), 1);
    of_raft.set(raft::CHECK_QUORUM.index(), params.on(CHECK_QUORUM).into());
    if params.customers().is_some() {
        of_raft.set(raft::params::BATCH_ENTRIES.index(), raft::params::CUSTOMERS_BATCH.into());
    }
    for (ours, theirs) in [
        (ELECTION_TIMEOUT_MIN, raft::params::ELECTION_TIMEOUT_MIN),
        (ELECTION_TIMEOUT_MAX, raft::params::ELECTION_TIMEOUT_MAX),
    ] {
        of_raft.set(theirs.index(), params.value(ours.index()));
    }
    of_raft
}

/// The range from which election timeouts are drawn, in microseconds.
pub fn election_timeout_us(params: &Params) -> (u64, u64) {
    raft::election_timeout_us(&of_raft(params))
}

/// How long a follower's promise lasts: the shortest election timeout (§6.4.1).
pub fn promise_us(params: &Params) -> u64 {
    params.us(ELECTION_TIMEOUT_MIN)
}
