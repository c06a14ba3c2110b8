//! For each node, how long the others have been silent: a level that rises toward its threshold.

use super::Heartbeats;
use super::params::{Detector, MARGIN, THRESHOLD, TIMEOUT, detector};
use super::watch::Watch;
use crate::common::scene::clock_at;
use engine::sim::scene::{Knob, Level, Scene, Seat, Slider};
use engine::sim::{Cluster, NodeId, Params, Status, Tone};

/// How many others a node shows.
pub const OTHERS_SHOWN: u16 = 2;
/// Where the threshold stands on a level.
const THRESHOLD_AT: f64 = 0.7;

pub fn scene(cluster: &Cluster<'_, Heartbeats>, now_us: u64) -> Scene {
    let (world, mut scene) = (cluster.world(), Scene::default());
    scene.flows = true;
    // A frozen node counts nothing.
    for (node, _, memory) in cluster.up().filter(|(node, ..)| world.status(*node) == Status::Up) {
        let own_us = clock_at(cluster, node, now_us);
        let mut others =
            Vec::from_iter(cluster.ids().zip(&memory.watches).filter(|(other, _)| *other != node));
        // Suspects come first, and the others keep their places.
        others.sort_by_key(|(_, watch)| watch.suspected_us.is_none());
        others.truncate(OTHERS_SHOWN.into());
        others.sort_by_key(|(other, _)| *other);
        for (other, watch) in &others {
            scene.put(Seat::Node(node), silence(*other, watch, own_us));
        }
        let wronged = others.iter().find(|(other, watch)| {
            watch.suspected_us.is_some() && world.status(*other) != Status::Down
        });
        scene
            .harms
            .extend(wronged.map(|(other, _)| (node, format!("suspects {other}, which is alive"))));
    }
    scene.knobs.push(Knob::Slider(threshold(cluster.params())));
    scene
}

/// The setting that moves the threshold of the present detector.
fn threshold(params: &Params) -> Slider {
    let (label, param, range, unit) = match detector(params) {
        Detector::Timeout => ("Timeout", TIMEOUT.index(), (10, 1_000, 10), " ms"),
        Detector::Chen => ("Margin", MARGIN.index(), (10, 1_000, 10), " ms"),
        Detector::Phi(_) => ("Threshold", THRESHOLD.index(), (1, 16, 1), ""),
    };
    let (value, (min, max, step)) = (params.value(param), range);
    Slider::default()
        .label(label)
        .param(param)
        .range((min, value.max(max), step))
        .says(format!("{value}{unit}"))
}

fn silence(other: NodeId, watch: &Watch, now_us: i64) -> Level {
    let (silence_us, allowed_us) =
        (watch.silence_us(now_us) as f64, watch.allowed_us.max(1) as f64);
    Level::default()
        .label(format!("{other} silent"))
        .says(format!("{:.0} of {:.0} ms", silence_us / 1e3, allowed_us / 1e3))
        .share(silence_us / allowed_us * THRESHOLD_AT)
        .threshold(THRESHOLD_AT)
        .tone(if watch.suspected_us.is_some() { Tone::Bad } else { Tone::Leader })
}
