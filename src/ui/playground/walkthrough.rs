//! What stands in place of the caption during a walkthrough. Back and Next keep their places.

use super::{outage, presenting};
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, PhoneSheet, Walking};
use presenter::controller::walkthrough::Walkthrough;
use presenter::controller::{Controller, Overlay};
use presenter::time::format_time;
use yew::prelude::*;

/// What differs from one kind of walkthrough to another.
pub(super) struct Strip {
    /// Its name, for screen readers.
    pub name: &'static str,
    /// Where the reader is.
    pub at: String,
    /// The stop's sentence.
    pub say: Html,
    /// What takes the place of Next, if anything does.
    pub onward: Option<Html>,
    /// The way out.
    pub leave: Html,
}

/// The sentence and its navigation; `None` if the reader has the run.
pub fn view(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let strip = match &state.session().overlay {
        Overlay::Tour { asks: true, .. } => return outage::bet(state, act),
        Overlay::Tour { .. } => outage::strip(state, act),
        Overlay::Why { walk, is_of_goal, .. } => why(state, walk, *is_of_goal, act),
        Overlay::Found { walk, .. } => found(state, walk, act),
        Overlay::None | Overlay::Challenge | Overlay::Experiment(_) | Overlay::Copy { .. } => None,
    }?;

    let buttons = html! {
        <>
            { button("tour-back", "btn", "Back", state.can_go_back().then_some(Walking::Back), act) }
            { strip.onward.unwrap_or_else(|| next(state.can_go_on(), act)) }
            { strip.leave }
        </>
    };
    Some(frame(strip.name, strip.at, strip.say, buttons))
}

pub(super) fn frame(name: &'static str, at: String, say: Html, buttons: Html) -> Html {
    html! {
        <section class="caption tour" key="tour" aria-label={name}>
            <p class="tour-at num">{ at }</p>
            <p class="tour-say" data-says="">{ say }</p>
            <div class="tour-acts">{ buttons }</div>
        </section>
    }
}

/// A button that stays focusable when it has nothing to do.
pub(super) fn button(
    id: &'static str,
    class: &'static str,
    words: &'static str,
    walking: Option<Walking>,
    act: &Callback<Action>,
) -> Html {
    let is_off = walking.is_none().then_some("true");
    let onclick = walking.map(|walking| emits(act, Action::Walk(walking)));
    html! { <button {class} {id} type="button" aria-disabled={is_off} {onclick}>{ words }</button> }
}

pub(super) fn next(is_on: bool, act: &Callback<Action>) -> Html {
    button("tour-next", "btn btn-main", "Next", is_on.then_some(Walking::Next), act)
}

pub(super) fn leave(words: &'static str, act: &Callback<Action>) -> Html {
    button("tour-leave", "btn btn-quiet", words, Some(Walking::Leave), act)
}

fn why(
    state: &Controller,
    walk: &Walkthrough,
    is_of_goal: bool,
    act: &Callback<Action>,
) -> Option<Strip> {
    let stop = walk.stop()?;
    let experiment = state.experiment().filter(|_| is_of_goal && walk.is_at_end());
    Some(Strip {
        name: "Why it happened",
        at: format!("{} of {}", walk.index + 1, walk.stops.len()),
        say: html! {
            // A sentence is true only once the picture has come to its stop.
            if walk.has_arrived(state.session().run.now_us()) {
                if !stop.lead.is_empty() { <b>{ stop.lead }</b>{ " " } }
                { &stop.say }
                if !stop.means.is_empty() { { " " }<b>{ &stop.means }</b> }
            } else {
                { "Replaying\u{2026}" }
            }
        },
        onward: experiment.map(|(experiment, attempt)| {
            presenting::onward(state, attempt.index + 1, "Next experiment", act)
                .unwrap_or_else(|| read_on(&experiment.id, act))
        }),
        leave: leave("Close", act),
    })
}

/// The link to an experiment's moral. That is in the text, so on a phone the playground collapses.
fn read_on(id: &str, act: &Callback<Action>) -> Html {
    let href = format!("#experiment-{id}-happened");
    let to = act.clone();
    let onclick = move |_| {
        to.emit(Action::Walk(Walking::Leave));
        to.emit(Action::PhoneSheet(PhoneSheet::Collapsed));
    };
    html! { <a class="btn btn-main task-why" id="tour-next" {href} {onclick}>{ "Read on" }</a> }
}

fn found(state: &Controller, walk: &Walkthrough, act: &Callback<Action>) -> Option<Strip> {
    let is_met = state.experiment().is_some_and(|(experiment, _)| state.is_met(experiment));
    let is_won = is_met && walk.is_at_end() && !state.is_outage();
    let stop = walk.stop()?;

    let mut at = format!("{} of {}", walk.index, walk.stops.len() - 1);
    if walk.index > 0 && state.session().story().is_some_and(|story| story.is_timed()) {
        at = format!("{} · {at}", format_time(stop.time_us()));
    }
    Some(Strip {
        name: "The run that was found",
        at,
        say: html! { <>{ &stop.say }{ " " }<b>{ &stop.means }{ if is_won { " Goal reached." } else { "" } }</b></> },
        onward: None,
        leave: html! { <button class="btn" id="why" type="button" onclick={emits(act, Action::Why)}>{ "Why?" }</button> },
    })
}
