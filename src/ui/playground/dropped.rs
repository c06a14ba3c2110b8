//! Files that are dropped on the page.

use crate::scenario::link::Source;
use crate::ui::browser::{files, page};
use gloo::events::{EventListener, EventListenerOptions};
use presenter::action::Action;
use web_sys::File;
use yew::Callback;

/// Lets a scenario file be dropped on the page: it opens in the playground.
pub fn file_listeners(act: Callback<Action>) -> Vec<EventListener> {
    listen(Callback::from(move |file: File| {
        let act = act.clone();
        wasm_bindgen_futures::spawn_local(async move {
            act.emit(match files::read(&file).await {
                Ok(text) => Action::OpenText(text, Source::File),
                Err(why) => Action::Notice(Some(why.to_owned())),
            });
        });
    }))
}

/// Lets a file be dropped on the page.
pub fn listen(open: Callback<File>) -> Vec<EventListener> {
    let Some(document) = page::document() else { return Vec::new() };
    let options = EventListenerOptions::enable_prevent_default();
    let over = EventListener::new_with_options(&document, "dragover", options, |event| {
        if files::dropped(event).is_some() {
            event.prevent_default();
        }
    });
    let drop = EventListener::new_with_options(&document, "drop", options, move |event| {
        let Some(file) = files::dropped(event).and_then(|dropped| dropped.item(0)) else { return };
        event.prevent_default();
        open.emit(file);
    });
    vec![over, drop]
}
