//! Where a message is at each moment between two events.

use crate::sim::Flight;
use crate::ui::playground::stage::geometry::{Point, Track};

/// A message's display state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Going {
    /// On its way.
    Flying,
    /// Held back.
    Held,
    /// Arrived at a frozen node, which has not read it.
    Waiting,
    /// Lost, a moment ago.
    Dropped,
}

impl Going {
    /// `data-state`.
    pub fn name(self) -> &'static str {
        match self {
            Going::Flying => "flying",
            Going::Held => "held",
            Going::Waiting => "waiting",
            Going::Dropped => "dropped",
        }
    }
}

/// How a message moves.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Motion {
    /// Its path.
    pub track: Track,
    /// Its display state.
    pub going: Going,
    /// The fraction of the path covered at `since_us`.
    pub(super) from: f32,
    /// How far it will get.
    pub(super) to: f32,
    /// When it was at `from`, in virtual microseconds.
    pub(super) since_us: u64,
    /// When it ends.
    pub(super) ends_us: u64,
    /// Whether the network will lose it.
    pub(super) will_be_lost: bool,
    /// Whether it fades as it ends, or did before its fate was changed.
    pub fades: bool,
    /// Where it lies, if it does not move.
    pub(super) rests: Option<Point>,
}

impl Motion {
    /// How far along it is at `now_us`.
    pub fn progress(&self, now_us: u64) -> f32 {
        let (passed, whole) =
            (now_us.saturating_sub(self.since_us), self.ends_us.saturating_sub(self.since_us));
        let t = if whole == 0 { 1.0 } else { (passed as f32 / whole as f32).min(1.0) };
        self.from + (self.to - self.from) * t
    }

    /// Where it is at `now_us`.
    pub fn place(&self, now_us: u64) -> Point {
        self.rests.unwrap_or_else(|| self.track.at(self.progress(now_us)))
    }

    /// The opacity, in tenths. A message that will be lost fades near the end of its flight.
    pub fn tenths_solid(&self, now_us: u64) -> u8 {
        const FADE: f32 = 0.4;
        if !self.will_be_lost || self.going != Going::Flying {
            return 10;
        }
        let (passed, whole) =
            (now_us.saturating_sub(self.since_us), self.ends_us.saturating_sub(self.since_us));
        let left = 1.0 - if whole == 0 { 1.0 } else { (passed as f32 / whole as f32).min(1.0) };
        (left / FADE * 10.0).clamp(2.0, 10.0) as u8
    }
}

/// The motion of a message that is new, or whose flight has changed. `was`: how far it had come.
pub(super) fn start(
    flight: &Flight,
    track: Track,
    going: Going,
    was: Option<f32>,
    now_us: u64,
) -> Motion {
    // The network loses a message half way.
    let to = if flight.will_be_lost { 0.5 } else { 1.0 };
    let motion = Motion {
        track,
        going,
        from: 0.0,
        to,
        since_us: flight.sent_us,
        ends_us: flight.ends_us,
        will_be_lost: flight.will_be_lost,
        fades: flight.will_be_lost,
        rests: None,
    };
    match (going, was) {
        (Going::Held, was) => {
            // Messages held on the same link line up instead of hiding each other.
            let at = was.unwrap_or(0.8 - 0.3 * (flight.id.k % 3) as f32);
            Motion { from: at, to: at, ..motion }
        }
        (_, Some(was)) if flight.ends_us > now_us => {
            Motion { from: was, to: to.max(was), since_us: now_us, ..motion }
        }
        _ => motion,
    }
}
