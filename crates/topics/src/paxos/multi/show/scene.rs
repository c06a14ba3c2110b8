//! Each node's log, slot by slot: solid where it knows what is chosen, and open where it has a gap.

use super::tone;
use crate::common::quorum::quorum;
use crate::common::scene::{asking, dress_messages, dress_nodes, meaning};
use crate::paxos::multi::params::PHASE_1;
use crate::paxos::multi::{Message, Multi, Phase, Stable};
use engine::sim::scene::{Fill, Knob, Log, Look, Piece, Scene, Seat, Symbol};
use engine::sim::{Cluster, Tone};

/// How many slots before the last are described. No stage has room for more.
const SLOTS_MAX: u32 = 24;

pub fn scene(cluster: &Cluster<'_, Multi>) -> Scene {
    let mut scene = Scene::default();
    let disks = || cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?)));
    let last = |disk: &Stable| {
        let last = disk.chosen.keys().next_back().max(disk.accepted.keys().next_back());
        last.copied().unwrap_or(disk.discarded)
    };
    let hidden = disks().map(|(_, disk)| last(disk)).max().unwrap_or(0).saturating_sub(SLOTS_MAX);
    for (node, disk) in disks() {
        let skipped = hidden.max(disk.discarded).min(last(disk));
        let slots = (skipped + 1..=last(disk)).map(|slot| {
            let piece = match (disk.chosen.get(&slot), disk.accepted.get(&slot)) {
                (Some(value), _) => Piece::new(slot, value, tone(*value)),
                (None, Some(accepted)) => {
                    Piece::new(slot, accepted.value, tone(accepted.value)).fill(Fill::Outline)
                }
                (None, None) => Piece::new(slot, "?", Tone::Neutral).fill(Fill::Empty),
            };
            piece.under(slot.to_string())
        });
        let log = Log::default().skipped(skipped as usize).pieces(Vec::from_iter(slots));
        let phase =
            cluster.memory(node).and_then(|memory| memory.own.as_ref()).map(|own| &own.phase);
        let note = match phase {
            Some(Phase::Preparing { promises, .. }) => Some(format!(
                "{} of {} promised (needs {})",
                promises.len(),
                cluster.nodes(),
                quorum(cluster.params(), PHASE_1, cluster.nodes())
            )),
            Some(Phase::Leading(_)) => {
                scene.knobs = vec![Knob::Press(
                    asking(format!("Append at node {node}"), node, "append").writes_anew(true),
                )];
                None
            }
            None => None,
        };
        scene.put(Seat::Node(node), log.note(note.unwrap_or_default()));
    }
    dress(&mut scene, cluster);
    scene.legend = vec![
        meaning(Tone::Series(0), Fill::Solid, "known to be chosen"),
        meaning(Tone::Series(0), Fill::Outline, "accepted"),
        meaning(Tone::Neutral, Fill::Empty, "a gap"),
        meaning(Tone::Neutral, Fill::Solid, "–: a no-op"),
    ];
    scene
}

/// Only values have colors. The crown shows who leads.
fn dress(scene: &mut Scene, cluster: &Cluster<'_, Multi>) {
    let gray = || Look::default().tone(Tone::Neutral);
    dress_nodes(scene, cluster, |_, _, _| gray());
    dress_messages(scene, cluster, |_, message| match message {
        Message::Accept { value, .. } => Look::default().tone(tone(*value)),
        Message::Accepted(..) => gray().symbol(Symbol::Tick),
        Message::Heartbeat(..) => gray().symbol(Symbol::Heart),
        _ => gray(),
    });
}
