//! What the reader should do next in an experiment, and when. The guide knows only the solution.

use super::{Attempt, Cause};
use crate::action::Cue;
use crate::controller::cue;
use crate::controller::open_run::OpenRun;
use engine::sim::{Error, Intervention, MessageId, Timeline};
use lessons::goal::{Condition, Goal, deed};
use lessons::route::{Guide, Hint, Next, Route};
use scenario::deed::Target;

/// A route of at most this many events is rehearsed whenever the run changes. A longer one is
/// rehearsed when the reader acts or pauses.
const LIGHT_EVENTS_MAX: u32 = 2_000;
/// Frames between two rehearsals while the reader lets the moment to act go by.
const FRAMES_BETWEEN: u32 = 20;

impl Attempt {
    pub(super) fn route(&self) -> Option<&Route> {
        self.coaching.guide.as_ref()?.route()
    }

    /// Whether the page names the next move: always, or because the reader has asked for this one.
    pub fn is_guided(&self, timeline: &Timeline) -> bool {
        !self.coaching.is_open() || self.has_asked(timeline)
    }

    /// Whether the reader has pressed Show me since their last deed.
    pub fn has_asked(&self, timeline: &Timeline) -> bool {
        self.asked_at.is_some_and(|at| timeline.journal().len() <= at)
    }

    /// Guides the reader until their next deed.
    pub fn point(&mut self, timeline: &Timeline) {
        (self.asked_at, self.paused_at, self.misses) = (Some(timeline.journal().len()), None, 0);
        self.trial = None;
    }

    /// What to do in an experiment that is not rehearsed.
    pub fn hint(&self, timeline: &Timeline) -> Option<Hint<'_>> {
        let Some(Guide::Outline(outline)) = &self.coaching.guide else { return None };
        if self.is_shown || self.is_reached() || self.next == Next::Lost {
            None
        } else if self.is_on_the_way() {
            Some(Hint::Play)
        } else {
            outline.hint(self.reached.done as usize, self.deeds(timeline), timeline)
        }
    }

    /// The later step of the goal that the reader's last deed was meant for, if it came too early.
    pub fn early_step(&self, goal: &Goal, timeline: &Timeline) -> Option<usize> {
        let last = self.deeds(timeline).last()?;
        let setup = timeline.setup();
        let is_met =
            |step: &String| Condition::of(step).is_met_by(&last.what, setup.algorithm, setup.nodes);
        goal.steps.iter().position(is_met).filter(|step| *step > self.reached.done as usize)
    }

    /// A step has just come true. If the next one is a deed that works already, that deed is due now,
    /// and not only when the solution does it. Returns whether the run waits for it.
    pub(super) fn hand_over(&mut self, goal: &Goal, timeline: &Timeline) -> bool {
        let step = goal.steps.get(self.reached.done as usize);
        let Some(asked) = step.and_then(|step| Condition::of(step).deed()) else { return false };
        if let Some(Next::Move(what, due_us)) = self.route().map(|route| route.next(timeline))
            && deed(&what) == asked
        {
            self.next = Next::Move(what, due_us);
        }
        self.waits_every_us(timeline).is_none()
            && self.due(timeline).is_some_and(|what| deed(what) == asked)
    }

    pub(super) fn rehearse(&mut self, timeline: &Timeline, cause: Cause) {
        let Some(guide @ Guide::Route { route, .. }) = &self.coaching.guide else {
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
            _ => guide.next(timeline),
        };
        self.frames = 0;
    }

    /// The move to make now.
    pub fn due(&self, timeline: &Timeline) -> Option<&Intervention> {
        if let Some(Hint::Move { what, .. }) = self.hint(timeline) {
            return Some(what);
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
        if let Some(Hint::Move { what, is_to_many: true }) = self.hint(timeline) {
            return Some(if deed(what) == "crash" { Cue::CrashMany } else { Cue::SelectAll });
        }
        cue::of(self.due(timeline)?, timeline)
    }

    /// Whether the reader needs several moves at one instant, so that the run begins paused.
    pub fn is_race(&self) -> bool {
        !self.is_shown && self.coaching.guide.as_ref().is_some_and(Guide::is_race)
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

    /// Whether the reader has only changed settings so far, and not those of the solution. They still
    /// need their chance to act, so that a wrong setting fails for its own reason.
    pub fn is_preparing(&self, timeline: &Timeline) -> bool {
        let guide = self.coaching.guide.as_ref();
        (self.next == Next::Lost || self.due(timeline).is_some())
            && self.deeds(timeline).iter().all(|entry| deed(&entry.what) == "param")
            && guide.is_some_and(|guide| guide.has_action_after(timeline.now_us()))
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
        if let Some(wait_us) = self.next_wait_us(timeline) {
            return Some(wait_us);
        }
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
