//! What the server promises, judged against the true time that no node knows.

use super::rules::{QUERIES_AT_ONCE, QUERIES_EVERY_US};
use super::show::{duration, server, visitor};
use super::{Message, SERVER, UpstreamTiming, VISITOR};
use crate::common::timing::latency_us;
use engine::sim::{Broken, Invariant, Liveness, NodeId, Transition};

pub const NO_QUERY_FAILS: &str = "no-query-fails";
pub const NOT_OVERSTATED: &str = "timings-not-overstated";

/// What rounding may add to a timing.
const ROUNDING_US: i64 = 1_000;

/// What really happened. Its times are all 0 in a search, where clocks stand still.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Truth {
    /// The query of each open lookup, and the true time at which that began.
    began_us: Vec<(u32, u64)>,
    /// The first lookup that was timed at more than twice its duration.
    overstated: Option<Overstated>,
    has_failed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Overstated {
    resolver: NodeId,
    timed_us: i64,
    really_us: i64,
}

impl Truth {
    pub fn observe(&mut self, seen: &Transition<'_, UpstreamTiming>) {
        self.has_failed |= visitor(seen).is_some_and(|visitor| visitor.failed > 0);
        for (_, message) in seen.sent() {
            if let Message::Lookup { query } = *message {
                self.began_us.retain(|(open, _)| *open != query);
                self.began_us.push((query, seen.time_us()));
            }
        }
        self.overstated = self.overstated.or_else(|| self.overstated_now(seen));
        let pending = server(seen).map_or(&[][..], |server| &server.pending);
        self.began_us.retain(|(query, _)| pending.iter().any(|lookup| lookup.query == *query));
    }

    /// A clock drifts by at most 50%, so only a jump can more than double a timing.
    fn overstated_now(&self, seen: &Transition<'_, UpstreamTiming>) -> Option<Overstated> {
        let (id, Message::Found { query }) = seen.delivered()? else { return None };
        let server = server(seen)?;
        let is_open = server.pending.iter().any(|lookup| lookup.query == *query);
        let timed_us = server.last.filter(|_| !is_open)?.took_us();
        let (_, began_us) = self.began_us.iter().find(|(open, _)| open == query)?;
        let really_us = (seen.time_us() - began_us).cast_signed();
        let found = Overstated { resolver: id.from, timed_us, really_us };
        (timed_us > 2 * really_us + ROUNDING_US).then_some(found)
    }
}

pub const INVARIANTS: &[Invariant<UpstreamTiming>] = &[
    Invariant {
        name: NO_QUERY_FAILS,
        sentence: "No query ends in an error.",
        check: |_, truth| {
            if !truth.has_failed {
                return Ok(());
            }
            let says = format!("Node {SERVER} failed a query without asking any resolver.");
            Err(Broken { nodes: vec![SERVER, VISITOR], says })
        },
    },
    Invariant {
        name: NOT_OVERSTATED,
        sentence: "No lookup is timed at more than twice what it really took.",
        check: |_, truth| {
            let Some(Overstated { resolver, timed_us, really_us }) = truth.overstated else {
                return Ok(());
            };
            let says = format!(
                "Node {resolver} answered in {}, and was timed at {}.",
                duration(really_us),
                duration(timed_us)
            );
            Err(Broken { nodes: vec![SERVER, resolver], says })
        },
    },
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "queries-end",
    "The visitor has had a reply to one of its last five rounds of queries.",
    |_, _| 10 * QUERIES_EVERY_US,
    |world| {
        visitor(&world.cluster()).is_none_or(|visitor| {
            let newest = visitor.ended.iter().max().copied().unwrap_or(0);
            visitor.asked.saturating_sub(newest) < 5 * QUERIES_AT_ONCE
        })
    },
)
.stuck_when(|world| {
    // A query takes four messages, and so four rounds at this latency.
    (latency_us(world, 0) >= QUERIES_EVERY_US).then_some("replies lag far behind the queries")
})];
