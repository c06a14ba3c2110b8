//! A small filter as its bits, with lines from the key that is asked for and from the keys that set them.
//! A large one as how full it is, and how often it is wrong.

use super::names::{is_absent, label};
use super::seen::Seen;
use super::show::stores;
use super::{Bloom, CLIENT, params};
use crate::bloom_filters::filter::{Kind, cells_of};
use crate::common::text::percent;
use engine::sim::scene::{
    BitKey, Bits, Board, Fill, Knob, Level, Piece, Press, Scene, Seat, Slider, Staging, Typing,
};
use engine::sim::{Cluster, Params, Tone};

/// With more cells than this, lines to them can't be told apart.
const CELLS_MAX: u32 = 64;
/// How many of the keys on disk are drawn: the last ones.
const KEYS_SHOWN: usize = 10;

pub fn staging(nodes: u16, params: &Params) -> Staging {
    let shape = params::shape(params, 1);
    let is_small = nodes == 2 && shape.cells <= CELLS_MAX && shape.kind != Kind::Cuckoo;
    if is_small {
        Staging::default().board(Board::Whole).has_knobs(true)
    } else if nodes == 2 && shape.kind != Kind::Cuckoo {
        Staging::default().board(Board::Below(3 * 36)).has_knobs(true)
    } else {
        Staging::default()
    }
}

pub fn scene(cluster: &Cluster<'_, Bloom>, seen: &Seen) -> Scene {
    match staging(cluster.nodes(), cluster.params()).board {
        Board::Whole => small(cluster),
        _ => large(cluster, seen),
    }
}

fn large(cluster: &Cluster<'_, Bloom>, seen: &Seen) -> Scene {
    let mut scene = Scene::default();
    let Some((node, store, _)) = stores(cluster).next() else { return scene };
    let full = store.filter.rate_from_fill(1);
    scene.put(
        Seat::Board,
        Level::default()
            .label("bits that are set")
            .says(percent(full))
            .share(full)
            .tone(Tone::Leader),
    );
    let (target, own) = (
        params::target(cluster.params()),
        seen.samples.iter().filter(|sample| sample.node == node),
    );
    let mut last = Vec::from_iter(own.rev().take(2));
    last.reverse();
    let most = last.iter().map(|sample| sample.measured()).fold(target, f64::max) * 1.25;
    for sample in last {
        let (rate, functions) = (sample.measured(), sample.hashing.k);
        let level = Level::default()
            .label(format!("false positives with {functions} functions and {} keys", sample.keys));
        let level = level
            .says(format!("{}; the target is {}", percent(rate), percent(target)))
            .threshold(target / most);
        scene.put(
            Seat::Board,
            level.share(rate / most).tone(if rate > target { Tone::Bad } else { Tone::Good }),
        );
    }
    let slider =
        Slider::default().label("Hash functions").param(params::HASHES.index()).range((1, 12, 1));
    scene.knobs.push(Knob::Slider(
        slider.says(cluster.params().value(params::HASHES.index()).to_string()),
    ));
    scene
}

fn small(cluster: &Cluster<'_, Bloom>) -> Scene {
    let mut scene = Scene::default();
    let press = |label: &str, command| Press::default().label(label).node(CLIENT).command(command);
    let presses = [press("Ask", "ask"), press("Insert", "insert"), press("Delete", "delete")];
    scene.knobs.push(Knob::Typing(Typing::default().label("A key").presses(presses)));
    let Some((node, store, _)) = stores(cluster).next() else { return scene };
    let (Some(disk), shape) = (cluster.disk(node), store.filter.shape()) else { return scene };
    let says_perhaps = |key: u64| store.count(key, 1).0 == 1;
    let drawn = |key: u64, piece: Piece| {
        BitKey::default()
            .piece(piece)
            .bits(Vec::from_iter(cells_of(shape, key, store.hashing).map(|cell| cell as usize)))
    };
    let held = disk.ranges().iter().flat_map(|(from, to)| *from..*to).rev().take(KEYS_SHOWN);
    let mut keys = Vec::from_iter(held.map(|key| {
        let piece = Piece::new(key, label(key), Tone::Series(key.to_le_bytes()[0]));
        drawn(key, piece.filled_if(says_perhaps(key), Fill::Harm))
    }));
    keys.reverse();
    let values = Vec::from_iter(
        store.filter.cells().values().take(CELLS_MAX as usize).map(|value| value.to_le_bytes()[0]),
    );
    let mut bits = Bits::default().values(values).keys(keys);
    if let Some(key) = store.shown {
        let (perhaps, is_there) = (says_perhaps(key), disk.count(key, key.saturating_add(1)) == 1);
        let says = match (perhaps, is_there) {
            (true, true) => "\u{201c}Perhaps\u{201d}, and it is there",
            (true, false) => "\u{201c}Perhaps\u{201d}, but it is not there",
            (false, true) => "\u{201c}No\u{201d}, but it is there",
            (false, false) => "\u{201c}No\u{201d}: it found a 0",
        };
        let tone = if perhaps == is_there { Tone::Neutral } else { Tone::Bad };
        let words =
            if is_absent(key) { "absent key".to_owned() } else { format!("{}?", label(key)) };
        let asked = drawn(key, Piece::new(u64::MAX, words, tone));
        bits = bits.asked(asked).says(says).is_wrong(perhaps != is_there);
    }
    scene.put(Seat::Board, bits);
    scene
}
