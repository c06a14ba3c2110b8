//! Rank decides: the higher nodes that a node asks or has given up on, and whom the others follow.

use crate::common::scene::{hue, of_node, put_some, single};
use crate::leader_election::bully::params::ASK_HIGHER;
use crate::leader_election::bully::{Bully, Procedure, Status, Volatile, is_coordinator};
use engine::sim::scene::{Fill, Piece, Scene, Slots};
use engine::sim::{Cluster, NodeId};

pub fn scene(cluster: &Cluster<'_, Bully>) -> Scene {
    let mut scene = Scene::default();
    for (node, _, memory) in cluster.up() {
        put_some(&mut scene, node, standing(cluster, memory));

        let rival = cluster.up().find(|(other, _, its)| *other != node && is_coordinator(its));
        if let Some((rival, ..)) = rival.filter(|_| is_coordinator(memory)) {
            scene.harms.push((node, format!("node {rival} leads too")));
        }
    }
    scene
}

fn standing(cluster: &Cluster<'_, Bully>, memory: &Volatile) -> Option<Slots> {
    if memory.procedure == Procedure::AskHigher {
        return Some(ranks(cluster, memory.i, Fill::Outline).label("anybody higher?"));
    }

    if is_coordinator(memory) || memory.procedure.is_election() {
        let why = if memory.i.0 + 1 == cluster.nodes() {
            "highest of all"
        } else if cluster.params().on(ASK_HIGHER) {
            "no reply above"
        } else {
            "did not ask them"
        };
        return Some(ranks(cluster, memory.i, Fill::Struck).label(why));
    }

    let coordinator = memory.c.filter(|_| memory.s != Status::Election)?;
    let words = format!("follows node {coordinator}");
    Some(single(Piece::new(coordinator.0, words, hue(coordinator.0))))
}

/// A node's own number, and the higher ones in this fill.
fn ranks(cluster: &Cluster<'_, Bully>, node: NodeId, higher: Fill) -> Slots {
    let ranks = cluster.ids().skip(node.index());
    let pieces = ranks.map(|other| of_node(other).filled_if(other == node, higher));
    Slots::default().pieces(Vec::from_iter(pieces)).is_round(true)
}
