//! The field that takes the run to an exact moment, for a fault “at 3 s”.

use crate::sim::limits::TIME_US_MAX;
use presenter::action::Action;
use web_sys::HtmlInputElement;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PauseAtProps {
    pub act: Callback<Action>,
}

/// The browser refuses a number outside the field's range, with its reason.
#[component]
pub fn PauseAt(props: &PauseAtProps) -> Html {
    let field = use_node_ref();
    let onsubmit = {
        let field = field.clone();
        let act = props.act.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(seconds) = field.cast::<HtmlInputElement>() {
                act.emit(Action::PauseAt((seconds.value_as_number() * 1e6).round() as u64));
            }
        }
    };

    let max = (TIME_US_MAX / 1_000_000).to_string();
    html! {
        <form class="settings-moment" {onsubmit}>
            <label for="pause-at">{ "Pause at second" }</label>
            <input class="field" id="pause-at" ref={field} type="number" required=true min="0" {max} step="any"/>
            <button class="btn" type="submit">{ "Go" }</button>
        </form>
    }
}
