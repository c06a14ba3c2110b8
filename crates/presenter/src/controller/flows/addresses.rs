//! What the fragment of the page's address opens.

use super::opening::OldRun;
use crate::controller::open_run::OpenRun;
use crate::controller::permissions::Kind;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Place};
use engine::sim::Position;
use lessons::outage::PLAY;
use lessons::{preset, story};
use scenario::link::{self, Source};
use scenario::{Bookmark, Scenario};
use std::rc::Rc;

impl Controller {
    /// Opens what an address asks for. Following a link does not count as working on the lesson.
    pub(crate) fn follow_address(&mut self, fragment: &str) -> Done {
        let before = Rc::clone(&self.session.run.scenario);
        // On a phone, only the open playground shows why a link was refused.
        self.open_address(fragment).inspect_err(|_| self.session.expand_sheet())?;
        if !Rc::ptr_eq(&before, &self.session.run.scenario) {
            self.note_addressed();
        }
        Ok(())
    }

    fn open_address(&mut self, fragment: &str) -> Done {
        let was_preset = std::mem::take(&mut self.addressed.is_preset);
        if let Some(link) = fragment.strip_prefix("#s=") {
            self.admit(Kind::Open)?;
            self.open_link(link)
        } else if let Some(id) = fragment.strip_prefix(preset::ADDRESS) {
            self.open_preset(id)
        } else if fragment.is_empty() && was_preset {
            self.leave_preset()
        } else if let Some(id) = fragment.strip_prefix(PLAY) {
            if self.views.is_sandbox { self.play_frame(id) } else { self.play_beat(id) }
        } else if let Some(link) = fragment.strip_prefix("#watch=") {
            self.admit(Kind::Open)?;
            self.open_to_watch(link)
        } else if ["#tour", story::ADDRESS].contains(&fragment) {
            self.admit(Kind::Open)?;
            self.begin_tour()
        } else if let Some((story::ADDRESS, trail)) = fragment.split_once('=') {
            self.admit(Kind::Open)?;
            self.open_story(trail)
        } else if self.is_in_story() {
            self.return_to_text()
        } else {
            Ok(())
        }
    }

    /// A link of the lesson's text leads to one of its own runs, which has a title and a note.
    fn open_link(&mut self, text: &str) -> Done {
        if let Some(own) = self.lesson.scenarios.iter().find(|data| data.link == text) {
            self.open_linked(self.named(&own.id)?)?;
            // On an outage's page, every link plays.
            let plays = self.is_outage() && !self.env.reduces_motion;
            return if plays { self.play() } else { Ok(()) };
        }
        match self.pictured(text) {
            Some((name, at)) => self.open_linked(self.named_at(name, at)?),
            None => self.open_text(text, Source::Link),
        }
    }

    /// Opens one of the lesson's runs as the lesson has it, since a link of the text is about that.
    pub(crate) fn open_linked(&mut self, run: OpenRun) -> Done {
        let place = run.source.name.clone().map_or(Place::Elsewhere, Place::Scenario);
        self.session.expand_sheet();
        self.open(self.session_at(place, run.opened_by(OpenedBy::LessonLink)), OldRun::Kept)
    }

    /// Opens an exercise's run once its scene is set, and plays it up to the link's moment.
    fn open_to_watch(&mut self, text: &str) -> Done {
        let (scenario, extras) = link::decode_with(text, std::slice::from_ref(self.topic))
            .map_err(|error| error.sentence(Source::Link))?;
        let end_us = scenario.moment.at.time_us;
        let moment = Bookmark { at: Position { time_us: 1, after: 0 }, fingerprint: None };
        let mut run = OpenRun::new(Scenario { moment, ..scenario }, "Your exercise", "")?;
        run.extras = Rc::new(extras);

        self.session.expand_sheet();
        let mut next = self.session_at(Place::Elsewhere, run);
        next.once_open.plays_until_us = (!self.env.reduces_motion).then_some(end_us);
        self.open(next, OldRun::Kept)
    }

    /// The lesson's run and its moment, if the link is that of a picture in the text.
    fn pictured(&self, text: &str) -> Option<(&str, Position)> {
        let run = link::decode_plain(text, std::slice::from_ref(self.topic)).ok()?;
        let moment = Bookmark { fingerprint: None, ..run.moment };
        let is_it = |own: Scenario| Scenario { moment, ..own } == run;
        let mut all = self.lesson.scenarios.iter();
        let own = all.find(|data| self.decode(&data.link).is_some_and(is_it))?;
        Some((&own.id, moment.at))
    }
}
