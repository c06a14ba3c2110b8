//! An experiment under way: its goal, its bet, and what the reader should do next.

use super::account::{self, Happening};
use super::forecast::{Forecast, Prospect};
use super::open_run::OpenRun;
use super::outline::{Hint, Outline};
use super::{bet, cue};
use crate::action::Cue;
use engine::sim::timeline::Entry;
use engine::sim::{Choice, Error, Intervention, MessageId, Params, Timeline};
use lessons::coaching::Coaching;
use lessons::goal::{Condition, Goal, Progress as Reached, deed};
use lessons::objective::{Objective, Standing};
use lessons::route::{Next, Route};
use lessons::views::Views;
use lessons::{Bet, Experiment, LessonData};
use scenario::deed::Target;
use std::rc::Rc;

/// A route of at most this many events is rehearsed whenever the run changes. A longer one is
/// rehearsed when the reader acts or pauses.
const LIGHT_EVENTS_MAX: u32 = 2_000;
/// Frames between two rehearsals while the reader lets the moment to act go by.
const FRAMES_BETWEEN: u32 = 20;
/// After this many misses, the page offers to show the move.
const MISSES_BEFORE_OFFER: u32 = 2;
/// Playing on without a move is no miss within this time, in virtual microseconds.
const IDLE_US_MIN: u64 = 500_000;
/// The longest that a solution takes without saying how long it `lasts`, in virtual microseconds.
const UNSTATED_US_MAX: u64 = 1_500_000;
/// Events of the forecast in a frame, and when the reader waits for its answer.
const FORECAST_EVENTS: u32 = 1_000;
const FORECAST_EVENTS_AWAITED: u32 = 5_000;

/// Where the moves that guide the reader come from.
pub enum Guide {
    /// They are rehearsed.
    Route(Route),
    /// They are too long for that.
    Outline(Outline),
}

/// The reader is trying something else than the solution: one of a card's settings, or any move where
/// the moves are theirs to find.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Trial {
    /// The page says nothing for as long as the solution would take, and until the forecast is in.
    Running,
    /// It has not reached the goal, and neither does playing on.
    Failed,
}

/// An experiment under way.
pub struct Attempt {
    /// Its place among the lesson's experiments.
    pub index: usize,
    /// Whether the solution is playing, in which case the reader gets no credit.
    pub is_shown: bool,
    /// In the solution, the place in the journal of its first move.
    pub first_move: Option<usize>,
    /// Whether it needs several moves at one instant, and so begins paused.
    pub is_race: bool,
    /// What earns its goal.
    pub objective: Rc<Objective>,
    /// Where the run stands with that.
    pub standing: Standing,
    /// How many of the guide's steps are done, and when the objective was met.
    pub reached: Reached,
    /// How the run met it. Empty until it has.
    pub result: Vec<Happening>,
    /// What the run lacks, once a try has failed or the run has come to rest.
    pub shortfall: Option<String>,
    /// The right answer of the bet, once the run has decided.
    pub settled: Option<u8>,
    /// What leads to the goal from here.
    pub next: Next,
    /// Whether the goal was reached without the move that the bet is about.
    pub is_bet_void: bool,
    /// How the reader's pick of a setting fares, if it is a wrong one.
    pub trial: Option<Trial>,
    /// How the page accompanies it.
    pub coaching: Coaching,
    /// Whether the run shows the experiment's rule at work, because the reader has left it on.
    pub is_prevented: bool,
    /// How often the reader has tried something that did not help.
    pub misses: u32,
    /// When the last of those was counted, in virtual microseconds.
    missed_us: u64,
    /// The length of the journal when the run last changed.
    made: usize,
    /// The length of the journal when the reader last asked to be shown the move.
    asked_at: Option<usize>,
    /// The time from which events count toward the goal, in virtual microseconds.
    pub(super) since_us: u64,
    /// The entries of the journal that are not the reader's.
    given: usize,
    /// The settings at the opening moment.
    params: Option<Params>,
    guide: Option<Guide>,
    forecast: Option<Forecast>,
    /// What playing on leads to. It is looked into only while the guide is in doubt.
    prospect: Prospect,
    frames: u32,
    /// The length of the journal when the run last paused for a move. It pauses once for each.
    paused_at: Option<usize>,
}

/// Why the run changed.
#[derive(Clone, Copy, PartialEq)]
pub enum Cause {
    /// Time has passed.
    Frame,
    /// The reader went to another moment.
    Seek,
    /// The reader did something, or paused.
    Deed,
}

/// The objectives of a lesson's experiments, in their order.
pub(super) fn objectives(lesson: &LessonData, views: &Views) -> Vec<Rc<Objective>> {
    let plain = Coaching::default();
    let coaching = views.coaching.iter().chain(std::iter::repeat(&plain));
    let all = lesson.experiments.iter().zip(coaching);
    all.map(|(experiment, coaching)| Rc::new(Objective::of(experiment, coaching))).collect()
}

/// Where the open run stands with an objective.
pub fn standing(objective: &Objective, run: &OpenRun) -> Standing {
    objective.standing_with(run.edited.as_deref(), &run.timeline.borrow(), run.opened_us())
}

impl Attempt {
    /// An experiment that begins where `run` opens.
    pub fn new(
        index: usize,
        run: &OpenRun,
        guide: Option<Guide>,
        coaching: Coaching,
        objective: Rc<Objective>,
    ) -> Self {
        Attempt {
            index,
            is_shown: false,
            first_move: None,
            is_race: false,
            coaching,
            is_prevented: false,
            misses: 0,
            missed_us: 0,
            made: run.scenario.journal.len(),
            asked_at: None,
            reached: Reached::default(),
            settled: None,
            next: Next::Unknown,
            is_bet_void: false,
            objective,
            standing: Standing::default(),
            result: Vec::new(),
            shortfall: None,
            forecast: None,
            prospect: Prospect::Unknown,
            trial: None,
            since_us: run.opened_us(),
            given: run.scenario.journal.len(),
            params: None,
            guide,
            frames: 0,
            paused_at: None,
        }
    }

    fn route(&self) -> Option<&Route> {
        match &self.guide {
            Some(Guide::Route(route)) => Some(route),
            _ => None,
        }
    }

    /// The outcome that the run has met, or else the one that the solution meets.
    pub fn goal<'a>(&'a self, experiment: &'a Experiment) -> &'a Goal {
        self.objective.outcomes().get(self.standing.outcome).unwrap_or(&experiment.goal)
    }

    /// Whether the page names the next move: always, or because the reader has asked for this one.
    pub fn is_guided(&self, timeline: &Timeline) -> bool {
        !self.coaching.is_open() || self.asked_at.is_some_and(|at| timeline.journal().len() <= at)
    }

    /// Guides the reader until their next deed.
    pub fn point(&mut self, timeline: &Timeline) {
        (self.asked_at, self.paused_at, self.misses) = (Some(timeline.journal().len()), None, 0);
        self.trial = None;
    }

    /// Whether the page should offer to show the move.
    pub fn needs_help(&self) -> bool {
        self.misses >= MISSES_BEFORE_OFFER
    }

    /// The right answer of the bet, once the run has shown it. A run that has left the experiment's way
    /// says nothing about its bet, and neither does the mere passing of time before the goal.
    pub fn answer(&self, experiment: &Experiment) -> Option<u8> {
        let option = experiment.bet.as_ref()?.options.get(usize::from(self.settled?))?;
        let is_on_course = self.next != Next::Lost && self.trial.is_none();
        let has_begun = self.reached.done > 0 || !self.coaching.is_open();
        let is_shown = self.is_reached() || (is_on_course && has_begun && !option.when.is_empty());
        self.settled.filter(|_| is_shown)
    }

    /// What the reader has done, up to the present moment.
    pub fn deeds<'a>(&self, timeline: &'a Timeline) -> &'a [Entry] {
        timeline.journal().get(self.given..).unwrap_or_default()
    }

    /// The index of the setting that the reader changed last, and when, in virtual microseconds.
    pub fn last_setting(&self, timeline: &Timeline) -> Option<(u16, u64)> {
        self.deeds(timeline).iter().rev().find_map(|entry| match entry.what {
            Intervention::Do(Choice::Param { index, .. }) => Some((index, entry.at.time_us)),
            _ => None,
        })
    }

    /// What to do in an experiment that is not rehearsed.
    pub fn hint(&self, timeline: &Timeline) -> Option<Hint<'_>> {
        let Some(Guide::Outline(outline)) = &self.guide else { return None };
        if self.is_shown || self.is_reached() || self.next == Next::Lost {
            None
        } else if self.is_on_the_way() {
            Some(Hint::Play)
        } else {
            outline.hint(self.reached.done as usize, self.deeds(timeline), timeline.now_us())
        }
    }

    /// Whether the run has reached the goal.
    pub fn is_reached(&self) -> bool {
        self.reached.reached_us.is_some()
    }

    /// Whether playing on is all that the goal still needs, for all the reader knows.
    pub fn is_on_the_way(&self) -> bool {
        !self.is_reached() && (self.next == Next::Play || self.trial == Some(Trial::Running))
    }

    /// Whether neither the solution's moves nor playing on lead to the goal from here.
    pub fn is_astray(&self) -> bool {
        self.next == Next::Lost && self.trial.is_none() && self.prospect == Prospect::Fails
    }

    /// The later step of the goal that the reader's last deed was meant for, if it came too early.
    pub fn early_step(&self, goal: &Goal, timeline: &Timeline) -> Option<usize> {
        let last = self.deeds(timeline).last()?;
        let setup = timeline.setup();
        let is_met =
            |step: &String| Condition::of(step).is_met_by(&last.what, setup.algorithm, setup.nodes);
        goal.steps.iter().position(is_met).filter(|step| *step > self.reached.done as usize)
    }

    /// Follows a change of the run. Returns whether there is news to pause for.
    pub fn watch(&mut self, experiment: &Experiment, run: &OpenRun, cause: Cause) -> bool {
        let was_reached = self.is_reached();
        let was_settled = self.settled.is_some();
        let done = self.reached.done;
        let is_quiet = run.timeline.borrow_mut().next_us().is_none();

        self.judge(experiment, run);
        let timeline = run.timeline.borrow();
        self.params.get_or_insert_with(|| timeline.clock().world().params().clone());
        if let Some(bet) = &experiment.bet {
            self.settle(bet, &timeline, was_reached);
        }

        if self.is_shown || self.is_reached() {
            self.trial = None;
            self.is_prevented = false;
            self.prospect = Prospect::Unknown;
            self.forecast = None;
            self.shortfall = None;
            return self.is_reached() && (!was_reached || (self.settled.is_some() && !was_settled));
        }

        let is_told = self.coach(experiment, &timeline, cause, is_quiet);
        let has_new_step = cause == Cause::Frame && self.reached.done > done;
        let is_readers_turn = has_new_step && self.hand_over(&experiment.goal, &timeline);
        self.shortfall = None;
        if self.has_missed() || self.is_at_rest(experiment, &timeline, is_quiet) {
            self.shortfall = account::shortfall(self, experiment, &timeline);
        }
        is_told || is_readers_turn
    }

    /// Asks the objective where the run stands, and tells the result when that has changed.
    fn judge(&mut self, experiment: &Experiment, run: &OpenRun) {
        let timeline = run.timeline.borrow();
        let before = std::mem::replace(&mut self.standing, standing(&self.objective, run));
        let done = experiment.goal.progress(&timeline, self.since_us).done;
        self.reached = Reached { done, reached_us: self.standing.reached_us };

        if !self.is_reached() {
            self.result.clear();
        } else if self.standing != before {
            let given = run.scenario.journal.get(..self.first_move.unwrap_or(self.given));
            self.result =
                account::of_success(self, experiment, &timeline, given.unwrap_or_default());
        }
    }

    fn settle(&mut self, bet: &Bet, timeline: &Timeline, was_reached: bool) {
        let acted_us = self.acted_us(timeline);
        let early = match (was_reached, self.is_reached()) {
            (_, false) => None,
            (true, true) => self.settled,
            (false, true) => bet::settle_early(bet, timeline, self.since_us, acted_us),
        };
        let settled = bet::settle(bet, timeline, self.since_us, acted_us).or(early);
        // A slow way to the goal may show the answer only after the bet's time.
        let late = || bet::settle(bet, timeline, self.since_us, self.reached.reached_us?);
        let settled = settled.or_else(late);

        self.is_bet_void = self.is_reached() && bet::lacks_its_move(bet, timeline, self.since_us);
        self.settled = settled.filter(|_| !self.is_bet_void);
    }

    /// Finds the next move, and counts the misses. Returns whether there is a new failure to tell.
    fn coach(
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

    /// Whether something has happened since the opening, and the run now waits for a move: it has no
    /// events left, or has been left alone for as long as the solution takes.
    fn is_at_rest(&self, experiment: &Experiment, timeline: &Timeline, is_quiet: bool) -> bool {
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

    /// Whether the run has shown that the reader's last try does not work.
    pub fn has_missed(&self) -> bool {
        self.is_astray() || self.is_prevented || self.trial == Some(Trial::Failed)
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

    /// When the last move on the way to the goal was made, in virtual microseconds. While one is still to
    /// come, that is the present.
    fn acted_us(&self, timeline: &Timeline) -> u64 {
        let end_us = self.reached.reached_us.unwrap_or(timeline.now_us());
        if !self.is_reached() && matches!(self.next, Next::Move(..)) {
            return end_us;
        }
        let last = timeline.journal().iter().rfind(|entry| entry.at.time_us <= end_us);
        last.map_or(0, |entry| entry.at.time_us).max(self.since_us)
    }

    /// A step has just come true. If the next one is a deed that works already, that deed is due now,
    /// and not only when the solution does it. Returns whether it is.
    fn hand_over(&mut self, goal: &Goal, timeline: &Timeline) -> bool {
        let step = goal.steps.get(self.reached.done as usize);
        let Some(asked) = step.and_then(|step| Condition::of(step).deed()) else { return false };
        if let Some(Next::Move(what, due_us)) = self.route().map(|route| route.next(timeline))
            && deed(&what) == asked
        {
            self.next = Next::Move(what, due_us);
        }
        self.due(timeline).is_some_and(|what| deed(what) == asked)
    }

    /// Decides how the reader's try fares. The guide knows only the solution, so it can raise a doubt,
    /// but only the forecast can declare a failure.
    ///
    /// `is_idle` says that the run plays although nothing is left to happen in it.
    fn weigh_try(&mut self, experiment: &Experiment, timeline: &Timeline, is_idle: bool) {
        if self.next == Next::Unknown && self.standing.excluded.is_some() {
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
        let is_loss_told = fails && (is_over || is_told_at_once || self.is_prevented);
        if (is_pick || has_no_moves_left) && fails && is_over {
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

    /// Whether the task is to find one setting, and the reader has picked one that the guide can't vouch for.
    fn is_own_pick(&self, experiment: &Experiment, timeline: &Timeline) -> bool {
        let is_one_setting = self.guide.as_ref().is_some_and(|guide| match guide {
            Guide::Route(route) => route.is_one_setting(),
            Guide::Outline(outline) => outline.is_one_setting(),
        });
        let has_choice = match self.coaching.is_open() {
            true => !self.is_guided(timeline),
            false => experiment.controls.len() > 1,
        };
        is_one_setting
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

    fn rehearse(&mut self, timeline: &Timeline, cause: Cause) {
        let Some(Guide::Route(route)) = &self.guide else {
            self.next = Next::Unknown;
            return;
        };
        let is_light = route.takes_events() <= LIGHT_EVENTS_MAX;
        self.frames += 1;
        // Playing changes nothing but whether a move that is due still works.
        let is_due = matches!(self.next, Next::Move(_, due_us) if due_us < timeline.now_us());
        let is_stale = self.frames >= FRAMES_BETWEEN || self.due(timeline).is_none();
        self.next = match cause {
            Cause::Frame if !(is_light && is_due && is_stale) => return,
            Cause::Seek if !is_light => Next::Unknown,
            _ => route.next(timeline),
        };
        self.frames = 0;
    }

    /// The move to make now.
    pub fn due(&self, timeline: &Timeline) -> Option<&Intervention> {
        if let Some(Hint::Move(next)) = self.hint(timeline) {
            return Some(&next.what);
        }
        let Next::Move(what, due_us) = &self.next else { return None };
        let is_there = match Target::of(what) {
            Target::Message(id) => timeline.clock().world().flight(id).is_some(),
            _ => true,
        };
        let is_wanted = !self.is_reached() && self.trial.is_none();
        (is_wanted && is_there && *due_us <= timeline.now_us()).then_some(what)
    }

    /// What to click now.
    pub fn cue(&self, timeline: &Timeline) -> Option<Cue> {
        if let Some(Hint::Move(next)) = self.hint(timeline)
            && next.is_to_many
        {
            return Some(if deed(&next.what) == "crash" { Cue::CrashMany } else { Cue::SelectAll });
        }
        cue::of(self.due(timeline)?, timeline)
    }

    /// Finds out at the opening moment whether the reader has to race.
    pub fn look_for_race(&mut self, start: &Timeline) {
        let is_timed = !self.is_shown && !start.clock().is_manual();
        self.is_race = is_timed && self.route().is_some_and(|route| route.is_race(start));
    }

    /// How much of the run the solution takes, in virtual microseconds, if it is rehearsed.
    pub fn takes_us(&self) -> Option<u64> {
        self.route().map(Route::takes_us).filter(|takes_us| *takes_us > 0)
    }

    /// The message that the next move is done to.
    pub fn wanted_message(&self) -> Option<MessageId> {
        let Next::Move(what, _) = &self.next else { return None };
        if let Target::Message(id) = Target::of(what) { Some(id) } else { None }
    }

    /// Whether the reader has just made one move, and could make the next at once.
    pub fn has_next_move_due(&self, timeline: &Timeline) -> bool {
        self.due(timeline).is_some()
            && self.route().is_none_or(|route| route.has_just_moved(timeline))
    }

    /// How long that next move can wait while the last one plays out; `None` if it can't.
    pub fn unhurried_us(&self, timeline: &Timeline) -> Option<u64> {
        self.route()?.unhurried_us(timeline).filter(|due_us| *due_us > timeline.now_us())
    }

    /// Whether playing on leads to the goal, to the next move, or to the end of a try.
    pub fn has_more_to_show(&self, timeline: &Timeline) -> bool {
        let is_outlined = matches!(self.hint(timeline), Some(Hint::Later(_) | Hint::Play));
        self.is_on_the_way() || is_outlined || self.stop_us(timeline).is_some()
    }

    /// The moment at which the run should wait for the reader's next move.
    pub fn stop_us(&self, timeline: &Timeline) -> Option<u64> {
        if let Some(Hint::Later(due_us)) = self.hint(timeline) {
            return due_us;
        }
        let Next::Move(_, due_us) = self.next else { return None };
        let is_new = self.paused_at != Some(timeline.journal().len());
        (is_new && !self.is_reached() && self.trial.is_none() && due_us > timeline.now_us())
            .then_some(due_us)
    }

    /// Notes that the run has waited for this move, or that the reader plays on without making it.
    /// If no move is due, the run will wait for the next chance.
    pub fn let_pass(&mut self, timeline: &Timeline) {
        self.paused_at = self.due(timeline).map(|_| timeline.journal().len());
    }

    /// Takes the run back to the last moment from which the goal could be reached. What the reader
    /// did after it stays behind, on the old branch.
    pub fn go_back(&mut self, run: &mut OpenRun) -> Result<(), Error> {
        (self.paused_at, self.missed_us) = (None, 0);
        run.change(|timeline| {
            if let Some((_, step)) = self.standing.excluded {
                timeline.seek_step(step)?;
            }
            if let Some(route) = self.route().filter(|route| route.next(timeline) == Next::Lost) {
                let steps = route.last_chance(timeline)?;
                timeline.seek_step(steps)?;
            }
            let mut at = timeline.at();
            if at.time_us < self.since_us {
                (at.time_us, at.after) = (self.since_us, 0);
            }
            let journal = timeline.journal().to_vec();
            timeline.graft(journal, at)
        })
    }
}
