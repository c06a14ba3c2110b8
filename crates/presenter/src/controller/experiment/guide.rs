//! What the reader should do next in an experiment, and when. The guide knows only the solution.

use super::{Attempt, Cause};
use crate::action::ClickTarget;
use crate::controller::click_target;
use engine::sim::{Intervention, MessageId, Timeline};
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

    /// Whether the reader has asked for the next move since their last move.
    pub fn has_asked(&self, timeline: &Timeline) -> bool {
        self.asked_at.is_some_and(|at| timeline.journal().len() <= at)
    }

    /// Whether the last move was shown, or the next one is. A move that was shown plays out to the next,
    /// so that the help leads through.
    pub(super) fn is_led(&self, timeline: &Timeline) -> bool {
        self.asked_at.is_some_and(|at| timeline.journal().len() <= at + 1)
    }

    /// Whether the run waits where the guide has its next move. After a move of the reader's own
    /// choosing, that would tell whether it was right.
    fn sets_pace(&self, timeline: &Timeline) -> bool {
        let lacks_waits = self.solution.moves.len() > 1 && self.coaching.waits.is_none();
        let is_unwritten = lacks_waits && !self.coaching.is_open();
        let is_untouched =
            self.moves(timeline).is_empty() && self.coaching.waits_every_us.is_none();
        self.is_being_tried() && (self.is_led(timeline) || is_unwritten || is_untouched)
    }

    /// Whether the guide knows no way on from here.
    pub fn is_lost(&self) -> bool {
        let is_barred = self.next == Next::Unknown && self.objective.is_barred(&self.standing);
        self.next == Next::Lost || is_barred || self.is_over()
    }

    /// Guides the reader until their next move.
    pub fn point(&mut self, timeline: &Timeline) {
        self.asked_at = Some(self.given + self.moves(timeline).len());
        self.paused_at = None;
        self.misses = 0;
    }

    /// Notes that the moves have changed for which the guide has pointed, or waited.
    pub(crate) fn forget_guidance(&mut self) {
        self.asked_at = None;
        self.paused_at = None;
    }

    /// What to do in an experiment that is not rehearsed.
    pub fn hint(&self, timeline: &Timeline) -> Option<Hint<'_>> {
        let Some(Guide::Outline(outline)) = &self.coaching.guide else { return None };
        if !self.is_being_tried() || self.is_lost() {
            return None;
        }
        outline.hint(self.reached.done as usize, self.moves(timeline), timeline)
    }

    /// A step has just come true. If the next one is a move that works already, that move is due now,
    /// and not only when the solution does it. Returns whether the run waits for it.
    pub(super) fn hand_over(&mut self, goal: &Goal, timeline: &Timeline) -> bool {
        let step = goal.steps.get(self.reached.done as usize).filter(|_| self.sets_pace(timeline));
        let Some(asked) = step.and_then(|step| Condition::of(step).deed()) else { return false };
        if let Some(Next::Move(what, due_us)) = self.route().map(|route| route.next(timeline))
            && deed(&what) == asked
        {
            self.next = Next::Move(what, due_us);
        }
        self.due(timeline).is_some_and(|what| deed(what) == asked)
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
        (!self.is_reached() && is_there && *due_us <= timeline.now_us()).then_some(what)
    }

    /// What to click now.
    pub fn click_target(&self, timeline: &Timeline) -> Option<ClickTarget> {
        if let Some(Hint::Move { what, is_to_many: true }) = self.hint(timeline) {
            return Some(if deed(what) == "crash" {
                ClickTarget::CrashMany
            } else {
                ClickTarget::SelectAll
            });
        }
        click_target::of(self.due(timeline)?, timeline)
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

    /// The moment at which the guide has the run wait for the next move.
    pub(super) fn guides_stop_us(&self, timeline: &Timeline) -> Option<u64> {
        if !self.sets_pace(timeline) {
            return None;
        }
        if let Some(Hint::Later(due_us)) = self.hint(timeline) {
            return due_us;
        }
        let Next::Move(_, due_us) = self.next else { return None };
        let is_new = self.paused_at != Some(timeline.journal().len());
        (is_new && due_us > timeline.now_us()).then_some(due_us)
    }

    /// Notes that the run has waited for this move, or that the reader plays on without making it.
    /// If no move is due, the run will wait for the next chance.
    pub fn let_pass(&mut self, timeline: &Timeline) {
        self.paused_at = self.due(timeline).map(|_| timeline.journal().len());
    }
}
