//! Every action plays out to its consequence. This is where experiments, puzzles, and walkthroughs
//! become the director's orders, and `halting` decides what follows.

use crate::action::{SPEED_AUTO, SPEED_REAL_TIME, StageMode, Tab};
use crate::controller::experiment::Attempt;
use crate::controller::player::Trigger;
use crate::controller::walkthrough::Walkthrough;
use crate::controller::{Controller, Overlay, PageKind, Session};
use crate::director::{Brief, Detail, Extent, Gait, RARE, Rest};
use crate::narrator::Sentence;
use crate::units::Unit;
use engine::sim::limits::TIME_US_MAX;
use engine::sim::scene::Board;
use engine::sim::{Layout, MessageId, ParamSpec};
use lessons::story::Pace;
use lessons::{Caption, Experiment};
use std::collections::BTreeSet;
use std::rc::Rc;

/// For a run that is a chain of events.
const CHAIN: Detail = Detail { reach: RARE, routine_ms: 5_000.0 };
/// For a run that states how long it `lasts`, because an amount is its point.
const AMOUNT: Detail = Detail { reach: 2, routine_ms: 12_000.0 };
/// For the consequences of one move.
const MOVE: Detail = Detail { reach: RARE, routine_ms: 3_000.0 };
/// For the way from a fault to its answer.
const ANSWER: Detail = Detail { reach: 3, routine_ms: 2_500.0 };
/// For what follows that answer.
const SEQUEL: Detail = Detail { reach: 0, routine_ms: 4_000.0 };
/// For the way from a goal to the frame that shows it.
const WIN: Detail = Detail { reach: 0, routine_ms: 1_500.0 };
/// For the way to a station of a tour.
const STATION: Detail = Detail { reach: 4, routine_ms: 4_000.0 };
/// For a step of a story that asks for less, and for one in which an amount builds up.
const QUICK_STEP: Detail = Detail { reach: 0, routine_ms: 2_000.0 };
const LONG_STEP: Detail = Detail { reach: 0, routine_ms: 6_000.0 };
/// For the way to a stop of "Why?", which the reader has seen before.
const REPLAY: Detail = Detail { reach: 1, routine_ms: 1_500.0 };
/// For the fix of an outage, which plays the whole story again.
const FIX: Detail = Detail { reach: 1, routine_ms: 10_000.0 };

/// The span of an [`AMOUNT`] that passes in real time, in virtual microseconds.
const REAL_TIME_SPAN_US: u64 = 12_000_000;

impl Controller {
    /// How a move that was just done plays out; `None` if the run waits where it is.
    pub(crate) fn trigger_of_move(&self) -> Option<Trigger> {
        let timeline = self.session.run.timeline.borrow();
        if self.session.player.is_paused()
            || timeline.clock().is_manual()
            || self.session.decision().is_some()
        {
            return None;
        }
        if self.puzzle().is_some() {
            return self.ending().is_none().then_some(Trigger::Move(Rest::OnceSent, TIME_US_MAX));
        }

        let rest = match self.own_try() {
            Some(_) => Rest::WhenQuiet,
            _ if self.session.panels.flows && !self.env.reduces_motion => Rest::WhenQuiet,
            _ => Rest::AfterNews,
        };
        Some(Trigger::Move(rest, TIME_US_MAX))
    }

    /// The experiment whose goal the reader is trying to reach in the open run.
    pub(crate) fn own_try(&self) -> Option<(&Experiment, &Attempt)> {
        let Overlay::Experiment(_) = self.session.overlay else { return None };
        self.experiment().filter(|(_, attempt)| attempt.is_being_tried())
    }

    /// Whether the point of the run is an amount, and no chain of events.
    fn is_amount(&self) -> bool {
        self.lasts_us().is_some() || Layout::is_crowd(self.session.run.scenario.nodes)
    }

    /// How long the run takes to make its point. Once the reader has raised a rate, that is an amount
    /// in any run: message by message, one second of it would take minutes.
    fn lasts_us(&self) -> Option<u64> {
        let timeline = self.session.run.timeline.borrow();
        let world = timeline.clock().world();
        let given = self.session.run.as_given();
        let is_raised = |(index, spec): (u16, &ParamSpec)| {
            let is_rate = Unit::of_param(spec).is_rate();
            is_rate && world.params().value(index) > given.params.value(index)
        };
        let is_loaded = (0..).zip(world.algorithm().params()).any(is_raised)
            && self.session.run.has_own_settings();
        self.session
            .panels
            .lasts_us
            .or((is_loaded && self.is_free_play()).then_some(REAL_TIME_SPAN_US))
    }

    /// How far the run plays from here.
    pub(crate) fn extent(&self) -> Extent {
        if let Some(tried) = self.session.tried() {
            return Extent { limit_us: tried.end_us, rest: Rest::Never, stops_at_harm: false };
        }
        if let Some(stop) = self.session.leader().and_then(Walkthrough::stop) {
            return Extent { limit_us: stop.time_us(), rest: Rest::Never, stops_at_harm: false };
        }

        if let Some(limit_us) = self.frame_ahead_us() {
            return Extent { limit_us, rest: Rest::Never, stops_at_harm: false };
        }

        let timeline = self.session.run.timeline.borrow();
        if let Some((experiment, attempt)) = self.own_try() {
            let (limit_us, rest) = match attempt.next_wait_us(&timeline) {
                Some(wait_us) => (wait_us, Rest::Never),
                None => (attempt.give_up_us(experiment, &timeline), Rest::WhenQuiet),
            };
            return Extent { limit_us: limit_us.min(TIME_US_MAX), rest, stops_at_harm: false };
        }

        let story_us = self
            .session
            .story()
            .map(|story| story.end_us())
            .filter(|end_us| *end_us > timeline.now_us());
        let deadline_us = self.puzzle().map(|puzzle| puzzle.rules.until_us);
        let is_solution = self.session.is_showing_solution();
        let plays_to_deadline = matches!(&self.page, PageKind::Puzzle(external, puzzle)
            if external.plays || !puzzle.rules.settings.is_empty());

        let (rest, own_limit_us) = match self.session.player.trigger() {
            // Customers never stop asking.
            _ if self.session.has_customers() && self.session.attempt().is_none() => {
                (Rest::WhenQuiet, TIME_US_MAX)
            }
            Trigger::Move(rest, limit_us) => (rest, limit_us),
            Trigger::Onward => (Rest::WhenQuiet, TIME_US_MAX),
            _ if is_solution || plays_to_deadline || story_us.is_some() => {
                (Rest::Never, TIME_US_MAX)
            }
            _ if self.is_on_opening() => (Rest::WhenDone, TIME_US_MAX),
            Trigger::Play | Trigger::Next => (Rest::WhenQuiet, TIME_US_MAX),
        };
        // The answer to a reader's own numbers is an amount, which a harm at the start must not cut off.
        let is_measuring =
            self.is_free_play() && self.session.run.has_own_setup() && self.lasts_us().is_some();
        Extent {
            limit_us: [story_us, deadline_us].into_iter().flatten().fold(own_limit_us, u64::min),
            rest,
            // A puzzle has an ending of its own, and a node does not notice a broken promise.
            stops_at_harm: !is_solution
                && !is_measuring
                && deadline_us.is_none()
                && self.session.local_viewer.is_none()
                && !matches!(rest, Rest::AtLimit | Rest::AfterAnswer),
        }
    }

    pub(crate) fn gait(&self) -> Gait {
        let is_solution = self.session.is_showing_solution();
        match self.session.player.trigger() {
            Trigger::Next => Gait::Skip,
            _ if self.session.plays_in_real_time() => Gait::Travel(SPEED_REAL_TIME),
            Trigger::Move(..) if self.env.reduces_motion => Gait::Jump,
            Trigger::Play
                if self.env.reduces_motion
                    && is_solution
                    && self.session.view_state.speed == SPEED_AUTO =>
            {
                Gait::Jump
            }
            _ => Gait::Travel(self.session.view_state.speed),
        }
    }

    /// Has the director plan, if the run plays and has no course yet.
    pub(crate) fn direct(&mut self) {
        if !self.session.wants_frames() {
            self.session.director.rest();
        }
        if !self.session.player.is_playing() {
            return;
        }
        let extent = self.extent();
        if self.session.director.needs_course(extent, self.gait()) {
            let brief = Brief { chances_us: self.chances_us(), ..self.brief() };
            self.session.director.set_course(&self.session.run.timeline.borrow(), brief, extent);
        }
    }

    pub(crate) fn brief(&self) -> Brief {
        let (span_us, detail) = self.schedule();
        Brief {
            captions: self.captions_to_tell(),
            objective: self.session.open_attempt().map(|attempt| Rc::clone(&attempt.objective)),
            card: self.own_try().map(|(_, attempt)| (Rc::clone(&attempt.coaching), attempt.given)),
            steps: self
                .experiment()
                .map(|(experiment, _)| experiment.goal.clone())
                .unwrap_or_default(),
            since_us: self.session.run.opened_us(),
            wanted: self.session.open_attempt().and_then(Attempt::wanted_message),
            hidden_entries: if self.session.panels.hides_network {
                self.session.given_entries()
            } else {
                0
            },
            span_us,
            detail,
            draws_messages: self.session.draws_messages(),
            answers_faults: self.answers_faults(),
            waits_for_timers: self.is_free_play(),
            races: self.session.panels.races,
            is_steady: self.is_free_play() && self.session.panels.lasts_us.is_some(),
            shows_moves: self.session.is_showing_solution(),
            stops_us: self.session.stops_us(),
            chances_us: None,
        }
    }

    /// An answer stays while the run lingers. Only an amount, which keeps changing, gets its highlights.
    /// While the run goes on after that, no caption replaces the answer.
    fn captions_to_tell(&self) -> Rc<[Caption]> {
        let session = &self.session;
        let has_answer = session.run.said.as_ref().is_some_and(Sentence::is_answer);
        let is_told = |caption: &&Caption| match session.player.trigger() {
            Trigger::Move(Rest::AfterAnswer, _) => {
                caption.slow && session.panels.lasts_us.is_some()
            }
            Trigger::Onward => !has_answer,
            _ => true,
        };
        self.lesson.captions.iter().filter(is_told).cloned().collect()
    }

    /// How much of the run is to be shown, in virtual microseconds, and how closely.
    fn schedule(&self) -> (Option<u64>, Detail) {
        if let Some(tried) = self.session.tried() {
            return (Some(tried.end_us.saturating_sub(self.session.run.now_us()).max(1)), STATION);
        }
        if let Trigger::Move(rest @ (Rest::AtLimit | Rest::AfterAnswer), limit_us) =
            self.session.player.trigger()
        {
            let detail = match rest {
                Rest::AfterAnswer if self.session.attempt().is_some() => WIN,
                Rest::AfterAnswer => SEQUEL,
                _ if self.is_amount() => Detail { reach: 1, ..ANSWER },
                _ => ANSWER,
            };
            return (Some(limit_us.saturating_sub(self.session.run.now_us()).max(1)), detail);
        }
        let way_us = self
            .session
            .stops_us()
            .and_then(|stops_us| stops_us.last()?.checked_sub(self.session.run.now_us()));
        if way_us.is_some_and(|way_us| way_us > 0) {
            let detail = match self.session.overlay {
                Overlay::Why { .. } => REPLAY,
                Overlay::Found { .. } => AMOUNT,
                _ if self.beat().is_some_and(|beat| !beat.verdict.is_empty()) => FIX,
                _ => match self.story_step().map(|shown| shown.step.pace) {
                    Some(Pace::Quick) => QUICK_STEP,
                    Some(Pace::Long) => LONG_STEP,
                    Some(Pace::Usual) | None => STATION,
                },
            };
            return (way_us, detail);
        }

        let stated_us = self.experiment().and_then(|(experiment, _)| experiment.lasts_us);
        let takes_us = self.session.open_attempt().and_then(Attempt::takes_us);
        match (stated_us, takes_us) {
            _ if matches!(self.session.player.trigger(), Trigger::Move(Rest::AfterNews, _)) => {
                (None, MOVE)
            }
            (Some(_), _) => (stated_us, AMOUNT),
            (None, Some(_)) => (takes_us, if self.is_amount() { AMOUNT } else { CHAIN }),
            (None, None) if self.is_amount() => (self.lasts_us(), AMOUNT),
            (None, None) => (None, CHAIN),
        }
    }
}

impl Session {
    /// Whether customers keep asking in its run.
    pub fn has_customers(&self) -> bool {
        self.run.scenario.params.customers().is_some()
    }

    /// Whether the automatic speed is real time. What customers get is a matter of seconds, and no single
    /// message is its point.
    pub(super) fn plays_in_real_time(&self) -> bool {
        self.has_customers()
            && self.view_state.speed == SPEED_AUTO
            && self.leader().is_none()
            && self.attempt().is_none()
    }

    fn open_attempt(&self) -> Option<&Attempt> {
        self.attempt().filter(|attempt| !attempt.is_reached() && !self.shows_copy())
    }

    /// Whether a solution drives, and has yet to reach the goal.
    pub(super) fn is_showing_solution(&self) -> bool {
        let Overlay::Experiment(attempt) = &self.overlay else { return false };
        attempt.is_solution && !attempt.is_reached()
    }

    /// How many entries of the journal are neither the reader's nor a solution's moves.
    pub(crate) fn given_entries(&self) -> usize {
        let all = self.run.scenario.journal.len();
        self.attempt().and_then(|attempt| attempt.first_move).unwrap_or(all)
    }

    /// Where a walkthrough speaks on the way ahead. A long story is not told line by line.
    fn stops_us(&self) -> Option<Vec<u64>> {
        let walk = self.walkthrough()?;
        let ahead = match self.overlay {
            Overlay::Found { .. } if self.story()?.is_short() => &walk.stops[..],
            Overlay::Found { .. } => std::slice::from_ref(walk.stops.last()?),
            _ => std::slice::from_ref(walk.stop()?),
        };
        Some(ahead.iter().map(|stop| stop.time_us()).collect())
    }

    /// Whether the picture shows single messages on their way.
    pub fn draws_messages(&self) -> bool {
        let timeline = self.run.timeline.borrow();
        let world = timeline.clock().world();
        let has_network = || {
            let staging = self.run.handle().staging();
            let is_drawn = staging.board != Board::Whole || staging.draws_messages;
            is_drawn || self.view_state.stage_mode != StageMode::Idea
        };
        match self.panels.picture() {
            _ if Layout::is_crowd(world.nodes()) => false,
            Some(tab) => !matches!(tab, Tab::Exhibit(_)),
            None => has_network(),
        }
    }

    /// Whether its speed is that of customers, at which nobody follows a single message.
    fn hurries_messages(&self) -> bool {
        self.has_customers() && self.view_state.speed >= SPEED_REAL_TIME && self.attempt().is_none()
    }

    /// Whether it plays at that speed, so that every frame has many events.
    pub fn is_rushing(&self) -> bool {
        self.view_state.playing && self.hurries_messages()
    }

    /// The messages that are not routine. While the run waits, or plays at a fixed speed, none is.
    pub fn featured(&self) -> Option<Rc<BTreeSet<MessageId>>> {
        thread_local! {
            /// Pictures compare these by their address.
            static NONE: Rc<BTreeSet<MessageId>> = Rc::default();
        }
        if self.hurries_messages() {
            return Some(NONE.with(Rc::clone));
        }
        self.director
            .featured()
            .filter(|_| self.player.is_playing() && self.view_state.speed == SPEED_AUTO)
    }
}
