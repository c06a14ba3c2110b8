//! What the group promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod ghost;
pub mod stalls;

use super::params::{BACKLOG, Commit, HEARTBEAT, PARTITIONS, POLL_INTERVAL, SESSION, batch_us};
use super::state::{Consumer, Coordinator, Phase, Standing};
use super::{COORDINATOR, Group};
use crate::common::sources::FIXED_SETTING;
use crate::common::timing::{PROMPT, TIMERS_FIT, is_prompt};
use engine::sim::{Assumption, Broken, Cluster, Invariant, Liveness, NodeId, Params};
use ghost::{Ghost, Record};

pub type Nodes<'a> = Cluster<'a, Group>;

const SEMANTICS: &str = "Kafka 3.8 documentation, section 4.6";
const CONFIGS: &str = "Kafka 3.8 consumer configs; the exact bound is this playground's";

const NONE_SKIPPED: &str = "none-skipped";
const NONE_REPEATED: &str = "none-repeated";
const SETTLES: &str = "group-settles";

/// The longest latency that suits the shortest timeouts.
const LATENCY_US_MAX: u64 = 100_000;

pub const INVARIANTS: &[Invariant<Group>] = &[
    Invariant {
        name: NONE_SKIPPED,
        sentence: "At least once: a record below the committed offset is handled, or about to be.",
        check: |_, ghost| has_none(&ghost.skipped, "is skipped for good"),
    },
    Invariant {
        name: NONE_REPEATED,
        sentence: "At most once: no record is handled twice.",
        check: |_, ghost| has_none(&ghost.repeated, "was handled twice"),
    },
    Invariant {
        name: "one-owner",
        sentence: "No two members of the current generation own the same partition.",
        check: one_owner,
    },
    Invariant {
        name: "offsets-rise",
        sentence: "A committed offset never goes back.",
        check: |_, ghost| match ghost.set_back {
            Some(partition) => Err(Broken {
                nodes: vec![COORDINATOR],
                says: format!("the committed offset of P{partition} went back"),
            }),
            None => Ok(()),
        },
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::given(
        [
            "commit-after",
            "An offset is committed only after its records are handled.",
            "offsets are committed before the work",
        ],
        SEMANTICS,
        |params, _| Commit::of(params) != Commit::Before,
    )
    .formerly("offsets were committed before the work")
    .only(&[NONE_SKIPPED]),
    Assumption::given(
        [
            "commit-before",
            "A record is handled only after its offset is committed.",
            "offsets are committed after the work",
        ],
        SEMANTICS,
        |params, _| Commit::of(params) == Commit::Before,
    )
    .formerly("offsets were committed after the work")
    .only(&[NONE_REPEATED]),
    Assumption::durable_disks(SEMANTICS).except(|_, node| node != COORDINATOR),
    Assumption::fixed(
        [
            "same-topic",
            "The topic and the heartbeats' interval stay the same.",
            "the topic or the heartbeats were changed in mid-run",
        ],
        FIXED_SETTING,
        &[PARTITIONS.index(), BACKLOG.index(), HEARTBEAT.index()],
    ),
    Assumption::given(
        [
            "polls-in-time",
            "A full batch takes less than max.poll.interval.ms.",
            "a full batch takes longer than max.poll.interval.ms",
        ],
        CONFIGS,
        |params, _| batch_us(params) < params.us(POLL_INTERVAL),
    )
    .formerly("a full batch took longer than max.poll.interval.ms")
    .only(&[SETTLES]),
    Assumption::given(
        [
            "heartbeats-in-time",
            "A session outlasts two heartbeats.",
            "the session is too short for the heartbeats",
        ],
        CONFIGS,
        |params, _| params.us(SESSION) > 2 * params.us(HEARTBEAT),
    )
    .formerly("the session was too short for the heartbeats")
    .only(&[SETTLES]),
    TIMERS_FIT.only(&[SETTLES]),
    Assumption::right_timers(CONFIGS).only(&[SETTLES]),
    Assumption::custom(PROMPT, CONFIGS, |world, step| is_prompt(world, step, LATENCY_US_MAX))
        .only(&[SETTLES]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    SETTLES,
    "A rebalance ends, and every partition has a running owner.",
    |params, _| 3 * rebalance_us(params),
    |world| is_shared_out(&world.cluster()),
)
.moves_with(&["record-handled"])
.holding_up_work()
.behind_when(stalls::why_all_wait)
.starved_when(stalls::why_some_wait)];

fn has_none(records: &[Record], what: &str) -> Result<(), Broken> {
    let Some(Record { partition, offset }) = records.first() else { return Ok(()) };
    Err(Broken { nodes: Vec::new(), says: format!("record {offset} of P{partition} {what}") })
}

fn one_owner(cluster: &Nodes<'_>, _: &Ghost) -> Result<(), Broken> {
    let Some(coordinator) = coordinator(cluster) else { return Ok(()) };
    for partition in 0..coordinator.ends.len() {
        let mut owners =
            members(cluster).filter(|(_, member)| member.positions[partition].is_some());
        if let (Some((one, _)), Some((other, _))) = (owners.next(), owners.next()) {
            let says = format!("node {one} and node {other} both own P{partition}");
            return Err(Broken { nodes: vec![one, other], says });
        }
    }
    Ok(())
}

/// The longest that it takes to notice a silent member, and to wait for the others' polls.
pub fn rebalance_us(params: &Params) -> u64 {
    params.us(SESSION) + params.us(POLL_INTERVAL) + 2 * params.us(HEARTBEAT) + 2_000_000
}

pub fn coordinator<'a>(cluster: &Nodes<'a>) -> Option<&'a Coordinator> {
    cluster.disk(COORDINATOR)?.coordinator()
}

/// The consumers that are not down.
pub fn consumers<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a Consumer)> {
    cluster.up().filter_map(|(node, _, memory)| Some((node, memory.as_ref()?)))
}

/// Those of them that the coordinator counts as members of the current generation.
pub fn members<'a>(cluster: &Nodes<'a>) -> impl Iterator<Item = (NodeId, &'a Consumer)> {
    let coordinator = coordinator(cluster);
    consumers(cluster).filter(move |(node, consumer)| {
        coordinator.is_some_and(|coordinator| {
            coordinator.generation == consumer.ticket.generation
                && coordinator.place_of(*node, consumer.ticket).is_some()
        })
    })
}

pub fn owner(cluster: &Nodes<'_>, partition: usize) -> Option<NodeId> {
    members(cluster).find(|(_, member)| member.positions[partition].is_some()).map(|(node, _)| node)
}

/// Whether no rebalance is under way, and every partition has an owner.
fn is_shared_out(cluster: &Nodes<'_>) -> bool {
    coordinator(cluster).is_some_and(|coordinator| {
        coordinator.phase == Phase::Stable
            && (0..coordinator.ends.len()).all(|partition| owner(cluster, partition).is_some())
    })
}

/// Whether every member has taken up its share too, also one that gets nothing.
pub fn is_settled(cluster: &Nodes<'_>) -> bool {
    let Some(coordinator) = coordinator(cluster) else { return false };
    let stable = || members(cluster).filter(|(_, member)| member.standing == Standing::Stable);
    stable().count() == coordinator.members.len() && is_shared_out(cluster)
}

/// Whether consumers keep leaving in the middle of their batches, so that some offset never moves.
pub fn is_looping(ghost: &Ghost) -> bool {
    ghost.overruns >= 2 || ghost.overruns_at.iter().any(|count| *count >= 2)
}
