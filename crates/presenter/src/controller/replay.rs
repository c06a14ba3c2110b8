//! Opens a run by replaying it in slices, which keeps the page responsive, then checks its
//! fingerprint.

use engine::sim::{Error, Timeline};
use scenario::{Bookmark, Scenario};

/// How long a slice may hold up the page, in real milliseconds.
const SLICE_MS: f64 = 50.0;
/// Events between two looks at the stopwatch.
const EVENTS_PER_LOOK: u32 = 2_000;

/// Real time in milliseconds, since any moment.
pub type Stopwatch = fn() -> f64;

/// A replay under way to the moment that a scenario names.
pub struct Opening {
    moment: Bookmark,
}

impl Opening {
    /// The replay that a scenario asks for; none if it opens at its beginning.
    pub fn new(scenario: &Scenario) -> Option<Self> {
        let at = scenario.moment.at;
        // Things can be done before any time has passed.
        (at.time_us > 0 || scenario.journal.first().is_some_and(|first| first.at < at))
            .then_some(Opening { moment: scenario.moment })
    }

    /// Replays a slice; says whether it got there.
    pub fn go_on(&mut self, timeline: &mut Timeline, stopwatch: Stopwatch) -> Result<bool, Error> {
        let before_us = self.moment.at.time_us.saturating_sub(1);
        if !play_for(SLICE_MS, timeline, before_us, stopwatch)? {
            return Ok(false);
        }

        timeline.seek_at(self.moment.at)?;
        Ok(true)
    }

    /// How far it has got.
    pub fn percent(&self, timeline: &Timeline) -> u64 {
        timeline.now_us() * 100 / self.moment.at.time_us.max(1)
    }
}

/// Plays toward a moment for some real time, and says whether it got there.
pub(crate) fn play_for(
    real_ms: f64,
    timeline: &mut Timeline,
    time_us: u64,
    stopwatch: Stopwatch,
) -> Result<bool, Error> {
    let end_ms = stopwatch() + real_ms;
    while !timeline.play_to(time_us, EVENTS_PER_LOOK)? {
        if stopwatch() >= end_ms {
            return Ok(false);
        }
    }
    Ok(true)
}

/// A warning if `timeline`, the replay of `scenario`, does not match the original run.
pub fn notice(scenario: &Scenario, timeline: &Timeline) -> Option<String> {
    if !scenario.goes_differently(timeline.clock()) {
        return None;
    }
    if timeline.skipped() > 0 {
        return Some(format!(
            "{} of this run's actions could not be replayed. The rest are unchanged.",
            timeline.skipped()
        ));
    }
    // Only a fingerprint of events tells for certain.
    let says = if scenario.moment.is_of_events() {
        "This run does not end as it did when it was shared. The actions are the same, but the sender may have seen a different result."
    } else {
        "This run was recorded with an older version of the site, and its algorithm was corrected since. You see the same actions replayed, but the result may differ."
    };
    Some(says.to_owned())
}
