//! The line of znodes at the service, and at each client its own place in that line.

use crate::common::scene::{hue, put_filled, single};
use crate::leader_election::ephemeral::spec::{client, name, service};
use crate::leader_election::ephemeral::state::Writes;
use crate::leader_election::ephemeral::{Ephemeral, SERVICE};
use engine::sim::Cluster;
use engine::sim::scene::{Fill, Piece, Scene, Seat, Slots};

/// How many znodes the service shows, from the lowest.
const ZNODES_SHOWN: usize = 4;

pub fn scene(cluster: &Cluster<'_, Ephemeral>, writes: &Writes) -> Scene {
    let mut scene = Scene::default();
    let Some(disk) = service(cluster) else { return scene };
    let line = disk.znodes.iter().take(ZNODES_SHOWN);
    let line = line.map(|(znode, data)| Piece::new(*znode, name(*znode), hue(data.owner.0)));
    let label = format!("first of {} leads", disk.znodes.len());
    put_filled(&mut scene, SERVICE, Slots::default().pieces(Vec::from_iter(line)).label(label));
    match writes.all_stale.as_slice() {
        [] => {}
        [(node, _)] => scene.harms.push((SERVICE, format!("took node {node}’s stale write"))),
        all => scene.harms.push((SERVICE, format!("took {} stale writes", all.len()))),
    }

    for (node, client) in cluster.up().filter_map(|(node, _, memory)| Some((node, client(memory)?)))
    {
        let Some(znode) = client.znode else { continue };
        let is_deleted = !disk.znodes.contains_key(&znode);
        let own = Piece::new(znode, name(znode), hue(node.0));
        let own = match client.watches() {
            _ if is_deleted => own.under("deleted").fill(Fill::Struck),
            Some(watched) => own.under(format!("watches {}", name(watched))),
            None if client.leads() => own.under("first in line"),
            None => own,
        };
        scene.put(Seat::Node(node), single(own));

        let watched = client.watches().and_then(|watched| disk.znodes.get(&watched));
        if is_deleted && client.leads() {
            scene.harms.push((node, "still thinks it leads".to_owned()));
        } else if watched.is_some_and(|watched| Some(watched.session) == client.session) {
            scene.harms.push((node, "waits for itself".to_owned()));
        }
    }
    scene
}
