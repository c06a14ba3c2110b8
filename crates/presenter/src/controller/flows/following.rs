//! The picture follows the text: it shows the run of the part that the reader has scrolled to.

use super::opening::OldRun;
use crate::controller::permissions::Kind;
use crate::controller::source::OpenedBy;
use crate::controller::{Controller, Done, Figure, Mode, Place};
use lessons::frame::Frame;

/// A part of a lesson's text that is about one run.
#[derive(Clone, PartialEq, Eq, Debug)]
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
        // An algorithm that was chosen from the list starts at its beginning.
        let is_shown =
            place == self.session.place && (frame == self.session.frame || self.is_chosen_preset());
        let is_used_here = self.is_in_use() && used_part == UsedPart::InView;
        if is_shown || is_used_here || self.holds_picture() {
            return Ok(());
        }

        if self.places.get(&place).is_some() || !self.fits(&text_part) {
            return self.show_part(place, frame);
        }
        // A run that the reader has only watched is as good for this place as the place's own.
        if !self.is_readers_run() && !self.is_changed() {
            self.session.place = place;
        }
        self.session.frame = None;
        Ok(())
    }

    fn place_and_frame(&self, text_part: &TextPart) -> Result<(Place, Option<Frame>), String> {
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

    fn is_chosen_preset(&self) -> bool {
        self.addressed.is_preset && self.session.run.source.opened_by == OpenedBy::Page
    }

    /// Shows the reader's run of a place, or else the place's own at its frame.
    fn show_part(&mut self, place: Place, frame: Option<Frame>) -> Done {
        // Passages that name one scenario are one place, so the reader's run stays.
        if place == self.session.place && self.is_changed() {
            self.session.frame = frame;
            return Ok(());
        }

        let mut next = match (self.kept_session(&place)?, &frame) {
            (Some(kept), _) => kept,
            (None, Some(frame)) => self.still_session(place, frame)?,
            (None, None) => self.original(&place)?,
        };
        next.frame = frame;
        self.open(next, OldRun::Kept)
    }

    /// "Show this": leaves what the reader was busy with, so that the picture follows again.
    pub(crate) fn resume_following(&mut self, id: &str) -> Done {
        self.admit(Kind::Open)?;
        self.session.expand_sheet();
        let (place, frame) = self.place_and_frame(&TextPart::Section(id.to_owned()))?;
        self.show_part(place, frame)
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
        self.mode() == Mode::Text && run.source.is_section() && is_at_rest && !is_after_way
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
        let is_led = match self.mode() {
            Mode::Puzzle | Mode::Challenge | Mode::External | Mode::Outage => true,
            Mode::Tour => self.session.tour().is_some_and(|tour| !tour.is_at_end()),
            Mode::Copy
            | Mode::Explanation
            | Mode::Experiment
            | Mode::Comparison
            | Mode::FreePlay
            | Mode::Text => false,
        };
        // A link may scroll the text, and its run must not be gone before the reader has seen it.
        let is_unwatched = self.session.run.source.is_shared()
            && (!self.session.run.has_moved || self.session.player.is_playing())
            && !self.session.run.has_new_moves();
        let hides_text = self.is_presenting() || self.session.panels.is_lab;
        let would_be_lost = || self.has_work() && self.keep_run().is_err();
        is_led || is_unwatched || self.session.explore.is_running() || hides_text || would_be_lost()
    }

    /// Whether the playground is no longer at rest as the text has brought it up.
    fn is_in_use(&self) -> bool {
        let is_the_texts = match self.mode() {
            Mode::Experiment => self.begun_attempt().is_none(),
            mode => mode == Mode::Text,
        };
        !is_the_texts || self.session.player.is_playing() || self.session.panels.tool().is_some()
    }

    /// Whether the open run can stay beside a part that has no run of the reader's.
    fn fits(&self, text_part: &TextPart) -> bool {
        let name = self.session.run.source.name.clone();
        match text_part {
            _ if self.session.tour().is_some() || self.session.attempt.is_some() => false,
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
