//! What each member thinks of every member, with the incarnation that decides between two opinions.

use super::Swim;
use super::news::State;
use crate::common::scene::{meaning, pausing};
use engine::sim::scene::{Fill, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

pub fn scene(cluster: &Cluster<'_, Swim>) -> Scene {
    let mut scene = Scene::default();
    for (node, disk, memory) in cluster.up() {
        let opinion = |other: NodeId| {
            let news = memory.members.get(&other).filter(|_| other != node);
            let (state, incarnation) = news
                .map_or((State::Alive, disk.incarnation), |news| (news.state, news.incarnation));
            let (tone, fill) = match state {
                State::Alive if incarnation > 0 => (Tone::Good, Fill::Solid),
                State::Alive => (Tone::Neutral, Fill::Solid),
                State::Suspected => (Tone::Bad, Fill::Solid),
                State::Dead => (Tone::Bad, Fill::Struck),
            };
            let piece = Piece::new(other.0, format!("node {other}"), tone);
            match cluster.disk(other).map(|its| its.incarnation) {
                Some(own) if state == State::Suspected && own > incarnation => {
                    piece.under(format!("{incarnation} loses to {own}")).fill(Fill::Outline)
                }
                _ => piece.under(format!("incarnation {incarnation}")).fill(fill),
            }
        };
        scene.put(
            Seat::Node(node),
            Slots::default().pieces(Vec::from_iter(cluster.ids().map(opinion))),
        );
    }
    scene.legend = vec![
        meaning(Tone::Neutral, Fill::Solid, "thought alive"),
        meaning(Tone::Bad, Fill::Solid, "suspected"),
        meaning(Tone::Bad, Fill::Outline, "outdated suspicion"),
        meaning(Tone::Good, Fill::Solid, "alive again"),
        meaning(Tone::Bad, Fill::Struck, "declared dead"),
    ];
    scene.knobs.push(pausing(cluster, NodeId(cluster.nodes() - 1)));
    scene
}
