//! What the picture says of a promise that an experiment has repaired.

use engine::sim::Timeline;
use lessons::goal::Goal;
use lessons::views::Promise;
pub use lessons::views::{Verdict, verdict};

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

/// The verdict once the reader has restored service after an outage, at `reached_us`. A broken
/// invariant is reported once, so it lasts only until they do something else.
pub fn restored(main: &Promise, timeline: &Timeline, reached_us: u64) -> Option<Verdict> {
    let breach = Goal { steps: vec![main.broken_by.clone()], params: Vec::new() };
    let is_broken_since = |since_us| breach.progress(timeline, since_us).reached_us.is_some();
    let is_untouched = timeline.journal().last().is_none_or(|last| last.at.time_us <= reached_us);
    let is_over = is_untouched && is_broken_since(0) && !is_broken_since(reached_us);
    is_over.then(|| Verdict::Earlier(main.broken.clone()))
}
