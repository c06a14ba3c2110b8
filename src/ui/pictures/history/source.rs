//! Where a history comes from and where it goes: files, pasted text, examples, and links. All of
//! this loads on demand.

use super::case::{Case, Finding};
use super::examples::{self, EXAMPLES};
use super::task::{self, FileInfo, Request, Update};
use super::{HistoryPanel, HistoryPanelProps, JUDGE, Msg, PAGE_STEPS, Table, folder, toolbar};
use crate::ui::browser::worker::Job;
use crate::ui::browser::{files, page, tab};
use crate::ui::widgets::on_demand::OnDemand;
use gloo::events::EventListener;
use judge::format::{self, Format, ParseError, Terms, file, lines};
use judge::{Budget, DataType, History, Model, Value, link};
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{Blob, DataTransfer, Element, FileList, HtmlElement, HtmlSelectElement};
use yew::prelude::*;

/// A history of up to this many operations is drawn whole, and edits are checked on the spot.
const SHORT_MAX: usize = 40;
/// A text of up to this many bytes is read without a worker.
const SHORT_BYTES_MAX: usize = 4_000;
/// A longer paste is checked at once, since laying it out in a text field would freeze the page.
const EDITOR_BYTES_MAX: usize = 200_000;
/// The id of the element that holds the panel on the judge's page.
const ROOT: &str = "judge";
/// In the tab's storage: the text that was last checked on that page, and what was typed since.
const CHECKED: &str = "history";
const TYPED: &str = "unchecked history";
/// There too: the initial value that was typed for that text. For any other history that a reload
/// brings back, what names it follows.
const INITIAL: &str = "initial value";

/// Named only where `src/main.rs` marks the part.
pub static TABLE: Table = Table {
    start,
    check,
    read_copy: |text| Some(lines::parse(text).ok()?.into()),
    save: |run, workload, format| save(&workload.history(&run.timeline())?, format),
    run,
    toolbar: toolbar::view,
    rendered,
};

/// What is open below the toolbar.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Drawer {
    Text,
    Share,
}

#[derive(Clone)]
pub enum Command {
    StartPage,
    ShowToolbar,
    Toggle(Drawer),
    ToggleShowAll,
    ChooseFile,
    ChooseFolder,
    /// Opens the one file of the list, or the history among its files.
    OpenFiles(FileList),
    /// Looks for the history in a dropped folder.
    OpenFolder(JsValue),
    Open(folder::Found),
    /// Opens what the page's address names.
    OpenAddress,
    OpenExample(String),
    Paste(String),
    Type(String),
    OpenDraft,
    SetDataType(DataType),
    SetInitial(Value),
    /// Says what a field expects.
    Reject(&'static str),
    Undo,
    Check,
    SearchLonger,
    Cancel,
    Save(Format),
    Worker(Update),
}

/// Where the panel's history came from, and what is being done with it.
#[derive(Default)]
pub struct Source {
    /// A file's name, or a sentence about an example or a run.
    pub title: String,
    pub example: &'static str,
    /// Kept only while the history is too long to be checked on the page's thread.
    pub file: Option<Blob>,
    pub info: Option<FileInfo>,
    pub request: Request,
    /// The case before the reader's first edit.
    pub original: Option<Case>,
    pub job: Option<Job>,
    /// What the worker is doing, and how far it is, in percent.
    pub progress: (String, Option<usize>),
    pub error: Option<String>,
    /// How another checker would misread the file that was saved last.
    pub warnings: Vec<String>,
    /// Whether the link that was opened names the model to explain.
    names_model: bool,
    /// What the reader has typed or pasted, until the history changes some other way.
    pub draft: Option<String>,
    /// Whether the tab's storage has refused the reader's text.
    pub is_unkept: bool,
    /// Whether the history is the one that the address names.
    is_addressed: bool,
    /// The name in the tab's storage for its typed initial value, if a reload brings it back.
    initial_name: Option<String>,
    pub shows_all: bool,
    pub has_toolbar: bool,
    pub drawer: Option<Drawer>,
    /// A selector for what takes the focus once it is drawn.
    focus: Option<&'static str>,
}

impl Source {
    /// Forgets the history, and leaves the controls as they are.
    pub fn reset(&mut self, title: &str) {
        let Source { has_toolbar, drawer, draft, .. } = std::mem::take(self);
        (self.has_toolbar, self.drawer, self.draft) = (has_toolbar, drawer, draft);
        title.clone_into(&mut self.title);
    }
}

/// What the judge's page begins with, in the browser and in its first picture.
pub fn page_props() -> HistoryPanelProps {
    JUDGE.set(OnDemand::Loaded(&TABLE));
    let example = &EXAMPLES[0];
    let history = Rc::new(example.history());
    HistoryPanelProps { history, is_copy: false, caption: example.about, explains: None, act: None }
}

fn page_root() -> Option<Element> {
    page::document()?.get_element_by_id(ROOT)
}

fn start() {
    let Some(root) = page_root() else { return wasm_bindgen_futures::spawn_local(task::serve()) };
    root.set_text_content(None);
    yew::Renderer::<HistoryPanel>::with_root_and_props(root, page_props()).render();
}

fn check(case: &mut Case) {
    case.check(&mut Budget::new(PAGE_STEPS));
}

fn save(history: &History, format: Format) -> Result<(), String> {
    let export = format::export(history, &Terms::default(), &[], format);
    download(format, &export.text)?;
    if export.warnings.is_empty() {
        return Ok(());
    }
    Err(format!("Saved as a download. {}", export.warnings.join(" ")))
}

fn download(format: Format, text: &str) -> Result<(), String> {
    Ok(files::download(format.file_name(), "text/plain", text)?)
}

/// A whole history in the line format.
pub fn as_text(case: &Case) -> String {
    case.export(Format::Faultline).text
}

/// An initial value as the reader types it.
pub fn parse_initial(typed: &str) -> Result<Value, ParseError> {
    Ok(lines::parse(&format!("initial: {typed}"))?.initial)
}

fn blob(text: &str) -> Option<Blob> {
    Blob::new_with_str_sequence(&js_sys::Array::of1(&text.into())).ok()
}

fn rendered(panel: &mut HistoryPanel) {
    // A list that the reader has used no longer follows the `selected` attribute.
    for list in page::all(".history select") {
        let value = list.get_attribute("data-value").unwrap_or_default();
        list.unchecked_into::<HtmlSelectElement>().set_value(&value);
    }
    if let Some(element) = panel.source.focus.take().and_then(|selector| panel.find(selector)) {
        page::focus(&element);
    }
}

fn run(panel: &mut HistoryPanel, ctx: &Context<HistoryPanel>, command: Command) {
    let source = &mut panel.source;
    source.has_toolbar = true;
    match command {
        Command::StartPage => panel.start_page(ctx),
        Command::ShowToolbar => (source.error, source.focus) = (None, Some("button")),
        Command::Toggle(drawer) => {
            source.drawer = (source.drawer != Some(drawer)).then_some(drawer);
            source.focus = Some("textarea");
            source.warnings.clear();
        }
        Command::ToggleShowAll => {
            source.shows_all = !source.shows_all;
            panel.reveals = true;
            panel.lay_out(ctx);
        }
        Command::ChooseFile | Command::ChooseFolder => {
            if let Some(input) = panel.find("[type=file]") {
                let is_folder = matches!(command, Command::ChooseFolder);
                // The attribute's name is valid.
                let _ = input.toggle_attribute_with_force("webkitdirectory", is_folder);
                input.unchecked_into::<HtmlElement>().click();
            }
        }
        Command::OpenFiles(list) => {
            folder::in_list(&list)
                .into_iter()
                .for_each(|found| run(panel, ctx, Command::Open(found)));
        }
        Command::OpenFolder(entry) => ctx
            .link()
            .send_future(async { Msg::Command(Command::Open(folder::in_entry(entry).await)) }),
        Command::Open(Ok((file, title))) => {
            panel.close(ctx, &title, None);
            panel.open_blob(ctx, Some(file.into()));
        }
        Command::Open(Err(why)) => {
            panel.close(ctx, "", None);
            panel.source.error = Some(why);
        }
        Command::OpenAddress => panel.open_address(ctx),
        Command::OpenExample(name) => {
            tab::forget(&initial_name(&format!("{}{name}", examples::PREFIX)));
            panel.open_example(ctx, &name);
        }
        Command::Paste(text) => panel.open_new_text(ctx, text),
        Command::Type(text) => {
            source.is_unkept = !keep(TYPED, &text);
            source.draft = Some(text);
        }
        Command::OpenDraft => {
            if let Some(text) = source.draft.take() {
                panel.open_new_text(ctx, text);
            }
        }
        Command::SetDataType(data_type) => {
            source.request.data_type = Some(data_type);
            panel.case_to_edit().set_data_type(data_type);
            panel.recheck(ctx);
        }
        Command::SetInitial(initial) => {
            if let Some(name) = &source.initial_name {
                source.is_unkept |= !keep(name, &initial.to_string());
            }
            source.request.initial = Some(initial.clone());
            panel.case_to_edit().set_initial(initial);
            panel.recheck(ctx);
        }
        Command::Reject(why) => source.error = Some(why.to_owned()),
        Command::Undo => {
            if let Some(name) = &source.initial_name {
                tab::forget(name);
            }
            (source.request, source.job, source.focus) = (Request::default(), None, Some(".call"));
            if let Some(original) = source.original.take() {
                panel.show(ctx, original);
            }
        }
        Command::Check => panel.start_worker(ctx, &panel.source.request.clone()),
        Command::SearchLonger => {
            let request = Request { searches_longer: true, ..source.request.clone() };
            panel.start_worker(ctx, &request);
        }
        Command::Cancel => source.job = None,
        Command::Save(format) if panel.case.is_whole() => {
            let export = panel.case.export(format);
            (source.error, source.warnings) =
                (download(format, &export.text).err(), export.warnings);
        }
        Command::Save(format) => {
            let request = Request { convert_to: Some(format), ..source.request.clone() };
            panel.start_worker(ctx, &request);
        }
        Command::Worker(update) => match update {
            Update::Progress(words, percent) => source.progress = (words, Some(percent)),
            // A short history went to the worker as a new text, which has other line numbers.
            Update::Checked(case, _) if source.file.is_none() => panel.adopt(ctx, *case),
            Update::Checked(case, info) => panel.receive(ctx, *case, info),
            Update::Converted(format, text, warnings) => {
                (source.error, source.warnings) = (download(format, &text).err(), warnings);
            }
            Update::Done => source.job = None,
            Update::Failed(why) => (source.job, source.error) = (None, Some(why)),
        },
    }
}

/// Returns false if a reload of the judge's page would lose the text. A lesson keeps its own copy.
fn keep(name: &str, text: &str) -> bool {
    page_root().is_none() || tab::keep(name, text)
}

/// See [`INITIAL`].
fn initial_name(fragment: &str) -> String {
    format!("{INITIAL} {fragment}")
}

/// The text of a paste, unless a field should take it.
fn pasted(event: &Event) -> Option<String> {
    let data = js_sys::Reflect::get(event, &"clipboardData".into()).ok()?;
    let text = data.dyn_ref::<DataTransfer>()?.get_data("text/plain").ok()?;
    let is_in_field = event.target()?.dyn_ref::<Element>()?.matches("input, textarea").ok()?;
    let is_ours = text.len() > if is_in_field { EDITOR_BYTES_MAX } else { 0 };
    is_ours.then(|| {
        event.prevent_default();
        text
    })
}

impl HistoryPanel {
    fn find(&self, selector: &str) -> Option<Element> {
        self.root.cast::<Element>()?.query_selector(selector).ok()?
    }

    /// On the judge's page, a history can be dropped or pasted anywhere, or named by the address.
    fn start_page(&mut self, ctx: &Context<Self>) {
        let (Some(window), Some(root)) = (page::window(), page_root()) else { return };
        self.accept_drops(&window, ctx.link());
        let run = ctx.link().callback(Msg::Command);
        let options = gloo::events::EventListenerOptions::enable_prevent_default();
        for kind in ["paste", "hashchange"] {
            let run = run.clone();
            let listener = move |event: &Event| match kind {
                "paste" => {
                    pasted(event).into_iter().for_each(|text| run.emit(Command::Paste(text)))
                }
                _ => run.emit(Command::OpenAddress),
            };
            self.listeners.push(EventListener::new_with_options(&window, kind, options, listener));
        }
        let typed = tab::recall(TYPED);
        self.source.initial_name = Some(initial_name(EXAMPLES[0].name));
        self.restore_initial(ctx);
        self.open_address(ctx);
        if !self.source.is_addressed {
            let anchor = page::fragment();
            self.reopen_own_text(ctx);
            // Opening a history leaves the place in the text that the address named.
            if anchor != page::fragment() {
                let _ = window.location().replace(&anchor);
            }
        }
        if let Some(text) = typed {
            self.source.drawer = Some(Drawer::Text);
            self::run(self, ctx, Command::Type(text));
        }
        // The attribute's name is valid.
        let _ = root.set_attribute("data-live", "");
    }

    fn open_address(&mut self, ctx: &Context<Self>) {
        let hash = page::fragment();
        if let Some(name) = hash.strip_prefix(examples::PREFIX) {
            self.open_example(ctx, name);
            self.source.focus = Some("select");
        } else if let Some(encoded) = hash.strip_prefix(link::PREFIX) {
            let decoded = link::decode(encoded);
            self.close(ctx, "From a link", Some(&hash));
            match decoded {
                Ok((text, model)) => {
                    self.finding = model.map_or(self.finding, Finding::Model);
                    self.source.names_model = model.is_some();
                    self.open_text(ctx, &text);
                }
                Err(why) => self.source.error = Some(why.to_owned()),
            }
        } else if hash.is_empty() && self.source.is_addressed {
            // The browser has gone back from an example or a link.
            self.reopen_own_text(ctx);
        }
    }

    fn reopen_own_text(&mut self, ctx: &Context<Self>) {
        if let Some(text) = tab::recall(CHECKED) {
            self.open_own_text(ctx, text);
        }
    }

    fn open_example(&mut self, ctx: &Context<Self>, name: &str) {
        let Some(example) = EXAMPLES.iter().find(|example| example.name == name) else {
            let why = "There is no classic history by that name. Choose one from the list.";
            return self.source.error = Some(why.to_owned());
        };
        self.close(ctx, example.about, Some(&format!("{}{name}", examples::PREFIX)));
        (self.source.example, self.finding) = (example.name, Finding::Model(example.model));
        let mut case = Case::whole(example.history());
        check(&mut case);
        self.show(ctx, case);
        self.hand_over(ctx);
        self.restore_initial(ctx);
    }

    /// Sets the initial value that was typed for this history before the page was left.
    fn restore_initial(&mut self, ctx: &Context<Self>) {
        let Some(typed) = self.source.initial_name.as_deref().and_then(tab::recall) else { return };
        let Ok(initial) = parse_initial(&typed) else { return };
        // Unlike an edit, this leaves the text field as it is.
        let draft = self.source.draft.take();
        run(self, ctx, Command::SetInitial(initial));
        self.source.draft = draft;
    }

    /// Makes room for another history. On the judge's page, the address follows.
    fn close(&mut self, ctx: &Context<Self>, title: &str, fragment: Option<&str>) {
        self.source.reset(title);
        (self.source.draft, self.finding) = (None, Finding::Model(Model::Linearizable));
        self.show(ctx, Case::default());
        if let (Some(window), Some(_)) = (page::window(), page_root()) {
            tab::forget(TYPED);
            self.source.is_addressed = fragment.is_some();
            self.source.initial_name = fragment.map(initial_name);
            window.scroll_to_with_x_and_y(0.0, 0.0);
            let address = Some(fragment.unwrap_or("./"));
            // If the browser refuses, only the address is out of date.
            let _ = window
                .history()
                .and_then(|visits| visits.replace_state_with_url(&JsValue::NULL, "", address));
        }
    }

    fn open_new_text(&mut self, ctx: &Context<Self>, text: String) {
        tab::forget(INITIAL);
        self.open_own_text(ctx, text);
    }

    fn open_own_text(&mut self, ctx: &Context<Self>, text: String) {
        let finding = self.finding;
        self.close(ctx, "Your text", None);
        self.finding = finding;
        self.source.is_unkept = !keep(CHECKED, &text);
        self.source.initial_name = Some(INITIAL.to_owned());
        self.source.draft = (text.len() <= EDITOR_BYTES_MAX).then(|| text.clone());
        self.open_text(ctx, &text);
    }

    fn open_text(&mut self, ctx: &Context<Self>, text: &str) {
        if text.len() <= SHORT_BYTES_MAX {
            let (mut case, info) = task::read(text, &Request::default(), &mut |_| {});
            if case.total <= SHORT_MAX {
                check(&mut case);
                return self.receive(ctx, case, info);
            }
        }
        self.open_blob(ctx, blob(text));
    }

    fn open_blob(&mut self, ctx: &Context<Self>, file: Option<Blob>) {
        self.source.file = file;
        self.start_worker(ctx, &Request::default());
    }

    fn start_worker(&mut self, ctx: &Context<Self>, request: &Request) {
        let source = &mut self.source;
        let Some(file) = source.file.clone().or_else(|| blob(&as_text(&self.case))) else {
            return;
        };
        let started = file::check_size(file.size() as u64).and_then(|()| {
            let tell = ctx.link().callback(|update| Msg::Command(Command::Worker(update)));
            task::spawn(&file, request, tell)
        });
        source.progress = (task::READING.to_owned(), None);
        (source.error, source.job) = (started.as_ref().err().cloned(), started.ok());
    }

    fn receive(&mut self, ctx: &Context<Self>, case: Case, info: FileInfo) {
        let explains_workload = info.leads_with_workload && !self.source.names_model;
        let is_first = self.source.info.replace(info).is_none();
        self.reveals = is_first;
        if is_first && explains_workload && !case.workloads.is_empty() {
            self.finding = Finding::Workload(0);
        }
        if case.total <= SHORT_MAX {
            self.source.file = None;
        }
        self.case = case;
        self.lay_out(ctx);
        self.hand_over(ctx);
        if is_first {
            self.restore_initial(ctx);
        }
    }

    fn adopt(&mut self, ctx: &Context<Self>, case: Case) {
        let Case { lines, terms, by_times, .. } = std::mem::take(&mut self.case);
        let workloads = if terms.is_some() { case.workloads } else { Vec::new() };
        self.case = Case { lines, terms, workloads, by_times, is_edited: true, ..case };
        self.lay_out(ctx);
    }
}
