//! An exercise of an assignment: the student's own instance, or for the teacher a student's answers.

use super::card::{Card, Entered, Try};
use super::frame::Frame;
use super::invitation::NOT_LOADED;
use super::kept::Kept;
use super::loading;
use crate::class::assignment;
use crate::class::exercise::{ANSWERS_PREFIX, ITEM_PREFIX, Problem, read_answers};
use crate::exercises::Instance;
use crate::lessons::path;
use crate::lessons::work::Answered;
use crate::ui::browser::{assigned, page};
use crate::ui::pages::start::Parts;
use std::rc::Rc;
use yew::prelude::*;

const UNKNOWN: &str =
    "This address names no exercise that the site has. Open it again from your assignment.";

/// The error is a sentence.
pub async fn open(parts: &'static Parts, fragment: String) -> Result<Html, String> {
    if let Some(link) = fragment.strip_prefix(ANSWERS_PREFIX) {
        return handed_in(parts, link).await;
    }
    match fragment.strip_prefix(ITEM_PREFIX) {
        Some(key) => own(parts, Problem::from_key(key).ok_or(UNKNOWN)?).await,
        None => Ok(html! { <p>{ back() }</p> }),
    }
}

async fn own(parts: &'static Parts, problem: Problem) -> Result<Html, String> {
    let topics = loading::topics(parts, problem.family.topics).await.ok_or(NOT_LOADED)?;
    let student = assigned::observer().and_then(|observer| observer.exercise(&problem.key()));
    let Some((name, stored)) = student else {
        return Ok(sample(parts, problem, problem.instance_for("", &topics)?));
    };

    let answered = problem.resume(&name, stored.clone(), &topics)?;
    if stored.as_ref() != Some(&answered) {
        // The student may work on paper, and come back to a site whose generator has changed.
        store(problem, &answered);
    }

    let exercise = Rc::new(Instance::from_link(&answered.instance)?.pose(&topics)?);
    let link = answered.instance.clone();
    let entered = match Kept::recall(&link).entered {
        unchecked if !unchecked.answers.is_empty() => unchecked,
        _ => Entered::tried(answered.answers.clone()),
    };
    let on_enter = keep_until_checked(link.clone());
    let on_try = Callback::from(move |attempt: Try| record(problem, answered.clone(), attempt));

    let card = html! {
        <Card key={link} {exercise} {entered} {on_enter} {on_try} is_assigned=true>{ back() }</Card>
    };
    Ok(html! {
        <>
            { framed(&problem.title(), &name, card) }
            <p>{ "Any try counts, and Check saves it. " }{ for lesson(problem) }</p>
        </>
    })
}

/// Checked answers are part of the student's stored work, which another tab may change.
fn keep_until_checked(name: String) -> Callback<Entered> {
    Callback::from(move |entered: Entered| {
        let entered = if entered.is_checked { Entered::default() } else { entered };
        // The page says that it is Check that saves.
        Kept { entered, ..Kept::default() }.keep(&name);
    })
}

fn record(problem: Problem, mut answered: Answered, attempt: Try) {
    answered.answers = attempt.answers;
    answered.is_right = attempt.is_right;
    store(problem, &answered);
}

fn store(problem: Problem, answered: &Answered) {
    if let Some(observer) = assigned::observer() {
        observer.answered(&problem.key(), answered);
    }
}

/// What a teacher sees who looks at an item of the draft.
fn sample(parts: &'static Parts, problem: Problem, instance: Instance) -> Html {
    let family = instance.family;
    html! {
        <>
            <h2 class="sr-only">{ "A sample" }</h2>
            <Frame {parts} {family} linked={Some(instance)} sample_of={Some(problem)} label="Not handed in"/>
            <p>{ "No open assignment has this exercise, so this is a sample. To get your own, open your teacher's link first." }</p>
        </>
    }
}

async fn handed_in(parts: &Parts, link: &str) -> Result<Html, String> {
    let (name, instance, answers) = read_answers(link)?;
    let topics = loading::topics(parts, instance.family.topics).await.ok_or(NOT_LOADED)?;
    let exercise = Rc::new(instance.pose(&topics)?);

    let card = html! { <Card {exercise} entered={Entered::tried(answers)} on_try={Callback::<Try>::noop()}/> };
    Ok(html! {
        <>
            { framed(instance.family.title, &name, card) }
            <p>{ "These answers were handed in. Nothing that you do here changes the grade." }</p>
        </>
    })
}

fn framed(title: &str, name: &str, card: Html) -> Html {
    html! {
        <section class="exercise">
            <header class="exercise-head"><h2>{ title }</h2><bdi>{ name }</bdi></header>
            { card }
        </section>
    }
}

fn back() -> Html {
    html! { <a class="btn" href={page::root() + assignment::PAGE}>{ "Back to the assignment" }</a> }
}

fn lesson(problem: Problem) -> Option<Html> {
    let slug = problem.family.lessons.first()?;
    let href = format!("{}{}#exercise-{}", page::root(), path::address(slug), problem.family.id);
    Some(html! { <a {href}>{ "The lesson has others to practice on, with solutions." }</a> })
}
