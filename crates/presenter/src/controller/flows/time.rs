//! Playing, seeking, and intervening.

use super::free_play::is_request;
use crate::action::{Menu, SPEED_AUTO, Walking};
use crate::controller::director::Advance;
use crate::controller::experiment::{Attempt, Cause, Try};
use crate::controller::moment::Moment;
use crate::controller::player::Impulse;
use crate::controller::replay::play_for;
use crate::controller::setup::is_setting;
use crate::controller::{Controller, Done, told};
use crate::stage::picture::is_yet_to_start;
use engine::check::explorer::replay::PACE_US;
use engine::sim::limits::TIME_US_MAX;
use engine::sim::{Error, Intervention, NodeId, Timeline};
use scenario::compare::pair::Played;

/// The most events in a frame. The rest wait for the next.
const EVENTS_PER_FRAME_MAX: u32 = 4_000;
const CHANGED_PAST: &str = "You changed the past. The original run is in the branch menu.";

impl Controller {
    pub(crate) fn play(&mut self) -> Done {
        self.player.unpause();
        self.set_going(Impulse::Play)
    }

    /// Stops time, and brings the guidance up to date.
    pub(crate) fn interrupt(&mut self) {
        if self.player.interrupt() {
            self.watch_goals(Cause::Deed);
            self.look_back();
        }
    }

    /// An open menu stops time. A deed that it has interrupted plays out when it closes.
    pub(crate) fn set_menu(&mut self, menu: Option<Menu>) {
        let was_open = std::mem::replace(&mut self.look.menu, menu).is_some();
        if let Some((_, other)) = self.comparison.other_side() {
            other.menu = None;
        }
        if menu.is_some() {
            self.interrupt();
        } else if was_open {
            self.player.resume_deed();
        }
    }

    pub(crate) fn next_moment(&mut self) -> Done {
        if self.walkthrough().is_some() {
            return self.walk(Walking::Next);
        }
        if let Some(rules) = self.rules_of_moves() {
            return self.next_chance(&rules);
        }
        let now = Moment::now(&self.run.timeline.borrow());
        let next = self.key_moments().iter().find(|key| key.moment() > now);
        match next.map(|moment| moment.time_us()) {
            Some(time_us) => self.travel(|timeline| timeline.seek_time(time_us)),
            None => self.set_going(Impulse::Next),
        }
    }

    /// Before the first key moment comes the opening, and before that the run's beginning.
    pub(crate) fn previous_moment(&mut self) -> Done {
        if self.walkthrough().is_some() {
            return self.walk(Walking::Back);
        }
        if let Some(rules) = self.rules_of_moves() {
            return self.previous_chance(&rules);
        }
        self.look_back();
        let now = self.run.timeline.borrow().at();
        let opening = self.run.opened_at.filter(|opening| *opening < now);
        let before = self.key_moments().iter().rfind(|moment| moment.time_us() < now.time_us);
        match before.map(|moment| moment.time_us()) {
            Some(time_us) => self.travel(|timeline| timeline.seek_time(time_us)),
            None => self.travel(|timeline| timeline.seek_at(opening.unwrap_or_default())),
        }
    }

    fn set_going(&mut self, impulse: Impulse) -> Done {
        if self.leader().is_some_and(|walk| walk.has_arrived(self.run.now_us())) {
            if self.can_go_on() {
                return self.walk(Walking::Next);
            }
            self.walk(Walking::Leave)?;
        }
        // Otherwise the run would stop at once, to wait for a deed that the reader has done.
        if let Some(after) = self.held_deed() {
            self.notice = None;
            self.travel(|timeline| after.seek(timeline))?;
            if self.attempt.as_ref().is_some_and(Attempt::is_reached) {
                return Ok(());
            }
        }
        self.end_decision();
        self.pass_over_bet();
        if self.needs_work() {
            if self.is_over() {
                return self.play_again();
            }
            self.find_work()?;
        }
        self.attempt.iter_mut().for_each(|attempt| attempt.let_pass(&self.run.timeline.borrow()));
        if self.run.opening.is_some() {
            self.player.start_once_open();
        } else {
            self.player.start(impulse);
            self.look.menu = None;
        }
        Ok(())
    }

    pub(crate) fn frame(&mut self, now_ms: f64) -> Done {
        if self.run.opening.is_some() {
            return self.replay();
        }
        if self.comparison.is_catching_up() {
            let caught = self.comparison.catch_up(&self.run);
            self.tell_of_other();
            return caught;
        }
        if !self.player.is_playing() {
            return Ok(());
        }
        let before = self.run.timeline.borrow().step_count();
        let was_open = self.ending().is_none();
        let from_us = self.run.now_us();
        let played = self.pass(now_ms);
        if played != Ok(true) {
            self.player.stop();
        }
        self.hold_at_written_stop(from_us)?;
        self.hold_at_ending(was_open)?;
        if !self.player.is_playing() {
            self.director.drop_course();
            self.hold_at_stop()?;
        }
        // Time alone may settle a bet, or reach a goal.
        let is_pending = self
            .attempt
            .as_ref()
            .is_some_and(|attempt| attempt.settled.is_none() || !attempt.is_reached());
        if self.run.timeline.borrow().step_count() != before || is_pending {
            self.changed(Cause::Frame);
        } else if self.has_untold_news() {
            self.tell(Cause::Frame);
        }
        // The try may have played out, and the guide's next move may have become another one.
        if !self.player.is_playing() && self.own_try().is_some() && self.decision().is_none() {
            self.watch_goals(Cause::Deed);
        }
        played.map_err(told)?;
        match self.run.now_us() >= TIME_US_MAX {
            true => {
                Err("This run has reached the limit of one simulated hour. Rewind, or press Reset."
                    .to_owned())
            }
            false => Ok(()),
        }
    }

    /// At a fixed speed nobody plans ahead, so a frame may have gone past a wait or an ending.
    fn hold_at_written_stop(&mut self, from_us: u64) -> Done {
        if self.look.speed == SPEED_AUTO || self.own_try().is_none() {
            return Ok(());
        }
        let stop_us = self.brief().written_stop_us(&self.run.timeline.borrow(), from_us);
        let Some(stop_us) = stop_us else { return Ok(()) };

        self.player.stop();
        self.run.change(|timeline| timeline.seek_time(stop_us)).map_err(told)?;
        self.run.change(Timeline::forget_future);
        self.comparison.follow(&self.run)
    }

    /// Lets a frame's time pass. Returns whether the run plays on.
    fn pass(&mut self, now_ms: f64) -> Result<bool, Error> {
        let extent = self.extent();
        let gait = self.gait();
        let advance = self.director.frame(now_ms, &self.run.timeline.borrow(), extent, gait);
        let Some(Advance { to_us, is_final }) = advance else { return Ok(true) };
        if self.catch_message(to_us)? {
            return Ok(false);
        }

        let both = self.comparison.with_both(&self.run, |pair| {
            Ok(pair.play(to_us, EVENTS_PER_FRAME_MAX, extent.stops_at_harm)? == Played::Broken)
        });
        let mut timeline = self.run.timeline.borrow_mut();
        let is_broken = match both {
            Some(is_broken) => is_broken?,
            None if extent.stops_at_harm => {
                timeline.play_until_broken(to_us, EVENTS_PER_FRAME_MAX)?
            }
            None => timeline.play_to(to_us, EVENTS_PER_FRAME_MAX).map(|_| false)?,
        };
        let has_arrived = is_final && timeline.now_us() >= to_us;
        Ok(!is_broken && !has_arrived)
    }

    pub(crate) fn step(&mut self, is_back: bool) -> Done {
        self.pass_over_bet();
        self.player.pause();
        let both = self.comparison.with_both(&self.run, |pair| {
            if is_back { pair.step_back() } else { pair.step().map(|_| ()) }
        });
        match both {
            Some(stepped) => self.arrive(stepped),
            None if is_back => {
                self.travel(|timeline| timeline.seek_step(timeline.step_count().saturating_sub(1)))
            }
            None => self.travel(|timeline| timeline.step().map(|_| ())),
        }
    }

    /// Seeks within the run, and pauses so that the reader can look.
    pub(crate) fn travel(&mut self, go: impl FnOnce(&mut Timeline) -> Result<(), Error>) -> Done {
        self.take_over()?;
        self.look_back();
        let went = self.run.change(go);
        let followed = self.comparison.follow(&self.run);
        self.arrive(went).and(followed)
    }

    /// Goes to a typed moment, or as far as the page can compute without seeming stuck.
    pub(crate) fn pause_at(&mut self, time_us: u64) -> Done {
        const PATIENCE_MS: f64 = 1_000.0;

        let stopwatch = self.stopwatch;
        self.travel(|timeline| {
            if time_us <= timeline.now_us() || play_for(PATIENCE_MS, timeline, time_us, stopwatch)?
            {
                timeline.seek_time(time_us)?;
            }
            Ok(())
        })?;
        self.player.pause();

        if self.run.now_us() < time_us {
            return Err(
                "That moment is many events ahead. Press Go again to get further.".to_owned()
            );
        }
        Ok(())
    }

    pub(crate) fn arrive(&mut self, went: Result<(), Error>) -> Done {
        self.run.edits += 1;
        self.player.stop();
        self.look.menu = None;
        self.hold_at_ending(false)?;
        self.changed(Cause::Seek);
        went.map_err(told)
    }

    pub(crate) fn intervene(&mut self, interventions: Vec<Intervention>) -> Done {
        self.look.menu = None;
        self.comparison.other_side().into_iter().for_each(|(_, look)| look.menu = None);
        self.director.is_pointing = false;
        if self.held_deed().is_some() {
            return Err("Answer the question first, or press Play to skip it.".to_owned());
        }
        self.comparison.admits(&interventions)?;
        self.take_over()?;
        if self.run.opening.is_some() {
            return Ok(());
        }
        self.pass_over_bet();
        if !interventions.iter().all(sets_conditions) {
            self.start_nodes()?;
        }
        self.space_requests(&interventions)?;
        self.look_back();

        let before = Moment::now(&self.run.timeline.borrow());
        let is_rewound = before.steps < self.run.timeline.borrow().end().0;
        // What a lesson's scenario had yet to do is not worth a branch.
        let drops_script = !is_rewound
            && (self.run.name.is_some() || !self.run.added.is_empty())
            && self.story().is_none()
            && self.comparison.difference().is_none();
        let script = self.surviving_script(&interventions);
        let (done, result) = self.run.intervene(interventions, drops_script);
        if done.is_empty() {
            self.interrupt();
            return result.map_err(told);
        }

        self.director.diverge(&self.run.timeline.borrow(), before);
        let mirrored = self.comparison.mirror(&self.run, &done);
        let to_answer = self.go_on_after(&done, script);
        self.play_out();
        if let Some(impulse) = to_answer? {
            self.player.start(impulse);
        }
        if is_rewound {
            self.notice = Some(CHANGED_PAST.to_owned());
            self.director.allow_reading(CHANGED_PAST);
        }
        result.map_err(told).and(mirrored)
    }

    /// Follows a deed, and sets the run going unless the deed itself has won or missed.
    fn play_out(&mut self) {
        let before = self.attempt.as_ref().map(|attempt| attempt.state.clone());
        self.changed(Cause::Deed);
        let state = self.attempt.as_ref().map(|attempt| &attempt.state);
        let has_new_result = match state.filter(|_| state != before.as_ref()) {
            Some(Try::Missed(miss)) => miss.time_us == self.run.now_us(),
            state => state == Some(&Try::Won),
        };

        match self.impulse_of_deed() {
            Some(impulse) if !has_new_result => self.player.start(impulse),
            _ => self.player.stop(),
        }
    }

    /// Nodes start in a run's first events, and a first action must not find them down.
    pub(crate) fn start_nodes(&mut self) -> Done {
        let nodes = self.run.scenario.nodes;
        let last = NodeId(nodes.saturating_sub(1));
        if !is_yet_to_start(self.run.timeline.borrow().clock().world(), last) {
            return Ok(());
        }
        self.run.change(|timeline| timeline.seek_time(0)).map_err(told)?;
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
        timeline.play_to(now_us + PACE_US, 1).map_err(told)?;
        drop(timeline);
        self.comparison.follow(&self.run)
    }

    /// Updates the goals and the sentence after a change of the run.
    pub(crate) fn changed(&mut self, cause: Cause) {
        if cause != Cause::Frame {
            self.director.drop_course();
            self.player.lose_impulse();
        }
        self.watch_goals(cause);
        self.tell(cause);
    }
}

/// Whether a deed sets the conditions of a run, which it may do before the nodes have started.
fn sets_conditions(what: &Intervention) -> bool {
    is_setting(what) || matches!(what, Intervention::Manual(_))
}
