//! The history panel: operations in lanes, the models that allow them, and why. It is an exhibit in
//! lessons, and the whole instrument on the judge's page.
//!
//! A lesson loads only what draws and edits a history. Opening and saving files, the readers, and
//! the checker for transactions are a part of the program that loads on demand, through [`Table`].

mod axis;
mod case;
mod edit;
pub mod examples;
mod explanation;
mod folder;
mod lanes;
mod lattice;
mod source;
mod task;
mod toolbar;

pub use source::{TABLE, page_props};

use crate::lessons::history::Edited;
use crate::topics::Workload;
use crate::ui::browser::{files, page, renewal, worker};
use crate::ui::widgets::markup::{self, alert, note};
use crate::ui::widgets::on_demand::{self, OnDemand};
use axis::Axis;
use case::{Case, Finding};
use edit::{Edit, Handle};
use gloo::events::{EventListener, EventListenerOptions};
use judge::format::Format;
use judge::{Budget, History, Model, Operation, consistency};
use presenter::action::Action;
use presenter::run::Run;
use source::{Command, Source};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};
use yew::html::Scope;
use yew::prelude::*;

/// Search steps for each model on the page's own thread: few enough to follow a drag.
const PAGE_STEPS: u64 = 100_000;
/// What the panel says if the rest of its program does not arrive.
const NOT_LOADED: &str = "The judge could not be loaded. Check the connection and try again.";

/// The way into the part that loads on demand.
pub struct Table {
    start: fn(),
    check: fn(&mut Case),
    read_copy: fn(&str) -> Option<Edited>,
    save: fn(&Run, Workload, Format) -> Result<(), String>,
    run: fn(&mut HistoryPanel, &Context<HistoryPanel>, Command),
    toolbar: fn(&HistoryPanel, &Context<HistoryPanel>) -> Html,
    rendered: fn(&mut HistoryPanel),
}

thread_local! {
    /// Where [`TABLE`] is.
    pub static JUDGE: Cell<OnDemand<Table>> = const { Cell::new(OnDemand::Unknown) };
}

/// Starts the judge's page, or a worker that checks a file.
pub async fn start() {
    match on_demand::load(&JUDGE).await {
        Some(table) => (table.start)(),
        None => {
            worker::fail(NOT_LOADED);
            renewal::report_stranded();
        }
    }
}

/// Downloads a run's history as a file. The error says why that failed, or how another checker would
/// misread the file.
pub async fn save(run: &Run, workload: Workload, format: Format) -> Result<(), String> {
    (on_demand::load(&JUDGE).await.ok_or(NOT_LOADED)?.save)(run, workload, format)
}

/// Makes a text in the line format the reader's copy of a run's history.
pub fn show_as_copy(text: String, act: Callback<Action>) {
    wasm_bindgen_futures::spawn_local(async move {
        act.emit(match on_demand::load(&JUDGE).await {
            Some(table) => Action::History((table.read_copy)(&text)),
            None => Action::Notice(Some(NOT_LOADED.to_owned())),
        });
    });
}

/// Only the part can open a history of transactions, so there is none until it has loaded.
fn check(case: &mut Case) {
    match JUDGE.get().loaded() {
        Some(table) => (table.check)(case),
        None => case.report = consistency::report(&case.history, &mut Budget::new(PAGE_STEPS)),
    }
}

/// Properties of [`HistoryPanel`].
#[derive(Properties, PartialEq)]
pub struct HistoryPanelProps {
    /// What the panel shows until the reader opens something else.
    pub history: Rc<History>,
    /// Whether that is the reader's copy of a run's history.
    pub is_copy: bool,
    /// A sentence about it.
    pub caption: &'static str,
    /// The model that the page is talking about. All but its contradiction is dimmed.
    pub explains: Option<Model>,
    /// The playground, which keeps the reader's copy. The judge's page has none.
    pub act: Option<Callback<Action>>,
}

/// What happens to the panel. Operations are named by their index in the whole history.
#[derive(Clone)]
pub enum Msg {
    /// The pointer went down in the lanes.
    Down(PointerEvent),
    /// It moved.
    Move(PointerEvent),
    /// It went up.
    Up,
    /// A key was pressed in the lanes.
    Key(KeyboardEvent),
    /// Selects an operation.
    Select(usize),
    /// Changes the selected operation.
    Edit(Edit),
    /// Adds a copy of the selected operation at the end.
    Duplicate,
    /// Removes the selected operation.
    Delete,
    /// Explains another model or anomaly.
    Explain(Finding),
    /// Goes back to the run's own history.
    BackToRun,
    /// Needs the part that loads on demand.
    Command(Command),
    /// The command that waited for that part; `None` if the part did not arrive.
    Loaded(Option<Command>),
}

struct Drag {
    handle: Handle,
    /// Where the pointer went down, in stops of the axis.
    from: f64,
    before: Operation,
}

/// The panel.
pub struct HistoryPanel {
    case: Case,
    source: Source,
    finding: Finding,
    /// The operations in the lanes, in ascending order.
    shown: Vec<usize>,
    selected: Option<usize>,
    axis: Axis,
    drag: Option<Drag>,
    /// Whether the lanes scroll to the contradiction once they are drawn.
    reveals: bool,
    /// Whether a command waits for the part that loads on demand.
    is_loading: bool,
    root: NodeRef,
    lanes: NodeRef,
    listeners: Vec<EventListener>,
}

impl Component for HistoryPanel {
    type Message = Msg;
    type Properties = HistoryPanelProps;

    fn create(ctx: &Context<Self>) -> Self {
        let mut panel = HistoryPanel {
            case: Case::default(),
            source: Source::default(),
            finding: Finding::Model(ctx.props().explains.unwrap_or(Model::Linearizable)),
            shown: Vec::new(),
            selected: None,
            axis: Axis::default(),
            drag: None,
            reveals: false,
            is_loading: false,
            root: NodeRef::default(),
            lanes: NodeRef::default(),
            listeners: Vec::new(),
        };
        panel.source.has_toolbar = ctx.props().act.is_none();
        panel.follow_props(ctx);
        panel
    }

    fn changed(&mut self, ctx: &Context<Self>, old: &Self::Properties) -> bool {
        let props = ctx.props();
        let is_new = props.history != old.history && *props.history != self.case.history;
        // A run that goes on does not push the reader's file aside.
        if is_new && (props.is_copy || old.is_copy || self.source.file.is_none()) {
            self.follow_props(ctx);
        }
        if let Some(model) = props.explains.filter(|_| props.explains != old.explains) {
            Component::update(self, ctx, Msg::Explain(Finding::Model(model)));
        }
        true
    }

    fn update(&mut self, ctx: &Context<Self>, msg: Msg) -> bool {
        match msg {
            Msg::Down(event) => return self.start_drag(&event).is_some(),
            Msg::Move(event) => return self.continue_drag(ctx, &event).is_some(),
            Msg::Up => {
                let Some(drag) = self.drag.take() else { return false };
                if self.selection() != Some(&drag.before) {
                    self.recheck(ctx);
                }
            }
            Msg::Key(event) => {
                let Some(msg) = edit::for_key(&event) else { return false };
                event.prevent_default();
                self.selected = operation_under(&event).map(|(index, _)| index);
                ctx.link().send_message(msg);
            }
            Msg::Select(index) => self.selected = Some(index),
            Msg::Edit(edit) => {
                let Some(operation) = self.selection() else { return false };
                self.replace(ctx, edit.apply(operation, &self.case.history, &self.axis));
            }
            Msg::Duplicate => {
                let Some(copy) = self.selection().map(|one| edit::at_end(one, &self.case.history))
                else {
                    return false;
                };
                self.selected = Some(self.case.total);
                self.case_to_edit().push(copy);
                self.recheck(ctx);
            }
            Msg::Delete => {
                let Some(index) = self.selected.take_if(|_| self.source.file.is_none()) else {
                    return false;
                };
                self.case_to_edit().remove(index);
                self.selected = self.case.total.checked_sub(1).map(|last| last.min(index));
                self.recheck(ctx);
            }
            Msg::Explain(finding) => {
                (self.finding, self.reveals) = (finding, true);
                self.source.request.pinned.clear();
                self.lay_out(ctx);
            }
            Msg::BackToRun => {
                self.follow_props(ctx);
                if let Some(act) = &ctx.props().act {
                    act.emit(Action::History(None));
                }
            }
            Msg::Command(command) => match JUDGE.get().loaded() {
                Some(table) => (table.run)(self, ctx, command),
                None => {
                    (self.is_loading, self.source.error) = (true, None);
                    ctx.link().send_future(async {
                        let is_loaded = on_demand::load(&JUDGE).await.is_some();
                        Msg::Loaded(is_loaded.then_some(command))
                    });
                }
            },
            Msg::Loaded(command) => {
                self.is_loading = false;
                match command {
                    Some(command) => return Component::update(self, ctx, Msg::Command(command)),
                    None => self.source.error = Some(NOT_LOADED.to_owned()),
                }
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let head = match JUDGE.get().loaded().filter(|_| self.source.has_toolbar) {
            Some(table) => (table.toolbar)(self, ctx),
            None => html! {
                <div class="history-intro">
                    { note(ctx.props().caption) }
                    if self.is_loading { { on_demand::waiting() } }
                    { button("Open or save…", link, Msg::Command(Command::ShowToolbar)) }
                </div>
            },
        };
        // What comes and goes stands below the lanes, so that nothing moves under the pointer.
        html! {
            <div class="history" data-explains={ctx.props().explains.map(|_| "")} ref={self.root.clone()}>
                { head }
                if let Some(error) = &self.source.error { { alert(error.clone()) } }
                { lanes::view(self, ctx) }
                if self.case.total > 0 { { explanation::in_brief(&self.case) } }
                { edit::tools(self, ctx) }
                if self.case.total > 0 {
                    <div class="history-findings">{ lattice::view(self, link) }{ explanation::view(self, link) }</div>
                }
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, is_first: bool) {
        if is_first && ctx.props().act.is_none() {
            ctx.link().send_message(Msg::Command(Command::StartPage));
        } else if is_first && let Some(root) = self.root.get() {
            self.accept_drops(&root, ctx.link());
        }
        if std::mem::take(&mut self.reveals) {
            lanes::reveal_contradiction(&self.lanes);
        }
        if let Some(table) = JUDGE.get().loaded() {
            (table.rendered)(self);
        }
    }
}

impl HistoryPanel {
    fn follow_props(&mut self, ctx: &Context<Self>) {
        let HistoryPanelProps { history, caption, is_copy, .. } = ctx.props();
        self.source.reset(if *is_copy { "" } else { caption });
        let mut case = Case::whole(History::clone(history));
        check(&mut case);
        self.show(ctx, case);
    }

    /// Shows another history, on an axis of its own.
    fn show(&mut self, ctx: &Context<Self>, case: Case) {
        (self.case, self.axis, self.drag) = (case, Axis::default(), None);
        self.lay_out(ctx);
    }

    /// Decides which operations the lanes show. The axis stays for as long as it fits them.
    fn lay_out(&mut self, ctx: &Context<Self>) {
        self.finding = self.case.applicable(self.finding);
        let shown = if self.source.file.is_none() || self.source.shows_all {
            self.case.indices.clone()
        } else {
            self.case.relevant(self.finding, &self.source.request.pinned)
        };
        if self.drag.is_none() && (shown != self.shown || !self.axis.fits(&self.case, &shown)) {
            self.axis = Axis::new(&self.case, &shown, ctx.props().act.is_some());
        }
        self.selected = self.selected.filter(|index| shown.contains(index));
        self.shown = shown;
    }

    fn selection(&self) -> Option<&Operation> {
        self.case.operation(self.selected?)
    }

    fn case_to_edit(&mut self) -> &mut Case {
        self.source.original.get_or_insert_with(|| self.case.clone());
        self.source.draft = None;
        &mut self.case
    }

    /// Puts an operation in place of the selected one.
    fn replace(&mut self, ctx: &Context<Self>, operation: Operation) {
        let Some(index) = self.selected.filter(|_| self.selection() != Some(&operation)) else {
            return;
        };
        if self.source.file.is_some() {
            self.source.request.edits.push((index, operation.clone()));
            self.source.request.pinned.clone_from(&self.shown);
        }
        self.case_to_edit().replace(index, operation);
        self.recheck(ctx);
    }

    /// Checks the history after a change: here and now, or a long one in the worker.
    fn recheck(&mut self, ctx: &Context<Self>) {
        (self.source.job, self.source.error) = (None, None);
        if self.source.file.is_none() {
            check(&mut self.case);
            // A place that an operation only passes on its way reaches no goal.
            if self.drag.is_none() {
                self.hand_over(ctx);
            }
        } else {
            self.case.forget_verdicts();
            if self.drag.is_none() {
                ctx.link().send_message(Msg::Command(Command::Check));
            }
        }
        self.lay_out(ctx);
    }

    /// Gives the playground the reader's copy, which may reach the goal of an experiment.
    fn hand_over(&self, ctx: &Context<Self>) {
        if let (Some(act), None) = (&ctx.props().act, &self.source.file) {
            act.emit(Action::History(Some(self.case.history.clone().into())));
        }
    }

    fn start_drag(&mut self, event: &PointerEvent) -> Option<()> {
        let (index, handle) =
            operation_under(event).filter(|_| event.button() == 0 && event.is_primary())?;
        let before = self.case.operation(index)?.clone();
        // If this fails, the drag ends at the edge of the lanes.
        let _ = self.lanes.cast::<Element>()?.set_pointer_capture(event.pointer_id());
        self.drag = Some(Drag { handle, from: self.pointer_stop(event)?, before });
        self.selected = Some(index);
        Some(())
    }

    fn continue_drag(&mut self, ctx: &Context<Self>, event: &PointerEvent) -> Option<()> {
        let drag = self.drag.as_ref()?;
        let stops = (self.pointer_stop(event)? - drag.from).round() as isize;
        let moved =
            Edit::Move(drag.handle, stops).apply(&drag.before, &self.case.history, &self.axis);
        (self.selection() != Some(&moved)).then(|| self.replace(ctx, moved))
    }

    fn pointer_stop(&self, event: &PointerEvent) -> Option<f64> {
        let lanes = self.lanes.cast::<Element>()?.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - lanes.left()) / lanes.width().max(1.0);
        Some(share * self.axis.last() as f64)
    }

    /// Opens files and folders that are dropped on `target`. A scenario file is left to the playground.
    fn accept_drops(&mut self, target: &EventTarget, link: &Scope<Self>) {
        for kind in ["dragover", "dragleave", "drop"] {
            let (link, root) = (link.clone(), self.root.clone());
            let listener = move |event: &Event| {
                let Some(dropped) = files::dropped(event) else { return };
                event.prevent_default();
                if let Some(root) = root.cast::<Element>() {
                    // The attribute's name is valid.
                    let _ = root.toggle_attribute_with_force("data-drop", kind == "dragover");
                }
                if let Some(file) = dropped.item(0)
                    && !(file.name().ends_with(".faultline") && page::playground().is_some())
                {
                    event.stop_propagation();
                    let command = folder::dropped(event)
                        .map_or(Command::OpenFiles(dropped), Command::OpenFolder);
                    link.send_message(Msg::Command(command));
                }
            };
            let options = EventListenerOptions::enable_prevent_default();
            self.listeners.push(EventListener::new_with_options(target, kind, options, listener));
        }
    }
}

/// The operation that an event happened on, and which part of its bar.
fn operation_under(event: &Event) -> Option<(usize, Handle)> {
    let target: Element = event.target()?.dyn_into().ok()?;
    let index = target.closest("[data-call]").ok()??.get_attribute("data-call")?.parse().ok()?;
    let handle = match target.get_attribute("data-end").as_deref() {
        Some("call") => Handle::Call,
        Some("return") => Handle::Return,
        _ => Handle::Whole,
    };
    Some((index, handle))
}

fn button(words: &'static str, link: &Scope<HistoryPanel>, msg: Msg) -> Html {
    markup::button(words, send(link, msg))
}

fn send(link: &Scope<HistoryPanel>, msg: Msg) -> Callback<MouseEvent> {
    link.callback(move |_| msg.clone())
}
