//! The small dialog on the stage: the menu of a thing, or the list of nodes from which a partition
//! is made. Placed where it can be seen, focused when it opens, moved through by arrow keys, closed
//! by Escape or a click elsewhere.

use super::thing;
use crate::sim::{
    Argument, ArgumentKind, Choice, CommandCall, CommandSpec, Intervention, NodeId, World, capital,
    limits,
};
use crate::ui::browser::page;
use crate::ui::widgets::on_demand::{self, OnDemand, loaded};
use gloo::events::EventListener;
use presenter::action::{Action, Menu, Selected};
use presenter::controller::why;
use presenter::run::Run;
use presenter::stage::forms::suggestions;
use presenter::stage::geometry::{Area, Point, renumber};
use presenter::stage::grab;
use presenter::stage::knobs::read;
use presenter::stage::menu::{
    CLIENT, Content, Does, Entry, PAGE_NAME, Rank, arrange, can_rename, content, lock,
};
use presenter::stage::picture::note;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// Properties of [`Popover`].
#[derive(Properties, PartialEq, Clone)]
pub struct PopoverProps {
    /// The run, at the present moment.
    pub run: Run,
    /// The menu to show; `None` shows the list of nodes.
    pub menu: Option<Menu>,
    /// Makes the menu of many nodes, which is shown in place of the list.
    pub many: Option<Callback<(), Content>>,
    /// What it opens beside, in the stage's units.
    pub beside: Area,
    /// Where actions go.
    pub act: Callback<Action>,
    /// Asks for it to be closed.
    pub close: Callback<()>,
    /// Moves a node on the stage, by this many steps to the right and down.
    pub nudge: Callback<(NodeId, i8, i8)>,
}

/// A message to the popover.
pub enum PopoverEvent {
    /// An entry was chosen.
    Chosen(Does),
    /// A disabled entry was chosen. Holds the reason.
    Refused(String),
    /// Something was typed as an argument of a command, or as a name.
    Typed(usize, String),
    /// The form is to be sent.
    Send,
    /// A node is put into a group.
    Grouped(usize, u8),
    /// The groups are to be cut apart.
    Cut,
}

/// The small dialog on the stage.
pub struct Popover {
    node: NodeRef,
    page: u16,
    /// Whether the rare entries show. They do from the start in the lab.
    is_unfolded: bool,
    /// The page that the focus was last placed on, and whether it was unfolded.
    page_shown: Option<(u16, bool)>,
    /// What was typed, by argument of the command asked for.
    typed: Vec<String>,
    refusal: Option<String>,
    /// The group of each node.
    groups: Vec<u8>,
    outside: Option<EventListener>,
}

/// Space that is left around it, in CSS pixels.
const MARGIN: f32 = 8.0;
/// Names of the groups that the list of nodes offers.
const GROUPS: [&str; 3] = ["A", "B", "C"];

/// Draws the dialog.
pub struct Menus(fn(PopoverProps) -> Html);

/// Code that only this leads to moves into a file of its own, as long as the program reaches it only
/// through its split point in `src/main.rs`.
pub static TABLE: Menus = Menus(draw);

thread_local! {
    /// Where [`TABLE`] is.
    pub static MENUS: Cell<OnDemand<Menus>> = const { Cell::new(OnDemand::Unknown) };
}

/// Fetches the dialog's code while the reader is on their way to a press.
pub fn prefetch() {
    spawn_local(async { _ = on_demand::load(&MENUS).await });
}

/// The dialog, or why it is not there yet.
pub fn view(props: PopoverProps) -> Html {
    loaded(&MENUS, "menu", move |menus: &'static Menus| menus.0(props.clone()))
}

/// Each subject gets a new dialog.
fn draw(props: PopoverProps) -> Html {
    let key = props.menu.map_or_else(|| "partition".to_owned(), |menu| thing::name(menu.about));
    html! { <Popover {key} ..props/> }
}

impl Component for Popover {
    type Message = PopoverEvent;
    type Properties = PopoverProps;

    fn create(ctx: &Context<Self>) -> Self {
        let timeline = ctx.props().run.timeline();
        let world = timeline.clock().world();
        let last = u8::try_from(GROUPS.len() - 1).unwrap_or(0);
        let groups = (0..usize::from(world.nodes()))
            .map(|node| world.groups().get(node).copied().unwrap_or(0).min(last))
            .collect();
        Popover {
            node: NodeRef::default(),
            page: 0,
            is_unfolded: page::document().is_some_and(|page| {
                matches!(page.query_selector("#playground[data-mode=lab]"), Ok(Some(_)))
            }),
            page_shown: None,
            typed: Vec::new(),
            refusal: None,
            groups,
            outside: None,
        }
    }

    fn update(&mut self, ctx: &Context<Self>, event: PopoverEvent) -> bool {
        let PopoverProps { menu, act, close, nudge, .. } = ctx.props();
        match event {
            PopoverEvent::Refused(why) => self.refusal = Some(why),
            PopoverEvent::Chosen(Does::All(what)) => act.emit(Action::DoAll(what)),
            PopoverEvent::Chosen(Does::More(what)) => {
                act.emit(Action::Do(what));
                act.emit(Action::Menu(*menu));
            }
            PopoverEvent::Chosen(Does::Nudge(node, right, down)) => nudge.emit((node, right, down)),
            PopoverEvent::Chosen(Does::Unfold) => self.is_unfolded = true,
            PopoverEvent::Chosen(Does::Page(page)) => self.turn(ctx, page),
            PopoverEvent::Chosen(Does::Ask(actions)) => {
                actions.into_iter().for_each(|action| act.emit(action))
            }
            PopoverEvent::Typed(at, value) => {
                if let Some(place) = self.typed.get_mut(at) {
                    *place = value;
                }
            }
            PopoverEvent::Send => {
                let action = match self.renamed_node(ctx) {
                    Some(node) => self.renaming(ctx, node),
                    None => self.command(ctx).map(|choice| Action::Do(Intervention::Do(choice))),
                };
                self.refusal = action.map(|action| act.emit(action)).err();
            }
            PopoverEvent::Grouped(at, group) => {
                if let Some(place) = self.groups.get_mut(at) {
                    *place = group;
                }
            }
            PopoverEvent::Cut => {
                act.emit(Action::Do(Intervention::Do(Choice::Partition(renumber(&self.groups)))));
                close.emit(());
            }
        }
        true
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        let timeline = ctx.props().run.timeline();
        let world = timeline.clock().world();
        let (content, body) = match (ctx.props().menu, &ctx.props().many) {
            (Some(menu), _) => {
                let Some(mut content) = content(&timeline, menu.about, self.page) else {
                    return Html::default();
                };
                presenter::stage::menu::conceal(
                    &mut content,
                    &ctx.props().run,
                    menu.about,
                    self.page,
                );
                lock(&mut content, &ctx.props().run, Some(menu.about));
                if let Selected::Message(id) = menu.about {
                    content.words.extend(grab::advice(id, &ctx.props().run));
                }
                if self.page == 0 {
                    content.entries.extend(presenter::stage::menu::local_view_entry(
                        &ctx.props().run,
                        menu.about,
                    ));
                    content.entries.extend(why::questions(&ctx.props().run, menu.about));
                }
                arrange(&mut content, &ctx.props().run.first, self.is_unfolded);
                let body = match content.command.and_then(|index| {
                    world.algorithm().commands().into_iter().nth(usize::from(index))
                }) {
                    Some(spec) => self.view_command(ctx, world, spec),
                    None if self.page == PAGE_NAME => {
                        self.view_form(ctx, self.view_field(ctx, 0, "Name", "text"), "Rename")
                    }
                    None => self.view_entries(ctx, &content.entries),
                };
                (content, body)
            }
            (None, Some(many)) => {
                let mut content = many.emit(());
                lock(&mut content, &ctx.props().run, None);
                let body = self.view_entries(ctx, &content.entries);
                (content, body)
            }
            (None, None) => {
                let words = vec!["Nodes in different groups can't reach each other.".to_owned()];
                (
                    Content { title: "Partition".to_owned(), words, ..Content::default() },
                    self.view_groups(ctx, world),
                )
            }
        };
        let (node, close) = (self.node.clone(), ctx.props().close.clone());
        let onkeydown = Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                // Keep the playground from handling Escape too.
                event.stop_propagation();
                event.prevent_default();
                close.emit(());
            } else if let Some(popover) = node.cast::<Element>() {
                walk(&popover, &event);
            }
        });
        let close = ctx.props().close.reform(|_: MouseEvent| ());
        let menu = ctx.props().menu.filter(|_| self.page == 0);
        let is_renamable = menu.is_some_and(|menu| can_rename(&ctx.props().run, menu.about));
        let rename =
            ctx.link().callback(|_: MouseEvent| PopoverEvent::Chosen(Does::Page(PAGE_NAME)));
        html! {
            <div class="menu" role="dialog" tabindex="-1" aria-label={content.title.clone()} ref={self.node.clone()} {onkeydown}>
                <div class="menu-head">
                    <p class="menu-title">
                        <span>{ content.title }</span>
                        if is_renamable {
                            <button class="btn btn-quiet menu-rename" type="button" onclick={rename}>{ icon("tamper") }{ "Rename" }</button>
                        }
                        <button class="btn btn-quiet btn-icon" type="button" aria-label="Close" onclick={close}>{ icon("close") }</button>
                    </p>
                    { for content.words.into_iter().map(|words| html! { <p class="menu-words">{ words }</p> }) }
                    if content.entries.iter().any(|entry| entry.locked) {
                        <p class="menu-words locked-why" id="menu-locked">{ icon("lock") }{ "Locked in this challenge." }</p>
                    }
                </div>
                <div class="menu-body">{ body }</div>
            </div>
        }
    }

    fn rendered(&mut self, ctx: &Context<Self>, first: bool) {
        let Some(element) = self.node.cast::<HtmlElement>() else { return };
        place(&element, ctx.props().beside);
        let shown = self.page_shown.replace((self.page, self.is_unfolded));
        if shown != self.page_shown {
            let start = if shown == Some((self.page, false)) {
                ".menu-item[data-rare]"
            } else {
                ".menu-body :is(button:not([disabled], [aria-disabled]), input:checked, input:not([type=radio]))"
            };
            // In an experiment, the entry that the step names comes first.
            let is_step = shown.is_none() && ctx.props().run.solution.is_some();
            let find = |selector| element.query_selector(selector).ok().flatten();
            let start = find("[data-wanted]").filter(|_| is_step).or_else(|| find(start));
            thing::focus(start.as_ref().unwrap_or(&element));
            // Typing replaces the suggested value.
            if let Some(field) = start.and_then(|start| start.dyn_into::<HtmlInputElement>().ok()) {
                field.select();
            }
        }
        if first {
            self.outside = thing::on_press_outside(".menu", ctx.props().close.clone());
        }
    }
}

impl Popover {
    fn turn(&mut self, ctx: &Context<Self>, page: u16) {
        self.page = page;
        self.refusal = None;
        let typed = self.asked(ctx, |(command, world), spec| match &ctx.props().run.due {
            Some(due) if due.command == command => {
                due.arguments.iter().map(Argument::to_string).collect()
            }
            _ => suggestions(spec, world),
        });
        let name = self.renamed_node(ctx).map(|node| {
            let run = &ctx.props().run;
            let name = run.extras.names.of(node, run.timeline().clock().world());
            vec![name.unwrap_or_default().to_owned()]
        });
        self.typed = typed.or(name).unwrap_or_default();
    }

    /// The node whose name is asked for.
    fn renamed_node(&self, ctx: &Context<Self>) -> Option<NodeId> {
        let Selected::Node(node) = ctx.props().menu?.about else { return None };
        (self.page == PAGE_NAME).then_some(node)
    }

    /// The name as it was typed, or what is wrong with it.
    fn renaming(&self, ctx: &Context<Self>, node: NodeId) -> Result<Action, String> {
        let run = &ctx.props().run;
        let timeline = run.timeline();
        let name = self.typed.concat();
        run.extras.names.with((node, &name), timeline.display_names(), timeline.clock().world())?;
        Ok(Action::Rename(node, name))
    }

    /// Something about the command whose arguments are asked for.
    fn asked<T>(
        &self,
        ctx: &Context<Self>,
        of: impl FnOnce((u16, &World), &CommandSpec) -> T,
    ) -> Option<T> {
        let timeline = ctx.props().run.timeline();
        let index = content(&timeline, ctx.props().menu?.about, self.page)?.command?;
        let world = timeline.clock().world();
        Some(of((index, world), &world.algorithm().commands().into_iter().nth(usize::from(index))?))
    }

    /// The command as it was typed, or what is wrong with it.
    fn command(&self, ctx: &Context<Self>) -> Result<Choice, String> {
        let Some(Selected::Node(node)) = ctx.props().menu.map(|menu| menu.about) else {
            return Err(String::new());
        };
        let made = self.asked(ctx, |(command, world), spec| {
            let call = CommandCall { command, arguments: read(spec, &self.typed)? };
            let choice = Choice::Command { id: world.next_command(CLIENT), node, call };
            world.enabled(&choice).map(|()| choice).map_err(|why| why.to_string())
        });
        made.unwrap_or_else(|| Err(String::new()))
    }

    fn on_typing(ctx: &Context<Self>, at: usize) -> Callback<InputEvent> {
        ctx.link().callback(move |event: InputEvent| {
            let value = event.target_dyn_into::<HtmlInputElement>().map(|input| input.value());
            PopoverEvent::Typed(at, value.unwrap_or_default())
        })
    }

    fn view_command(&self, ctx: &Context<Self>, world: &World, spec: CommandSpec) -> Html {
        let fields = spec.arguments.iter().enumerate().map(|(at, (name, kind))| {
            let oninput = Self::on_typing(ctx, at);
            let value = self.typed.get(at).cloned().unwrap_or_default();
            let option = |option: &&'static str| html! {
                <label class="menu-choice">
                    <input type="radio" name={*name} value={*option} checked={value == *option} oninput={oninput.clone()}/>{ *option }
                </label>
            };
            if let options @ [_, ..] = world.algorithm().options(name) {
                return html! {
                    <div class="menu-field" role="radiogroup" aria-label={*name}>{ *name }<div>{ for options.iter().map(option) }</div></div>
                };
            }
            let inputmode = if matches!(kind, ArgumentKind::Number { .. }) { "numeric" } else { "text" };
            self.view_field(ctx, at, name, inputmode)
        });
        self.view_form(ctx, fields.collect(), spec.label)
    }

    fn view_field(
        &self,
        ctx: &Context<Self>,
        at: usize,
        name: &'static str,
        inputmode: &'static str,
    ) -> Html {
        let value = self.typed.get(at).cloned().unwrap_or_default();
        html! {
            <label class="menu-field">
                { name }
                <input class="field" type="text" {inputmode} autocomplete="off" spellcheck="false" maxlength={limits::TEXT_ARGUMENT_BYTES_MAX.to_string()}
                    {value} oninput={Self::on_typing(ctx, at)}/>
            </label>
        }
    }

    fn view_form(&self, ctx: &Context<Self>, fields: Html, button: &'static str) -> Html {
        let onsubmit = ctx.link().callback(|event: SubmitEvent| {
            event.prevent_default();
            PopoverEvent::Send
        });
        html! {
            <form class="menu-form" {onsubmit}>
                { fields }
                { self.view_refusal() }
                <div class="menu-acts">
                    <button class="btn btn-main" type="submit">{ button }</button>
                    <button class="btn btn-quiet" type="button" onclick={ctx.link().callback(|_: MouseEvent| PopoverEvent::Chosen(Does::Page(0)))}>{ "Back" }</button>
                </div>
            </form>
        }
    }

    /// Renders the entries. Choosing a disabled entry shows why it is disabled.
    fn view_entries(&self, ctx: &Context<Self>, entries: &[Entry]) -> Html {
        let entry = |entry: &Entry| {
            let does = entry.does.clone();
            let onclick = match entry.refusal.clone() {
                Some(why) => {
                    ctx.link().callback(move |_: MouseEvent| PopoverEvent::Refused(why.clone()))
                }
                None => {
                    ctx.link().callback(move |_: MouseEvent| PopoverEvent::Chosen(does.clone()))
                }
            };
            let is_off = entry.locked || entry.refusal.is_some();
            html! {
                <button class={classes!("menu-item", entry.small.as_ref().map(|_| "menu-wide"))} type="button" data-tone={entry.fault.then_some("fault")}
                    data-wanted={entry.is_wanted.then_some("")} data-rare={(entry.rank == Rank::Rare).then_some("")} title={entry.refusal.clone()}
                    aria-disabled={is_off.then_some("true")} aria-describedby={entry.locked.then_some("menu-locked")} {onclick}>
                    { icon(entry.icon) }
                    <span>{ entry.label.clone() }{ for entry.small.iter().map(|small| html! { <small>{ small.clone() }</small> }) }</span>
                </button>
            }
        };
        html! {
            <>
                <div class="menu-list">{ for entries.iter().map(entry) }</div>
                { self.view_refusal() }
            </>
        }
    }

    fn view_refusal(&self) -> Html {
        html! { if let Some(why) = &self.refusal { <p class="menu-refusal" role="alert">{ why.clone() }</p> } }
    }

    fn view_groups(&self, ctx: &Context<Self>, world: &World) -> Html {
        let is_one = self.groups.iter().all(|group| Some(group) == self.groups.first());
        let row = |(at, chosen): (usize, &u8)| {
            let id = NodeId(u16::try_from(at).unwrap_or(u16::MAX));
            let called = capital(&world.names().full(id));
            let cells = (0u8..).zip(GROUPS).map(|(group, name)| {
                let onchange = ctx.link().callback(move |_: Event| PopoverEvent::Grouped(at, group));
                let label = format!("{called} in group {name}");
                html! {
                    <td><label class="menu-choice"><input type="radio" name={format!("group-{at}")} aria-label={label} checked={*chosen == group} {onchange}/></label></td>
                }
            });
            let note = note(world, id, &world.algorithm().role(world, id).unwrap_or_default());
            html! { <tr><th scope="row">{ called.clone() }<small>{ note }</small></th>{ for cells }</tr> }
        };
        html! {
            <>
                <table class="partition">
                    <thead><tr><th scope="col">{ "Group" }</th>{ for GROUPS.iter().map(|name| html! { <th scope="col">{ *name }</th> }) }</tr></thead>
                    <tbody>{ for self.groups.iter().enumerate().map(row) }</tbody>
                </table>
                <div class="menu-acts">
                    <button class="btn btn-fault" type="button" disabled={is_one} onclick={ctx.link().callback(|_: MouseEvent| PopoverEvent::Cut)}>{ "Cut" }</button>
                </div>
            </>
        }
    }
}

fn icon(name: &str) -> Html {
    html! { <svg class="icon" aria-hidden="true"><use href={format!("#i-{name}")}/></svg> }
}

/// Positions the popover beside its target, within what can be seen of the playground.
fn place(element: &HtmlElement, target: Area) -> Option<()> {
    let (stage, scale) = (element.parent_element()?, page::scale() as f32);
    let origin = stage.get_bounding_client_rect();
    // A demonstration is too small to hold a menu, so only its sides count.
    let frame = stage.closest(".pg").ok()?.map(|frame| frame.get_bounding_client_rect());
    let window = page::window()?.inner_height().ok()?.as_f64()?;
    let (top, bottom) = frame.map_or((origin.top(), window), |frame| (frame.top(), frame.bottom()));
    let [top, bottom] = [top.max(0.0), bottom.min(window)].map(|y| (y - origin.top()) as f32);
    let bounds = Area { left: 0.0, top, right: origin.width() as f32, bottom };
    let middle = Point::default().toward(target.middle(), scale);
    let target = Area::around(middle, target.width() * scale, target.height() * scale);
    let size = (element.offset_width() as f32, element.offset_height() as f32);
    let Area { left, top, .. } = beside(target, size, bounds);
    let style = element.style();
    style.set_property("--x", &format!("{}px", left as i32)).ok()?;
    style.set_property("--y", &format!("{}px", top as i32)).ok()
}

/// A box of that size within `bounds`: to the right of `target`, to its left, below it, or above it,
/// whichever comes first and leaves it uncovered.
fn beside(target: Area, (width, height): (f32, f32), bounds: Area) -> Area {
    let (x, y) = (width / 2.0 + MARGIN, height / 2.0 + MARGIN);
    let (inside, around) = (bounds.grown(-x, -y), target.grown(x + 4.0, y + 4.0));
    let (across, down) = (target.middle().x, target.top + height / 2.0);
    let sides =
        [(around.right, down), (around.left, down), (across, around.bottom), (across, around.top)];
    let sides = sides.map(|(x, y)| Area::around(inside.nearest(Point::new(x, y)), width, height));
    sides.into_iter().find(|side| !side.meets(&target)).unwrap_or(sides[2])
}

/// Moves the focus with the arrow keys, and makes Tab wrap around.
fn walk(popover: &Element, event: &KeyboardEvent) {
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let in_field =
        target.as_ref().is_some_and(|target| target.tag_name().eq_ignore_ascii_case("input"));
    let (step, tab) = match (event.key().as_str(), event.shift_key(), in_field) {
        ("ArrowDown" | "ArrowRight", _, false) => (1, false),
        ("ArrowUp" | "ArrowLeft", _, false) => (-1, false),
        ("Tab", false, _) => (1, true),
        ("Tab", true, _) => (-1, true),
        _ => return,
    };
    // The selector is a valid one.
    let Ok(stops) = popover.query_selector_all("button:not([disabled]), input:not([disabled])")
    else {
        return;
    };
    let count = i64::from(stops.length());
    let target = target.as_ref().map(AsRef::as_ref);
    let here = (0..stops.length())
        .find(|at| stops.get(*at).is_some_and(|stop| stop.is_same_node(target)))
        .map(i64::from);
    let next = here.map_or(if step > 0 { 0 } else { count - 1 }, |here| here + step);
    // Except at the ends, leave Tab to the browser, which treats a radio group as one stop.
    if count == 0 || (tab && (0..count).contains(&next)) {
        return;
    }
    let next = u32::try_from(next.rem_euclid(count))
        .ok()
        .and_then(|next| stops.get(next)?.dyn_into::<Element>().ok());
    if let Some(next) = next {
        event.prevent_default();
        thing::focus(&next);
    }
}

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests {
    use super::*;

    #[test]
    fn a_menu_stays_within_the_playground_and_off_its_target() {
        for width in [700.0, 400.0] {
            let bounds = Area { left: 0.0, top: -40.0, right: width, bottom: 640.0 };
            for (x, y) in [(0.1, 60.0), (0.5, 60.0), (0.9, 180.0), (0.5, 330.0)] {
                let target = Area::around(Point::new(x * width, y), 138.0, 68.0);
                let menu = beside(target, (288.0, 220.0), bounds);
                assert!(bounds.holds(&menu) && !menu.meets(&target), "{menu:?} at {target:?}");
            }
        }
    }
}
