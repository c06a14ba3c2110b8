//! What stands in place of the caption while the page leads: a station of the tour, a stop of
//! "Why?", or a step of a run that a search has found.

use super::{outage, task};
use crate::ui::widgets::markup::emits;
use presenter::action::{Action, Dock, Touring};
use presenter::controller::Controller;
use presenter::controller::story::Story;
use yew::prelude::*;

/// The sentence and its navigation; `None` if the reader has the run.
pub fn strip(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let led = outage::strip(state, act).or_else(|| station(state, act)).or_else(|| why(state, act));
    led.or_else(|| Some(step(state, state.story()?, act)))
}

pub(super) fn frame(label: &'static str, at: String, say: Html, buttons: Html) -> Html {
    html! {
        <section class="caption tour" key="tour" aria-label={label}>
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
    action: Option<Action>,
    act: &Callback<Action>,
) -> Html {
    let is_off = action.is_none().then_some("true");
    html! { <button {class} {id} type="button" aria-disabled={is_off} onclick={action.map(|action| emits(act, action))}>{ words }</button> }
}

fn station(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let (lesson, at) = (&state.lesson, state.tour.index + 1);
    let station = state.tour.station(lesson)?;
    let buttons = html! {
        <>
            { button("tour-back", "btn", "Back", (at > 1).then_some(Action::Tour(Touring::Back)), act) }
            if let Some(first) = lesson.experiments.first().filter(|_| state.tour.is_at_end(lesson)) {
                // The experiment is in the text, so on a phone the playground collapses to reveal it.
                <a class="btn btn-main tour-on" id="tour-next" href={format!("#experiment-{}", first.id)} onclick={emits(act, Action::Dock(Dock::Bar))}>
                    { "To the first experiment" }
                </a>
            } else {
                { button("tour-next", "btn btn-main", "Next", Some(Action::Tour(Touring::Next)), act) }
            }
            { button("tour-leave", "btn btn-quiet", "Take over", Some(Action::Tour(Touring::TakeOver)), act) }
        </>
    };
    Some(frame(
        "Two-minute tour",
        format!("{at} of {}", lesson.tour.len()),
        html! { &station.say },
        buttons,
    ))
}

fn why(state: &Controller, act: &Callback<Action>) -> Option<Html> {
    let (why, (experiment, _)) = (state.why.as_ref()?, state.experiment()?);
    let ask = |touring| Some(Action::Why(touring));
    let to = act.clone();
    // The explanation is in the text, so on a phone the playground collapses to reveal it.
    let read_on = move |_| {
        to.emit(Action::Why(Touring::TakeOver));
        to.emit(Action::Dock(Dock::Bar));
    };
    let buttons = html! {
        <>
            { button("tour-back", "btn", "Back", ask(Touring::Back).filter(|_| why.index > 0), act) }
            if why.is_at_end() {
                <a class="btn btn-main task-why" id="tour-next" href={format!("#experiment-{}-happened", experiment.id)} onclick={read_on}>{ "Read on" }</a>
            } else {
                { button("tour-next", "btn btn-main", "Next", ask(Touring::Next), act) }
            }
            { button("tour-leave", "btn btn-quiet", "Close", ask(Touring::TakeOver), act) }
        </>
    };
    let at = format!("{} of {}", why.index + 1, why.stops.len());
    let lead = if why.shows_rule() { "The same moment, with the rule on. " } else { "" };
    Some(frame("Why it happened", at, html! { <><b>{ lead }</b>{ &why.stop()?.say }</> }, buttons))
}

fn step(state: &Controller, story: &Story, act: &Callback<Action>) -> Html {
    let (told, all) = (story.told(&state.run.timeline.borrow()), story.lines.len());
    let to = |told| story.seek(told);
    let say = match told.checked_sub(1).and_then(|last| story.lines.get(last)) {
        Some(line) => {
            html! { <>{ &line.says }{ " " }<b>{ line.means.as_deref().unwrap_or_default() }</b></> }
        }
        None => html! { story.opening },
    };
    let buttons = html! {
        <>
            { button("tour-back", "btn", "Back", told.checked_sub(1).map(to), act) }
            { button("tour-next", "btn btn-main", "Next", (told < all).then(|| to(told + 1)), act) }
            { state.experiment().filter(|_| state.is_search_reached()).map(|(experiment, attempt)| task::why(experiment, attempt, act)) }
        </>
    };
    frame("The run that was found", format!("{told} of {all}"), say, buttons)
}
