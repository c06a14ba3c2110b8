//! What the schemes' promises of progress share: timers and messages must keep a pace.

use crate::common::sources::FIXED_SETTING;
use engine::sim::{Assumption, World};

/// A timer that is running keeps its old length, so no time can be promised once these params change.
pub const fn steady(params: &'static [u16]) -> Assumption {
    Assumption::fixed(
        [
            "steady-timers",
            "Timeouts and intervals stay the same.",
            "a timer's setting changed, but running timers did not",
        ],
        FIXED_SETTING,
        params,
    )
}

/// The reason to be stuck if some message in flight takes longer than this.
pub fn slower_than(world: &World, us: u64) -> Option<&'static str> {
    let mut flights = world.in_flight_unordered();
    flights.any(|flight| flight.ends_us - flight.sent_us > us).then_some("messages take too long")
}
