//! The questions at the end of a lesson: an answer is judged at once, and a wrong one offers the
//! run that shows why.
//!
//! The form is static HTML. Without this module, the reader can still reveal the answer.

use crate::lessons::frame::Frame;
use crate::lessons::progress::Progress;
use crate::lessons::{LessonData, Question};
use crate::ui::browser::page;
use crate::ui::widgets::markup::{emits, to_playground};
use crate::ui::widgets::svg::icon;
use gloo::events::EventListener;
use presenter::action::Action;
use presenter::controller::Controller;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

fn form(question: &Question) -> Option<Element> {
    page::document()?.get_element_by_id(&format!("question-{}", question.id))
}

/// The options, each with its written position, which is what gets stored.
fn options(question: &Question) -> impl Iterator<Item = (u8, Element)> + use<> {
    let buttons = page::all(&format!("#question-{} .choice", question.id));
    buttons.into_iter().filter_map(|one| Some((one.get_attribute("value")?.parse().ok()?, one)))
}

/// Shows what was answered in an earlier visit.
pub fn show(lesson: &LessonData, progress: &Progress) {
    for question in &lesson.questions {
        if let Some(answer) = progress.answers.get(&question.id) {
            judge(question, *answer);
        }
    }
}

/// Listens to the forms of the page.
pub fn listen(lesson: &Rc<LessonData>, act: &Callback<Action>) -> Vec<EventListener> {
    let mut listeners = Vec::new();
    for question in &lesson.questions {
        for (answer, option) in options(question) {
            let question = question.clone();
            let act = act.clone();
            listeners.push(EventListener::new(&option, "click", move |_| {
                judge(&question, answer);
                say(&question, answer);
                if answer != question.right {
                    // A right second try replaces the answer; this stays, for `assets/review.js`.
                    act.emit(Action::Answer(question.id.clone() + ":missed", answer));
                }
                act.emit(Action::Answer(question.id.clone(), answer));
            }));
        }
    }
    listeners
}

/// Marks the chosen answer as right or wrong. Only the right one opens the explanation, so that
/// the reader can try again.
fn judge(question: &Question, answer: u8) {
    let is_right = answer == question.right;

    // Attribute and element names here are valid ones, so none of this can fail.
    for (index, option) in options(question) {
        if let Ok(Some(old)) = option.query_selector(".choice-verdict") {
            old.remove();
        }
        let _ = option.remove_attribute("data-verdict");
        let _ = option.set_attribute("aria-pressed", &(index == answer).to_string());
        if index != answer {
            continue;
        }

        let _ = option.set_attribute("data-verdict", if is_right { "right" } else { "wrong" });
        if let Some(verdict) = page::document().and_then(|page| page.create_element("span").ok()) {
            verdict.set_class_name("choice-verdict");
            verdict.set_text_content(Some(if is_right { "✓ right" } else { "✗ try again" }));
            let _ = option.append_child(&verdict);
        }
    }

    let why = form(question).and_then(|form| form.query_selector("details").ok().flatten());
    if let Some(why) = why.filter(|_| is_right) {
        let _ = why.set_attribute("open", "");
    }
}

/// Announces to screen readers whether an answer is right.
fn say(question: &Question, answer: u8) {
    let Some(says) =
        form(question).and_then(|form| form.query_selector(".quiz-says").ok().flatten())
    else {
        return;
    };
    let verdict = if answer == question.right {
        "That is right. The explanation is open below."
    } else {
        "Not quite. Try again, or open the answer below."
    };
    says.set_text_content(Some(verdict));
}

/// Under each question that was answered wrongly: the run that shows why.
pub fn shows(state: &Controller, act: &Callback<Action>) -> Html {
    // Every question keeps its place in the list: a portal that moves to another form loses its listeners.
    let offers = state.lesson().questions.iter().map(|question| offer(state, question, act));
    html! { { for offers.map(Option::unwrap_or_default) } }
}

fn offer(state: &Controller, question: &Question, act: &Callback<Action>) -> Option<Html> {
    let answer = *state.progress().answers.get(&question.id)?;
    if answer == question.right || question.scenario.is_empty() {
        return None;
    }

    let action = match state.views().frame(&Frame::id_of_question(&question.id)) {
        Some(frame) => Action::OpenFrame(frame.id.clone()),
        None => Action::OpenNamed(question.scenario.clone()),
    };
    let offer = html! {
        <p class="quiz-shows"><button class="btn" type="button" onclick={emits(act, action)}>
            { icon("#i-play") }{ "Open the run that shows why" }
        </button>{ to_playground() }</p>
    };
    Some(create_portal(offer, form(question)?))
}
