//! A story's slider, whose stops are ways.

use crate::lessons::story::Target;
use presenter::action::{Action, Walking};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The steps between two stops, so that the thumb follows the hand.
const FINENESS: usize = 20;

/// It rests at `from`. The keyboard and screen readers have the buttons instead.
pub fn view(
    (name, from): &(String, String),
    stops: Vec<(usize, (Target, String))>,
    act: &Callback<Action>,
) -> Html {
    let marks = std::iter::once(from).chain(stops.iter().map(|(_, (_, value))| value));
    let marks: Html = marks.map(|value| html! { <span>{ value }</span> }).collect();
    let max = (stops.len() * FINENESS).to_string();

    let act = act.clone();
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        // Any move counts for at least the first stop.
        let nearest = (input.value_as_number() as usize + FINENESS / 2) / FINENESS;
        input.set_value("0");
        if let Some((position, _)) = stops.get(nearest.saturating_sub(1)) {
            act.emit(Action::Walk(Walking::Take(*position)));
        }
    };
    html! {
        <div class="story-slider" aria-hidden="true">
            <b>{ name }</b>
            <input class="range" type="range" min="0" {max} value="0" tabindex="-1" {onchange}/>
            <div class="story-stops num">{ marks }</div>
        </div>
    }
}
