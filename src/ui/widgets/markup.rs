//! Small pieces of HTML that many views repeat.

use presenter::action::Action;
use yew::prelude::*;

/// A remark in small print, in a panel or under an exhibit.
pub fn note(words: impl Into<AttrValue>) -> Html {
    html! { <p class="exhibit-note">{ words.into() }</p> }
}

/// An error, which screen readers announce when it appears.
pub fn alert(words: impl Into<AttrValue>) -> Html {
    html! { <p class="notice" data-tone="fault" role="alert">{ words.into() }</p> }
}

/// A click handler that asks the playground for `action`.
pub fn emits(act: &Callback<Action>, action: Action) -> Callback<MouseEvent> {
    act.reform(move |_| action.clone())
}

/// A plain button.
pub fn button(words: impl Into<AttrValue>, onclick: Callback<MouseEvent>) -> Html {
    html! { <button class="btn" type="button" {onclick}>{ words.into() }</button> }
}

/// A skip link to the playground, so that keyboard users need not tab through the remaining text.
pub fn to_playground() -> Html {
    html! { <a class="btn to-playground" href="#playground">{ "To the playground" }</a> }
}
