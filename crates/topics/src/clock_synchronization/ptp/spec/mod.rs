//! What PTP promises: invariants, liveness, assumptions, and facts.

pub mod truth;

use super::params::{INTERVAL, ONLY_LINKS, QUEUE};
use super::{Body, FIRST_SLAVE, MASTER, Measured, Ptp, SWITCH, Slave, Volatile};
use crate::clock_synchronization::has_timer_above;
use crate::clock_synchronization::readings::signed_ms;
use crate::common::absence::absent;
use crate::common::reach::running;
use crate::common::text::ms;
use engine::sim::{
    Assumption, Bindings, Broken, Choice, Cluster, Fact, Invariant, Liveness, NodeId, Transition,
    World,
};

/// A slave is this close to the master once it is synchronized.
pub const CLOSE_US: i64 = 100;

pub const INVARIANTS: &[Invariant<Ptp>] = &[Invariant {
    name: ONLY_LINKS,
    sentence: "An offset is measured wrong only if the link delays differ in the two directions.",
    check: |_, truth| match truth.misled {
        None => Ok(()),
        Some((node, by_us)) => Err(Broken {
            nodes: vec![node],
            says: format!(
                "Node {node} mismeasured its offset by {}, and the links are not to blame.",
                ms(by_us.abs())
            ),
        }),
    },
}];

pub const ASSUMPTIONS: &[Assumption] = &[Assumption::custom(
    [
        "steady-clocks",
        "All clocks run at the same rate, and none jumps during an exchange.",
        "a clock drifted, or jumped during an exchange",
    ],
    "IEEE 1588: the offset must stay constant during an exchange",
    |world, step| match step.choice {
        Choice::ClockDrift { ppm, .. } => *ppm == 0,
        Choice::ClockJump { .. } => {
            world.in_flight_unordered().next().is_none()
                && world.ghost::<Ptp>().is_none_or(|truth| truth.links.is_empty())
        }
        _ => true,
    },
)
.only(&[ONLY_LINKS])];

pub const LIVENESS: &[Liveness] = &[Liveness::new(
    "offsets-measured",
    "Every clock has measured its offset with one of the last two Syncs.",
    |params, _| 4 * params.us(INTERVAL) + 1_000_000,
    |world| is_measured(world) || has_timer_above(world, world.params().us(INTERVAL)),
)
.behind_when(|world| {
    running(world, FIRST_SLAVE..world.nodes()).next().is_none().then_some("no clock is running")
})
.starved_when(|world| {
    running(world, FIRST_SLAVE..world.nodes())
        .any(|node| !reaches_master(world, node))
        .then_some("a clock has lost touch with the grandmaster")
})
.stuck_when(|world| {
    let is_late = !world.ghost::<Ptp>()?.late.is_empty();
    // Three packets wait in the switch, each for a random time, and the links add to that.
    let is_tight = 4 * world.params().us(QUEUE) >= world.params().us(INTERVAL);
    (is_late || is_tight).then_some("exchanges take longer than the Sync interval")
})];

/// Whether packets get from a slave through the switch to the master, and back.
pub fn reaches_master(world: &World, node: NodeId) -> bool {
    absent(world, SWITCH, [MASTER, SWITCH, node]).is_none()
}

fn is_measured(world: &World) -> bool {
    let cluster = world.cluster::<Ptp>();
    let Some(Volatile::Master(number)) = cluster.memory(MASTER) else { return false };
    let slaves = (FIRST_SLAVE..world.nodes()).filter_map(|node| slave(&cluster, NodeId(node)));
    slaves.map(|one| one.last).all(|last| last.is_some_and(|last| last.number + 1 >= *number))
}

pub fn slave<'a>(cluster: &Cluster<'a, Ptp>, node: NodeId) -> Option<&'a Slave> {
    match cluster.memory(node)? {
        Volatile::Slave(slave) => Some(slave),
        _ => None,
    }
}

pub const FACTS: &[Fact<Ptp>] = &[
    Fact::milestone(
        "in-sync",
        "All running clocks are within a tenth of a millisecond of the grandmaster's.",
        |seen| {
            let slaves = || seen.ids().filter_map(|node| Some((node, slave(seen, node)?)));
            let is_close = |(node, slave): (NodeId, &Slave)| {
                slave.last.is_some() && error_us(seen, node, slave).abs() <= CLOSE_US
            };
            (slaves().count() > 0 && slaves().all(is_close)).then(Bindings::default)
        },
    ),
    Fact::detail("measured", "Node {node} measures an offset of {offset}.", |seen| {
        let (node, measured) = measured(seen)?;
        Some(Bindings::node(node).with("offset", signed_ms(measured.offset_us)))
    }),
    Fact::detail(
        "wrongly-measured",
        "Node {node} measures an offset of {offset}, off by {error}.",
        |seen| {
            let (node, measured) = measured(seen)?;
            let error_us = measured.offset_us - true_offset_us(seen, node);
            (error_us.abs() > CLOSE_US).then(|| {
                Bindings::node(node)
                    .with("offset", signed_ms(measured.offset_us))
                    .with("error", ms(error_us.abs()))
            })
        },
    ),
];

/// How far a slave's oscillator is ahead of the master's clock.
pub fn true_offset_us(cluster: &Cluster<'_, Ptp>, node: NodeId) -> i64 {
    cluster.world().clock_us(node) - cluster.world().clock_us(MASTER)
}

/// How far its clock is, with the correction.
pub fn error_us(cluster: &Cluster<'_, Ptp>, node: NodeId, slave: &Slave) -> i64 {
    true_offset_us(cluster, node) + slave.correction.at(cluster.world().clock_us(node))
}

/// The exchange that this step completed.
fn measured(seen: &Transition<'_, Ptp>) -> Option<(NodeId, Measured)> {
    let (id, packet) = seen.delivered()?;
    let measured = slave(seen, id.to)?.last?;
    let is_it = matches!(packet.body, Body::DelayResp(_))
        && (measured.number, measured.times[2]) == (packet.number, packet.request);
    is_it.then_some((id.to, measured))
}
