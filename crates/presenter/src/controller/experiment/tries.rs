//! How the reader's own tries fare: whether one is under way, has failed, or has come to rest.

use super::{Attempt, Cause};
use crate::controller::forecast::{Forecast, Prospect};
use engine::sim::Timeline;
use lessons::Experiment;
use lessons::goal::deed;
use lessons::route::{Guide, Hint, Next, Route};
use scenario::deed::Target;

/// After this many misses, the page offers to show the move.
const MISSES_BEFORE_OFFER: u32 = 2;
/// Playing on without a move is no miss within this time, in virtual microseconds.
const IDLE_US_MIN: u64 = 500_000;
/// The longest that a solution takes without saying how long it `lasts`, in virtual microseconds.
const UNSTATED_US_MAX: u64 = 1_500_000;
/// Events of the forecast in a frame, and when the reader waits for its answer.
const FORECAST_EVENTS: u32 = 1_000;
const FORECAST_EVENTS_AWAITED: u32 = 5_000;
/// A longer run is not played again to find out whether a move has closed the way.
const REWOUND_EVENTS_MAX: u64 = 5_000;

/// The reader is trying something else than the solution: one of a card's settings, or any move where
/// the moves are theirs to find.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Trial {
    /// The page says nothing for as long as the solution would take, and until the forecast is in.
    Running,
    /// It has not reached the goal, and neither does playing on.
    Failed,
}

/// The last deed before which a rehearsal has reached the goal. The mistake may be an earlier one,
/// which could still be mended then.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(in crate::controller) struct LastChance {
    /// The deed's place in the journal.
    pub entry: usize,
    /// Whether that rehearsal began by changing a setting.
    pub needs_setting: bool,
}

impl Attempt {
    /// Whether the page should offer to show the move.
    pub fn needs_help(&self) -> bool {
        self.misses >= MISSES_BEFORE_OFFER
    }

    /// Whether playing on is all that the goal still needs, for all the reader knows.
    pub fn is_on_the_way(&self) -> bool {
        !self.is_reached() && (self.next == Next::Play || self.trial == Some(Trial::Running))
    }

    /// Whether neither the solution's moves nor playing on lead to the goal from here.
    pub fn is_astray(&self) -> bool {
        self.next == Next::Lost && self.trial.is_none() && self.prospect == Prospect::Fails
    }

    /// Whether the run has shown that the reader's last try does not work.
    pub fn has_missed(&self) -> bool {
        self.is_astray() || self.is_prevented || self.trial == Some(Trial::Failed)
    }

    /// Whether the page says what the reader's own moves lack, even if a further move could still win.
    pub fn has_fallen_short(&self, timeline: &Timeline) -> bool {
        let has_tried = !self.is_guided(timeline) && !self.deeds(timeline).is_empty();
        self.has_missed() || (has_tried && self.shortfall.is_some())
    }

    /// Finds the next move, and counts the misses. Returns whether there is a new failure to tell.
    pub(super) fn coach(
        &mut self,
        experiment: &Experiment,
        timeline: &Timeline,
        cause: Cause,
        is_quiet: bool,
    ) -> bool {
        let had_missed = self.has_missed();
        let was_prevented = self.is_prevented;
        self.trial = None;

        let wanted = self.due(timeline).map(|what| (deed(what), Target::of(what)));
        self.rehearse(timeline, cause);
        let made = std::mem::replace(&mut self.made, timeline.journal().len());
        let has_moved = made < self.made && cause == Cause::Deed && wanted.is_some();
        let is_in_vain =
            has_moved && wanted == self.due(timeline).map(|what| (deed(what), Target::of(what)));
        self.weigh_try(experiment, timeline, is_quiet && cause == Cause::Frame);
        if self.next != Next::Lost || self.last_chance.is_some_and(|it| it.entry >= self.made) {
            self.last_chance = None;
        } else if self.last_chance.is_none() && made < self.made && cause == Cause::Deed {
            self.last_chance = self.chance_before(made, timeline);
        }

        let is_miss = match self.has_missed() {
            true => !had_missed,
            false if cause == Cause::Frame => self.is_idling(experiment, timeline),
            false => is_in_vain && !self.is_on_the_way(),
        };
        if is_miss {
            self.misses += 1;
            self.missed_us = timeline.now_us();
        } else if has_moved && self.trial.is_none() && !self.has_missed() {
            // A reader who is back on the way is not stuck, until the next miss.
            self.misses = self.misses.min(MISSES_BEFORE_OFFER - 1);
        }
        (self.has_missed() && !had_missed) || (self.is_prevented && !was_prevented)
    }

    /// Rehearses from just before this entry of the journal. `None` unless that reaches the goal.
    fn chance_before(&self, entry: usize, timeline: &Timeline) -> Option<LastChance> {
        let is_short = timeline.step_count() <= REWOUND_EVENTS_MAX;
        let route = self.route().filter(|_| is_short)?;
        let mut before = timeline.fork();
        before.seek_at(timeline.journal()[entry].at).ok()?;
        if before.journal().len() != entry {
            return None;
        }

        let needs_setting = match route.next(&before) {
            Next::Move(what, _) => deed(&what) == "param",
            Next::Play => false,
            _ => return None,
        };
        Some(LastChance { entry, needs_setting })
    }

    /// Whether something has happened since the opening, and the run now waits for a move: it has no
    /// events left, or has been left alone for as long as the solution takes.
    pub(super) fn is_at_rest(
        &self,
        experiment: &Experiment,
        timeline: &Timeline,
        is_quiet: bool,
    ) -> bool {
        let has_begun = !self.deeds(timeline).is_empty() || timeline.now_us() > self.since_us;
        let waited_us = timeline.now_us().saturating_sub(self.last_deed_us(timeline));
        has_begun
            && !timeline.clock().is_manual()
            && !self.is_on_the_way()
            && (is_quiet || waited_us > self.solution_us(experiment).max(IDLE_US_MIN))
    }

    /// About how much of the run the solution takes, in virtual microseconds.
    fn solution_us(&self, experiment: &Experiment) -> u64 {
        self.route().map(Route::takes_us).or(experiment.lasts_us).unwrap_or(UNSTATED_US_MAX)
    }

    /// When the reader last did something, or else the opening, in virtual microseconds.
    fn last_deed_us(&self, timeline: &Timeline) -> u64 {
        self.deeds(timeline).last().map_or(self.since_us, |entry| entry.at.time_us)
    }

    /// Whether the run has played without a move that it needs, for longer than the solution takes.
    fn is_idling(&self, experiment: &Experiment, timeline: &Timeline) -> bool {
        let takes_us = self.solution_us(experiment);
        let from_us = self.last_deed_us(timeline).max(self.missed_us);
        !self.is_on_the_way() && timeline.now_us() > from_us + takes_us.max(IDLE_US_MIN)
    }

    /// Decides how the reader's try fares. The guide knows only the solution, so it can raise a doubt,
    /// but only the forecast can declare a failure.
    ///
    /// `is_idle` says that the run plays although nothing is left to happen in it.
    fn weigh_try(&mut self, experiment: &Experiment, timeline: &Timeline, is_idle: bool) {
        // A long route is not rehearsed while the run plays, so its last advice may be out of date.
        let exclusion = self.standing.excluded.and_then(|(at, _)| self.coaching.unless.get(at));
        if exclusion.is_some_and(|one| one.until.is_empty() || self.next == Next::Unknown) {
            self.next = Next::Lost;
        }
        let is_lost = self.next == Next::Lost;
        let is_pick = self.is_own_pick(experiment, timeline);
        let is_rule_at_work = self.is_rule_at_work(timeline);
        let is_unrehearsed = self.next == Next::Unknown
            && !self.deeds(timeline).is_empty()
            && !self.objective.outcomes().is_empty();

        let end_us = self.last_deed_us(timeline) + self.solution_us(experiment);
        let is_over = is_idle || timeline.now_us() >= end_us;
        let is_told_at_once = self.is_guided(timeline) || timeline.clock().is_manual();
        let is_awaited = is_over || is_rule_at_work || (is_lost && is_told_at_once);

        self.prospect = Prospect::Unknown;
        if is_lost || is_pick || is_rule_at_work || is_unrehearsed {
            self.prospect = self.look_ahead(experiment, timeline, is_awaited);
        }
        let fails = self.prospect == Prospect::Fails;
        self.is_prevented = is_rule_at_work && fails;
        if self.prospect == Prospect::Reaches {
            self.next = Next::Play;
            return;
        }

        let has_no_moves_left = is_unrehearsed && matches!(self.hint(timeline), Some(Hint::Play));
        // What the goal rules out needs no further harm, and neither does a guided step that is too early.
        let is_too_early =
            self.is_guided(timeline) && self.early_step(&experiment.goal, timeline).is_some();
        let has_harm_ahead = self.standing.excluded.is_none()
            && !is_too_early
            && self.forecast.as_ref().is_some_and(|forecast| forecast.has_harm_ahead(timeline));
        let has_failed = fails && !has_harm_ahead;
        let is_loss_told = self.is_prevented || (has_failed && (is_over || is_told_at_once));
        if (is_pick || has_no_moves_left) && has_failed && is_over {
            self.trial = Some(Trial::Failed);
        } else if is_pick || (is_lost && !is_loss_told) {
            self.trial = Some(Trial::Running);
        }
    }

    fn look_ahead(
        &mut self,
        experiment: &Experiment,
        timeline: &Timeline,
        is_awaited: bool,
    ) -> Prospect {
        let length_us = self.solution_us(experiment).max(experiment.lasts_us.unwrap_or(0));
        let events = if is_awaited { FORECAST_EVENTS_AWAITED } else { FORECAST_EVENTS };

        self.forecast.take_if(|forecast| !forecast.is_about(timeline));
        let forecast = self.forecast.get_or_insert_with(|| Forecast::new(timeline, length_us));
        forecast.look(&self.objective, self.since_us, timeline.now_us(), events)
    }

    /// Whether all that is left to find is a setting, and the reader has picked one that the guide can't
    /// vouch for.
    fn is_own_pick(&self, experiment: &Experiment, timeline: &Timeline) -> bool {
        let is_one_setting = self.coaching.guide.as_ref().is_some_and(Guide::is_one_setting);
        let has_wrong_value = matches!(&self.next, Next::Move(what, _) if deed(what) == "param")
            && self.route().is_some_and(|route| route.has_made_all(timeline));
        let has_choice = match self.coaching.is_open() {
            true => !self.is_guided(timeline),
            false => experiment.controls.len() > 1,
        };
        (is_one_setting || has_wrong_value)
            && has_choice
            && self.next != Next::Play
            && self.standing.excluded.is_none()
            && self.last_setting(timeline).is_some()
            && self.params.as_ref() != Some(timeline.clock().world().params())
    }

    fn is_rule_at_work(&self, timeline: &Timeline) -> bool {
        self.coaching.rule.as_ref().is_some_and(|rule| {
            rule.at_work.wrong_param(timeline).is_none()
                && rule.at_work.progress(timeline, self.since_us).reached_us.is_some()
        })
    }
}
