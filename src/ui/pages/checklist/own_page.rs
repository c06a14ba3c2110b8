//! The page that an assignment's link opens: the student's name, and then the checklist.

use super::list::{self, HandIn, use_changes};
use super::moving::Moving;
use super::naming::{Naming, Step};
use super::session::Session;
use crate::class::assignment::PREFIX;
use crate::class::{Assignment, Catalog, catalog, duration};
use crate::lessons::work::Work;
use crate::scenario::words::count;
use crate::ui::browser::{backup, memory, page, students};
use crate::ui::widgets::deleting::Deleting;
use crate::ui::widgets::markup::alert;
use gloo::events::EventListener;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub catalog: Rc<Catalog>,
}

/// The assignment of the address, or else the open one. The error is a sentence.
fn open(catalog: &Catalog, fragment: &str) -> Result<Option<Rc<Session>>, String> {
    let work = match fragment.starts_with(PREFIX) {
        true => Some(Work::new(Assignment::decode(fragment)?.encode())),
        false => memory::assigned().iter().find_map(|id| memory::load_work(id)),
    };
    let session = work.map(|work| Session::open(catalog, work)).transpose()?;
    if let Some(session) =
        session.as_ref().filter(|session| memory::assigned().contains(&session.id))
    {
        session.resume();
    }
    Ok(session)
}

#[component]
pub fn OwnPage(Props { catalog }: &Props) -> Html {
    let session = use_state(|| open(catalog, &page::fragment()));
    let heading = use_state(|| "No assignment is open");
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
        let heading = heading.setter();
        Callback::from(move |done| {
            heading.set(done);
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
                Ok(None) => html! { <><h1>{ *heading }</h1><p>{ "Open the link that your teacher gave you." }</p></> },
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
    /// Closes it, with a heading that says why.
    dismiss: Callback<&'static str>,
}

#[component]
fn Opened(OpenedProps { session, dismiss }: &OpenedProps) -> Html {
    use_changes(session);
    let step = use_state(|| {
        let is_dismissed =
            !session.list().work.name.is_empty() && !memory::assigned().contains(&session.id);
        is_dismissed.then_some(Step::Returning)
    });
    let list = session.list();
    let (assignment, name, all) = (&list.assignment, &list.work.name, list.offers.len());
    let takes = duration(catalog::minutes(assignment, &list.offers));
    let go = use_callback(step.setter(), |next, step| step.set(next));
    let asked = (*step).clone().or(name.is_empty().then_some(Step::Name));

    html! {
        <>
            <p class="label">{ format!("Assignment \u{b7} {} \u{b7} about {takes}", count(all as u64, "item")) }</p>
            <h1 dir="auto">{ &assignment.title }</h1>
            if !assignment.note.is_empty() { <p class="assignment-note" dir="auto">{ &assignment.note }</p> }
            if let Some(step) = asked {
                <Naming session={session} {step} {go}/>
            } else {
                <p class="assignment-who">
                    <b><bdi>{ name }</bdi></b>{ format!(": {} of {all} done. ", list.done()) }
                    <button class="link-btn" type="button" onclick={go.reform(|_| Some(Step::Name))}>{ "Change the name" }</button>
                    { " \u{b7} " }
                    <button class="link-btn" type="button" onclick={go.reform(|_| Some(Step::OtherName))}>{ "I am somebody else" }</button>
                </p>
                { list::items(session) }
                <HandIn session={session}/>
                <p class="assignment-help">
                    { "Read the text that leads up to each item. The checklist follows you: look for its flag at the top of each page. Your work is stored only in this browser, so keep a copy. " }
                    { "The hand-in holds your name, runs, scripts, first bets, answers, and sentences. A lost bet or a wrong first answer costs nothing." }
                </p>
            }
            if step.is_none() {
                <Moving session={session}/>
                if !name.is_empty() { <Finishing session={session} {dismiss}/> }
            }
        </>
    }
}

#[component]
fn Finishing(OpenedProps { session, dismiss }: &OpenedProps) -> Html {
    let is_asking = use_state(|| false);
    let ask = use_callback(is_asking.setter(), |_, is_asking| is_asking.set(true));
    let id = session.id.clone();
    let on_dismiss = dismiss.reform(move |_| {
        memory::assign(&id, false);
        "The assignment is put away"
    });
    let on_answer = {
        let dismiss = dismiss.clone();
        let is_asking = is_asking.setter();
        move |removes| {
            is_asking.set(false);
            if removes {
                students::remove();
                dismiss.emit("Your work is removed from this browser");
            }
        }
    };
    let asks = || {
        let assignments = count(memory::load_works().len() as u64, "assignment");
        format!(
            "Delete {}'s work on {assignments} from this browser, with all scripts, answers, puzzle scores, and reached goals?",
            session.list().work.name
        )
    };

    html! {
        <section class="assignment-more">
            <h2>{ "Finished?" }</h2>
            <p>{ "Put the assignment away, and its checklist no longer follows you. Your work is kept. On a shared computer, remove it before you leave." }</p>
            <div class="share-row">
                <button class="btn" type="button" onclick={on_dismiss}>{ "Put this assignment away" }</button>
                <button class="btn" type="button" onclick={ask}>{ "Remove my work" }</button>
            </div>
            if *is_asking { <Deleting asks={asks()} yes="Delete my work" save={|()| backup::save()} {on_answer}/> }
        </section>
    }
}
