//! Whom each node probes, and the detour of an answer that came by a helper.

use crate::common::scene::{arrived, crashing, dress_messages, single};
use crate::failure_detectors::show::{false_positives, suspecting};
use crate::failure_detectors::swim::{Message, Probe, Swim};
use engine::sim::scene::{Fill, Look, Piece, Region, Scene, Seat, Symbol};
use engine::sim::{Cluster, NodeId, Tone, Trace};

pub fn scene(cluster: &Cluster<'_, Swim>, trace: &Trace) -> Scene {
    let mut scene = Scene::default();
    for (node, _, memory) in cluster.up() {
        if let Some(probe) = memory.probe {
            scene.put(Seat::Node(node), single(probed(probe)));
        }
        scene.node_looks.push((node, suspecting(cluster, memory.suspected.iter().copied())));
        let harm = false_positives(cluster, memory.suspected.iter().copied());
        scene.harms.extend(harm.map(|words| (node, words)));
    }
    dress_messages(&mut scene, cluster, |_, message| {
        let is_answer = matches!(message, Message::Ack { .. });
        Look::default().symbol(if is_answer { Symbol::Heart } else { Symbol::Question })
    });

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
    if scene.regions.is_empty() {
        scene.regions.extend(helped_in_vain(cluster, trace));
    }
    scene.knobs.push(crashing(cluster, NodeId(cluster.nodes() - 1)));
    scene
}

/// A node whose last probe has failed, with the helpers that it asked.
fn helped_in_vain(cluster: &Cluster<'_, Swim>, trace: &Trace) -> Option<Region> {
    let mut requests = arrived::<Swim>(trace).filter_map(|(_, flight, message)| {
        let Message::PingReq { target, period } = *message else { return None };
        let asker = flight.id.from;
        let has_failed = cluster.disk(asker)?.period == period + 1
            && cluster.memory(asker)?.suspected.contains(&target);
        has_failed.then_some((flight.id, target))
    });
    let (last, target) = requests.next()?;

    let mut nodes = vec![last.from, last.to];
    nodes.extend(requests.filter(|(id, _)| id.from == last.from).map(|(id, _)| id.to));
    let label = format!("node {} and helpers tried node {target}", last.from);
    Some(Region::default().nodes(nodes).tone(Tone::Candidate).label(label))
}

fn probed(Probe { target, answer }: Probe) -> Piece {
    let piece = Piece::new(target.0, format!("pinged node {target}"), Tone::Neutral);
    match answer {
        None => piece.under("no answer yet").symbol(Symbol::Question).fill(Fill::Outline),
        Some(answer) if answer.by == target => {
            piece.under("it answered").symbol(Symbol::Heart).tone(Tone::Follower)
        }
        Some(answer) => piece.under(format!("answer via node {}", answer.by)).tone(Tone::Good),
    }
}
