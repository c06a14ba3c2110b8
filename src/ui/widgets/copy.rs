//! A text field with a copy button and a status message.

use crate::ui::browser::files;
use crate::ui::widgets::svg::icon;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Properties of [`CopyRow`].
#[derive(Properties, PartialEq)]
pub struct CopyRowProps {
    /// Id of its field.
    pub id: AttrValue,
    /// The field's label.
    pub label: &'static str,
    /// The button's label.
    pub button: &'static str,
    /// The text.
    pub text: AttrValue,
}

/// A text field and the button that copies it.
#[component]
pub fn CopyRow(props: &CopyRowProps) -> Html {
    let field = use_node_ref();
    // The text that was last copied, and whether that worked.
    let copied = use_state(|| None::<(AttrValue, bool)>);
    let onclick = {
        let (field, text, copied) = (field.clone(), props.text.clone(), copied.setter());
        Callback::from(move |_: MouseEvent| {
            let (field, text, copied) = (field.clone(), text.clone(), copied.clone());
            spawn_local(async move {
                let is_copied = files::copy(text.to_string()).await;
                if let Some(input) = field.cast::<HtmlInputElement>().filter(|_| !is_copied) {
                    // Where selecting fails the reader can still do it by hand.
                    let _ = input.focus();
                    input.select();
                }
                copied.set(Some((text, is_copied)));
            });
        })
    };
    html! {
        <div>
            <label class="label" for={&props.id}>{ props.label }</label>
            <div class="share-row">
                <input class="field" id={&props.id} ref={field} readonly=true value={props.text.clone()}/>
                <button class="btn btn-main" type="button" {onclick}>{ icon("#i-copy") }{ props.button }</button>
            </div>
            <div role="status">
                { match copied.as_ref().filter(|(text, _)| *text == props.text) {
                    None => Html::default(),
                    Some((_, true)) => html! { <p class="share-ok">{ "Copied." }</p> },
                    Some((_, false)) => html! {
                        <p class="notice" data-tone="fault">{ "Your browser blocked the clipboard. The text is selected, so you can copy it yourself." }</p>
                    },
                } }
            </div>
        </div>
    }
}
