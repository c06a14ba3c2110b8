//! The requests as people in line at their servers, with those for the hot key in a color of their own.

use super::{BALANCER, Balancing, Desk, HOT, Volatile, params};
use crate::consistent_hashing::placement::circle::capacity;
use crate::consistent_hashing::placement::{METHODS, Method};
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
    let Some(desk) = super::desk(cluster) else { return Line::default().node(node) };
    let owns_hot_key =
        desk.placement.as_ref().and_then(|placement| placement.owner(HOT)) == Some(node);
    let most = bound(cluster, desk);
    let note = match (most, owns_hot_key) {
        _ if desk.out.contains(&node) => "is out".to_owned(),
        (Some(most), true) => format!("owns key {HOT}; at most {most}"),
        (Some(most), false) => format!("at most {most}"),
        (None, true) => format!("owns key {HOT}"),
        (None, false) => String::new(),
    };
    // The request that is being served counts too.
    let line = Line::default().node(node).note(note).room(most.map(|most| most.saturating_sub(1)));
    let Some(Volatile::Server(server)) = cluster.memory(node) else { return line };
    let mut requests = server.queue.iter().map(|(number, key)| {
        Piece::new(*number, "", if *key == HOT { Tone::Leader } else { Tone::Follower })
    });
    line.served(requests.next()).waiting(Vec::from_iter(requests))
}

/// With bounded loads, how many requests a server may have once the next one has come.
fn bound(cluster: &Cluster<'_, Balancing>, desk: &Desk) -> Option<usize> {
    let (params, servers) = (cluster.params(), desk.placement.as_ref()?.members().len());
    let balls = u32::try_from(desk.open.len() + 1).ok()?;
    let most = capacity(params.count(params::EPSILON), balls, servers) as usize;
    (params::method(params) == Method::Bounded).then_some(most)
}
