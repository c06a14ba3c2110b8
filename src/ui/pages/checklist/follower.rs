//! The checklist on a page with a playground: a button in the header, a note when the student gets
//! further, and under the heading what the page's own item asks for.

use super::list::{self, HandIn, Props, use_changes};
use super::session::Session;
use crate::class::assignment::PAGE;
use crate::class::checklist::Line;
use crate::ui::browser::page;
use crate::ui::widgets::svg::icon;
use gloo::events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const POPOVER: &str = "checklist";
/// A student who scrolls this far has read on, in CSS pixels.
const READS_ON_PX: f64 = 400.0;

fn elements(selector: &str) -> impl Iterator<Item = HtmlElement> {
    page::all(selector).into_iter().filter_map(|one| one.dyn_into().ok())
}

/// After a link within the page, the checklist would cover the item.
fn make_room(event: MouseEvent) {
    if event.target_dyn_into::<Element>().and_then(|target| target.closest("a").ok()?).is_some() {
        // One that is closed stays so.
        elements("#checklist").for_each(|popover| _ = popover.hide_popover());
    }
}

fn scrolled_px() -> f64 {
    page::window().and_then(|window| window.scroll_y().ok()).unwrap_or_default()
}

/// A place for this page's items, after its heading.
fn place_in_text() -> Option<Element> {
    let place = page::document()?.create_element("div").ok()?;
    place.set_class_name("assigned-here");
    page::all(".lesson-head, .bench-head").first()?.after_with_node_1(&place).ok()?;
    Some(place)
}

#[component]
pub fn Follower(Props { session }: &Props) -> Html {
    use_changes(session);
    let (list, place, news) =
        (session.list(), use_memo((), |()| place_in_text()), use_state_eq(|| None));
    let stands: Vec<(bool, Option<String>)> =
        list.lines().map(|line| (line.is_solved, list::left(session, &line))).collect();
    let before = use_mut_ref(|| stands.clone());
    use_effect_with(stands, {
        let news = news.setter();
        move |stands| {
            let changed = stands
                .iter()
                .zip(before.replace(stands.clone()))
                .position(|(now, was)| *now != was);
            let began_px = scrolled_px();
            news.set(changed);
            let reads_on = move |_: &Event| {
                if (scrolled_px() - began_px).abs() > READS_ON_PX {
                    news.set(None);
                }
            };
            let listener =
                page::window().map(|window| EventListener::new(&window, "scroll", reads_on));
            move || drop(listener)
        }
    });
    let seen = use_callback(news.setter(), |_: MouseEvent, news| news.set(None));
    let (done, all) = (list.done(), list.offers.len());
    let here = list.lines().enumerate().filter(|(_, line)| session.is_here(line.offer)).filter_map(|(index, line)| {
        let left = list::left(session, &line)?;
        Some(html! { <p class="notice"><span><b>{ format!("Item {} of your assignment:", index + 1) }</b>{ format!(" {left}.") }</span></p> })
    });
    html! {
        <>
            <button class="btn" id="checklist-open" type="button" popovertarget={POPOVER} aria-label={format!("Assignment {done}/{all}")} onclick={&seen}>
                { icon(if done == all { "#i-check" } else { "#i-flag" }) }<span>{ "Assignment " }</span><b class="num">{ format!("{done}/{all}") }</b>
            </button>
            <section class="checklist-popover" id={POPOVER} popover="auto" aria-label="Your assignment" onclick={make_room}>
                <header>
                    <p><a href={page::root() + PAGE}><bdi>{ &list.assignment.title }</bdi></a><small><bdi>{ &list.work.name }</bdi>{ format!(": {done} of {all} done") }</small></p>
                    <button class="btn btn-quiet btn-icon" type="button" popovertarget={POPOVER} aria-label="Close the checklist">{ icon("#i-close") }</button>
                </header>
                { list::items(session) }
                <HandIn session={session}/>
            </section>
            <div role="status" onclick={make_room}>{ for news.map(|index| note(session, index, &seen)) }</div>
            { for (*place).clone().map(|place| create_portal(here.collect(), place)) }
        </>
    }
}

/// Says that an item has got further, and what comes next.
fn note(session: &Session, index: usize, seen: &Callback<MouseEvent>) -> Html {
    let list = session.list();
    let lines: Vec<Line<'_>> = list.lines().collect();
    let next = (index..lines.len()).chain(0..index).find(|at| !lines[*at].is_done());
    let opens = |words: &'static str, id: String| {
        let onclick = seen.reform(move |event| {
            // One that is open stays so.
            elements("#checklist").for_each(|popover| _ = popover.show_popover());
            page::focus_on(&id);
            event
        });
        html! { <button class="link-btn" type="button" {onclick}>{ words }</button> }
    };
    let number = index + 1;
    let (says, way_on) = match (next, list::left(session, &lines[index])) {
        (_, Some(left)) => (format!("Item {number}, still to do: "), format!("{left}.").into()),
        (Some(at), _) if lines[at].is_solved => (
            format!("Item {} needs only your explanation. ", at + 1),
            opens("Write your sentence", list::sentence_id(at)),
        ),
        (Some(at), _) => (
            format!("Item {number} is done. "),
            html! { <a href={list::address(session, &lines[at])} onclick={seen}>{ "Next: " }<bdi>{ &lines[at].offer.title }</bdi></a> },
        ),
        (None, _) => (
            "All items are done. ".to_owned(),
            opens("Open the checklist to hand in", "hand-in".to_owned()),
        ),
    };
    html! {
        <div class="checklist-news">
            { icon("#i-check") }
            <p><b>{ says }</b>{ way_on }</p>
            <button class="btn btn-quiet btn-icon" type="button" aria-label="Close the note" onclick={seen}>{ icon("#i-close") }</button>
        </div>
    }
}
