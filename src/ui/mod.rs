//! The page: Yew components on top of the engine. This is the top layer, so no other module imports
//! it. It refers to no algorithm by name.
//!
//! Pages are static files; this module makes their islands interactive. Each playground is one Yew
//! root, and renders the experiments' controls into the prose through portals.

pub mod action;
pub mod deferred;
pub mod demos;
pub mod el;
pub mod exhibits;
pub mod fast_forward;
pub mod files;
pub mod history;
pub mod home;
pub mod maths;
pub mod measure;
pub mod memory;
pub mod page;
pub mod part;
pub mod playground;
#[cfg(not(target_arch = "wasm32"))]
pub mod prerender;
pub mod questions;
pub mod run;
pub mod svg;
pub mod tone;
pub mod worker;

use crate::lessons::LessonData;
use crate::sim::ExhibitKind;
use crate::topics::Topic;
use exhibits::Drawer;
use playground::stage::crowd;
use playground::{Playground, PlaygroundProps};
use std::future::Future;
use std::pin::Pin;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// A pending load of a part of the program. Resolves to `None` on failure.
pub type Loading<T> = Pin<Box<dyn Future<Output = Option<T>>>>;
/// Fetches a part, or returns it if it is already loaded.
pub type Loader<T> = fn() -> Loading<T>;
/// A part's entry point, called with the page's topic.
pub type Entrance = fn(&'static Topic);

/// The contents of a topic's separately loaded file.
pub struct TopicPart {
    /// Its algorithms.
    pub topic: Topic,
    crowd: crowd::Renderer,
}

impl TopicPart {
    /// Call this in a constant to link the crowd's stage only if the topic needs it.
    pub const fn of(topic: Topic) -> Self {
        TopicPart { crowd: crowd::Renderer::of(&topic), topic }
    }
}

/// Installs everything that draws a topic, in a program that is not split into parts.
pub fn install_drawers(topic: &Topic) {
    crowd::Renderer::of(topic).install();
    topic.exhibits.iter().for_each(|kind| Drawer::of(*kind).install());
}

/// Loaders for the separately loaded parts of the program. A part's contents are referenced only
/// from its split point in `src/main.rs`, which lets the page writer separate them from the core.
pub struct Parts {
    /// The algorithms of a lesson, by its number.
    pub topic: fn(u8) -> Loading<&'static TopicPart>,
    /// What a playground needs once its reader does something.
    pub deferred: Loader<&'static deferred::Table>,
    /// What draws a kind of exhibit. It arrives together with the deferred part.
    pub drawer: fn(ExhibitKind) -> Loading<&'static Drawer>,
    /// Mounts the demonstrations in a page's text.
    pub demos: Loader<Entrance>,
    /// The worker's entry point.
    pub worker: Loader<Entrance>,
    /// Opens, checks, and saves history files.
    pub judge: Loader<&'static history::Table>,
}

/// Starts the program: runs the task in a worker, or mounts the UI on a page.
pub fn start(parts: &'static Parts) {
    deferred::load_with(parts.deferred);
    history::load_with(parts.judge);
    if let Some(number) = worker::topic() {
        return run(parts, number, parts.worker, worker::fail);
    }
    yew::set_custom_panic_hook(Box::new(|info| page::show_panic(&info.to_string())));
    match (page::playground(), page::topic()) {
        (Some(_), Some(number)) => open(parts, number),
        (None, Some(number)) => run(parts, number, parts.demos, page::show_panic),
        (None, None) => spawn_local(history::start()),
        (Some(_), None) => page::show_panic(page::OTHER_VERSION),
    }
}

/// Loads a topic and a part, then calls the part's entry point with the topic.
fn run(parts: &'static Parts, number: u8, part: Loader<Entrance>, fail: fn(&str)) {
    let (topic, part) = ((parts.topic)(number), part());
    spawn_local(async move {
        match (topic.await, part.await) {
            (Some(topic), Some(part)) => part(&topic.topic),
            _ => fail(page::NO_REST),
        }
    });
}

/// Opens the playground of a page.
fn open(parts: &'static Parts, number: u8) {
    let topic = (parts.topic)(number);
    spawn_local(async move {
        let Some(part) = topic.await else { return page::show_panic(page::NO_REST) };
        part.crowd.install();
        deferred::load_with(move || Box::pin(load_deferred(parts, &part.topic)));
        let lesson = match page::data::<LessonData>() {
            Ok(Some(lesson)) => lesson,
            Ok(None) => return page::show_panic(page::OTHER_VERSION),
            Err(cause) => return page::show_panic(&cause),
        };
        if !can_begin(&lesson, &part.topic) && !deferred::load().await {
            return page::show_panic(page::NO_REST);
        }
        let Some(root) = page::playground() else { return };
        let stills = page::all(".pg-transport, .pg-tabs");
        root.set_text_content(None);
        let props = PlaygroundProps { lesson: Rc::new(lesson), topic: &part.topic, stills };
        yew::Renderer::<Playground>::with_root_and_props(root, props).render();
    });
}

/// Loads the deferred part and the drawers of a topic's exhibits.
async fn load_deferred(parts: &Parts, topic: &Topic) -> Option<&'static deferred::Table> {
    for kind in topic.exhibits {
        (parts.drawer)(*kind).await?.install();
    }
    (parts.deferred)().await
}

/// Whether the page opens with the lesson's first run, and so can start without the deferred part.
fn can_begin(lesson: &LessonData, topic: &'static Topic) -> bool {
    page::shared_run().is_none()
        && page::asked_algorithm().is_none()
        && !page::is_tour_asked()
        && playground::first_run(lesson, topic).is_some()
}
