//! The posts that each node has read, in its own order, and behind them those that it holds back.

use crate::common::scene::{asking, hue, latest, meaning, put_filled};
use crate::vector_clocks::broadcast::spec::causes::{Causes, differ};
use crate::vector_clocks::broadcast::{Broadcast, Post};
use engine::sim::scene::{Fill, Knob, Piece, Scene, Typing};
use engine::sim::{Cluster, NodeId};

/// How many posts a node shows.
const POSTS_SHOWN: usize = 3;

pub fn scene(cluster: &Cluster<'_, Broadcast>, causes: &Causes) -> Scene {
    let mut scene = Scene::default();
    let piece = |Post { id, text, .. }: &Post| {
        Piece::new((u64::from(id.k) << 16) + u64::from(id.author.0), text, hue(id.author.0))
    };
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let shown = disk.read.iter().enumerate().skip(disk.read.len().saturating_sub(POSTS_SHOWN));
        let read = shown.map(|(at, post)| {
            let is_early = causes.early(&disk.read[..=at], at, |_| true).is_some();
            piece(post).text(format!("{}. {}", at + 1, post.text)).filled_if(!is_early, Fill::Harm)
        });
        let held = disk.held.iter().map(|post| piece(post).fill(Fill::Outline));
        let posts = latest(read.chain(held), POSTS_SHOWN);

        if posts.pieces.iter().any(|post| post.fill == Fill::Harm) {
            scene.harms.push((node, "read a post too early".to_owned()));
        }
        put_filled(&mut scene, node, posts);
    }

    if let (Some(([one, other], _)), true) = (differ(cluster), scene.harms.is_empty()) {
        scene.harms.push((other, format!("order differs from node {one}")));
    }
    scene.legend = vec![
        meaning(hue(0_u8), Fill::Solid, "read, in this order"),
        meaning(hue(0_u8), Fill::Outline, "held back"),
    ];
    let posting = |node: u16| asking(format!("Post at node {node}"), NodeId(node), "post");
    scene.knobs.push(Knob::Typing(
        Typing::default().label("A post").presses([0, cluster.nodes() - 1].map(posting)),
    ));
    scene
}
