//! What Chandra and Toueg's protocol promises: liveness and assumptions.

pub mod facts;

use super::params::{HEARTBEAT, PATIENCE, PATIENCE_STEP, SUSPECT};
use super::rules::coordinator;
use super::{ChandraToueg, Message};
use crate::common::timing::{TIMERS_FIT, down, has_long_timer, latency_us};
use crate::flp_impossibility::LATENCY_US_MAX;
use crate::flp_impossibility::spec::{self, TERMINATION, undecided};
use crate::joined;
use engine::sim::{Assumption, Cluster, Liveness, NodeId, Params, World};

pub type Nodes<'a> = Cluster<'a, ChandraToueg>;

const IMPATIENT: &str = "the detector keeps suspecting nodes that are up";

pub const ASSUMPTIONS: [Assumption; 3] = joined(&[
    &spec::model("Chandra and Toueg 1996, section 2"),
    &[TIMERS_FIT.only(&[TERMINATION])],
]);

pub const PROGRESS: Liveness = spec::termination::<ChandraToueg>(within_us)
    .despite_down(|_, nodes| (nodes - 1) / 2)
    .behind_when(why_behind)
    .stuck_when(|world| {
        if 2 * down(world, world.nodes()) >= world.nodes() {
            return Some("no majority is up");
        }
        if down(world, world.nodes()) > 0 && has_long_timer(world) {
            return Some("after its mistakes, the detector waits long before it suspects a node");
        }
        is_impatient(world).then_some(IMPATIENT)
    });

fn why_behind(world: &World) -> Option<&'static str> {
    let cluster = world.cluster::<ChandraToueg>();
    if is_blocked(&cluster) {
        return Some("a node lacks the votes to go on");
    }
    let two_turns = 2 * u32::from(world.nodes());
    let have_failed =
        cluster.up().any(|(_, disk, _)| disk.decided.is_none() && disk.round > two_turns);
    (have_failed && is_impatient(world)).then_some(IMPATIENT)
}

fn within_us(params: &Params, _: u16) -> u64 {
    4 * (params.us(PATIENCE) + params.us(HEARTBEAT)) + 20 * params.us(PATIENCE_STEP) + 2_000_000
}

/// Whether some node's Δ for a running node is shorter than the gap between two heartbeats can be.
fn is_impatient(world: &World) -> bool {
    let (cluster, params) = (world.cluster::<ChandraToueg>(), world.params());
    let gap_us = params.us(HEARTBEAT) + latency_us(world, LATENCY_US_MAX);
    cluster.up().any(|(node, _, detector)| {
        let others = cluster.up().filter(|(other, ..)| *other != node);
        let mut opinions = others.filter_map(|(other, ..)| detector.opinions.get(other.index()));
        opinions.any(|opinion| opinion.patience_us(params) < gap_us)
    })
}

/// Whether a running node has yet to decide, and neither a message nor a due suspicion can help.
pub fn is_blocked(cluster: &Nodes<'_>) -> bool {
    let world = cluster.world();
    let will_move_on = |node| {
        let leader = coordinator(round(cluster, node), cluster.nodes());
        let is_silent = cluster.memory(leader).is_none() || world.is_cut(leader, node);
        is_silent && cluster.params().on(SUSPECT)
    };
    undecided(cluster).next().is_some()
        && !can_deliver(cluster)
        && !undecided(cluster).any(will_move_on)
}

/// Whether a message other than a heartbeat can arrive without a repair.
pub fn can_deliver(cluster: &Nodes<'_>) -> bool {
    let world = cluster.world();
    cluster.messages().any(|(id, message)| {
        *message != Message::Alive
            && world.flight(id).is_some_and(|flight| !world.awaits_repair(flight))
    })
}

pub fn round(cluster: &Nodes<'_>, node: NodeId) -> u32 {
    cluster.disk(node).map_or(0, |disk| disk.round)
}
