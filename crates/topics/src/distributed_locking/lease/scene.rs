//! The lease as the service sees it.

use super::{Lease, SERVICE, Timer};
use crate::common::scene::{places, time_left};
use crate::distributed_locking::protocol::Locked;
use crate::distributed_locking::scene;
use crate::distributed_locking::show::held;
use engine::sim::scene::{Level, Piece, Scene, Seat};
use engine::sim::{Cluster, Trace};

pub fn scene(cluster: &Cluster<'_, Locked<Lease>>, trace: &Trace, now_us: u64) -> Scene {
    let mut scene = scene::scene(cluster, trace, now_us);
    let holding = cluster.disk(SERVICE).and_then(|disk| disk.keeper()?.holding);
    let left_us = time_left(cluster, SERVICE, Timer::Expiry, now_us).map_or(i64::MAX, |(us, _)| us);
    let lease = holding.map(|holding| scene::lease(cluster, holding.client, left_us));
    scene.put(
        Seat::Node(SERVICE),
        lease.unwrap_or_else(|| Level::default().label("the lock is free")),
    );
    let token = holding.map(|holding| {
        Piece::new(holding.token, holding.token, held(holding.client).tone).under("token")
    });
    scene.put(Seat::Node(SERVICE), places(token, 1));
    scene
}
