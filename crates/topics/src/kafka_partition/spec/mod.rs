//! What the partition promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod ghost;
pub mod stalls;

use super::log::letter;
use super::metadata::Metadata;
use super::params::{
    Acks, CRASH, ELR, FETCH_WAIT, HEARTBEAT, LAG, MIN_ISR, SEND, SESSION, UNCLEAN, WRITE_BACK,
    loses_page_cache, min_in_sync,
};
use super::rules::controller::Controller;
use super::{PRODUCER, Partition, broker_numbers, consumer, controller};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, is_prompt};
use engine::sim::{
    Assumption, Broken, Choice, Cluster, Invariant, Liveness, NodeId, Params, Status, Step, World,
};
use ghost::{Claims, Ghost};

pub type Nodes<'a> = Cluster<'a, Partition>;

const DESIGN: &str = "Kafka 3.8 documentation, section 4.7";
const TIMING: &str = "Kafka 3.8 broker configs; the exact bound is this playground's";
const KIP_966: &str = "KIP-966";

const ACKNOWLEDGED_KEPT: &str = "acknowledged-kept";
const READ_KEPT: &str = "read-kept";
const SAFETY: &[&str] = &[ACKNOWLEDGED_KEPT, READ_KEPT];
const STORED: &str = "records-stored";

/// The longest latency that suits the shortest timeouts.
const LATENCY_US_MAX: u64 = 100_000;

pub const INVARIANTS: &[Invariant<Partition>] = &[
    Invariant {
        name: ACKNOWLEDGED_KEPT,
        sentence: "Every later leader has each acknowledged record, at its offset.",
        check: |_, ghost| are_kept(&ghost.acknowledged, "acknowledged"),
    },
    Invariant {
        name: READ_KEPT,
        sentence: "Every later leader has each record that the consumer has read.",
        check: |_, ghost| are_kept(&ghost.read, "gave the consumer"),
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        ["acks-all", "An acknowledgement waits for all in-sync replicas.", "acks=1 waits for no follower"],
        DESIGN,
        |params, _| Acks::of(params) != Acks::Leader,
    )
    .formerly("acks=1 was set, which waits for no follower")
    .only(&[ACKNOWLEDGED_KEPT]),
    Assumption::given(
        ["clean-elections", "Unclean elections are off.", "unclean elections are on"],
        DESIGN,
        |params, _| !params.on(UNCLEAN),
    )
    .formerly("unclean elections were on")
    .only(SAFETY),
    Assumption::durable_disks(DESIGN)
        .except(|world, node| node == PRODUCER || node == consumer(world.nodes())),
    Assumption::crashes_at_most(KIP_966, power_cuts_tolerated)
        .worded(
            "No broker loses its page cache. With eligible leader replicas, fewer than min.insync.replicas may crash.",
            "too many brokers lost power",
        )
        .except(|world, node| !broker_numbers(world.nodes()).contains(&node.0))
        .when(|params, _| loses_page_cache(params))
        .only(SAFETY),
    Assumption::custom(
        [
            "same-tolerance",
            "Where power can fail, the settings that make replicas eligible stay the same.",
            "the rules for eligible replicas changed in mid-run",
        ],
        FIXED_SETTING,
        keeps_tolerance,
    )
    .when(|params, _| loses_page_cache(params))
    .only(SAFETY),
    Assumption::fixed(
        [
            "same-machines",
            "The timeouts, the flushing, and the kind of crash stay the same.",
            "running timers and earlier crashes follow other settings",
        ],
        FIXED_SETTING,
        &[
            CRASH.index(),
            WRITE_BACK.index(),
            LAG.index(),
            FETCH_WAIT.index(),
            SESSION.index(),
            HEARTBEAT.index(),
            SEND.index(),
        ],
    ),
    Assumption::given(
        [
            "timeouts-fit",
            "A session outlasts two heartbeats, and a follower may lag for two fetches.",
            "a timeout is too short for the heartbeats or the fetches",
        ],
        TIMING,
        |params, _| {
            params.us(SESSION) > 2 * params.us(HEARTBEAT)
                && params.us(LAG) > 2 * params.us(FETCH_WAIT)
        },
    )
    .only(&[STORED]),
    Assumption::right_timers(TIMING).only(&[STORED]),
    Assumption::custom(PROMPT, TIMING, |world, step| is_prompt(world, step, LATENCY_US_MAX))
        .only(&[STORED]),
];

pub const LIVENESS: &[Liveness] =
    &[Liveness::new(STORED, "The producer's records get stored.", recovery_us, is_served)
        .moves_with(&["record-stored"])
        .holding_up_work()
        .behind_when(stalls::why_stalled)
        .starved_when(stalls::why_unread)];

fn are_kept(claims: &Claims, verb: &str) -> Result<(), Broken> {
    let Some((claim, reign)) = claims.lost.first() else { return Ok(()) };
    let record = letter(claim.serial);
    Err(Broken {
        nodes: vec![reign.leader],
        says: format!(
            "node {} {verb} {record}, and node {} leads without it",
            claim.by, reign.leader
        ),
    })
}

fn power_cuts_tolerated(params: &Params, nodes: u16) -> u16 {
    if params.on(ELR) { min_in_sync(params, nodes) as u16 - 1 } else { 0 }
}

fn keeps_tolerance(_: &World, step: &Step<'_>) -> bool {
    !matches!(step.choice, Choice::Param { index, .. } if [ELR.index(), MIN_ISR.index()].contains(index))
}

/// The time in which the controller and the leader notice a fault, and the producer finds the leader.
pub fn recovery_us(params: &Params, nodes: u16) -> u64 {
    let noticed_us = params.us(SESSION) + params.us(LAG) + 2 * params.us(HEARTBEAT);
    noticed_us + 2 * params.us(FETCH_WAIT) + u64::from(nodes) * params.us(SEND) + 3_000_000
}

fn is_served(world: &World) -> bool {
    let unserved = world.ghost::<Partition>().map_or(0, |ghost: &Ghost| ghost.unserved);
    unserved < 2 || world.status(PRODUCER) == Status::Down
}

/// What the controller has on its disk.
pub fn decided<'a>(cluster: &Nodes<'a>) -> Option<&'a Controller> {
    cluster.disk(controller(cluster.nodes()))?.controller()
}

/// The broker that the controller has elected, and what it knows, once it has taken office.
pub fn acting_leader(cluster: &Nodes<'_>) -> Option<(NodeId, Metadata)> {
    let elected = decided(cluster)?.metadata;
    let leader = elected.leader?;
    let known = cluster.memory(leader)?.broker()?.metadata?;
    (known.epoch == elected.epoch).then_some((leader, known))
}
