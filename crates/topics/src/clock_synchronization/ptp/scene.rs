//! Each clock's face, and the packets that wait in the switch.

use super::show::readings;
use super::{Body, Ptp, SWITCH, Volatile};
use crate::clock_synchronization::face::face;
use crate::common::scene::{hue, latest, put_filled, put_some};
use engine::sim::Cluster;
use engine::sim::scene::{Piece, Scene};

/// How many packets the switch shows.
const PACKETS_SHOWN: usize = 2;

pub fn scene(cluster: &Cluster<'_, Ptp>) -> Scene {
    let mut scene = Scene::default();
    for (node, reading) in cluster.ids().zip(readings(cluster)) {
        put_some(&mut scene, node, reading.map(|reading| face(node, reading)));
    }

    if let Some(Volatile::Switch(held)) = cluster.memory(SWITCH) {
        let packets = held.iter().map(|(place, held)| {
            let kind = match held.packet.body {
                Body::Sync(_) => "Sync",
                Body::DelayReq => "request",
                Body::DelayResp(_) => "response",
            };
            Piece::new(*place, kind, hue(held.packet.slave.0))
        });
        let label = format!("{} held up", held.len());
        put_filled(&mut scene, SWITCH, latest(packets, PACKETS_SHOWN).label(label));
    }
    scene
}
