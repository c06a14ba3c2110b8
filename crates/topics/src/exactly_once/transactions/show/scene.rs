//! The topic with the epoch of each record, below the workers that write to it.

use crate::common::scene::{hue, latest, pausing};
use crate::exactly_once::transactions::spec::invariants::fates;
use crate::exactly_once::transactions::{BROKER, Item, Record, Transactions};
use engine::sim::scene::{Fill, Piece, Scene, Seat};
use engine::sim::{Cluster, NodeId};

/// How many records are shown. So many fit one row on a phone.
const RECORDS_SHOWN: usize = 6;

pub fn scene(cluster: &Cluster<'_, Transactions>) -> Scene {
    let mut scene = Scene::default();
    let Some(broker) = cluster.disk(BROKER) else { return scene };

    let records = Vec::from_iter(fates(&broker.topic).into_iter().filter_map(|(item, fate)| {
        let Item::Record(record) = item else { return None };
        Some((record, fate))
    }));
    let first = records.len().saturating_sub(RECORDS_SHOWN);
    let pieces = records.iter().enumerate().skip(first).map(|(place, (record, fate))| {
        let text = format!("{} {}", record.side, record.transfer);
        let piece = Piece::new(place as u64, text, hue(record.epoch));
        match fate {
            None => piece.under("open").fill(Fill::Outline),
            Some(Item::Commit) => piece
                .under(format!("epoch {}", record.epoch))
                .filled_if(flaw(&records, place).is_none(), Fill::Harm),
            Some(_) => piece.under("aborted").fill(Fill::Struck),
        }
    });
    scene.put(
        Seat::Board,
        latest(pieces, RECORDS_SHOWN).label("the last records in the broker’s topic"),
    );

    let harm = (0..records.len()).rev().find_map(|place| flaw(&records, place));
    scene.harms.extend(harm.map(|words| (BROKER, words)));
    for (node, _, memory) in cluster.up().filter(|(node, ..)| *node != broker.owner) {
        if memory.work.as_ref().is_some_and(|work| work.epoch < broker.epoch) {
            scene.harms.push((node, "replaced, and unaware".to_owned()));
        }
    }

    scene.knobs.push(pausing(cluster, NodeId(1)));
    scene
}

/// What is wrong with the record at this place, if it is committed. Each record comes with the marker
/// that ended its transaction.
fn flaw(records: &[(Record, Option<Item>)], place: usize) -> Option<String> {
    let (Record { transfer, side, .. }, Some(Item::Commit)) = *records.get(place)? else {
        return None;
    };
    let sides_before = |end: usize| {
        let committed = records.iter().take(end).filter(|(_, fate)| *fate == Some(Item::Commit));
        committed.filter(|(other, _)| other.transfer == transfer).map(|(other, _)| other.side)
    };

    if sides_before(place).any(|other| other == side) {
        return Some(format!("transfer {transfer} committed twice"));
    }
    let is_half = sides_before(records.len()).all(|other| other == side);
    is_half.then(|| format!("transfer {transfer} half committed"))
}
