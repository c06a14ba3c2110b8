//! Which algorithms' events were changed by which version of their topic.

use crate::Entry;

/// An algorithm's id, and the [version](crate::Topic::version) that last changed its events. An
/// algorithm without a row has the events that it always had.
const EVENTS_CHANGED: &[(&str, u16)] = &[
    ("store", 4),
    ("ben-or", 4),
    ("chandra-toueg", 4),
    ("single-leader", 9),
    ("multi-leader", 3),
    ("leaderless", 9),
    ("chain", 8),
    ("merkle", 8),
    ("sharding", 6),
    ("balancing", 5),
    ("two-phase-commit", 6),
    ("three-phase-commit", 6),
    ("paxos-commit", 6),
    ("saga", 6),
    ("multi-paxos", 5),
    ("raft", 8),
    ("raft-log", 4),
    ("raft-store", 5),
    ("bully", 3),
    ("ring", 4),
    ("ephemeral", 7),
    ("lease", 7),
    ("redlock", 5),
    ("replicated", 7),
    ("ptp", 6),
    ("lamport-mutex", 4),
    ("idempotency-key", 4),
    ("outbox", 7),
    ("log-transactions", 6),
    ("heartbeats", 4),
    ("swim", 3),
    ("epidemic", 5),
    ("bank", 4),
    ("stream", 4),
    ("crdts", 5),
    ("oral-messages", 3),
    ("pbft", 6),
    ("limiter", 4),
    ("shared-limiter", 4),
    ("breaker", 8),
    ("service-chain", 9),
    ("bloom", 7),
    ("summary-cache", 8),
    ("lsm", 8),
    ("sketches", 9),
    ("queueing", 5),
    ("sealed-orders", 3),
    ("moving-service", 6),
    ("idle-connection", 3),
    ("order-encodings", 3),
    ("web-shop", 6),
    ("cache-aside", 3),
    ("regional-failover", 4),
];

impl Entry {
    /// The [version](crate::Topic::version) that last changed this algorithm's events; 0 if none did.
    pub fn events_version(&self) -> u16 {
        let row = EVENTS_CHANGED.iter().find(|(id, _)| *id == self.id);
        row.map_or(0, |(_, version)| *version)
    }
}
