//! The frame around an exercise's card: it loads the topics, chooses the instances, and counts first
//! tries. Its head has the level, Your own, and Share.

use super::card::{Card, Entered, Try};
use super::invitation::NOT_LOADED;
use super::kept::Kept;
use super::own::{Edit, OwnForm};
use super::{loading, schedule};
use crate::class::exercise::Problem;
use crate::exercises::{Exercise, Family, Instance, Verdict, practice};
use crate::topics::Topic;
use crate::ui::browser::{page, tab};
use crate::ui::pages::start::Parts;
use crate::ui::widgets::copy::CopyRow;
use crate::ui::widgets::markup::{alert, button};
use crate::ui::widgets::on_demand::waiting;
use std::rc::Rc;
use web_sys::{Element, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

const NOT_STORED: &str = "This browser could not store your try, so Review won't know of it.";
/// How long the keys must rest before a text is read, which may take a whole run.
const TYPING_PAUSE_MS: i32 = 150;

/// Properties of [`Frame`]. For another family or link, give the frame another key.
#[derive(Properties)]
pub struct FrameProps {
    pub parts: &'static Parts,
    pub family: &'static Family,
    /// The folders of the lessons that a family of several lessons keeps to. Empty for all.
    #[prop_or_default]
    pub lessons: Vec<String>,
    /// The first instance, if a link has brought one.
    #[prop_or_default]
    pub linked: Option<Instance>,
    /// The item of an assignment that the frame keeps to. It then offers no other level, and no Your own.
    #[prop_or_default]
    pub sample_of: Option<Problem>,
    /// What the title begins with.
    #[prop_or(AttrValue::Static("Work it out"))]
    pub label: AttrValue,
    /// In a mixed set, the button that takes the place of Another.
    #[prop_or_default]
    pub onward: Option<Html>,
    /// Whether the frame comes into view when it opens.
    #[prop_or(true)]
    pub is_asked_for: bool,
    /// Hears whether a try that counted was right.
    #[prop_or_default]
    pub on_counted: Callback<bool>,
}

impl FrameProps {
    /// Its name in the tab's storage. A lesson's invitation looks there for the family's id.
    fn name(&self) -> String {
        match (&self.linked, &self.onward) {
            (Some(instance), _) => instance.link(),
            (None, Some(_)) => format!("{} in a set", self.family.id),
            (None, None) => self.family.id.to_owned(),
        }
    }
}

/// A frame is drawn again whenever its parent is.
impl PartialEq for FrameProps {
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

pub enum Message {
    Load,
    Loaded(Option<Vec<&'static Topic>>),
    Another,
    Level(u8),
    Tried(Try),
    Entered(Entered),
    Toggle(Panel),
    Edit(Edit),
    /// Some time has passed since the edit with this number.
    Paused(usize),
    PoseOwn,
}

/// What a button in the head opens.
#[derive(Clone, Copy, PartialEq)]
pub enum Panel {
    Own,
    Share,
}

enum Content {
    Loading,
    NotLoaded,
    /// Why the instance can't be posed.
    Refused(String),
    Posed(Posed),
}

struct Posed {
    instance: Instance,
    exercise: Rc<Exercise>,
    /// Only a drawn instance counts: the reader may know the answer to any other.
    counts: bool,
    entered: Entered,
}

impl Posed {
    /// Whether the reader would miss it if a fresh instance took its place.
    fn is_worth_keeping(&self, is_in_set: bool) -> bool {
        let Entered { answers, is_checked, has_tried } = &self.entered;
        let is_solved = *is_checked && matches!(self.exercise.check(answers), Verdict::Right);
        // A set is made of what is due, and so needs a first try at each.
        let is_over = is_solved || (is_in_set && *has_tried);
        let has_answer = answers.iter().any(|answer| !answer.is_empty());
        self.instance.level == 0 || (has_answer && !is_over)
    }
}

pub struct Frame {
    root: NodeRef,
    topics: Vec<&'static Topic>,
    content: Content,
    /// The level of the next instance.
    level: u8,
    /// The texts of all instances so far.
    seen: Vec<String>,
    panel: Option<Panel>,
    /// `None` where Your own is not offered.
    own: Option<OwnForm>,
    /// How often that form was edited.
    edits: usize,
    is_unstored: bool,
    /// Whether the tab has refused the reader's work.
    is_unkept: bool,
    /// Whether the next rendering brings the frame into view.
    wants_view: bool,
}

impl Component for Frame {
    type Message = Message;
    type Properties = FrameProps;

    fn create(ctx: &Context<Self>) -> Self {
        let family = ctx.props().family;
        let offers_own = ctx.props().onward.is_none() && ctx.props().sample_of.is_none();
        ctx.link().send_message(Message::Load);
        Frame {
            root: NodeRef::default(),
            topics: Vec::new(),
            content: Content::Loading,
            level: schedule::level(family),
            seen: Vec::new(),
            panel: None,
            own: OwnForm::new(family).filter(|_| offers_own),
            edits: 0,
            is_unstored: false,
            is_unkept: false,
            wants_view: ctx.props().is_asked_for,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, message: Message) -> bool {
        let props = ctx.props();
        match message {
            Message::Load => self.load(ctx),
            Message::Loaded(None) => self.content = Content::NotLoaded,
            Message::Loaded(Some(topics)) => {
                self.topics = topics;
                self.resume(props);
                self.wants_view = props.is_asked_for;
                return true;
            }
            Message::Another => self.draw(props),
            Message::Level(level) => {
                self.level = level;
                self.draw(props);
                // The arrow keys may be on their way to a further level.
                self.wants_view = false;
            }
            Message::Tried(attempt) => self.count(props, &attempt),
            Message::Entered(entered) => {
                if let Content::Posed(posed) = &mut self.content {
                    posed.entered = entered;
                }
            }
            Message::Toggle(panel) => self.toggle(panel),
            Message::Edit(edit) => self.edit(ctx, edit),
            Message::Paused(edit) if edit == self.edits => self.read_own(),
            Message::Paused(_) => return false,
            Message::PoseOwn => {
                if let Some(instance) = self.own.as_mut().and_then(|own| own.submit(&self.topics)) {
                    self.show(self.pose(instance, false));
                }
            }
        }
        // While the frame loads, the tab has the only copy.
        if matches!(self.content, Content::Posed(_) | Content::Refused(_)) {
            self.is_unkept = !self.kept(props).keep(&props.name());
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let title = format!("{} · {}", ctx.props().label, ctx.props().family.title);
        html! {
            <section class="exercise" ref={&self.root} tabindex="-1" aria-label={title.clone()}>
                <header class="exercise-head">
                    <h3>{ title }</h3>
                    if let Content::Posed(posed) = &self.content {
                        { self.tools(ctx, posed) }
                    }
                </header>
                { self.open_panel(ctx) }
                // Hidden and not removed, so that the card keeps the reader's answers.
                <div hidden={self.panel == Some(Panel::Own)}>{ self.body(ctx) }</div>
                if self.is_unstored {
                    <div class="practice-panel">{ alert(NOT_STORED) }</div>
                } else if self.is_unkept {
                    <div class="practice-panel">{ alert(tab::NOT_KEPT) }</div>
                }
            </section>
        }
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        if self.wants_view {
            self.wants_view = false;
            focus_at_top(&self.root);
        }
    }
}

impl Frame {
    fn load(&mut self, ctx: &Context<Self>) {
        let parts = ctx.props().parts;
        let numbers = practice::topics_for(ctx.props().family, &ctx.props().lessons);
        self.content = Content::Loading;
        ctx.link()
            .send_future(async move { Message::Loaded(loading::topics(parts, &numbers).await) });
    }

    /// Opens what the reader has left in this tab, or else the link's instance, or a fresh one.
    fn resume(&mut self, props: &FrameProps) {
        let Kept { posed, counts, entered, typed, draft } = Kept::recall(&props.name());
        let read = |link: Option<String>| Instance::from_link(&link?).ok();
        let left = read(posed).and_then(|instance| self.pose(instance, counts).ok());
        match (left, props.linked.clone()) {
            (Some(left), _) => {
                if counts {
                    self.level = left.instance.level;
                }
                self.show(Ok(Posed { entered, ..left }));
            }
            (None, Some(instance)) => self.open_link(instance),
            (None, None) => self.draw(props),
        }

        let Some(own) = self.own.as_mut().filter(|_| typed.is_some()) else { return };
        self.panel = draft.is_some().then_some(Panel::Own);
        own.resume(read(typed), read(draft));
        self.read_own();
    }

    fn kept(&self, props: &FrameProps) -> Kept {
        let mut kept = Kept::default();
        if let Content::Posed(posed) = &self.content
            && posed.is_worth_keeping(props.onward.is_some())
        {
            kept.posed = Some(posed.instance.link());
            kept.counts = posed.counts;
            kept.entered = posed.entered.clone();
        }
        if let Some(own) = &self.own
            && let Some(typed) = own.typed()
        {
            kept.typed = Some(typed.link());
            kept.draft = (self.panel == Some(Panel::Own)).then(|| own.draft().link());
        }
        kept
    }

    /// A reader's own text that can't be read opens in the form, where it can be mended.
    fn open_link(&mut self, instance: Instance) {
        self.show(self.pose(instance.clone(), false));
        if let (Content::Refused(_), Some(own), 0) = (&self.content, &mut self.own, instance.level)
        {
            own.start_from(&instance);
            self.toggle(Panel::Own);
        }
    }

    fn toggle(&mut self, panel: Panel) {
        self.panel = (self.panel != Some(panel)).then_some(panel);
        self.read_own();
    }

    fn edit(&mut self, ctx: &Context<Self>, edit: Edit) {
        let Some(own) = &mut self.own else { return };
        own.apply(edit, &self.topics);

        self.edits += 1;
        let paused = Message::Paused(self.edits);
        ctx.link().send_future(async move {
            page::sleep(TYPING_PAUSE_MS).await;
            paused
        });
    }

    fn read_own(&mut self) {
        if let (Some(Panel::Own), Some(own)) = (self.panel, &mut self.own) {
            own.read(&self.topics);
        }
    }

    fn draw(&mut self, props: &FrameProps) {
        let make = |seed| match props.sample_of {
            Some(problem) => problem.make(seed, &self.topics),
            None => props.family.make(self.level, seed, &self.topics),
        };
        let seed = getrandom::u64().unwrap_or_default();
        let instance = practice::fresh_from(make, seed, &self.seen);
        self.show(instance.and_then(|instance| self.pose(instance, true)));
    }

    fn pose(&self, instance: Instance, counts: bool) -> Result<Posed, String> {
        let exercise = Rc::new(instance.pose(&self.topics)?);
        Ok(Posed { instance, exercise, counts, entered: Entered::default() })
    }

    fn show(&mut self, posed: Result<Posed, String>) {
        if let Ok(Posed { instance, .. }) = &posed {
            self.seen.push(instance.text.clone());
            self.own.iter_mut().for_each(|own| own.start_from(instance));
        }
        self.content = posed.map_or_else(Content::Refused, Content::Posed);
        self.panel = None;
        self.wants_view = true;
    }

    fn count(&mut self, props: &FrameProps, attempt: &Try) {
        let Content::Posed(Posed { instance, counts: true, .. }) = &self.content else { return };
        if !attempt.is_first {
            return;
        }

        self.is_unstored = !schedule::record(props.family, instance.level, attempt.is_right);
        if attempt.is_right {
            self.level = schedule::level_after(props.family, instance.level);
        }
        props.on_counted.emit(attempt.is_right);
    }

    fn tools(&self, ctx: &Context<Self>, posed: &Posed) -> Html {
        let family = ctx.props().family;
        let toggle = |panel: Panel, words: &'static str| {
            let onclick = ctx.link().callback(move |_| Message::Toggle(panel));
            let is_open = (self.panel == Some(panel)).to_string();
            html! { <button class="btn btn-quiet" type="button" aria-expanded={is_open} {onclick}>{ words }</button> }
        };
        html! {
            <div class="practice-tools">
                if family.levels > 1 && ctx.props().sample_of.is_none() {
                    { levels(family, posed.instance.level, ctx.link()) }
                }
                if self.own.is_some() {
                    { toggle(Panel::Own, "Your own") }
                }
                { toggle(Panel::Share, "Share") }
            </div>
        }
    }

    fn open_panel(&self, ctx: &Context<Self>) -> Html {
        let family = ctx.props().family;
        match (self.panel, &self.content) {
            (Some(Panel::Own), _) => {
                let on_pose = ctx.link().callback(|_| Message::PoseOwn);
                let on_edit = ctx.link().callback(Message::Edit);
                self.own.as_ref().map(|own| own.view(&on_edit, on_pose)).unwrap_or_default()
            }
            (Some(Panel::Share), Content::Posed(posed)) => html! {
                <div class="practice-panel">
                    <CopyRow id={format!("share-{}", family.id)} button="Copy link"
                        label="A link to this exercise, without your answers"
                        text={format!("{}review/#x={}", page::root(), posed.instance.link())}/>
                </div>
            },
            _ => Html::default(),
        }
    }

    fn body(&self, ctx: &Context<Self>) -> Html {
        let link = ctx.link();
        let onward = ctx.props().onward.clone();
        let another = || button("Another", link.callback(|_| Message::Another));
        let trouble = |why: &str, buttons: Html| {
            html! { <div class="practice-panel">{ alert(why.to_owned()) }<div class="share-row">{ buttons }</div></div> }
        };

        match &self.content {
            Content::Loading => html! { <div class="practice-panel">{ waiting() }</div> },
            Content::NotLoaded => {
                let again = button("Try again", link.callback(|_| Message::Load));
                trouble(NOT_LOADED, html! { <>{ again }{ for onward }</> })
            }
            Content::Refused(why) => trouble(why, onward.unwrap_or_else(another)),
            Content::Posed(posed) => html! {
                <Card key={self.seen.len()} exercise={Rc::clone(&posed.exercise)}
                    entered={posed.entered.clone()} on_enter={link.callback(Message::Entered)}
                    on_try={link.callback(Message::Tried)}>
                    { onward.unwrap_or_else(another) }
                </Card>
            },
        }
    }
}

/// The menu of levels. `shown` is that of the instance: 0 for a reader's own.
fn levels(family: &Family, shown: u8, link: &Scope<Frame>) -> Html {
    let onchange = link.batch_callback(|event: Event| {
        let menu = event.target_unchecked_into::<HtmlSelectElement>();
        menu.value().parse().ok().map(Message::Level)
    });
    // Once a reader has chosen an option, a browser ignores its `selected`. The keys make new ones.
    let option = |level: u8| {
        html! {
            <option key={format!("{level}/{shown}")} value={level.to_string()} selected={level == shown} disabled={level == 0}>
                if level == 0 { { "Level" } } else { { format!("Level {level} of {}", family.levels) } }
            </option>
        }
    };
    let options = (shown.min(1)..=family.levels).map(option);
    html! { <select class="select" aria-label="Level" {onchange}>{ for options }</select> }
}

/// Gives an element the focus, and scrolls it to the top, where most of it is in view.
pub fn focus_at_top(node: &NodeRef) {
    if let Some(element) = node.cast::<Element>() {
        page::focus(&element);
        element.scroll_into_view();
    }
}
