//! An experiment under way, and where its run stands with the goal.

mod betting;
mod guide;
mod instruction;
mod summary;
mod timing;
mod tries;

pub use instruction::Instruction;
pub use summary::TrySummary;
pub use tries::{Miss, Try};

use super::achievement::Achievement;
use super::decision::Deciding;
use super::open_run::OpenRun;
use super::setup::param_of;
use crate::stage::solution::Solution;
use engine::sim::Timeline;
use engine::sim::timeline::Entry;
use lessons::coaching::Coaching;
use lessons::goal::{Goal, Progress as Reached};
use lessons::objective::{Objective, Standing};
use lessons::route::Next;
use lessons::views::Views;
use lessons::{Experiment, LessonData};
use std::rc::Rc;

/// An experiment under way.
pub struct Attempt {
    /// Its place among the lesson's experiments.
    pub index: usize,
    /// Whether the solution is playing, in which case the reader gets no credit.
    pub is_solution: bool,
    /// Whether the reader has asked for it, and not merely scrolled to its card.
    pub(super) is_chosen: bool,
    /// Whether they have had its hint.
    pub has_hint: bool,
    /// Whether they have corrected a miss with one of the card's switches.
    pub(super) is_corrected: bool,
    /// In the solution, the place in the journal of its first move.
    pub first_move: Option<usize>,
    /// The moves of its solution.
    pub solution: Rc<Solution>,
    /// What earns its goal.
    pub objective: Rc<Objective>,
    /// Where the run stands with that.
    pub standing: Standing,
    /// How many of the guide's steps are done, and when the objective was met.
    pub reached: Reached,
    /// How many of those steps the card ticks off: none that came true with the goal out of reach.
    pub ticked: u32,
    /// What is told of the win.
    pub achievement: Achievement,
    /// Where the try stands.
    pub state: Try,
    /// The choice that the reader makes in a node's place, once it has come up.
    pub deciding: Option<Deciding>,
    /// The right answer of the bet, once the run has decided.
    pub settled: Option<u8>,
    /// What leads to the goal from here.
    pub next: Next,
    /// Whether the goal was reached without the move that the bet is about.
    pub is_bet_void: bool,
    /// How the page accompanies it.
    pub coaching: Rc<Coaching>,
    /// How often the reader has tried something that did not help.
    pub misses: u32,
    /// The length of the journal when the reader last asked to be shown the move.
    asked_at: Option<usize>,
    /// The time from which events count toward the goal, in virtual microseconds.
    pub(super) since_us: u64,
    /// The entries of the journal that are not the reader's.
    pub(super) given: usize,
    /// The run's time when it last changed, in virtual microseconds.
    watched_us: u64,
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
    Move,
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
    objective.standing_with(run.edited.as_ref(), &run.timeline.borrow(), run.opened_us())
}

impl Attempt {
    /// An experiment that begins where `run` opens.
    pub fn new(index: usize, run: &OpenRun, coaching: Coaching, objective: Rc<Objective>) -> Self {
        Attempt {
            index,
            is_solution: false,
            is_chosen: true,
            has_hint: false,
            is_corrected: false,
            ticked: 0,
            first_move: None,
            solution: Rc::default(),
            coaching: Rc::new(coaching),
            misses: 0,
            asked_at: None,
            reached: Reached::default(),
            deciding: None,
            settled: None,
            next: Next::Unknown,
            is_bet_void: false,
            objective,
            standing: Standing::default(),
            achievement: Achievement::default(),
            state: Try::Running,
            since_us: run.opened_us(),
            given: run.scenario.journal.len(),
            watched_us: 0,
            frames: 0,
            paused_at: None,
        }
    }

    /// The outcome that the run has met, or else the one that the solution meets.
    pub fn goal<'a>(&'a self, experiment: &'a Experiment) -> &'a Goal {
        self.objective.outcomes().get(self.standing.outcome).unwrap_or(&experiment.goal)
    }

    /// What the reader has done, up to the present moment.
    pub fn moves<'a>(&self, timeline: &'a Timeline) -> &'a [Entry] {
        timeline.journal().get(self.given..).unwrap_or_default()
    }

    /// The index of the setting that the reader or the solution changed last, and when, in virtual
    /// microseconds.
    pub fn last_setting(&self, timeline: &Timeline) -> Option<(u16, u64)> {
        let mut moves = timeline.journal().iter().skip(self.first_move.unwrap_or(self.given)).rev();
        moves.find_map(|entry| Some((param_of(&entry.what)?, entry.at.time_us)))
    }

    /// Whether the run has reached the goal.
    pub fn is_reached(&self) -> bool {
        self.reached.reached_us.is_some()
    }

    /// Where a run that has reached the goal comes to rest, in virtual microseconds.
    pub fn rest_us(&self) -> Option<u64> {
        Some(self.reached.reached_us? + self.coaching.lingers_us)
    }

    /// Whether the win's sentence stands in the caption's place. It does until the run goes on.
    pub fn is_telling_win(&self, timeline: &Timeline) -> bool {
        let has_words = self.achievement.is_pending() || self.achievement.sentence().is_some();
        let is_untouched =
            |won_us| timeline.journal().last().is_none_or(|last| last.at.time_us <= won_us);
        has_words
            && self.rest_us() >= Some(timeline.now_us())
            && self.reached.reached_us.is_some_and(is_untouched)
    }

    /// Follows a change of the run. Returns whether there is news to pause for.
    pub fn watch(&mut self, experiment: &Experiment, run: &OpenRun, cause: Cause) -> bool {
        let was_reached = self.is_reached();
        let was_settled = self.settled.is_some();
        let done = self.reached.done;
        let watched_us = std::mem::replace(&mut self.watched_us, run.now_us());
        let is_quiet = run.timeline.borrow_mut().next_us().is_none();

        self.judge(experiment, run);
        let timeline = run.timeline.borrow();
        if let Some(bet) = &experiment.bet {
            self.settle(bet, &timeline, was_reached);
        }

        if !self.is_solution && !self.is_reached() {
            self.rehearse(&timeline, cause);
        }
        let is_at_rest = cause != Cause::Frame && self.is_at_rest(experiment, &timeline, is_quiet);
        let state = self.weigh(experiment, &timeline, is_at_rest);
        let is_new = state != self.state;
        self.misses += u32::from(is_new && cause != Cause::Seek && state.shortfall().is_some());
        self.state = state;

        let is_in_vain = self.is_lost() && !self.is_reached();
        self.ticked = self.reached.done.min(if is_in_vain { self.ticked } else { u32::MAX });

        let has_new_step = cause == Cause::Frame && self.reached.done > done;
        match self.state {
            Try::Won => is_new || (self.settled.is_some() && !was_settled),
            Try::Missed(ref miss) => is_new && miss.time_us >= watched_us,
            _ => has_new_step && self.hand_over(&experiment.goal, &timeline),
        }
    }

    /// Asks the objective where the run stands, and tells the result when that has changed.
    fn judge(&mut self, experiment: &Experiment, run: &OpenRun) {
        let timeline = run.timeline.borrow();
        let before = std::mem::replace(&mut self.standing, standing(&self.objective, run));
        let done = experiment.goal.progress(&timeline, self.since_us).done;
        self.reached = Reached { done, reached_us: self.standing.reached_us };

        if self.standing != before {
            let given = run.scenario.journal.get(..self.first_move.unwrap_or(self.given));
            let given = given.unwrap_or_default();
            self.achievement = Achievement::new(&self.coaching, &self.standing, &timeline, given);
        }
    }
}
