//! The items of a checklist with their sentences, and the button that hands in.

use super::session::Session;
use crate::class::catalog::Kind;
use crate::class::checklist::{Line, SENTENCE_CHARS_MAX};
use crate::class::{duration, hand_in};
use crate::scenario::words::count;
use crate::ui::markup::alert;
use crate::ui::svg::icon;
use crate::ui::{files, memory, page};
use std::rc::Rc;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

const UNSAVED: &str = "This browser blocks storage for this site, or it is full. Your work is lost when you leave this page, so allow storage first.";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub session: Rc<Session>,
}

/// Draws the calling component again whenever the work changes.
#[hook]
pub fn use_changes(session: &Rc<Session>) {
    let redraw = use_force_update();
    use_effect_with(Rc::clone(session), move |session| {
        let listeners = session.subscribe(Callback::from(move |()| redraw.force_update()));
        move || drop(listeners)
    });
}

/// Where the student does an item.
pub fn address(session: &Session, line: &Line<'_>) -> String {
    page::root() + &line.offer.address(&session.list().work.name)
}

/// The id of the field for an item's sentence.
pub fn sentence_id(index: usize) -> String {
    format!("sentence-{}", index + 1)
}

pub fn items(session: &Rc<Session>) -> Html {
    let list = session.list();
    html! {
        <>
            if session.is_unsaved.get() { { alert(UNSAVED) } }
            <ol class="checklist">{ for list.lines().enumerate().map(|(index, line)| item(session, index, &line)) }</ol>
        </>
    }
}

fn item(session: &Rc<Session>, index: usize, line: &Line<'_>) -> Html {
    let offer = line.offer;
    let variant =
        offer.variant(&session.list().work.name).map(|index| format!("variant {}", index + 1));
    let about = [
        Some(offer.kind.label().to_owned()),
        variant,
        Some(offer.place.clone()),
        Some(duration(offer.minutes)),
    ];
    let about = about.into_iter().flatten().collect::<Vec<_>>().join(" \u{b7} ");
    let oninput = {
        let (session, key) = (Rc::clone(session), offer.key.clone());
        move |event: InputEvent| {
            let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
            session.change(|list| list.work.item(&key).sentence = text);
        }
    };
    html! {
        <li data-done={line.is_done().then_some("")}>
            <span class="checklist-mark num" aria-hidden="true">if line.is_done() { { icon("#i-check") } } else { { index + 1 } }</span>
            <div>
                if offer.kind == Kind::Gone {
                    <p>{ "This version of the site does not have this item. Reload the page, or tell your teacher." }</p>
                } else {
                    <a href={address(session, line)}><bdi>{ &offer.title }</bdi>if line.is_done() { <span class="sr-only">{ ", done" }</span> }</a>
                    <small>{ about }</small>
                }
                { for remark(session, line).map(|words| html! { <p class="checklist-remark">{ words }</p> }) }
                if let Some(asks) = line.asks {
                    <label for={sentence_id(index)} dir="auto">{ asks }</label>
                    <textarea class="field" id={sentence_id(index)} rows="2" dir="auto" maxlength={SENTENCE_CHARS_MAX.to_string()} value={line.sentence.to_owned()} {oninput}/>
                }
            </div>
        </li>
    }
}

/// What an item that is begun still lacks.
fn remark(session: &Session, line: &Line<'_>) -> Option<String> {
    let (offer, list) = (line.offer, session.list());
    let attempt = list.work.items.get(&offer.key).cloned().unwrap_or_default();
    let words = match offer.kind {
        _ if line.is_done() => return None,
        _ if line.is_solved => "Solved. Only your sentence is missing.",
        Kind::Experiment if memory::load(&offer.slug).reached.contains_key(&offer.id) => {
            "You reached this goal outside the assignment. Do it once more, so that your run is recorded."
        }
        Kind::Question if attempt.answer.is_some() => "Not right yet. Try again.",
        Kind::Task if !attempt.script.is_empty() => {
            "Your draft will be handed in. Press Check until it passes."
        }
        Kind::Outage if !attempt.steps.is_empty() || !attempt.run.is_empty() => {
            let is_seen = |step: &&String| attempt.steps.contains(step);
            let fixes = offer.steps.iter().skip(1).filter(|step| !is_seen(step)).count();
            let left = [
                offer
                    .steps
                    .first()
                    .filter(|end| !is_seen(end))
                    .map(|_| "watch the story to its end".to_owned()),
                (attempt.run.is_empty() && !offer.criteria.is_empty())
                    .then(|| "restore the service".to_owned()),
                (fixes > 0).then(|| format!("try {fixes} more of the fixes")),
            ];
            return Some(format!(
                "Still to do: {}.",
                left.into_iter().flatten().collect::<Vec<_>>().join(", ")
            ));
        }
        _ => return None,
    };
    Some(words.to_owned())
}

/// Saves the hand-in, and says what to do with it.
#[component]
pub fn HandIn(Props { session }: &Props) -> Html {
    let said = use_state(Html::default);
    let onclick = {
        let (session, said) = (Rc::clone(session), said.setter());
        move |_| {
            session.change(|_| ());
            let list = session.list();
            let name = hand_in::file_name(&list.work, &list.assignment);
            let open = (list.offers.len() - list.done()) as u64;
            let rest = match open {
                0 => String::new(),
                _ => {
                    format!(" It lacks {}. You can go on, and hand in again.", count(open, "item"))
                }
            };
            said.set(match files::download(&name, "application/json", &hand_in::write(&list.work)) {
                Ok(()) => html! {
                    <p class="notice"><span>{ "Saved as " }<b><bdi>{ name }</bdi></b>{ " in your downloads. Nothing was sent: give this file to your teacher." }{ rest }</span></p>
                },
                Err(why) => alert(why),
            });
        }
    };
    html! {
        <div class="hand-in">
            <button class="btn btn-main" id="hand-in" type="button" {onclick}>{ icon("#i-download") }{ "Hand in" }</button>
            <div role="status">{ (*said).clone() }</div>
        </div>
    }
}
