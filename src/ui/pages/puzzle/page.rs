//! A puzzle in the page: hands input to its [`Desk`], draws its state, and stores the reader's progress.

use super::desk::{Desk, Input};
use super::{card, strip};
use crate::lessons::LessonData;
use crate::lessons::progress::Progress;
use crate::lessons::puzzle::Puzzle;
use crate::lessons::views::Views;
use crate::topics::Topic;
use crate::ui::browser::keeping::{self, Arrival, Work};
use crate::ui::browser::{assigned, memory, page};
use crate::ui::playground::{Host, Playground, PlaygroundProps, embed, start};
use crate::ui::widgets::markup::alert;
use gloo::events::EventListener;
use presenter::run::Run;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

/// What the page is given: its lesson, with the first variant's run alone, and the puzzle.
pub type Data = (LessonData, Puzzle);

pub(super) fn mount(topic: &'static Topic) -> Result<(), String> {
    let (root, stage) =
        page::all("#puzzle").pop().zip(page::playground()).ok_or(page::OTHER_VERSION)?;
    let (lesson, puzzle) = page::data::<Data>()?.ok_or(page::OTHER_VERSION)?;
    let props = Props { lesson: Rc::new(lesson), puzzle: Rc::new(puzzle), topic, stage };

    spawn_local(async move {
        let lesson = Rc::clone(&props.lesson);
        let views = views(&props.puzzle);
        start::prepare(&PlaygroundProps { lesson, views, topic, host: None }).await;
        yew::Renderer::<PuzzlePage>::with_root_and_props(root, props).render();
    });
    Ok(())
}

/// Only the lesson's names: each variant brings its own view.
fn views(puzzle: &Puzzle) -> Rc<Views> {
    let mut views = Views::default();
    views.presets.clone_from(&puzzle.presets);
    Rc::new(views)
}

/// The card, and what the playground is given.
pub fn parts(
    desk: &Desk,
    lesson: &Rc<LessonData>,
    tell: &Callback<Input>,
) -> (Html, PlaygroundProps) {
    let host = Host {
        run: Rc::clone(&desk.external),
        on_step: tell.reform(Input::Stepped),
        on_setting: tell.reform(|(index, value)| Input::Set(index, value)),
        task: Some(strip::view(desk, tell)),
        below: None,
    };
    let playground = PlaygroundProps {
        lesson: Rc::clone(lesson),
        views: views(&desk.puzzle),
        topic: desk.external.scenario.topic,
        host: Some(host),
    };
    (card::view(desk, &format!("../../lessons/{}/", lesson.slug), tell), playground)
}

/// What the present address asks of the desk.
fn addressed() -> Option<Input> {
    match keeping::arrival() {
        Arrival::New => Some(Input::Address(page::fragment())),
        Arrival::Kept(attempt) => Some(Input::Resume(attempt)),
        Arrival::Same => None,
    }
}

#[derive(Properties)]
struct Props {
    lesson: Rc<LessonData>,
    puzzle: Rc<Puzzle>,
    topic: &'static Topic,
    /// The playground's element.
    stage: Element,
}

/// A page has one puzzle.
impl PartialEq for Props {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

struct PuzzlePage {
    /// The error says why the puzzle could not be opened.
    desk: Result<Desk, String>,
    /// The progress as this page last read or wrote it.
    stored: Progress,
    /// The playground's run.
    run: Option<Run>,
    _listeners: [Option<EventListener>; 2],
}

impl Component for PuzzlePage {
    type Message = Input;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let Props { lesson, puzzle, topic, stage } = ctx.props();
        let stored = memory::load(&lesson.slug);
        let mut desk = Desk::new(Rc::clone(puzzle), topic, stored.clone());
        if let Ok(desk) = &mut desk {
            desk.assigned =
                assigned::observer().and_then(|observer| observer.variant(&lesson.slug));
            if let Some(input) = addressed() {
                desk.handle(input);
            }
        }
        // The first picture makes way for the playground.
        stage.set_text_content(None);
        let link = ctx.link().clone();
        let listener = page::window().map(|window| {
            EventListener::new(&window, "hashchange", move |_| {
                if let Some(input) = addressed() {
                    link.send_message(input);
                }
            })
        });
        let link = ctx.link().clone();
        let keeper = keeping::serve(move || {
            let page = link.get_component()?;
            let attempt = page.desk.as_ref().ok()?.attempt(page.run.as_ref()?);
            let text = attempt.map(|attempt| attempt.to_string()).unwrap_or_default();
            // The address stays that of the puzzle, since a copy of it must give no move away.
            Some(Work { is_open: !text.is_empty(), text, ..Work::default() })
        });
        PuzzlePage { desk, stored, run: None, _listeners: [listener, keeper] }
    }

    fn update(&mut self, ctx: &Context<Self>, input: Input) -> bool {
        let (Ok(desk), slug) = (&mut self.desk, &ctx.props().lesson.slug) else { return false };
        if let Input::Stepped(run) = &input {
            self.run = Some(run.clone());
        }
        // An assignment may have been opened in another tab.
        desk.assigned = assigned::observer().and_then(|observer| observer.variant(slug));
        let was_open = desk.proof().is_none();
        let has_changed = desk.handle(input);
        if let Some(proof) = desk.proof().filter(|_| was_open) {
            let is_own = desk.assigned == Some(desk.index) && !desk.hides_solution();
            if let Some((observer, run)) =
                assigned::observer().zip(proof.run.as_ref()).filter(|_| is_own)
            {
                observer.solved_again(slug, desk.index, run);
            }
            embed::tell("puzzle", &desk.puzzle.title, &format!("{}{proof}", page::address()));
        }
        if has_changed && desk.progress != self.stored {
            // The lesson may be open in another tab, where a later answer may have been given.
            let mut merged = memory::load(slug);
            merged.absorb(std::mem::take(&mut desk.progress));
            if !memory::save(slug, &merged) {
                desk.notice = Some(memory::will_be_lost("score"));
            }
            (desk.progress, self.stored) = (merged.clone(), merged);
        }
        has_changed
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let desk = match &self.desk {
            Ok(desk) => desk,
            Err(why) => return alert(why.clone()),
        };
        let Props { lesson, stage, .. } = ctx.props();
        let (card, playground) = parts(desk, lesson, &ctx.link().callback(|input| input));
        html! { <>{ card }{ create_portal(html! { <Playground ..playground/> }, stage.clone()) }</> }
    }
}
