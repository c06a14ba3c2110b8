//! Making an assignment: the draft, and what changes it.

mod view;

use super::{Site, shelf};
use crate::class::Assignment;
use crate::class::assignment::{CHARS_MAX, PREFIX, What};
use crate::ui::browser::{files, page, students};
use gloo::events::EventListener;
use std::rc::Rc;
use submissions::clean_link;
use web_sys::File;
use yew::prelude::*;

const NOT_LOADED: &str = "The workbench could not be loaded. Check the connection, and try again.";
const TOO_LONG: &str = "With this, the link would be too long. Put it into a second assignment.";

/// Something that the teacher does to the draft. Numbers are indices of items.
pub enum Edit {
    Title(String),
    Note(String),
    /// Adds the catalog's items with these keys, or takes them out.
    Tick(Vec<String>, bool),
    Remove(usize),
    /// Swaps an item with the one before it.
    Raise(usize),
    /// Sets the question that it asks, or asks for no sentence.
    Ask(usize, Option<String>),
    /// Puts another assignment in the draft's place.
    Replace(Assignment),
    /// Whether to do that, although the draft would be lost.
    Confirm(bool),
    Undo,
    /// A link or a file's text: a challenge, a task, or a whole assignment.
    Own(String),
    OwnFile(File),
    /// What that has turned out to be.
    Add(Result<What, String>),
    MakeLink,
    /// A draft whose link was asked for, and what students may see of it.
    Publish(Assignment, Result<Assignment, String>),
    /// The address has a new fragment.
    Address,
    /// Another tab may have changed the draft.
    Reload,
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub site: Rc<Site>,
    /// Hears the text of each link that is made.
    pub on_made: Callback<String>,
    /// How many files of assignments have been loaded. One may bring a draft.
    pub loads: u32,
}

pub struct Editor {
    draft: Assignment,
    /// What takes the draft's place if the teacher agrees.
    proposed: Option<Assignment>,
    /// The draft that a plan or a link has replaced.
    replaced: Option<Assignment>,
    /// The text of the draft's link, once it has been asked for.
    link: Option<String>,
    /// The index of the teacher's own challenge or task that was just added.
    added: Option<usize>,
    /// Why the last one was not added.
    refusal: Option<String>,
    /// Why the last change was refused or not stored.
    trouble: Option<String>,
    /// The id of what takes the focus after the next render.
    focus: Option<String>,
    /// The seed of a worksheet whose title is new.
    seed: u64,
    _listeners: Vec<EventListener>,
}

impl Editor {
    /// The error is a sentence, and leaves the draft as it was.
    fn apply(&mut self, ctx: &Context<Self>, edit: Edit) -> Result<(), String> {
        let mut draft = self.draft.clone();
        self.added.take_if(|_| !matches!(edit, Edit::Address | Edit::Reload));
        match edit {
            Edit::Title(title) => draft.title = title,
            Edit::Note(note) => draft.note = note,
            Edit::Tick(keys, true) => {
                keys.into_iter().try_for_each(|key| draft.add(What::Listed(key)))?
            }
            Edit::Tick(keys, false) => draft.items.retain(|item| !keys.contains(&item.what.key())),
            Edit::Remove(index) if index < draft.items.len() => {
                self.replaced = Some(draft.clone());
                draft.items.remove(index);
                self.focus = Some("plan-undo".to_owned());
            }
            Edit::Raise(index) if (1..draft.items.len()).contains(&index) => {
                draft.items.swap(index - 1, index);
                self.focus = Some(format!("raise-{}", index - 1));
            }
            Edit::Remove(_) | Edit::Raise(_) => {}
            Edit::Ask(index, asks) => {
                draft.items.get_mut(index).into_iter().for_each(|item| item.asks.clone_from(&asks))
            }
            Edit::Replace(other) if other.items.is_empty() || self.has_only_copy(ctx) => {
                self.proposed = Some(other)
            }
            Edit::Replace(other) => self.replace(&mut draft, other),
            Edit::Confirm(agrees) => {
                if let Some(other) = self.proposed.take().filter(|_| agrees) {
                    self.replace(&mut draft, other);
                    self.focus = Some("assignment-title".to_owned());
                }
            }
            Edit::Undo => {
                draft = self.replaced.take().unwrap_or(draft);
                self.focus = Some("assignment-title".to_owned());
            }
            Edit::Own(text) => own(ctx, text),
            Edit::OwnFile(file) => ctx.link().send_future(async move {
                files::read(&file)
                    .await
                    .map_or_else(|why| Edit::Add(Err(why.to_owned())), Edit::Own)
            }),
            Edit::Add(what) => {
                let added = what.and_then(|what| {
                    draft.add(what.clone())?;
                    fits(&draft).map(|()| draft.find(&what))
                });
                (self.added, self.refusal) = (added.clone().unwrap_or_default(), added.err());
                self.focus =
                    Some(self.added.map_or("own-link".to_owned(), |index| format!("item-{index}")));
                if self.refusal.is_some() {
                    // The link may have come in the address, with the form closed. The name is a valid one.
                    page::all("#own").iter().for_each(|fold| _ = fold.set_attribute("open", ""));
                    return Ok(());
                }
            }
            Edit::MakeLink => return self.make_link(ctx),
            // The teacher has gone on editing while the workbench was loading.
            Edit::Publish(asked, _) if asked != draft => {}
            Edit::Publish(_, public) => return self.publish(ctx, public?),
            Edit::Address => Self::follow_address(ctx),
            Edit::Reload if shelf::draft() == draft.clone().tidied() => {}
            Edit::Reload => {
                (self.draft, self.link) = (shelf::draft(), None);
                return Ok(());
            }
        }
        if draft == self.draft {
            return Ok(());
        }
        fits(&draft)?;
        (self.draft, self.link) = (draft, None);
        if shelf::save_draft(&self.draft) { Ok(()) } else { Err(shelf::UNSAVED.to_owned()) }
    }

    fn replace(&mut self, draft: &mut Assignment, other: Assignment) {
        self.replaced = Some(std::mem::replace(draft, other)).filter(|old| !old.items.is_empty());
        self.proposed = None;
    }

    /// Whether the draft has work that is neither a plan nor among the links that were made.
    fn has_only_copy(&self, ctx: &Context<Self>) -> bool {
        let draft = self.draft.clone().tidied();
        let is_kept =
            ctx.props().site.catalog.plans.contains(&draft) || shelf::made().contains(&draft);
        !is_kept && draft != Assignment::default().tidied()
    }

    fn make_link(&mut self, ctx: &Context<Self>) -> Result<(), String> {
        if self.draft.items.is_empty() {
            return Err("Tick at least one item, or start from a plan.".to_owned());
        }
        let draft = self.draft.clone();
        if !draft.items.iter().any(|item| matches!(item.what, What::Task { .. })) {
            return self.publish(ctx, draft);
        }
        let parts = ctx.props().site.parts;
        ctx.link().send_future(async move {
            let table = (parts.workbench)().await.ok_or_else(|| NOT_LOADED.to_owned());
            let public = table.and_then(|table| (table.without_solutions)(draft.clone()));
            Edit::Publish(draft, public)
        });
        Ok(())
    }

    fn publish(&mut self, ctx: &Context<Self>, assignment: Assignment) -> Result<(), String> {
        fits(&assignment)?;
        self.draft = assignment.tidied();
        let link = self.draft.encode();
        let is_kept = shelf::keep(&self.draft) & shelf::save_draft(&self.draft);
        students::ask_to_persist();
        ctx.props().on_made.emit(link.clone());
        (self.link, self.focus) = (Some(link), Some("assignment-link".to_owned()));
        if is_kept { Ok(()) } else { Err(shelf::UNSAVED.to_owned()) }
    }

    /// The challenge editor sends its challenge in the address.
    fn follow_address(ctx: &Context<Self>) {
        let fragment = page::fragment();
        if ["#s=", "#w=", PREFIX].iter().any(|start| fragment.starts_with(start)) {
            // So that a reload does not add it again.
            page::forget_fragment();
            page::all("#draft-head").iter().for_each(web_sys::Element::scroll_into_view);
            own(ctx, fragment);
        }
    }
}

fn fits(draft: &Assignment) -> Result<(), String> {
    if draft.encode().len() > CHARS_MAX { Err(TOO_LONG.to_owned()) } else { Ok(()) }
}

fn own(ctx: &Context<Editor>, text: String) {
    let (link, parts) = (ctx.link(), ctx.props().site.parts);
    let is_link = |start: &str| {
        text.trim()
            .replace("%23", "#")
            .replace("%3D", "=")
            .split_once(start)
            .is_some_and(|(before, _)| !before.contains(char::is_whitespace))
    };
    if is_link(PREFIX) {
        link.send_message(
            Assignment::decode(&text).map_or_else(|why| Edit::Add(Err(why)), Edit::Replace),
        );
    } else if is_link("#s=") || is_link("faultline:") {
        link.send_message(Edit::Add(What::challenge(&clean_link(&text))));
    } else if is_link("#w=") || text.trim().contains('\n') {
        let text = if is_link("#w=") { clean_link(&text) } else { text };
        link.send_future(async move {
            let table = (parts.workbench)().await.ok_or_else(|| NOT_LOADED.to_owned());
            Edit::Add(table.and_then(|table| (table.own_task)(&text)))
        });
    } else {
        link.send_message(Edit::Add(Err(
            "This is not the link of a challenge, a task, or an assignment.".to_owned(),
        )));
    }
}

impl Component for Editor {
    type Message = Edit;
    type Properties = Props;

    fn create(ctx: &Context<Self>) -> Self {
        let listen = |(kind, edit): (&'static str, fn() -> Edit)| {
            let link = ctx.link().clone();
            Some(EventListener::new(&page::window()?.into(), kind, move |_| {
                link.send_message(edit())
            }))
        };
        let events: [(_, fn() -> Edit); 2] =
            [("hashchange", || Edit::Address), ("storage", || Edit::Reload)];
        ctx.link().send_message(Edit::Address);
        let (replaced, link, added, refusal, trouble, focus) = Default::default();
        Editor {
            draft: shelf::draft(),
            proposed: None,
            replaced,
            link,
            added,
            refusal,
            trouble,
            focus,
            // Every browser that runs the site has random numbers.
            seed: getrandom::u64().unwrap_or_default(),
            _listeners: events.into_iter().filter_map(listen).collect(),
        }
    }

    fn update(&mut self, ctx: &Context<Self>, edit: Edit) -> bool {
        self.trouble = self.apply(ctx, edit).err();
        true
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        ctx.link().send_message(Edit::Reload);
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        view::editor(self, &ctx.props().site.catalog, &ctx.link().callback(|edit| edit))
    }

    fn rendered(&mut self, _: &Context<Self>, _: bool) {
        self.focus.take().iter().for_each(|id| page::focus_on(id));
    }
}
