//! What the store promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod history;

use super::params::{self, LEASE, Reads};
use super::{SERVERS, Store};
use crate::common::quorum::majority;
use crate::common::reach::{can_ask, why_no_quorum};
use crate::common::timing::{PROMPT, is_prompt};
use crate::leader_election::raft::spec::why_leaderless;
use engine::sim::{Assumption, Invariant, Liveness, Params, World};

const READS: &str = "Ongaro 2014, section 6.4";
const LEASES: &str = "Ongaro 2014, section 6.4.1; the exact bound is this playground's";
const TIMING: &str =
    "Ongaro and Ousterhout 2014, section 5.6; the exact bound is this playground's";

const SAFETY: &[&str] = &["linearizable"];
const SERVED: &str = "clients-served";

const DRIFT_PERCENT_MAX: u32 = 5;
/// The longest latency that suits Raft's default timeouts.
const LATENCY_US_MAX: u64 = 60_000;
/// Elections succeed by chance, so this allows for a dozen of them.
const SERVED_WITHIN_US: u64 = 8_000_000;

pub const INVARIANTS: &[Invariant<Store>] = &[Invariant {
    name: "linearizable",
    sentence: "Each request seems to take effect once, at one moment between its call and its answer.",
    check: |_, calls| calls.check(),
}];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::durable_disks("Ongaro and Ousterhout 2014, figure 2 and section 2"),
    Assumption::given(
        [
            "reads-confirmed",
            "A leader makes sure that it still leads before it answers a read.",
            "leaders answer reads from memory",
        ],
        READS,
        |params, _| Reads::of(params) != Reads::Memory,
    )
    .only(SAFETY),
    Assumption::given(
        [
            "short-lease",
            "A lease lasts at most 270 ms, so it ends before the followers' promise does.",
            "a lease may outlast the followers' promise",
        ],
        LEASES,
        |params, nodes| !uses_leases(params, nodes) || is_lease_short(params),
    )
    .only(SAFETY),
    Assumption::drift_at_most(LEASES, |_, _| DRIFT_PERCENT_MAX * 10_000)
        .worded(
            "The servers' clocks and timers are within 5% of the right rate.",
            "a server's clock or timer was too far off",
        )
        .except(|_, node| node.0 >= SERVERS)
        .despite_jumps()
        .when(uses_leases)
        .only(SAFETY),
    Assumption::custom(PROMPT, TIMING, |world, step| is_prompt(world, step, LATENCY_US_MAX))
        .only(&[SERVED]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    SERVED,
    "Every request of a running client is answered.",
    |_, _| SERVED_WITHIN_US,
    is_served,
)
.holding_up_work()
.despite_down(|_, _| (SERVERS - 1) / 2)
.behind_when(why_unable)];

fn uses_leases(params: &Params, _: u16) -> bool {
    Reads::of(params) == Reads::Lease
}

/// Whether the slowest clock ends a lease before the fastest ends a promise.
fn is_lease_short(params: &Params) -> bool {
    let drift = u64::from(DRIFT_PERCENT_MAX);
    params.us(LEASE) * (100 + drift) <= params::promise_us(params) * (100 - drift)
}

fn is_served(world: &World) -> bool {
    let cluster = world.cluster::<Store>();
    cluster.up().filter_map(|(.., memory)| memory.client()).all(|client| client.open.is_none())
}

fn why_unable(world: &World) -> Option<&'static str> {
    // It is not enough that a client reaches a majority.
    let can_agree = can_ask(world, 0..SERVERS, &(0..SERVERS), majority(SERVERS));
    let cluster = world.cluster::<Store>();
    let servers = cluster
        .up()
        .filter_map(|(_, disk, memory)| Some((&disk.server()?.raft, &memory.server()?.raft)));

    why_no_quorum(world, SERVERS, majority(SERVERS))
        .or((!can_agree).then_some("the servers can't reach each other"))
        .or_else(|| why_leaderless(servers))
}
