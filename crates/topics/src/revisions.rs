//! Which algorithms' events were changed by which version of their topic.

use crate::Entry;

/// An algorithm's id, and the [version](crate::Topic::version) that last changed its events. An
/// algorithm without a row has the events that it always had.
const EVENTS_CHANGED: &[(&str, u16)] = &[
    ("store", 4),
    ("single-leader", 5),
    ("multi-leader", 3),
    ("chain", 4),
    ("sharding", 3),
    ("two-phase-commit", 3),
    ("three-phase-commit", 3),
    ("paxos-commit", 3),
    ("multi-paxos", 3),
    ("bully", 3),
    ("ring", 4),
    ("lease", 3),
    ("redlock", 3),
    ("replicated", 3),
    ("outbox", 3),
    ("heartbeats", 3),
    ("swim", 3),
    ("epidemic", 4),
    ("stream", 3),
    ("crdts", 5),
    ("oral-messages", 3),
    ("pbft", 3),
    ("breaker", 5),
    ("service-chain", 3),
    ("bloom", 4),
    ("summary-cache", 5),
    ("lsm", 5),
    ("sketches", 5),
    ("queueing", 4),
    ("sealed-orders", 3),
    ("moving-service", 4),
    ("idle-connection", 3),
    ("order-encodings", 3),
    ("web-shop", 4),
];

impl Entry {
    /// The [version](crate::Topic::version) that last changed this algorithm's events; 0 if none did.
    pub fn events_version(&self) -> u16 {
        let row = EVENTS_CHANGED.iter().find(|(id, _)| *id == self.id);
        row.map_or(0, |(_, version)| *version)
    }
}
