//! A design in the page: hands input to its [`Studio`], draws that, stores it, and runs its check.

use super::editor::{self, Focused, step_id};
use super::studio::{Checking, Input, News, Studio};
use super::{markers, results, staging, worker};
use crate::lessons::LessonData;
use crate::lessons::draft::Draft;
use crate::lessons::puzzle::Record;
use crate::lessons::views::Views;
use crate::ui::browser::worker::Job;
use crate::ui::browser::{assigned, memory, page};
use crate::ui::pictures::exhibits::KINDS;
use crate::ui::playground::{Host, Playground, PlaygroundProps};
use design::check::NoPass;
use design::{Brief, TOPIC};
use gloo::events::EventListener;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Reach it only through its split point in `src/main.rs`.
pub fn mount() -> Result<(), String> {
    let root = page::all("#puzzle").pop().ok_or(page::OTHER_VERSION)?;
    let stage = page::playground().ok_or(page::OTHER_VERSION)?;
    let brief = Rc::new(page::data::<Brief>()?.ok_or(page::OTHER_VERSION)?);

    KINDS.set(TOPIC.exhibits);
    // The first picture makes way for the playground.
    stage.set_text_content(None);
    yew::Renderer::<DesignPage>::with_root_and_props(root, Props { brief, stage }).render();
    Ok(())
}

/// What a new reader sees first: the editor, and what the playground is given.
pub fn at_first(brief: &Brief) -> (Html, PlaygroundProps) {
    DesignPage::new(Rc::new(brief.clone())).parts(&Callback::noop())
}

#[derive(Properties, PartialEq)]
struct Props {
    brief: Rc<Brief>,
    /// The playground's element.
    stage: Element,
}

struct DesignPage {
    studio: Studio,
    lesson: Rc<LessonData>,
    views: Rc<Views>,
    /// The check's worker.
    job: Option<Job>,
    /// The id of what gets the focus once it is drawn; empty for nothing.
    focus: String,
    _listener: Option<EventListener>,
}

impl DesignPage {
    fn new(brief: Rc<Brief>) -> Self {
        let (lesson, views) = staging::lesson(&brief);
        let draft = memory::load_draft(&brief.id);
        let record = memory::load(&brief.slug()).puzzles.get(&Record::key(&brief.id, 0)).cloned();
        DesignPage {
            studio: Studio::new(brief, draft, record.unwrap_or_default()),
            lesson: Rc::new(lesson),
            views: Rc::new(views),
            job: None,
            focus: String::new(),
            _listener: None,
        }
    }

    fn parts(&self, edit: &Callback<Focused>) -> (Html, PlaygroundProps) {
        let studio = &self.studio;
        let tell = &edit.reform(|input| (input, String::new()));
        let host = Host {
            run: Rc::clone(&studio.external),
            on_step: Callback::noop(),
            on_setting: Callback::noop(),
            task: None,
            below: Some(markers::view),
        };
        let playground = PlaygroundProps {
            lesson: Rc::clone(&self.lesson),
            views: Rc::clone(&self.views),
            topic: &TOPIC,
            host: Some(host),
        };

        let text = html! {
            <>
                { results::notices(studio, tell) }
                { editor::view(studio, tell, edit) }
                { results::bar(studio, tell) }
                { results::view(studio, tell) }
            </>
        };
        (text, playground)
    }

    /// Stores what differs from before. What another tab has stored meanwhile is kept too.
    fn save(&mut self, draft_before: &Draft, record_before: &Record) {
        let Studio { brief, draft, record, notice, .. } = &mut self.studio;
        let mut is_saved = true;
        if draft != draft_before {
            let stored = memory::load_draft(&brief.id);
            if stored != *draft_before {
                draft.absorb(stored);
            }
            is_saved &= memory::save_draft(&brief.id, draft);
        }
        if record != record_before {
            let mut progress = memory::load(&brief.slug());
            let key = Record::key(&brief.id, 0);
            progress.puzzles.get_or_insert_with(key, Record::default).absorb(record);
            is_saved &= memory::save(&brief.slug(), &progress);
        }

        if !is_saved {
            *notice = Some(memory::will_be_lost("design") + " Copy its link below.");
        }
    }

    /// Has a worker for exactly as long as the check runs.
    fn follow_check(&mut self, ctx: &Context<Self>) {
        if !matches!(self.studio.checking, Checking::Running(_)) {
            self.job = None;
        } else if self.job.is_none() {
            let tell = ctx.link().callback(|news| (Input::Heard(news), String::new()));
            match worker::start(&self.studio.brief.spec, &self.studio.design, &tell) {
                Ok(job) => self.job = Some(job),
                Err(why) => tell.emit(News::Verdict(Err(NoPass::Undecided(why)))),
            }
        }
    }

    /// The id of what an input has brought about, if that may be out of sight.
    fn outcome_of(&self, input: &Input) -> Option<String> {
        match input {
            Input::Check => self.studio.mistakes().first().map(|one| step_id(one.handler, one.at)),
            Input::Heard(News::Verdict(_)) => Some(results::VERDICT.to_owned()),
            Input::ShowDraft => Some(step_id(0, 0)),
            Input::Help if !self.studio.record.saw_solution => None,
            Input::Help | Input::ShowStart | Input::Resume(_) => Some(match self.studio.borrowed {
                Some(_) => results::BORROWED.to_owned(),
                None => step_id(0, 0),
            }),
            _ => None,
        }
    }
}

impl Component for DesignPage {
    type Message = Focused;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let address = || (Input::Address(page::fragment()), String::new());
        let link = ctx.link().clone();
        let mut this = DesignPage::new(Rc::clone(&ctx.props().brief));
        this._listener = page::window().map(|window| {
            EventListener::new(&window, "hashchange", move |_| link.send_message(address()))
        });
        Component::update(&mut this, ctx, address());
        this
    }

    fn update(&mut self, ctx: &Context<Self>, (input, focus): Focused) -> bool {
        let studio = &mut self.studio;
        let draft = studio.draft.clone();
        let record = studio.record.clone();
        let design = studio.design.clone();
        // An assignment may have been opened in another tab.
        studio.is_assigned = assigned::observer().is_some_and(|one| one.has(&self.lesson.slug));
        studio.is_narrow = page::has_phone_sheet();
        studio.handle(input.clone());

        // A reload must not bring a link's design back once the reader has left it.
        if studio.design != design && !matches!(input, Input::Address(_)) {
            page::forget_fragment();
        }
        self.focus = self.outcome_of(&input).unwrap_or(focus);
        self.save(&draft, &record);
        self.follow_check(ctx);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let (text, playground) = self.parts(&ctx.link().callback(|focused| focused));
        let stage = ctx.props().stage.clone();
        html! { <>{ text }{ create_portal(html! { <Playground ..playground/> }, stage) }</> }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        page::focus_on(&std::mem::take(&mut self.focus));
    }
}
