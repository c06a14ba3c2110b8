//! What the picture says of a promise that an experiment has repaired.

use crate::lessons::goal::Goal;
use crate::lessons::views::Promise;
pub use crate::lessons::views::{Verdict, verdict};
use crate::sim::Timeline;

/// The verdict at an experiment's goal, if the main promise was broken before the reader changed a
/// setting, and has not been broken since the goal was reached. Both times are in virtual microseconds.
pub fn earlier(
    main: &Promise,
    timeline: &Timeline,
    (set_us, reached_us): (u64, u64),
) -> Option<Verdict> {
    let breach = Goal { steps: vec![main.broken_by.clone()], params: Vec::new() };
    let first_us = |since_us| breach.progress(timeline, since_us).reached_us;
    let is_over = first_us(0)? <= set_us && first_us(reached_us).is_none();
    // A broken invariant is reported once, so the run does not show whether it holds again.
    let is_repaired = is_over && !main.broken_by.contains(':');
    is_repaired.then(|| Verdict::Earlier(main.broken.clone()))
}
