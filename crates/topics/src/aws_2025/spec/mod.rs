//! What the automation promises, and what it takes for granted.

pub mod facts;

use super::rules::REST_US;
use super::{CLIENT, DnsPlans, PLANNER, ROUTE_53};
use crate::common::absence::absent;
use crate::common::reach::running;
use crate::common::sources::PLAYGROUND_LIMIT;
use crate::common::timing::latency_us;
use engine::sim::{Assumption, Broken, Invariant, Liveness};

pub const HAS_ADDRESS: &str = "has-address";

pub const INVARIANTS: &[Invariant<DnsPlans>] = &[Invariant {
    name: HAS_ADDRESS,
    sentence: "The name always has an address.",
    check: |cluster, ()| match cluster.disk(ROUTE_53).map(|disk| &disk.record) {
        Some(record) if record.resolve().is_none() => Err(Broken {
            nodes: vec![ROUTE_53],
            says: format!("Plan {} was deleted while the name pointed to it.", record.live),
        }),
        _ => Ok(()),
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::durable_disks(PLAYGROUND_LIMIT)];

// The Planner may make another plan while an Enactor applies one.
pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "keeps-up",
    "The live plan catches up with the Planner, to within one plan.",
    |_, _| 10_000_000,
    |world| {
        let cluster = world.cluster::<DnsPlans>();
        let disks = cluster.disk(PLANNER).zip(cluster.disk(ROUTE_53));
        disks.is_none_or(|(planner, dns)| planner.newest <= dns.record.live + 1)
    },
)
.moves_with(&["newer-plan-live"])
.starved_when(|world| {
    let is_cut_off = |client| absent(world, client, [ROUTE_53]).is_some();
    running(world, CLIENT.0..world.nodes())
        .any(is_cut_off)
        .then_some("a client has lost touch with the DNS service")
})
.stuck_when(|world| {
    (2 * latency_us(world, 0) >= REST_US)
        .then_some("the Enactors start over before a reply arrives")
})];
