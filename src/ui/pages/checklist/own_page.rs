//! The page that an assignment's link opens: the student's name, and then the checklist.

use super::list::{self, HandIn, use_changes};
use super::moving::Moving;
use super::session::Session;
use crate::class::assignment::PREFIX;
use crate::class::checklist::NAME_CHARS_MAX;
use crate::class::{Assignment, Catalog, catalog, duration};
use crate::lessons::work::Work;
use crate::scenario::words::count;
use crate::ui::browser::{memory, page};
use crate::ui::widgets::markup::alert;
use gloo::events::EventListener;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub catalog: Rc<Catalog>,
}

/// The assignment of the address, or else the open one. The error is a sentence.
fn open(catalog: &Catalog, fragment: &str) -> Result<Option<Rc<Session>>, String> {
    let work = match fragment.starts_with(PREFIX) {
        true => Some(Work::new(Assignment::decode(fragment)?.encode())),
        false => memory::assigned().and_then(|id| memory::load_work(&id)),
    };
    let session = work.map(|work| Session::open(catalog, work)).transpose()?;
    session.iter().for_each(|session| session.resume());
    Ok(session)
}

#[component]
pub fn OwnPage(Props { catalog }: &Props) -> Html {
    let session = use_state(|| open(catalog, &page::fragment()));
    use_effect_with((), {
        let (session, catalog) = (session.setter(), Rc::clone(catalog));
        move |()| {
            let reopen = move |_: &Event| session.set(open(&catalog, &page::fragment()));
            let listener =
                page::window().map(|window| EventListener::new(&window, "hashchange", reopen));
            move || drop(listener)
        }
    });
    let dismiss = {
        let session = session.setter();
        Callback::from(move |_| {
            memory::assign(None);
            // So that its link can be followed again.
            page::forget_fragment();
            session.set(Ok(None));
            page::all("#main").iter().for_each(web_sys::Element::scroll_into_view);
        })
    };
    let open_id = session.as_ref().ok().and_then(Option::as_ref).map(|session| session.id.as_str());
    html! {
        <>
            { match &*session {
                Ok(Some(session)) => html! { <Opened key={session.id.clone()} session={session} {dismiss}/> },
                Ok(None) => html! { <><h1>{ "No assignment is open" }</h1><p>{ "Open the link that your teacher gave you." }</p></> },
                Err(why) => html! { <><h1>{ "This assignment can't be opened" }</h1>{ alert(why.clone()) }</> },
            } }
            { others(open_id) }
        </>
    }
}

/// The other assignments that this browser has work on.
fn others(open_id: Option<&str>) -> Html {
    let works = memory::load_works();
    let others = works.iter().filter(|(id, _)| Some(id.as_str()) != open_id);
    let mut links: Vec<(String, &String)> = others
        .filter_map(|(_, work)| {
            Some((Assignment::decode(&work.assignment).ok()?.title, &work.assignment))
        })
        .collect();
    links.sort();
    html! {
        if !links.is_empty() {
            <h2>{ "Other assignments in this browser" }</h2>
            <ul>{ for links.into_iter().map(|(title, link)| html! { <li><a href={format!("{PREFIX}{link}")}><bdi>{ title }</bdi></a></li> }) }</ul>
        }
    }
}

#[derive(Properties, PartialEq)]
struct OpenedProps {
    session: Rc<Session>,
    dismiss: Callback<MouseEvent>,
}

#[component]
fn Opened(OpenedProps { session, dismiss }: &OpenedProps) -> Html {
    use_changes(session);
    let is_renaming = use_state(|| false);
    let list = session.list();
    let (assignment, name, all) = (&list.assignment, &list.work.name, list.offers.len());
    let takes = duration(catalog::minutes(assignment, &list.offers));
    let rename = |is_renaming_now: bool| {
        let is_renaming = is_renaming.setter();
        Callback::from(move |()| is_renaming.set(is_renaming_now))
    };
    html! {
        <>
            <p class="label">{ format!("Assignment \u{b7} {} \u{b7} about {takes}", count(all as u64, "item")) }</p>
            <h1 dir="auto">{ &assignment.title }</h1>
            if !assignment.note.is_empty() { <p class="assignment-note" dir="auto">{ &assignment.note }</p> }
            if name.is_empty() || *is_renaming {
                <NameForm session={session} on_done={rename(false)}/>
            } else {
                <p class="assignment-who">
                    <b><bdi>{ name }</bdi></b>{ format!(": {} of {all} done. ", list.done()) }
                    <button class="link-btn" type="button" onclick={rename(true).reform(drop)}>{ "Change the name" }</button>
                </p>
            }
            if !name.is_empty() {
                { list::items(session) }
                <HandIn session={session}/>
                <p class="assignment-help">
                    { "Read the text that leads up to each item. The checklist follows you: look for its flag at the top of each page. Your work stays in this browser, so you can stop and come back. " }
                    { "The hand-in holds your name, runs, scripts, first bets, answers, and sentences. A lost bet or a wrong first answer costs nothing." }
                </p>
            }
            <Moving session={session}/>
            if !name.is_empty() {
                <section class="assignment-more">
                    <h2>{ "Finished?" }</h2>
                    <p>{ "Then the checklist need not follow you any longer. Your work is kept." }</p>
                    <button class="btn" type="button" onclick={dismiss}>{ "Put this assignment away" }</button>
                </section>
            }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct NameProps {
    session: Rc<Session>,
    on_done: Callback<()>,
}

#[component]
fn NameForm(NameProps { session, on_done }: &NameProps) -> Html {
    let (field, mistake) = (use_node_ref(), use_state(|| None));
    let name = session.list().work.name.clone();
    use_effect_with((), {
        let (field, name) = (field.clone(), name.clone());
        move |()| {
            // A student who has done an earlier assignment need not type it again.
            let earlier =
                || memory::assigned().and_then(|id| memory::load_work(&id)).map(|work| work.name);
            if let Some(input) = field.cast::<HtmlInputElement>() {
                input.set_value(
                    &Some(name)
                        .filter(|name| !name.is_empty())
                        .or_else(earlier)
                        .unwrap_or_default(),
                );
                page::focus(&input);
            }
            || page::all(".checklist a").iter().take(1).for_each(page::focus)
        }
    });
    let onsubmit = {
        let (session, field, mistake, on_done) =
            (Rc::clone(session), field.clone(), mistake.setter(), on_done.clone());
        move |event: SubmitEvent| {
            event.prevent_default();
            let typed =
                field.cast::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default();
            let named = session.change(|list| list.rename(&typed));
            if named.is_ok() {
                session.resume();
                on_done.emit(());
            }
            mistake.set(named.err());
        }
    };
    html! {
        <form class="assignment-name" {onsubmit}>
            <label class="label" for="student-name">{ "Your name" }</label>
            <div>
                <input class="field" id="student-name" ref={field} autocomplete="name" dir="auto" maxlength={NAME_CHARS_MAX.to_string()} aria-describedby="student-name-help"/>
                <button class="btn btn-main">{ if name.is_empty() { "Start" } else { "Keep this name" } }</button>
            </div>
            { for mistake.map(|why: &'static str| alert(why)) }
            <p class="assignment-help" id="student-name-help">
                { "As your teacher knows it. It goes only into the file that you hand in. It also chooses your variant of each puzzle, so keep to one spelling." }
            </p>
        </form>
    }
}
