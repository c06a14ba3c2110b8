//! The posts that each node has read, in its own order, and behind them those that it holds back.

use super::causes::{Causes, differ};
use super::{Broadcast, Post};
use crate::common::scene::{asking, hue, meaning, places, row};
use engine::sim::scene::{Drawing, Fill, Knob, Piece, Scene, Seat, Typing};
use engine::sim::{Cluster, NodeId, Tone};

/// How many posts a node shows.
const POSTS_SHOWN: usize = 3;

pub fn scene(cluster: &Cluster<'_, Broadcast>, causes: &Causes) -> Scene {
    let mut scene = Scene::default();
    let piece = |Post { id, text, .. }: &Post| {
        Piece::new((u64::from(id.k) << 16) + u64::from(id.author.0), text, hue(id.author.0))
            .under(format!("by node {}", id.author))
    };
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let early = causes.early(&disk.read, disk.read.len().saturating_sub(POSTS_SHOWN), |_| true);
        let is_early = |post: &Post| early.is_some_and(|(effect, _)| effect == post.id);
        let read = disk.read.iter().map(|post| piece(post).filled_if(!is_early(post), Fill::Harm));
        let held = disk.held.iter().map(|post| piece(post).fill(Fill::Outline));
        scene.put(
            Seat::Node(node),
            row([
                (5, places(read.chain(held), POSTS_SHOWN).is_stretched(true).into()),
                (2, Drawing::Blank),
            ]),
        );
        scene.harms.extend(early.map(|_| (node, "read before its cause".to_owned())));
    }
    if let (Some(([one, other], _)), true) = (differ(cluster), scene.harms.is_empty()) {
        scene.harms.push((other, format!("not node {one}\u{2019}s order")));
    }
    scene.legend = vec![
        meaning(hue(0_u8), Fill::Solid, "read, from left to right"),
        meaning(Tone::Neutral, Fill::Outline, "held back"),
    ];
    let posting = |node: u16| asking(format!("Post at node {node}"), NodeId(node), "post");
    scene.knobs.push(Knob::Typing(
        Typing::default().label("A post").presses([0, cluster.nodes() - 1].map(posting)),
    ));
    scene
}
