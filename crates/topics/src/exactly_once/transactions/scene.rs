//! The epoch that each worker believes in, above the topic with the epoch of each record.

use super::invariants::fates;
use super::show::sign;
use super::{BROKER, Item, Record, Transactions};
use crate::common::scene::{hue, meaning, pausing, places};
use engine::sim::scene::{Fill, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId, Tone};

/// How many records are shown.
const RECORDS_SHOWN: usize = 10;

pub fn scene(cluster: &Cluster<'_, Transactions>) -> Scene {
    let mut scene = Scene::default();
    let Some(broker) = cluster.disk(BROKER) else { return scene };
    let epoch = |epoch: u32| Piece::new(epoch, format!("epoch {epoch}"), hue(epoch));
    scene.put(Seat::Node(BROKER), places([epoch(broker.epoch)], 1));
    for (node, _, memory) in cluster.up().filter(|(node, ..)| *node != BROKER) {
        let work = memory.work.as_ref();
        let own = work.map(|work| {
            epoch(work.epoch).under(if work.epoch < broker.epoch { "replaced" } else { "" })
        });
        scene.put(Seat::Node(node), places(own, 1));
    }
    let (mut committed, mut twice): (Vec<Record>, _) = (Vec::new(), None);
    let mut pieces = Vec::new();
    for (place, (item, fate)) in (0_u64..).zip(fates(&broker.topic)) {
        let Item::Record(record) = item else { continue };
        let is_again = committed
            .iter()
            .any(|other| (other.transfer, other.side) == (record.transfer, record.side));
        let fill = match fate {
            None => Fill::Outline,
            Some(Item::Commit) if is_again => Fill::Harm,
            Some(Item::Commit) => Fill::Solid,
            Some(_) => Fill::Struck,
        };
        committed.extend((fill == Fill::Solid).then_some(record));
        twice = twice.or((fill == Fill::Harm).then_some(record.transfer));
        pieces.push(
            Piece::new(place, sign(record), hue(record.epoch))
                .under(format!("epoch {}", record.epoch))
                .fill(fill),
        );
    }
    scene.put(
        Seat::Board,
        places(pieces, RECORDS_SHOWN).label("the topic: a debit and a credit for each transfer"),
    );
    scene
        .harms
        .extend(twice.map(|transfer| (BROKER, format!("transfer {transfer} committed twice"))));
    scene.legend = vec![
        meaning(hue(1_u8), Fill::Solid, "committed"),
        meaning(hue(1_u8), Fill::Outline, "open"),
        meaning(Tone::Neutral, Fill::Struck, "aborted"),
    ];
    scene.knobs.push(pausing(cluster, NodeId(1)));
    scene
}
