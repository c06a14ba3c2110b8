//! What stands in place of the caption during a walkthrough. Back and Next keep their places.

use super::{outage, task};
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, Dock, Walking};
use presenter::controller::Controller;
use presenter::controller::walkthrough::{Subject, Walkthrough};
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
    let walk = state.walkthrough.as_ref()?;
    let strip = match walk.subject {
        Subject::Tour { asks: true } => return outage::bet(state, act),
        Subject::Tour { .. } => outage::strip(state, act).or_else(|| tour(state, walk, act)),
        Subject::Why { .. } => why(state, walk, act),
        Subject::Found => found(state, walk, act),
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
            <p class="tour-say" role="status">{ say }</p>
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

fn tour(state: &Controller, walk: &Walkthrough, act: &Callback<Action>) -> Option<Strip> {
    let first = state.lesson.experiments.first().filter(|_| walk.is_at_end());
    let onward = first.map(|first| {
        let href = format!("#experiment-{}", first.id);
        // The experiment is in the text, so on a phone the playground collapses to reveal it.
        let onclick = emits(act, Action::Dock(Dock::Bar));
        html! { <a class="btn btn-main tour-on" id="tour-next" {href} {onclick}>{ "First experiment" }</a> }
    });
    Some(Strip {
        name: "Two-minute tour",
        at: format!("{} of {}", walk.index + 1, walk.stops.len()),
        say: html! { &walk.stop()?.say },
        onward,
        leave: leave("Take over", act),
    })
}

fn why(state: &Controller, walk: &Walkthrough, act: &Callback<Action>) -> Option<Strip> {
    let href = format!("#experiment-{}-happened", state.experiment()?.0.id);
    let to = act.clone();
    // The explanation is in the text, so on a phone the playground collapses to reveal it.
    let onclick = move |_| {
        to.emit(Action::Walk(Walking::Leave));
        to.emit(Action::Dock(Dock::Bar));
    };
    let read_on = html! { <a class="btn btn-main task-why" id="tour-next" {href} {onclick}>{ "Read on" }</a> };

    let lead = if walk.shows_rule() { "The same moment, with the rule on. " } else { "" };
    Some(Strip {
        name: "Why it happened",
        at: format!("{} of {}", walk.index + 1, walk.stops.len()),
        say: html! { <><b>{ lead }</b>{ &walk.stop()?.say }</> },
        onward: walk.is_at_end().then_some(read_on),
        leave: leave("Close", act),
    })
}

fn found(state: &Controller, walk: &Walkthrough, act: &Callback<Action>) -> Option<Strip> {
    let stop = walk.stop()?;
    let reached = state.experiment().filter(|_| state.is_search_reached());
    Some(Strip {
        name: "The run that was found",
        at: format!("{} of {}", walk.index, walk.stops.len() - 1),
        say: html! { <>{ &stop.say }{ " " }<b>{ &stop.means }</b></> },
        onward: None,
        leave: reached
            .map(|(experiment, attempt)| task::why(experiment, attempt, act))
            .unwrap_or_default(),
    })
}
