//! A clock as a face with a hand. The true time points straight up, so that clocks can be compared at a
//! glance.

use super::readings::{Reading, ahead};
use engine::sim::scene::{Dial, Grip, Knob, Stop};
use engine::sim::{Choice, NodeId, Tone};

/// The error at which a hand is a quarter of a turn off, in microseconds. Larger ones approach half
/// a turn.
const QUARTER_US: f64 = 100_000.0;
/// How many milliseconds fast or slow a hand can be put.
const STOPS_MS: [i64; 8] = [10, 20, 30, 50, 100, 200, 500, 1_000];

fn turns(us: i64) -> f64 {
    us as f64 / (us.abs() as f64 + QUARTER_US) / 2.0
}

fn words(ahead_us: i64) -> String {
    if ahead_us == 0 { "right".to_owned() } else { ahead(ahead_us) }
}

/// The face of a node's clock. Dragging its hand makes the clock jump.
pub fn face(node: NodeId, reading: Reading) -> Dial {
    let (hand, claim_us) = (turns(reading.ahead_us), reading.claim_us.unwrap_or(0));
    Dial::default()
        .label(words(reading.ahead_us))
        .grip(grip(node, reading.ahead_us))
        .hand(hand)
        .wedge((
            turns(reading.ahead_us.saturating_sub(claim_us)),
            turns(reading.ahead_us.saturating_add(claim_us)),
        ))
        .tone(if reading.is_honest() { Tone::Follower } else { Tone::Bad })
}

fn grip(node: NodeId, now_us: i64) -> Grip {
    let mut stops =
        Vec::from_iter(STOPS_MS.iter().flat_map(|ms| [ms * 1_000, ms * -1_000]).chain([0, now_us]));
    stops.sort();
    stops.dedup();
    let stop = |us: &i64| {
        let jump = (*us != now_us)
            .then(|| Knob::Deed(words(*us), Choice::ClockJump { node, by_us: us - now_us }));
        Stop::default().place(turns(*us)).says(words(*us)).knob(jump)
    };
    let grip = Grip::default().label(format!("The clock of node {node}"));
    grip.at(stops.partition_point(|us| *us < now_us)).stops(Vec::from_iter(stops.iter().map(stop)))
}
