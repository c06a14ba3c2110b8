//! What both algorithms assume, and when they promise progress.

pub mod tally;

use super::LATENCY_US_MAX;
use super::multi::spec::{is_election_far_off, working_leader};
use super::multi::{self, Multi, Phase};
use super::synod::spec::stalls::why_stalled;
use super::synod::{self, Synod};
use crate::common::quorum::{intersect, quorum};
use crate::common::reach::why_no_quorum;
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{TIMERS_FIT, TRIES_IN_VAIN, down, latency_us};
use engine::sim::{Assumption, Liveness, Params, World};

const FLEXIBLE: &str = "Howard, Malkhi and Spiegelman 2016";
const OVERLAP: [&str; 3] = [
    "quorums-overlap",
    "Every quorum that promises overlaps every quorum that accepts.",
    "the quorums are too small to overlap",
];
const FIXED: [&str; 3] = [
    "fixed-quorums",
    "Quorum sizes stay the same.",
    "a quorum size changed, so new quorums may miss old ones",
];
pub const DUEL: &str = "dueling proposers interrupt each other";
/// Rival proposers often take this many ballots on a healthy network.
const BALLOTS_USUAL: u32 = 3;
const NO_STAYING: &str = "the timeout is too short for a leader to stay";
const NO_QUORUM: &str = "too few nodes are up for a quorum";

const DISKS: Assumption = Assumption::durable_disks("Lamport 2001, sections 2.1 and 2.5");

/// The sizes of the quorums of phase 1 and phase 2.
fn synod_sizes(params: &Params, nodes: u16) -> [u16; 2] {
    [synod::params::PHASE_1, synod::params::PHASE_2].map(|size| quorum(params, size, nodes))
}

fn multi_sizes(params: &Params, nodes: u16) -> [u16; 2] {
    [multi::params::PHASE_1, multi::params::PHASE_2].map(|size| quorum(params, size, nodes))
}

fn overlap([one, two]: [u16; 2], nodes: u16) -> bool {
    intersect(nodes, one, two)
}

/// How many nodes may be down while both phases can finish.
fn spare([one, two]: [u16; 2], nodes: u16) -> u16 {
    nodes - one.max(two)
}

pub const SYNOD_ASSUMES: &[Assumption] = &[
    DISKS,
    Assumption::given(OVERLAP, FLEXIBLE, |params, nodes| {
        overlap(synod_sizes(params, nodes), nodes)
    }),
    Assumption::fixed(
        FIXED,
        FIXED_SETTING,
        &[synod::params::PHASE_1.index(), synod::params::PHASE_2.index()],
    ),
    TIMERS_FIT.only(&[SYNOD_PROGRESS.name]),
];

pub const SYNOD_PROGRESS: Liveness = Liveness::new(
    "proposers-learn",
    "Every node that proposes learns which value is chosen.",
    |params, _| {
        6 * params.us(synod::params::PATIENCE) + 10 * params.us(synod::params::BACKOFF) + 2_000_000
    },
    |world| proposers(world) == 0,
)
.holding_up_work()
.despite_down(|params, nodes| spare(synod_sizes(params, nodes), nodes))
.despite_cut()
.behind_when(|world| {
    let [_, to_accept] = synod_sizes(world.params(), world.nodes());
    let is_open = world.ghost::<Synod>()?.chosen().next().is_none();
    let no_quorum = why_no_quorum(world, world.nodes(), to_accept).filter(|_| is_open);
    let cluster = world.cluster::<Synod>();
    let keeps_trying = cluster
        .up()
        .any(|(_, disk, memory)| memory.proposer.is_some() && disk.highest > BALLOTS_USUAL);
    let is_failing = keeps_trying && cluster.up().all(|(_, disk, _)| disk.learned.is_none());
    no_quorum
        .or_else(|| why_stalled(&cluster))
        .or(is_failing.then_some("one ballot after another fails"))
})
.stuck_when(|world| {
    use super::synod::params::{BACK_OFF, BACKOFF, PATIENCE};
    let (params, latency_us) = (world.params(), latency_us(world, LATENCY_US_MAX));
    // The more proposers, the longer each must wait for one of them to get through.
    let rivals = proposers(world) as u64;
    let waits = params.on(BACK_OFF) && params.us(BACKOFF) >= 2 * rivals * latency_us;
    let is_duel = (rivals > 1 && !waits) || is_announced(world);
    if down(world, world.nodes()) > spare(synod_sizes(params, world.nodes()), world.nodes()) {
        Some(NO_QUORUM)
    } else if params.us(PATIENCE) <= 4 * latency_us {
        Some("the timeout is shorter than a ballot's two round trips")
    } else {
        is_duel.then_some(DUEL)
    }
});

/// Whether the news of a chosen value is on its way: a long duel has only just ended.
fn is_announced(world: &World) -> bool {
    world.cluster::<Synod>().messages().any(|(id, message)| {
        matches!(message, synod::Message::Chosen(_))
            && world.flight(id).is_some_and(|flight| flight.ends_us != u64::MAX)
    })
}

fn proposers(world: &World) -> usize {
    world.cluster::<Synod>().up().filter(|(_, _, memory)| memory.proposer.is_some()).count()
}

pub const MULTI_ASSUMES: &[Assumption] = &[
    DISKS,
    Assumption::given(OVERLAP, FLEXIBLE, |params, nodes| {
        overlap(multi_sizes(params, nodes), nodes)
    }),
    Assumption::fixed(
        FIXED,
        FIXED_SETTING,
        &[multi::params::PHASE_1.index(), multi::params::PHASE_2.index()],
    ),
    TIMERS_FIT.only(&[MULTI_PROGRESS.name]),
];

pub const MULTI_PROGRESS: Liveness = Liveness::new(
    "log-executed",
    "A leader gets its commands chosen, and every running node executes them.",
    |params, _| {
        6 * (params.us(multi::params::PATIENCE) + params.us(multi::params::HEARTBEAT)) + 1_000_000
    },
    is_executed,
)
.moves_with(&["leader-elected", "value-chosen", "executed"])
.holding_up_work()
.despite_down(|params, nodes| spare(multi_sizes(params, nodes), nodes))
.despite_cut()
.behind_when(|world| {
    let cluster = world.cluster::<Multi>();
    if working_leader(&cluster).is_some() {
        return None;
    }
    let [to_promise, to_accept] = multi_sizes(world.params(), world.nodes());
    // The first election is part of starting up.
    let has_started = cluster.up().any(|(_, disk, _)| disk.highest > 1);
    why_no_quorum(world, world.nodes(), to_promise.max(to_accept))
        .or((has_started || is_election_far_off(&cluster)).then_some("no node leads"))
})
.in_vain_when(&["election-started"], &["value-chosen"], |world, tries| {
    // A follower hears nothing from its promise until the first message of the leader.
    let is_too_short = world.params().us(multi::params::PATIENCE) <= tries.fastest_trip_us;
    (tries.count >= TRIES_IN_VAIN && is_too_short).then_some(NO_STAYING)
})
.stuck_when(|world| {
    use super::multi::params::{HEARTBEAT, PATIENCE};
    let params = world.params();
    if down(world, world.nodes()) > spare(multi_sizes(params, world.nodes()), world.nodes()) {
        return Some(NO_QUORUM);
    }
    (params.us(PATIENCE) < params.us(HEARTBEAT) + 4 * latency_us(world, LATENCY_US_MAX))
        .then_some(NO_STAYING)
});

fn is_executed(world: &World) -> bool {
    let cluster = world.cluster::<Multi>();
    let chosen = world.ghost::<Multi>().and_then(|tally| tally.chosen().next_back());
    let last = chosen.map_or(0, |proposal| proposal.slot);
    let mut has_leader = false;
    let is_done = cluster.up().all(|(_, _, memory)| {
        let is_idle = match memory.own.as_ref().map(|own| &own.phase) {
            Some(Phase::Leading(leading)) => {
                has_leader = true;
                leading.clients.is_empty() && leading.queue.is_empty()
            }
            _ => true,
        };
        is_idle && memory.executed >= last
    });
    is_done && has_leader
}
