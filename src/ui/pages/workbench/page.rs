//! The workbench in the page: hands input to its [`Bench`], draws its state, and performs its effects.

use super::bench::{Bench, Checking, Effect, Input, News};
use super::editor::Editor;
use super::{brief, view, worker};
use crate::lessons::LessonData;
use crate::lessons::draft::Draft;
use crate::lessons::views::Views;
use crate::topics::Topic;
use crate::ui::browser::{assigned, files, memory, page, renewal};
use crate::ui::playground::{Host, Playground, dropped};
use gloo::events::EventListener;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use web_sys::{Element, File};
use workbench::{Mistake, Task, link};
use yew::prelude::*;

pub fn mount() -> Result<(), String> {
    let root = page::all("#bench").pop().ok_or(page::OTHER_VERSION)?;
    let own = match root.get_attribute("data-file") {
        Some(source) => Task::from_file(&source).ok(),
        None => root.get_attribute("data-task").and_then(|id| Task::by_id(&id)),
    };
    let own = own.ok_or(page::OTHER_VERSION)?;
    // A task that is a file takes the place of the page's own.
    let of_link = link::decode(&page::fragment())
        .ok()
        .map(|link| link.task)
        .filter(|task| task.file.is_some());
    let task = of_link.unwrap_or(own);
    let is_guest = !std::ptr::eq(task, own);
    yew::Renderer::<Workbench>::with_root_and_props(root, Props { task, is_guest }).render();
    Ok(())
}

#[derive(Properties)]
struct Props {
    task: &'static Task,
    /// See [`Bench::is_guest`].
    is_guest: bool,
}

impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self.task, other.task)
    }
}

/// `None` if the page is not the one that this program was built with.
struct Workbench(Option<Wired>);

struct Wired {
    bench: Bench,
    editor: Editor,
    /// The playground's element, and what it starts with.
    first: (Element, Rc<LessonData>, Rc<Views>, &'static Topic),
    tell: Callback<Input>,
    on_step: Callback<presenter::run::Run>,
    pool: Option<Rc<RefCell<worker::Pool>>>,
    /// The draft as this page last read or wrote it.
    stored: Draft,
    /// What the editor shows of mistakes and of the last step.
    shown: (Vec<Mistake>, Vec<u32>),
    /// Whether the last render had a verdict.
    was_done: bool,
    _listeners: Vec<EventListener>,
}

/// A larger file would only freeze the editor.
const FILE_BYTES_MAX: usize = 1_000_000;

/// Opens a file as the draft, or as the task or the link that it holds.
pub fn open_file(file: File, tell: Callback<Input>) {
    wasm_bindgen_futures::spawn_local(async move {
        tell.emit(match files::read(&file).await {
            Ok(text) if text.len() > FILE_BYTES_MAX => {
                Input::Notice(Some("This file is too large to be a script or a task.".to_owned()))
            }
            Ok(text) => Input::Open(text),
            Err(why) => Input::Notice(Some(why.to_owned())),
        });
    });
}

fn listen(
    editor: &Editor,
    task: &'static Task,
    tell: &Callback<Input>,
) -> Option<Vec<EventListener>> {
    let on = |target: &web_sys::EventTarget, kind: &'static str, input: Box<dyn Fn() -> Input>| {
        let tell = tell.clone();
        EventListener::new(target, kind, move |_| tell.emit(input()))
    };
    let (edited, dropped) = (editor.clone(), tell.clone());
    let mut listeners =
        dropped::listen(Callback::from(move |file| open_file(file, dropped.clone())));
    listeners.extend([
        on(editor, "edit", Box::new(move || Input::Edited(edited.text()))),
        on(editor, "rest", Box::new(|| Input::Rested)),
        on(editor, "check", Box::new(|| Input::Check)),
        on(&page::window()?.into(), "hashchange", Box::new(|| Input::Address(page::fragment()))),
    ]);
    let solution = page::all("#use-solution").pop();
    listeners.extend(
        solution.map(|button| {
            on(&button, "click", Box::new(|| Input::Replace(task.solution.to_owned())))
        }),
    );
    Some(listeners)
}

impl Wired {
    fn new(&Props { task, is_guest }: &Props, tell: Callback<Input>) -> Option<Self> {
        let stored = memory::load_draft(task.id);
        let mut bench = Bench::new(task, stored.clone()).ok()?;
        bench.is_guest = is_guest;
        let (editor, root) = (Editor::start(task, &bench.source)?, page::playground()?);
        // The first picture makes way for the playground.
        root.set_text_content(None);
        let (lesson, views) = bench.staged.lesson();
        let mut wired = Wired {
            first: (root, Rc::new(lesson), Rc::new(views), bench.staged.topic),
            _listeners: listen(&editor, task, &tell)?,
            on_step: tell.reform(Input::Stepped),
            bench,
            editor,
            tell,
            pool: None,
            stored,
            shown: Default::default(),
            was_done: false,
        };
        wired.name_script();
        assigned::open_task(task.id, task.digest());
        if is_guest {
            brief::make_room(task);
        }
        // The playground begins with the first script, so that must live as long as the page.
        std::mem::forget(wired.bench.staged.clone());
        wired.handle(Input::Address(page::fragment()));
        mark_passed();
        Some(wired)
    }

    fn handle(&mut self, input: Input) {
        let topic = self.bench.staged.topic;
        for effect in self.bench.handle(input) {
            self.perform(effect);
        }
        if !std::ptr::eq(topic, self.bench.staged.topic) {
            self.name_script();
        }
    }

    /// Tells the playground's own workers which script it runs.
    fn name_script(&self) {
        let source = if self.bench.mistakes.is_empty() {
            &self.bench.source
        } else {
            self.bench.task.starter
        };
        if let Some(body) = page::all("body").pop() {
            // The attribute name is a valid one.
            let _ = body.set_attribute(
                &format!("data-{}", worker::SCRIPT),
                &link::encode(self.bench.task, source, None),
            );
        }
    }

    fn perform(&mut self, effect: Effect) {
        match effect {
            Effect::ShowSource => {
                self.editor.set_text(&self.bench.source);
                self.shown = Default::default();
            }
            Effect::Save => self.save(),
            Effect::Start(link) => {
                let tell = self.tell.reform(Input::Heard);
                self.pool = worker::Pool::start(self.bench.task, &link, &tell)
                    .map_err(|why| tell.emit(News::Trouble(why)))
                    .ok();
            }
            Effect::Stop => self.pool = None,
            Effect::Passed => {
                assigned::observer().inspect(|observer| observer.passed(&self.bench.source));
            }
            // If the browser refuses either of these, the page stays as it is.
            Effect::ClearAddress => {
                let history = page::window().and_then(|window| window.history().ok());
                let _ = history.map(|history| {
                    history.replace_state_with_url(
                        &history.state()?,
                        "",
                        Some(&self.bench.address()),
                    )
                });
            }
            Effect::Reopen(fragment) => {
                let Some(window) = page::window() else { return };
                // The page stays as it is here too. Unlike setting the fragment, this causes no event.
                let _ = window
                    .history()
                    .and_then(|history| {
                        history.replace_state_with_url(&JsValue::NULL, "", Some(&fragment))
                    })
                    .and_then(|()| window.location().reload());
            }
            Effect::GoTo(task) => {
                let address = page::all(&format!("a[data-task=\"{task}\"]"))
                    .pop()
                    .and_then(|link| link.get_attribute("href"));
                let _ = address.zip(page::window()).map(|(address, window)| {
                    window.location().replace(&(address + &page::fragment()))
                });
            }
        }
    }

    fn save(&mut self) {
        let (task, draft) = (self.bench.task.id, &mut self.bench.draft);
        // Another tab may have written meanwhile.
        let there = memory::load_draft(task);
        if there != self.stored {
            draft.absorb(there);
        }
        if !memory::save_draft(task, draft) {
            self.bench.notice = Some(memory::will_be_lost("script") + " Save it under “Files”.");
        }
        if draft.passed != std::mem::replace(&mut self.stored, draft.clone()).passed {
            mark_passed();
        }
    }

    /// Marks the mistakes and the lines that ran, and brings a new verdict into sight.
    fn mark_editor(&mut self) {
        let step = view::last_step(&self.bench)
            .filter(|_| self.bench.mistakes.is_empty())
            .map(|(_, handled)| handled);
        let in_run = step.as_ref().and_then(|handled| handled.mistake.clone());
        let in_source = self.bench.mistakes.iter().filter(|_| !self.bench.is_typing);
        let mistakes: Vec<Mistake> = in_source.cloned().chain(in_run).collect();
        let lines = step.map(|handled| handled.lines.clone()).unwrap_or_default();
        if mistakes != self.shown.0 {
            self.editor.show_mistakes(&mistakes);
        }
        if lines != self.shown.1 {
            self.editor.show_lines(&lines, self.bench.external.fails_us.is_some());
        }
        self.shown = (mistakes, lines);
        let is_done = matches!(self.bench.checking, Checking::Done(..));
        if !std::mem::replace(&mut self.was_done, is_done) && is_done {
            self.editor.show_verdict();
        }
    }
}

/// Ticks the tasks that the learner has passed, in the list of tasks.
fn mark_passed() {
    let drafts = memory::load_drafts();
    let has_passed = |id: String| drafts.get(&id).is_some_and(|draft| draft.passed);
    let passed = page::all(".bench-tasks a")
        .into_iter()
        .filter(|link| link.get_attribute("data-task").is_some_and(has_passed));
    for mark in passed.filter_map(|link| link.last_element_child()) {
        // The attribute name is a valid one.
        let _ = mark.remove_attribute("hidden");
    }
}

impl Component for Workbench {
    type Message = Input;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let tell = ctx.link().callback(|input| input);
        let mut wired = Wired::new(ctx.props(), tell);
        let link = ctx.link().clone();
        let fragment = move || link.get_component()?.0.as_ref()?.bench.link_of_changed_run();
        match &mut wired {
            Some(wired) => wired._listeners.extend(renewal::reopen_at(fragment)),
            None => page::show_panic(page::OTHER_VERSION),
        }
        Workbench(wired)
    }

    fn update(&mut self, _: &Context<Self>, input: Input) -> bool {
        self.0.as_mut().map(|wired| wired.handle(input)).is_some()
    }

    fn view(&self, _: &Context<Self>) -> Html {
        let Some(Wired {
            bench, editor, first: (root, lesson, views, topic), tell, on_step, ..
        }) = &self.0
        else {
            return Html::default();
        };
        let host = Host {
            run: Rc::clone(&bench.external),
            on_step: on_step.clone(),
            on_setting: Callback::noop(),
            task: None,
            below: None,
        };
        let playground = html! { <Playground lesson={Rc::clone(lesson)} views={Rc::clone(views)} topic={*topic} host={Some(host)}/> };
        html! {
            <>
                if bench.is_guest { { brief::of_file(&bench.staged.script, tell) } }
                { view::bar(bench, editor, tell) }
                { create_portal(playground, root.clone()) }
            </>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.0.iter_mut().for_each(Wired::mark_editor);
    }
}
