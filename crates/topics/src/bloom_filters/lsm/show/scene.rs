//! The way of the last lookup through the files, and how many reads the lookups of absent keys cost.

use crate::bloom_filters::lsm::params::{BITS_PER_KEY, FILTERS, bits_asked};
use crate::bloom_filters::lsm::spec::seen::{Seen, filter_bytes, last};
use crate::bloom_filters::lsm::{Lsm, STORE, Visit};
use crate::common::text::several;
use engine::sim::scene::{Fill, Knob, Level, Piece, Scene, Seat, Slider, Slots};
use engine::sim::series::number;
use engine::sim::{Cluster, Tone};

pub fn scene(cluster: &Cluster<'_, Lsm>, seen: &Seen) -> Scene {
    let mut scene = Scene::default();
    let lookup = last(cluster);
    let files = lookup.iter().flat_map(|lookup| &lookup.path).map(|(file, visit)| {
        let piece = Piece::new(file.0, cluster.names().title(*file), Tone::Neutral);
        match visit {
            Visit::Skipped => piece.under("skipped").fill(Fill::Outline),
            Visit::Wasted => piece.under("in vain").tone(Tone::Bad),
            Visit::Found => piece.under("found").tone(Tone::Good),
            Visit::Reading => piece.under("reading"),
        }
    });
    let label = lookup.map(|lookup| format!("the last lookup, of key {}", lookup.key));
    scene.put(
        Seat::Board,
        Slots::default().pieces(Vec::from_iter(files)).label(label.unwrap_or_default()),
    );

    let unfiltered = f64::from(cluster.nodes() - 1);
    let level = |filters: &str, reads: f64| {
        let level = Level::default().label(format!("an absent key, {filters}")).tone(Tone::Bad);
        level.says(format!("{reads:.2} reads")).share(reads / unfiltered)
    };
    scene.put(Seat::Board, level("without filters", unfiltered));

    let bits = bits_asked(cluster.params());
    let sample = seen.samples.iter().find(|sample| sample.bits_per_key == bits);
    if let Some(sample) = sample.filter(|_| bits > 0) {
        let lookups = several(sample.lookups as usize, "lookup");
        let filters = format!("{} per key, in {lookups}", several(bits as usize, "bit"));
        scene.put(Seat::Board, level(&filters, sample.reads_each()));
    }

    scene.harms.extend(
        seen.wrong.map(|(key, file, _)| (STORE, format!("missed key {key} in file {file}"))),
    );
    if cluster.params().on(FILTERS) {
        scene.knobs.push(Knob::Slider(size(cluster)));
    }
    scene
}

/// The size of the filters, with its price.
fn size(cluster: &Cluster<'_, Lsm>) -> Slider {
    let bits = cluster.params().value(BITS_PER_KEY.index());
    Slider::default()
        .label("Bits per key")
        .param(BITS_PER_KEY.index())
        .range((1, 20, 1))
        .says(format!("{bits}: {} bytes", number(filter_bytes(cluster) as f64)))
}
