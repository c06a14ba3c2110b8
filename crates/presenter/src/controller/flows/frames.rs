//! The stage rests at the frame that the text's author has chosen. Play shows how that came about,
//! and the next Play goes on.

use super::opening::OldRun;
use crate::action::Tab;
use crate::controller::open_run::OpenRun;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Place, Session};
use crate::moment::Moment;
use crate::narrator::Sentence;
use engine::sim::Position;
use lessons::frame::Frame;
use scenario::{Bookmark, Scenario};

impl Controller {
    /// The frame, while the stage rests at it and the reader has changed nothing.
    pub fn still(&self) -> Option<&Frame> {
        let is_at_rest = self.session.run.replay.is_none() && !self.session.player.is_playing();
        self.unchanged_frame()
            .filter(|frame| is_at_rest && self.session.run.now_us() == frame.at_us)
    }

    /// Where Play stops, because the frame lies ahead.
    pub(super) fn frame_ahead_us(&self) -> Option<u64> {
        let at_us = self.unchanged_frame()?.at_us;
        (self.session.run.now_us() < at_us).then_some(at_us)
    }

    /// The session's frame, as long as the run goes as its author wrote it.
    fn unchanged_frame(&self) -> Option<&Frame> {
        let frame = self.session.frame.as_ref().filter(|_| self.is_free_play())?;
        let (name, _) = self.pictured_moment()?;
        (name == frame.scenario).then_some(frame)
    }

    /// A session that rests at a frame.
    pub(super) fn still_session(&self, place: Place, frame: &Frame) -> Result<Session, String> {
        let at = Position { time_us: frame.at_us, after: u32::MAX };
        let run = self.framed_run(frame, at)?.opened_by(OpenedBy::Section);
        let mut next = self.session_at(place, run);

        if let Some(tab) =
            frame.shows.map(Tab::Exhibit).filter(|tab| !next.panels.has_place_for(*tab))
        {
            next.panels.put_below(tab);
        }
        next.frame = Some(frame.clone());
        Ok(next)
    }

    /// A frame's run where the way to the still begins.
    pub(super) fn run_before_still(&self, frame: &Frame) -> Result<OpenRun, String> {
        self.framed_run(frame, Position { time_us: frame.from_us, after: 0 })
    }

    fn framed_run(&self, frame: &Frame, at: Position) -> Result<OpenRun, String> {
        // A scenario knows best which events of its opening instant have happened.
        let moved = |own: Scenario| match own.moment.at.time_us == at.time_us {
            true => own,
            false => Scenario { moment: Bookmark { at, fingerprint: None }, ..own },
        };
        OpenRun::named(&self.lesson, self.topic, &frame.scenario, &moved)
    }

    /// Opens the frame with this id because the reader has asked for it, as they do for an answer.
    pub(crate) fn open_frame(&mut self, id: &str) -> Done {
        let frame = self.frame_named(id)?;
        self.session.expand_sheet();
        let mut next = self.still_session(Place::Scenario(frame.scenario.clone()), &frame)?;
        next.run.source.opened_by = OpenedBy::LessonLink;
        self.open(next, OldRun::Kept)
    }

    /// The same, and shows at once how it came about.
    pub(super) fn play_frame(&mut self, id: &str) -> Done {
        self.open_frame(id)?;
        match self.unwatched_still().cloned() {
            Some(frame) if !self.env.reduces_motion => self.play_up_to(&frame),
            _ => Ok(()),
        }
    }

    pub(super) fn frame_named(&self, id: &str) -> Result<Frame, String> {
        let frame = self.views.frame(id).cloned();
        frame.ok_or_else(|| format!("This lesson has no passage called {id}."))
    }

    /// The still, if the reader has yet to see how it came about.
    pub(super) fn unwatched_still(&self) -> Option<&Frame> {
        let frame = self.unchanged_frame().filter(|frame| frame.has_way())?;
        let run = &self.session.run;
        // A long run may still be on its way to the still.
        let is_there = run.replay.is_some() || run.now_us() == frame.at_us;
        (is_there && run.opened_us() == frame.at_us).then_some(frame)
    }

    /// Goes back to where the way to a still begins, and plays from there.
    pub(super) fn play_up_to(&mut self, frame: &Frame) -> Done {
        let run = self.run_before_still(frame)?.opened_by(self.session.run.source.opened_by);
        let mut next = self.variant(run);
        next.view_state.stage_mode = self.session.view_state.stage_mode;
        next.player.start_once_open();
        self.open(next, OldRun::Dropped)
    }

    /// At the still, the author's sentence replaces the run's.
    pub(crate) fn caption_still(&mut self) {
        let Some(frame) = self.still().filter(|frame| !frame.say.is_empty()) else { return };
        let now = Moment::now(&self.session.run.timeline.borrow());
        self.session.run.said = Some(Sentence::remark(now, frame.say.clone()));
    }
}
