//! What Paxos Commit promises: assumptions and facts.

use super::params::FAILURES;
use super::{PaxosCommit, message};
use crate::distributed_transactions::atomic::{Atomic, COORDINATOR, params, spec};
use crate::joined;
use engine::sim::{Assumption, Choice, Fact, Step, World};

pub const ASSUMPTIONS: &[Assumption] = &[spec::DISKS, SAME_ACCEPTORS, spec::TIMERS_FIT];

const SAME_ACCEPTORS: Assumption = Assumption::custom(
    [
        "fixed-acceptors",
        "The acceptors stay the same once a transfer has begun.",
        "F changed in mid-transfer, so new quorums may miss old ones",
    ],
    "Gray and Lamport 2006: in their specification, the acceptors are a constant",
    keeps_acceptors,
)
.only(&[params::AGREEMENT, spec::TRANSFERS_END]);

fn keeps_acceptors(world: &World, step: &Step<'_>) -> bool {
    !matches!(step.choice, Choice::Param { index, .. } if *index == FAILURES.index())
        || world
            .cluster::<Atomic<PaxosCommit>>()
            .disk(COORDINATOR)
            .is_none_or(|disk| disk.last.0 == 0)
}

pub const FACTS: [Fact<Atomic<PaxosCommit>>; 15] = joined(&[
    &spec::facts(),
    &[
        Fact::milestone(
            "ballot-started",
            "Node {node} stops waiting, and tries to finish {tx} in ballot {ballot}.",
            message::ballot_started,
        ),
        Fact::milestone(
            "votes-adopted",
            "Node {node} finds all votes on {tx} among the acceptors: it may be committed already.",
            |seen| message::proposed(seen, true),
        ),
        Fact::milestone(
            "vote-missing",
            "Node {node} finds no yes from node {other} on {tx}, so it proposes a no.",
            |seen| message::proposed(seen, false),
        ),
    ],
]);
