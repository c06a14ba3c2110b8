//! The requests as people in line at their servers, with those for the hot key in a color of their own.

use super::{BALANCER, Balancing, HOT, Volatile, params};
use crate::consistent_hashing::placement::METHODS;
use engine::sim::scene::{Line, Lines, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId, Tone};

pub fn scene(cluster: &Cluster<'_, Balancing>) -> Scene {
    let method = METHODS.get(params::method(cluster.params()) as usize).copied().unwrap_or("");
    let servers = cluster.ids().filter(|node| *node != BALANCER);
    let lines = Lines::default()
        .sources([(BALANCER, method.to_owned())])
        .lines(Vec::from_iter(servers.map(|node| line(cluster, node))))
        .legend([
            (Tone::Leader, format!("asks for key {HOT}")),
            (Tone::Follower, "asks for another key".to_owned()),
        ]);
    let mut scene = Scene::default();
    scene.put(Seat::Board, lines);
    scene
}

fn line(cluster: &Cluster<'_, Balancing>, node: NodeId) -> Line {
    let is_out = super::desk(cluster).is_some_and(|desk| desk.out.contains(&node));
    let line = Line::default().node(node).note(if is_out { "is out" } else { "" });
    let Some(Volatile::Server(server)) = cluster.memory(node) else { return line };
    let mut requests = server.queue.iter().map(|(number, key)| {
        Piece::new(*number, "", if *key == HOT { Tone::Leader } else { Tone::Follower })
    });
    line.served(requests.next()).waiting(Vec::from_iter(requests))
}
