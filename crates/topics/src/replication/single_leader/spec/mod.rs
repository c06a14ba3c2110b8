//! What replication with a single leader promises: invariants, liveness, and assumptions.

pub mod facts;
pub mod ghost;
pub mod store;

use super::params::{HEARTBEAT, PATIENCE, RESIGN, WAIT, WAIT_FOR, wait_for};
use super::rules::failover::needed_to_take_over;
use super::{SingleLeader, Timer};
use crate::common::absence::present;
use crate::common::quorum_register::reached;
use crate::common::reach::why_no_quorum;
use crate::replication::spec::{slower_than, steady};
use engine::sim::promise::Tries;
use engine::sim::{Assumption, Invariant, Liveness, NodeId, Params, Status, Timers as _, World};
use ghost::{KEPT, MATCH, latest_leader, logs_match};

const LEADS: &str = "leader-answers";

const TOO_FEW_FOLLOWERS: &str = "a leader would have too few followers";
const TOO_FEW_LOGS: &str = "too few nodes are there to replace the leader";
const RESIGNED: &str = "the leader has resigned, since no follower answered in time";
const UNTIL_TIMEOUT: &str = "the leader waits for copies until its semi-sync timeout";

pub const INVARIANTS: &[Invariant<SingleLeader>] = &[
    Invariant {
        name: KEPT,
        sentence: "An acknowledged write is in the log of every later leader.",
        check: |cluster, ghost| match cluster.world().account_of_customers() {
            Some(account) => account.check_kept(),
            None => ghost.kept(cluster),
        },
    },
    Invariant {
        name: MATCH,
        sentence: "Where two logs have the same write, they are the same up to there.",
        check: |cluster, _| logs_match(cluster),
    },
];

pub const ASSUMPTIONS: &[Assumption] = &[
    Assumption::fixed(
        [
            "fixed-quorums",
            "The number of followers to wait for stays the same.",
            "the followers to wait for changed, so a failover may miss a write",
        ],
        "Liskov & Cowling 2012, section 7: a new size takes a reconfiguration",
        &[WAIT_FOR.index()],
    )
    .only(&[KEPT]),
    Assumption::given(
        ["second-copy", "The leader waits for a follower.", "the leader waits for no follower"],
        "MySQL manual, Semisynchronous Replication",
        |params, nodes| wait_for(params, nodes) > 0,
    )
    .only(&[KEPT]),
    Assumption::durable_disks("Liskov & Cowling 2012, section 4.3: a disk, or else a recovery")
        .only(&[KEPT, MATCH]),
    steady(&[PATIENCE.index(), HEARTBEAT.index()]).only(&[LEADS]),
];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    LEADS,
    "A node leads, and answers the writes that wait for it.",
    |params, _| 8 * params.us(PATIENCE) + 3_000_000,
    |world| {
        let cluster = world.cluster::<SingleLeader>();
        let latest = cluster.up().map(|(_, disk, _)| disk.epoch).max();
        let mut leaders = cluster.up().filter_map(|(.., memory)| memory.leading());
        leaders.any(|leading| Some(leading.epoch) == latest && leading.clients.is_empty())
    },
)
.moves_with(&["write-acknowledged", "other-write-acknowledged"])
.holding_up_work()
.despite_down(|params, nodes| {
    // Where writes need no copy, a lost follower is not by itself why they stop.
    let needs_no_copy = wait_for(params, nodes) == 0 || !params.on(WAIT);
    let spare = (nodes - needed(params, nodes)).max(needs_no_copy.into());
    if goes_on_alone(params, nodes) { nodes - 1 } else { spare }
})
.as_long_as(suffice)
.despite_cut()
.in_vain_when(
    &["leader-resigned"],
    &["write-acknowledged", "other-write-acknowledged"],
    why_in_vain,
)
.stuck_when(why_stuck)
.behind_when(why_behind)];

/// Whether a leader without followers answers writes, at once or after its semi-sync timeout.
fn goes_on_alone(params: &Params, nodes: u16) -> bool {
    needed_to_lead(params, nodes) == 1
}

/// How many nodes it takes to keep a leader answering, itself included.
fn needed_to_lead(params: &Params, nodes: u16) -> u16 {
    let copies = if params.on(WAIT) { wait_for(params, nodes) } else { 0 };
    copies.max(params.on(RESIGN).into()) + 1
}

/// How many nodes get writes answered, whichever they are.
fn needed(params: &Params, nodes: u16) -> u16 {
    needed_to_take_over(params, nodes).max(needed_to_lead(params, nodes)).min(nodes)
}

/// A leader that is in office needs fewer nodes than it takes to replace it.
fn suffice(world: &World, side: &[NodeId]) -> bool {
    let (params, nodes) = (world.params(), world.nodes());
    let has_leader = latest_leader(&world.cluster()).is_some_and(|(node, ..)| side.contains(&node));
    let needed = if has_leader { needed_to_lead(params, nodes) } else { needed(params, nodes) };
    side.len() >= usize::from(needed)
}

/// Only a node that has resigned waits for contact without leading.
fn has_resigned(world: &World) -> bool {
    let waits_for_contact = |node| {
        let mut timers = world.slot(node).into_iter().flat_map(|slot| slot.timers());
        timers.any(|timer| timer.code == Timer::Contact.code())
    };
    let cluster = world.cluster::<SingleLeader>();
    cluster.up().any(|(node, _, memory)| memory.leading().is_none() && waits_for_contact(node))
}

/// Why the leader holds writes back, if it does.
fn why_no_copies(world: &World, leader: NodeId) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    let leading = world.cluster::<SingleLeader>().memory(leader)?.leading()?;
    if leading.gave_up || present(world, leader, 0..nodes) > wait_for(params, nodes) {
        return None;
    }
    Some(if params.on(WAIT) {
        "the leader waits for a follower that can't answer"
    } else {
        UNTIL_TIMEOUT
    })
}

fn why_behind(world: &World) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    if let Some((leader, ..)) = latest_leader(&world.cluster()) {
        let is_running = world.status(leader) == Status::Up;
        return if is_running {
            why_no_copies(world, leader)
        } else {
            Some("the leader is paused")
        };
    }

    Some(if has_resigned(world) {
        RESIGNED
    } else if why_no_quorum(world, nodes, needed_to_take_over(params, nodes)).is_some() {
        TOO_FEW_LOGS
    } else if why_no_quorum(world, nodes, needed(params, nodes)).is_some() {
        TOO_FEW_FOLLOWERS
    } else {
        "there is no leader"
    })
}

fn why_in_vain(world: &World, tries: Tries) -> Option<&'static str> {
    let params = world.params();
    let is_too_short = params.on(RESIGN) && params.us(PATIENCE) / 2 <= tries.fastest_trip_us;
    (tries.count > 0 && is_too_short).then_some("each leader resigns before a follower can answer")
}

fn why_stuck(world: &World) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    let leader = latest_leader(&world.cluster());
    if let Some(why) = leader.and_then(|(leader, ..)| why_no_copies(world, leader)) {
        return Some(why);
    }

    let most = reached(world, nodes).max().unwrap_or(0);
    if most < needed_to_lead(params, nodes) {
        Some(if has_resigned(world) { RESIGNED } else { TOO_FEW_FOLLOWERS })
    } else if leader.is_none() && most < needed_to_take_over(params, nodes) {
        Some(TOO_FEW_LOGS)
    } else {
        slower_than(world, params.us(PATIENCE) / 2)
    }
}
