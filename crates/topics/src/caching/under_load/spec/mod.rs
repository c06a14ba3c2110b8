//! What leases promise the database, and what ends that promise.

pub mod facts;

use super::{UnderLoad, cache, line};
use crate::caching::{CACHE, DATABASE, FIRST_SERVER};
use crate::common::absence::absent;
use crate::common::sources::PLAYGROUND_LIMIT;
use engine::sim::sorted::SortedSet;
use engine::sim::{Assumption, Broken, Choice, Invariant, Liveness};

pub const ONE_REFILL: &str = "one-refill";

pub const INVARIANTS: &[Invariant<UnderLoad>] = &[Invariant {
    name: ONE_REFILL,
    sentence: "The database never holds two queries for the same key.",
    check: |cluster, ()| {
        let mut keys = SortedSet::new();
        for read in line(cluster) {
            if !keys.insert(read.key) {
                let says = format!("The database holds a second query for key {}.", read.key);
                return Err(Broken { nodes: vec![DATABASE], says });
            }
        }
        Ok(())
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::custom(
        [
            "leases-last",
            "A refill ends within its lease's 10 seconds, and the cache doesn't crash.",
            "a lease ran out, or the cache crashed",
        ],
        "Nishtala et al. 2013, section 3.2.1",
        |world, step| {
            let has_replaced =
                cache(&world.cluster()).is_some_and(|cache| cache.has_replaced_lease);
            !has_replaced && *step.choice != Choice::Crash(CACHE)
        },
    )
    .only(&[ONE_REFILL]),
    Assumption::no_duplicates(PLAYGROUND_LIMIT).only(&[ONE_REFILL]),
];

/// The time allows for the longest timeout.
pub const LIVENESS: &[Liveness] = &[Liveness::answers(|_, _| 6_000_000).starved_when(|world| {
    absent(world, FIRST_SERVER, [DATABASE]).map(|_| "a miss gets no answer from the database")
})];
