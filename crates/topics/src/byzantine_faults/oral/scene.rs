//! What each general was told, and by whom.

use super::path::Path;
use super::rules::weigh;
use super::show::{decisions, loyal, tone};
use super::{COMMANDER, Oral, params};
use crate::common::scene::asking;
use engine::sim::scene::{Fill, Knob, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

pub fn scene(cluster: &Cluster<'_, Oral>) -> Scene {
    let (mut scene, generals, settings) = (Scene::default(), cluster.nodes(), cluster.params());
    let (ordered, direct) = (params::order(settings), Path::from(COMMANDER));
    let is_loyal = loyal(cluster, COMMANDER).is_some();
    for (node, disk) in cluster.ids().skip(1).filter_map(|node| Some((node, cluster.disk(node)?))) {
        let said = cluster.ids().filter(|from| *from != node).filter_map(|from| {
            let path = if from == COMMANDER { direct } else { direct.via(from) };
            let piece = match disk.heard.get(&path) {
                None if disk.decided.is_none() => return None,
                None => Piece::new(from.0, "nothing", Tone::Neutral).fill(Fill::Empty),
                Some(None) => Piece::new(from.0, "forged", Tone::Bad).fill(Fill::Outline),
                Some(Some(said)) => {
                    let is_weighed = from != COMMANDER && disk.decided.is_some();
                    let order = if is_weighed {
                        weigh(&disk.heard, path, node, generals, params::relays(settings))
                    } else {
                        *said
                    };
                    Piece::new(from.0, order, tone(order))
                }
            };
            Some(piece.under(if from == COMMANDER {
                "direct".to_owned()
            } else {
                format!("via {from}")
            }))
        });
        scene.put(Seat::Node(node), Slots::default().pieces(Vec::from_iter(said)));
    }
    let first = decisions(cluster).next();
    for (node, order) in decisions(cluster) {
        match first {
            _ if is_loyal && order != ordered => {
                scene.harms.push((node, format!("{order}s, against its order")))
            }
            Some((other, its)) if !is_loyal && its != order => {
                scene.harms.push((node, format!("{order}s, unlike loyal {other}")))
            }
            _ => {}
        }
    }
    let traitor = cluster.ids().find(|node| params::is_traitor(settings, generals, *node));
    let victim = decisions_to_come(cluster).next();
    scene.knobs.extend(traitor.zip(victim).map(|(traitor, victim)| {
        let who = match traitor {
            COMMANDER => "The commander".to_owned(),
            _ => format!("Lieutenant {traitor}"),
        };
        Knob::Press(
            asking(format!("{who} tells {victim} to retreat"), traitor, "tell")
                .numbers([victim.0.into()]),
        )
    }));
    scene
}

/// The loyal lieutenants that a lie could still reach.
fn decisions_to_come(cluster: &Cluster<'_, Oral>) -> impl Iterator<Item = NodeId> {
    cluster
        .ids()
        .skip(1)
        .filter(|node| loyal(cluster, *node).is_some_and(|disk| disk.decided.is_none()))
}
