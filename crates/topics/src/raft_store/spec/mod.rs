//! What the store promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod history;
pub mod store;

use super::message::Message;
use super::params::{self, ELECTION_TIMEOUT_MAX, ELECTION_TIMEOUT_MIN, LEASE, Reads};
use super::{Store, servers};
use crate::common::quorum::majority;
use crate::common::reach::{can_ask, why_no_quorum};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use crate::leader_election::raft::spec::{trip_us_max, unfit_timeouts, why_leaderless};
use engine::sim::{Assumption, Exchange, Invariant, Liveness, Params, World};

const READS: &str = "Ongaro 2014, section 6.4";
const LEASES: &str = "Ongaro 2014, section 6.4.1; the exact bound is this playground's";
const TIMING: &str =
    "Ongaro and Ousterhout 2014, section 5.6; the exact bound is this playground's";

const SAFETY: &[&str] = &["linearizable"];
const SERVED: &str = "clients-served";

const DRIFT_PERCENT_MAX: u32 = 5;
/// A client may have to try each server several times, however short the election timeout is.
const SERVED_WITHIN_US_MIN: u64 = 8_000_000;
/// Elections succeed by chance, so a request gets time for this many.
const ELECTIONS: u64 = 13;

pub const INVARIANTS: &[Invariant<Store>] = &[Invariant {
    name: "linearizable",
    sentence: "Each request seems to take effect once, at one moment between its call and its answer.",
    check: |cluster, calls| match cluster.world().account_of_customers() {
        Some(account) => account.check_linearizable(),
        None => calls.check(),
    },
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
    .formerly("leaders answered reads from memory")
    .only(SAFETY),
    Assumption::given(
        [
            "short-lease",
            "A lease lasts at most 90% of the shortest election timeout, so it ends before the followers' promise does.",
            "a lease may outlast the followers' promise",
        ],
        LEASES,
        |params, nodes| !uses_leases(params, nodes) || is_lease_short(params),
    )
    .only(SAFETY),
    Assumption::fixed(
        [
            "fixed-promise",
            "The shortest election timeout stays the same.",
            "the election timeout changed, and with it the length of a promise",
        ],
        LEASES,
        &[ELECTION_TIMEOUT_MIN.index()],
    )
    .when(uses_leases)
    .only(SAFETY),
    Assumption::drift_at_most(LEASES, |_, _| DRIFT_PERCENT_MAX * 10_000)
        .worded(
            "The servers' clocks and timers are within 5% of the right rate.",
            "a server's clock or timer was too far off",
        )
        .except(|world, node| node.0 >= servers(world.nodes()))
        .despite_jumps()
        .when(uses_leases)
        .only(SAFETY),
    Assumption::given(
        [
            "fitting-timeouts",
            "Election timeouts leave time for heartbeats, and differ enough to break a tie.",
            "the election timeouts are too short, or too much alike",
        ],
        TIMING,
        |params, _| unfit_timeouts(&params::of_raft(params)).is_none(),
    )
    .only(&[SERVED]),
    Assumption::fixed(
        ["fixed-timeouts", "The election timeouts stay the same.", "an election timeout changed"],
        FIXED_SETTING,
        &[ELECTION_TIMEOUT_MIN.index(), ELECTION_TIMEOUT_MAX.index()],
    )
    .only(&[SERVED]),
    Assumption::custom(PROMPT, TIMING, |world, step| {
        is_prompt(world, step, trip_us_max(params::election_timeout_us(world.params())))
    })
    .only(&[SERVED]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    SERVED,
    "Every request of a running client is answered.",
    |params, _| SERVED_WITHIN_US_MIN.max(ELECTIONS * params::election_timeout_us(params).1),
    is_served,
)
.holding_up_work()
.despite_down(|_, nodes| (servers(nodes) - 1) / 2)
.behind_when(why_unable)];

pub fn exchange(message: &Message) -> Option<Exchange> {
    match message {
        Message::Request(_) => Some(Exchange::Asks),
        Message::Answer(..) => Some(Exchange::Serves),
        _ => None,
    }
}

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
    let count = servers(world.nodes());
    // It is not enough that a client reaches a majority.
    let can_agree = can_ask(world, 0..count, &(0..count), majority(count));
    let cluster = world.cluster::<Store>();
    let servers = cluster
        .up()
        .filter_map(|(_, disk, memory)| Some((&disk.server()?.raft, &memory.server()?.raft)));

    why_no_quorum(world, count, majority(count))
        .or((!can_agree).then_some("the servers can't reach each other"))
        .or_else(|| why_leaderless(servers))
}
