//! Presentation mode, where the text and its cards are out of sight: the clicker, and the ways to
//! an experiment.

use crate::lessons::Experiment;
use crate::ui::browser::page;
use crate::ui::widgets::markup::emits;
use gloo::events::{EventListener, EventListenerOptions, EventListenerPhase};
use presenter::action::Action;
use presenter::controller::Controller;
use wasm_bindgen::JsCast;
use yew::prelude::*;

fn is_presented() -> bool {
    !page::all(":root[data-present]").is_empty()
}

/// Tells whether the page is presented: now if it is, and whenever `assets/theme.js` changes that.
pub fn listen(tell: Callback<bool>) -> Option<EventListener> {
    if is_presented() {
        tell.emit(true);
    }
    Some(EventListener::new(&page::window()?.into(), "faultline:present", move |_| {
        tell.emit(is_presented())
    }))
}

/// Listens for a clicker, which sends Page Down and Page Up. It works wherever the focus is, and a
/// slider that has the focus doesn't hear it.
pub fn listen_to_clicker(act: Callback<Action>) -> Option<EventListener> {
    let options = EventListenerOptions { phase: EventListenerPhase::Capture, passive: false };
    Some(EventListener::new_with_options(
        &page::window()?.into(),
        "keydown",
        options,
        move |event| {
            let Some(event) = event.dyn_ref::<KeyboardEvent>() else { return };
            let action = match event.key().as_str() {
                "PageDown" if is_presented() => Action::ClickForward,
                "PageUp" if is_presented() => Action::ClickBack,
                _ => return,
            };

            event.prevent_default();
            event.stop_propagation();
            // A button that is held down would rush through the lesson.
            if !event.repeat() {
                act.emit(action);
            }
        },
    ))
}

/// A button for each experiment, for the list of tools.
pub fn list(state: &Controller, act: &Callback<Action>) -> Html {
    let current = state.experiment().map(|(experiment, _)| &experiment.id);
    let entry = |(number, experiment): (u32, &Experiment)| {
        let is_current = current == Some(&experiment.id);
        let onclick = emits(act, Action::SetUp(experiment.id.clone()));
        html! {
            <button class="tool" type="button" aria-current={is_current.then_some("true")} {onclick}>
                { format!("{number}. {}", experiment.title) }
            </button>
        }
    };

    let experiments = &state.lesson().experiments;
    html! {
        if state.is_presenting() && !experiments.is_empty() {
            <div class="tools-experiments" role="group" aria-label="Experiments">
                <p class="label" aria-hidden="true">{ "Experiments" }</p>
                { for (1..).zip(experiments).map(entry) }
            </div>
        }
    }
}

/// The button that sets up the experiment at `index`; `None` if there is none, or the text is in
/// sight. It has the id of a tour's Next, so that the right arrow key presses it.
pub fn onward(
    state: &Controller,
    index: usize,
    words: &str,
    act: &Callback<Action>,
) -> Option<Html> {
    let experiment = state.lesson().experiments.get(index).filter(|_| state.is_presenting())?;
    let onclick = emits(act, Action::SetUp(experiment.id.clone()));
    Some(
        html! { <button class="btn btn-main" id="tour-next" type="button" {onclick}>{ words }</button> },
    )
}
