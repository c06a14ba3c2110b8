//! The program's side of `assets/renewal.js`, which gets the site's new version when a part of the
//! old one is gone.

use crate::ui::browser::page;
use gloo::events::EventListener;
use wasm_bindgen::JsValue;
use web_sys::Event;

fn announce(kind: &str) {
    if let (Some(window), Ok(event)) = (page::window(), Event::new(kind)) {
        // A new event can always be dispatched.
        let _ = window.dispatch_event(&event);
    }
}

/// Reports that a file did not arrive. The rest of the page still works.
pub fn report_missing() {
    announce("faultline:missing");
}

/// Reports that the program cannot start, because a file did not arrive.
pub fn report_stranded() {
    announce("faultline:stranded");
}

/// Says whether the page has work that a reload would lose.
pub fn mark_unstored(has_unstored: bool) {
    if let Some(root) = page::document().and_then(|document| document.document_element()) {
        // The attribute name is a valid one.
        let _ = root.toggle_attribute_with_force("data-unstored", has_unstored);
    }
}

/// Just before the page is renewed, puts the fragment that opens its run into the address.
pub fn keep_run(fragment: impl Fn() -> Option<String> + 'static) -> Option<EventListener> {
    keep_experiment(move || Some((fragment()?, None)))
}

/// Like [`keep_run`], with the id of the run's experiment, if it has one.
pub fn keep_experiment(
    run: impl Fn() -> Option<(String, Option<String>)> + 'static,
) -> Option<EventListener> {
    let keep = move || {
        let window = page::window()?;
        let (fragment, experiment) = run()?;
        let address = page::address() + &window.location().search().ok()? + &fragment;
        let mark = fragment + &experiment.map(|id| format!(" {id}")).unwrap_or_default();
        window.history().ok()?.replace_state_with_url(&JsValue::from(mark), "", Some(&address)).ok()
    };
    Some(EventListener::new(&page::window()?.into(), "faultline:renewing", move |_| _ = keep()))
}

/// Whether [`keep_run`] has put the run into this address. A copy of the address lacks that mark.
pub fn has_kept_run() -> bool {
    mark() == Some(page::fragment())
}

/// The id that [`keep_experiment`] has noted for the run in this address.
pub fn kept_experiment() -> Option<String> {
    Some(mark()?.strip_prefix(&page::fragment())?.strip_prefix(' ')?.to_owned())
}

fn mark() -> Option<String> {
    page::window()?.history().ok()?.state().ok()?.as_string()
}
