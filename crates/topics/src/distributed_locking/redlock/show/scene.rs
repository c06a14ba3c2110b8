//! Each master's key as it drains by that master's clock, and the majority of each client that holds the lock.

use crate::common::scene::{clock_at, put_some};
use crate::common::text::seconds;
use crate::distributed_locking::protocol::{Locked, Memory};
use crate::distributed_locking::redlock::{Redlock, masters};
use crate::distributed_locking::show::{held, scene};
use engine::sim::scene::{Level, Region, Scene, Seat};
use engine::sim::{Cluster, NodeId, Trace};

/// A clock that is this far ahead has jumped.
const JUMP_US: i64 = 500_000;

pub fn scene(cluster: &Cluster<'_, Locked<Redlock>>, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = scene::scene(cluster, trace, now_us);
    let all = masters(cluster.nodes());
    for (node, _, memory) in cluster.up() {
        let clock_us = clock_at(cluster, node, now_us);
        match memory {
            Memory::Keeper(master) => {
                let key = master
                    .key
                    .map(|key| scene::lease(cluster, key.client, key.expires_us - clock_us));
                put_some(&mut scene, node, key);
                let ahead_us = clock_us - now_us.cast_signed();
                scene.harms.extend(
                    (ahead_us >= JUMP_US)
                        .then(|| (node, format!("clock {} ahead", seconds(ahead_us)))),
                );
            }
            Memory::Client(job, asking) if job.has_lock() => {
                let holds =
                    |memory: &Memory<_, _>| memory.client().is_some_and(|(job, _)| job.has_lock());
                if let Some((rival, ..)) =
                    cluster.up().find(|(other, _, its)| *other != node && holds(its))
                {
                    scene
                        .harms
                        .push((node, format!("{} holds it too", cluster.names().short(rival))));
                }

                scene.regions.extend(majority(cluster, node, &asking.yes));
            }
            Memory::Client(_, asking) if asking.counting => {
                let yes = asking.yes.len();
                let count = Level::default().label("masters").says(format!("{yes} of {all}"));
                scene.put(
                    Seat::Node(node),
                    count.share(yes as f64 / f64::from(all)).tone(held(node).tone),
                );
            }
            _ => {}
        }
    }
    scene
}

/// Those of the masters that said yes to a client which still have its key.
fn majority(
    cluster: &Cluster<'_, Locked<Redlock>>,
    client: NodeId,
    said_yes: &[NodeId],
) -> Option<Region> {
    let has_key = |node: &NodeId| match cluster.memory(*node) {
        Some(Memory::Keeper(master)) => master.key.is_some_and(|key| key.client == client),
        _ => false,
    };
    let holding = Vec::from_iter(said_yes.iter().copied().filter(has_key));
    if holding.is_empty() {
        return None;
    }

    let count = format!("{} of {}", holding.len(), masters(cluster.nodes()));
    let name = cluster.names().short(client);
    let label = if holding.len() == said_yes.len() {
        format!("{count} said yes to {name}")
    } else {
        format!("{count} still held by {name}")
    };
    Some(Region::default().nodes(holding).tone(held(client).tone).label(label))
}
