//! In a small cluster: which version each node holds, and a tombstone's time as it runs out.

use crate::common::scene::{asking, clock_at, crashing, hue, latest, single};
use crate::common::text::seconds;
use crate::gossip::epidemic::Epidemic;
use crate::gossip::epidemic::entry::{Entry, Key};
use crate::gossip::epidemic::params::{CHECKSUMS, KEEP};
use crate::gossip::epidemic::spec::story::Story;
use engine::sim::scene::{Fill, Knob, Level, Piece, Scene, Seat, Seats, Staging};
use engine::sim::{Cluster, NodeId, Tone};

/// More nodes than this have no room for drawings.
pub const NODES_MAX: u16 = 9;
/// How many keys a node shows.
const KEYS_SHOWN: usize = 2;

pub fn staging(nodes: u16) -> Staging {
    if nodes <= NODES_MAX {
        Staging::default().seats(Seats::Inside(92, 32)).has_knobs(true)
    } else {
        Staging::default()
    }
}

pub fn scene(cluster: &Cluster<'_, Epidemic>, story: &Story, now_us: u64) -> Scene {
    let (mut scene, revived) = (Scene::default(), story.revived());
    let keep_us = cluster.params().us(KEEP).cast_signed();
    for (node, disk) in cluster.ids().filter_map(|node| Some((node, cluster.disk(node)?))) {
        let entries = Vec::from_iter(disk.database.iter().map(|(key, kept)| (*key, &kept.entry)));
        let is_back = |key: Key, entry: &Entry| {
            revived.is_some_and(|(_, back)| back == key)
                && entry.value.is_some()
                && story.latest > Some((key, entry.version))
        };
        if let [(key, Entry { value: None, written_us, .. })] = entries[..] {
            let left_us = (written_us + keep_us - clock_at(cluster, node, now_us)).max(0);
            let level = Level::default().label(format!("{key} deleted")).says(seconds(left_us));
            scene.put(
                Seat::Node(node),
                level.share(left_us as f64 / keep_us.max(1) as f64).tone(Tone::Candidate),
            );
            scene.flows = true;
            continue;
        }
        if entries.is_empty() && story.has_dropped_tombstone(node) {
            let gone = Piece::new(0_u8, "tombstone", Tone::Neutral).under("forgotten");
            scene.put(Seat::Node(node), single(gone.fill(Fill::Outline)));
            continue;
        }

        let pieces = entries.iter().map(|(key, entry)| {
            let number = entry.version.number;
            let id = (u64::from(number) << 32) + u64::from(*key);
            let piece = Piece::new(id, entry.under(*key), hue(number));
            if story.was_written(*key, entry.version) {
                piece
                    .under(format!("version {number}"))
                    .filled_if(!is_back(*key, entry), Fill::Harm)
            } else {
                piece.under("garbled version").fill(Fill::Harm)
            }
        });
        scene.put(Seat::Node(node), latest(pieces, KEYS_SHOWN));
    }
    scene.harms.extend(revived.map(|(node, key)| (node, format!("deleted {key} is back"))));
    scene.knobs.extend([
        Knob::Press(asking("Delete x at node 0", NodeId(0), "delete")),
        crashing(cluster, NodeId(cluster.nodes() - 1)),
    ]);
    if !cluster.params().on(CHECKSUMS) && cluster.nodes() > 2 {
        scene.knobs.push(Knob::Press(asking("Flip a bit at node 2", NodeId(2), "flip-bit")));
    }
    scene
}
