//! A small filter as its bits, with lines from the key that is asked for and from the keys that set them.

use super::names::label;
use super::show::stores;
use super::{Bloom, CLIENT, params};
use crate::bloom_filters::filter::{Kind, cells_of};
use engine::sim::scene::{
    BitKey, Bits, Board, Fill, Knob, Piece, Press, Scene, Seat, Staging, Typing,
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
    } else {
        Staging::default()
    }
}

pub fn scene(cluster: &Cluster<'_, Bloom>) -> Scene {
    let mut scene = Scene::default();
    let press = |label: &str, command| Press::default().label(label).node(CLIENT).command(command);
    let presses = [press("Ask", "ask"), press("Delete", "delete")];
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
            (false, false) => "\u{201c}No\u{201d}: one bit is 0",
        };
        let tone = if perhaps == is_there { Tone::Neutral } else { Tone::Bad };
        let asked = drawn(key, Piece::new(u64::MAX, format!("{}?", label(key)), tone));
        bits = bits.asked(asked).says(says).is_wrong(perhaps != is_there);
    }
    scene.put(Seat::Board, bits);
    scene
}
