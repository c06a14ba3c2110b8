//! A button on each region's name, and its menu: cut it off or crash it, until repaired or for a time.

use crate::sim::{Choice, Intervention, World};
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::{icon, px, view_box};
use presenter::action::{Action, PointerTool};
use presenter::customers::regions::{crashes, cut_off, restarts};
use presenter::run::Run;
use presenter::stage::arrangement::Arrangement;
use presenter::stage::places::NAME;
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// How long a fault lasts at first, and at most, in seconds.
const SECONDS: (u64, u64) = (20, 600);

#[derive(Properties, PartialEq, Clone)]
pub struct MenusProps {
    pub run: Run,
    pub arranged: Rc<Arrangement>,
    /// A verb in hand is done to the region at once.
    pub tool: PointerTool,
    pub act: Callback<Action>,
}

#[component]
pub fn Menus(MenusProps { run, arranged, tool, act }: &MenusProps) -> Html {
    thread_local! {
        /// A comparison has two stages, whose menus need ids of their own.
        static STAGES: Cell<u32> = const { Cell::new(0) };
    }
    let stage = *use_state(|| STAGES.replace(STAGES.get() + 1));
    let seconds = use_state(|| SECONDS.0);

    let timeline = run.timeline();
    let world = timeline.clock().world();
    let places = world.places();
    let id = |region: usize| format!("region-menu-{stage}-{region}");

    let buttons = places.iter().zip(&arranged.boxes).enumerate().map(|(region, (place, area))| {
        let deeds = match tool {
            PointerTool::Cut | PointerTool::Join(_) => Vec::from_iter(cut_off(region, world)),
            PointerTool::Crash => crashes(region, world),
            PointerTool::Restart => restarts(region, world),
            PointerTool::Point | PointerTool::Drop => Vec::new(),
        };
        let menu = deeds.is_empty().then(|| id(region));
        let onclick = match menu.clone() {
            Some(id) => Callback::from(move |event| _ = put_under_button(&id, &event)),
            None => emits(act, Action::DoAll(deeds)),
        };
        let [x, y, width] = [area.left, area.top, area.width()].map(|side| px(side.into()));
        html! {
            <foreignObject {x} {y} {width} height={px(NAME.into())}>
                <button xmlns="http://www.w3.org/1999/xhtml" class="region-button" type="button" aria-label={format!("Region {}", place.name)} popovertarget={menu} {onclick}>
                    { icon("#i-down") }
                </button>
            </foreignObject>
        }
    });
    let menus = places.iter().enumerate().map(|(region, place)| {
        html! {
            <div class="region-menu" id={id(region)} popover="auto" role="group" aria-label={place.name.clone()}>
                <p class="menu-head menu-title">{ &place.name }</p>
                { items(region, &id(region), *seconds, world, act) }
                { length(&seconds) }
            </div>
        }
    });
    html! {
        <>
            <svg class="region-buttons" viewBox={view_box(arranged.stage.right, arranged.stage.bottom)} role="none">{ for buttons }</svg>
            { for menus }
        </>
    }
}

fn menu(id: &str) -> Option<HtmlElement> {
    page::all(&format!("#{id}")).pop()?.dyn_into().ok()
}

/// Nothing inside an SVG can be a popover's anchor, so the styles are told where the button is.
fn put_under_button(id: &str, event: &MouseEvent) -> Option<()> {
    let button = event.target_dyn_into::<Element>()?.closest("button").ok()??;
    let bounds = button.get_bounding_client_rect();
    let style = menu(id)?.style();
    style.set_property("--left", &format!("{}px", px(bounds.left()))).ok()?;
    style.set_property("--top", &format!("{}px", px(bounds.bottom()))).ok()
}

fn items(region: usize, id: &str, seconds: u64, world: &World, act: &Callback<Action>) -> Html {
    let item = |words: String, tone: Option<&'static str>, action: Action| {
        // The action may take the button away, too early for it to close the menu by an attribute.
        let id = id.to_owned();
        let onclick = act.reform(move |_| {
            let _ = menu(&id).map(|menu| menu.hide_popover());
            action.clone()
        });
        html! {
            <button key={words.clone()} class="menu-item" type="button" data-tone={tone} {onclick}>
                { words }
            </button>
        }
    };
    let mut items = Vec::new();
    let mut offer = |verb: &str, faults: Vec<Intervention>, can_time: bool| {
        if can_time && !faults.is_empty() {
            let timed = Action::DoFor(faults.clone(), seconds * 1_000_000);
            items.push(item(format!("{verb} for {seconds} s"), Some("fault"), timed));
        }
        if !faults.is_empty() {
            items.push(item(
                format!("{verb} until repaired"),
                Some("fault"),
                Action::DoAll(faults),
            ));
        }
    };
    // The end of a timed cut heals all cuts, so it has to be the only one.
    offer("Cut off", Vec::from_iter(cut_off(region, world)), !world.has_cuts());
    offer("Crash", crashes(region, world), true);

    if world.has_cuts() {
        items.push(item(
            "Heal all cuts".to_owned(),
            None,
            Action::Do(Intervention::Do(Choice::Heal)),
        ));
    }
    let down = restarts(region, world);
    if !down.is_empty() {
        items.push(item("Restart".to_owned(), None, Action::DoAll(down)));
    }
    html! { <div class="menu-list">{ for items }</div> }
}

/// The field for the length of a timed fault. While it holds no such length, the last one counts.
fn length(seconds: &UseStateHandle<u64>) -> Html {
    let setter = seconds.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value();
        if let Ok(seconds @ 1..) = typed.trim().parse::<u64>() {
            setter.set(seconds.min(SECONDS.1));
        }
    });
    html! {
        <label class="region-length">
            { "A timed fault lasts" }
            <input class="field" type="number" min="1" max={SECONDS.1.to_string()} placeholder={seconds.to_string()} {oninput}/>
            { "s" }
        </label>
    }
}
