//! The checklist on a page with a playground: a button in the header, and a note when an item is solved.

use super::list::{self, HandIn, Props, use_changes};
use super::session::Session;
use crate::class::assignment::PAGE;
use crate::class::checklist::Line;
use crate::ui::page;
use crate::ui::svg::icon;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

const POPOVER: &str = "checklist";

/// A link within the page would leave the checklist open.
fn close_after_link(event: MouseEvent) {
    let link = event.target_dyn_into::<Element>().and_then(|target| target.closest("a").ok()?);
    for popover in page::all("#checklist")
        .iter()
        .filter(|_| link.is_some())
        .filter_map(Element::dyn_ref::<HtmlElement>)
    {
        // One that is closed stays so.
        let _ = popover.hide_popover();
    }
}

#[component]
pub fn Follower(Props { session }: &Props) -> Html {
    use_changes(session);
    let list = session.list();
    let solved: Vec<bool> = list.lines().map(|line| line.is_solved).collect();
    // What was solved when the page opened, or when the student last closed the note.
    let known = use_state(|| solved.clone());
    let latest = solved.iter().zip(&*known).rposition(|(is, was)| *is && !was);
    let seen = {
        let (known, solved) = (known.setter(), solved.clone());
        Callback::from(move |_: MouseEvent| known.set(solved.clone()))
    };
    let (done, all) = (list.done(), list.offers.len());
    html! {
        <>
            <button class="btn" id="checklist-open" type="button" popovertarget={POPOVER} aria-label={format!("Assignment {done}/{all}")} onclick={&seen}>
                { icon(if done == all { "#i-check" } else { "#i-flag" }) }<span>{ "Assignment " }</span><b class="num">{ format!("{done}/{all}") }</b>
            </button>
            <section class="checklist-popover" id={POPOVER} popover="auto" aria-label="Your assignment" onclick={close_after_link}>
                <header>
                    <p><a href={page::root() + PAGE}><bdi>{ &list.assignment.title }</bdi></a><small><bdi>{ &list.work.name }</bdi></small></p>
                    <button class="btn btn-quiet btn-icon" type="button" popovertarget={POPOVER} aria-label="Close the checklist">{ icon("#i-close") }</button>
                </header>
                { list::items(session) }
                <HandIn session={session}/>
            </section>
            <div role="status">{ for latest.map(|index| news(session, index, &seen)) }</div>
        </>
    }
}

/// Says that an item counts, and what comes next.
fn news(session: &Session, index: usize, seen: &Callback<MouseEvent>) -> Html {
    let list = session.list();
    let lines: Vec<Line<'_>> = list.lines().collect();
    let next = (index..lines.len()).chain(0..index).find(|at| !lines[*at].is_done());
    let opens = |words: &'static str, id: String| {
        let onclick = seen.reform(move |event| {
            page::press("checklist-open");
            page::focus_on(&id);
            event
        });
        html! { <button class="link-btn" type="button" {onclick}>{ words }</button> }
    };
    let way_on = match next {
        Some(at) if lines[at].is_solved => opens("Write your sentence", list::sentence_id(at)),
        Some(at) => {
            html! { <a href={list::address(session, &lines[at])} onclick={seen}>{ "Next: " }<bdi>{ &lines[at].offer.title }</bdi></a> }
        }
        None => opens("All done: hand in", "hand-in".to_owned()),
    };
    html! {
        <div class="checklist-news">
            { icon("#i-check") }
            <p><b>{ format!("Item {} is solved. ", index + 1) }</b>{ way_on }</p>
            <button class="btn btn-quiet btn-icon" type="button" aria-label="Close the note" onclick={seen}>{ icon("#i-close") }</button>
        </div>
    }
}
