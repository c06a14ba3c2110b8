//! The open run, with everything that belongs to it.

use super::comparison::Comparison;
use super::decision::{Deciding, Phase};
use super::editor::Slide;
use super::editor::fix::FixSearch;
use super::editor::undo::Versions;
use super::effect::Reading;
use super::flows::following::TextPart;
use super::flows::local_view::LocalViewer;
use super::kept::KeptRun;
use super::mode::Overlay;
use super::open_run::OpenRun;
use super::panels::Panels;
use super::place::Place;
use super::player::Player;
use super::search::Explore;
use super::story::Story;
use super::teach::Teach;
use crate::action::{PhoneSheet, SPEED_AUTO, SPEEDS, StageMode, Tab, ViewState};
use crate::director::Director;
use engine::sim::NodeId;
use lessons::frame::Frame;
use lessons::views::{View, Views};
use scenario::compare::Difference;
use std::rc::Rc;

/// How long things take to glide to their next state, at least, in real milliseconds.
const GLIDE_MS: f64 = 200.0;

/// A run, and all that ends when another run is opened.
pub struct Session {
    /// The run itself.
    pub run: OpenRun,
    /// Where it belongs.
    pub place: Place,
    /// The part of the text that has brought it up, or else the one at which the reader first used it.
    pub(super) made_at: Option<TextPart>,
    /// The frame of the passage, figure, or question that it belongs to.
    pub frame: Option<Frame>,
    /// Its [`KeptRun::order`], from the reader's return until their next move; otherwise 0.
    pub(super) order: u32,
    /// Whether the names of its nodes are the reader's doing, and not a sender's.
    pub(super) is_renamed: bool,
    /// The note and the challenge to include when it is shared.
    pub teach: Rc<Teach>,
    /// What the reader has selected and opened. It also tells the views whether time passes.
    pub view_state: ViewState,
    /// The picture and the tabs.
    pub panels: Panels,
    /// What leads the run.
    pub overlay: Overlay,
    /// The Explorer's query and its result.
    pub explore: Rc<Explore>,
    /// The runs beside the reader's.
    pub comparison: Comparison,
    /// The chip that is selected on the time bar.
    pub slide: Option<Slide>,
    pub(super) versions: Versions,
    pub(super) fix_search: Option<FixSearch>,
    /// The fix whose offer the reader has last taken up.
    pub(super) shown_fix: Option<Difference>,
    pub(super) director: Director,
    pub(super) local_viewer: Option<LocalViewer>,
    pub(super) player: Player,
    /// The number of the run's steps when it last stood still.
    pub(super) seen_steps: u64,
    /// The steps of a run that a search or a check has found.
    pub(super) story: Option<Rc<Story>>,
    pub(super) once_open: OnceOpen,
}

/// What is done as soon as the run has been replayed to its opening moment.
#[derive(Default)]
pub(super) struct OnceOpen {
    pub searches: bool,
    pub compares: Option<Difference>,
    pub reviews: Option<Difference>,
    pub plays_until_us: Option<u64>,
    pub shows_origin: bool,
    pub resumes: Option<Box<KeptRun>>,
}

impl Session {
    pub(super) fn new(place: Place, run: OpenRun) -> Self {
        let has_challenge = run.extras.challenge.is_some();
        Session {
            run,
            place,
            made_at: None,
            frame: None,
            order: 0,
            is_renamed: false,
            teach: Rc::default(),
            view_state: ViewState { speed: SPEED_AUTO, ..ViewState::default() },
            panels: Panels::default(),
            overlay: if has_challenge { Overlay::Challenge } else { Overlay::None },
            explore: Rc::default(),
            comparison: Comparison::default(),
            slide: None,
            versions: Versions::default(),
            fix_search: None,
            shown_fix: None,
            director: Director::default(),
            local_viewer: None,
            player: Player::default(),
            seen_steps: 0,
            story: None,
            once_open: OnceOpen::default(),
        }
    }

    /// The session that follows this one. It starts with the same speed, panels, and query, so that
    /// Reset doesn't rearrange the screen.
    pub(super) fn followed_by(&self, place: Place, run: OpenRun) -> Self {
        let mut next = Session::new(place, run);
        let ViewState { speed, tab, phone_sheet, .. } = self.view_state;
        next.view_state = ViewState { speed, tab, phone_sheet, ..ViewState::default() };
        next.panels = self.panels.clone();
        next.teach = Rc::new(Teach { note: String::new(), ..(*self.teach).clone() });

        // A query, and the choices of the Compare panel, are those of one algorithm.
        if self.has_algorithm_of(&next.run) {
            next.explore = Rc::new(self.explore.unanswered());
            next.comparison.chosen = Rc::clone(&self.comparison.chosen);
        }
        next
    }

    /// Takes on the view that the lesson has for the run.
    pub(super) fn show_as_in(&mut self, views: &Views) {
        self.show(views.of_run(self.run.scenario.algorithm, self.run.source.name.as_deref()));
    }

    pub(super) fn show(&mut self, view: Option<&View>) {
        let usual = View::default();
        let view = view.unwrap_or(&usual);
        self.panels.adopt(view, &self.run.exhibits);
        if self.run.scenario.params.has_places() {
            self.panels.show_stage_alone();
        }
        self.view_state.stage_mode = StageMode::Idea;
        self.view_from(view.eyes.map(NodeId));
        // In the lab, a tool stays open from run to run.
        if !self.panels.is_lab || matches!(self.view_state.tab, Tab::Exhibit(_) | Tab::Steps) {
            self.view_state.tab = self.panels.close();
        }
        self.run.first = view.actions.as_slice().into();
    }

    pub(super) fn show_tool(&mut self, tab: Tab) {
        self.view_state.tab = self.panels.open(tab);
    }

    /// The part of the text at which it stays.
    pub(super) fn text_part(&self) -> Option<TextPart> {
        self.place.text_part().or_else(|| self.made_at.clone())
    }

    /// Notes where the run's link opens the text: at its card or figure or a paragraph of that, or else where
    /// the reader is.
    pub(super) fn note_anchor(&mut self, reading: Option<&Reading>) {
        let Some(origin) = &mut self.run.source.origin else { return };
        if let Some(own) = self.place.text_part() {
            origin.anchor = own.name();
            origin.passage.clear();
            let here = reading.filter(|reading| reading.text_part == own);
            origin.paragraph = here.map(|reading| reading.paragraph.clone()).unwrap_or_default();
        } else if let Some(reading) = reading.filter(|_| !matches!(self.place, Place::Link(_))) {
            origin.anchor.clone_from(&reading.heading);
            origin.paragraph.clone_from(&reading.paragraph);
            origin.passage = match &reading.text_part {
                TextPart::Opening => String::new(),
                passage => passage.name(),
            };
        }
    }

    /// The decision that the experiment waits at.
    pub fn decision(&self) -> Option<&Deciding> {
        self.attempt()?.deciding.as_ref().filter(|decision| decision.phase != Phase::Over)
    }

    /// Whether there is something to do in the next animation frame.
    pub fn wants_frames(&self) -> bool {
        self.player.is_playing()
            || self.run.replay.is_some()
            || self.comparison.is_catching_up()
            || self.attempt().is_some_and(|attempt| attempt.achievement.is_pending())
    }

    /// Whether the reader is dragging a chip, so that the run is only a preview.
    pub fn is_sliding(&self) -> bool {
        self.slide.as_ref().is_some_and(Slide::is_dragged)
    }

    /// Whether time in which nothing matters is being wound forward.
    pub fn is_winding(&self) -> bool {
        self.player.is_playing()
            && self.view_state.speed == SPEED_AUTO
            && self.director.span().is_some_and(|span| span.is_wound)
            && self.local_viewer.is_none()
    }

    /// Whether events follow each other too fast for things to glide from one state to the next.
    pub fn is_hurried(&self) -> bool {
        match SPEEDS.get(usize::from(self.view_state.speed)) {
            Some((times, per, _)) => times >= per && self.player.is_playing(),
            None => self.director.span().is_some_and(|span| {
                let is_crowded = span.is_crowded && self.player.is_playing();
                is_crowded || self.is_winding() && span.real_ms < GLIDE_MS
            }),
        }
    }

    /// The steps of the run that a search has found, while the reader is on its branch.
    pub fn story(&self) -> Option<&Rc<Story>> {
        let timeline = self.run.timeline.borrow();
        let branch = timeline.branch();
        // A move after its end stays on its branch, and makes the run the reader's all the same.
        let story = self.story.as_ref()?;
        (story.branch == branch.id && story.journal.len() == branch.journal.len()).then_some(story)
    }

    /// Unlocks the run. An explanation that is under way goes on.
    pub(super) fn leave_challenge(&mut self) {
        self.run.dismiss(|extras| extras.challenge = None);
        if let Overlay::Why { other: Some(other), .. } = &mut self.overlay {
            other.dismiss(|extras| extras.challenge = None);
        }
        if self.overlay.is_challenge() {
            *self.overlay.base_mut() = Overlay::None;
        }
        // Its link leads to the challenge, and no longer to this run.
        self.place = Place::Elsewhere;
    }

    /// On a phone: fills the screen, so that the reader sees what they asked for.
    pub(super) fn expand_sheet(&mut self) {
        self.view_state.phone_sheet = PhoneSheet::Expanded;
    }

    pub(super) fn has_algorithm_of(&self, other: &OpenRun) -> bool {
        self.run.scenario.algorithm == other.scenario.algorithm
    }
}
