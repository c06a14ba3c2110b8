//! A clock as a face with a hand. The true time points straight up, so that clocks can be compared at a
//! glance.

use super::readings::{Reading, ahead};
use engine::sim::Tone;
use engine::sim::scene::Dial;

/// The error at which a hand is a quarter of a turn off, in microseconds. Larger ones approach half
/// a turn.
const QUARTER_US: f64 = 100_000.0;

/// The face of a clock.
pub fn face(reading: Reading) -> Dial {
    let turns = |us: i64| us as f64 / (us.abs() as f64 + QUARTER_US) / 2.0;
    let (hand, claim_us) = (turns(reading.ahead_us), reading.claim_us.unwrap_or(0));
    Dial::default()
        .label(if reading.ahead_us == 0 { "right".to_owned() } else { ahead(reading.ahead_us) })
        .hand(hand)
        .wedge((
            turns(reading.ahead_us.saturating_sub(claim_us)),
            turns(reading.ahead_us.saturating_add(claim_us)),
        ))
        .tone(if reading.is_honest() { Tone::Follower } else { Tone::Bad })
}
