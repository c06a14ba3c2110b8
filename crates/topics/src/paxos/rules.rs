//! What both algorithms of the lesson let the reader set: the rules that keep Paxos safe, and the
//! sizes of its quorums.

use super::ballot::Ballot;
use crate::common::quorum::SIZES;
use engine::sim::{ParamSpec, Protects};

/// The invariant that all rules of Paxos protect.
pub const ONE_VALUE: &str = "one-value";

/// An acceptor's first promise.
pub const KEEP_PROMISES: ParamSpec = ParamSpec::rule(
    "keep_promises",
    "Keep promises",
    Protects::Invariant(ONE_VALUE),
    "An acceptor that has promised a ballot refuses to accept anything in a lower one. Without this rule it accepts whatever arrives.",
);
/// Where a proposer's value comes from.
pub const ADOPT_ACCEPTED: ParamSpec = ParamSpec::rule(
    "adopt_accepted",
    "Adopt an accepted value",
    Protects::Invariant(ONE_VALUE),
    "A proposer that hears of an accepted value proposes that one, since it may be chosen already. Without this rule it proposes its own.",
);
/// What an acceptor must not forget.
pub const PERSIST: ParamSpec = ParamSpec::rule(
    "persist",
    "Write to disk before answering",
    Protects::Invariant(ONE_VALUE),
    "What an acceptor has promised and accepted survives a crash. Without this rule it restarts with a blank memory, and breaks its word.",
);

/// The size of a quorum of phase 1.
pub const PHASE_1: ParamSpec = ParamSpec::choice(
    "phase_1",
    "Phase 1 quorum",
    SIZES,
    "How many acceptors must promise before a proposer may go on, itself included.",
);
/// The size of a quorum of phase 2.
pub const PHASE_2: ParamSpec = ParamSpec::choice(
    "phase_2",
    "Phase 2 quorum",
    SIZES,
    "How many acceptors must accept a proposal before its value is chosen. Safe if this plus phase 1 exceeds the number of nodes.",
);

/// "An acceptor can accept a proposal numbered n iff it has not responded to a prepare request having
/// a number greater than n" (§2.2, P1a). The same holds for a promise. A request that arrives again
/// gets the same answer again.
pub fn is_still_allowed(promised: Ballot, ballot: Ballot) -> bool {
    ballot >= promised
}
