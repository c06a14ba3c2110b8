//! What the controller hears, and what it asks the page to do.

use super::editor::Editor;
use super::replay::Stopwatch;
use super::{Controller, Explainer, ExternalRun, Figure, Kept, Places, TextPart, UsedPart};
use crate::action::Action;
use scenario::search::task::TaskUpdate;
use std::rc::Rc;

/// Where in the text the reader is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Reading {
    /// The part in view, or the one that they have asked for.
    pub text_part: TextPart,
    /// The id of the heading that they are under.
    pub heading: String,
    /// The page's name for their paragraph; empty if that part has none in view.
    pub paragraph: String,
}

/// What only the page knows. It keeps this up to date.
pub struct Environment {
    /// Whether the reader wants as little motion as possible.
    pub reduces_motion: bool,
    /// Where the reader is; `None` without a text.
    pub reading: Option<Reading>,
    /// What a replay is sliced by. Until the page sets it, each is done in one piece.
    pub stopwatch: Stopwatch,
    /// What answers "Why?". In a browser, the page sets it once it has loaded.
    pub explainer: Option<&'static Explainer>,
    /// What plays edited runs. It loads in the same way.
    pub editor: Option<&'static Editor>,
    /// What sets regions and customers. It loads in the same way.
    pub host: Option<&'static super::Host>,
    /// Gets a last look at a run that leaves the stage, and may have reached its goal just then.
    pub observer: fn(&Controller),
}

impl Default for Environment {
    fn default() -> Self {
        Environment {
            reduces_motion: false,
            reading: None,
            stopwatch: || 0.0,
            #[cfg(target_arch = "wasm32")]
            explainer: None,
            #[cfg(not(target_arch = "wasm32"))]
            explainer: Some(&super::EXPLAINER),
            #[cfg(target_arch = "wasm32")]
            editor: None,
            #[cfg(not(target_arch = "wasm32"))]
            editor: Some(&super::editor::EDITOR),
            #[cfg(target_arch = "wasm32")]
            host: None,
            #[cfg(not(target_arch = "wasm32"))]
            host: Some(&super::HOST),
            observer: |_| {},
        }
    }
}

/// What a worker is for. Each kind has at most one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Worker {
    /// Searching and shrinking.
    Search,
    /// A thousand runs.
    Count,
}

/// Something that happens to the playground.
pub enum Input {
    /// A reader asks for something.
    Act(Action),
    /// An animation frame, with its time in milliseconds.
    Frame(f64),
    /// A part of the program has arrived that nobody is waiting for, so more may be on offer.
    Loaded,
    /// Another tab has stored something, which may be progress in this lesson.
    Stored,
    /// The page's address has this fragment now, with its `#`.
    Address(String),
    /// The reader has left these runs on the page before it was loaded.
    Restore(Places),
    /// The reader has come back to this work, at an address with that fragment.
    Resume(Box<Kept>, String),
    /// The reader has scrolled to this part of the text.
    InView(TextPart, UsedPart),
    /// The playground has come into sight, or has left it.
    Sight(bool),
    /// The reader asks for the section whose frame has this id.
    ShowThis(String),
    /// The reader presses this moment of a figure, in virtual microseconds.
    PressFigure(Figure, u64),
    /// Presentation mode begins, or ends.
    Presenting(bool),
    /// The page supplies this run, and its algorithm.
    External(Rc<ExternalRun>),
    /// An update from a worker, with the elapsed real time in milliseconds.
    Heard(Worker, TaskUpdate, f64),
}

/// Something that only the page can do.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Effect {
    /// Note that the reader works on this lesson.
    Visit,
    /// Store the reader's progress.
    Save,
    /// Store whether the reader has the lab open.
    RememberLab(bool),
    /// Give this order to a new worker, in place of the one of its kind.
    Start(Worker, String),
    /// End a worker.
    Stop(Worker),
    /// Read this text as the reader's copy of the run's history.
    ReadHistory(String),
    /// Tell the host that the reader sets the param of this index to this value.
    Choose(u16, i64),
    /// Put the preset with this id into the address, and bring up its section.
    ShowPreset(String),
    /// Bring up the first of these names that the text has, unless the reader has scrolled already.
    ShowOrigin(Vec<String>),
    /// Bring up this part of the text, at the paragraph with this name if it has that.
    ShowPart(TextPart, String),
    /// Take the run out of the address.
    ForgetAddress,
    /// Once drawn, focus the element with this id.
    Focus(String),
    /// Once drawn, take a reader who uses the keyboard to where their next move is made.
    FocusMove,
    /// Once drawn, scroll the playground to its top.
    ScrollToTop,
}
