//! A form that opens a pasted text or a file as a run. Knows no format.

use crate::sim::Import;
use crate::ui::browser::{chooser, files};
use crate::ui::widgets::markup::note;
use presenter::action::Action;
use presenter::run::Run;
use std::cell::RefCell;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

const TOO_LARGE: &str = "This file could not be read. Choose a text file of at most 4 MB.";
const BYTES_MAX: f64 = 4_000_000.0;

thread_local! {
    /// The reader's text. It outlives the form, which is dropped whenever another tab is shown.
    static TEXT: RefCell<Option<AttrValue>> = const { RefCell::new(None) };
}

/// Properties of [`ImportForm`].
#[derive(Properties, PartialEq)]
pub struct ImportFormProps {
    /// The format and its parser.
    pub import: Import,
    /// The run that the imported one replaces.
    pub run: Run,
    /// Where actions go.
    pub act: Callback<Action>,
}

/// The text, two buttons, and the result of the last attempt.
#[component]
pub fn ImportForm(props: &ImportFormProps) -> Html {
    let Import { title, caption, example, parse } = props.import;
    let status = use_state(Html::default);
    let text = move || TEXT.with_borrow(Clone::clone).unwrap_or(AttrValue::Static(example));
    let open = {
        let (scenario, act, status) =
            (props.run.scenario.clone(), props.act.clone(), status.clone());
        Callback::from(move |()| match parse(&text()) {
            Ok(run) => {
                status.set(html! { <p>{ format!("Loaded {}.", run.summary) }</p> });
                let summary = run.summary.clone();
                act.emit(Action::Open(Box::new(scenario.with_import(run)), summary));
            }
            Err(why) => status.set(error(why)),
        })
    };
    let oninput = |event: InputEvent| {
        TEXT.set(Some(event.target_unchecked_into::<HtmlTextAreaElement>().value().into()));
    };
    let onchange = {
        let (open, status) = (open.clone(), status.clone());
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else { return };
            // So that the same file can be chosen again.
            input.set_value("");
            let (open, status) = (open.clone(), status.clone());
            wasm_bindgen_futures::spawn_local(async move {
                let text =
                    if file.size() > BYTES_MAX { Err(TOO_LARGE) } else { files::text(&file).await };
                match text {
                    Ok(text) => TEXT.set(Some(text.into())),
                    Err(why) => return status.set(error(why.to_owned())),
                }
                open.emit(());
            });
        }
    };
    let choose = |_: MouseEvent| chooser::choose("import-file");
    html! {
        <div class="import">
            { note(caption) }
            <div class="share-row">
                <button class="btn btn-main" type="button" onclick={open.reform(|_| ())}>{ "Draw it" }</button>
                <button class="btn" type="button" onclick={choose}>{ "Choose a file" }</button>
                <input type="file" hidden=true id="import-file" aria-label="A file to load" {onchange}/>
                <div role="status">{ (*status).clone() }</div>
            </div>
            <textarea class="field" rows="9" wrap="off" spellcheck="false" aria-label={title} value={text()} {oninput}/>
        </div>
    }
}

fn error(why: String) -> Html {
    html! { <p class="notice" data-tone="fault">{ why }</p> }
}
