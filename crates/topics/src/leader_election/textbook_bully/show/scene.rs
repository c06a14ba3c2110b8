//! Rank decides: the higher nodes that a node asks or has given up on, and whom the others follow.

use crate::common::scene::{hue, of_node, put_some, single};
use crate::leader_election::textbook_bully::params::ASK_HIGHER;
use crate::leader_election::textbook_bully::{Phase, TextbookBully, Volatile};
use engine::sim::scene::{Fill, Piece, Scene, Slots};
use engine::sim::{Cluster, NodeId};

type Nodes<'a> = Cluster<'a, TextbookBully>;

pub fn scene(cluster: &Nodes<'_>) -> Scene {
    let mut scene = Scene::default();
    for (node, _, memory) in cluster.up() {
        put_some(&mut scene, node, standing(cluster, memory));

        let rival = cluster.up().find(|(other, _, its)| *other != node && its.is_coordinator());
        if let Some((rival, ..)) = rival.filter(|_| memory.is_coordinator()) {
            scene.harms.push((node, format!("node {rival} leads too")));
        }
    }
    scene
}

fn standing(cluster: &Nodes<'_>, memory: &Volatile) -> Option<Slots> {
    if memory.phase == Phase::Asking {
        return Some(ranks(cluster, memory.me, Fill::Outline).label("anybody higher?"));
    }

    if memory.is_coordinator() {
        let why = if memory.me.0 + 1 == cluster.nodes() {
            "highest of all"
        } else if cluster.params().on(ASK_HIGHER) {
            "no OK from above"
        } else {
            "did not ask them"
        };
        return Some(ranks(cluster, memory.me, Fill::Struck).label(why));
    }

    let coordinator = memory.coordinator?;
    let words = format!("follows node {coordinator}");
    Some(single(Piece::new(coordinator.0, words, hue(coordinator.0))))
}

/// A node's own number, and the higher ones in this fill.
fn ranks(cluster: &Nodes<'_>, node: NodeId, higher: Fill) -> Slots {
    let ranks = cluster.ids().skip(node.index());
    let pieces = ranks.map(|other| of_node(other).filled_if(other == node, higher));
    Slots::default().pieces(Vec::from_iter(pieces)).is_round(true)
}
