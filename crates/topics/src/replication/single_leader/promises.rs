//! What the promises of a single leader assume, and when writes go on.

use super::SingleLeader;
use super::failover::needed_to_take_over;
use super::ghost::{KEPT, MATCH, latest_leader};
use super::params::{HEARTBEAT, PATIENCE, WAIT_FOR, wait_for};
use crate::common::absence::present;
use crate::common::quorum_register::reached;
use crate::common::reach::why_no_quorum;
use crate::replication::pace::{slower_than, steady};
use engine::sim::{Assumption, Liveness, World};

const LEADS: &str = "leader-answers";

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
.despite_down(|params, nodes| {
    nodes - needed_to_take_over(params, nodes).max(wait_for(params, nodes).max(1) + 1)
})
.despite_cut()
.stuck_when(why_stuck)
.behind_when(why_behind)];

fn why_behind(world: &World) -> Option<&'static str> {
    let nodes = world.nodes();
    let copies = wait_for(world.params(), nodes) + 1;
    if why_no_quorum(world, nodes, copies).is_some() {
        return Some("a leader would have too few followers");
    }

    if let Some((leader, ..)) = latest_leader(&world.cluster()) {
        return (present(world, leader, 0..nodes) < copies)
            .then_some("the leader can't make enough copies");
    }
    let logs = needed_to_take_over(world.params(), nodes);
    Some(match why_no_quorum(world, nodes, logs) {
        Some(_) => "too few nodes are there to replace the leader",
        None => "there is no leader",
    })
}

fn why_stuck(world: &World) -> Option<&'static str> {
    let (params, nodes) = (world.params(), world.nodes());
    let most = reached(world, nodes).max().unwrap_or(0);
    if most <= wait_for(params, nodes).max(1) {
        Some("a leader would have too few followers")
    } else if most < needed_to_take_over(params, nodes) {
        Some("too few nodes are there to replace the leader")
    } else {
        slower_than(world, params.us(PATIENCE) / 2)
    }
}
