//! The playground's logic, without a page: an [`Input`] goes in, the state changes, and [`Effect`]s
//! come out. `docs/playground.md` opens with a diagram of it.
//!
//! | question | file |
//! | --- | --- |
//! | What belongs to a run? | `session.rs` |
//! | Where did it come from? | `source.rs` |
//! | What is the page, and who leads the run? | `mode.rs` |
//! | Who made this move? | `authors.rs` |
//! | Is it the reader's run? | `ownership.rs` |
//! | Where is it when another has the stage? | `place.rs`, `flows/places.rs` |
//! | What if a move had come at another moment? | `editor/` |
//! | May this action happen now? | `permissions.rs` |
//! | What does it do? | `actions.rs`, and from there `flows/` |
//!
//! Those modules, `setup_words.rs`, and `flows/` add methods to the [`Controller`]. The others are the
//! parts of a session.

pub mod account;
pub mod achievement;
mod actions;
mod alternative;
pub mod authors;
mod chances;
mod click_target;
pub mod comparison;
pub mod decision;
pub mod editor;
mod effect;
pub mod experiment;
pub mod extra_work;
mod flows;
mod kept;
mod mode;
mod move_list;
pub mod open_run;
mod ownership;
pub mod panels;
mod permissions;
mod place;
mod player;
pub mod promise;
mod replay;
mod same_moves;
pub mod search;
mod session;
mod setup;
pub(crate) mod setup_words;
pub mod source;
pub mod story;
pub mod teach;
pub mod walkthrough;
pub mod why;

pub use effect::{Effect, Environment, Input, Reading, Worker};
pub use flows::customers::{HOST, Host, NO_HOST};
pub use flows::external::ExternalRun;
pub use flows::figures::Figure;
pub use flows::following::{TextPart, UsedPart};
pub use flows::halting::Halt;
pub use flows::help::Help;
pub use flows::moves::MovePlace;
pub use flows::puzzle::PuzzleSetup;
pub use flows::receiving::LinkSummary;
pub use flows::storytelling::StoryStep;
pub use flows::why::{EXPLAINER, Explainer, NOT_LOADED};
pub use kept::{Kept, KeptRun};
pub use lessons::bet;
pub use mode::Overlay;
pub use place::{Place, Places, RUNS_MAX};
pub use session::Session;

use crate::action::PhoneSheet;
use engine::sim::Error;
use experiment::Attempt;
use flows::bets::Bets;
use flows::cards::Card;
use lessons::progress::Progress;
use lessons::story::Trail;
use lessons::views::Views;
use lessons::{Experiment, LessonData};
use mode::PageKind;
use open_run::OpenRun;
use ownership::Addressed;
use std::rc::Rc;
use topics::Topic;

/// A failure is a sentence for the reader.
type Done = Result<(), String>;

/// The state of a playground. All but its `session` lasts from one run to the next.
pub struct Controller {
    page: PageKind,
    session: Session,
    places: Places,
    addressed: Addressed,

    lesson: Rc<LessonData>,
    /// How the lesson shows and accompanies its runs.
    views: Rc<Views>,
    /// One for each of the lesson's experiments, in their order.
    cards: Vec<Card>,
    topic: &'static Topic,

    progress: Progress,
    bets: Bets,
    /// Whether this visit to the lesson has been recorded.
    is_visited: bool,
    /// The index of the station at which the tour is, or was left.
    last_station: usize,
    /// The ways by which a story has come there.
    trail: Trail,
    /// Whether the reader has taken over at the tour's last station.
    has_finished_tour: bool,
    has_extra_requests: bool,
    /// Whether the reader has found out that chips can be taken hold of.
    has_selected_chip: bool,
    /// Whether the playground has left the reader's sight since they last used it.
    is_out_of_sight: bool,

    env: Environment,
    notice: Option<String>,
    effects: Vec<Effect>,
}

fn error_text(error: Error) -> String {
    error.to_string()
}

impl Controller {
    /// A playground with the lesson's first run, or else its first algorithm.
    pub fn new(
        lesson: Rc<LessonData>,
        views: Rc<Views>,
        topic: &'static Topic,
    ) -> Result<Self, String> {
        let run = OpenRun::first(&lesson, &views, topic)?.for_page(&views)?;
        let mut session = Session::new(Place::first_of(&lesson, &views), run);
        session.show_as_in(&views);
        session.run.show_names(&views);
        let card = |objective| Card { objective, switches: Default::default() };
        let is_outage = !views.beats.is_empty();
        let mut controller = Controller {
            page: if is_outage { PageKind::Outage } else { PageKind::Lesson },
            addressed: Addressed::to(&session),
            session,
            places: Places::default(),
            cards: experiment::objectives(&lesson, &views).into_iter().map(card).collect(),
            // A lesson without experiments has nothing to resume, and an outage is not on the path.
            is_visited: lesson.experiments.is_empty() || is_outage,
            lesson,
            views,
            topic,
            progress: Progress::default(),
            bets: Bets::default(),
            last_station: 0,
            trail: Trail::default(),
            has_finished_tour: false,
            has_extra_requests: true,
            has_selected_chip: false,
            is_out_of_sight: false,
            env: Environment::default(),
            notice: None,
            effects: Vec::new(),
        };
        controller.conceal();
        controller.replay()?;
        Ok(controller)
    }

    /// Takes in what has happened, and returns what the page has to do besides drawing the state.
    pub fn handle(&mut self, input: Input) -> Vec<Effect> {
        let done = match input {
            Input::Act(action) => self.perform(action),
            Input::Frame(now_ms) => {
                self.try_runs();
                self.frame(now_ms)
            }
            Input::Loaded | Input::Stored => Ok(()),
            Input::Address(fragment) => self.follow_address(&fragment),
            Input::Restore(places) => {
                self.restore(places);
                Ok(())
            }
            Input::Resume(kept, fragment) => self.resume(*kept, &fragment),
            Input::InView(text_part, own) => self.follow_text(text_part, own),
            Input::Sight(is_in_sight) => {
                self.set_sight(is_in_sight);
                Ok(())
            }
            Input::ShowThis(id) => self.show_still(&id),
            Input::PressFigure(figure, time_us) => self.press_figure(figure, time_us),
            Input::Presenting(is_on) => {
                self.set_presenting(is_on);
                Ok(())
            }
            Input::External(external) => self.open_external(external),
            Input::Heard(Worker::Search, news, elapsed_ms) => self.hear_search(news, elapsed_ms),
            Input::Heard(Worker::Count, news, _) => self.hear_count(news),
        };
        if let Err(sentence) = done.and(self.session.update_local_view()) {
            self.notice = Some(sentence);
        }

        self.derive();
        std::mem::take(&mut self.effects)
    }

    /// Updates what follows from the state, since almost any input can change it. Each paragraph reads
    /// what those before it have written.
    fn derive(&mut self) {
        // Who leads the run, and whether it plays: a found run has its walkthrough, and Drop may stop it.
        self.session.run.note_motion();
        self.displace_earlier_run();
        self.session.follow_story();
        self.follow_aim();
        self.mind_reader();
        self.caption_still();

        // What the reader has earned depends on the stop that the walkthrough is at.
        self.credit_beat();
        self.credit_story();
        self.credit_search();

        // What the picture hides decides which control it marks, and a mark may change the picture.
        self.conceal();
        self.mark_picture();

        // The director plans for that picture, and the scrubber makes room for its plan.
        self.direct();
        self.grow_scale();
        self.session.view_state.playing = self.session.player.is_playing();
        self.session.view_state.is_going_on = self.session.is_going_on();
        self.session.view_state.is_paused = self.session.player.is_paused();
    }

    /// The open run, with everything that belongs to it.
    pub fn session(&self) -> &Session {
        &self.session
    }

    /// For a native sweep that is too large to go through [`handle`](Self::handle).
    #[cfg(not(target_arch = "wasm32"))]
    pub fn session_mut(&mut self) -> &mut Session {
        &mut self.session
    }

    /// The lesson around the playground.
    pub fn lesson(&self) -> &Rc<LessonData> {
        &self.lesson
    }

    /// How the lesson shows and accompanies its runs.
    pub fn views(&self) -> &Rc<Views> {
        &self.views
    }

    /// The algorithms that it runs.
    pub fn topic(&self) -> &'static Topic {
        self.topic
    }

    /// The reader's progress in the lesson.
    pub fn progress(&self) -> &Progress {
        &self.progress
    }

    /// The same, for the page to add what it has stored.
    pub fn progress_mut(&mut self) -> &mut Progress {
        &mut self.progress
    }

    /// For the page to say what only it knows.
    pub fn env_mut(&mut self) -> &mut Environment {
        &mut self.env
    }

    /// Whether the clients make extra requests in free play.
    pub fn has_extra_requests(&self) -> bool {
        self.has_extra_requests
    }

    /// Something to tell the reader that is not part of the run.
    pub fn notice(&self) -> Option<&str> {
        self.notice.as_deref()
    }

    /// The experiment under way.
    pub fn experiment(&self) -> Option<(&Experiment, &Attempt)> {
        let attempt = self.session.attempt()?;
        Some((self.lesson.experiments.get(attempt.index)?, attempt))
    }

    /// Shows everything at once, or the lesson's view again, in so much of a phone's screen.
    pub fn arrange(&mut self, is_lab: bool, phone_sheet: PhoneSheet) {
        self.session.view_state.phone_sheet = phone_sheet;
        let tool = self.session.panels.tool();
        self.session.panels.is_lab = is_lab;
        let own = self.session.panels.close();
        self.session.view_state.tab = tool.filter(|_| is_lab).unwrap_or(own);
        self.conceal();
    }
}
