//! The way of the last lookup through the files, and how many reads the lookups of absent keys cost.

use super::seen::{Seen, last};
use super::{Lsm, Visit};
use engine::sim::scene::{Drawing, Fill, Level, Piece, Scene, Seat, Slots};
use engine::sim::{Cluster, NodeId, Tone};

/// How many settings are compared.
const SAMPLES_SHOWN: usize = 2;

pub fn scene(cluster: &Cluster<'_, Lsm>, seen: &Seen) -> Scene {
    let (mut scene, lookup) = (Scene::default(), last(cluster));
    let file = |file: NodeId| {
        let piece = Piece::new(file.0, cluster.names().title(file), Tone::Neutral);
        match lookup.and_then(|lookup| lookup.path.iter().find(|(other, _)| *other == file)) {
            Some((_, Visit::Skipped)) => piece.under("filter says no").fill(Fill::Empty),
            Some((_, Visit::Wasted)) => piece.under("read in vain").tone(Tone::Bad),
            Some((_, Visit::Found)) => piece.under("found").tone(Tone::Good),
            Some((_, Visit::Reading)) | None => piece.fill(Fill::Empty),
        }
    };
    scene.put(
        Seat::Board,
        Slots::default()
            .pieces(Vec::from_iter(cluster.ids().skip(1).map(file)))
            .label("the last lookup"),
    );
    let levels =
        seen.samples.iter().skip(seen.samples.len().saturating_sub(SAMPLES_SHOWN)).map(|sample| {
            let reads = sample.reads as f64 / sample.lookups.max(1) as f64;
            let label = match sample.bits_per_key {
                0 => "an absent key, without filters".to_owned(),
                bits => format!("with {bits} bits per key"),
            };
            let level =
                Level::default().label(label).says(format!("{reads:.2} reads")).tone(Tone::Bad);
            Drawing::from(level.share(reads / f64::from(cluster.nodes() - 1)))
        });
    let levels = levels.chain(std::iter::repeat(Drawing::Blank)).take(SAMPLES_SHOWN);
    scene.put(Seat::Board, Drawing::Row(levels.map(|level| (1, level)).collect()));
    scene
}
