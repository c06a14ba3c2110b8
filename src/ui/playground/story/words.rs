//! A story's sentence, and the buttons below it.

use super::ending;
use crate::lessons::mention::Roster;
use crate::lessons::order;
use crate::lessons::story::Way;
use crate::ui::playground::caption::mentions;
use crate::ui::widgets::markup::emits;
use crate::ui::widgets::svg::icon;
use presenter::action::{Action, Walking};
use presenter::controller::{Controller, StoryStep};
use yew::prelude::*;

pub fn view(state: &Controller, shown: &StoryStep<'_>, act: &Callback<Action>) -> Html {
    let roster = Roster::of(state.session().run.timeline.borrow().clock().world());
    let mut seen = Vec::new();
    let mut marked = |text: &str| -> Html {
        let piece = |(index, piece): (usize, &str)| match index % 2 {
            0 => mentions(piece, roster, &mut seen),
            _ => html! { <dfn>{ piece }</dfn> },
        };
        text.split("**").enumerate().map(piece).collect()
    };
    let lead = marked(&shown.step.lead);
    let say = marked(shown.say);
    let verdict = shown.verdict.map(|(words, is_right)| {
        html! { <><b class="story-verdict" data-right={is_right.to_string()}>{ words }</b>{ " " }</> }
    });
    let echo = shown.taken.as_ref().filter(|_| !shown.has_arrived && shown.step.lead.is_empty());
    let key = format!("trail {}", state.trail().text());

    html! {
        <div class="story-words">
            <p class="story-again" data-shown={(shown.starts_again && shown.step.table.is_empty()).then_some("")}>
                { icon("#i-reset") }{ "Starting again" }
            </p>
            <p class="story-say" id="story-say" tabindex="-1">
                <span {key}>
                    if let Some(taken) = echo { <span class="story-echo">{ taken }</span> }
                    { lead }{ " " }
                    // It keeps its room while it is hidden, so that the words before it stay in place.
                    <span class="story-result" data-says={shown.has_arrived.then_some("")}>{ for verdict }{ say }</span>
                </span>
            </p>
            if !shown.has_arrived {
                <button class="btn btn-quiet story-skip" id="tour-next" type="button" onclick={emits(act, Action::Walk(Walking::Next))}>{ "Skip" }</button>
            } else if shown.ways.is_empty() {
                <div class="story-ways" key="ending">{ ending::view(state, act) }</div>
            } else {
                <div class="story-ways" key={state.trail().text().len()}>{ ways(state, shown, act) }</div>
            }
        </div>
    }
}

fn ways(state: &Controller, shown: &StoryStep<'_>, act: &Callback<Action>) -> Html {
    let mut ways = shown.ways.clone();
    if shown.step.asks() {
        let id = format!("{} {}", state.lesson().slug, shown.step.number);
        let shuffled = order::shown(&id, &shown.ways, |(_, way)| &way.label);
        ways = shuffled.into_iter().map(|(_, way)| *way).collect();
    }

    let id = (ways.len() == 1).then_some("tour-next");
    let button = |(position, way): (usize, &Way)| {
        // The picture leads to a move, and its button only stands by.
        let class = if way.hand.is_some() { "btn" } else { "btn btn-main" };
        let act = act.clone();
        let onclick = move |click: MouseEvent| {
            // The second click of a double click would land on the next step's button.
            if click.detail() != 2 {
                act.emit(Action::Walk(Walking::Take(position)));
            }
        };
        html! { <button {class} {id} type="button" data-position={position.to_string()} {onclick}>{ &way.label }</button> }
    };
    ways.into_iter().map(button).collect()
}
