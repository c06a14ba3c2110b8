//! The playground in the page: hands input to its [`Controller`], draws the controller's state, and
//! performs its effects.

mod address;
mod algorithms;
pub mod banner;
mod calm;
pub mod caption;
pub mod card;
mod decision;
pub mod dropped;
pub mod embed;
mod finish;
mod focus;
mod following;
mod frame;
pub mod guides;
mod help;
mod keys;
mod local_view;
mod miss;
mod offer;
mod outage;
pub mod panels;
mod picture;
mod presenting;
mod printed_rules;
mod promise;
pub mod questions;
pub mod split_view;
pub mod start;
#[cfg(not(target_arch = "wasm32"))]
pub mod still;
pub mod story;
mod tabs;
pub mod task;
mod title;
pub mod transport;
mod walkthrough;
mod wires;

use crate::lessons::LessonData;
use crate::lessons::progress::Progress;
use crate::lessons::views::Views;
use crate::scenario::search::task::TaskUpdate;
use crate::topics::Topic;
use crate::ui::browser::sight::SightWatch;
use crate::ui::browser::worker::Job;
use crate::ui::browser::{assigned, keeping, memory, page};
use crate::ui::pictures::customers::CUSTOMERS;
use crate::ui::pictures::history;
use crate::ui::widgets::markup::alert;
use crate::ui::widgets::on_demand;
use gloo::events::EventListener;
use gloo::render::{AnimationFrame, request_animation_frame};
use panels::tools::TOOLS;
use presenter::action::{Action, Editing, PhoneSheet, Walking};
use presenter::controller::{
    Controller, Effect, ExternalRun, Input, NO_HOST, NOT_LOADED, Worker, editor,
};
use presenter::run::Run;
use start::{HiddenBody, Prepared};
use std::rc::Rc;
use transport::chips::{self, MOVES};
use web_sys::Element;
use wires::Wires;
use yew::prelude::*;

/// Properties of [`Playground`].
#[derive(Properties)]
pub struct PlaygroundProps {
    /// The lesson around it.
    pub lesson: Rc<LessonData>,
    /// What the lesson shows of its runs.
    pub views: Rc<Views>,
    /// The algorithms that it runs.
    pub topic: &'static Topic,
    /// The page's own run, in place of the lesson's.
    #[prop_or_default]
    pub host: Option<Host>,
}

/// A page that supplies the run, and watches it.
#[derive(Clone)]
pub struct Host {
    /// The run. Another one replaces it.
    pub run: Rc<ExternalRun>,
    /// Hears of every step.
    pub on_step: Callback<Run>,
    /// Hears which of its puzzle's params the reader sets, by index, and to what.
    pub on_setting: Callback<(u16, i64)>,
    /// What stands in place of an experiment's task.
    pub task: Option<Html>,
    /// Draws the evidence: one element, of the class `pg-hosted`.
    pub below: Option<fn(&Run) -> Html>,
}

/// A lesson has only one topic, so comparing the lessons and the hosts is enough.
impl PartialEq for PlaygroundProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.lesson, &other.lesson)
            && self.external() == other.external()
            && self.task() == other.task()
    }
}

impl PlaygroundProps {
    fn external(&self) -> Option<*const ExternalRun> {
        self.host.as_ref().map(|host| Rc::as_ptr(&host.run))
    }

    fn task(&self) -> Option<&Html> {
        self.host.as_ref()?.task.as_ref()
    }
}

/// The playground of a page.
pub struct Playground {
    /// The error says why not even the first run could be opened.
    controller: Result<Controller, String>,
    wires: Wires,
    /// Stands in for everything below the bar of the phone's sheet, until that is needed.
    hidden_body: Option<HiddenBody>,
    /// The workers that are running, by kind.
    jobs: [Option<Job>; 2],
    /// Effects that wait until the run is drawn.
    once_drawn: Vec<Effect>,
    frame: Option<AnimationFrame>,
    /// Once a run has played: the playground's body, and what tells whether it can be seen.
    sight: Option<(Element, SightWatch)>,
    /// Whether the code for chips has been asked for before a press has needed it.
    has_prefetched: bool,
    /// The step that the host has heard of last.
    told: Option<Run>,
    /// What the text's sections and figures show of the run.
    in_text: following::Shown,
    /// The pseudocode in the text, with the rules that are lit.
    listings: Vec<printed_rules::Listing>,
    embed: embed::Watch,
    /// The progress as this page last read or stored it.
    saved: Progress,
    address: address::Watch,
    /// Kept for as long as the playground lives.
    _listeners: Vec<EventListener>,
}

/// Repeats a question once the code that answers it is there.
async fn once_loaded(question: Action) -> Input {
    match on_demand::load(&TOOLS).await {
        Some(_) => Input::Act(question),
        None => Input::Act(Action::Notice(Some(NOT_LOADED.to_owned()))),
    }
}

/// The same for the selection of a chip.
async fn once_moves_are_loaded(selection: Action) -> Input {
    match on_demand::load(&MOVES).await {
        Some(_) => Input::Act(selection),
        None => Input::Act(Action::Notice(Some(editor::NOT_LOADED.to_owned()))),
    }
}

/// The same for turning on regions or customers.
async fn once_customers_are_loaded(action: Action) -> Input {
    match on_demand::load(&CUSTOMERS).await {
        Some(_) => Input::Act(action),
        None => Input::Act(Action::Notice(Some(NO_HOST.to_owned()))),
    }
}

/// Draws the story once its code is there, or else leaves it.
async fn once_story_is_loaded() -> Vec<Input> {
    if on_demand::load(&story::STORY).await.is_some() {
        return vec![Input::Loaded];
    }
    let notice = Action::Notice(Some(story::NOT_LOADED.to_owned()));
    [Action::Walk(Walking::Close), notice, Action::PhoneSheet(PhoneSheet::Expanded)]
        .map(Input::Act)
        .into()
}

/// Adds what other tabs have stored of the lesson since it was `saved`, and returns the progress.
fn take_in_stored(controller: &mut Controller, saved: &Progress) -> Progress {
    let stored = memory::load(&controller.lesson().slug);
    let progress = controller.progress_mut();
    // A bet may have come first there.
    for (id, option) in stored.bets.iter() {
        progress.bets.insert(id.clone(), *option);
    }
    // An answer that was given or loaded there is later than one that was left alone here.
    for (id, answer) in stored.answers.iter() {
        if progress.answers.get(id) == saved.answers.get(id) {
            progress.answers.insert(id.clone(), *answer);
        }
    }
    progress.absorb(stored);
    progress.clone()
}

fn watch_sight(sight: &mut Option<(Element, SightWatch)>, ctx: &Context<Playground>) {
    if sight.as_ref().is_none_or(|(body, _)| !body.is_connected()) {
        *sight = page::all("#pg-body").pop().and_then(|body| {
            let watch = SightWatch::new(&body, ctx.link().callback(Input::Sight))?;
            Some((body, watch))
        });
    }
}

fn tell_checklist(controller: &Controller) {
    assigned::observer().inspect(|observer| observer.playground(controller));
}

impl Component for Playground {
    type Message = Input;
    type Properties = PlaygroundProps;

    fn create(ctx: &Context<Self>) -> Self {
        let PlaygroundProps { lesson, host, .. } = ctx.props();
        let act = ctx.link().callback(Input::Act);
        let mut listeners =
            if host.is_some() { Vec::new() } else { dropped::file_listeners(act.clone()) };
        listeners.extend(questions::listen(lesson, &act));
        listeners.extend(card::listen(&act));
        listeners.extend(keys::listen(act.clone()));
        listeners.extend(keys::listen_for_undo());
        listeners.extend(following::listen(ctx.link().callback(|input: Input| input)));
        listeners.extend(presenting::listen_to_clicker(act.clone()));
        listeners.extend(presenting::listen(ctx.link().callback(Input::Presenting)));
        let on_stored = ctx.link().callback(|()| Input::Stored);
        listeners.extend(
            page::window()
                .map(|window| EventListener::new(&window, "storage", move |_| on_stored.emit(()))),
        );
        // A host reads its page's addresses itself.
        if host.is_none() {
            listeners.extend(address::listen(ctx.link()));
        }
        let Prepared { mut controller, hidden_body } = Prepared::take(ctx.props());
        if let Ok(controller) = &mut controller {
            *controller.progress_mut() = memory::load(&lesson.slug);
            controller.env_mut().stopwatch = page::now_ms;
            controller.env_mut().observer = tell_checklist;
            controller.arrange(!controller.has_text() || page::has_lab(), page::first_sheet());
            questions::show(lesson, controller.progress());
        }
        let on_other = act.reform(|action| Action::OnOther(Box::new(action)));
        let wires = Wires { on_other, on_loaded: ctx.link().callback(|()| Input::Loaded), act };
        let mut playground = Playground {
            controller,
            wires,
            hidden_body: None,
            jobs: [None, None],
            once_drawn: Vec::new(),
            frame: None,
            sight: None,
            has_prefetched: false,
            told: None,
            in_text: following::Shown::default(),
            listings: printed_rules::listings(),
            embed: embed::Watch::default(),
            saved: memory::load(&lesson.slug),
            address: address::Watch::default(),
            _listeners: listeners,
        };
        if let Some(places) = host.is_none().then(address::places).flatten() {
            Component::update(&mut playground, ctx, Input::Restore(places));
        }
        let first = host.as_ref().map(|host| Input::External(Rc::clone(&host.run)));
        let first = first.or_else(address::input);
        let is_resumed = matches!(&first, Some(Input::Resume(kept, _)) if kept.open.is_some());
        if let Some(first) = first {
            Component::update(&mut playground, ctx, first);
        }
        // An outage opens with the healthy system at work, and so does the sandbox's first page.
        let plays = playground.controller.as_ref().is_ok_and(|state| {
            let opens_at_work = state.is_outage() || !page::all("[data-plays]").is_empty();
            (opens_at_work && page::fragment().is_empty())
                || algorithms::was_chosen_elsewhere(state)
        });
        if plays && hidden_body.is_none() && !is_resumed && !page::reduced_motion() {
            Component::update(&mut playground, ctx, Input::Act(Action::Play));
        }
        playground.hidden_body =
            hidden_body.and_then(|body| HiddenBody::new(body, &playground.wires.act));
        playground
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Self::Properties) -> bool {
        let host = ctx.props().host.as_ref().filter(|_| ctx.props().external() != old.external());
        let external = host.map(|host| Input::External(Rc::clone(&host.run)));
        external.is_none_or(|input| Component::update(self, ctx, input))
    }

    fn update(&mut self, ctx: &Context<Self>, input: Input) -> bool {
        let Ok(controller) = &mut self.controller else { return false };
        self.hidden_body = None;
        if let Input::Stored = input {
            self.saved = take_in_stored(controller, &self.saved);
        }
        let env = controller.env_mut();
        if let Input::Frame(_) = input {
            self.frame = None;
        } else {
            env.reduces_motion = page::reduced_motion();
            env.reading = following::reading();
        }
        env.explainer = TOOLS.get().loaded().map(|tools| tools.explainer);
        env.editor = MOVES.get().loaded().map(|moves| moves.editor);
        env.host = CUSTOMERS.get().loaded().map(|customers| customers.host);
        let input = match input {
            Input::Act(action @ (Action::Customers(_) | Action::Regions(_)))
                if env.host.is_none() =>
            {
                ctx.link().send_future(once_customers_are_loaded(action));
                return false;
            }
            Input::Act(selection @ Action::Edit(Editing::Select(_))) if env.editor.is_none() => {
                ctx.link().send_future(once_moves_are_loaded(selection));
                Input::Act(Action::Interrupt)
            }
            // The rest of a drag that has begun before its code is there.
            Input::Act(Action::Edit(_)) if env.editor.is_none() => return false,
            Input::Act(Action::Edit(Editing::Select(_))) => {
                chips::hold_words();
                input
            }
            Input::Act(question @ (Action::Why | Action::Ask(_))) if env.explainer.is_none() => {
                ctx.link().send_future(once_loaded(question));
                Input::Act(Action::Interrupt)
            }
            input => input,
        };
        let is_passive = address::is_passive(&input);
        let was_going_on = controller.session().is_going_on();
        let effects = controller.handle(input);
        // The address shows what came of a move, although the run goes on.
        let has_made_its_point = controller.session().is_going_on() && !was_going_on;
        self.address
            .follow(is_passive && controller.session().wants_frames() && !has_made_its_point);
        if !controller.session().shows_rule() && !controller.session().shows_copy() {
            self.embed.follow(controller);
            tell_checklist(controller);
        }
        for effect in effects {
            self.perform(ctx, effect);
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        match &self.controller {
            Ok(controller) => html! {
                <>
                    { frame::view(controller, &self.wires, self.hidden_body.as_ref(), ctx.props().host.as_ref()) }
                    { card::portals(controller, &self.wires.act) }
                    { questions::shows(controller, &self.wires.act) }
                </>
            },
            Err(why) => alert(why.clone()),
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Ok(controller) = &self.controller else { return };
        mark_root(controller, first);
        if controller.is_in_story() && story::STORY.get().loaded().is_none() {
            return ctx.link().send_future_batch(once_story_is_loaded());
        }
        // The focus and the run wait for what they belong to.
        if guides::are_missing(controller) {
            return;
        }
        chips::place();
        chips::pin(controller, &self.wires.act);
        card::show_states(controller);
        self.in_text.update(controller);
        printed_rules::show_in_text(controller, &mut self.listings);
        finish::show_in_text(controller);
        if controller.is_outage() {
            outage::show_in_text(controller);
        }
        if let Some(host) = ctx.props().host.as_ref().filter(|_| !controller.session().shows_rule())
        {
            let run = controller.session().run.handle().at_step();
            if self.told.replace(run.clone()).as_ref() != Some(&run) {
                host.on_step.emit(run);
            }
        }
        if controller.session().run.replay.is_none() {
            for effect in self.once_drawn.drain(..) {
                match effect {
                    Effect::Focus(id) if chips::focus_in_place(&id) => {}
                    Effect::Focus(id) => page::focus_on(&id),
                    Effect::FocusMove => focus::to_next_move(controller),
                    _ => page::show_top_of("pg-body"),
                }
            }
        }
        if controller.session().view_state.playing {
            watch_sight(&mut self.sight, ctx);
        }
        let has_editor = MOVES.get().loaded().is_some();
        let has_runs_to_try = controller.has_runs_to_try();
        if !has_editor && !self.has_prefetched && (has_runs_to_try || controller.suggests_sliding())
        {
            self.has_prefetched = true;
            ctx.link()
                .send_future_batch(async { on_demand::load(&MOVES).await.map(|_| Input::Loaded) });
        }
        if !(controller.session().wants_frames() || has_editor && has_runs_to_try) {
            self.frame = None;
        } else if self.frame.is_none() {
            let link = ctx.link().clone();
            self.frame = Some(request_animation_frame(move |now_ms| {
                link.send_message(Input::Frame(now_ms))
            }));
        }
    }
}

impl Playground {
    fn perform(&mut self, ctx: &Context<Self>, effect: Effect) {
        let Ok(controller) = &mut self.controller else { return };
        let slug = &ctx.props().lesson.slug;
        match effect {
            Effect::Visit => memory::visit(slug),
            Effect::Save => {
                self.saved = take_in_stored(controller, &self.saved);
                if !memory::save(slug, controller.progress()) {
                    self.wires.act.emit(Action::Notice(Some(memory::will_be_lost("progress"))));
                }
            }
            Effect::RememberLab(is_lab) => memory::remember_lab(is_lab),
            Effect::ShowPreset(id) => following::go_to_preset(&id),
            Effect::ShowOrigin(names) => following::go_to_origin(&names),
            Effect::ShowPart(text_part, paragraph) => following::go_to_part(&text_part, &paragraph),
            Effect::ForgetAddress => keeping::forget(),
            Effect::Start(worker, order) => {
                let tell = ctx
                    .link()
                    .callback(move |(news, elapsed_ms)| Input::Heard(worker, news, elapsed_ms));
                let job = Job::new(&order, tell.clone());
                *self.job(worker) =
                    job.map_err(|why| tell.emit((TaskUpdate::Refused(why), 0.0))).ok();
            }
            Effect::Stop(worker) => *self.job(worker) = None,
            Effect::ReadHistory(text) => history::show_as_copy(text, self.wires.act.clone()),
            Effect::Choose(index, value) => {
                ctx.props().host.iter().for_each(|host| host.on_setting.emit((index, value)));
            }
            // A pointer's user keeps the focus in the text, where the space bar scrolls.
            Effect::FocusMove if !focus::is_on_keyboard() && !controller.is_presenting() => {}
            Effect::Focus(_) | Effect::FocusMove | Effect::ScrollToTop => {
                self.once_drawn.push(effect)
            }
        }
    }

    fn job(&mut self, worker: Worker) -> &mut Option<Job> {
        &mut self.jobs[worker as usize]
    }
}

/// Tells style sheets and scripts what the playground shows.
fn mark_root(controller: &Controller, is_first: bool) {
    let Some(root) = page::playground() else { return };
    let phone_sheet = match controller.session().view_state.phone_sheet {
        PhoneSheet::Collapsed => "bar",
        PhoneSheet::Expanded => "full",
    };
    let mode = if controller.session().panels.is_lab { "lab" } else { "calm" };
    page::mark(&root, "data-mode", mode);
    page::mark(&root, "data-dock", phone_sheet);
    // For `assets/mentions.js`.
    page::mark(&root, "data-began-as", controller.began_as().unwrap_or_default());
    // The page makes room for the phone's sheet, and may hide its own text until the run is known.
    if let Some(html) = page::document().and_then(|document| document.document_element()) {
        page::mark(&html, "data-dock", phone_sheet);
        page::mark(&html, "data-started", "");
        let _ = html.toggle_attribute_with_force("data-story", controller.is_in_story());
    }

    // The attribute names are valid, so none of this can fail.
    let _ = root.toggle_attribute_with_force("data-models", controller.session().panels.has_models);
    // `assets/print.js` prints the opening's picture in place of a run that only the text has brought up.
    let is_texts = controller.has_text() && controller.shows_later_run();
    let _ = root.toggle_attribute_with_force("data-later-run", is_texts);
    page::mark_lab(controller.session().panels.is_lab);
    if is_first {
        // Tells `assets/replay.js` to replay the input it recorded.
        let _ = root.set_attribute("data-live", "");
    }
}
