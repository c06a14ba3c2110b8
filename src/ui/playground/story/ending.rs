//! The three ways on from the end of a story.

use crate::lessons::path;
use crate::lessons::story::ADDRESS;
use crate::ui::browser::page;
use crate::ui::playground::presenting;
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, Walking};
use presenter::controller::Controller;
use yew::prelude::*;

pub fn view(state: &Controller, act: &Callback<Action>) -> Html {
    let button = |class: &'static str, words: &'static str, walking| {
        html! { <button {class} type="button" onclick={emits(act, Action::Walk(walking))}>{ words }</button> }
    };
    let slug = &state.lesson().slug;
    let mut from_here = path::lessons().skip_while(|stop| stop.slug != slug);
    let next = from_here.nth(1).filter(|next| path::find(next.slug).is_some());

    let (onward, text) = match (presenting::onward(state, 0, "First experiment", act), next) {
        (Some(experiment), _) => (Some(experiment), None),
        (None, Some(next)) => {
            let href = format!("{}{}{ADDRESS}", page::root(), path::address(next.slug));
            let link = html! { <a class="btn btn-main story-next" id="tour-next" {href} title={next.title}>{ "Next story" }</a> };
            (Some(link), Some("btn story-text"))
        }
        (None, None) => (None, Some("btn btn-main story-text")),
    };
    html! {
        <>
            { for onward }
            { for text.map(|class| button(class, "Read the lesson", Walking::Close)) }
            { button("btn", "Free play", Walking::Leave) }
        </>
    }
}
