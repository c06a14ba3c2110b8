//! Each place keeps its run: what becomes of the reader's run when another takes the stage, and the
//! ways back to it.

use super::opening::OldRun;
use crate::controller::kept::KeptRun;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Effect, Overlay, Place, Session, TextPart};
use scenario::link::{self, Source};

/// A run of the reader's to which one press leads.
struct WayBack<'a> {
    label: &'static str,
    place: Place,
    run: &'a KeptRun,
    /// What becomes of the run on the stage.
    old: OldRun,
}

impl Controller {
    /// Shows the reader's run of a place, or else the place's own.
    pub(crate) fn visit(&mut self, place: &Place, text_part: Option<&TextPart>) -> Done {
        let next = match self.kept_session(place, text_part)? {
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
            Place::Algorithm(index) => self.plain(*index)?,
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
        Place::first_of(&self.lesson, &self.views)
    }

    /// The reader is using the playground. A run that the text has not brought up belongs from now on
    /// to the part that they are at.
    pub(crate) fn note_place_of_use(&mut self) {
        self.session.note_anchor(self.env.reading.as_ref());
        // A challenge holds the picture, so scrolling must not bring it back.
        if self.session.made_at.is_none() && !self.session.overlay.is_challenge() {
            self.session.made_at =
                self.env.reading.as_ref().map(|reading| reading.text_part.clone());
        }
    }

    /// Leaves the open run at its place, if it is the reader's. The caller opens another.
    pub(super) fn keep_at_place(&mut self) -> Done {
        self.leave_copy()?;
        self.session.end_why();

        // The reader can go back to a received run, which must not replace what they made of it.
        let place = self.session.place.clone();
        let is_received =
            matches!(place, Place::Link(_)) && self.places.get(&place, None).is_none();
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
        let text_part = self.session.made_at.as_ref();
        if self.places.get(place, text_part).is_some()
            && self.is_changed()
            && let Some(earlier) =
                self.places.take(place, text_part).filter(|run| !run.is_unchanged)
        {
            self.places.put(place.before(), earlier);
        }
    }

    /// Whether a task or an audience leaves no room for a way to another run.
    fn hides_ways_back(&self) -> bool {
        !matches!(self.session.overlay, Overlay::None | Overlay::Experiment(_))
            || self.is_presenting()
    }

    /// Whether the reader has come back to their run, and has yet to make another move in it.
    pub fn has_returned(&self) -> bool {
        self.session.order > 0 && self.is_changed() && !self.hides_ways_back()
    }

    /// Whether one press leads from that run to the author's.
    pub fn offers_original(&self) -> bool {
        let has_original = self.session.text_part().is_some() || self.session.place.has_original();
        self.has_returned() && has_original
    }

    pub(crate) fn show_original(&mut self) -> Done {
        if !self.offers_original() {
            return Ok(());
        }
        self.effects.push(Effect::Focus("play".to_owned()));

        let place = self.session.place.clone();
        let next = match (self.session.text_part(), &self.session.frame) {
            // A card tells of the try that is on the stage, so it can't have another.
            _ if self.session.attempt().is_some() => {
                return self.open(self.original(&place)?, OldRun::Previous);
            }
            (Some(TextPart::Card(id)), _) => return self.visit(&Place::Card(id), None),
            (Some(text_part), _) => self.session_of_part(&text_part)?,
            (None, Some(frame)) => self.still_session(place, frame)?,
            (None, None) => self.original(&place)?,
        };
        self.open(next, OldRun::Kept)
    }

    /// The run that the open one has replaced by a new setup, until the reader's next move.
    fn previous_run(&self) -> Option<(Place, &KeptRun)> {
        let card = match &self.session.place {
            Place::OffCard(id) if !self.session.run.has_moves_to_replay() => Some(id.clone()),
            _ => None,
        };
        let mut places = [self.session.place.before()].into_iter().chain(card.map(Place::Card));
        places.find_map(|place| {
            self.places.get(&place, self.session.made_at.as_ref()).map(|run| (place, run))
        })
    }

    /// A run that the reader has made at the same part of the text as the open one.
    fn other_run_here(&self) -> Option<&(Place, KeptRun)> {
        let left = self.places.left_at(&self.session.text_part()?, &self.session.place);
        left.filter(|(_, run)| !run.is_unchanged)
    }

    /// The reader's latest run, unless that is on the stage.
    fn latest_run(&self) -> Option<&(Place, KeptRun)> {
        self.places.latest().filter(|(_, latest)| {
            !self.has_work() || (1..=latest.order).contains(&self.session.order)
        })
    }

    fn find_way_back(&self) -> Option<WayBack<'_>> {
        if self.places.iter().next().is_none() || self.hides_ways_back() {
            return None;
        }
        if let Some((place, run)) = self.previous_run() {
            let label = "Back to the previous run";
            return Some(WayBack { label, place, run, old: OldRun::Dropped });
        }

        let (label, (place, run)) = match (self.other_run_here(), self.latest_run()) {
            (Some(here), _) if !self.has_work() => ("Back to my run", here),
            (_, Some(latest)) if self.has_returned() => ("Back to my latest run", latest),
            (_, Some(latest)) => ("Back to my run", latest),
            (here, None) => ("Back to my earlier run", here?),
        };
        let is_senders = matches!(place, Place::Link(_)) && run.is_unchanged;
        let label = if is_senders { "Back to the shared run" } else { label };
        Some(WayBack { label, place: place.clone(), run, old: OldRun::Kept })
    }

    /// The label of the button that leads back to a run of the reader's, if one does.
    pub fn way_back(&self) -> Option<&'static str> {
        self.find_way_back().map(|way| way.label)
    }

    /// Takes that way, and brings the run's part of the text along.
    pub(crate) fn go_back(&mut self) -> Done {
        let Some(WayBack { place, run, old, .. }) = self.find_way_back() else { return Ok(()) };
        let text_part = place.text_part().or_else(|| run.text_part.clone());
        let paragraph = link::origin(&run.link).unwrap_or_default().paragraph;

        self.effects.push(Effect::Focus("play".to_owned()));
        let in_view = self.env.reading.as_ref().map(|reading| &reading.text_part);
        if let Some(elsewhere) = text_part.clone().filter(|own| in_view != Some(own)) {
            self.effects.push(Effect::ShowPart(elsewhere, paragraph));
        }

        let mut next = match self.kept_session(&place, text_part.as_ref())? {
            Some(kept) => kept,
            None => self.original(&place)?,
        };
        if old == OldRun::Dropped {
            next.order = 0;
        }
        // The text marks the passage whose frame the session has. An update may have removed it.
        let framed = text_part.as_ref().and_then(|own| self.place_and_frame(own).ok());
        next.frame = framed.and_then(|(_, frame)| frame);
        next.made_at = text_part;
        self.open(next, old)
    }
}
