//! Playing, seeking, and intervening.

use super::free_play::is_request;
use super::halting::Reached;
use crate::action::{Menu, SPEED_AUTO, Walking};
use crate::controller::editor::undo::Version;
use crate::controller::experiment::{Attempt, Cause, Try};
use crate::controller::player::{Hold, Trigger};
use crate::controller::replay::play_for;
use crate::controller::setup::is_setting;
use crate::controller::{Controller, Done, Halt, Session, error_text};
use crate::director::Advance;
use crate::moment::Moment;
use crate::stage::picture::is_yet_to_start;
use engine::check::explorer::replay::PACE_US;
use engine::sim::limits::TIME_US_MAX;
use engine::sim::{Error, Intervention, NodeId, Timeline};
use scenario::compare::pair::Played;

/// The most events in a frame. The rest wait for the next.
const EVENTS_PER_FRAME_MAX: u32 = 4_000;
const UNDO_HAS_PAST: &str = "You changed the past. Undo brings the original run back.";
const BRANCH_HAS_PAST: &str =
    "You changed the past. The original run is in the branch menu, which shows with all controls.";
const HOUR_IS_UP: &str =
    "This run has reached the limit of one simulated hour. Rewind, or start it again.";

impl Controller {
    pub(crate) fn play(&mut self) -> Done {
        if let Some(frame) = self.unwatched_still().cloned() {
            return self.play_up_to(&frame);
        }
        self.session.player.unpause();
        self.set_going(self.session.player.way_to_answer().unwrap_or(Trigger::Play))
    }

    /// Stops time on purpose, so that the reader's next moves share one instant.
    pub(crate) fn pause(&mut self) {
        self.session.player.pause();
        self.interrupt();
    }

    /// Stops time, and brings the guidance up to date.
    pub(crate) fn interrupt(&mut self) {
        if self.session.player.interrupt() {
            self.watch_goals(Cause::Move);
            self.look_back();
        }
    }

    /// An open menu stops time, until it closes.
    pub(crate) fn set_menu(&mut self, menu: Option<Menu>) {
        let was_open = self.session.view_state.menu.is_some();
        self.session.put_menu(menu);
        if menu.is_some() {
            self.session.player.note_hold(Hold::Hand);
            self.interrupt();
        } else if was_open {
            self.session.player.release(Hold::Hand);
        }
    }

    pub(crate) fn next_moment(&mut self) -> Done {
        if self.session.walkthrough().is_some() {
            return self.walk(Walking::Next);
        }
        if let Some(rules) = self.session.rules_of_moves() {
            return self.next_chance(&rules);
        }
        let now = Moment::now(&self.session.run.timeline.borrow());
        let next = self.session.key_moments().iter().find(|key| key.moment() > now);
        match next.map(|moment| moment.time_us()) {
            Some(time_us) => self.seek(|timeline| timeline.seek_time(time_us)),
            None => self.set_going(Trigger::Next),
        }
    }

    /// Before the first key moment comes the opening, and before that the run's beginning.
    pub(crate) fn previous_moment(&mut self) -> Done {
        if self.session.walkthrough().is_some() {
            return self.walk(Walking::Back);
        }
        if let Some(rules) = self.session.rules_of_moves() {
            return self.previous_chance(&rules);
        }
        self.look_back();
        let now = self.session.run.timeline.borrow().at();
        let opening = self.session.run.opened_at.filter(|opening| *opening < now);
        // A run that has gone on still shows its last key moment, so going there would look like staying.
        let shown = self.session.run.said.as_ref().filter(|_| self.session.is_going_on());
        let shown_us = shown.map_or(now.time_us, |said| said.time_us().min(now.time_us));
        let before = self.session.key_moments().iter().rfind(|moment| moment.time_us() < shown_us);
        match before.map(|moment| moment.time_us()) {
            Some(time_us) => self.seek(|timeline| timeline.seek_time(time_us)),
            None => self.seek(|timeline| timeline.seek_at(opening.unwrap_or_default())),
        }
    }

    fn set_going(&mut self, trigger: Trigger) -> Done {
        if self.session.leader().is_some_and(|walk| walk.has_arrived(self.session.run.now_us())) {
            if self.can_go_on() {
                return self.walk(Walking::Next);
            }
            self.walk(Walking::Leave)?;
        }
        // Otherwise the run would stop at once, to wait for a move that the reader has done.
        if let Some(after) = self.session.held_move() {
            self.notice = None;
            self.seek(|timeline| after.seek(timeline))?;
            if self.session.attempt().is_some_and(Attempt::is_reached) {
                return Ok(());
            }
        }
        self.session.end_decision();
        self.pass_over_bet();
        if self.needs_work() {
            if self.session.is_over() {
                return self.play_again();
            }
            self.find_work()?;
        }
        if let Some(attempt) = self.session.overlay.attempt_mut() {
            attempt.let_pass(&self.session.run.timeline.borrow());
        }
        if self.session.run.replay.is_some() {
            self.session.player.start_once_open();
        } else {
            self.session.player.start(trigger);
            self.session.view_state.menu = None;
        }
        Ok(())
    }

    pub(crate) fn frame(&mut self, now_ms: f64) -> Done {
        if let Some(attempt) = self.session.overlay.attempt_mut() {
            attempt.achievement.go_on();
        }
        if self.session.run.replay.is_some() {
            return self.replay();
        }
        if self.session.comparison.is_catching_up() {
            let caught = self.session.comparison.catch_up(&self.session.run);
            self.tell_of_other();
            return caught;
        }
        if !self.session.player.is_playing() {
            return Ok(());
        }
        let before = self.session.run.timeline.borrow().step_count();
        let was_open = self.ending().is_none();
        let from_us = self.session.run.now_us();
        let played = self.pass(now_ms);
        if played.is_err() {
            self.session.player.arrive(Some(Halt::Ended));
        }
        self.hold_at_written_stop(from_us)?;
        self.hold_at_ending(was_open)?;
        if !self.session.player.is_playing() {
            self.session.director.drop_course();
            self.session.hold_at_stop()?;
        }
        // Time alone may settle a bet, or reach a goal.
        let is_pending = self
            .session
            .attempt()
            .is_some_and(|attempt| attempt.settled.is_none() || !attempt.is_reached());
        if self.session.run.timeline.borrow().step_count() != before || is_pending {
            self.changed(Cause::Frame);
        } else if self.has_untold_news() {
            self.tell(Cause::Frame);
        }
        // The try may have played out, and the guide's next move may have become another one.
        if !self.session.player.is_playing()
            && self.own_try().is_some()
            && self.session.decision().is_none()
        {
            self.watch_goals(Cause::Move);
        }
        played.map_err(error_text)?;
        if self.session.run.now_us() >= TIME_US_MAX { Err(HOUR_IS_UP.to_owned()) } else { Ok(()) }
    }

    /// At a fixed speed nobody plans ahead, so a frame may have gone past a wait or an ending.
    fn hold_at_written_stop(&mut self, from_us: u64) -> Done {
        if self.session.view_state.speed == SPEED_AUTO || self.own_try().is_none() {
            return Ok(());
        }
        let stop_us = self.brief().written_stop_us(&self.session.run.timeline.borrow(), from_us);
        let Some(stop_us) = stop_us else { return Ok(()) };

        self.session.player.stop();
        self.session.run.change(|timeline| timeline.seek_time(stop_us)).map_err(error_text)?;
        self.session.run.change(Timeline::forget_future);
        self.session.comparison.follow(&self.session.run)
    }

    /// Lets a frame's time pass.
    fn pass(&mut self, now_ms: f64) -> Result<(), Error> {
        let extent = self.extent();
        let gait = self.gait();
        let advance =
            self.session.director.frame(now_ms, &self.session.run.timeline.borrow(), extent, gait);
        let Some(Advance { to_us, is_final }) = advance else { return Ok(()) };
        if self.catch_message(to_us)? {
            self.session.player.stop();
            return Ok(());
        }

        let both = self.session.comparison.with_both(&self.session.run, |pair| {
            Ok(pair.play(to_us, EVENTS_PER_FRAME_MAX, extent.stops_at_harm)? == Played::Broken)
        });
        let mut timeline = self.session.run.timeline.borrow_mut();
        let is_broken = match both {
            Some(is_broken) => is_broken?,
            None if extent.stops_at_harm => {
                timeline.play_until_broken(to_us, EVENTS_PER_FRAME_MAX)?
            }
            None => timeline.play_to(to_us, EVENTS_PER_FRAME_MAX).map(|_| false)?,
        };
        let reached = match is_final && timeline.now_us() >= to_us {
            true => Reached::End,
            false if is_broken => Reached::Violation,
            false => Reached::Nothing,
        };
        drop(timeline);
        self.stop_or_go_on(extent, reached);
        Ok(())
    }

    pub(crate) fn step(&mut self, is_back: bool) -> Done {
        self.pass_over_bet();
        self.session.player.pause();
        let both = self.session.comparison.with_both(&self.session.run, |pair| {
            if is_back { pair.step_back() } else { pair.step().map(|_| ()) }
        });
        match both {
            Some(stepped) => self.finish_seek(stepped),
            None if is_back => {
                self.seek(|timeline| timeline.seek_step(timeline.step_count().saturating_sub(1)))
            }
            None => self.seek(|timeline| timeline.step().map(|_| ())),
        }
    }

    /// Seeks within the run, and pauses so that the reader can look.
    pub(crate) fn seek(&mut self, go: impl FnOnce(&mut Timeline) -> Result<(), Error>) -> Done {
        self.take_over()?;
        self.look_back();
        let went = self.session.run.change(go);
        let followed = self.session.comparison.follow(&self.session.run);
        self.finish_seek(went).and(followed)
    }

    /// Goes to a typed moment, or as far as the page can compute without seeming stuck.
    pub(crate) fn pause_at(&mut self, time_us: u64) -> Done {
        const PATIENCE_MS: f64 = 1_000.0;

        let stopwatch = self.env.stopwatch;
        let from_us = self.session.run.now_us();
        // A fault that was made during a pause has had no requests yet to meet.
        let awaits_answer = self.session.run.timeline.borrow().awaits_consequence();
        if time_us > from_us && awaits_answer && self.is_free_play() && self.session.has_run_out() {
            let clients = self.clients();
            self.session.run.head_for_answer(clients).map_err(error_text)?;
        }
        self.seek(|timeline| {
            if time_us <= timeline.now_us() || play_for(PATIENCE_MS, timeline, time_us, stopwatch)?
            {
                timeline.seek_time(time_us)?;
            }
            Ok(())
        })?;
        self.session.player.pause();
        self.tell_answer_since(from_us);

        if self.session.run.now_us() < time_us {
            return Err(
                "That moment is many events ahead. Press Go again to get further.".to_owned()
            );
        }
        Ok(())
    }

    pub(crate) fn finish_seek(&mut self, went: Result<(), Error>) -> Done {
        self.session.run.edits += 1;
        self.session.player.stop();
        self.session.view_state.menu = None;
        self.hold_at_ending(false)?;
        self.changed(Cause::Seek);
        went.map_err(error_text)
    }

    /// Makes moves now, lets the run beside this one have them too, and plays them out.
    pub(crate) fn intervene(&mut self, interventions: Vec<Intervention>) -> Done {
        self.session.put_menu(None);
        self.session.director.is_pointing = false;
        if self.session.held_move().is_some() {
            return Err("Answer the question first, or press Play to skip it.".to_owned());
        }
        self.session.comparison.admits(&interventions)?;
        self.take_over()?;
        if self.session.run.replay.is_some() {
            return Ok(());
        }
        self.pass_over_bet();
        if !interventions.iter().all(sets_conditions) {
            self.session.start_nodes()?;
        }
        self.session.space_requests(&interventions)?;
        self.look_back();

        let before = Moment::now(&self.session.run.timeline.borrow());
        let is_rewound = before.steps < self.session.run.timeline.borrow().end().0;
        // What a lesson's scenario had yet to do is not worth a branch.
        let drops_script = !is_rewound
            && (self.session.run.source.name.is_some()
                || self.session.run.scenario.params.has_places()
                || !self.session.run.added_by_page.is_empty())
            && self.session.story().is_none()
            && self.session.comparison.difference().is_none();
        // A reader who has gone back to change a number has not asked for time to pass.
        let stays = is_rewound
            && self.is_free_play()
            && !self.session.player.is_playing()
            && interventions.iter().all(is_setting);
        let script = self.surviving_script(&interventions);
        let version = self.has_free_setup().then(|| Version::of(&self.session.run));
        let (done, result) = self.session.run.intervene(interventions, drops_script, script);
        if done.is_empty() {
            self.interrupt();
            return result.map_err(error_text);
        }

        version.into_iter().for_each(|version| self.session.versions.note(version));
        self.note_move(self.session.attempt().is_some() || !done.iter().all(is_setting));
        self.session.director.diverge(&self.session.run.timeline.borrow(), before);
        let mirrored = self.session.comparison.mirror(&self.session.run, &done);
        let to_answer = self.go_on_after(&done);
        self.play_out();
        match to_answer? {
            _ if stays => self.session.player.stop(),
            Some(trigger) => self.session.player.start(trigger),
            None => {}
        }
        if is_rewound {
            let notice = if self.is_free_play() { UNDO_HAS_PAST } else { BRANCH_HAS_PAST };
            self.notice = Some(notice.to_owned());
            self.session.director.allow_reading(notice);
        }
        result.map_err(error_text).and(mirrored)
    }

    /// A move makes the run the reader's latest. One that `builds_on_setup` ends the way back from that.
    pub(crate) fn note_move(&mut self, builds_on_setup: bool) {
        self.session.order = 0;
        if builds_on_setup {
            self.places.take(&self.session.place.before(), self.session.made_at.as_ref());
        }
    }

    /// Follows a move, and sets the run going unless the move itself has won or missed.
    pub(super) fn play_out(&mut self) {
        let before = self.session.attempt().map(|attempt| attempt.state.clone());
        self.changed(Cause::Move);
        let state = self.session.attempt().map(|attempt| &attempt.state);
        let has_new_result = match state.filter(|_| state != before.as_ref()) {
            Some(Try::Missed(miss)) => miss.time_us == self.session.run.now_us(),
            state => state == Some(&Try::Won),
        };

        match self.trigger_of_move() {
            Some(trigger) if !has_new_result => self.session.player.start(trigger),
            Some(_) => {
                self.session.player.stop();
                self.session.linger_after_win();
            }
            None => self.session.player.stop(),
        }
    }

    /// Updates the goals and the sentence after a change of the run.
    pub(crate) fn changed(&mut self, cause: Cause) {
        if cause != Cause::Frame {
            self.session.director.drop_course();
            self.session.player.forget_trigger();
        }
        self.watch_goals(cause);
        self.tell(cause);
    }
}

impl Session {
    /// Of two runs side by side, only one has a menu.
    fn put_menu(&mut self, menu: Option<Menu>) {
        self.view_state.menu = menu;
        if let Some((_, other)) = self.comparison.other_side() {
            other.menu = None;
        }
    }

    /// Nodes start in a run's first events, and a first action must not find them down.
    pub(crate) fn start_nodes(&mut self) -> Done {
        let nodes = self.run.scenario.nodes;
        let last = NodeId(nodes.saturating_sub(1));
        if !is_yet_to_start(self.run.timeline.borrow().clock().world(), last) {
            return Ok(());
        }
        self.run.change(|timeline| timeline.seek_time(0)).map_err(error_text)?;
        self.comparison.follow(&self.run)
    }

    /// Lets a moment pass between two requests in a run where nothing else would happen in it. At
    /// one instant, their events would cover each other in the timeline.
    fn space_requests(&mut self, next: &[Intervention]) -> Done {
        let mut timeline = self.run.timeline.borrow_mut();
        let now_us = timeline.now_us();
        let is_crowded = next.first().is_some_and(is_request)
            && timeline
                .journal()
                .last()
                .is_some_and(|last| last.at.time_us == now_us && is_request(&last.what));
        let is_idle = !timeline.clock().is_manual()
            && timeline.step_count() >= timeline.end().0
            && timeline.journal().len() == timeline.branch().journal.len()
            && timeline.next_us().is_none();
        if !(is_crowded && is_idle) {
            return Ok(());
        }
        timeline.play_to(now_us + PACE_US, 1).map_err(error_text)?;
        drop(timeline);
        self.comparison.follow(&self.run)
    }
}

/// Whether a move sets the conditions of a run, which it may do before the nodes have started.
fn sets_conditions(what: &Intervention) -> bool {
    is_setting(what) || matches!(what, Intervention::Manual(_))
}
