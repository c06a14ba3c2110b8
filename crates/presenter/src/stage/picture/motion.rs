//! How far a message has come at each moment between two events.

use engine::sim::Flight;

/// A message's display state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Going {
    /// On its way.
    Flying,
    /// Held back.
    Held,
    /// Arrived at a frozen node, which has not read it.
    Waiting,
}

impl Going {
    /// `data-state`.
    pub fn name(self) -> &'static str {
        match self {
            Going::Flying => "flying",
            Going::Held => "held",
            Going::Waiting => "waiting",
        }
    }
}

/// How a message moves.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Motion {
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
    /// Whether it will not arrive, as things stand.
    pub(super) is_doomed: bool,
}

impl Motion {
    /// How far along it is at `now_us`.
    pub fn progress(&self, now_us: u64) -> f32 {
        let (passed, whole) =
            (now_us.saturating_sub(self.since_us), self.ends_us.saturating_sub(self.since_us));
        let t = if whole == 0 { 1.0 } else { (passed as f32 / whole as f32).min(1.0) };
        self.from + (self.to - self.from) * t
    }
}

/// The motion of a message that is new, or whose fate has changed. `was` is how far it had come, and
/// `to` how far it will get.
pub(super) fn start(
    flight: &Flight,
    (going, is_doomed): (Going, bool),
    was: Option<f32>,
    to: f32,
    now_us: u64,
) -> Motion {
    let (since_us, ends_us) = (flight.sent_us, flight.ends_us);
    let motion = Motion { going, from: 0.0, to, since_us, ends_us, is_doomed };
    // Messages that lie on the same link line up instead of hiding each other.
    let place = ((flight.id.k + u32::from(flight.id.copy)) % 3) as f32;
    let resting = |at| Motion { from: at, to: at, ..motion };
    match (going, was) {
        (Going::Held, was) => resting(was.unwrap_or(0.7 - 0.3 * place)),
        (Going::Waiting, _) => resting(1.0 - 0.1 * place),
        (Going::Flying, Some(was)) if ends_us > now_us => {
            Motion { from: was, to: to.max(was), since_us: now_us, ..motion }
        }
        (Going::Flying, _) => motion,
    }
}
