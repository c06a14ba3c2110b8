//! What Raft assumes, and the progress that it promises.

pub mod facts;
pub mod invariants;
pub mod store;

use super::Raft;
use super::params::{HEARTBEAT, election_timeout_us};
use super::state::{Stable, Volatile};
use crate::common::quorum::majority;
use crate::common::reach::why_no_quorum;
use engine::sim::{Assumption, Liveness, NodeId, Params, Status, World};

/// Below this, in microseconds, an election timeout or the range of them is too close to a round
/// trip to count on an election that succeeds.
const TIMEOUT_US_MIN: u64 = 250_000;

pub const ASSUMPTIONS: &[Assumption] =
    &[Assumption::durable_disks("Ongaro and Ousterhout 2014, figure 2 and section 2")];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "leader-commits",
    "A leader is elected, and commits what clients have asked of it.",
    within_us,
    leader_is_done,
)
.holding_up_work()
.despite_down(|_, nodes| (nodes - 1) / 2)
.despite_cut()
.behind_when(|world| {
    why_no_quorum(world, world.nodes(), majority(world.nodes()))
        .or_else(|| is_in_lockstep(world).then_some("equal timeouts split the vote"))
        .or_else(|| {
            why_leaderless(world.cluster::<Raft>().up().map(|(_, disk, memory)| (disk, memory)))
        })
})
.stuck_when(|world| deaf_leader(world).or_else(|| bad_timing(world, world.params())))];

/// Elections succeed by chance, so this allows for fifteen of them.
pub fn within_us(params: &Params, _: u16) -> u64 {
    15 * election_timeout_us(params).1
}

pub fn leader_is_done(world: &World) -> bool {
    let Some((term, first)) = world.ghost::<Raft>().and_then(|ghost| ghost.last_leader()) else {
        return false;
    };
    let is_done = |node| {
        world.parts::<Raft>(node).is_some_and(|parts| {
            let leadership = parts.volatile.as_ref().and_then(|memory| memory.leadership());
            parts.stable.current_term == term && leadership.is_some_and(|it| it.waiting.is_empty())
        })
    };
    // With a rule off, another node may have won the same term.
    is_done(first)
        || (world.status(first) != Status::Up && (0..world.nodes()).map(NodeId).any(is_done))
}

/// Takes the servers that are up. While they hold their first election, they are only starting up.
pub fn why_leaderless<'a>(
    servers: impl Iterator<Item = (&'a Stable, &'a Volatile)>,
) -> Option<&'static str> {
    let mut has_started = false;
    for (disk, memory) in servers {
        if memory.is_leader() {
            return None;
        }
        has_started |= disk.current_term > 1 || memory.leader.is_some();
    }
    has_started.then_some("there is no leader")
}

/// Whether rival candidates have no leader, and no chance to tell their timeouts apart.
pub fn is_in_lockstep(world: &World) -> bool {
    let (least_us, most_us) = election_timeout_us(world.params());
    let cluster = world.cluster::<Raft>();
    least_us == most_us
        && cluster.up().all(|(.., memory)| !memory.is_leader())
        && cluster.up().filter(|(.., memory)| memory.is_candidate()).count() > 1
}

/// Its heartbeats keep the others from electing a leader that could commit.
fn deaf_leader(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<Raft>();
    let is_deaf = |leader| {
        let heard = cluster.ids().filter(|id| *id == leader || !world.is_cut(*id, leader));
        let hearing = cluster.ids().filter(|id| *id == leader || !world.is_cut(leader, *id));
        let half = usize::from(world.nodes() / 2);
        heard.count() <= half && hearing.count() > half
    };
    let mut leaders = cluster.up().filter(|(.., memory)| memory.is_leader());
    leaders.any(|(id, ..)| is_deaf(id)).then_some("the leader is heard, but hears no majority")
}

/// The longest latency that suits this range of election timeouts, in microseconds.
pub fn trip_us_max((least_us, most_us): (u64, u64)) -> u64 {
    least_us.min(most_us - least_us) / 5
}

/// What is wrong with the election timeouts, on any network.
pub fn unfit_timeouts(params: &Params) -> Option<&'static str> {
    let (least_us, most_us) = election_timeout_us(params);
    if most_us - least_us < TIMEOUT_US_MIN.max(least_us / 2) {
        Some("the election timeouts are too much alike")
    } else if least_us < TIMEOUT_US_MIN.max(2 * params.us(HEARTBEAT)) {
        Some("the election timeout is too short for heartbeats and votes")
    } else {
        None
    }
}

/// "broadcastTime ≪ electionTimeout" (§5.6), with timeouts that chance can tell apart (§5.2).
pub fn bad_timing(world: &World, params: &Params) -> Option<&'static str> {
    let (least_us, most_us) = election_timeout_us(params);
    let trip_us = trip_us_max((least_us, most_us));
    let mut travelling = world.in_flight_unordered().filter(|flight| flight.ends_us != u64::MAX);
    let slots = (0..world.nodes()).filter_map(|node| world.slot(NodeId(node)));
    if let Some(why) = unfit_timeouts(params) {
        Some(why)
    } else if travelling.any(|flight| flight.ends_us - flight.sent_us > trip_us) {
        Some("messages take too long for the election timeout")
    } else if slots.flat_map(|slot| slot.timers()).any(|timer| timer.between_us.1 > most_us) {
        Some("a long timer from earlier settings is still running")
    } else {
        None
    }
}
