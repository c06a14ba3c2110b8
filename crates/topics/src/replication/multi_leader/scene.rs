//! The basket that each leader shows, above the versions that it is merged from.

use super::MultiLeader;
use super::basket::Basket;
use super::ghost::Ghost;
use super::show::replicas;
use crate::common::scene::{asking, hue, places};
use engine::sim::scene::{Fill, Knob, Piece, Scene, Seat, Typing};
use engine::sim::{Cluster, NodeId, Tone, list};

pub fn scene(cluster: &Cluster<'_, MultiLeader>, ghost: &Ghost) -> Scene {
    let mut scene = Scene::default();
    for (node, replica) in replicas(cluster) {
        let (shown, versions) =
            (replica.shown(node, cluster.params()), Vec::from_iter(replica.versions.values()));
        let is_back = |item: &String| {
            ghost.removed.contains(item) && versions.iter().any(|one| !one.items.contains(item))
        };
        let items = shown.iter().map(|item| {
            let id = item
                .bytes()
                .fold(0_u32, |sum, byte| sum.wrapping_mul(31).wrapping_add(byte.into()));
            Piece::new(id, item, hue(id)).filled_if(!is_back(item), Fill::Harm)
        });
        scene.put(Seat::Node(node), places(items, shown.len().max(2)).label("its basket"));
        let label = if versions.len() > 1 { "the versions merged" } else { "its only version" };
        scene.put(
            Seat::Node(node),
            places(versions.iter().copied().map(version), versions.len().max(1)).label(label),
        );
        scene.harms.extend(
            shown
                .iter()
                .find(|item| is_back(item))
                .map(|item| (node, format!("removed {item} is back"))),
        );
    }
    let presses = [
        asking("Add at node 1", NodeId(1), "add"),
        asking("Remove at node 0", NodeId(0), "remove"),
    ];
    scene.knobs.push(Knob::Typing(Typing::default().label("An item").presses(presses)));
    scene
}

fn version(Basket { items, stamp: (_, by, number) }: &Basket) -> Piece {
    Piece::new((u64::from(*number) << 16) + u64::from(*by), list(items, "empty"), Tone::Neutral)
        .under(format!("by node {by}"))
}
