//! Fields that are read once and then emptied: a chooser of files, or a place to paste a link.

use crate::ui::browser::{folders, page};
use wasm_bindgen::JsCast;
use web_sys::{Event, File, HtmlInputElement};

fn input(id: &str) -> Option<HtmlInputElement> {
    page::document()?.get_element_by_id(id)?.dyn_into().ok()
}

/// Opens the chooser with this id.
pub fn choose(id: &str) {
    // Later, because a listener can't hear a click while it handles one.
    input(id)
        .into_iter()
        .for_each(|input| wasm_bindgen_futures::spawn_local(async move { input.click() }));
}

/// Empties the field with this id, and returns what it held.
pub fn take_value(id: &str) -> String {
    let value = input(id).map(|input| input.value()).unwrap_or_default();
    input(id).inspect(|input| input.set_value(""));
    value
}

/// The files of a chooser that has changed. The same ones can then be chosen again.
pub fn take_files(event: &Event) -> Vec<File> {
    let Some(input) = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok())
    else {
        return Vec::new();
    };
    let files = input.files().as_ref().map(folders::chosen).unwrap_or_default();
    input.set_value("");
    files
}
