//! Each place keeps its run: what becomes of the reader's run when another takes the stage, and the
//! ways back to it.

use super::opening::OldRun;
use crate::controller::open_run::OpenRun;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Mode, Place, Session};
use scenario::link::Source;

impl Controller {
    /// Shows the reader's run of a place, or else the place's own.
    pub(crate) fn visit(&mut self, place: &Place) -> Done {
        let next = match self.kept_session(place)? {
            Some(kept) => kept,
            None => self.original(place)?,
        };
        self.open(next, OldRun::Kept)
    }

    /// A session with the run that the page has for a place.
    pub(super) fn original(&self, place: &Place) -> Result<Session, String> {
        let run = match place {
            Place::Card(id) => return self.card_session(id),
            Place::Link(text) => return self.received_session(text, Source::Link),
            Place::Algorithm(index) => OpenRun::of_algorithm(self.topic, *index)?,
            Place::Figure(figure) => return self.still_session(place.clone(), &figure.frame()),
            Place::Scenario(name) if *place == self.first_place() => self.named(name)?,
            Place::Scenario(name) => self.named(name)?.opened_by(OpenedBy::Section),
            Place::OffCard(_) | Place::Elsewhere | Place::Before(_) => {
                return self.original(&self.first_place());
            }
        };
        Ok(self.session_at(place.clone(), run))
    }

    /// Where the page opens.
    pub(crate) fn first_place(&self) -> Place {
        Place::first_of(&self.lesson)
    }

    /// Leaves the open run at its place, if it is the reader's. The caller opens another.
    pub(super) fn keep_at_place(&mut self) -> Done {
        self.leave_copy()?;
        self.session.end_why();

        // The reader can go back to a received run, which must not replace what they made of it.
        let place = self.session.place.clone();
        let is_received = matches!(place, Place::Link(_)) && self.places.get(&place).is_none();
        if self.has_work() || is_received {
            self.finish_winning_move()?;
            self.keep_at(place);
        }
        Ok(())
    }

    pub(super) fn keep_at(&mut self, place: Place) {
        self.interrupt();
        (self.env.observer)(self);
        // The page has already said so if the run is too long to keep.
        if let Ok(mut run) = self.keep_run() {
            // A tool would cover the text when scrolling brings the run back.
            run.tool.take_if(|_| !self.session.panels.is_lab);
            self.places.put(place, run);
        }
    }

    /// Once the reader changes a place's original, their earlier run there becomes the previous one.
    pub(crate) fn displace_earlier_run(&mut self) {
        let place = &self.session.place;
        if self.places.get(place).is_some()
            && self.is_changed()
            && let Some(earlier) = self.places.take(place).filter(|run| !run.is_unchanged)
        {
            self.places.put(place.before(), earlier);
        }
    }

    /// Whether a task or an audience leaves no room for a way to another run.
    fn hides_ways_back(&self) -> bool {
        let is_led = matches!(self.mode(), Mode::Challenge | Mode::Copy);
        is_led || self.session.walkthrough().is_some() || self.is_presenting()
    }

    /// Whether the reader has come back to their run, and has yet to make another move in it.
    pub fn has_returned(&self) -> bool {
        self.session.order > 0 && self.is_changed() && !self.hides_ways_back()
    }

    /// Whether one press leads from that run to the place's own.
    pub fn offers_original(&self) -> bool {
        self.has_returned() && self.session.place.has_original()
    }

    pub(crate) fn show_original(&mut self) -> Done {
        if !self.offers_original() {
            return Ok(());
        }
        // A card tells of the try that is on the stage, so it can't have another.
        let old = if self.session.attempt.is_some() { OldRun::Previous } else { OldRun::Kept };
        self.effects.push(Effect::Focus("play".to_owned()));
        let place = self.session.place.clone();
        let next = match &self.session.frame {
            Some(frame) => self.still_session(place, frame)?,
            None => self.original(&place)?,
        };
        self.open(next, old)
    }

    /// The run that the open one has replaced by a new setup, until the reader's next move.
    fn previous_place(&self) -> Option<Place> {
        let card = match &self.session.place {
            Place::OffCard(id) if !self.session.run.has_moves_to_replay() => Some(id.clone()),
            _ => None,
        };
        let mut places = [self.session.place.before()].into_iter().chain(card.map(Place::Card));
        places.find(|place| self.places.get(place).is_some())
    }

    /// The place of the reader's latest run, unless that is on the stage.
    fn latest_place(&self) -> Option<&Place> {
        let (place, latest) = self.places.latest()?;
        let is_on_stage =
            self.has_work() && (self.session.order == 0 || self.session.order > latest.order);
        (!is_on_stage).then_some(place)
    }

    /// The label of the button that leads back to a run of the reader's, if one does.
    pub fn way_back(&self) -> Option<&'static str> {
        if self.places.iter().next().is_none() || self.hides_ways_back() {
            return None;
        }
        let latest = if self.has_returned() { "Back to my latest run" } else { "Back to my run" };
        let previous = self.previous_place().map(|_| "Back to the previous run");
        previous.or_else(|| self.latest_place().map(|_| latest))
    }

    pub(crate) fn go_back(&mut self) -> Done {
        if self.way_back().is_none() {
            return Ok(());
        }
        self.effects.push(Effect::Focus("play".to_owned()));

        if let Some(previous) = self.previous_place()
            && let Some(mut next) = self.kept_session(&previous)?
        {
            next.order = 0;
            return self.open(next, OldRun::Dropped);
        }
        self.latest_place().cloned().map_or(Ok(()), |place| self.visit(&place))
    }
}
