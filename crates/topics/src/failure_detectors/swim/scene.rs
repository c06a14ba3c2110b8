//! Whom each node probes, and the detour of an answer that came by a helper.

use super::{Message, Probe, Swim};
use crate::common::scene::{arrived, crashing, single};
use crate::failure_detectors::scene::false_positives;
use engine::sim::scene::{Fill, Piece, Region, Scene, Seat};
use engine::sim::{Cluster, NodeId, Tone, Trace};

pub fn scene(cluster: &Cluster<'_, Swim>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    for (node, _, memory) in cluster.up() {
        if let Some(probe) = memory.probe {
            scene.put(Seat::Node(node), single(probed(probe)));
        }
        let harm = false_positives(cluster, memory.suspected.iter().copied());
        scene.harms.extend(harm.map(|words| (node, words)));
    }

    scene.regions.extend(arrived::<Swim>(trace).find_map(|(_, flight, message)| {
        let (Message::Ack { asker, target, period }, helper) = (*message, flight.id.from) else {
            return None;
        };
        let is_detour =
            flight.id.to == asker && helper != target && cluster.disk(asker)?.period == period;
        is_detour.then(|| {
            Region::default().nodes([asker, helper, target]).tone(Tone::Good).label("the detour")
        })
    }));
    scene.knobs.push(crashing(cluster, NodeId(cluster.nodes() - 1)));
    scene
}

fn probed(Probe { target, answer }: Probe) -> Piece {
    let piece = Piece::new(target.0, format!("pinged node {target}"), Tone::Neutral);
    match answer {
        None => piece.under("no answer yet").fill(Fill::Outline),
        Some(answer) if answer.by == target => piece.under("it answered"),
        Some(answer) => piece.under(format!("answer via node {}", answer.by)).tone(Tone::Good),
    }
}
