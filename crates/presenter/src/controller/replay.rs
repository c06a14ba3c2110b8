//! Opens a run by replaying it in slices, which keeps the page responsive, then checks its
//! fingerprint.

use super::kept::KeptBranch;
use engine::sim::timeline::Entry;
use engine::sim::{Error, Position, Timeline};
use scenario::Scenario;

/// How long a slice may hold up the page, in real milliseconds.
const SLICE_MS: f64 = 50.0;
/// Events between two looks at the stopwatch.
const EVENTS_PER_LOOK: u32 = 2_000;

/// Real time in milliseconds, since any moment.
pub type Stopwatch = fn() -> f64;

/// A replay under way: to the moment at which a run opens, and for a kept run on through its branches.
pub struct Replay {
    /// What is left to do, in order.
    legs: Vec<Leg>,
    /// Where the first leg has ended, and after how many steps.
    pub(super) opened: Option<(Position, u64)>,
}

enum Leg {
    /// Plays to this position, and on to so many steps if there are fewer.
    Play(Position, u64),
    /// Goes to the branch with this id.
    Switch(u32),
    /// Adds a branch with this journal, at this step of the present one.
    Fork(u64, Vec<Entry>),
}

impl Replay {
    /// The replay that a scenario asks for; none if it opens at its beginning.
    pub fn of(scenario: &Scenario) -> Option<Self> {
        let at = scenario.moment.at;
        // Things can be done before any time has passed.
        (at.time_us > 0 || scenario.journal.first().is_some_and(|first| first.at < at))
            .then(|| Replay::to(at))
    }

    pub(super) fn to(at: Position) -> Self {
        Replay { legs: vec![Leg::Play(at, 0)], opened: None }
    }

    /// Goes on to the end of a branch, whose link has this scenario.
    pub(super) fn add_branch(&mut self, branch: &KeptBranch, scenario: Scenario) {
        if let Some((parent, step)) = branch.parent {
            self.legs.extend([Leg::Switch(parent), Leg::Fork(step, scenario.journal)]);
        }
        self.legs.push(Leg::Play(scenario.moment.at, branch.steps));
    }

    pub(super) fn end_at(&mut self, branch: u32, at: Position) {
        self.legs.extend([Leg::Switch(branch), Leg::Play(at, 0)]);
    }

    /// Replays a slice; says whether it got there.
    pub fn go_on(&mut self, timeline: &mut Timeline, stopwatch: Stopwatch) -> Result<bool, Error> {
        while let Some(leg) = self.legs.first() {
            match leg {
                Leg::Play(at, steps) => {
                    let before_us = at.time_us.saturating_sub(1);
                    let is_ahead = timeline.now_us() < before_us;
                    if is_ahead && !play_for(SLICE_MS, timeline, before_us, stopwatch)? {
                        return Ok(false);
                    }
                    timeline.seek_at(*at)?;
                    if timeline.step_count() < *steps {
                        timeline.seek_step(*steps)?;
                    }
                    self.opened.get_or_insert((timeline.at(), timeline.step_count()));
                }
                // Switching replays a part of the run, which the active branch can do without.
                Leg::Switch(branch) if *branch == timeline.branch().id => {}
                Leg::Switch(branch) => timeline.switch(*branch)?,
                Leg::Fork(step, journal) => {
                    timeline.seek_step(*step)?;
                    timeline.graft(journal.clone(), timeline.at())?;
                }
            }
            self.legs.remove(0);
        }
        Ok(true)
    }

    /// How far it has got with the present branch.
    pub fn percent(&self, timeline: &Timeline) -> u64 {
        let Some(Leg::Play(at, _)) = self.legs.first() else { return 100 };
        timeline.now_us() * 100 / at.time_us.max(1)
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
