//! The question that comes before work is deleted.

use crate::ui::browser::page;
use web_sys::Element;
use yew::prelude::*;

/// Properties of [`Deleting`].
#[derive(Properties, PartialEq)]
pub struct DeletingProps {
    /// The question, which names what would be lost.
    pub asks: AttrValue,
    /// The label of the button that deletes.
    pub yes: &'static str,
    /// Downloads a file with the work. Both results are sentences.
    pub save: Callback<(), Result<&'static str, &'static str>>,
    /// Hears whether to delete.
    pub on_answer: Callback<bool>,
}

/// Asks, and offers the file first. The focus goes to the harmless answer, and then back.
#[component]
pub fn Deleting(DeletingProps { asks, yes, save, on_answer }: &DeletingProps) -> Html {
    let said = use_state(|| "");
    let cancel = use_node_ref();
    use_effect_with(cancel.clone(), |cancel| {
        let before = page::document().and_then(|document| document.active_element());
        cancel.cast::<Element>().iter().for_each(page::focus);
        move || before.iter().for_each(page::focus)
    });
    let on_save = {
        let save = save.clone();
        let said = said.setter();
        move |_| said.set(save.emit(()).unwrap_or_else(|why| why))
    };

    html! {
        <div class="asking" role="group" aria-label={asks}>
            <p>{ asks }</p>
            <div class="share-row">
                <button class="btn btn-main" type="button" onclick={on_save}>{ "Save a copy first" }</button>
                <button class="btn" type="button" onclick={on_answer.reform(|_| true)}>{ *yes }</button>
                <button class="btn" type="button" ref={cancel} onclick={on_answer.reform(|_| false)}>{ "Cancel" }</button>
            </div>
            <div role="status">{ *said }</div>
        </div>
    }
}
