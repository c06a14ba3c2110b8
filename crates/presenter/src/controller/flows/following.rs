//! The picture follows the text: it shows the run of the part that the reader has scrolled to.

use super::opening::OldRun;
use crate::controller::permissions::Kind;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Figure, Overlay, PageKind, Place, Session};
use lessons::frame::Frame;
use serde::{Deserialize, Serialize};

/// A part of a lesson's text that is about one run. A tab stores these, so a variant keeps its name.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub enum TextPart {
    /// All that comes before the first section that names a run.
    Opening,
    /// A section whose frame has this id.
    Section(String),
    /// The card of the experiment with this id.
    Card(String),
    /// A figure that is not covered.
    Figure(Figure),
    /// A listing.
    Rules {
        /// The id of the preset that it prints.
        preset: String,
        /// The id of the run that follows its rules, with every safeguard on.
        scenario: String,
    },
}

impl TextPart {
    /// What links call it, and `assets/following/landing.js` finds it by.
    pub fn name(&self) -> String {
        match self {
            TextPart::Opening => "top".to_owned(),
            TextPart::Section(id) => format!("run={id}"),
            TextPart::Card(id) => format!("experiment-{id}"),
            TextPart::Figure(figure) => figure.id.clone(),
            TextPart::Rules { preset, .. } => format!("rules={preset}"),
        }
    }
}

/// Where the part of the text is at which the reader last used the playground.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UsedPart {
    /// They can still read it.
    InView,
    /// They have scrolled away from it.
    Left,
}

impl Controller {
    /// Shows the run of a part at rest, unless the reader is busy with the one that it would replace.
    pub(crate) fn follow_text(&mut self, text_part: TextPart, used_part: UsedPart) -> Done {
        let (place, frame) = self.place_and_frame(&text_part)?;
        let is_shown = match self.session.text_part() {
            Some(own) => own == text_part,
            None if place != self.session.place => false,
            // An algorithm that was chosen from the list starts at its beginning.
            None => frame == self.session.frame || self.is_chosen_preset() || self.is_changed(),
        };
        if is_shown {
            if self.is_changed() {
                self.session.frame = frame;
            }
            return Ok(());
        }

        let is_used = self.is_in_use() || self.is_chosen_preset();
        if is_used && used_part == UsedPart::InView || self.holds_picture() {
            return Ok(());
        }
        if self.places.left_at(&text_part, &place).is_some() || !self.fits(&text_part) {
            return self.show_part(text_part);
        }

        // A run that the reader has only watched is as good for this place as the place's own.
        if !self.is_readers_run() && !self.is_changed() {
            self.session.place = place;
            self.session.made_at = Some(text_part);
        }
        self.session.frame = None;
        Ok(())
    }

    pub(super) fn place_and_frame(
        &self,
        text_part: &TextPart,
    ) -> Result<(Place, Option<Frame>), String> {
        Ok(match text_part {
            TextPart::Opening => (self.first_place(), None),
            TextPart::Section(id) => {
                let frame = self.frame_named(id)?;
                (Place::Scenario(frame.scenario.clone()), Some(frame))
            }
            TextPart::Rules { scenario, .. } => (Place::Scenario(scenario.clone()), None),
            TextPart::Card(id) => (Place::Card(id.clone()), None),
            TextPart::Figure(figure) => (Place::Figure(figure.clone()), Some(figure.frame())),
        })
    }

    /// Whether the reader has chosen the run from the list, and has yet to use it.
    fn is_chosen_preset(&self) -> bool {
        self.addressed.is_preset
            && self.session.run.source.opened_by == OpenedBy::Page
            && self.session.text_part().is_none()
    }

    /// Shows the run that the reader has left at a part, or else the part's own.
    pub(super) fn show_part(&mut self, text_part: TextPart) -> Done {
        let (own, frame) = self.place_and_frame(&text_part)?;
        let kept = match self.places.left_at(&text_part, &own) {
            Some((place, run)) => {
                self.kept_session(&place.clone(), run.text_part.clone().as_ref())?
            }
            None => None,
        };
        let mut next = match kept {
            Some(kept) => kept,
            None => self.session_of_part(&text_part)?,
        };
        next.made_at.get_or_insert(text_part);
        next.frame = frame;
        self.open(next, OldRun::Kept)
    }

    /// A session with the run that the author has for a part, at its frame.
    pub(super) fn session_of_part(&self, text_part: &TextPart) -> Result<Session, String> {
        let mut next = match self.place_and_frame(text_part)? {
            (place, Some(frame)) => self.still_session(place, &frame)?,
            (place, None) => self.original(&place)?,
        };
        next.made_at = Some(text_part.clone());
        Ok(next)
    }

    /// A tap on a still, or "Show this": shows that very frame, whatever the reader was busy with.
    pub(crate) fn show_still(&mut self, id: &str) -> Done {
        self.admit(Kind::Open)?;
        self.session.expand_sheet();
        let mut next = self.session_of_part(&TextPart::Section(id.to_owned()))?;
        // The opening and listings have such a button too, and are no sections.
        if let Some(reading) = &self.env.reading {
            next.made_at = Some(reading.text_part.clone());
        }
        self.open(next, OldRun::Kept)
    }

    /// Whether the stage shows the lesson's own run of a place other than the opening.
    pub fn shows_later_run(&self) -> bool {
        self.session.place != self.first_place() && !self.is_readers_run()
    }

    /// Whether the text has brought up the run, and it rests before what the text is about.
    pub fn awaits_play(&self) -> bool {
        let run = &self.session.run;
        let is_at_rest = run.now_us() == run.opened_us() && !self.session.player.is_playing();
        let is_after_way = self.still().is_some_and(Frame::has_way);
        self.is_led_by_text() && run.source.is_section() && is_at_rest && !is_after_way
    }

    /// Whether the open run belongs beside a listing of this preset: it is the listing's scenario,
    /// or the reader's own. The lesson's other runs may lack a safeguard that the listing prints.
    pub fn illustrates(&self, preset_id: &str, scenario: &str) -> bool {
        let preset = self.views.presets.iter().find(|preset| preset.id == preset_id);
        preset.is_some_and(|preset| self.session.runs(preset))
            && (self.session.run.source.name.as_deref() == Some(scenario) || self.is_readers_run())
    }

    /// Whether a section has brought up the scene of a bet that the reader has yet to place.
    pub(crate) fn is_ahead_of_bet(&self) -> bool {
        let mut open = self.lesson.experiments.iter().filter(|one| self.waits_for_bet(one));
        self.session.run.source.is_section()
            && open.any(|experiment| {
                self.session.run.source.name.as_ref() == Some(&experiment.scenario)
            })
            && !self.is_readers_run()
    }

    /// Whether the run stays, however far the reader scrolls.
    fn holds_picture(&self) -> bool {
        let is_led = !matches!(self.page, PageKind::Lesson)
            || self.session.overlay.is_challenge()
            || self.is_in_story();
        // A link may scroll the text, and its run must not be gone before the reader has seen it. Past
        // the link's moment, it might play forever.
        let is_on_its_way = self.session.player.is_playing()
            && self.session.run.now_us() < self.session.run.opened_us();
        let is_unwatched = self.session.run.source.is_shared()
            && (!self.session.run.has_moved
                || is_on_its_way
                || self.session.player.plays_out_move())
            && !self.session.run.has_new_moves();
        let hides_text = self.is_presenting() || self.session.panels.is_lab;
        let would_be_lost = || self.has_work() && self.keep_run().is_err();
        is_led || is_unwatched || self.session.explore.is_running() || hides_text || would_be_lost()
    }

    /// Whether the playground is no longer at rest as the text has brought it up.
    fn is_in_use(&self) -> bool {
        let is_the_texts = match self.session.overlay {
            Overlay::Experiment(_) => self.begun_attempt().is_none(),
            _ => self.is_led_by_text(),
        };
        !is_the_texts || self.session.player.is_playing() || self.session.panels.tool().is_some()
    }

    /// Whether the open run can stay beside a part that has no run of the reader's.
    fn fits(&self, text_part: &TextPart) -> bool {
        let name = self.session.run.source.name.clone();
        match text_part {
            _ if self.session.tour().is_some() || self.session.attempt().is_some() => false,
            // The listing lights up the rules that the reader's run follows.
            TextPart::Rules { preset, scenario } => self.illustrates(preset, scenario),
            _ if self.is_changed() => false,
            TextPart::Card(_) | TextPart::Figure(_) | TextPart::Section(_) => false,
            TextPart::Opening => {
                self.session.frame.is_none()
                    && name.map(Place::Scenario) == Some(self.first_place())
            }
        }
    }
}
