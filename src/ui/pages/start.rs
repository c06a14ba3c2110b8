//! Starts the program: loads the parts that a page or a worker needs, and mounts them.

use crate::lessons::LessonData;
use crate::lessons::views::Views;
use crate::sim::ExhibitKind;
use crate::topics::Topic;
use crate::ui::browser::{memory, page, readers, renewal, worker};
use crate::ui::pages::{demos, designs, exercises, puzzle, teach, workbench};
use crate::ui::pictures::customers::{self, CUSTOMERS};
use crate::ui::pictures::diagram::{DIAGRAM, PAINTER, Painter};
use crate::ui::pictures::exhibits::{DRAWERS, Drawer, Drawers, KINDS};
use crate::ui::pictures::history;
use crate::ui::pictures::stage::crowd;
use crate::ui::pictures::stage::drawing::large::LargeDrawings;
use crate::ui::pictures::stage::popover::{self, MENUS, Menus};
use crate::ui::playground::guides::{self, GUIDES, Guides};
use crate::ui::playground::panels::exports::{self, EXPORTS, Exports};
use crate::ui::playground::panels::tools::{self, TOOLS, Tools};
use crate::ui::playground::story::{self, STORY};
use crate::ui::playground::transport::chips::MOVES;
use crate::ui::playground::transport::slide;
use crate::ui::playground::{self, PlaygroundProps};
use crate::ui::widgets::on_demand::{self, Loader, Loading, OnDemand};
use gloo::events::EventListener;
use judge::format::encoding::Decoder;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

const NOT_LOADED: &str = "a part did not arrive";
const WORKER_NOT_LOADED: &str = "its program could not be loaded. Check the connection";

/// A part's entry point, called with the page's topic.
pub type Entrance = fn(&'static Topic);

/// The contents of a topic's separately loaded file.
pub struct TopicPart {
    /// Its algorithms.
    pub topic: Topic,
    /// The large drawings of their scenes.
    pub drawings: LargeDrawings,
    crowd: crowd::Renderer,
}

impl TopicPart {
    /// Call this in a constant to link only the drawings and stages that the topic needs.
    pub const fn of(topic: Topic) -> Self {
        TopicPart { drawings: LargeDrawings::of(&topic), crowd: crowd::Renderer::of(&topic), topic }
    }
}

/// Installs everything that draws a topic, in a program that is not split into parts.
pub fn install_drawers(topic: &Topic) {
    TOOLS.set(OnDemand::Loaded(&tools::TABLE));
    EXPORTS.set(OnDemand::Loaded(&exports::TABLE));
    MOVES.set(OnDemand::Loaded(&slide::TABLE));
    MENUS.set(OnDemand::Loaded(&popover::TABLE));
    GUIDES.set(OnDemand::Loaded(&guides::TABLE));
    CUSTOMERS.set(OnDemand::Loaded(&customers::TABLE));
    STORY.set(OnDemand::Loaded(&story::TABLE));
    DIAGRAM.set(OnDemand::Loaded(&PAINTER));
    crowd::Renderer::of(topic).install();
    LargeDrawings::of(topic).install();
    KINDS.set(topic.exhibits);
    let drawers = topic.exhibits.iter().copied().map(Drawer::of).collect();
    DRAWERS.set(OnDemand::Loaded(Drawers::keep(drawers)));
}

/// Loaders for the separately loaded parts of the program. A part's contents are referenced only
/// from its split point in `src/main.rs`, which lets the page writer move them to another file.
pub struct Parts {
    /// The algorithms of a lesson, by its number.
    pub topic: fn(u8) -> Loading<&'static TopicPart>,
    /// What draws the page's kinds of exhibit.
    pub drawers: Loader<&'static Drawers>,
    /// Starts the demonstrations in a page's text.
    pub demos: Loader<&'static demos::Table>,
    /// The space-time diagram.
    pub diagram: Loader<&'static Painter>,
    /// The panels that are not exhibits.
    pub tools: Loader<&'static Tools>,
    /// What Share makes of a run: its events and its pictures.
    pub exports: Loader<&'static Exports>,
    /// A selected chip with its band, and the search for a fix.
    pub moves: Loader<&'static slide::Table>,
    /// The menus of the stage.
    pub menus: Loader<&'static Menus>,
    /// A walkthrough's strip, a node's view, and the words of a comparison.
    pub guides: Loader<&'static Guides>,
    /// The boxes, the menus, and the strip of a run with regions or customers.
    pub customers: Loader<&'static customers::Table>,
    /// A lesson's story.
    pub story: Loader<&'static story::Table>,
    /// The worker's entry point.
    pub worker: Loader<Entrance>,
    /// Opens, checks, and saves history files.
    pub judge: Loader<&'static history::Table>,
    /// Turns a file's bytes into text.
    pub decoder: Loader<Decoder>,
    /// Reads hand-ins and gradebooks.
    pub intake: Loader<&'static readers::Intake>,
    /// The editor's surroundings, the interpreter, and the check.
    pub workbench: Loader<&'static workbench::Table>,
    /// The card of a puzzle.
    pub puzzle: Loader<&'static puzzle::Table>,
    /// The page of a design, and the algorithm that runs it.
    pub designs: Loader<designs::Mount>,
    /// The check of a design.
    pub checker: Loader<&'static designs::Checker>,
    /// Starts a student's checklist.
    pub checklist: Loader<Loader<()>>,
    /// The teacher's page, and its workers.
    pub teach: Loader<&'static teach::Table>,
    /// The families of exercises, and their card.
    pub exercises: Loader<&'static exercises::Table>,
}

/// Starts the program: runs the task in a worker, or mounts the UI on a page.
pub fn start(parts: &'static Parts) {
    TOOLS.set(OnDemand::Remote(parts.tools));
    EXPORTS.set(OnDemand::Remote(parts.exports));
    MOVES.set(OnDemand::Remote(parts.moves));
    MENUS.set(OnDemand::Remote(parts.menus));
    GUIDES.set(OnDemand::Remote(parts.guides));
    CUSTOMERS.set(OnDemand::Remote(parts.customers));
    STORY.set(OnDemand::Remote(parts.story));
    DIAGRAM.set(OnDemand::Remote(parts.diagram));
    DRAWERS.set(OnDemand::Remote(parts.drawers));
    history::JUDGE.set(OnDemand::Remote(parts.judge));
    readers::DECODER.set(Some(parts.decoder));
    readers::INTAKE.set(Some(parts.intake));
    if let Some(number) = worker::topic() {
        return spawn_local(async move {
            match ((parts.topic)(number).await, (parts.worker)().await) {
                (Some(part), Some(serve)) => serve(&part.topic),
                _ => worker::fail(WORKER_NOT_LOADED),
            }
        });
    }
    if worker::given("workbench").or_else(|| worker::given(designs::CHECK)).is_some() {
        return spawn_local(async move {
            if work_for_page(parts).await.is_none() {
                worker::fail(WORKER_NOT_LOADED);
            }
        });
    }
    yew::set_custom_panic_hook(Box::new(|info| page::show_panic(&info.to_string())));
    page::follow_cleaned_anchor();
    spawn_local(async move {
        match mount_page(parts).await {
            Ok(()) => {}
            Err(cause) if cause == NOT_LOADED => renewal::report_stranded(),
            Err(cause) => page::show_panic(&cause),
        }
        // `assets/offline.js` waits for this before it fetches the rest of the site.
        page::announce("faultline:started", "");
    });
}

/// Whether this page waits for a part, by the table in `crates/site/src/pages/loading.rs`.
fn waits_for(part: &str) -> bool {
    page::named("at-start").is_some_and(|parts| parts.split(' ').any(|name| name == part))
}

async fn mount_page(parts: &'static Parts) -> Result<(), String> {
    if waits_for("teach") {
        return ((parts.teach)().await.ok_or(NOT_LOADED)?.mount)(parts)
            .await
            .ok_or(NOT_LOADED.into());
    }
    exercises::invitation::listen(parts);

    // The checklist comes first, so that it misses nothing that the student does.
    let is_its_page = waits_for("checklist");
    let can_follow = page::named("checklist").is_some();
    if is_its_page || (can_follow && !memory::assigned().is_empty()) {
        mount_checklist(parts).await.ok_or(NOT_LOADED)?;
    } else if can_follow {
        wait_for_assignment(parts);
    }
    match (page::playground(), page::topic()) {
        _ if is_its_page => Ok(()),
        _ if waits_for("exercises") => {
            let table = (parts.exercises)().await.ok_or(NOT_LOADED)?;
            (table.mount)(parts).await.ok_or(NOT_LOADED.into())
        }
        _ if waits_for("workbench") => mount_workbench(parts).await,
        _ if waits_for("designs") => (parts.designs)().await.ok_or(NOT_LOADED)?(),
        (root, Some(number)) => mount(parts, number, root).await,
        _ if waits_for("demos") => ((parts.demos)().await.ok_or(NOT_LOADED)?.listen)(parts),
        (None, None) => {
            history::start().await;
            Ok(())
        }
        (Some(_), None) => Err(page::OTHER_VERSION.to_owned()),
    }
}

async fn mount_checklist(parts: &Parts) -> Option<()> {
    (parts.checklist)().await?().await
}

/// An assignment may be opened in another tab, or while this page waits in the browser's history.
fn wait_for_assignment(parts: &'static Parts) {
    let Some(window) = page::window() else { return };
    let has_begun = Rc::new(Cell::new(false));
    let look = move |_: &web_sys::Event| {
        if has_begun.get() || memory::assigned().is_empty() {
            return;
        }
        has_begun.set(true);
        let has_begun = Rc::clone(&has_begun);
        spawn_local(async move { has_begun.set(mount_checklist(parts).await.is_some()) });
    };
    for kind in ["storage", "pageshow"] {
        EventListener::new(&window, kind, look.clone()).forget();
    }
}

/// Loads a topic, and mounts the playground at `root`, or else the page's demonstrations.
async fn mount(parts: &Parts, number: u8, root: Option<web_sys::Element>) -> Result<(), String> {
    let part = (parts.topic)(number).await.ok_or(NOT_LOADED)?;
    let Some(root) = root else {
        return ((parts.demos)().await.ok_or(NOT_LOADED)?.mount)(&part.topic).await;
    };
    part.crowd.install();
    KINDS.set(part.topic.exhibits);
    if waits_for("puzzle") {
        return ((parts.puzzle)().await.ok_or(NOT_LOADED)?.mount)(&part.topic);
    }

    if waits_for("drawers") {
        on_demand::load(&DRAWERS).await.ok_or(NOT_LOADED)?;
    }
    if waits_for("diagram") {
        on_demand::load(&DIAGRAM).await.ok_or(NOT_LOADED)?;
    }
    if !page::all(":root[data-story]").is_empty() {
        on_demand::load(&STORY).await.ok_or(NOT_LOADED)?;
    }
    page::next_task().await;
    let (lesson, views) = page::data::<(LessonData, Views)>()?.ok_or(page::OTHER_VERSION)?;
    let props = PlaygroundProps {
        lesson: Rc::new(lesson),
        views: Rc::new(views),
        topic: &part.topic,
        host: None,
    };
    playground::start::mount(root, props).await;
    Ok(())
}

async fn mount_workbench(parts: &Parts) -> Result<(), String> {
    let table = (parts.workbench)().await.ok_or(NOT_LOADED)?;
    KINDS.set(&[ExhibitKind::Ledger]);
    on_demand::load(&DRAWERS).await.ok_or(NOT_LOADED)?;
    (table.mount)()
}

/// In a worker of a page without a lesson: replays runs, checks a design or a script, or does a
/// task of the playground with a script.
async fn work_for_page(parts: &'static Parts) -> Option<()> {
    if worker::given(teach::REPLAYS).is_some() {
        ((parts.teach)().await?.work)(parts);
    } else if worker::given(designs::CHECK).is_some() {
        ((parts.checker)().await?.work)();
    } else if let Some(topic) = ((parts.workbench)().await?.work)() {
        (parts.worker)().await?(topic);
    }
    Some(())
}
