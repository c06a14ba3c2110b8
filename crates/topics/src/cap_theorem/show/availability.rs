//! The chart of how often enough replicas are up.

use crate::common::quorum::{majority, share_up};
use engine::sim::{Curve, Drawn, Guide, GuideKind, Point, Scale, Series, Tone};

/// The largest cluster in the chart.
const NODES_MAX: u16 = 7;

/// The share of requests that are answered, by the number of replicas: if a majority has to be up, and if
/// any one will do. Each is down for `down_percent` of the time.
pub fn chart(nodes: u16, down_percent: u32) -> Series {
    let down = f64::from(down_percent) / 100.0;
    let curve = |label: &str, tone, needed: fn(u16) -> u16| Curve {
        label: label.to_owned(),
        drawn: Drawn::Line,
        tone,
        points: (1..=NODES_MAX)
            .map(|nodes| Point::new(f64::from(nodes), 100.0 * share_up(nodes, needed(nodes), down)))
            .collect(),
    };
    Series {
        title: "Availability",
        caption: "How often enough replicas are up to answer a request, if each fails independently of the others.",
        says: format!("Each machine is down {down_percent}% of the time."),
        across: Scale { label: "replicas", ..Scale::default() },
        upwards: Scale { label: "requests answered", unit: "%", ..Scale::default() },
        curves: vec![
            curve("any replica answers", Tone::Good, |_| 1),
            curve("a majority answers", Tone::Follower, majority),
        ],
        guides: vec![Guide { label: "now".to_owned(), at: f64::from(nodes), kind: GuideKind::Now }],
    }
}
