//! Code that a page needs only once the reader interacts. It lives in a separate file, fetched when
//! the reader first touches the playground.
//!
//! Each stub below names the function that implements it. The core calls those functions only
//! through the stubs, so the page writer can move them and their exclusive dependencies out of the
//! initial download. Until the file has loaded, a stub just returns a default value.

use crate::lessons::LessonData;
use crate::lessons::progress::Progress;
use crate::sim::{Timeline, Trace};
use crate::ui::Loading;
use crate::ui::action::Action;
use crate::ui::playground::banner::{self, BannerProps};
use crate::ui::playground::compare::SplitView;
use crate::ui::playground::diagram::{self, Cone, DiagramEvent, Overlay, Plot, Pointing};
use crate::ui::playground::experiments::{self, Attempt};
use crate::ui::playground::opening::Opening;
use crate::ui::playground::stage::picture::Picture;
use crate::ui::playground::stage::popover::{self, PopoverProps};
use crate::ui::playground::stage::{Stage, StageEvent, flights, tools};
use crate::ui::playground::{self, Msg, Playground, split_view, tour};
use crate::ui::questions;
use crate::ui::run::Run;
use std::cell::Cell;
use yew::prelude::*;

thread_local! {
    static LOADED: Cell<Option<&'static Table>> = const { Cell::new(None) };
    static LOADER: Cell<Option<&'static dyn Fn() -> Loading<&'static Table>>> = const { Cell::new(None) };
}

/// Registers the loader. Without one, as in prerendering, the deferred part never loads.
pub fn load_with(loader: impl Fn() -> Loading<&'static Table> + 'static) {
    LOADER.set(Some(Box::leak(Box::new(loader))));
}

/// Whether the deferred part has loaded.
pub fn is_loaded() -> bool {
    LOADED.get().is_some()
}

/// Loads the deferred part if necessary. Returns whether it is available.
pub async fn load() -> bool {
    if let (None, Some(loader)) = (LOADED.get(), LOADER.get()) {
        LOADED.set(loader().await);
    }
    is_loaded()
}

macro_rules! deferred {
    ($($(#[$doc:meta])* fn $name:ident($($given:ident: $type:ty),*) $(-> $gives:ty)? = $does:path;)*) => {
        /// The entry points of the deferred part.
        pub struct Table {
            $($name: fn($($type),*) $(-> $gives)?,)*
        }

        /// Only the split point may refer to this table, or the code ends up in the core.
        pub static TABLE: Table = Table { $($name: $does,)* };

        $(
            $(#[$doc])*
            pub fn $name($($given: $type),*) $(-> $gives)? {
                match LOADED.get() {
                    Some(table) => (table.$name)($($given),*),
                    None => Default::default(),
                }
            }
        )*
    };
}

deferred! {
    /// Loads the reader's saved progress.
    fn recall(playground: &mut Playground) = Playground::recall;
    /// Opens the initial run, then whatever the URL asks for.
    fn begin(playground: &mut Playground) = Playground::begin;
    /// Handles a playground message, such as an action or an animation frame.
    fn handle(playground: &mut Playground, msg: Msg) = Playground::handle;
    /// Checks for newly reached goals after the run changes.
    fn watch(playground: &mut Playground) = Playground::watch;
    /// Handles input on a stage. Returns whether to rerender.
    fn interact(stage: &mut Stage, ctx: &Context<Stage>, event: StageEvent) -> bool = Stage::interact;
    /// Puts the focus where it belongs, once a stage is drawn.
    fn restore_focus(stage: &mut Stage, ctx: &Context<Stage>) = Stage::restore_focus;
    /// Handles input in a diagram.
    fn point(pointing: &Pointing, event: DiagramEvent) = Pointing::handle;
    /// The overlay on a diagram's lanes, and its text description.
    fn overlay(pointing: &Pointing) -> Overlay = Pointing::overlay;
    /// The events that happened before and after a step.
    fn cone(trace: &Trace, step: u64) -> Option<Cone> = Cone::of;
    /// The menu of something on a stage, or its dialog.
    fn popover(props: PopoverProps) -> Html = popover::view;
    /// Points the clicked link at the run's current moment.
    fn link_to_now(run: &Run, event: &MouseEvent) = playground::link_to_now;
    /// The banner for the extras that came with a shared run.
    fn banner(props: &BannerProps) -> Html = banner::view;
    /// The controls in the experiments' cards.
    fn experiments(playground: &Playground) -> Html = Playground::view_experiments;
    /// The present station of the lesson's tour.
    fn tour(playground: &Playground) -> Option<Html> = tour::strip;
    /// Both runs, where two are compared.
    fn split(playground: &Playground) -> Option<SplitView> = Playground::split;
    /// Puts the other run beside the reader's own.
    fn side_by_side(playground: &Playground, split: &SplitView, own: [Html; 3]) -> Vec<Html> = split_view::side_by_side;
    /// The line in a diagram at which the runs diverge.
    fn parting(plot: &Plot, x: f64) -> Html = diagram::parting;
    /// Marks experiments as under way or reached.
    fn show_states(lesson: &LessonData, progress: &Progress, attempt: Option<&Attempt>) = experiments::show_states;
    /// The buttons under wrongly answered questions.
    fn question_runs(lesson: &LessonData, progress: &Progress, act: &Callback<Action>) -> Html = questions::shows;
    /// The stage's buttons for nodes that were moved by hand.
    fn moved_tools(ctx: &Context<Stage>, picture: &Picture, off: bool) -> Html = tools::moved;
    /// A warning if a shared run goes differently here.
    fn verdict(opening: &Opening, timeline: &Timeline) -> Option<String> = Opening::verdict;
    /// The transport and the panels.
    fn controls(playground: &Playground, run: Run, split: Option<SplitView>) -> Vec<Html> = Playground::view_controls;
    /// The list of messages in flight.
    fn flights(ctx: &Context<Stage>, picture: &Picture) -> Html = flights::list;
}
